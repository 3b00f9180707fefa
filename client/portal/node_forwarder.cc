#include "client/portal/node_forwarder.h"

#include <chrono>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/lagging_nodes.h"
#include "client/lib/ledger_client.h"
#include "client/lib/submit_doubt.h"
#include "ledger/base/report_time.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::portal {
namespace {

constexpr std::chrono::seconds kQuickTimeout{4};

client::HttpRequest make_forwarded(const ServerRequest& request, const HeaderList& extra) {
    client::HttpRequest forwarded{request.method, request.target, request.header("content-type"),
                                  request.body, extra};
    for (const char* name : {"accept", "accept-language", "authorization", "last-event-id"}) {
        if (request.has_header(name)) {
            forwarded.headers.emplace_back(name, request.header(name));
        }
    }
    return forwarded;
}

std::chrono::seconds forwarding_timeout(const ServerRequest& request) {
    // Pages poll the status, so its short timeout steers the other requests away from a node that hangs.
    if (request.path() == api::GetStatus::kPath) {
        return kQuickTimeout;
    }
    if (may_be_report(request.target)) {
        return kReportAnswerTimeMax;
    }
    // A node holds a request for up to a minute while it waits for a block.
    return std::chrono::seconds(request.path().starts_with(api::SubmitTransaction::kPath) ? 65
                                                                                          : 30);
}

}  // namespace

void relay_answer(const client::HttpResponse& response, LocalConnection& browser) {
    // SECURITY: the console's policy trusts scripts from its own origin, so a node's answer must never count as one.
    std::string type = response.content_type.substr(0, response.content_type.find_first_of(";,"));
    if (type == "text/csv" || type == "text/plain") {
        type += "; charset=utf-8";
    } else if (type.empty() && response.status >= 400) {
        type = "application/problem+json";  // a refused event stream
    } else if (type != "application/json" && type != "application/problem+json" &&
               type != "application/ld+json" && !type.starts_with("application/vnd.sanquan.")) {
        type = "application/octet-stream";
    }
    browser.answer(response.status,
                   {{"Content-Type", type},
                    {"X-Sanquan-Height", response.height},
                    {"X-Sanquan-State-Root", response.state_root},
                    {"X-Sanquan-Next-Cursor", response.next_cursor}},
                   response.body);
}

std::vector<std::size_t> NodeForwarder::candidates(const std::string& name) const {
    const std::size_t first = preferred_;
    std::vector<std::size_t> order;
    // Audit nodes take no transactions, but they keep the pages readable when no validator answers.
    for (const bool audit : {false, true}) {
        for (std::size_t step = 0; step < nodes_.size(); ++step) {
            const std::size_t index = (first + step) % nodes_.size();
            if (nodes_[index].audit == audit && (name.empty() || nodes_[index].name == name)) {
                order.push_back(index);
            }
        }
    }
    return order;
}

Result<boost::json::object> NodeForwarder::get(const std::string& target,
                                               const HeaderList& headers) {
    client::HttpRequest request;
    request.target = target;
    request.headers = extra_headers_;
    request.headers.insert(request.headers.end(), headers.begin(), headers.end());
    Result<client::HttpResponse> response = fail(Code::kUnreachable, "the profile names no node");
    for (const std::size_t index : candidates("")) {
        auto& node = clients_.try_emplace(index, nodes_[index]).first->second;
        response = node.request(request, kQuickTimeout);
        if (response && response->status != 503) {
            break;
        }
    }
    if (!response || response->status != 200) {
        return tl::unexpected(response ? client::problem_error(*response) : response.error());
    }
    auto answer = parse_strict_json(response->body, client::kAnswerBytesMax);
    if (!answer || !answer->is_object()) {
        return fail(Code::kBadAnswer, "the node's answer is not a JSON object");
    }
    return std::move(answer->get_object());
}

void NodeForwarder::forward(const ServerRequest& request, LocalConnection& browser) {
    bool streaming = false;
    const auto relay_events = [&](std::string_view events) {
        if (!std::exchange(streaming, true)) {
            browser.answer(200, {{"Content-Type", "text/event-stream"}}, std::nullopt);
        }
        return browser.write(events);
    };
    const bool wants_events = request.method == "GET" && request.path() == api::FollowEvents::kPath;
    const auto response = wants_events ? ask(request, relay_events) : ask(request);
    if (streaming) {
        return;
    }
    if (response) {
        relay_answer(*response, browser);
    } else {
        browser.refuse(response.error().code == Code::kNotFound ? 404 : 503, response.error());
    }
}

Result<client::HttpResponse> NodeForwarder::ask(
    const ServerRequest& request, const std::function<bool(std::string_view)>& on_events) {
    const std::string& name = request.header("x-sanquan-node");
    const client::HttpRequest forwarded = make_forwarded(request, extra_headers_);
    const auto timeout = forwarding_timeout(request);
    const bool wants_events = on_events != nullptr;
    bool streaming = false;
    const auto relay_events = [&](std::string_view events) {
        streaming = true;
        return on_events(events);
    };
    Result<client::HttpResponse> best =
        fail(Code::kNotFound, "X-Sanquan-Node names no node of the profile");
    client::SubmitDoubt doubt;
    // Repeating a request is safe, because a transaction counts only once.
    for (const std::size_t index : candidates(name)) {
        auto& node = clients_.try_emplace(index, nodes_[index]).first->second;
        auto response = wants_events ? node.stream(forwarded, timeout, relay_events)
                                     : client::ask_unless_behind(node, forwarded, timeout);
        if (streaming) {
            return response;  // the browser resumes from its last event
        }
        if (client::is_submission(forwarded)) {
            doubt.note(response);
        }
        if (response && !wants_events && client::lacks_history(*response)) {
            std::vector<client::HttpClient*> others;
            for (const std::size_t other : candidates(name)) {
                others.push_back(&clients_.try_emplace(other, nodes_[other]).first->second);
            }
            best = client::ask_for_history(node, *std::move(response), others, forwarded, timeout)
                       .map([](client::HistoryAnswer found) { return std::move(found.response); });
            break;
        }
        if (response || !best) {
            best = std::move(response);
        }
        if (best && best->status != 503) {
            if (name.empty()) {
                preferred_ = index;
            }
            break;
        }
    }
    return doubt.settle(std::move(best));
}

}  // namespace sanquan::portal
