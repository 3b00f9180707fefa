// Whoever adds a waiver to the checker must tell the readers of the guarantees.
#include "tests/game/waivers.h"

#include <fstream>
#include <string>

#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"

namespace sanquan::game {
namespace {

// The text between each "*Limits:*" and the next heading, on one line and without emphasis.
std::string read_limits(const std::string& name) {
    std::ifstream page(path_in_tree("docs/") + name);
    std::string limits;
    bool is_limit = false;
    for (std::string word; page >> word;) {
        is_limit = word == "*Limits:*" || (is_limit && word != "##");
        std::erase(word, '*');
        limits += is_limit ? word + ' ' : "";
    }
    return limits;
}

std::string read_upgrades() {
    std::ifstream page(path_in_tree("docs/reference/compatibility.md"));
    std::string words;
    for (std::string word; page >> word;) {
        words += word + ' ';
    }
    return words;
}

}  // namespace

TEST_CASE("Every waiver is a sentence in the manual", "[game]") {
    const std::string limits =
        read_limits("reference/guarantees.md") + read_limits("reference/safeguards.md");
    const std::string upgrades = read_upgrades();
    for (const auto& [name, ground, sentence] : kWaivers) {
        INFO(name << ": " << sentence);
        const std::string& page = ground == Ground::kUntilVersion3 ? upgrades : limits;
        const bool is_stated = page.find(sentence) != std::string::npos;
        CHECK(is_stated);
    }
}

}  // namespace sanquan::game
