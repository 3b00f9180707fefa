// Goal: a follower of /v1/events misses no block and sees none twice, whatever is cut, and hears of an alarm. Method:
// gateways over fake ledgers that grow and diverge on demand; libsanquan follows.
#include <boost/json/parse.hpp>
#include <fstream>
#include <future>
#include <iostream>
#include <sstream>

#include "client/cli/queries/node_status.h"
#include "client/cli/shell/program.h"
#include "client/lib/event_parser.h"
#include "client/lib/ledger_position.h"
#include "client/lib/profile.h"
#include "node/gateway/http/event_stream.h"
#include "node/gateway/views/block_event.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

using client::LedgerEvent;
using Ids = std::vector<std::string>;

constexpr std::chrono::seconds kIdle{20};

client::HttpRequest resume_after(const std::string& id, const std::string& target = "/v1/events") {
    client::HttpRequest request;
    request.target = target;
    request.headers.emplace_back("Last-Event-ID", id);
    return request;
}

TEST_CASE("a follower whose node goes away resumes at the next one where it stood",
          "[gateway][events]") {
    Server first;
    Server second;
    first.ledger.grow_to(3);
    second.ledger.grow_to(5);
    client::LedgerClient client(first.ledger.chain(), {first.address, second.address});
    Ids ids;
    const Status status = client.follow(0, [&](const LedgerEvent& event) {
        ids.push_back(event.id);
        if (event.id == "3") {
            first.gateway.reset();  // with its connections
        }
        return event.id != "5";
    });
    REQUIRE(status);
    CHECK(ids == Ids{"1", "2", "3", "4", "5"});
}

TEST_CASE("a follower that is cut off before its first block misses none", "[gateway][events]") {
    Server first;
    Server second;
    first.ledger.grow_to(3);
    second.ledger.grow_to(5);
    client::LedgerClient client(first.ledger.chain(), {first.address, second.address});
    std::string id;
    auto following = std::async(std::launch::async, [&] {
        return client.follow(std::nullopt, [&](const LedgerEvent& event) {
            id = event.id;
            return false;
        });
    });
    CHECK(eventually([&] { return first.ledger.listeners() == 1; }));
    first.gateway.reset();
    CHECK(following.wait_for(kIdle) == std::future_status::ready);
    second.gateway.reset();
    CHECK(following.get());
    CHECK(id == "4");
}

TEST_CASE("Last-Event-ID is where a cut stream goes on, and wins over ?after=",
          "[gateway][events]") {
    Server server;
    server.ledger.grow_to(4);
    client::HttpClient http(server.address);
    for (const char* target : {"/v1/events", "/v1/events?after=0"}) {
        std::string text;
        REQUIRE(http.stream(resume_after("2", target), kIdle, [&](std::string_view piece) {
            text += piece;
            return text.find("id: 4\n") == std::string::npos;
        }));
        CHECK(text.starts_with("id: 3\nevent: block\ndata: {"));
        CHECK(text.find("id: 2\n") == std::string::npos);
    }
    // At the head: nothing until there is a next block.
    std::string text;
    REQUIRE(http.stream(resume_after("3"), kIdle, [&](std::string_view piece) {
        text += piece;
        server.ledger.grow_to(5);
        return text.find("id: 5\n") == std::string::npos;
    }));
    CHECK(text.starts_with("id: 4\n"));
}

TEST_CASE("a block that is slow to read holds up no other block's event", "[gateway][events]") {
    FakeLedger ledger;
    ledger.grow_to(2);
    EventTexts texts(&block_event);
    std::promise<void> reading;
    std::promise<void> go_on;
    auto told = go_on.get_future();
    ledger.before_reading([&](Height height) {
        if (height == Height{1}) {
            reading.set_value();
            told.wait_for(kIdle);
        }
    });
    auto slow = std::async(std::launch::async, [&] { return texts.of(ledger, Height{1}); });
    REQUIRE(reading.get_future().wait_for(kIdle) == std::future_status::ready);
    auto quick = std::async(std::launch::async, [&] { return texts.of(ledger, Height{2}); });
    CHECK(quick.wait_for(kIdle / 2) == std::future_status::ready);
    go_on.set_value();
    CHECK(quick.get().has_value());
    CHECK(slow.get().has_value());
}

