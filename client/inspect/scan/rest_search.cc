#include "client/inspect/scan/rest_search.h"

#include <algorithm>
#include <cstddef>

#include "client/inspect/scan/loose_text.h"
#include "ledger/base/text.h"

namespace sanquan::inspect {
namespace {

// BOUND: the unread parts that are named.
constexpr std::size_t kUnreadNamesMax = 20;

}  // namespace

void RestSearch::add_text(PieceSource utf8) {
    ByteWindow marked(std::move(utf8));
    ByteWindow text(with_joined_runs(marked));
    IdentifierTally tally;
    for (auto piece = take_passage(text); !piece.empty(); piece = take_passage(text)) {
        tally.add(piece, CellType::kString);
    }
    add_tally(tally);
}

void RestSearch::add_binary(ByteWindow& bytes) { add_text(strings_in_binary(bytes)); }

void RestSearch::add_excess(const RestSearch& whole, const RestSearch& counted) {
    for (std::size_t kind = 0; kind < found_.size(); ++kind) {
        found_[kind] += whole.found_[kind] - std::min(whole.found_[kind], counted.found_[kind]);
    }
}

void RestSearch::add_name(std::string_view name) {
    IdentifierTally tally;
    tally.add(name, CellType::kString);
    add_tally(tally);
}

void RestSearch::note_unread(const std::string& name) {
    // Several layers of one file may fail.
    if (std::exchange(last_unread_, name) == name && unread_count_ > 0) {
        return;
    }
    if (++unread_count_ > kUnreadNamesMax) {
        return;
    }
    if (name.size() > kHeadingBytesMax || !check_utf8(name) || holds_identifier(name)) {
        unread_parts_.push_back(fmt::format("#{}", unread_count_));
    } else {
        unread_parts_.emplace_back(name.empty() ? kWholeFile : std::string_view(name));
    }
}

void RestSearch::add_column(const std::string& name) {
    add_name(name);
    columns_.emplace_back(name, IdentifierTally());
}

void RestSearch::add_row(Cells cells) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
        columns_.at(i).second.add(cells[i], type_of(cells[i]));
    }
}

void RestSearch::end_table() {
    for (const auto& [heading, tally] : std::exchange(columns_, {})) {
        add_tally(tally, heading);
    }
    add_tally(std::exchange(margins_, {}));
}

void RestSearch::add_tally(const IdentifierTally& tally, std::string_view heading) {
    const auto counts = tally.counts(heading);
    for (std::size_t kind = 0; kind < found_.size(); ++kind) {
        found_[kind] += counts[kind];
    }
}

}  // namespace sanquan::inspect
