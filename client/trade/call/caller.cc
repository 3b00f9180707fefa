#include "client/trade/call/caller.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

#include "client/lib/call_protocol.h"
#include "client/support/session.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kCallHeadersMax = 7;
constexpr std::chrono::milliseconds kFirstCallPause{20};
constexpr std::chrono::milliseconds kLongestCallPause{1'000};
// The seller's node may not have the new meter yet.
constexpr std::chrono::seconds kUnknownMeterWait{5};
// BOUND: a seller that refuses every total or meter cannot keep one call busy.
constexpr int kRefusedRoundsMax = 4;

bool is_paid(const CallReply& reply) { return reply.kind == "charged" || reply.kind == "repeated"; }

// SECURITY: programs follow redirects by themselves, so a seller may send them only to its own routes.
bool is_own_redirect(const CallReply& reply) {
    return !client::header_value(reply.headers, "Location").empty() &&
           std::ranges::all_of(reply.headers, [](const auto& header) {
               return !client::is_same_name(header.first, "Location") ||
                      (header.second.starts_with('/') &&
                       header.second.find_first_not_of("/\\") == 1);
           });
}

// SECURITY: only a success counts as a paid answer, whatever the seller calls it.
bool is_answer(const CallReply& reply) {
    const unsigned status = reply.response.status;
    if (reply.kind != "free") {
        return is_paid(reply) && status / 100 == 2;
    }
    return status / 100 == 4 || status == 503 || status == 304 ||
           (status / 100 == 3 && is_own_redirect(reply));
}

// With these the seller says that no attempt of this call was charged.
bool denies_charge(Code code) {
    return code == Code::kCallTotalNeeded || code == Code::kCallFailed ||
           code == Code::kCallRouteUnknown || code == Code::kApiNotServed ||
           code == Code::kMethodNotAllowed || code == Code::kMeterEnded ||
           code == Code::kMeterClosed;
}

}  // namespace

std::map<std::string, std::string> answer_headers(const CallAnswer& answer,
                                                  const std::string& link_base) {
    std::map<std::string, std::string> headers{{"Content-Type", answer.response.content_type},
                                               {std::string(client::kAnswerHeader), answer.kind},
                                               {std::string(client::kCallHeader), answer.id},
                                               {std::string(client::kMeterHeader), answer.meter}};
    const auto with_base = [&](std::string_view link) {
        return (link.starts_with('/') ? link_base : "") + std::string(link);
    };
    for (const auto& [name, value] : answer.headers) {
        headers[name] =
            client::is_link_header(name) ? client::change_links(name, value, with_base) : value;
    }
    return headers;
}

// One call, from its place in the window to its answer.
class Caller::Call {
  public:
    Call(Caller& caller, const CallRequest& request, const Take& take)
        : caller_(caller),
          buyer_(caller.buyer_),
          session_(buyer_.session),
          request_(request),
          take_(take) {
        wanted_.id = request.id;
        wanted_.was_received = request.was_received;
        wanted_.request = request.id.empty() ? digest_of_request(request) : 0;
        wanted_.answered = caller.answers_;
    }

    Status run() {
        for (int round = 1;; ++round) {
            SANQUAN_TRY(take_place());
            const Status status = send_patiently();
            caller_.window_->leave(place_, outcome_);
            const Code code = status ? Code::kOk : status.error().code;
            const bool has_ended = code == Code::kMeterEnded || code == Code::kMeterClosed;
            if (place_.slot < 0 || (code != Code::kCallTotalNeeded && !has_ended)) {
                return status ? status : explain(status.error());
            }
            if (round == kRefusedRoundsMax) {
                return has_ended ? status : window_full(CallObstacle::kTotalRefused);
            }
            if (has_ended) {
                SANQUAN_TRY(leave_ended_meter());
            } else if (!is_retry_) {
                wanted_.must_rise = true;
                buyer_.time.let_pass(kFirstCallPause * (round - 1));
            }
        }
    }

  private:
    [[nodiscard]] Status window_full(CallObstacle obstacle) const {
        return buyer_.stop(Code::kCallWindowFull, obstacle, {.offer = &caller_.offer_});
    }

    // SECURITY: a seller that refuses a call and claims it would otherwise be paid for it again with each new meter.
    Status leave_ended_meter() {
        const std::uint64_t before = caller_.window_->overcharged();
        SANQUAN_TRY(caller_.change_meter(meter_, /*must_replace=*/true));
        if (caller_.window_->overcharged() <= before) {
            return {};
        }
        return fail(
            Code::kSellerAnswerInvalid,
            session_.say("the seller has charged meter {0} for calls that it did not answer",
                         "卖方从计量账户 {0} 收取了未应答调用的费用", meter_->id));
    }

