#include "client/trade/sell/sale_way.h"

#include <algorithm>
#include <utility>

#include "client/support/answer.h"

namespace sanquan::trade {
namespace {

SaleAsset read_sale_asset(const boost::json::object& record) {
    OwnerShares owners;
    for (const auto& share : member_objects(record, "owners")) {
        owners[member_text(share, "organisation")] = member_number(share, "basis_points");
    }
    return {.status = member_text(record, "status"),
            .stage = member_text(record, "stage"),
            .level = member_text(record, "level"),
            .source_class = member_text(record, "source_class"),
            .access = member_text(record, "access"),
            .content = member_text(record, "content"),
            .owners = std::move(owners)};
}

}  // namespace

bool SaleWay::is_done(std::string_view step) const {
    const auto found = std::ranges::find(steps, step, &SaleStep::name);
    return found == steps.end() || found->state == "done";
}

bool SaleWay::is_ready(std::string_view step) const {
    const auto found = std::ranges::find(steps, step, &SaleStep::name);
    return found != steps.end() && found->state == "ready";
}

bool SaleWay::is_blocked() const {
    return std::ranges::count(steps, "blocked", &SaleStep::state) > 0;
}

bool SaleWay::leads_nowhere() const {
    return std::ranges::any_of(steps, [](const SaleStep& step) {
        return step.state == "blocked" && step.name != "serve";
    });
}

bool is_withdrawn_status(std::string_view listing_status) {
    return listing_status == "DELISTED" || listing_status == "LISTING_REVOKED";
}

SaleWay read_sale_way(boost::json::object answer) {
    SaleWay way;
    way.time_ms = member_number(answer, "stamp.time_ms");
    way.asset = read_sale_asset(member_object(answer, "asset"));
    for (const auto& step : member_objects(answer, "steps")) {
        way.steps.push_back({member_text(step, "step"), member_text(step, "state"),
                             member_text(step, "refusal.code")});
        if (way.steps.back().name == "withdraw") {
            way.unsellable = member_text(step, "operation.change_listing.listing");
        }
    }
    way.grant = member_text(answer, "grant");
    way.grant_until_ms = member_number(answer, "grant_until_ms");
    const auto& dues = member_object(answer, "dues");
    for (const auto& due : dues) {
        way.dues[std::string(due.key())] = member_number(dues, due.key());
    }
    if (answer.contains("exchanges")) {
        way.exchanges = member_texts(answer, "exchanges");
    }
    way.listing = member_text(answer, "listing");
    way.on_sale = member_is_true(answer, "on_sale");
    way.last_listing = member_text(answer, "last_listing.id");
    way.withdrawn =
        is_withdrawn_status(member_text(answer, "last_listing.status")) ? way.last_listing : "";
    way.answer = std::move(answer);
    return way;
}

}  // namespace sanquan::trade
