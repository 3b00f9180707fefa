// KeepCommitments 保留未了事项: the administrator's keys take the place of those that began the commitments, before or after their end.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/commitments.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/team_keys.h"
#include "contracts/team/commitment_kinds.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

// A draft or a meter also holds its signers to their powers.
void replace_team_signers(Overlay& overlay, const Context& context, ByteView id) {
    const Bytes key = keys::team_signers(id);
    const auto is_own = [&](const Bytes& key_id) {
        return find_team_key(overlay, key_id)->organisation() == context.sender;
    };
    wire::DeliveryKeysRecord list = load_key_list(overlay, key);
    auto& ids = *list.mutable_keys();
    ids.erase(std::ranges::remove_if(ids, is_own).begin(), ids.end());
    for (const Bytes& key_id : context.team_keys) {
        if (is_own(key_id)) {
            list.add_keys(key_id);
        }
    }
    if (!ids.empty()) {
        store(overlay, key, list);
    } else if (exists(overlay, key)) {
        overlay.erase(key);
    }
}

// Otherwise a later recovery would move the change's end beyond its wait, and it would count as having taken effect.
void drop_ended_change(Overlay& overlay, const Context& context, ByteView currency) {
    if (const auto accounts = accounts_of(overlay, context.time, context.sender, currency)) {
        store(overlay, keys::bank_account(context.sender, currency), *accounts);
    }
}

}  // namespace

Verdict KeepCommitmentsContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.commitments().empty()) {
        return refuse(Code::kMissingField, {fact("field", "commitments")});
    }
    if (operation.commitments_size() > kKeptCommitmentsMax) {
        return refuse(Code::kTooLong, {fact("field", "commitments")},
                      {fact("at_most", std::uint64_t{kKeptCommitmentsMax})});
    }
    for (const std::string& name : operation.commitments()) {
        SANQUAN_TRY_PASS(check_optional_name("commitments", name, limits::kStateKeyBytesMax));
    }
    return kPass;
}

Verdict KeepCommitmentsContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    for (const std::string& name : stage.operation.commitments()) {
        if (!find_commitment(view, stage.context.time, stage.context.sender, name)) {
            return refuse(Code::kCommitmentUnknown, {fact("commitment", name)});
        }
    }
    return kPass;
}

Outcome KeepCommitmentsContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    for (const std::string& name : operation.commitments()) {
        const RecordKey key = split_key(name);
        if (key.table == StateTable::kDraft || key.table == StateTable::kMeter) {
            replace_team_signers(overlay, context, key.id);
        } else if (key.table == StateTable::kBankAccount) {
            drop_ended_change(overlay, context, currency_of_account(name));
        }
        note_commitment(overlay, context, context.sender, name);
    }
    return {context.sender,
            {fact("commitments", static_cast<std::uint64_t>(operation.commitments_size()))}};
}

}  // namespace sanquan::contracts