    Status take_place() {
        while (true) {
            meter_ = caller_.meter();
            wanted_.meter = meter_->number;
            wanted_.now = buyer_.time.wall();
            if (meter_->renew_at.value != 0 && wanted_.now >= meter_->renew_at) {
                SANQUAN_TRY(caller_.change_meter(meter_, /*must_replace=*/false));
                continue;
            }
            place_ = caller_.window_->take(wanted_);
            switch (place_.room) {
                case WindowRoom::kTaken:
                    is_retry_ = place_.may_be_paid;
                    return {};
                case WindowRoom::kWindowFull:
                    return window_full(CallObstacle::kWindowFull);
                case WindowRoom::kBusy:
                    caller_.window_->wait();
                    break;
                case WindowRoom::kMeterChanged:
                case WindowRoom::kMeterFull:
                    SANQUAN_TRY(
                        caller_.change_meter(meter_, place_.room == WindowRoom::kMeterFull));
                    break;
            }
        }
    }

    client::HttpRequest make_request() {
        client::HttpRequest request{request_.method,
                                    std::string(client::kCallsPath) + meter_->id + '/' +
                                        request_.route + request_.values + request_.query,
                                    request_.content_type, request_.body, request_.headers};
        request.headers.reserve(request.headers.size() + kCallHeadersMax);
        request.headers.emplace_back(client::kProtocolHeader, client::kCallProtocol);
        if (!request_.link_base.empty()) {
            request.headers.emplace_back(client::kBaseHeader, request_.link_base);
        }
        request.headers.emplace_back("Authorization", caller_.authorization(*meter_, place_.total));
        request.headers.emplace_back(client::kCallHeader, place_.id);
        request.headers.emplace_back("Accept", request_.accept);
        if (place_.may_be_paid) {
            const std::uint64_t now = buyer_.time.wall().value;
            request.headers.emplace_back(
                client::kRetryHeader, std::to_string(now - std::min(now, place_.first_sent.value)));
        }
        if (session_.chinese) {
            request.headers.emplace_back("Accept-Language", "zh");
        }
        return request;
    }

    Result<CallReply> send() {
        auto [reply, sendings] = buyer_.link.call(meter_->service, make_request());
        const bool is_understood =
            reply && (reply->kind.empty() ? reply->response.status >= 400 : is_answer(*reply));
        place_.may_be_paid = place_.may_be_paid || sendings > (is_understood ? 1U : 0U);
        has_left_ = has_left_ || sendings > 0;
        return std::move(reply);
    }

    Status take_answer(CallReply reply) {
        if (!is_paid(reply)) {
            outcome_ = CallOutcome::kNotCharged;
        } else if (reply.kind == "repeated" && !place_.may_be_paid) {
            outcome_ = CallOutcome::kKnown;
        } else {
            const bool is_earlier = reply.kind == "repeated" && reply.meter != meter_->id;
            outcome_ = is_earlier ? CallOutcome::kReceivedEarlierPaid : CallOutcome::kReceived;
            ++caller_.answers_;
        }
        Status taken = take_(CallAnswer{std::move(reply), place_.id, meter_->order});
        if (!taken && outcome_ != CallOutcome::kNotCharged && outcome_ != CallOutcome::kKnown) {
            outcome_ = CallOutcome::kUnknown;
        }
        return taken;
    }

    Status send_patiently() {
        // Patience begins with the first failure, so that a transfer which is cut late is repeated too.
        std::optional<std::chrono::steady_clock::time_point> first_failure;
        for (auto pause = kFirstCallPause;; pause = std::min(2 * pause, kLongestCallPause)) {
            auto reply = send();
            if (reply && is_answer(*reply)) {
                return take_answer(std::move(*reply));
            }
            const Error error =
                reply ? service_refusal(meter_->service, reply->response) : reply.error();
            const bool is_free = !place_.may_be_paid || denies_charge(error.code);
            outcome_ = is_free                               ? CallOutcome::kNotCharged
                       : error.code == Code::kCallAnswerGone ? CallOutcome::kLost
                                                             : CallOutcome::kUnknown;
            first_failure = first_failure.value_or(buyer_.time.steady());
            const auto waited = buyer_.time.steady() + pause - *first_failure;
            const bool may_pass =
                reply ? reply->response.status == 429 || reply->response.status == 503 ||
                            (error.code == Code::kMeterUnknown && waited < kUnknownMeterWait)
                      : error.code == Code::kSellerUnreachable;
            const bool is_last = waited > buyer_.patience;
            const bool is_elsewhere = !is_last && !reply && has_moved();
            if (is_last || (!may_pass && !is_elsewhere)) {
                return tl::unexpected(error);
            }
            buyer_.time.let_pass(pause);
        }
    }

