#include "client/trade/call/meters.h"

#include <filesystem>
#include <system_error>

#include "client/api/requests.h"
#include "client/support/open_file.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/session.h"
#include "client/support/visible.h"
#include "client/trade/call/call_budget.h"
#include "client/trade/call/call_window.h"

namespace sanquan::trade {
namespace {

// Block time may be a little behind this machine's clock.
constexpr std::uint64_t kClosingMarginMs = 1'000;

bool can_close_alone(Buyer& buyer, const Meter& meter) {
    const TimeMs now = buyer.ledger.time();
    return meter.claimed() == meter.calls() ||
           now.value > meter.claim_until_ms() + kClosingMarginMs;
}

Status write_off(Buyer& buyer, const std::filesystem::path& folder, CallLosses& losses) {
    if (std::error_code ignored; !std::filesystem::exists(folder / kWindowName, ignored)) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const OpenFile lock, lock_file(folder / kBudgetLockName, /*wait=*/true));
    SANQUAN_TRY_ASSIGN(const CallBudget budget, load_budget(buyer, folder));
    if (budget.number == 0) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Meter meter, load_meter(buyer, budget.meter));
    if (!meter.is_closed()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto window, CallWindow::open(folder / kWindowName));
    window->use_meter({budget.number, 0, 0, budget.previous_claimed});
    if (const std::uint64_t lost = window->unanswered(meter.claimed()); lost > 0) {
        losses[meter.listing()] = lost;
    }
    window->write_off();
    return {};
}

}  // namespace

Amount Meter::cost() const { return Amount::parse(paid().amount()).value_or(Amount()); }

Amount Meter::rest() const {
    return Amount::parse(deposit().amount()).value_or(Amount()).minus(cost()).value_or(Amount());
}

Result<Meter> load_meter(Buyer& buyer, const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_meter(buyer.ledger, id));
    return Meter{answer.meter()};
}

Result<Meter> end_meter(Buyer& buyer, const Meter& meter) {
    if (meter.is_closed() || (!meter.is_open() && !can_close_alone(buyer, meter))) {
        return meter;
    }
    wire::Operation operation;
    operation.mutable_close_meter()->set_meter(meter.id());
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.ledger.send({{operation}}));
    // The seller, or another command, may have been quicker.
    if (sent.refusal != Code::kOk && sent.refusal != Code::kMeterClosed &&
        sent.refusal != Code::kMeterTooEarly) {
        return tl::unexpected(buyer.refusal_of(sent));
    }
    return load_meter(buyer, meter.id());
}

Result<Meter> await_closing(Buyer& buyer, Meter meter) {
    const Session& session = buyer.session;
    Progress progress(session, session.say("waiting for the seller's last claim",
                                           "正在等待卖方完成最后一次结算"));
    const Poll poll(buyer.time, buyer.patience);
    bool has_tried = false;
    while (!meter.is_closed()) {
        if (!has_tried && can_close_alone(buyer, meter)) {
            has_tried = true;
            SANQUAN_TRY_ASSIGN(meter, end_meter(buyer, meter));
            continue;
        }
        progress.update(visible(meter.id()));
        if (!poll.again()) {
            return buyer.stop(Code::kMeterTooEarly, CallObstacle::kMeterNotClosed,
                              {.meter = meter.id(), .time = {meter.claim_until_ms()}});
        }
        SANQUAN_TRY_ASSIGN(meter, load_meter(buyer, meter.id()));
    }
    return meter;
}

Result<CallLosses> write_off_calls(Buyer& buyer, const std::string& listing) {
    CallLosses losses;
    if (!listing.empty()) {
        SANQUAN_TRY_ASSIGN(const auto folder, budget_folder(buyer.session, buyer.id(), listing));
        SANQUAN_TRY(write_off(buyer, folder, losses));
        return losses;
    }
    std::error_code ignored;
    for (const auto& entry :
         std::filesystem::directory_iterator(calls_folder(buyer.session, buyer.id()), ignored)) {
        SANQUAN_TRY(write_off(buyer, entry.path(), losses));
    }
    return losses;
}

}  // namespace sanquan::trade
