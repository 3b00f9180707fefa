#include "client/lib/node_lines.h"

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <exception>
#include <string>

namespace sanquan::client {
namespace {

using LineClock = std::chrono::steady_clock;

// Shorter than kConnectTimeout. Otherwise a node could count as unreachable because the caller was busy elsewhere.
constexpr std::chrono::milliseconds kEarlyAnswerLife{2'000};
// A slow read that was only expected must not hold up the one that is needed.
constexpr std::chrono::milliseconds kExpectedAnswerWait{2'000};

struct EarlyRead {
    HttpRequest request;
    std::chrono::milliseconds timeout{};
    bool is_needed = false;
    LineClock::time_point asked = LineClock::now();
    std::optional<Result<HttpResponse>> outcome;
};
using EarlyReads = std::vector<std::shared_ptr<EarlyRead>>;

// SECURITY: an answer depends on who asks, so only the time and the signature are left out.
std::string question_of(const HttpRequest& request) {
    std::string question = request.method + ' ' + request.target;
    for (const auto& [name, value] : request.headers) {
        question.append("\n").append(name).append(":");
        question.append(value, 0,
                        name == "Authorization" ? value.find(", ts=") : std::string::npos);
    }
    return question;
}

// SECURITY: a connection that was judged by one pin or authority never serves another.
bool is_same_server(const NodeAddress& one, const NodeAddress& other) {
    return one.host == other.host && one.port == other.port && one.tls_pin == other.tls_pin &&
           one.ca_file == other.ca_file;
}

// A closed connection deserves a second attempt, and the refusal of an expected read may have come from asking too soon.
bool is_worth_keeping(const EarlyRead& read, const Result<HttpResponse>& response) {
    return response ? read.is_needed || response->status == 200
                    : read.is_needed && response.error().code != Code::kUnreachable;
}

}  // namespace

struct NodeLines::Line {
    Line(boost::asio::io_context& context, const NodeAddress& address,
         std::shared_ptr<ServerTrust> trust)
        : node(address), connection(context, address, std::move(trust)) {}

    static boost::asio::awaitable<void> work(std::shared_ptr<Line> line) {
        if (!line->connection.is_open()) {
            const Status opened =
                co_await line->connection.open(LineClock::now() + kConnectTimeout);
            if (!opened && !line->unsent.empty()) {
                line->unsent.front()->outcome.emplace(tl::unexpected(opened.error()));
            }
        }
        while (line->connection.is_open() && !line->unsent.empty()) {
            co_await line->exchange_unsent();
        }
    }

    boost::asio::awaitable<void> exchange_unsent() {
        const EarlyReads reads = std::exchange(unsent, {});
        std::vector<Connection::Request> requests;
        requests.reserve(reads.size());
        for (const auto& read : reads) {
            requests.push_back(connection.make(read->request));
        }
        const Status sent = co_await connection.send_all(std::move(requests),
                                                         LineClock::now() + reads.front()->timeout);
        for (const auto& read : reads) {
            if (!sent || !connection.is_open()) {
                break;
            }
            auto response = co_await connection.receive(LineClock::now() + read->timeout);
            if (is_worth_keeping(*read, response)) {
                read->outcome.emplace(std::move(response));
            }
        }
    }

    NodeAddress node;
    Connection connection;
    EarlyReads unsent;
    EarlyReads untaken;
    std::optional<LineClock::time_point> busy_since;
};

NodeLines*& NodeLines::of_thread() {
    thread_local NodeLines* lines = nullptr;
    return lines;
}

// A line that has been busy for too long is replaced, and ends by its own deadline.
Result<std::shared_ptr<NodeLines::Line>> NodeLines::line_to(const NodeAddress& node,
                                                            std::chrono::milliseconds busy_max) {
    const auto found = std::ranges::find_if(
        lines_, [&](const auto& line) { return is_same_server(line->node, node); });
    if (found != lines_.end()) {
        if (const auto since = (*found)->busy_since;
            !since || LineClock::now() - *since < busy_max) {
            return *found;
        }
        lines_.erase(found);
    }
    SANQUAN_TRY_ASSIGN(auto trust, make_server_trust(node));
    return lines_.emplace_back(std::make_shared<Line>(context_, node, std::move(trust)));
}

void NodeLines::ask_early(const NodeAddress& node, const std::vector<HttpRequest>& requests,
                          std::chrono::milliseconds timeout) {
    const auto line = line_to(node, kEarlyAnswerLife).value_or(nullptr);
    if (line == nullptr) {
        return;  // the request itself will report why
    }
    for (const HttpRequest& request : requests) {
        const auto read = std::make_shared<EarlyRead>();
        read->request = request;
        read->is_needed = &request == &requests.front();
        read->timeout = read->is_needed ? timeout : kExpectedAnswerWait;
        line->unsent.push_back(read);
        line->untaken.push_back(read);
    }
    if (line->busy_since) {
        return;
    }
    line->busy_since = LineClock::now();
    boost::asio::co_spawn(context_, Line::work(line), [line](const std::exception_ptr& thrown) {
        // SECURITY: an unread answer would pass for that of the next request.
        if (thrown) {
            line->connection.close();
        }
        line->unsent.clear();
        line->busy_since.reset();
    });
}

std::optional<Result<HttpResponse>> NodeLines::take_answer(const NodeAddress& node,
                                                           const HttpRequest& request) {
    const auto fits = [question = question_of(request)](const auto& read) {
        return question_of(read->request) == question &&
               LineClock::now() - read->asked < kEarlyAnswerLife;
    };
    for (const auto& line : lines_) {
        const auto found = std::ranges::find_if(line->untaken, fits);
        if (found == line->untaken.end() || !is_same_server(line->node, node)) {
            continue;
        }
        const auto read = std::move(*found);
        line->untaken.erase(found);
        context_.restart();
        while (line->busy_since && context_.run_one() > 0) {
        }
        return std::move(read->outcome);
    }
    return std::nullopt;
}

void NodeLines::forget_answers() {
    for (const auto& line : lines_) {
        line->unsent.clear();
        line->untaken.clear();
    }
}

Result<Connection*> NodeLines::idle_connection(const NodeAddress& node) {
    SANQUAN_TRY_ASSIGN(const auto line, line_to(node, {}));
    return &line->connection;
}

}  // namespace sanquan::client
