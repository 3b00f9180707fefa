#include "contracts/admission.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "contracts/governance/upgrade_rules.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/team/team_guard.h"
#include "ledger/base/limits.h"

namespace sanquan::contracts {
namespace {

// By organisation: the signatures that a transaction carries, and those that it needs.
using SignatureCounts = std::map<std::string, std::uint32_t>;

// kUnknownOrganisation.
Result<SignatureCounts> signatures_needed(const std::set<std::string>& signers,
                                          const ReadView& view) {
    SignatureCounts needed;
    for (const auto& id : signers) {
        const auto record = peek<tables::Organisation>(view, id);
        if (!record) {
            return fail(Code::kUnknownOrganisation, id);
        }
        needed.emplace(id, std::max<std::uint32_t>(record->threshold(), 1));
    }
    return needed;
}

Status check_live(const wire::KeyRecord& key, ByteView key_id, TimeMs time) {
    if (is_live(key, time)) {
        return {};
    }
    return fail(Code::kKeyRevoked,
                "key " + to_hex(key_id) + " of " + key.organisation() + " at " + iso_time(time));
}

// Each signer named in the body meets its threshold, and nobody else signed.
Status check_thresholds(const SignatureCounts& needed, const SignatureCounts& counts) {
    for (const auto& [id, count] : counts) {
        if (!needed.contains(id)) {
            return fail(Code::kSignerNotNamed, id + " is neither sender nor cosigner");
        }
    }
    for (const auto& [id, threshold] : needed) {
        const auto counted = counts.find(id);
        const std::uint32_t count = counted == counts.end() ? 0 : counted->second;
        if (count < threshold) {
            return fail(Code::kThresholdNotMet, std::to_string(count) + " of " +
                                                    std::to_string(threshold) + " signatures of " +
                                                    id);
        }
    }
    return {};
}

Status check_window(const Transaction& transaction, const BlockContext& block,
                    const ReadView& parent) {
    const std::uint64_t valid_until = transaction.body.valid_until_ms();
    if (valid_until < block.time.value) {
        return fail(Code::kExpired, "valid until " + iso_time(TimeMs{valid_until}) +
                                        ", the block's time is " + iso_time(block.time));
    }
    const std::uint64_t window =
        parameter(parent, block.chain.profile, block.height, Parameter::kValidityWindowMs).value;
    if (valid_until - block.time.value > window) {
        return fail(Code::kWindowTooLong, "valid until " + iso_time(TimeMs{valid_until}) +
                                              ", at most " + std::to_string(window) + " ms after " +
                                              iso_time(block.time));
    }
    return {};
}

// Whether the body only publishes editions or says "no data", for series whose owners have allowed that to the organisation's server.
bool may_server_publish(const wire::TransactionBody& body, ByteView organisation,
                        const ReadView& view) {
    const auto is_allowed = [&](const wire::Operation& operation) {
        // The date is required because no transaction before rules version 5 has one.
        const wire::ChangeSeries& change = operation.change_series();
        const bool says_no_data = change.change() == wire::SAY_NO_DATA && !change.date().empty();
        const std::string& code =
            says_no_data ? change.asset() : operation.record_collection().asset();
        const auto series = series_of(view, code);
        const wire::Publisher* publisher = find_publisher(view, code, *series, organisation);
        return (says_no_data || operation.record_collection().has_edition()) &&
               publisher != nullptr && publisher->by_server();
    };
    return body.cosigners().empty() && body.sender() == organisation &&
           std::ranges::all_of(body.operations(), is_allowed);
}

// A key that only reads may be kept by a portal, so it gets not even a refusal into a block. And offline verifiers of a
// restart know only ordinary keys.
bool may_team_key_sign(const wire::TransactionBody& body, ByteView key_id, Powers powers) {
    return std::ranges::all_of(body.operations(), [&](const wire::Operation& operation) {
        return powers == power::kRead
                   ? gives_up_key(operation, key_id) && body.operations_size() == 1
                   : !operation.has_restart_ledger();
    });
}

}  // namespace

// A restart is made final by those who sign it, which only a block of its own can be. It needs no window: it names the block
// that it stands on, so that it can never count twice, and its signatures may take days.
Status check_place(const Transaction& transaction, const BlockContext& block,
                   const ReadView& parent) {
    if (block.is_restart) {
        return {};
    }
    const auto& operations = transaction.body.operations();
    if (std::any_of(operations.begin(), operations.end(),
                    [](const auto& operation) { return operation.has_restart_ledger(); })) {
        return fail(Code::kLedgerRuns, "sanquan-node restart takes it, on a stopped node");
    }
    return check_window(transaction, block, parent);
}

Result<KeyWithPowers> find_signing_key(const wire::TransactionBody& body, ByteView key_id,
                                       std::size_t signatures, TimeMs time, const ReadView& view) {
    KeyWithPowers key = find_key(view, key_id);
    if (!key.record) {
        return fail(Code::kUnknownKey, "key " + to_hex(key_id));
    }
    SANQUAN_TRY(check_live(*key.record, key_id, time));
    const std::string& owner = key.record->organisation();
    if (key.team && !may_team_key_sign(body, key_id, key.powers)) {
        return fail(
            Code::kKeyLacksPower,
            "key " + to_hex(key_id) + " of " + owner +
                (key.powers == power::kRead ? " can only read"
                                            : " is a team key, and a restart needs ordinary keys"));
    }
    // SECURITY: the one guard of a delivery key.
    if (key.has(power::kDeliver) && (signatures != 1 || !(may_delivery_key_sign(body, owner) ||
                                                          may_server_publish(body, owner, view)))) {
        return fail(Code::kDeliveryKeyOnly, "key " + to_hex(key_id) + " of " + owner);
    }
    return key;
}

Result<std::vector<Shared<wire::KeyRecord>>> signing_keys(const Transaction& transaction,
                                                          TimeMs time, const ReadView& view) {
    SANQUAN_TRY_ASSIGN(const auto needed, signatures_needed(signers_of(transaction.body), view));
    SignatureCounts counts;
    std::set<std::string> alone;
    std::vector<Shared<wire::KeyRecord>> keys;
    for (const auto& signature : transaction.signatures) {
        SANQUAN_TRY_ASSIGN(const auto key,
                           find_signing_key(transaction.body, signature.key_id(),
                                            transaction.signatures.size(), time, view));
        keys.push_back(key.record);
        ++counts[key.record->organisation()];
        if (key.signs_alone()) {
            alone.insert(key.record->organisation());
        }
    }
    // SECURITY: such a key never completes the signatures of others.
    for (const std::string& id : alone) {
        if (std::exchange(counts[id], UINT32_MAX) != 1) {
            return fail(Code::kTeamKeyAlone, "several keys of " + id + " have signed");
        }
    }
    SANQUAN_TRY(check_thresholds(needed, counts));
    return keys;
}

Status check_vocabulary(const wire::TransactionBody& body, ByteView body_bytes,
                        const BlockContext& block, const ReadView& parent) {
    // SECURITY: the first release cannot read a block that holds even a refused upgrade proposal. An ordinary member must
    // not be able to shut that release out.
    if (!block.has(Change::kUpgradeAdmittedFromAnySender) && proposed_rules(body.operations())) {
        const Context context = question_context(block);
        if (!holds_role(parent, context, body.sender(), wire::LEADING_GROUP) &&
            !holds_role(parent, context, body.sender(), wire::OFFICE)) {
            return fail(Code::kRoleRequired,
                        "only the leading group and its office may propose an upgrade");
        }
    }
    return wire_versions().check_fields(block.rules, body_bytes,
                                        *wire::TransactionBody::descriptor());
}

Status check_admission(const Transaction& transaction, const BlockContext& block,
                       const ReadView& parent, const SignatureCheck& signature_check) {
    SANQUAN_TRY(admit(transaction, block, parent, signature_check));
    return {};
}

Result<LiveSpan> admit(const Transaction& transaction, const BlockContext& block,
                       const ReadView& parent, const SignatureCheck& signature_check) {
    // Cheap questions first: a flood of bad transactions must not buy signature checks.
    SANQUAN_TRY(check_vocabulary(transaction.body, transaction.body_bytes, block, parent));
    SANQUAN_TRY(check_place(transaction, block, parent));
    SANQUAN_TRY_ASSIGN(const auto keys_used, signing_keys(transaction, block.time, parent));
    const Bytes message = transaction_message(block.chain, transaction.body_bytes);
    LiveSpan live;
    for (std::size_t i = 0; i < keys_used.size(); ++i) {
        const wire::KeyRecord& key = *keys_used[i];
        live.from = std::max(live.from, TimeMs{key.valid_from_ms()});
        if (key.valid_until_ms() != 0) {
            live.until = std::min(live.until, TimeMs{key.valid_until_ms()});
        }
        const wire::Signature& signature = transaction.signatures[i];
        if (!signature_check(to_public_key(key.key()), message, signature.signature())) {
            return fail(Code::kSigInvalid, "signature " + std::to_string(i + 1) + " of " +
                                               std::to_string(keys_used.size()) + " by key " +
                                               to_hex(signature.key_id()));
        }
    }
    return live;
}

}  // namespace sanquan::contracts