    // The seller may have published another address or TLS key.
    bool has_moved() {
        const auto before = meter_;
        if (caller_.change_meter(before, /*must_replace=*/false)) {
            const auto after = caller_.meter();
            meter_ = after->number == before->number ? after : before;
        }
        return meter_->pass != before->pass;
    }

    Status explain(const Error& error) const {
        if (outcome_ == CallOutcome::kUnknown && error.code != Code::kCallIdUsed) {
            return with_advice(
                error, session_.say("This call may be paid. Repeat it within ten minutes, or later "
                                    "with the id {0}, and it is not paid again.",
                                    "本次调用可能已计费。十分钟内重试，或此后凭调用编号 {0} "
                                    "重试，均不会重复计费。",
                                    place_.id));
        }
        if (error.code == Code::kGrantExpired || error.code == Code::kGrantRevoked ||
            error.code == Code::kAccessEnded) {
            return with_advice(
                error, buyer_.adviser.advise(CallObstacle::kLicenceEnded,
                                             {.subject = meter_->order, .meter = meter_->id}));
        }
        if (outcome_ != CallOutcome::kNotCharged) {
            return tl::unexpected(error);
        }
        // Once the seller has the signature, only its word says that it will not claim the call.
        return with_advice(
            error, has_left_ ? session_.say("The seller says that this call costs nothing.",
                                            "卖方表示本次调用不计费。")
                             : session_.say("This call costs nothing.", "本次调用不计费。"));
    }

    Caller& caller_;
    const Buyer& buyer_;
    const Session& session_;
    const CallRequest& request_;
    const Take& take_;
    PlaceRequest wanted_;
    WindowPlace place_;
    bool is_retry_ = false;  // it was sent without room of its own
    bool has_left_ = false;  // this machine
    CallOutcome outcome_ = CallOutcome::kUnknown;
    std::shared_ptr<const MeterAccess> meter_;
};

Result<std::unique_ptr<Caller>> Caller::open(Buyer& buyer, const CallOptions& options,
                                             const Offer& offer, CallListener& listener) {
    SANQUAN_TRY_ASSIGN(const auto folder, budget_folder(buyer.session, buyer.id(), offer.id));
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY_ASSIGN(auto window, CallWindow::open(folder / kWindowName));
    auto caller =
        std::make_unique<Caller>(buyer, options, offer, listener, std::move(window), folder);
    SANQUAN_TRY_ASSIGN(caller->meter_, caller->supply_.start());
    return caller;
}

Caller::Caller(Buyer& buyer, const CallOptions& options, const Offer& offer, CallListener& listener,
               std::unique_ptr<CallWindow> window, const std::filesystem::path& folder)
    : buyer_(buyer),
      offer_(offer),
      window_(std::move(window)),
      supply_(buyer, options, offer, listener, *window_, folder) {}

Status Caller::call(const CallRequest& request, const Take& take) {
    return Call(*this, request, take).run();
}

std::shared_ptr<const MeterAccess> Caller::meter() {
    const std::scoped_lock lock(mutex_);
    return meter_;
}

Status Caller::change_meter(const std::shared_ptr<const MeterAccess>& seen, bool must_replace) {
    const std::uint64_t failures = failures_;
    const std::scoped_lock turn(supply_mutex_);
    if (meter() != seen) {
        return {};
    }
    // The calls that waited for a failed attempt share its error, instead of each waiting as long again.
    if (failures_ != failures) {
        return tl::unexpected(failure_);
    }
    auto next = must_replace ? supply_.replace(seen->number) : supply_.reload();
    if (!next) {
        failure_ = next.error();
        ++failures_;
        return tl::unexpected(failure_);
    }
    const std::scoped_lock lock(mutex_);
    meter_ = std::move(*next);
    return {};
}

std::string Caller::authorization(const MeterAccess& meter, std::uint64_t total) {
    const std::scoped_lock lock(mutex_);
    if (meter.pass != signed_pass_ || total != signed_total_) {
        signed_pass_ = meter.pass;
        signed_total_ = total;
        authorization_ =

            client::call_authorization(meter.pass, total,
                                       meter.key.sign(total_message(meter.chain, meter.id, total)));
    }
    return authorization_;
}

}  // namespace sanquan::trade
