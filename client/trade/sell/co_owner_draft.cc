#include "client/trade/sell/co_owner_draft.h"

#include <cstdint>
#include <string>
#include <utility>

#include "client/trade/sell/sale_records.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kSaleDraftMs = 30ULL * 86'400'000;
constexpr std::size_t kDraftReferenceDigits = 32;

bool asks_for(const api::DraftRecord& draft, const wire::Operation& wanted) {
    const auto without_times = [](wire::Operation operation) {
        if (operation.has_grant_right()) {
            operation.mutable_grant_right()->clear_valid_from_ms();
            operation.mutable_grant_right()->clear_valid_until_ms();
        }
        return operation.SerializeAsString();
    };
    wire::SubmitDraft open;
    return open.ParseFromString(from_hex(draft.draft()).value_or(Bytes())) &&
           open.operations_size() > 0 && without_times(open.operations(0)) == without_times(wanted);
}

}  // namespace

Status ask_co_owners(Ledger& ledger, const SellingParty& party, Sale& sale, SaleMoves& moves) {
    const Bytes matter =
        (sale.file.asset.empty() ? sale.options.identifier.text : sale.file.asset) + '\n' +
        moves.steps.front() + '\n' + sale.fingerprint;
    const std::string stem =
        "sell/" + hash(HashAlgorithm::kSha256, {matter}).hex().substr(0, kDraftReferenceDigits);
    const std::uint64_t now_ms = ledger.time().value;
    wire::Operation wrapped;
    wire::SubmitDraft& draft = *wrapped.mutable_submit_draft();
    std::string lapsed;
    for (int number = 1;; ++number) {
        draft.set_reference(stem + '/' + std::to_string(number));
        SANQUAN_TRY_ASSIGN(const auto used,
                           load_record<api::ReferenceRecord>(
                               ledger, "reference/" + party.id + "/draft/" + draft.reference()));
        const std::string id = used.subject();
        if (id.empty()) {
            break;
        }
        SANQUAN_TRY_ASSIGN(const auto record, load_record<api::DraftRecord>(ledger, "draft/" + id));
        if (record.status() == api::DraftStatus::kOpen &&
            now_ms < record.submitted_ms() + kSaleDraftMs) {
            if (asks_for(record, moves.operations.front())) {
                sale.draft = id;
            } else {
                sale.stop_at({SaleConflict::Kind::kOtherDraft, id});
            }
            moves = {};
            return {};
        }
        lapsed = record.status() == api::DraftStatus::kDone ? "" : id;
    }
    if (!lapsed.empty() && !party.again) {
        sale.stop_at({SaleConflict::Kind::kDraftLapsed, lapsed});
        moves = {};
        return {};
    }
    draft.mutable_signers()->Add(moves.co_owners.begin(), moves.co_owners.end());
    draft.mutable_operations()->Add(moves.operations.begin(), moves.operations.end());
    draft.set_expires_ms(now_ms + kSaleDraftMs);
    moves = {{"draft"}, {std::move(wrapped)}, {}};
    return {};
}

}  // namespace sanquan::trade
