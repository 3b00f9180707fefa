// Goal: plans ask for enough archives, and what `status` and `doctor` say depends on who holds which blocks.
// Method: real plans and folders, and made-up answers of a validator that has pruned up to block 500 and of two archives.
#include <algorithm>
#include <fstream>

#include "client/cli/founding/network_join.h"
#include "client/cli/founding/plan_file.h"
#include "client/cli/health/history_report.h"
#include "node/base/config.h"
#include "node/prune/archive.h"
#include "node/prune/last_backup.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kHour = 3'600'000;

bool has(const std::string& text, const char* part) {
    UNSCOPED_INFO(text);
    return text.find(part) != std::string::npos;
}

// The printed plan with so many audit nodes. Without a `value` it lacks the key, as released plans do.
Result<NetworkOptions> planned(int archives, const std::string& value) {
    const std::string key = "archive_confirmations = ";
    const std::string printed = key + "\"auto\"";
    std::string text = *plan_template(1);
    text.replace(text.find(printed), printed.size(), value.empty() ? "" : key + value);
    for (int i = 0; i < archives; ++i) {
        text +=
            fmt::format("[[nodes]]\nname = 'a{}'\norganisation = 'regulator'\nrole = 'audit'\n", i);
    }
    const TemporaryFolder folder;
    std::ofstream(folder.path / "plan.toml") << text;
    return load_plan(folder.path / "plan.toml");
}

TEST_CASE("a plan says how many archives confirm, and genesis does not") {
    for (const int archives : {0, 1, 2, 3}) {
        CHECK(planned(archives, "'auto'").value().plan->archive_confirmations ==
              (archives < 2 ? 1 : 2));
    }
    const auto old = planned(3, "").value();
    const auto three = planned(3, "3").value();
    CHECK(old.plan->archive_confirmations == 1);
    CHECK(three.plan->archive_confirmations == 3);
    const auto frame = [](const NetworkOptions& options) {
        auto genesis = genesis_frame(options, *options.plan).value();
        genesis.clear_time_ms();
        return genesis.SerializeAsString();
    };
    CHECK((frame(old) == frame(three)));
    for (const auto& [value, remedy] :
         {std::pair("3", "the plan has 2; add [[nodes]]"), std::pair("0", "from 1 to 16"),
          std::pair("'2'", "without quotes")}) {
        const auto refused = planned(2, value);
        REQUIRE_FALSE(refused);
        CHECK(has(refused.error().context, remedy));
    }
}

TEST_CASE("founders and later nodes get the number, and archives know each other") {
    const TemporaryFolder folder;
    auto options = planned(2, "'auto'").value();
    options.directory = folder.path / "net";
    REQUIRE(create_network(options));
    const auto founder = node::load_config(options.directory / "nodes/a0/node.toml").value();
    CHECK(founder.history.confirmations == 2);
    CHECK(founder.peers.back().name == "a1");
    NodeIdentity late;
    late.listen = "127.0.0.1";
    late.peer_port = 1;
    late.client_port = 2;
    for (const bool validator : {true, false}) {
        late.node = {validator ? "voter" : "keeper", "X-REGULATOR", validator};
        fs::create_directories(folder.path / "nodes" / late.node.name);
        REQUIRE(write_node_configuration(folder.path, options.directory, late));
        const auto written =
            read_node_toml(folder.path / "nodes" / late.node.name / "node.toml").value();
        CHECK(written.confirmations == 2);
        CHECK(written.peers.size() == (validator ? 1U : 3U));
    }
    CHECK_FALSE(has(node_toml_of(late, {}), "[history]"));
    const auto refused =
        node::parse_config(node_toml_of(late, {}, 2) + "confirmed_by = 'a0'", "node.toml");
    REQUIRE_FALSE(refused);
    CHECK(has(refused.error().context, "can never be reached"));
}

TEST_CASE(
    "an archive counts once, while it answers, and only if it lacks nothing but a recorded loss") {
    node::Confirmations heard;
    const node::Confirmations::Clock::time_point now;
    heard.note("a", Height{7}, now);
    heard.note("a", Height{8}, now);
    CHECK(heard.reaching({}, now).size() == 1);
    heard.note("b", Height{9}, now);
    CHECK(heard.reaching({}, now).at(1).height == Height{8});
    CHECK(heard.reaching(Height{9}, now).size() == 1);
    CHECK(heard.reaching({}, now + std::chrono::seconds(5)).empty());
    heard.note("b", Height{}, now);
    CHECK(heard.reaching({}, now).size() == 1);
    CHECK(node::archive_fault(Height{500}, Height{500}, false).empty());
    CHECK(has(node::archive_fault(Height{501}, Height{500}, false), "begin at 501"));
    CHECK(has(node::archive_fault({}, {}, true), "damaged"));
}

TEST_CASE("a wrong note of a backup counts as none") {
    const TemporaryFolder folder;
    CHECK(node::last_backup(folder.path, TimeMs{kHour}).value == 0);
    REQUIRE(node::note_backup(folder.path, TimeMs{kHour}));
    CHECK(node::last_backup(folder.path, TimeMs{kHour}).value == kHour);
    for (const char* text : {"", "Monday", "3600000\n"}) {
        std::ofstream(folder.path / "last-backup") << text;
        CHECK(node::last_backup(folder.path, TimeMs{kHour}).value == 0);
    }
}

