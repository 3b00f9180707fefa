#include "client/cli/call/caller.h"

#include <algorithm>
#include <chrono>
#include <cstring>
#include <optional>
#include <thread>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/lib/call_protocol.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::cli::call {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kFirstCallPause{20};
constexpr std::chrono::milliseconds kLongestCallPause{1'000};
// The seller's node may not have the new meter yet.
constexpr std::chrono::seconds kUnknownMeterWait{5};
// BOUND: a seller that refuses every total or meter cannot keep one call busy.
constexpr int kRefusedRoundsMax = 4;

std::uint64_t digest_of_request(const CallRequest& request) {
    const auto digest =
        hash(HashAlgorithm::kSha256, {request.route, request.query, "\n", request.content_type,
                                      "\n", request.accept, "\n", request.body});
    std::uint64_t number = 0;
    std::memcpy(&number, digest.view().data(), sizeof number);
    return number;
}

bool is_paid(const Reply& reply) { return reply.kind == "charged" || reply.kind == "repeated"; }

// SECURITY: only a success counts as a paid answer, whatever the seller calls it.
bool is_answer(const Reply& reply) {
    const unsigned kind = reply.response.status / 100;
    return is_paid(reply) ? kind == 2 : reply.kind == "free" && kind == 4;
}

// With these the seller says that no attempt of this call was charged.
bool denies_charge(Code code) {
    return code == Code::kCallTotalNeeded || code == Code::kCallFailed ||
           code == Code::kCallRouteUnknown || code == Code::kApiNotServed ||
           code == Code::kMethodNotAllowed || code == Code::kMeterEnded ||
           code == Code::kMeterClosed;
}

}  // namespace

std::map<std::string, std::string> answer_headers(const Answer& answer) {
    return {{"Content-Type", answer.response.content_type},
            {std::string(client::kAnswerHeader), answer.kind},
            {std::string(client::kCallHeader), answer.id},
            {std::string(client::kMeterHeader), answer.meter}};
}

// One call, from its place in the window to its answer.
class Caller::Call {
  public:
    Call(Caller& caller, const CallRequest& request, const Take& take)
        : caller_(caller), context_(caller.context_), request_(request), take_(take) {
        wish_.id = request.id;
        wish_.request = request.id.empty() ? digest_of_request(request) : 0;
        // A busy program signs for as many more calls as it has had answered, which saves both sides most signatures.
        wish_.ahead = caller.answers_;
    }

    Status run() {
        for (int round = 1;; ++round) {
            SANQUAN_TRY(take_place());
            const Status status = send_patiently();
            caller_.tally_->leave(place_, outcome_);
            const Code code = status ? Code::kOk : status.error().code;
            const bool has_ended = code == Code::kMeterEnded || code == Code::kMeterClosed;
            if (place_.slot < 0 || (code != Code::kCallTotalNeeded && !has_ended)) {
                return status ? status : explain(status.error());
            }
            if (round == kRefusedRoundsMax) {
                return has_ended ? status : tl::unexpected(caller_.account_.window_error());
            }
            if (has_ended) {
                SANQUAN_TRY(caller_.change_meter(meter_, /*must_replace=*/true));
            } else if (!is_retry_) {
                wish_.must_rise = true;
                wish_.ahead = caller_.listing_.calls.window();
                std::this_thread::sleep_for(kFirstCallPause * (round - 1));
            }
        }
    }

  private:
    Status take_place() {
        while (true) {
            meter_ = caller_.meter();
            wish_.meter = meter_->number;
            wish_.now = client::now_ms();
            if (meter_->renew_at.value != 0 && wish_.now >= meter_->renew_at) {
                SANQUAN_TRY(caller_.change_meter(meter_, /*must_replace=*/false));
                continue;
            }
            place_ = caller_.tally_->take(wish_);
            switch (place_.room) {
                case Room::kTaken:
                    is_retry_ = place_.may_be_paid;
                    return {};
                case Room::kWindowFull:
                    return tl::unexpected(caller_.account_.window_error());
                case Room::kBusy:
                    caller_.tally_->wait();
                    break;
                case Room::kMeterChanged:
                case Room::kMeterFull:
                    SANQUAN_TRY(caller_.change_meter(meter_, place_.room == Room::kMeterFull));
                    break;
            }
        }
    }

    Result<Reply> send() {
        std::vector<std::string> lines{caller_.authorization(*meter_, place_.total),
                                       std::string(client::kCallHeader) + ": " + place_.id};
        if (place_.may_be_paid) {
            const std::uint64_t now = client::now_ms().value;
            lines.push_back(std::string(client::kRetryHeader) + ": " +
                            std::to_string(now - std::min(now, place_.first_sent.value)));
        }
        if (context_.chinese) {
            lines.emplace_back("Accept-Language: zh");
        }
        auto link = caller_.take_link();
        auto reply = link->send(meter_->service, meter_->id, request_, std::move(lines));
        const bool is_understood =
            reply && (reply->kind.empty() ? reply->response.status >= 400 : is_answer(*reply));
        place_.may_be_paid = place_.may_be_paid || link->sendings() > (is_understood ? 1U : 0U);
        const std::scoped_lock lock(caller_.mutex_);
        caller_.idle_links_.push_back(std::move(link));
        return reply;
    }

