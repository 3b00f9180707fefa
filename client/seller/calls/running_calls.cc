#include "client/seller/calls/running_calls.h"

#include <openssl/crypto.h>

#include <utility>

#include "client/lib/call_headers.h"
#include "client/lib/call_protocol.h"
#include "client/lib/transaction_builder.h"
#include "client/seller/calls/relay.h"
#include "ledger/base/number.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::seller {
namespace {

// BOUND: each waiting call holds a connection, of which all buyers together have 1,024.
constexpr std::size_t kCallsPerBuyerMax = 256;
constexpr std::size_t kRetriesPerCallMax = 8;
constexpr std::size_t kOwnAnswerHeaders = 5;

// How an answer of the service is named in its header and in the log.
struct AnswerKind {
    std::string_view header;
    std::string_view logged;
};
constexpr AnswerKind kCharged{"charged", "OK"};
constexpr AnswerKind kRepeated{"repeated", "REPEATED"};
constexpr AnswerKind kFree{"free", "FREE"};

struct Call {
    ServerRequest request;
    AsyncHandler::Reply reply;
    client::CallText text = {};  // points into `request`
    std::optional<std::uint64_t> retry_age_ms = {};
    std::shared_ptr<Meter> meter = {};
    BuyerWishes wishes = {};
    std::shared_ptr<const ServedApi> api = {};
    std::string target = {};  // at the service
    SteadyTime started = {};
    bool is_corrected = false;
    ChargedCall record = {};
    std::vector<std::shared_ptr<Call>> retries = {};  // that wait for this call's outcome

    [[nodiscard]] RelayedCall relayed() const {
        return {*api, request, wishes, target, text.route};
    }
};
using CallPointer = std::shared_ptr<Call>;

Status read_call(Call& call) {
    const ServerRequest& request = call.request;
    SANQUAN_TRY_ASSIGN(call.text,
                       client::parse_call(request.target, request.header("Authorization")));
    call.retry_age_ms = parse_whole<std::uint64_t>(request.header(client::kRetryHeader));
    if (request.header(client::kCallHeader).empty() ||
        request.header(client::kCallHeader).size() > client::kCallIdBytesMax ||
        !client::is_visible_ascii(request.header(client::kCallHeader)) ||
        (!request.header(client::kRetryHeader).empty() && !call.retry_age_ms)) {
        return fail(
            Code::kBadRequest,
            "X-Sanquan-Call needs 1 to 128 visible characters, and X-Sanquan-Retry a number");
    }
    SANQUAN_TRY_ASSIGN(call.wishes, read_wishes(request));
    return {};
}

// The end of a meter stops new calls. Every other refusal also stops answers.
bool allows_answers(Code permission) {
    return permission == Code::kOk || permission == Code::kMeterEnded ||
           permission == Code::kMeterClosed;
}

class RunningCalls final : public AsyncHandler {
  public:
    RunningCalls(CallSettings settings, CallLinks links, NetworkThread& network)
        : settings_(std::move(settings)),
          links_(std::move(links)),
          network_(network),
          meters_(settings_.folder, settings_.rhythm, links_, network) {}

    void answer(ServerRequest request, Reply reply) override {
        const auto call = std::make_shared<Call>(Call{std::move(request), std::move(reply)});
        if (const Status read = read_call(*call); !read) {
            refuse(*call, read.error());
            return;
        }
        auto meter = meters_.find(call->text.meter);
        const std::string_view pass = call->text.pass_hex;
        if (meter && meter->pass_hex.size() == pass.size() &&
            CRYPTO_memcmp(meter->pass_hex.data(), pass.data(), pass.size()) == 0) {
            call->meter = std::move(meter);
            with_permit(call, &RunningCalls::admit);
        } else {
            identify(call);
        }
    }

    void tick(SteadyTime now) override { meters_.tick(now); }
    void stop() override { meters_.stop(); }

  private:
    using Step = Status (RunningCalls::*)(const CallPointer&, Code permission);

    [[nodiscard]] static bool is_signed(const PublicKey& key, ByteView message,
                                        std::string_view signature_hex) {
        return verify(key, message, from_hex(signature_hex).value_or(Bytes())).has_value();
    }

    // SECURITY: a wrong pass gets the same answer as an unknown meter.
    void identify(const CallPointer& call) {
        if (const Status admitted = links_.admit_stranger(call->request.peer); !admitted) {
            refuse(*call, admitted.error());
            return;
        }
        const std::string id(call->text.meter);
        meters_.meet(
            id,
            [message = pass_message(settings_.chain, id, settings_.tls_key),
             pass = std::string(call->text.pass_hex)](const MeterTerms& terms) {
                return is_signed(terms.key, message, pass);
            },
            [this, call](const Result<std::shared_ptr<Meter>>& meter) {
                if (!meter) {
                    refuse(*call, meter.error());
                    return;
                }
                call->meter = *meter;
                call->meter->pass_hex = call->text.pass_hex;
                with_permit(call, &RunningCalls::admit);
            });
    }

