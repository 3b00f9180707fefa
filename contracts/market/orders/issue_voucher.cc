// IssueVoucher 凭证发放: the exchange numbers the proof of a settled order. The record under "voucher/<number>"
// is what the offline voucher file proves.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// A voucher only repeats the settlement, so even a party may stand in for an exchange that is gone or silent.
bool stands_in_for_voucher(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order) {
    if (!context.has(Change::kVoucherFollowsSettlement)) {
        return false;
    }
    const std::string& sender = context.sender;
    const bool is_absent = context.time.value > order.acceptance_deadline_ms() ||
                           !holds_role(view, context, order.exchange(), wire::EXCHANGE);
    return is_absent && (sender == order.buyer() || sender == order.seller() ||
                         holds_role(view, context, sender, wire::INFORMATISATION_AUTHORITY) ||
                         holds_role(view, context, sender, wire::LEADING_GROUP));
}

}  // namespace

Verdict IssueVoucherContract::preflight(const Operation& /*operation*/,
                                        const Context& /*context*/) {
    return kPass;
}

Verdict IssueVoucherContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    if (!stands_in_for_voucher(view, stage.context, order)) {
        SANQUAN_TRY_PASS(require_exchange(view, stage.context, order));
    }
    if (order.status() != wire::SETTLED) {
        return refuse(Code::kNotSettled,
                      {fact("order.status", wire::OrderStatus_Name(order.status()))},
                      {fact("order.status", "SETTLED")});
    }
    if (!order.voucher().empty()) {
        return refuse(Code::kVoucherIssued, {fact("voucher", order.voucher())});
    }
    if (order.applications() == 0 && !stage.context.has(Change::kVoucherFollowsSettlement)) {
        return refuse(Code::kApplicationMissing, {fact("order.applications", std::uint64_t{0})},
                      {fact("order.applications", std::uint64_t{1})});
    }
    return require_new(view, keys::voucher(make_id("V", stage.context)));
}

Outcome IssueVoucherContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    wire::VoucherRecord voucher;
    voucher.set_number(make_id("V", stage.context));
    voucher.set_order(order.id());
    voucher.set_asset(order.asset());
    voucher.set_buyer(order.buyer());
    voucher.set_seller(order.seller());
    *voucher.mutable_price() = order.price();
    voucher.set_delivered(order.delivered());
    voucher.set_settled_ms(order.settled_ms());
    voucher.set_issued_ms(stage.context.time.value);
    voucher.set_profile(stage.context.chain.profile == ChainProfile::kDemo ? "demo" : "production");
    store(overlay, keys::voucher(voucher.number()), voucher);
    order.set_voucher(voucher.number());
    store(overlay, keys::order(order.id()), order);
    return {voucher.number(), {fact("order", order.id()), fact("asset", order.asset())}};
}

}  // namespace sanquan::contracts
