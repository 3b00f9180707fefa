// Goal: a Chinese question finds a text as people type it, and finds no other. Method: questions against one title each.
#include "node/index/search_words.h"

#include <algorithm>

#include "tests/support/catch.h"

namespace sanquan::node {
namespace {

bool question_finds(std::string_view question, std::string_view title) {
    const SearchWords words = words_of_question(question).value_or(SearchWords{{}, {0}});
    std::uint64_t found = 0;
    for (const std::string& term : terms_of(title)) {
        for (std::size_t i = 0; i < words.prefixes.size(); ++i) {
            found |= term.starts_with(words.prefixes[i]) ? std::uint64_t{1} << i : 0;
        }
    }
    return std::ranges::all_of(words.needs, [found](auto need) { return (need & found) != 0; });
}

TEST_CASE("Chinese words are found without blanks between them", "[search]") {
    constexpr std::string_view kTitle = "2025年丽江市茶园降雨量";
    for (const char* question :
         {"丽江茶园", "茶园丽江", "丽江的茶园数据", "2025年茶园", "丽江降水量", "降水", "茶"}) {
        CAPTURE(question);
        CHECK(question_finds(question, kTitle));
    }
    for (const char* question :
         {"大理茶园", "丽江果园", "丽江市场", "2024丽江", "数据", "江茶", "降温"}) {
        CAPTURE(question);
        CHECK_FALSE(question_finds(question, kTitle));
    }
    CHECK(question_finds("丽江市茶园", "丽江茶园"));
}

TEST_CASE("synonyms never make a question too long", "[search]") {
    std::string question = "降水";
    for (int number = 1; number < 64; ++number) {
        question += ' ' + std::to_string(number);
    }
    CHECK(question_finds(question, question));
    CHECK_FALSE(words_of_question(question + " 64"));
}

}  // namespace
}  // namespace sanquan::node