    // Takes the step with a current answer of the ledger. A step that fails ends the call.
    void with_permit(const CallPointer& call, Step step) {
        const auto now = std::chrono::steady_clock::now();
        if (meters_.has_permit(call->meter, now)) {
            take(call, step, now);
        } else {
            call->meter->waiting.emplace_back(
                [this, call, step] { take(call, step, std::chrono::steady_clock::now()); });
        }
    }

    void take(const CallPointer& call, Step step, SteadyTime now) {
        const Code permission = call->meter->permission(now);
        const Status taken = allows_answers(permission) ? std::invoke(step, this, call, permission)
                                                        : fail(permission);
        if (!taken) {
            end_running(call);
            refuse(*call, taken.error());
        }
    }

    Status admit(const CallPointer& call, Code permission) {
        const Meter& meter = *call->meter;
        const ServerRequest& request = call->request;
        ChargedCall& record = call->record;
        record.id = hash(HashAlgorithm::kSha256,
                         {meter.terms.buyer, "\n", request.header(client::kCallHeader)});
        record.request =
            hash(HashAlgorithm::kSha256,
                 {meter.terms.asset, "\n", call->text.route, call->text.query, "\n",
                  request.header("Content-Type"), "\n", request.header("Accept"),
                  client::selecting_headers(call->wishes.headers), "\n", request.body});
        SANQUAN_TRY_ASSIGN(const bool is_retry, serve_retry(call));
        if (is_retry) {
            return {};
        }
        if (permission != Code::kOk || meter.is_over()) {
            return fail(permission == Code::kOk ? Code::kMeterEnded : permission);
        }
        return start(call);
    }

    // Whether the id is known. The call then gets the stored answer, or waits for the running one.
    Result<bool> serve_retry(const CallPointer& call) {
        const auto& running = running_[call->meter->terms.buyer];
        if (const auto first = running.find(call->record.id); first != running.end()) {
            if (first->second->record.request != call->record.request) {
                return fail(Code::kCallIdUsed);
            }
            if (first->second->retries.size() >= kRetriesPerCallMax) {
                return fail(Code::kRateLimited, "too many retries wait for this call");
            }
            first->second->retries.push_back(call);
            return true;
        }
        const CallLog& log = call->meter->log->log();
        SANQUAN_TRY_ASSIGN(auto stored, log.find(call->record.id));
        if (!stored) {
            if (call->retry_age_ms && log.may_have_dropped(*call->retry_age_ms, client::now_ms())) {
                return fail(Code::kCallAnswerGone);
            }
            return false;
        }
        if (stored->request != call->record.request) {
            return fail(Code::kCallIdUsed);
        }
        call->record = *std::move(stored);
        release(call, kRepeated);
        return true;
    }

    // Most calls repeat the last total, and cost no signature.
    Status take_total(const Call& call) const {
        Meter& meter = *call.meter;
        const client::CallText& text = call.text;
        if (text.total > meter.count.total) {
            if (text.total > meter.terms.calls) {
                return fail(Code::kMeterTotal);
            }
            if (!is_signed(meter.terms.key, total_message(settings_.chain, text.meter, text.total),
                           text.signature_hex)) {
                return fail(Code::kMeterSignature);
            }
            SANQUAN_TRY_ASSIGN(meter.count.signature, from_hex(text.signature_hex));
            meter.count.total = text.total;
        }
        return meter.count.answered + meter.running < meter.count.total
                   ? Status()
                   : fail(Code::kCallTotalNeeded);
    }

    Status start(const CallPointer& call) {
        Meter& meter = *call->meter;
        const Result<ServedApi>& api = meter.permit.api;
        if (!api) {
            return tl::unexpected(api.error());
        }
        SANQUAN_TRY_ASSIGN(call->target, origin_target(*api, call->request.method, call->text));
        SANQUAN_TRY(take_total(*call));
        SANQUAN_TRY(meter.log->health());
        auto& running = running_[meter.terms.buyer];
        if (running.size() >= kCallsPerBuyerMax) {
            return fail(Code::kRateLimited, "a buyer may run 256 calls at once");
        }
        running.emplace(call->record.id, call);
        ++meter.running;
        call->record.meter = meter.terms.id;
        if (!meter.api) {
            meter.api = std::make_shared<const ServedApi>(*api);
        }
        call->api = meter.api;
        call->started = std::chrono::steady_clock::now();
        forward(call, api->timeout);
        return {};
    }

    void forward(const CallPointer& call, std::chrono::milliseconds timeout) {
        const Digest key =
            hash(HashAlgorithm::kSha256, {call->record.id.view(), call->record.request.view()});
        network_.forward(
            call->api->origin, origin_request(call->relayed(), call->meter->terms.buyer, key.hex()),
            timeout,
            [this, call](Result<OriginAnswer> answer) { receive(call, std::move(answer)); });
    }