struct PrunedNetwork {
    PrunedNetwork() {
        const std::vector<SeenNode> seen{
            {"v", true, true, true}, {"a", false, true}, {"b", false, true}};
        for (std::size_t i = 0; i < states.size(); ++i) {
            NodeState& state = states[i];
            state.name = state.address.name = seen[i].name;
            state.role = i == 0 ? "validator" : "audit";
            state.is_archive = i != 0;
            state.answered = true;
            state.readiness = "ready";
            state.height = 900;
            state.time_ms = state.uptime_ms = 100 * kHour;
            state.last_backup_ms = 77 * kHour;
            state.seen = seen;
        }
        validator.whole_from = 500;
        validator.keep_hours = 24;
        validator.confirmations = 2;
        validator.confirming = {"a", "b"};
    }
    [[nodiscard]] std::string said() const {
        Survey survey = make_survey(states);
        for (const Finding& warning : survey.warnings) {
            CHECK(warning.serious == warning.what.english.starts_with("none of the nodes"));
        }
        for (const Symptom& symptom : survey.symptoms) {
            survey.warnings.push_back(symptom.finding);
        }
        std::string text;
        for (const Finding& one : survey.warnings) {
            text += fmt::format("{}: {}; {}\n", one.subject, one.what.english, one.action.english);
        }
        return text;
    }

    std::vector<NodeState> states{3};
    NodeState& validator = states[0];
    NodeState& archive = states[1];
    NodeState& other = states[2];
};

TEST_CASE_METHOD(PrunedNetwork, "few archives and old backups are warnings, where a node prunes") {
    CHECK(said().empty());
    validator.confirmations = 3;
    CHECK(has(said(), "needs 3 archive nodes, but hears from 2"));
    validator.confirmations = 1;
    CHECK(has(said(), "can cost history; set history.confirmations = 2"));
    archive.last_backup_ms = 76 * kHour;
    CHECK(has(said(), "a: its last backup is 24 hours old"));
    archive.last_backup_ms = other.last_backup_ms = 0;
    CHECK(has(said(), "a, b: has no recorded backup"));
    other.last_backup_ms.reset();  // a released node does not tell
    CHECK(has(said(), "a: has no recorded backup"));
    validator.keep_hours = 0;
    CHECK(said().empty());
}

TEST_CASE_METHOD(PrunedNetwork,
                 "a damaged archive is the only copy unless sound nodes have all its blocks") {
    archive.damaged_files = {{"blocks/7.ldb", "no peer has sent block 9"}};
    other.height = 499;
    CHECK(has(said(), "other nodes have the blocks"));
    SECTION("the other lags") { other.height = 498; }
    SECTION("it is down") { other.answered = false; }
    SECTION("it is damaged") { other.damaged_stores = {"blocks"}; }
    CHECK(has(said(), "block 9; keep its folder, which may hold the only copy"));
    CHECK(has(said(), "sanquan-node repair"));
    CHECK_FALSE(has(said(), "restore"));
}

TEST_CASE_METHOD(PrunedNetwork, "a node is told to wait only if somebody can send its blocks") {
    archive.height = 200;
    CHECK(has(said(), "a: catching up, 700 to go; wait"));
    SECTION("it knows how long") {
        archive.minutes_left = 12;
        CHECK(has(said(), "a: catching up, 700 to go, about 12 min left; wait"));
        return;
    }
    SECTION("the profile lacks the node that sends them") {
        states.pop_back();
        CHECK(has(said(), "wait"));
        archive.quiet_ms = 5'000;
        CHECK(has(said(), "first start or repair b"));
    }
    SECTION("that node is out of its reach") {
        archive.seen[2].connected = false;
        archive.quiet_ms = 5'000;
        CHECK(has(said(), "add b to [[peers]]"));
    }
    SECTION("nobody has them") {
        other.whole_from = 300;
        archive.awaits_snapshot = true;
        CHECK(has(said(), "wait"));
        archive.awaits_snapshot = false;
        CHECK(has(said(), "a: needs blocks 201 to 299"));
        CHECK(has(said(), "sanquan govern record-loss"));
    }
    SECTION("their loss is recorded") {
        other.whole_from = validator.lost_before = 300;
        CHECK(has(said(), "recorded as lost"));
        CHECK(has(said(), "keep it, and restore a new backup of b"));
    }
    CHECK_FALSE(has(said(), "wait"));
}

TEST_CASE_METHOD(PrunedNetwork, "history that nobody has is a problem until its loss is recorded") {
    archive.whole_from = other.whole_from = 300;
    validator.confirming.clear();
    CHECK(has(said(), "none of the nodes that answer has blocks 1 to 299"));
    validator.lost_before = 300;
    CHECK_FALSE(has(said(), "none of the nodes"));
    const std::string text = history_text(Context(), states);
    CHECK(has(text, "Blocks 1 to 299 are recorded as lost"));
    CHECK(has(text, "a is an archive node: it keeps every block from 300 on"));
}

}  // namespace
}  // namespace sanquan::cli
