#include "ledger/model/weight.h"

#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/model/transaction.h"

namespace sanquan {
namespace {

// The counters of the column `surcharge`. scripts/make_weights_doc.py prints the last line above each in the guide.

// for each key
int per_key(const wire::Operation& operation) {
    return operation.register_organisation().keys_size() +
           operation.claim_organisation().keys_size();
}

// for each key of a node that it admits
int per_node_key(const wire::Operation& operation) {
    const wire::AdmitNode& admission = operation.submit_proposal().admit_node();
    return (admission.has_tls_key() ? 1 : 0) + (admission.has_vote_key() ? 1 : 0);
}

// if it removes a node, or sets the validators, a rule row or holidays
bool if_wide_proposal(const wire::Operation& operation) {
    const wire::SubmitProposal& proposal = operation.submit_proposal();
    return proposal.has_remove_node() || proposal.has_set_rule_row() ||
           proposal.has_set_validators() || proposal.has_set_holidays();
}

// An exclusive grant is held against up to kExclusiveScanGrantsMax grants and what they rest on.
// if the right is exclusive
bool if_exclusive(const wire::Operation& operation) { return operation.grant_right().exclusive(); }

// A licence is judged like an order, on a second asset.
// if a licence pays for the shares
bool if_paid_by_licence(const wire::Operation& operation) {
    return operation.transfer_shares().has_licence();
}

// The output's licence is held against that of every input, each operand against each.
// for each input after the first
int per_further_input(const wire::Operation& operation) {
    return std::clamp(operation.aggregate_assets().inputs_size(), 1,
                      static_cast<int>(limits::kAggregationInputsMax)) -
           1;
}

// Without a grant, all of the holder's are looked at.
// if it names no grant
bool if_no_grant(const wire::Operation& operation) {
    return operation.license_asset().grant().empty();
}

// if it changes the source
bool if_source(const wire::Operation& operation) { return operation.amend_asset().has_source(); }

// An edition passes the gate.
// if it describes an edition
bool if_edition(const wire::Operation& operation) {
    return operation.record_collection().has_edition();
}

// The listing becomes open to orders, for which its asset must be tradable.
// if it approves or resumes the listing
bool if_opening(const wire::Operation& operation) {
    const auto change = operation.change_listing().change();
    return change == wire::APPROVE || change == wire::UNPAUSE;
}

// for each value and each addressee
int per_value_or_addressee(const wire::Operation& operation) {
    return operation.make_statement().values_size() + operation.make_statement().addressees_size();
}

// Two signatures are verified.
// if the form is `equivocation`
bool if_equivocation(const wire::Operation& operation) {
    return operation.make_statement().form() == "equivocation";
}

// for each payout that it names
int per_payout(const wire::Operation& operation) {
    return operation.book_line().meaning().payouts_size() +
           operation.resolve_line().meaning().payouts_size() +
           operation.file_payouts().payouts_size();
}

// The rows hold plain numbers, which must follow these bounds.
#define SANQUAN_OPERATION(Message, field, rule, since, journal, weight, ...) \
    constexpr std::size_t kWeightOf##Message = weight;
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
static_assert(kWeightOfAddKey == 1 + limits::kKeyWeight);
static_assert(kWeightOfCastVote == 16 + 2 * limits::kKeyWeight,
              "a vote may admit a node, with both its keys");
static_assert(kWeightOfSignDraft == 1 + 2 * kDraftWeightMax);
static_assert(kWeightOfProposeAgreement == kAgreementLicencesMax * kWeightOfPlaceOrder);
// Each licence is ordered, delivered, accepted and settled, first on trial and then for good.
static_assert(kWeightOfSignAgreement == 2 * kAgreementLicencesMax * 4 * kWeightOfPlaceOrder);
static_assert(kWeightOfSignAgreement > kDraftWeightMax, "inside a draft, its ids would collide");

}  // namespace

// A field of Operation without a row fails here, even in a build that tolerates warnings.
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch"
std::size_t weight_of(const wire::Operation& operation) {
    constexpr std::size_t kNoSurcharge = 0;
    const auto plus = [&](std::size_t each, auto counter) {
        return each * static_cast<std::size_t>(counter(operation));
    };
    switch (operation.kind_case()) {
#define SANQUAN_OPERATION(Message, field, rule, since, journal, weight, surcharge, ...) \
    case wire::Operation::k##Message:                                                   \
        return kWeightOf##Message + (surcharge);
#include "ledger/model/operations.def"
#undef SANQUAN_OPERATION
        case wire::Operation::KIND_NOT_SET:
            break;
    }
    return 1;
}
#pragma GCC diagnostic pop

// `sanquan_measure blocks` times the costliest of each, and compares a block of those with a block of the costliest sales.
std::size_t relief_of(const wire::Operation& operation) {
    constexpr std::size_t kOrderOrDelivery = 6;
    constexpr std::size_t kSettlement = 3;
    static_assert(kWeightOfPlaceOrder == kWeightOfDeliver);
    if (operation.has_place_order() || operation.has_deliver()) {
        return kWeightOfPlaceOrder - kOrderOrDelivery;
    }
    return operation.has_settle_order() ? kWeightOfSettleOrder - kSettlement : 0;
}

std::size_t weight_of(const wire::TransactionBody& body) {
    std::size_t weight = 0;
    for (const auto& operation : body.operations()) {
        weight += weight_of(operation);
    }
    return weight;
}

}  // namespace sanquan
