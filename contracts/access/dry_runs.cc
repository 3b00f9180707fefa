// Would the rules accept the delivery and a use now?
#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "contracts/access/questions.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/gate.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/odrl/odrl.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/registry.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/use_chain.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::questions {
namespace {

void drop_constraints(const std::vector<GrantLink>& chain, Overlay& scratch) {
    for (const GrantLink& link : chain) {
        wire::GrantRecord free = *link.record;
        free.clear_constraints();
        store(scratch, keys::grant(link.id), free);
    }
    const Bytes key = keys::derivation(chain.front().record->asset());
    if (auto derivation = load<wire::DerivationRecord>(scratch, key)) {
        derivation->clear_constraints();
        store(scratch, key, *derivation);
    }
}

// Takes the steps that a sealed order still lacks. Without a real copy, any root and key will do.
Verdict try_release(const AccessTerms& terms, const Context& now, Overlay& scratch) {
    const Bytes anything(kDigestBytes, '\0');
    wire::Operation operation;
    if (terms.seal->root().empty()) {
        operation.mutable_confirm_copy()->set_order(terms.order);
        operation.mutable_confirm_copy()->set_root(anything);
        SANQUAN_TRY_PASS(try_out(operation, terms.holder, now, scratch));
    }
    const auto seal = find_seal(scratch, terms.order);
    wire::ReleaseKey& release = *operation.mutable_release_key();
    release.set_order(terms.order);
    release.set_root(seal->root());
    release.set_length(seal->length());
    release.set_key(anything);
    return try_out(operation, terms.seller, now, scratch);
}

// A buyer that complains needs the delivered bytes as evidence. The buyer of an asset gets them while it is an owner.
Verdict require_delivered(const ReadView& view, const Context& now,
                          const wire::OrderRecord& order) {
    const bool is_delivered =
        order.status() == wire::DELIVERY_ACCEPTED ||
        (order.status() == wire::COMPLAINED && now.has(Change::kDownloadDuringComplaint)) ||
        (order.status() == wire::SETTLED &&
         share_of(*peek_asset(view, order.asset()), order.buyer()) > 0);
    return is_delivered ? kPass : require_order_status(order, wire::DELIVERED);
}

}  // namespace

// Runs the operation as if `sender` had signed it alone.
Verdict try_out(const wire::Operation& operation, const std::string& sender, const Context& now,
                Overlay& scratch) {
    const std::set<std::string> signers{sender};
    const Context context{now.chain, now.height, now.time, {}, 0, sender, signers, now.rules};
    Execution execution = execute(operation, context, scratch);
    if (auto* refusal = std::get_if<Refusal>(&execution.result)) {
        return std::move(*refusal);
    }
    return kPass;
}

// A download states no place, recipient or payment, and it is counted apart. Of the constraints, only time can refuse it.
Verdict require_time_permits(const Constraints& constraints, const Context& now) {
    UseFacts facts;
    facts.time = now.time;
    Constraints broken;
    for (const wire::Constraint& constraint : constraints) {
        if (evaluate(constraint, facts) == Truth::kFalse) {
            *broken.Add() = constraint;
        }
    }
    return permits(broken, facts);
}

Verdict try_use(const std::string& grant, Taking taking, const Context& now, Overlay& scratch) {
    const auto chain = grant_chain(scratch, grant);
    for (const GrantLink& link : counting_links(scratch, chain)) {
        SANQUAN_TRY_PASS(require_time_permits(link.record->constraints(), now));
    }
    wire::Operation operation;
    wire::RecordUse& use = *operation.mutable_record_use();
    use.set_grant(grant);
    use.set_action(wire::USE);
    use.set_count(1);
    if (const std::string order = counting_links(scratch, chain).back().record->order();
        !order.empty()) {
        use.set_purpose(find_order(scratch, order).record.purpose());
    }
    drop_constraints(chain, scratch);
    SANQUAN_TRY_PASS(try_out(operation, chain.front().record->holder(), now, scratch));
    if (taking.kind == Taking::Kind::kDownload) {
        taking.price = least_payment(chain.front().record->constraints());
    }
    taking.purpose = use.purpose();
    return now.has(Change::kGateDecidesGiving) ? may_take(scratch, now, chain, taking) : kPass;
}

Verdict check_new_owner(const ReadView& view, const Context& now, const AccessTerms& terms) {
    SANQUAN_TRY_PASS(require_active(view, now, terms.holder));
    return may_give(view, now,
                    {.way = Way::kOwnersDownload,
                     .asset = terms.asset,
                     .seller = terms.seller,
                     .party = terms.holder,
                     .content = terms.fingerprint});
}

// The licence exists only from the settlement on, so a download under an order is judged by the licence that it would give.
Verdict try_order(const AccessTerms& terms, const Taking& taking, const Context& now,
                  Overlay& scratch) {
    if (terms.must_deliver) {
        wire::Operation operation;
        operation.mutable_deliver()->set_order(terms.order);
        operation.mutable_deliver()->set_delivered(terms.fingerprint);
        SANQUAN_TRY_PASS(try_out(operation, terms.seller, now, scratch));
    } else if (terms.seal && terms.seal->key().empty()) {
        SANQUAN_TRY_PASS(try_release(terms, now, scratch));
    }
    const wire::OrderRecord order = find_order(scratch, terms.order).record;
    SANQUAN_TRY_PASS(require_delivered(scratch, now, order));
    if (sells_ownership(order)) {
        return check_new_owner(scratch, now, terms);
    }
    SANQUAN_TRY_PASS(require_not_frozen(scratch, now, keys::listing(order.listing())));
    if (find_listing(scratch, order.listing()).record.status() == wire::LISTING_REVOKED) {
        return refuse(Code::kListingStatus);
    }
    wire::GrantRight licence = settlement_terms(scratch, order, now.time);
    licence.set_valid_from_ms(
        std::min(licence.valid_from_ms(), now.time.value));  // an exclusive renewal
    return try_use(write_grant({licence, order.seller(), 0, order.id()}, now, scratch), taking, now,
                   scratch);
}

}  // namespace sanquan::contracts::questions
