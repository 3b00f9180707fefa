#include "client/cli/call/meters.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "client/cli/call/call_flags.h"
#include "client/cli/shell/command.h"
#include "client/lib/download_request.h"
#include "client/support/answer.h"
#include "client/support/patience.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::call {
namespace {

// Block time may be a little behind this machine's clock.
constexpr std::uint64_t kClosingMarginMs = 1'000;

Amount amount_in(const boost::json::object& meter, std::string_view name) {
    return Amount::parse(member_text(member_object(meter, name), "amount")).value_or(Amount());
}

bool can_close_alone(buy::Buyer& buyer, const Meter& meter) {
    const TimeMs now = std::max(client::now_ms(), buyer.context().ledger_time());
    return meter.claimed == meter.calls || now.value > meter.claim_until.value + kClosingMarginMs;
}

}  // namespace

Meter read_meter(const boost::json::object& shown) {
    Meter meter;
    meter.shown = shown;
    meter.id = member_text(shown, "id");
    meter.calls = member_number(shown, "calls");
    meter.claimed = member_number(shown, "claimed");
    meter.paid = amount_in(shown, "paid");
    meter.rest = amount_in(shown, "deposit").minus(meter.paid).value_or(Amount());
    meter.currency = member_text(member_object(shown, "deposit"), "currency");
    meter.until = {member_number(shown, "until_ms")};
    meter.claim_until = {member_number(shown, "claim_until_ms")};
    meter.is_open = member_text(shown, "effective_status") == "OPEN";
    meter.is_closed = member_text(shown, "effective_status") == "CLOSED";
    return meter;
}

Result<Meter> load_meter(buy::Buyer& buyer, const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer, buyer.get("/v1/meters/" + client::encode_segment(id)));
    return read_meter(member_object(answer, "meter"));
}

Result<Meter> end_meter(buy::Buyer& buyer, const Meter& meter) {
    if (meter.is_closed || (!meter.is_open && !can_close_alone(buyer, meter))) {
        return meter;
    }
    wire::Operation operation;
    operation.mutable_close_meter()->set_meter(meter.id);
    SANQUAN_TRY_ASSIGN(const buy::Sent sent, buyer.send({operation}));
    // The seller, or another command, may have been quicker.
    if (sent.refusal != Code::kOk && sent.refusal != Code::kMeterClosed &&
        sent.refusal != Code::kMeterTooEarly) {
        return tl::unexpected(buyer.refusal_of(sent));
    }
    return load_meter(buyer, meter.id);
}

Result<Meter> await_closing(buy::Buyer& buyer, Meter meter) {
    const Context& context = buyer.context();
    Progress progress(context, context.say("waiting for the seller's last claim",
                                           "正在等待卖方完成最后一次结算"));
    const auto end = std::chrono::steady_clock::now() + buyer.patience();
    bool has_tried = false;
    while (!meter.is_closed) {
        if (std::chrono::steady_clock::now() >= end) {
            return fail(
                Code::kMeterTooEarly,
                context.say(
                    "meter {0} has ended, but the seller has not closed it. After {1} you "
                    "can take back the rest alone:{2}",
                    "计量账户 {0} 已终止，但卖方尚未将其关闭。{1} 之后，本方可自行取回余款：{2}",
                    meter.id, time_text(meter.claim_until, context.zone),
                    close_command(context, meter.id, buyer.id())));
        }
        if (!has_tried && can_close_alone(buyer, meter)) {
            has_tried = true;
            SANQUAN_TRY_ASSIGN(meter, end_meter(buyer, meter));
            continue;
        }
        progress.update(visible(meter.id));
        std::this_thread::sleep_for(kRetryPause);
        SANQUAN_TRY_ASSIGN(meter, load_meter(buyer, meter.id));
    }
    return meter;
}

}  // namespace sanquan::cli::call
