// Whoever adds a waiver to the checker must tell the readers of the guarantees.
#include "tests/game/waivers.h"

#include <fstream>
#include <string>

#include "tests/support/catch.h"

namespace sanquan::game {
namespace {

// The text between each "*Limits:*" and the next heading, on one line and without emphasis.
std::string read_limits() {
    std::ifstream page(SANQUAN_SOURCE_DIR "/docs/GUARANTEES.md");
    std::string limits;
    bool is_limit = false;
    for (std::string word; page >> word;) {
        is_limit = word == "*Limits:*" || (is_limit && word != "##");
        std::erase(word, '*');
        limits += is_limit ? word + ' ' : "";
    }
    return limits;
}

}  // namespace

TEST_CASE("Every waiver is a sentence in the limits of the guarantees", "[game]") {
    const std::string limits = read_limits();
    for (const auto& [name, sentence] : kWaivers) {
        INFO(name << ": " << sentence);
        const bool is_stated = limits.find(sentence) != std::string::npos;
        CHECK(is_stated);
    }
}

}  // namespace sanquan::game
