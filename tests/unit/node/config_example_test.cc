// Goal: network-config/node.example.toml is accepted as it stands, has every key, and states the true defaults.
// Method: the node's own parser reads it, then again with all that is switched off ("#key = value") switched on. The list of
// known keys comes from the parser's refusal of an unknown one, put into each table in turn.
#include <array>
#include <bit>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "node/base/config.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"

using namespace sanquan;
using namespace sanquan::node;

namespace {

constexpr std::string_view kKnown = "known here: ";

std::string example() {
    std::ifstream file(path_in_tree("network-config/node.example.toml"));
    return {std::istreambuf_iterator<char>(file), {}};
}

// Prose begins with "# ", a setting that is switched off with "#" alone.
std::string switched_on(const std::string& text) {
    std::istringstream lines(text);
    std::string all;
    for (std::string line; std::getline(lines, line);) {
        const bool off = line.size() > 1 && line[0] == '#' && line[1] != ' ';
        all += line.substr(off ? 1 : 0) + '\n';
    }
    const std::string role = "role = \"validator\"";  // [audit] is refused for it
    return all.replace(all.find(role), role.size(), "role = \"audit\"");
}

// The keys that the parser knows in the table whose first line begins at `begin`.
std::vector<std::string> known_keys(std::string text, std::size_t begin) {
    const auto refused = parse_config(text.insert(begin, "no_such_key = 1\n"), "node.toml");
    REQUIRE_FALSE(refused);
    const std::string& told = refused.error().context;
    INFO(told);
    REQUIRE(told.find(kKnown) != std::string::npos);
    std::istringstream list(told.substr(told.find(kKnown) + kKnown.size()));
    std::vector<std::string> keys;
    for (std::string key; std::getline(list >> std::ws, key, ',');) {
        keys.push_back(key);
    }
    return keys;
}

// All numbers of a struct that has nothing else.
template <typename Numbers>
auto numbers(const Numbers& all) {
    return std::bit_cast<std::array<std::uint32_t, sizeof(Numbers) / sizeof(std::uint32_t)>>(all);
}

}  // namespace

TEST_CASE("the example of a node's settings is accepted and states the defaults",
          "[node][config]") {
    const auto as_it_stands = parse_config(example(), "node.toml");
    INFO((as_it_stands ? "" : as_it_stands.error().context));
    REQUIRE(as_it_stands);
    const auto all = parse_config(switched_on(example()), "node.toml");
    INFO((all ? "" : all.error().context));
    REQUIRE(all);
    CHECK(numbers(all->limits) == numbers(LimitConfig{}));
    CHECK(numbers(all->catch_up) == numbers(CatchUpConfig{}));
    CHECK(numbers(all->audit) == numbers(AuditConfig{}));
    CHECK(all->consensus.tick_ms == ConsensusConfig{}.tick_ms);
    CHECK(all->consensus.clock_drift_ms == ConsensusConfig{}.clock_drift_ms);
    CHECK(all->log.level == LogConfig{}.level);
}

TEST_CASE("the example of a node's settings has every key", "[node][config]") {
    const std::string text = switched_on(example());
    std::size_t tables = 0;
    for (std::size_t begin = 0; begin != std::string::npos; ++tables) {
        const std::size_t next = text.find("\n[", begin);
        const std::string table = '\n' + text.substr(begin, next - begin);
        for (const std::string& key : known_keys(text, begin)) {
            INFO(key);
            const bool is_setting = table.find('\n' + key + " = ") != std::string::npos;
            const bool is_table = begin == 0 && text.find('[' + key + ']') != std::string::npos;
            CHECK((is_setting || is_table));
        }
        begin = next == std::string::npos ? next : text.find('\n', next + 1) + 1;
    }
    CHECK(tables == 14);
}
