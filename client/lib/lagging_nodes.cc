#include "client/lib/lagging_nodes.h"

#include <algorithm>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/lib/lost_history.h"
#include "ledger/base/number.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::client {
namespace {

// A busy node is often a few blocks behind. Beyond this many, it calls itself "catching up".
constexpr std::uint64_t kFarBehindBlocks = 64;
constexpr auto kCatchUpPatience = std::chrono::seconds(3);
constexpr auto kCatchUpPause = std::chrono::milliseconds(50);
constexpr auto kHeightTimeout = std::chrono::milliseconds(1'000);
constexpr std::string_view kLagWords = " has only reached block ";

struct NodeHeight {
    std::uint64_t reached = 0;
    std::uint64_t behind = 0;  // by what its peers say; the first release does not tell
};

Result<NodeHeight> load_node_height(HttpClient& node, std::chrono::milliseconds timeout,
                                    std::chrono::milliseconds connect_timeout = kConnectTimeout) {
    HttpRequest request;
    request.target = "/v1/status";
    SANQUAN_TRY_ASSIGN(const auto response,
                       node.request(request, timeout, std::min(timeout, connect_timeout)));
    if (response.status != 200) {
        return tl::unexpected(problem_error(response));
    }
    const auto status = parse_strict_json(response.body).value_or(boost::json::value());
    const auto number_at = [&](std::string_view pointer) {
        boost::json::error_code missing;
        const auto* value = status.find_pointer(pointer, missing);
        return parse_whole<std::uint64_t>(value != nullptr && value->is_string()
                                              ? std::string_view(value->get_string())
                                              : std::string_view());
    };
    const auto reached = number_at("/height");
    if (!reached) {
        return fail(Code::kBadAnswer, "the status of " + node.node().name + " has no height");
    }
    return NodeHeight{*reached, number_at("/health/blocks_behind").value_or(0)};
}

bool reads_one_of(const HttpRequest& request, std::initializer_list<std::string_view> paths) {
    return request.method == "GET" && std::ranges::any_of(paths, [&](std::string_view path) {
               return request.target.starts_with(path);
           });
}

bool names_transaction(const HttpRequest& request) {
    return reads_one_of(request, {"/v1/transactions/", "/v1/proofs/receipt"});
}

// Whoever finds a block or a transaction has the blocks in question, however far behind it is.
bool names_fixed_fact(const HttpRequest& request) {
    const std::string last = request.target.substr(request.target.rfind('/') + 1);
    return names_transaction(request) || (reads_one_of(request, {"/v1/blocks/", "/v1/headers/"}) &&
                                          parse_whole<std::uint64_t>(last));
}

// Whether it asks for a table that ends early on a node that lags. A node refuses a height that it has not reached,
// and later pages keep the height of the first.
bool is_open_ended_table(const HttpRequest& request) {
    const std::string& target = request.target;
    for (const std::string_view bound : {"?to=", "&to=", "?at=", "&at="}) {
        if (const std::size_t found = target.find(bound); found != std::string::npos) {
            const std::string rest = target.substr(found + bound.size());
            if (parse_whole<std::uint64_t>(rest.substr(0, rest.find('&')))) {
                return false;
            }
        }
    }
    return reads_one_of(request, {"/v1/journal", "/v1/deals", "/v1/statement", "/v1/reports/",
                                  "/v1/alert", "/v1/waiting", "/v1/books/"}) &&
           !target.starts_with("/v1/statements") && target.find("&cursor=") == std::string::npos;
}

std::string lag_sentence(const HttpClient& node, std::uint64_t reached, std::uint64_t needed) {
    return node.node().name + std::string(kLagWords) + std::to_string(reached) + " of " +
           std::to_string(needed) + ", so a part of the history is missing; see `sanquan status`";
}

// It is a problem document, because the console hands it to the browser.
HttpResponse make_lag_refusal(Code code, const std::string& detail) {
    HttpResponse response;
    response.status = 503;
    response.content_type = "application/problem+json";
    response.body = boost::json::serialize(
        boost::json::object{{"type", "urn:sanquan:code:" + std::string(text(code))},
                            {"title", info(code).english},
                            {"status", response.status},
                            {"code", text(code)},
                            {"number", static_cast<std::uint32_t>(code)},
                            {"detail", detail}});
    return response;
}

}  // namespace

// No text in a JSON string holds these bare quotes.
bool lacks_history(const HttpResponse& response) {
    const std::string_view mark =
        response.status == 503 ? R"("HISTORY_PRUNED")" : R"("history_from":)";
    return response.body.find(mark) != std::string::npos;
}

Result<HttpResponse> ask_unless_behind(HttpClient& node, const HttpRequest& request,
                                       std::chrono::milliseconds timeout,
                                       std::chrono::milliseconds connect_timeout) {
    NodeHeight height;
    if (is_open_ended_table(request)) {
        const auto loaded = load_node_height(node, timeout, connect_timeout);
        if (!loaded &&
            (loaded.error().code == Code::kUnreachable || loaded.error().code == Code::kTimeout)) {
            return tl::unexpected(loaded.error());
        }
        height = loaded.value_or(height);
    }
    SANQUAN_TRY_ASSIGN(auto response, node.request(request, timeout, connect_timeout));
    if (response.status == 404 && names_transaction(request)) {
        height = load_node_height(node, kHeightTimeout).value_or(height);
    }
    const bool ends_before_head =
        parse_whole<std::uint64_t>(response.height).value_or(UINT64_MAX) < height.reached;
    if (height.behind <= kFarBehindBlocks || ends_before_head) {
        return response;
    }
    return make_lag_refusal(Code::kNodeBehind,
                            lag_sentence(node, height.reached, height.reached + height.behind));
}

Result<HistoryAnswer> ask_for_history(HttpClient& pruned, HttpResponse partial,
                                      std::vector<HttpClient*> others, const HttpRequest& request,
                                      std::chrono::milliseconds timeout) {
    std::erase(others, &pruned);
    if (others.empty()) {
        return HistoryAnswer{std::move(partial)};
    }
    SANQUAN_TRY_ASSIGN(const auto own, load_node_height(pruned, timeout));
    std::uint64_t needed = own.reached;
    const auto end = std::chrono::steady_clock::now() +
                     std::min<std::chrono::milliseconds>(kCatchUpPatience, timeout);
    for (bool is_first_round = true;; is_first_round = false) {
        std::string lag;
        for (HttpClient* node : std::exchange(others, {})) {
            // The height comes first, because the node may catch up after it has answered.
            const auto height = load_node_height(*node, timeout);
            if (!height && height.error().code == Code::kRateLimited) {
                return tl::unexpected(height.error());
            }
            if (!height) {
                continue;
            }
            const bool is_level = height->reached >= needed;
            if (!is_level) {
                others.push_back(node);
                lag = lag_sentence(*node, height->reached, needed);
                if (!is_first_round || !names_fixed_fact(request)) {
                    continue;
                }
            }
            auto response = node->request(request, timeout);
            if (response && lacks_history(*response)) {
                needed = std::max(needed, height->reached);
                // A node that names the loss has all that is left, so it knows more than one that has pruned.
                if (names_loss(*response) && !names_loss(partial)) {
                    partial = *std::move(response);
                }
            } else if (response && response->status == 503) {
                lag = awaits_lagging_node(problem_error(*response))
                          ? problem_error(*response).context
                          : lag;
            } else if (response &&
                       (response->status == 200 || (is_level && partial.status != 200))) {
                return HistoryAnswer{*std::move(response), is_level ? node : nullptr};
            }
        }
        if (others.empty() || std::chrono::steady_clock::now() >= end) {
            // A part of an answer names what it lacks, and says more than a refusal.
            return HistoryAnswer{lag.empty() || partial.status == 200 || names_loss(partial)
                                     ? std::move(partial)
                                     : make_lag_refusal(Code::kHistoryPruned, lag)};
        }
        std::this_thread::sleep_for(kCatchUpPause);
    }
}

bool awaits_lagging_node(const Error& error) {
    return error.code == Code::kNodeBehind || (error.code == Code::kHistoryPruned &&
                                               error.context.find(kLagWords) != std::string::npos);
}

bool stays_behind(HttpClient& node, std::vector<HttpClient>& validators) {
    auto own = load_node_height(node, kConnectTimeout);
    // SECURITY: either verdict needs f + 1 validators. One liar could otherwise turn an auditor away from its own node.
    const std::size_t enough = (validators.size() + 2) / 3;
    std::vector<std::uint64_t> ahead;
    std::size_t level = 0;
    for (HttpClient& validator : validators) {
        if (!own || level == enough || ahead.size() == enough) {
            break;
        }
        const auto height = load_node_height(validator, kHeightTimeout);
        if (height && height->reached > own->reached) {
            ahead.push_back(height->reached);
        } else if (height) {
            ++level;
        }
    }
    if (ahead.empty() || ahead.size() < enough) {
        return false;
    }
    const std::uint64_t needed = std::ranges::min(ahead);
    const auto end = std::chrono::steady_clock::now() + kCatchUpPatience;
    while (own && own->reached < needed && needed - own->reached <= kFarBehindBlocks &&
           std::chrono::steady_clock::now() < end) {
        std::this_thread::sleep_for(kCatchUpPause);
        own = load_node_height(node, kConnectTimeout);
    }
    return !own || own->reached < needed;
}

}  // namespace sanquan::client
