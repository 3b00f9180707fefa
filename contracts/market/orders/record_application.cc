// RecordApplication 应用与发布: the buyer records what it built or published from the data, under the order that it cites.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/bought.h"
#include "contracts/rights/grants/paid.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_right.pb.h"
#include "ledger/model/right_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// The seller cannot take back the right to publish that was part of what the buyer paid for.
bool was_public_when_paid(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order) {
    const auto was_public = peek<tables::WasPublic>(view, order.asset());
    return was_public && order.placed_ms() <= was_public->until_ms() &&
           is_paid(view, context, order);
}

}  // namespace

Verdict RecordApplicationContract::preflight(const Operation& operation,
                                             const Context& /*context*/) {
    SANQUAN_TRY_PASS(
        check_optional_name("title.zh", operation.title().zh(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(
        check_optional_name("title.en", operation.title().en(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(
        check_optional_name("purpose", operation.purpose(), limits::kReferenceBytesMax));
    if (operation.title().zh().empty() && operation.title().en().empty()) {
        return refuse(Code::kMissingField, {fact("field", "title")});
    }
    return check_digest("output", operation.output());
}

Verdict RecordApplicationContract::check(const Preflighted<Operation>& stage,
                                         const ReadView& view) {
    const auto& operation = stage.operation;
    const auto& context = stage.context;
    const auto [order, verdict] = find_order(view, operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_buyer(order, context));
    if (order.status() != wire::SETTLED) {
        return refuse(Code::kNotSettled,
                      {fact("order.status", wire::OrderStatus_Name(order.status()))});
    }
    if (!order.purpose().empty() && operation.purpose() != order.purpose()) {
        return refuse(Code::kPurposeNotOffered, {fact("purpose", operation.purpose())},
                      {fact("purpose", order.purpose())});
    }
    SANQUAN_TRY_PASS(
        may_act_under(view, context, order.usage_grant(), order.buyer(), order.asset(), wire::USE));
    const auto asset = load_existing<wire::AssetRecord>(view, keys::asset(order.asset()));
    if (operation.published() && asset.access() != wire::PUBLIC &&
        !was_public_when_paid(view, context, order)) {
        return refuse(Code::kRestrictedPublication,
                      {fact("asset.access", wire::AccessLevel_Name(asset.access()))},
                      {fact("asset.access", "PUBLIC")});
    }
    // What was found since the sale bars publication, not the use that was paid for.
    if (operation.published() && asset.level() >= wire::CORE) {
        return refuse(Code::kLevelCore, {fact("asset", order.asset())},
                      {fact("level_at_most", "IMPORTANT")});
    }
    if (operation.published()) {
        SANQUAN_TRY_PASS(no_negative_review(order.asset(), asset));
    }
    // The order named no purpose, so nobody has asked for the reviews of this one yet.
    if (order.purpose().empty() && !operation.purpose().empty()) {
        const bool is_bought = context.has(Change::kRightsUsable) && is_paid(view, context, order);
        SANQUAN_TRY_PASS(is_bought
                             ? usable_by_buyer(view, context, order.asset(), operation.purpose())
                             : tradable(view, context, order.asset(), {operation.purpose()}));
    }
    return require_new(view, keys::application(make_id("A", context)));
}

Outcome RecordApplicationContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& operation = stage.operation;
    auto order = find_order(overlay, operation.order()).record;
    wire::ApplicationRecord application;
    application.set_id(make_id("A", stage.context));
    application.set_order(order.id());
    application.set_organisation(stage.context.sender);
    *application.mutable_title() = operation.title();
    application.set_purpose(operation.purpose());
    application.set_output(operation.output());
    application.set_published(operation.published());
    application.set_recorded_ms(stage.context.time.value);
    store(overlay, keys::application(application.id()), application);
    order.set_applications(order.applications() + 1);
    store(overlay, keys::order(order.id()), order);
    reach_stage(overlay, order.asset(), wire::APPLIED);
    return {application.id(), {fact("order", order.id()), fact("asset", order.asset())}};
}

}  // namespace sanquan::contracts
