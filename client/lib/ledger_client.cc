#include "client/lib/ledger_client.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <charconv>
#include <limits>

#include "client/lib/event_parser.h"
#include "client/lib/lagging_nodes.h"
#include "client/lib/ledger_position.h"
#include "client/lib/lost_history.h"
#include "client/lib/node_lines.h"
#include "client/lib/submit_doubt.h"
#include "ledger/base/number.h"
#include "ledger/base/report_time.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/digest.h"

namespace sanquan::client {
namespace {

namespace json = boost::json;

constexpr auto kReadTimeout = std::chrono::milliseconds(30'000);
constexpr auto kBlockTimeTimeout = std::chrono::milliseconds(1'000);
constexpr auto kEventIdle =
    std::chrono::milliseconds(45'000);  // the server sends a comment every 15 s

std::string text_of(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    const auto* text = value == nullptr ? nullptr : value->if_string();
    return text == nullptr ? std::string() : std::string(text->data(), text->size());
}

bool flag_of(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_bool() && value->get_bool();
}

Result<json::object> parse_object(const std::string& text) {
    auto document = parse_strict_json(text, kAnswerBytesMax);
    if (!document || !document->is_object()) {
        return fail(Code::kBadAnswer, "the response is not a JSON object");
    }
    return std::move(document->get_object());
}

// Whether an answer is about who asks or about the node, and says nothing of the record that was asked for.
bool says_nothing(unsigned status) { return status == 401 || status == 429 || status == 503; }

std::optional<TimeMs> load_block_time(HttpClient& node, std::chrono::milliseconds timeout) {
    HttpRequest request;
    request.target = "/v1/status";
    const auto response = node.request(request, timeout, timeout);
    if (!response || response->status != 200) {
        return std::nullopt;
    }
    const std::string digits =
        text_of(parse_object(response->body).value_or(json::object()), "time_ms");
    TimeMs time;
    const auto parsed = std::from_chars(digits.data(), digits.data() + digits.size(), time.value);
    return parsed.ec == std::errc() ? std::optional(time) : std::nullopt;
}

// Sends `request`, which is signed, together with the reads that its thread expects (shared_connections.h).
void ask_with_expected(const HttpClient& reader, const std::vector<HttpClient>& nodes,
                       const HttpRequest& request, std::chrono::milliseconds timeout,
                       const std::function<Status(HttpRequest&)>& sign) {
    NodeLines* lines = NodeLines::of_thread();
    const auto expected =
        lines != nullptr && request.method == "GET" ? lines->take_expected() : std::nullopt;
    if (!expected) {
        return;
    }
    std::vector<HttpRequest> requests{request};
    for (const std::string& target : expected->targets) {
        requests.emplace_back().target = target;
        if (!sign(requests.back())) {
            return;
        }
    }
    if (expected->needs_ledger_time && &reader == nodes.data()) {
        requests.emplace_back().target = "/v1/status";
    }
    lines->forget_answers();
    lines->ask_early(reader.node(), requests, timeout);
    requests.resize(expected->other_nodes == OtherNodes::kAsk ? 1 : 0);
    for (const HttpClient& other : nodes) {
        if (&other != &reader && expected->other_nodes != OtherNodes::kLeave) {
            lines->ask_early(other.node(), requests, timeout);
        }
    }
}

std::chrono::milliseconds read_timeout_of(const std::string& target) {
    return may_be_report(target) ? kReportAnswerTimeMax : kReadTimeout;
}

}  // namespace

std::string percent_encode(std::string_view text) {
    constexpr std::string_view kPlain = "-._~/";
    std::string encoded;
    for (const char c : text) {
        const bool plain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                           (c >= '0' && c <= '9') || kPlain.find(c) != std::string_view::npos;
        if (plain) {
            encoded.push_back(c);
        } else {
            constexpr std::string_view kDigits = "0123456789ABCDEF";
            const auto octet = static_cast<unsigned char>(c);
            encoded.push_back('%');
            encoded.push_back(kDigits[octet >> 4U]);
            encoded.push_back(kDigits[octet & 15U]);
        }
    }
    return encoded;
}

Error problem_error(const HttpResponse& response) {
    const auto body = parse_object(response.body);
    if (!body || !body->contains("number") || !body->at("number").is_int64()) {
        return Error{Code::kBadAnswer, "HTTP " + std::to_string(response.status)};
    }
    const auto number = body->at("number").get_int64();
    // 0 is OK, which no refusal stands for.
    const bool is_refusal = number > 0 && number <= std::numeric_limits<std::uint32_t>::max();
    const auto code =
        is_refusal ? code_from_number(static_cast<std::uint32_t>(number)) : std::nullopt;
    std::string detail = text_of(*body, "detail");
    if (const std::string id = text_of(*body, "transaction_id"); !id.empty()) {
        detail += (detail.empty() ? "transaction " : "; transaction ") + id;
    }
    if (body->contains("history_lost")) {
        constexpr std::string_view kName = "HISTORY_LOST: ";
        return Error{Code::kHistoryLost,
                     detail.substr(detail.starts_with(kName) ? kName.size() : 0)};
    }
    if (code == Code::kNotFound && body->contains("history_from")) {
        return Error{Code::kHistoryPruned, std::move(detail)};
    }
    return code ? Error{*code, std::move(detail)}
                : Error{Code::kBadAnswer, text_of(*body, "code") + ": " + detail};
}

Result<SubmitAnswer> parse_submit_answer(const HttpResponse& response) {
    if (response.status != 200 && response.status != 202) {
        return tl::unexpected(problem_error(response));
    }
    SANQUAN_TRY_ASSIGN(auto body, parse_object(response.body));
    SubmitAnswer answer;
    const auto id_bytes = from_hex(text_of(body, "id"));
    const auto id = id_bytes ? TransactionId::from_bytes(*id_bytes) : fail(Code::kBadHex);
    if (!id) {
        return fail(Code::kBadAnswer, "the response has no transaction id");
    }
    answer.id = *id;
    answer.stage = text_of(body, "stage");
    const auto height = parse_whole<std::uint64_t>(text_of(body, "height"));
    answer.height = height.value_or(0);
    const bool is_final = answer.stage == "final" || answer.stage == "sealed";
    // An answer that leaves the outcome open must not pass for a refusal by the ledger.
    if (answer.stage != "admitted" && (!is_final || !height)) {
        return fail(Code::kBadAnswer, "the response does not state the transaction's outcome");
    }
    answer.duplicate = flag_of(body, "duplicate");
    answer.accepted = flag_of(body, "accepted");
    answer.body = std::move(body);
    return answer;
}

LedgerClient::LedgerClient(const Chain& chain, std::vector<NodeAddress> nodes) : chain_(chain) {
    for (auto& node : nodes) {
        nodes_.emplace_back(std::move(node));
    }
}

Status LedgerClient::sign(HttpRequest& request) const {
    if (key_ == nullptr) {
        return {};
    }
    const std::string timestamp = std::to_string(now_ms().value);
    Bytes text(request.method);
    text.append("\n").append(request.target).append("\n").append(timestamp).append("\n");
    text.append(hash(chain_.content_hash(), {request.body}).hex());
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key_->try_sign(domain_message("api-request", chain_.id, text)));
    request.headers.emplace_back("Authorization", "Sanquan key=" + key_->id().hex() +
                                                      ", ts=" + timestamp +
                                                      ", signature=" + to_hex(signature));
    return {};
}

void LedgerClient::read_first_from(NodeAddress node, std::function<void()> on_fallback) {
    first_reader_.emplace(std::move(node));
    on_fallback_ = std::move(on_fallback);
}

void LedgerClient::read_history_from(std::vector<NodeAddress> archives) {
    for (auto& archive : archives) {
        archives_.emplace_back(std::move(archive));
    }
}

bool LedgerClient::is_first_reader_behind() {
    constexpr auto kVerdictLasts = std::chrono::seconds(5);
    if (std::chrono::steady_clock::now() >= first_reader_judged_until_) {
        was_first_reader_behind_ = stays_behind(*first_reader_, nodes_);
        first_reader_judged_until_ = std::chrono::steady_clock::now() + kVerdictLasts;
    }
    return was_first_reader_behind_;
}

Result<HttpResponse> LedgerClient::send_for_history(const HttpRequest& request,
                                                    std::chrono::milliseconds timeout,
                                                    HttpResponse partial) {
    std::vector<HttpClient*> others;
    for (auto* group : {&nodes_, &archives_}) {
        for (HttpClient& node : *group) {
            others.push_back(&node);
        }
    }
    SANQUAN_TRY_ASSIGN(auto found, ask_for_history(nodes_[current_], std::move(partial), others,
                                                   request, timeout));
    for (std::size_t index = 0; index < nodes_.size(); ++index) {
        current_ = &nodes_[index] == found.level_node ? index : current_;
    }
    return std::move(found.response);
}

Result<HttpResponse> LedgerClient::send(HttpRequest request, std::chrono::milliseconds timeout) {
    if (!first_reader_ || request.method != "GET") {
        return send_to_any(std::move(request), timeout);
    }
    HttpRequest copy = request;
    SANQUAN_TRY(sign(copy));
    // A status is about the node itself.
    const bool is_behind = request.target != "/v1/status" && is_first_reader_behind();
    if (key_ != nullptr && !is_behind) {
        ask_with_expected(*first_reader_, nodes_, copy, timeout,
                          [this](HttpRequest& one) { return sign(one); });
    }
    auto first =
        is_behind ? fail(Code::kNodeBehind) : ask_unless_behind(*first_reader_, copy, timeout);
    if (first && first->status != 404 && first->status != 503 && !lacks_history(*first)) {
        return first;
    }
    auto other = send_to_any(std::move(request), timeout);
    if (first && names_loss(*first) && other && lacks_history(*other)) {
        return first;
    }
    if (other && other->status == 200 && on_fallback_) {
        on_fallback_();
    }
    return other || !first ? std::move(other) : std::move(first);
}

Result<HttpResponse> LedgerClient::send_to_any(HttpRequest request,
                                               std::chrono::milliseconds timeout) {
    if (nodes_.empty()) {
        return fail(Code::kBadProfile, "the profile lists no nodes");
    }
    SANQUAN_TRY(sign(request));
    if (key_ != nullptr) {
        ask_with_expected(nodes_[current_], nodes_, request, timeout,
                          [this](HttpRequest& one) { return sign(one); });
    }
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    Result<HttpResponse> response = fail(Code::kUnreachable);
    std::optional<HttpResponse> unknown;
    SubmitDoubt doubt;
    for (std::size_t tried = 0; tried < nodes_.size(); ++tried) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
            deadline - std::chrono::steady_clock::now());
        if (tried > 0 && left.count() <= 0) {
            break;
        }
        // Each node that is left to try has its share of the time to connect.
        const auto share = left / static_cast<std::int64_t>(nodes_.size() - tried);
        response =
            ask_unless_behind(nodes_[current_], request, left, std::min(share, kConnectTimeout));
        if (is_submission(request)) {
            doubt.note(response);
        }
        if (response && lacks_history(*response)) {
            return doubt.settle(send_for_history(request, timeout, *std::move(response)));
        }
        // Who lags, or began with a snapshot, does not know what the others do; told "no such transaction", one pays twice.
        const bool lacks_it = response && response->status == 404 && request.method == "GET";
        if (lacks_it) {
            unknown = *response;
        }
        // A node that is not the one of the profile was sent nothing.
        const bool away = response ? response->status == 503 || lacks_it ||
                                         (unknown && says_nothing(response->status))
                                   : response.error().code == Code::kUnreachable ||
                                         response.error().code == Code::kWrongServer;
        const bool silent =
            response ? response->status == 504 : response.error().code == Code::kTimeout;
        if (away || silent) {
            current_ = (current_ + 1) % nodes_.size();
        }
        // After a silence there is usually no time left, and the next request goes elsewhere.
        if (!away && (response || !silent || !is_submission(request))) {
            break;
        }
    }
    const bool answered = response && !says_nothing(response->status);
    return answered || !unknown ? doubt.settle(std::move(response))
                                : Result<HttpResponse>(*std::move(unknown));
}

Result<SubmitAnswer> LedgerClient::submit(const SignedTransaction& transaction, Stage wait,
                                          std::chrono::milliseconds timeout) {
    HttpRequest request;
    request.method = "POST";
    request.target = "/v1/transactions?wait=" + std::string(name(wait)) +
                     "&timeout_ms=" + std::to_string(timeout.count());
    request.content_type = "application/x-protobuf";
    request.body = transaction.raw;
    auto response = send(std::move(request), timeout + std::chrono::milliseconds(2'000));
    if (!response) {  // it may have been sent: the id is what its outcome is asked for by
        response.error().context += "; transaction " + transaction.id.hex();
        return tl::unexpected(std::move(response).error());
    }
    return parse_submit_answer(*response);
}

Result<json::object> LedgerClient::get(const std::string& target) {
    return get(target, read_timeout_of(target));
}

Result<json::object> LedgerClient::get(const std::string& target,
                                       std::chrono::milliseconds timeout) {
    HttpRequest request;
    request.target = target;
    SANQUAN_TRY_ASSIGN(const auto response, send(std::move(request), timeout));
    if (response.status != 200) {
        return tl::unexpected(problem_error(response));
    }
    return parse_object(response.body);
}

Result<HttpResponse> LedgerClient::get_response(const std::string& target) {
    HttpRequest request;
    request.target = target;
    SANQUAN_TRY_ASSIGN(auto response, send(std::move(request), read_timeout_of(target)));
    if (response.status != 200) {
        return tl::unexpected(problem_error(response));
    }
    return response;
}

Result<Bytes> LedgerClient::get_file(const std::string& target) {
    SANQUAN_TRY_ASSIGN(auto response, get_response(target));
    return std::move(response.body);
}

Result<json::object> LedgerClient::post(const std::string& target, const json::object& body) {
    HttpRequest request;
    request.method = "POST";
    request.target = target;
    request.content_type = "application/json";
    request.body = json::serialize(body);
    SANQUAN_TRY_ASSIGN(const auto response, send(std::move(request), kReadTimeout));
    if (response.status != 200) {
        return tl::unexpected(problem_error(response));
    }
    return parse_object(response.body);
}

TimeMs LedgerClient::ledger_time() {
    // SECURITY: a time ahead of the clock needs the word of f + 1 nodes. One liar could otherwise obtain a transaction that
    // is refused today, and send it when it has become valid, after its signer has paid again.
    std::size_t needed = (nodes_.size() + 2) / 3;
    TimeMs earliest{std::numeric_limits<std::uint64_t>::max()};
    for (std::size_t tried = 0; tried < nodes_.size(); ++tried) {
        const auto time =
            load_block_time(nodes_[(current_ + tried) % nodes_.size()], kBlockTimeTimeout);
        if (!time) {
            continue;
        }
        earliest = std::min(earliest, *time);
        if (earliest <= now_ms()) {
            break;
        }
        if (--needed == 0) {
            return earliest;
        }
    }
    return now_ms();
}

RulesVersion LedgerClient::rules() {
    constexpr auto kStatusTimeout = std::chrono::milliseconds(3'000);
    // A node that stays silent is left by the next request, so each node gets one.
    for (std::size_t tried = 0; tried < nodes_.size(); ++tried) {
        HttpRequest request;
        request.target = "/v1/status";
        const auto response = send_to_any(std::move(request), kStatusTimeout);
        if (!response || response->status != 200) {
            continue;
        }
        if (const auto status = parse_object(response->body)) {
            const auto* version = status->if_contains("rules");  // the first release names none
            return version != nullptr && version->is_int64()
                       ? static_cast<RulesVersion>(version->get_int64())
                       : kFirstRules;
        }
    }
    return kRulesUnknown;
}

Status LedgerClient::follow(std::optional<std::uint64_t> after,
                            const std::function<bool(const LedgerEvent&)>& on_event) {
    std::string cursor = after ? std::to_string(*after) : std::string();
    LedgerPosition position;
    Status same_history;
    std::size_t failures = 0;
    bool is_pruned = false;
    Status loss;
    while (failures < nodes_.size()) {
        HttpRequest request;
        request.target = "/v1/events";
        request.headers.emplace_back("Accept", "text/event-stream; positions=1");
        if (!cursor.empty()) {
            request.headers.emplace_back("Last-Event-ID", cursor);
        }
        SANQUAN_TRY(sign(request));
        EventParser parser;
        bool wanted = true;
        const auto ended =
            nodes_[current_].stream(request, kEventIdle, [&](std::string_view piece) {
                for (auto& event : parser.feed(piece)) {
                    same_history = wanted ? note_position(event, position) : same_history;
                    wanted = wanted && same_history;
                    if (event.type != "position") {
                        failures = 0;
                        loss = {};
                        wanted = wanted && on_event(event);
                    }
                }
                return wanted;
            });
        if (!wanted) {
            return same_history;
        }
        if (!parser.cursor().empty()) {
            cursor = parser.cursor();
        }
        ++failures;
        current_ = (current_ + 1) % nodes_.size();
        is_pruned = is_pruned || (ended && lacks_history(*ended));
        if (ended && names_loss(*ended)) {
            loss = tl::unexpected(problem_error(*ended));
        }
        if (failures == nodes_.size() && is_pruned) {
            LedgerClient archive(chain_, {});
            for (HttpClient& one : archives_) {
                if (!stays_behind(one, nodes_)) {
                    archive.nodes_.emplace_back(one.node());
                }
            }
            archive.key_ = key_;
            if (!archive.nodes_.empty()) {
                return archive.follow(parse_whole<std::uint64_t>(cursor), on_event);
            }
        }
        if (failures == nodes_.size() && !loss) {
            return loss;
        }
        if (failures == nodes_.size() && !ended) {
            return tl::unexpected(ended.error());
        }
        if (failures == nodes_.size() && ended->status != 200) {
            return tl::unexpected(problem_error(*ended));
        }
    }
    return fail(Code::kUnreachable, "no node serves events");
}

}  // namespace sanquan::client