TEST_CASE("a block that comes while another is sent is sent at once", "[gateway][events]") {
    Server server;
    constexpr std::uint64_t kBlocks = 30;
    server.ledger.grow_to(2);
    server.ledger.before_reading([&](Height height) {
        if (height.value < kBlocks) {
            server.ledger.grow_to(height.value + 1);
        }
    });
    auto client = server.client();
    const auto start = std::chrono::steady_clock::now();
    REQUIRE(client.follow(
        1, [&](const LedgerEvent& event) { return event.id != std::to_string(kBlocks); }));
    // A stream that overheard them would look only once a second.
    CHECK(std::chrono::steady_clock::now() - start < std::chrono::seconds(kBlocks / 2));
}

TEST_CASE("a stream names its history to a follower that asks, and a lagging node is no fork",
          "[gateway][events]") {
    Server server;
    server.ledger.grow_to(2);
    auto request = resume_after("3");
    request.headers.emplace_back("Accept", "text/event-stream; positions=1");
    client::EventParser parser;
    std::vector<LedgerEvent> events;
    REQUIRE(client::HttpClient(server.address).stream(request, kIdle, [&](std::string_view piece) {
        std::ranges::move(parser.feed(piece), std::back_inserter(events));
        if (!events.empty()) {
            server.ledger.grow_to(4);
        }
        return events.empty() || events.back().type != "block";
    }));
    REQUIRE(events.size() == 3);
    client::LedgerPosition own{3};
    REQUIRE(note_position(events[0], own));
    REQUIRE(note_position(events[1], own));
    CHECK(own.height == 3);
    CHECK(note_position(events[0], own));
    own.digest.assign(64, '0');
    CHECK(note_position(events[1], own).error().code == Code::kHistoryChanged);
    CHECK(check_same_history(own, {2, own.time_ms + 1}).error().code == Code::kHistoryChanged);
}

TEST_CASE("a malformed place to resume at is refused, not taken for the beginning",
          "[gateway][events]") {
    Server server;
    client::HttpClient http(server.address);
    for (const char* id : {"abc", "-1", "+1", "1x", "0x1", "1.0", "18446744073709551616"}) {
        INFO(id);
        std::vector<client::HttpRequest> requests = {resume_after(id), resume_after(id)};
        requests[1].headers.clear();
        requests[1].target = "/v1/events?after=" + (*id == '+' ? "%2B1" : std::string(id));
        for (const auto& request : requests) {
            const auto refused = http.request(request, kIdle);
            REQUIRE(refused);
            CHECK(refused->status == 400);
            CHECK(refused->content_type == "application/problem+json");
            CHECK(client::problem_error(*refused).code == Code::kBadRequest);
        }
    }
}

TEST_CASE("whoever resumes before a node's first block is told so before the stream begins",
          "[gateway][events]") {
    Server server;
    server.ledger.grow_to(5);
    server.ledger.begin_at(3);
    client::HttpClient http(server.address);
    const auto refused = http.request(resume_after("1"), kIdle);
    REQUIRE(refused);
    CHECK(refused->status == 503);
    CHECK(client::problem_error(*refused).code == Code::kHistoryPruned);
    std::string text;
    REQUIRE(http.stream(resume_after("2"), kIdle, [&](std::string_view piece) {
        text += piece;
        return text.find("id: 5\n") == std::string::npos;
    }));
    CHECK(text.starts_with("id: 3\n"));
}

