#include "client/trade/sell/sale_way.h"

#include <algorithm>
#include <utility>

#include "client/support/answer.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::trade {
namespace {

api::SaleStepState state_of_step(const api::AssetSteps& answer, std::string_view name) {
    for (const auto& step : answer.steps()) {
        if (step.step() == name) {
            return step.state();
        }
    }
    return api::SaleStepState::kDone;
}

}  // namespace

bool SaleWay::is_done(std::string_view step) const {
    return state_of_step(answer, step) == api::SaleStepState::kDone;
}

bool SaleWay::is_ready(std::string_view step) const {
    return state_of_step(answer, step) == api::SaleStepState::kReady;
}

bool SaleWay::is_blocked() const {
    return std::ranges::count(answer.steps(), api::SaleStepState::kBlocked, &api::SaleStep::state) >
           0;
}

bool SaleWay::leads_nowhere() const {
    return std::ranges::any_of(answer.steps(), [](const api::SaleStep& step) {
        return step.state() == api::SaleStepState::kBlocked && step.step() != "serve";
    });
}

bool is_ended_asset(const api::AssetRecord& asset) {
    return asset.status() == api::AssetStatus::kRefused ||
           asset.status() == api::AssetStatus::kCancelled;
}

bool is_withdrawn_status(std::string_view listing_status) {
    return listing_status == word_of(api::ListingStatus::kDelisted) ||
           listing_status == word_of(api::ListingStatus::kListingRevoked);
}

api::AssetSteps with_steps(const api::AssetSteps& answer, boost::json::array steps) {
    boost::json::object changed = answer.json();
    changed["steps"] = std::move(steps);
    return api::AssetSteps(api::Part::unchecked(std::move(changed)));
}

SaleWay read_sale_way(const api::AssetSteps& answer) {
    SaleWay way;
    way.time_ms = answer.stamp().time_ms();
    way.asset = answer.asset();
    for (const auto& share : way.asset.owners()) {
        way.owners[share.organisation()] = share.basis_points();
    }
    for (const auto& step : answer.steps()) {
        if (wire::Operation operation;
            step.step() == "withdraw" && read_record(step.operation().json(), operation)) {
            way.unsellable = operation.change_listing().listing();
        }
    }
    way.grant = answer.grant();
    way.grant_until_ms = answer.grant_until_ms();
    for (const std::string& owner : answer.dues().keys()) {
        way.dues[owner] = answer.dues().of(owner);
    }
    way.listing = answer.listing();
    way.on_sale = answer.on_sale();
    way.last_listing = answer.last_listing().id();
    way.withdrawn = is_withdrawn_status(answer.last_listing().status()) ? way.last_listing : "";
    way.answer = answer;
    return way;
}

}  // namespace sanquan::trade
