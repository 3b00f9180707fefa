#include "node/reports/journal/row.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace sanquan::journal {
namespace {

struct KindWords {
    std::string_view word;
    std::string_view zh;
};

constexpr auto kKindWords = std::to_array<KindWords>({
#define SANQUAN_ROW_KIND(Name, word, zh) {word, zh},
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
});

}  // namespace

std::string_view word_of(Kind kind) { return kKindWords[static_cast<std::size_t>(kind)].word; }

std::string_view chinese_of(Kind kind) { return kKindWords[static_cast<std::size_t>(kind)].zh; }

std::optional<Kind> kind_named(std::string_view word) {
    const auto* found = std::ranges::find(kKindWords, word, &KindWords::word);
    if (found == kKindWords.end()) {
        return std::nullopt;
    }
    return static_cast<Kind>(found - kKindWords.begin());
}

std::string id_of(const Place& place) {
    return std::to_string(place.height.value) + '.' + std::to_string(place.transaction) + '.' +
           std::to_string(place.operation) + '.' + std::to_string(place.step);
}

std::optional<Place> parse_place(std::string_view id) {
    const char* at = id.data();
    const char* const end = at + id.size();
    const auto take = [&](auto& number) {
        at = std::from_chars(at, end, number).ptr;
        at += at == end ? 0 : 1;
    };
    Place place;
    take(place.height.value);
    take(place.transaction);
    take(place.operation);
    take(place.step);
    return id_of(place) == id ? std::optional(place) : std::nullopt;
}

bool Row::names(std::string_view party) const {
    return party == sender || party == seller || party == buyer ||
           std::ranges::find(others, party) != others.end();
}

const Movement* Row::movement_of(std::string_view party) const {
    const auto found = std::ranges::find(movements, party, &Movement::party);
    return found == movements.end() ? nullptr : &*found;
}

}  // namespace sanquan::journal