    Status take_answer(Reply reply) {
        if (!is_paid(reply)) {
            outcome_ = Outcome::kNotCharged;
        } else if (reply.kind == "repeated" && !place_.may_be_paid) {
            outcome_ = Outcome::kKnown;
        } else {
            const bool is_earlier = reply.kind == "repeated" && reply.meter != meter_->id;
            outcome_ = is_earlier ? Outcome::kReceivedEarlierPaid : Outcome::kReceived;
            ++caller_.answers_;
        }
        Status taken = take_(Answer{std::move(reply), place_.id, meter_->order});
        if (!taken && outcome_ != Outcome::kNotCharged && outcome_ != Outcome::kKnown) {
            outcome_ = Outcome::kUnknown;
        }
        return taken;
    }

    Status send_patiently() {
        const auto start = Clock::now();
        for (auto pause = kFirstCallPause;; pause = std::min(2 * pause, kLongestCallPause)) {
            auto reply = send();
            if (reply && is_answer(*reply)) {
                return take_answer(std::move(*reply));
            }
            const Error error =
                reply ? buy::service_refusal(meter_->service, reply->response) : reply.error();
            const bool is_free = !place_.may_be_paid || denies_charge(error.code);
            outcome_ = is_free                               ? Outcome::kNotCharged
                       : error.code == Code::kCallAnswerGone ? Outcome::kLost
                                                             : Outcome::kUnknown;
            const auto waited = Clock::now() + pause - start;
            const bool may_pass =
                reply ? reply->response.status == 429 || reply->response.status == 503 ||
                            (error.code == Code::kMeterUnknown && waited < kUnknownMeterWait)
                      : error.code == Code::kSellerUnreachable;
            const bool is_last = waited > caller_.flags_.patience;
            const bool is_elsewhere = !is_last && !reply && has_moved();
            if (is_last || (!may_pass && !is_elsewhere)) {
                return tl::unexpected(error);
            }
            std::this_thread::sleep_for(pause);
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
        if (outcome_ == Outcome::kUnknown && error.code != Code::kCallIdUsed) {
            return buy::with_advice(
                error, context_.say("This call may be paid. Repeat it within ten minutes, or later "
                                    "with the id {0}, and it is not paid again.",
                                    "本次调用可能已计费。十分钟内重试，或此后凭调用编号 {0} "
                                    "重试，均不会重复计费。",
                                    place_.id));
        }
        if (error.code == Code::kGrantExpired || error.code == Code::kGrantRevoked ||
            error.code == Code::kAccessEnded) {
            return buy::with_advice(
                error, context_.say(
                           "To take back the rest of the deposit:{0}\n  To buy another "
                           "licence, add --reference after-{1}",
                           "取回预存款余额：{0}\n  如需再次购买许可，请加上 --reference after-{1}",
                           close_command(context_, meter_->id, caller_.flags_.as), meter_->order));
        }
        return outcome_ == Outcome::kNotCharged
                   ? buy::with_advice(error,
                                      context_.say("This call costs nothing.", "本次调用不计费。"))
                   : tl::unexpected(error);
    }

    Caller& caller_;
    const Context& context_;
    const CallRequest& request_;
    const Take& take_;
    Wish wish_;
    Place place_;
    bool is_retry_ = false;  // it was sent without room of its own
    Outcome outcome_ = Outcome::kUnknown;
    std::shared_ptr<const CallMeter> meter_;
};

Result<std::unique_ptr<Caller>> Caller::open(buy::Buyer& buyer, const CallFlags& flags,
                                             const CallListing& listing) {
    SANQUAN_TRY_ASSIGN(const auto folder, books_folder(buyer.context(), buyer.id(), flags.listing));
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY_ASSIGN(auto tally, Tally::open(folder / kTallyName));
    auto caller = std::make_unique<Caller>(buyer, flags, listing, std::move(tally), folder);
    SANQUAN_TRY_ASSIGN(caller->meter_, caller->account_.start());
    return caller;
}

Caller::Caller(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing,
               std::unique_ptr<Tally> tally, const std::filesystem::path& folder)
    : context_(buyer.context()),
      flags_(flags),
      listing_(listing),
      tally_(std::move(tally)),
      account_(buyer, flags, listing, *tally_, folder) {}

Status Caller::call(const CallRequest& request, const Take& take) {
    return Call(*this, request, take).run();
}

std::shared_ptr<const CallMeter> Caller::meter() {
    const std::scoped_lock lock(mutex_);
    return meter_;
}

Status Caller::change_meter(const std::shared_ptr<const CallMeter>& seen, bool must_replace) {
    const std::uint64_t failures = failures_;
    const std::scoped_lock turn(account_mutex_);
    if (meter() != seen) {
        return {};
    }
    // The calls that waited for a failed attempt share its error, instead of each waiting as long again.
    if (failures_ != failures) {
        return tl::unexpected(failure_);
    }
    auto next = must_replace ? account_.replace(seen->number) : account_.reload();
    if (!next) {
        failure_ = next.error();
        ++failures_;
        return tl::unexpected(failure_);
    }
    const std::scoped_lock lock(mutex_);
    meter_ = std::move(*next);
    return {};
}

std::string Caller::authorization(const CallMeter& meter, std::uint64_t total) {
    const std::scoped_lock lock(mutex_);
    if (meter.pass != signed_pass_ || total != signed_total_) {
        signed_pass_ = meter.pass;
        signed_total_ = total;
        authorization_ =
            "Authorization: " +
            client::call_authorization(meter.pass, total,
                                       meter.key.sign(total_message(meter.chain, meter.id, total)));
    }
    return authorization_;
}

std::unique_ptr<SellerLink> Caller::take_link() {
    const std::scoped_lock lock(mutex_);
    if (idle_links_.empty()) {
        return std::make_unique<SellerLink>();
    }
    auto link = std::move(idle_links_.back());
    idle_links_.pop_back();
    return link;
}

}  // namespace sanquan::cli::call