    void receive(const CallPointer& call, Result<OriginAnswer> answer) {
        auto corrected = answer ? corrected_target(call->relayed(), *answer) : std::nullopt;
        if (corrected && !std::exchange(call->is_corrected, true)) {
            call->target = *std::move(corrected);
            const auto spent = std::chrono::steady_clock::now() - call->started;
            forward(call, std::chrono::ceil<std::chrono::milliseconds>(call->api->timeout - spent));
            return;
        }
        const Status prepared =
            answer ? prepare_answer(call->relayed(), *answer) : tl::unexpected(answer.error());
        if (!prepared) {
            end_running(call);
            refuse(*call, prepared.error());
            return;
        }
        call->record.answer = *std::move(answer);
        // The service may have taken longer than a permit lasts.
        with_permit(call, &RunningCalls::charge);
    }

    Status charge(const CallPointer& call, Code /*permission*/) {
        Meter& meter = *call->meter;
        if (call->record.answer.status / 100 != 2) {
            end_running(call);
            send(*call, kFree);
            return {};
        }
        // ORDER: the answer is written down with its count before the buyer can see it.
        ++meter.count.answered;
        if (Status kept = meter.log->log().append(call->record, meter.count, client::now_ms());
            !kept) {
            --meter.count.answered;
            return kept;
        }
        end_running(call);
        release(call, kCharged);
        return {};
    }

    // A power cut must not cost the seller more than one window, so answers wait when the disk is that far behind.
    void release(const CallPointer& call, AnswerKind kind) {
        BuyerLog& log = *call->meter->log;
        if (log.is_durable_within(call->meter->terms.window)) {
            send(*call, kind);
            return;
        }
        log.after_sync([this, call, kind](const Status& synced) {
            if (synced) {
                send(*call, kind);
            } else {
                refuse(*call, synced.error());
            }
        });
    }

    void end_running(const CallPointer& call) {
        auto& running = running_[call->meter->terms.buyer];
        if (const auto found = running.find(call->record.id);
            found != running.end() && found->second == call) {
            running.erase(found);
            --call->meter->running;
        }
    }

    void send_one(Call& call, ChargedCall record, AnswerKind kind) {
        OriginAnswer& answer = record.answer;
        // A retry may accept less than the first attempt. CALL_FAILED would tell it that nothing was charged.
        if (!fit_coding(call.wishes, answer)) {
            refuse_one(call, {Code::kCallIdUsed, "send the Accept-Encoding of the first attempt"});
            return;
        }
        call.meter->log->log().note_sending(call.request.connection, record.id, client::now_ms());
        ServerResponse response{answer.status, std::move(answer.headers), std::move(answer.body)};
        response.headers.reserve(response.headers.size() + kOwnAnswerHeaders);
        if (call.wishes.takes_headers) {
            response.headers.emplace_back(client::kProtocolHeader, client::kCallProtocol);
        }
        response.headers.emplace_back(client::kAnswerHeader, kind.header);
        response.headers.emplace_back(client::kMeterHeader, record.meter);
        response.headers.emplace_back(client::kAnsweredHeader,
                                      std::to_string(call.meter->count.answered));
        if (!answer.content_type.empty()) {
            response.headers.emplace_back("Content-Type", answer.content_type);
        }
        ++call.meter->sums.by_outcome[kind.logged].calls;
        call.reply(std::move(response));
    }

    void send(Call& call, AnswerKind kind) {
        for (const auto& retry : call.retries) {
            send_one(*retry, call.record, kind.header == kFree.header ? kFree : kRepeated);
        }
        send_one(call, std::move(call.record), kind);
    }

    void refuse_one(Call& call, const Error& error) {
        auto& sum =
            (call.meter ? call.meter->sums : meters_.strangers()).by_outcome[text(error.code)];
        sum = {sum.calls + 1, error.context};
        boost::json::object members;
        if (error.code == Code::kCallTotalNeeded) {
            members["answered"] = std::to_string(call.meter->count.answered);
        }
        call.reply(links_.problem(call.request, error, std::move(members)));
    }

    void refuse(Call& call, const Error& error) {
        refuse_one(call, error);
        for (const auto& retry : call.retries) {
            refuse_one(*retry, error);
        }
    }

    CallSettings settings_;
    CallLinks links_;
    NetworkThread& network_;
    KnownMeters meters_;
    std::map<std::string, std::map<Digest, CallPointer>> running_;  // by buyer and id
};

}  // namespace

std::unique_ptr<AsyncHandler> make_call_handler(CallSettings settings, CallLinks links,
                                                NetworkThread& network) {
    return std::make_unique<RunningCalls>(std::move(settings), std::move(links), network);
}

}  // namespace sanquan::seller
