#include "client/trade/sell/co_owner_draft.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/support/quota_dry_run.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kSaleDraftMs = 30ULL * 86'400'000;
constexpr std::size_t kDraftReferenceDigits = 32;

// The listing among the operations, or else the first of them.
template <typename Operations>
const wire::Operation& chief_move(const Operations& operations) {
    const auto listing = std::find_if(operations.begin(), operations.end(),
                                      [](const auto& one) { return one.has_create_listing(); });
    return listing == operations.end() ? *operations.begin() : *listing;
}

bool asks_for(const api::DraftRecord& draft, const wire::Operation& wanted) {
    const auto without_times = [](wire::Operation operation) {
        if (operation.has_grant_right()) {
            operation.mutable_grant_right()->clear_valid_from_ms();
            operation.mutable_grant_right()->clear_valid_until_ms();
        } else if (operation.has_create_listing()) {
            operation.mutable_create_listing()->clear_valid_until_ms();
        }
        return operation.SerializeAsString();
    };
    wire::SubmitDraft open;
    return open.ParseFromString(from_hex(draft.draft()).value_or(Bytes())) &&
           open.operations_size() > 0 &&
           without_times(chief_move(open.operations())) == without_times(wanted);
}

}  // namespace

Status add_price_setters(Ledger& ledger, const SellingParty& party, const Sale& sale,
                         SaleMoves& moves) {
    if (!party.has_rules_6 || sale.way.dues.empty() || moves.operations.empty()) {
        return {};
    }
    const wire::Operation& chief = chief_move(moves.operations);
    const wire::Plan& plan = chief.create_listing().plan();
    DryRun dry_run;
    if ((!plan.subscription() && plan.history_ms() == 0) || !dry_run.add(chief)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(
        const auto answer,
        api::DryRun::read(ledger.post(api::DryRunTransaction::kPath, dry_run.request(party.id))));
    for (const auto& result : answer.receipt().results()) {
        for (const auto& needed : result.would_pass()) {
            if (result.code() == text(Code::kBelowLeastPrice) && needed.name() == "signature_of") {
                moves.co_owners.insert(needed.value());
            }
        }
    }
    return {};
}

Status ask_co_owners(Ledger& ledger, const SellingParty& party, Sale& sale, SaleMoves& moves) {
    const wire::Operation chief = chief_move(moves.operations);
    // Several plans of one asset can wait at once.
    const wire::Plan& plan = chief.create_listing().plan();
    const Bytes version = chief.has_create_listing() ? plan.name() + (plan.trial() ? "\ntrial" : "")
                                                     : sale.fingerprint;
    const Bytes matter =
        (sale.file.asset.empty() ? sale.options.identifier.text : sale.file.asset) + '\n' +
        moves.steps.front() + '\n' + version;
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
            if (asks_for(record, chief)) {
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
    // Co-owners always sell by drafts, but an operator's script takes success to mean a listing.
    if (chief.has_create_listing() && !is_co_owned(sale) && !party.asks_owners) {
        sale.stop_at({SaleConflict::Kind::kPlanUnsigned});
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
