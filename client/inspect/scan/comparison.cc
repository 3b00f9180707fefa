#include "client/inspect/scan/comparison.h"

#include <algorithm>
#include <functional>
#include <unordered_map>

#include "client/inspect/scan/table_counts.h"

namespace sanquan::inspect {
namespace {

// BOUND: the search for pairs. The final count reads every row.
constexpr std::size_t kProbeRowsMax = 2'000;
constexpr std::size_t kPartnersMax = 3;
constexpr std::size_t kStartsMax = 5;
// Fewer common rows prove nothing, unless they are a whole table.
constexpr std::size_t kSharedRowsMin = 5;

using RowKeys = std::vector<std::uint64_t>;

struct ColumnPair {
    std::size_t probe = 0;
    std::size_t whole = 0;
    double promise = 0;
};

RowKeys with_column(RowKeys keys, const HashedColumn& column) {
    for (std::size_t row = 0; row < keys.size(); ++row) {
        keys[row] = chain_hash(keys[row], column.cells[row]);
    }
    return keys;
}

// The same values in other rows, which shows how many rows would agree by chance.
HashedColumn shuffled(HashedColumn column, std::size_t seed) {
    for (std::size_t row = 1; row < column.cells.size(); ++row) {
        std::swap(column.cells[row],
                  column.cells[chain_hash(chain_hash(0, seed), row) % (row + 1)]);
    }
    return column;
}

RowKeys distinct_keys(RowKeys keys) {
    std::sort(keys.begin(), keys.end());
    keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
    return keys;
}

// Those of `keys` that `others` holds too, sorted and each once.
RowKeys common_keys(const RowKeys& keys, const RowKeys& others) {
    constexpr std::size_t kSlots = 1U << 16U;
    std::vector<char> may_hold(kSlots);
    for (const std::uint64_t key : keys) {
        may_hold[key % kSlots] = 1;
    }
    const RowKeys sorted = distinct_keys(keys);
    std::vector<char> is_met(sorted.size());
    RowKeys common;
    for (const std::uint64_t key : others) {
        const auto at =
            may_hold[key % kSlots] != 0 ? std::ranges::lower_bound(sorted, key) : sorted.end();
        if (at != sorted.end() && *at == key &&
            std::exchange(is_met[static_cast<std::size_t>(at - sorted.begin())], char{1}) == 0) {
            common.push_back(key);
        }
    }
    return distinct_keys(std::move(common));
}

std::size_t count_found(const RowKeys& keys, const RowKeys& others) {
    const RowKeys common = common_keys(keys, others);
    return static_cast<std::size_t>(std::ranges::count_if(
        keys, [&](std::uint64_t key) { return std::ranges::binary_search(common, key); }));
}

HashedTable make_probe(const HashedTable& table) {
    HashedTable probe{std::min(table.rows, kProbeRowsMax), {}};
    for (const HashedColumn& column : table.columns) {
        probe.columns.push_back({column.name, {}, column.is_line_number});
        for (std::size_t i = 0; i < probe.rows; ++i) {
            const std::size_t row =
                i * table.rows / probe.rows + chain_hash(0, i) % (table.rows / probe.rows);
            probe.columns.back().cells.push_back(column.cells[row]);
        }
    }
    return probe;
}

// The columns that have most values in common come first. Equal headings and few other values help.
std::vector<ColumnPair> candidate_pairs(const HashedTable& probe, const HashedTable& whole) {
    const auto values_of = [](const HashedColumn& column) {
        return distinct_keys({column.cells.begin(), column.cells.end()});
    };
    std::unordered_map<std::uint64_t, std::vector<std::size_t>> holders;
    for (std::size_t p = 0; p < probe.columns.size(); ++p) {
        for (const std::uint64_t value : values_of(probe.columns[p])) {
            holders[value].push_back(p);
        }
    }
    holders.erase(0);
    std::vector<ColumnPair> pairs;
    for (std::size_t w = 0; w < whole.columns.size(); ++w) {
        const RowKeys values = values_of(whole.columns[w]);
        std::vector<double> shared(probe.columns.size());
        for (const std::uint64_t value : values) {
            if (const auto held = holders.find(value); held != holders.end()) {
                std::ranges::for_each(held->second, [&](std::size_t p) { ++shared[p]; });
            }
        }
        for (std::size_t p = 0; p < shared.size(); ++p) {
            const double weight = probe.columns[p].name == whole.columns[w].name ? 2 : 1;
            // Any two tables agree in the numbers of their lines.
            if (shared[p] > 0 &&
                !(probe.columns[p].is_line_number && whole.columns[w].is_line_number)) {
                pairs.push_back(
                    {p, w, shared[p] * (weight + 1 / static_cast<double>(values.size()))});
            }
        }
    }
    std::ranges::stable_sort(pairs, std::greater(), &ColumnPair::promise);
    return pairs;
}

std::size_t data_columns(const HashedTable& table) {
    return static_cast<std::size_t>(
        std::ranges::count(table.columns, false, &HashedColumn::is_line_number));
}

struct Pairing {
    std::vector<ColumnPair> pairs;
    std::size_t rows = 0;  // of the probe
};

// Adds each pair under which the rows that agree so far still agree. The result is empty if chance explains it.
Pairing grow_pairing(const HashedTable& probe, const HashedTable& whole,
                     std::span<const ColumnPair> candidates) {
    Pairing pairing;
    RowKeys probe_keys(probe.rows);
    RowKeys chance_keys(probe.rows);
    RowKeys whole_keys(whole.rows);
    std::size_t by_chance = 0;
    std::size_t same_names = 0;
    std::vector<std::size_t> tries(probe.columns.size());
    std::vector<char> is_taken(whole.columns.size());
    for (const ColumnPair& pair : candidates) {
        if (is_taken[pair.whole] != 0 || tries[pair.probe]++ >= kPartnersMax) {
            continue;
        }
        const HashedColumn& column = probe.columns[pair.probe];
        const HashedColumn mixed = shuffled(column, pair.probe);
        RowKeys wider = with_column(whole_keys, whole.columns[pair.whole]);
        const std::size_t rows = count_found(with_column(probe_keys, column), wider);
        // A right column may lose the rows that agreed by chance, but must then beat chance itself.
        if (rows * 10 < pairing.rows * 9 &&
            ((rows + by_chance) * 10 < pairing.rows * 9 ||
             rows < 2 * count_found(with_column(probe_keys, mixed), wider) + kSharedRowsMin)) {
            continue;
        }
        whole_keys = std::move(wider);
        probe_keys = with_column(std::move(probe_keys), column);
        chance_keys = with_column(std::move(chance_keys), mixed);
        by_chance = count_found(chance_keys, whole_keys);
        same_names += column.name == whole.columns[pair.whole].name ? 1U : 0U;
        tries[pair.probe] = kPartnersMax;
        is_taken[pair.whole] = 1;
        pairing.pairs.push_back(pair);
        pairing.rows = rows;
    }
    const std::size_t narrower = std::min(data_columns(probe), data_columns(whole));
    const std::size_t different = common_keys(probe_keys, whole_keys).size();
    const bool is_contained =
        pairing.rows == probe.rows && same_names >= std::max<std::size_t>(narrower, 1);
    // A list of one column has no rows to shuffle, so it must share many values.
    const bool is_same_list = narrower == 1 && different >= 4 * kSharedRowsMin &&
                              (same_names == 1 || pairing.rows == probe.rows) &&
                              !whole.columns[candidates[0].whole].is_line_number &&
                              !probe.columns[candidates[0].probe].is_line_number;
    const bool is_wide = pairing.pairs.size() * 2 > narrower ||
                         (pairing.pairs.size() >= 3 && different * 2 > pairing.rows);
    // Among many columns of small numbers, the search always finds a few rows that agree.
    const bool is_doubtful =
        same_names * 2 <= pairing.pairs.size() && pairing.rows * 10 < probe.rows * 9;
    const bool beats_chance =
        is_doubtful ? different >= 20 * (by_chance + 1)
                    : different >= kSharedRowsMin && pairing.rows >= 2 * by_chance + kSharedRowsMin;
    return is_contained || is_same_list || (is_wide && beats_chance) ? pairing : Pairing();
}

std::vector<ColumnPair> pair_columns(const HashedTable& shorter, const HashedTable& whole) {
    const HashedTable probe = make_probe(shorter);
    std::vector<ColumnPair> candidates = candidate_pairs(probe, whole);
    const auto cells = [](const Pairing& one) { return one.rows * one.pairs.size(); };
    const std::size_t most = probe.rows * std::min(probe.columns.size(), whole.columns.size());
    Pairing best;
    // The most promising column may be a row number that was given anew, so others start too.
    for (std::size_t start = 0;
         start < std::min(kStartsMax, candidates.size()) && cells(best) < most; ++start) {
        if (Pairing pairing = grow_pairing(probe, whole, candidates);
            cells(pairing) > cells(best)) {
            best = std::move(pairing);
        }
        std::ranges::rotate(candidates, candidates.begin() + 1);
    }
    std::ranges::sort(best.pairs, {}, &ColumnPair::probe);
    return best.pairs;
}

// Returns how many rows are newly marked, since a row may stand in several tables of the other file.
std::uint64_t mark_shared(const RowKeys& keys, const RowKeys& common, std::vector<char>& marks) {
    marks.resize(keys.size());
    std::uint64_t count = 0;
    for (std::size_t row = 0; row < keys.size(); ++row) {
        if (marks[row] == 0 && std::ranges::binary_search(common, keys[row])) {
            marks[row] = 1;
            ++count;
        }
    }
    return count;
}

}  // namespace

Comparison compare(const HashedTables& theirs, const HashedTables& mine) {
    Comparison result;
    result.is_partial = theirs.is_partial() || mine.is_partial();
    std::vector<std::vector<char>> my_marks(mine.tables().size());
    for (const HashedTable& my : mine.tables()) {
        result.my_rows += my.rows;
    }
    for (const HashedTable& their : theirs.tables()) {
        result.their_rows += their.rows;
        std::vector<char> their_marks;
        for (std::size_t m = 0; m < my_marks.size(); ++m) {
            const HashedTable& my = mine.tables()[m];
            const bool is_shorter = their.rows <= my.rows;
            const auto pairs = is_shorter ? pair_columns(their, my) : pair_columns(my, their);
            if (pairs.empty()) {
                continue;
            }
            RowKeys their_keys(their.rows);
            RowKeys my_keys(my.rows);
            for (const ColumnPair& pair : pairs) {
                const HashedColumn& their_column =
                    their.columns[is_shorter ? pair.probe : pair.whole];
                const HashedColumn& my_column = my.columns[is_shorter ? pair.whole : pair.probe];
                their_keys = with_column(std::move(their_keys), their_column);
                my_keys = with_column(std::move(my_keys), my_column);
                if (std::pair names(their_column.name, my_column.name);
                    std::ranges::count(result.columns, names) == 0) {
                    result.columns.push_back(std::move(names));
                }
            }
            const RowKeys common = common_keys(their_keys, my_keys);
            result.their_shared_rows += mark_shared(their_keys, common, their_marks);
            result.my_shared_rows += mark_shared(my_keys, common, my_marks[m]);
        }
    }
    return result;
}

}  // namespace sanquan::inspect