TEST_CASE("a node that found another result tells its followers, each once", "[gateway][events]") {
    Server server;
    const std::string where = "block 7: state_root, key balance/X-EX/CNY";
    // From the beginning to `end`, which is made when the block before it has come.
    const auto follow_to = [&](std::uint64_t end) {
        auto client = server.client();
        std::vector<LedgerEvent> events;
        REQUIRE(client.follow(0, [&](const LedgerEvent& event) {
            events.push_back(event);
            if (event.id == std::to_string(end - 1)) {
                server.ledger.grow_to(end);
            }
            return event.id != std::to_string(end);
        }));
        return events;
    };
    const auto alarms = [](const std::vector<LedgerEvent>& events) {
        return std::count_if(events.begin(), events.end(),
                             [](const auto& event) { return event.type == "alarm"; });
    };
    server.ledger.grow_to(2);
    CHECK(alarms(follow_to(3)) == 0);
    server.ledger.diverge(where);
    const auto events = follow_to(4);
    REQUIRE(alarms(events) == 1);
    CHECK(events[0].type == "alarm");
    CHECK(events[0].data.at("alarm").as_string() == where);
    CHECK(events.back().type == "block");
}

TEST_CASE("an alarm reaches streams that are open already, and so does what is found out later",
          "[gateway][events]") {
    Server server;
    server.ledger.grow_to(2);
    auto client = server.client();
    std::vector<std::string> said;
    REQUIRE(client.follow(1, [&](const LedgerEvent& event) {
        said.push_back(event.type == "alarm" ? std::string(event.data.at("alarm").as_string())
                                             : event.type);
        server.ledger.diverge(said.size() == 1 ? "block 2" : "block 2; first key that differs");
        return said.size() < 3;
    }));
    CHECK(said == std::vector<std::string>{"block", "block 2", "block 2; first key that differs"});
}

TEST_CASE("a node that is not well says so wherever it is asked", "[gateway][events]") {
    Server server;
    client::HttpClient http(server.address);
    client::HttpRequest request;
    request.target = "/healthz";
    CHECK(http.request(request, kIdle).value().status == 200);
    const bool diverges = GENERATE(true, false);
    const std::string why = diverges ? "block 7: state_root" : "two certificates";
    diverges ? server.ledger.diverge(why) : server.ledger.halt(why);
    const auto health = http.request(request, kIdle).value();
    CHECK(health.status == 503);
    const auto body = boost::json::parse(health.body);
    CHECK(body.at("status").as_string() == (diverges ? "diverged" : "halted"));
    CHECK(body.at("reason").as_string() == why);
    auto client = server.client();
    CHECK(client.get("/v1/status").value().at(diverges ? "divergence" : "halted").as_string() ==
          why);
    REQUIRE(client.follow(0, [&](const LedgerEvent& event) {
        CHECK(event.data.at("alarm").as_string() == why);
        return false;
    }));
    CHECK(cli::ask_nodes({server.address}, kIdle).at(0).is_well() == false);
}

TEST_CASE("`sanquan events` tells the alarms of audit nodes while it follows a validator",
          "[gateway][events][cli]") {
    Server validator;
    Server audit;
    audit.ledger.diverge("block 3: state_root");
    const TemporaryFolder folder;
    client::Profile profile;
    profile.genesis = profile.keys_dir = profile.passphrase_file = "none";
    profile.nodes = {validator.address, audit.address};
    profile.nodes[1].name = "the-auditor";
    profile.nodes[1].audit = true;
    std::ofstream(folder.path / "client.toml") << client::profile_toml(profile);
    validator.ledger.grow_to(2);

    const std::string directory = folder.path.string();
    const char* words[] = {"sanquan", "--profile", directory.c_str(), "--json", "events",
                           "--after", "1",         "--count",         "1"};
    std::ostringstream out;
    auto* const before = std::cout.rdbuf(out.rdbuf());
    const int code = cli::run_program(static_cast<int>(std::size(words)), words);
    std::cout.rdbuf(before);
    INFO(out.str());
    CHECK(code == 0);
    std::istringstream lines(out.str());
    std::string line;
    REQUIRE(std::getline(lines, line));
    const auto alarm = boost::json::parse(line);
    CHECK(alarm.at("type").as_string() == "alarm");
    CHECK(alarm.at("data").at("node").as_string() == "the-auditor");
    CHECK(alarm.at("data").at("alarm").as_string() == "block 3: state_root");
    REQUIRE(std::getline(lines, line));
    CHECK(boost::json::parse(line).at("cursor").as_string() == "2");
}

}  // namespace
}  // namespace sanquan::node
