#include "client/seller/ledger_link.h"

#include <fmt/core.h>

#include <algorithm>

#include "client/api/requests.h"
#include "client/support/last_block.h"

namespace sanquan::seller {
namespace {

// Counted from the question, so that a revocation stops the bytes within two seconds whatever happens to later questions.
constexpr std::chrono::milliseconds kAnswerLifetime{1'800};
constexpr std::chrono::seconds kAccessTimeout{2};
constexpr std::chrono::seconds kDeliveryTimeout{5};
// A transaction is valid for five minutes.
constexpr std::chrono::minutes kDeliveryReuse{4};
constexpr int kStaleHeartbeats = 3;

api::GetAccess access_request(const AccessQuestion& question) {
    if (!question.meter.empty()) {
        return api::GetAccess().meter(question.meter);
    }
    const client::Download& download = question.download;
    auto request = api::GetAccess()
                       .asset(download.asset)
                       .order(download.order)
                       .grant(download.grant)
                       .use(download.use);
    // The node judges these two as the buyer wrote them.
    request.set("sealed", download.sealed);
    request.set("calls", download.calls);
    request.hosted_for(question.hosted_for)
        .sample(question.is_sample)
        .key(question.key ? question.key->hex() : "");
    return download.edition == 0 ? request : request.edition(download.edition);
}

Code verdict_of(const auto& body) {
    if (body.allowed()) {
        return Code::kOk;
    }
    const auto code = code_from_number(static_cast<std::uint32_t>(body.number()));
    return code && *code != Code::kOk ? *code : Code::kRefusedByLedger;
}

api::GetUploader uploader_request(const AccessQuestion& question, const std::string& host) {
    api::GetUploader request(host, question.key->hex());
    return question.upload->empty()
               ? request
               : request.asset(question.download.asset).content(*question.upload);
}

// A seller that has left may still see, fetch and delete its files.
Code uploader_code(const api::UploaderAnswer& body, const AccessQuestion& question) {
    if (body.signer().organisation() != question.hosted_for ||
        !(body.may_sell() || (!question.removes && body.may_publish()))) {
        return Code::kForbidden;
    }
    if (question.upload->empty()) {
        return Code::kOk;
    }
    const Code code = verdict_of(body);
    return code == Code::kOk && !body.hosted() ? Code::kNotHosted : code;
}

// SECURITY: whoever is not the holder learns nothing about the order, not even that this seller has it.
Code access_code(const api::AccessAnswer& body, const AccessQuestion& question,
                 const std::string& seller) {
    if (!question.meter.empty() && body.seller() != seller) {
        return Code::kMeterUnknown;
    }
    if (!question.download.order.empty() || !question.download.grant.empty() ||
        body.basis() == api::AccessAnswerBasis::kOwner ||
        body.basis() == api::AccessAnswerBasis::kReview) {
        const std::string signer = body.signer().organisation();
        if (signer.empty()) {
            return Code::kAuthenticationFailed;
        }
        if (body.holder() != signer || body.seller() != seller) {
            return Code::kAccessUnknown;
        }
    }
    return verdict_of(body);
}

// SECURITY: buyers read this, so it leaves out the node's own words, which name its address.
tl::unexpected<Error> ledger_unavailable(Code cause) {
    return fail(Code::kLedgerUnavailable,
                cause == Code::kAuthenticationFailed
                    ? "the ledger refuses the service's delivery key, or its clock"
                    : "asking the ledger failed with " + std::string(text(cause)));
}

}  // namespace

Status LedgerLink::try_nodes(const std::function<Status(client::LedgerClient&)>& attempt) {
    std::unique_lock lock(mutex_);
    if (idle_clients_.empty()) {
        Clients& made = *idle_clients_.emplace_back(std::make_unique<Clients>());
        for (const auto& node : settings_.nodes) {
            made.emplace_back(settings_.chain, std::vector{node}).authenticate_with(&key_);
        }
    }
    auto clients = std::move(idle_clients_.back());
    idle_clients_.pop_back();
    lock.unlock();
    Status outcome = ledger_unavailable(Code::kUnreachable);
    const std::size_t first = preferred_;
    for (std::size_t tried = 0; tried < clients->size() && !outcome; ++tried) {
        const std::size_t index = (first + tried) % clients->size();
        outcome = attempt(clients->at(index));
        if (outcome && tried > 0) {
            preferred_ = index;
        }
    }
    lock.lock();
    idle_clients_.push_back(std::move(clients));
    return outcome;
}

Status LedgerLink::check_current(const api::Stamp& stamp, std::uint64_t height_min) {
    const std::uint64_t height = stamp.height();
    const TimeMs time{stamp.time_ms()};
    const auto now = std::chrono::steady_clock::now();
    const auto stale_after = kStaleHeartbeats * settings_.heartbeat;
    const std::scoped_lock lock(mutex_);
    // A node that lags has no later block than ours, so this ledger was restored from a backup.
    const bool is_restored = height <= height_ && time > block_time_;
    if (height > height_ || is_restored) {
        height_ = height;
        block_time_ = time;
        height_seen_ = now;
    }
    // Block time may be ahead of the clock, so a height that stands still counts as well.
    const bool is_old =
        time.value + static_cast<std::uint64_t>(stale_after.count()) < client::now_ms().value ||
        now - height_seen_ > stale_after;
    return is_old || height < std::min(height_min, height_)
               ? fail(Code::kLedgerUnavailable, "the node's newest block is too old")
               : Status();
}

Status LedgerLink::read_current(
    const std::string& target, const std::function<Result<api::Stamp>(boost::json::object)>& take) {
    std::unique_lock lock(mutex_);
    const std::uint64_t height_min = height_;
    lock.unlock();
    return try_nodes([&](client::LedgerClient& node) -> Status {
        auto answer = node.get(target, kAccessTimeout);
        // A visitor's malformed question is not an outage.
        if (!answer && answer.error().code == Code::kBadRequest) {
            return fail(Code::kBadRequest, "the ledger refuses these parameters");
        }
        if (!answer) {
            return ledger_unavailable(answer.error().code);
        }
        const auto stamp = take(*std::move(answer));
        return stamp ? check_current(*stamp, height_min)
                     : fail(Code::kLedgerUnavailable, stamp.error().context);
    });
}

Result<api::EditionPage> LedgerLink::load_editions(const std::string& asset, std::uint64_t after) {
    return get_current(api::ListEditions(asset).after(after));
}

Status LedgerLink::note_last_block(const std::filesystem::path& folder) {
    Status noted;
    SANQUAN_TRY(try_nodes([&](client::LedgerClient& node) {
        noted = advance_last_block(node, folder);
        return !noted && noted.error().code == Code::kHistoryChanged
                   ? reset_last_block(node, folder)
                   : noted;
    }));
    return noted;
}

Result<AccessAnswer> LedgerLink::ask(const AccessQuestion& question) {
    const auto asked = std::chrono::steady_clock::now();
    const std::uint64_t asked_ms = client::now_ms().value;
    if (question.upload) {
        SANQUAN_TRY_ASSIGN(const auto body, get_current(uploader_request(question, seller())));
        return AccessAnswer{.code = uploader_code(body, question),
                            .signer = body.signer().organisation(),
                            .grant = {},
                            .fingerprint = {},
                            .good_until = asked + kAnswerLifetime};
    }
    SANQUAN_TRY_ASSIGN(const auto body, get_current(access_request(question)));
    const std::string& selling = question.hosted_for.empty() ? seller() : question.hosted_for;
    AccessAnswer answer{access_code(body, question, selling),
                        body.signer().organisation(),
                        body.grant(),
                        body.fingerprint(),
                        body.deliver(),
                        body.metered(),
                        asked + kAnswerLifetime};
    answer.is_open = body.basis() == api::AccessAnswerBasis::kOpen;
    if (answer.code != Code::kMeterUnknown) {
        answer.meter = body.meter();
    }
    if (const std::uint64_t until_ms = body.until_ms(); until_ms != 0) {
        const std::uint64_t left_ms = std::min<std::uint64_t>(
            until_ms - std::min(until_ms, asked_ms), kAnswerLifetime.count());
        answer.good_until = asked + std::chrono::milliseconds(left_ms);
        if (left_ms == 0 && answer.code == Code::kOk) {
            answer.code = Code::kAccessEnded;
        }
    }
    if (answer.code == Code::kOk && answer.fingerprint.empty()) {
        answer.code = Code::kAccessNoContent;
    }
    return answer;
}

std::string LedgerLink::assets_target(const std::string& asset, const std::string& cursor) const {
    const auto page = [&](auto request) {
        return request.limit(100).asset(asset).cursor(cursor).target();
    };
    return settings_.is_host ? page(api::ListHostedAssets(seller()))
                             : page(api::ListServedAssets(seller()));
}

Result<std::string> LedgerLink::load_organisation_of(const KeyId& key) {
    // A question about a sample names its signer, whatever the key's powers and the verdict are.
    SANQUAN_TRY_ASSIGN(const auto body,
                       get_current(api::GetAccess().asset("-").sample(true).key(key.hex())));
    return body.signer().organisation();
}

Status LedgerLink::check_ready() {
    // Any question will do, since a refusal is an answer too.
    SANQUAN_TRY(get_current(api::GetAccess().order("O-0")));
    return {};
}

Result<client::SignedTransaction> LedgerLink::sign_all(std::vector<wire::Operation> operations,
                                                       std::optional<TimeMs> until) {
    const wire::Mode mode = operations.size() > 1 ? wire::ATOMIC : wire::INDEPENDENT;
    return sign_as(mode, std::move(operations), until);
}

Result<client::SignedTransaction> LedgerLink::sign_as(wire::Mode mode,
                                                      std::vector<wire::Operation> operations,
                                                      std::optional<TimeMs> until) {
    client::TransactionBuilder builder(settings_.chain, settings_.seller);
    builder.mode(mode);
    {
        const std::scoped_lock lock(mutex_);
        builder.ledger_time(block_time_);
    }
    if (until) {
        builder.valid_until(*until);
    }
    for (wire::Operation& operation : operations) {
        builder.add(std::move(operation));
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    return client::sign_transaction(built, {&key_});
}

Result<client::SubmitAnswer> LedgerLink::submit(const client::SignedTransaction& transaction) {
    client::SubmitAnswer outcome;
    SANQUAN_TRY(try_nodes([&](client::LedgerClient& node) -> Status {
        auto answer = node.submit(transaction, client::Stage::kFinal, kDeliveryTimeout);
        if (!answer || answer->stage == "admitted") {
            return ledger_unavailable(answer ? Code::kTimeout : answer.error().code);
        }
        outcome = *std::move(answer);
        return {};
    }));
    return outcome;
}

Status LedgerLink::sign_delivery(Delivery& delivery, const std::string& order,
                                 const std::string& fingerprint) {
    const auto now = std::chrono::steady_clock::now();
    if (delivery.order == order && now < delivery.reusable_until) {
        return {};
    }
    wire::Operation operation;
    operation.mutable_deliver()->set_order(order);
    SANQUAN_TRY_ASSIGN(*operation.mutable_deliver()->mutable_delivered(), from_hex(fingerprint));
    SANQUAN_TRY_ASSIGN(delivery.transaction, sign(std::move(operation)));
    delivery.order = order;
    delivery.reusable_until = now + kDeliveryReuse;
    return {};
}

Result<AccessAnswer> LedgerLink::deliver(const AccessQuestion& question, bool& recorded) {
    const std::string& order = question.download.order;
    Delivery& delivery = deliveries_.at(std::hash<std::string>()(order) % deliveries_.size());
    const std::scoped_lock turn(delivery.mutex);
    auto before = ask(question);
    if (!before || before->code != Code::kOk || !before->must_deliver) {
        return before;
    }
    SANQUAN_TRY(sign_delivery(delivery, order, before->fingerprint));
    SANQUAN_TRY_ASSIGN(const auto outcome, submit(delivery.transaction));
    recorded = outcome.accepted;
    delivery.order.clear();
    auto after = ask(question);
    if (after && after->code == Code::kOk && after->must_deliver) {
        return fail(Code::kLedgerUnavailable, "the delivery is not on the ledger yet");
    }
    return after;
}

}  // namespace sanquan::seller
