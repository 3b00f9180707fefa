#include "node/gateway/views/market/hearing_view.h"

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/disputes/arbiters.h"
#include "contracts/market/disputes/concession.h"
#include "contracts/market/disputes/dispute_steps.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/orders/stranded_orders.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/escrow_keys.h"
#include "node/gateway/views/market/open_end.h"
#include "node/reports/remedies.h"

namespace sanquan::node {
namespace {

const char* result_of_silence(const ReadView& view, const contracts::Context& now,
                              const wire::OrderRecord& order) {
    const auto ruling = pending_ruling(view, now, order);
    const TimeMs ends = ruling ? ruling->final_from : decision_deadline(view, now, order);
    if (ends.value == contracts::kUntilDecided) {
        return "DECISION_AWAITED";
    }
    if (ruling) {
        return "RULING_STANDS";
    }
    return contracts::find_seal(view, order.id()) ? "SELLER_PAID" : "BUYER_REFUNDED";
}

boost::json::object concession_json(const ReadView& view, const contracts::Context& now,
                                    const wire::OrderRecord& order) {
    const auto money = [&](Amount amount) {
        return to_json(contracts::make_money(order.price().currency(), amount));
    };
    const contracts::Concession concession = foresee_concession(view, now, order);
    boost::json::array kept;
    for (const auto& [owner, part] : concession.kept) {
        kept.emplace_back(boost::json::object{{"organisation", owner}, {"money", money(part)}});
    }
    return {{"refund", money(concession.refund)}, {"kept", std::move(kept)}};
}

boost::json::object hearing_json(const ReadView& view, const contracts::Context& now,
                                 const wire::OrderRecord& order) {
    const bool has_panels = now.has(contracts::Change::kDisputePanels);
    boost::json::object hearing{
        {"needs_panel", needs_panel(view, now, order)},
        {"may_convene",
         has_panels && may_convene(view, now, order, contracts::dispute_of(view, order)).passed()},
        {"may_resolve", may_decide_alone(view, now, order).passed()}};
    if (now.has(contracts::Change::kStrandedOrdersRefunded)) {
        add_end("decision_deadline_ms", decision_deadline(view, now, order), hearing);
    }
    if (now.has(contracts::Change::kComplaintsReferable)) {
        hearing["on_silence"] = result_of_silence(view, now, order);
        hearing["referred"] = contracts::is_referred(view, order);
        hearing["may_refer"] = may_refer(view, now, order).passed();
        hearing["may_withdraw"] = reports::may_withdraw_complaint(view, now, order);
    }
    if (may_concede(view, now, order)) {
        hearing["concession"] = concession_json(view, now, order);
    }
    return hearing;
}

}  // namespace

void add_hearing(const ReadView& view, const contracts::Context& now,
                 const wire::OrderRecord& order, boost::json::object& body) {
    if (const auto dispute =
            contracts::peek<wire::DisputeRecord>(view, keys::dispute(order.id()))) {
        const ChainProfile profile = now.chain.profile;
        body["dispute"] = to_json(*dispute);
        body["dispute_status"] = std::string(
            name_of(contracts::dispute_status(view, order, *dispute, profile, now.time)));
        if (const auto ruling = contracts::standing_ruling(view, *dispute, profile, now.time)) {
            boost::json::object shown;
            shown["refund_basis_points"] = ruling->refund_basis_points;
            add_end("appeal_ends_ms", ruling->final_from, shown);
            body["ruling"] = std::move(shown);
        }
    }
    if (const auto record = contracts::peek<wire::HearingRecord>(view, keys::hearing(order.id()))) {
        body["hearing_record"] = to_json(*record);
    }
    if (contracts::is_disputed(view, order)) {
        body["hearing"] = hearing_json(view, now, order);
    }
}

}  // namespace sanquan::node
