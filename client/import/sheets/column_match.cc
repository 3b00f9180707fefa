#include "client/import/sheets/column_match.h"

#include <algorithm>
#include <optional>
#include <tuple>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_values.h"
#include "client/import/sheets/heading_parts.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kHeadingCellBytesMax = 256;

std::string heading_key(const std::string& heading) {
    std::string key = upper_cell(heading);
    std::erase_if(
        key, [](char c) { return std::string_view(" _-*:.#").find(c) != std::string_view::npos; });
    return key;
}

std::string without_note(const std::string& heading) {
    return heading.substr(0, heading.find_first_of("([/"));
}

struct HeadedColumn {
    std::string text;  // as plain_cell
    std::string key;
    std::string bare_key;
    HeadingParts parts;
    HeadingParts bare_parts;
    std::optional<std::vector<std::string>> values;
    bool is_taken = false;
};

// The smaller one wins.
struct ColumnGuess {
    bool is_unsure = false;
    bool is_by_values = false;
    bool ignores_note = false;
    std::size_t pattern = 0;
    std::size_t column = 0;
    const SheetField* field = nullptr;

    [[nodiscard]] auto rank() const {
        return std::tuple(is_unsure, is_by_values, pattern, ignores_note, column);
    }
};

class ColumnMatcher {
  public:
    ColumnMatcher(SheetTable& table, TableRules rules) : table_(table), rules_(rules) {
        for (const SheetCell& cell : table.header.cells) {
            if (columns_.size() == kMatchedColumnsMax) {
                break;
            }
            HeadedColumn& column = columns_.emplace_back();
            column.text = cell.text.size() > kHeadingCellBytesMax ? "" : plain_cell(cell.text);
            const std::string own = table.header_rows > 1 ? own_heading(column.text) : column.text;
            column.key = heading_key(own);
            column.bare_key = without_note(column.key);
            column.parts = parts_of(own);
            column.bare_parts =
                own == without_note(own) ? column.parts : parts_of(without_note(own));
        }
    }

    std::vector<std::string> run(const std::vector<SheetField>& fields) {
        for (const SheetField& field : fields) {
            take_named(field);
        }
        std::vector<ColumnGuess> guesses;
        for (const SheetField& field : fields) {
            if (!field.is_chosen && !table_.candidates.contains(field.name)) {
                add_guesses(field, guesses);
            }
        }
        std::ranges::stable_sort(guesses, {}, &ColumnGuess::rank);
        for (const ColumnGuess& guess : guesses) {
            weigh(guess, guesses);
        }
        for (const SheetField& field : fields) {
            if (field.is_required && !field.is_chosen && !is_settled(field)) {
                suggest_by_values(field);
            }
        }
        return ties_;
    }

  private:
    [[nodiscard]] bool is_settled(const SheetField& field) const {
        return table_.columns.contains(field.name) || table_.candidates.contains(field.name);
    }

    const std::vector<std::string>& values_in(std::size_t index) {
        auto& values = columns_[index].values;
        if (!values) {
            values = sample_column(table_.rows, index);
        }
        return *values;
    }

    ValueFit fit(std::size_t index, const SheetField& field) {
        return fit_of_values(values_in(index), patterns_of(field.name).value_kind);
    }

    template <typename Test>
    void add_columns(std::vector<std::size_t>& found, Test is_wanted) const {
        for (std::size_t i = 0; i < columns_.size(); ++i) {
            if (is_wanted(columns_[i]) && std::ranges::count(found, i) == 0) {
                found.push_back(i);
            }
        }
    }

    [[nodiscard]] std::vector<std::size_t> listed_columns(const SheetField& field) const {
        std::vector<std::size_t> found;
        for (const std::string& heading : field.headings) {
            const std::string key = heading_key(heading);
            add_columns(found, [&](const HeadedColumn& one) { return one.key == key; });
            if (found.empty() || !field.is_chosen) {
                add_columns(found, [&](const HeadedColumn& one) { return one.bare_key == key; });
            }
        }
        return found;
    }

    [[nodiscard]] std::vector<std::size_t> chosen_columns(const SheetField& field) const {
        const std::string& choice = field.headings.front();
        std::vector<std::size_t> found;
        add_columns(found, [&](const HeadedColumn& one) { return one.text == choice; });
        for (std::size_t i = 0; i < columns_.size() && found.empty(); ++i) {
            if (const std::string number = "#" + std::to_string(i + 1);
                choice == number || choice == columns_[i].text + number) {
                found.push_back(i);
            }
        }
        return found.empty() ? listed_columns(field) : found;
    }

    void take_named(const SheetField& field) {
        if (field.headings.empty()) {
            return;
        }
        const auto found = field.is_chosen ? chosen_columns(field) : listed_columns(field);
        if (found.size() > 1 && !rules_.prefers_earlier_heading) {
            ties_.push_back(field.name);
            table_.candidates[field.name] = found.front();
        } else if (!found.empty()) {
            table_.columns[field.name] = found.front();
        }
        if (!found.empty()) {
            columns_[found.front()].is_taken = true;
        }
    }

    std::optional<ColumnGuess> guess_for(const SheetField& field, std::size_t index,
                                         const HeadingParts& parts) {
        const auto& patterns = patterns_of(field.name).patterns;
        std::optional<ColumnGuess> best;
        std::optional<ValueFit> values;
        for (std::size_t i = 0; i < patterns.size(); ++i) {
            const HeadingPattern& pattern = patterns[i];
            if (!pattern.fits(parts)) {
                continue;
            }
            values = values ? *values : fit(index, field);
            if (*values < (pattern.needs_values ? ValueFit::kEvident : ValueFit::kPossible)) {
                continue;
            }
            const bool is_unsure =
                pattern.only_suggests || (parts.has_unknown && !pattern.needs_values);
            const bool is_by_values = pattern.needs_values && pattern.wanted.parts.empty();
            const ColumnGuess guess{is_unsure, is_by_values, false, i, index, &field};
            best = best && best->rank() < guess.rank() ? *best : guess;
        }
        return best;
    }

    // A listed heading may be vague, as 单位 is. It gives way only to a column whose values are evidently the field's.
    bool may_overrule(const SheetField& field) {
        return rules_.prefers_earlier_heading && !table_.guessed.contains(field.name) &&
               fit(table_.columns.at(field.name), field) != ValueFit::kEvident;
    }

    void add_guesses(const SheetField& field, std::vector<ColumnGuess>& guesses) {
        const bool has_column = table_.columns.contains(field.name);
        if (has_column && !may_overrule(field)) {
            return;
        }
        for (std::size_t i = 0; i < columns_.size(); ++i) {
            const HeadedColumn& column = columns_[i];
            if (column.is_taken || column.text.starts_with('#')) {
                continue;
            }
            auto guess = guess_for(field, i, column.parts);
            if (column.key != column.bare_key &&
                (!guess || guess->is_unsure || guess->is_by_values)) {
                if (auto bare = guess_for(field, i, column.bare_parts)) {
                    bare->ignores_note = true;
                    guess = bare;
                }
            }
            if (guess &&
                (!has_column || (!guess->is_unsure && !guess->is_by_values && is_better(*guess)))) {
                guesses.push_back(*guess);
            }
        }
    }

    // What may be shared within government says less than a word on openness, even one that is not understood.
    bool is_better(const ColumnGuess& guess) {
        return fit(guess.column, *guess.field) == ValueFit::kEvident &&
               !columns_[guess.column].parts.parts.contains("share");
    }

    void weigh(const ColumnGuess& guess, const std::vector<ColumnGuess>& all) {
        const SheetField& field = *guess.field;
        if (columns_[guess.column].is_taken || table_.guessed.contains(field.name) ||
            table_.candidates.contains(field.name)) {
            return;
        }
        const auto is_rival = [&](const ColumnGuess& other) {
            return other.field == guess.field && other.column != guess.column && !other.is_unsure &&
                   !columns_[other.column].is_taken;
        };
        const bool is_tied = !rules_.prefers_earlier_heading && !field.headings.empty() &&
                             std::ranges::any_of(all, is_rival);
        columns_[guess.column].is_taken = true;
        if (guess.is_unsure || is_tied || field.is_only_suggested) {
            table_.candidates[field.name] = guess.column;
            return;
        }
        if (const auto listed = table_.columns.find(field.name); listed != table_.columns.end()) {
            table_.overruled.insert(*listed);
        }
        table_.columns[field.name] = guess.column;
        table_.guessed.insert(field.name);
    }

    // The column with the field's parts among other words, or otherwise the one whose values fit best and mostly differ.
    void suggest_by_values(const SheetField& field) {
        const FieldPatterns& known = patterns_of(field.name);
        std::tuple best(false, ValueFit::kAgainst, false);
        std::size_t column = 0;
        std::size_t possible = 0;
        for (std::size_t i = 0; i < columns_.size() && !table_.rows.empty(); ++i) {
            const ValueFit values = columns_[i].is_taken ? ValueFit::kAgainst : fit(i, field);
            if (values == ValueFit::kAgainst) {
                continue;
            }
            const auto has_its_parts = [&](const HeadingPattern& pattern) {
                return !pattern.wanted.parts.empty() &&
                       pattern.wanted.parts == columns_[i].parts.parts;
            };
            const std::tuple likeness(std::ranges::any_of(known.patterns, has_its_parts), values,
                                      fit_of_values(values_in(i), "key") != ValueFit::kAgainst);
            column = likeness > best ? i : column;
            best = std::max(best, likeness);
            ++possible;
        }
        // Any of several numbers could be a price, so none of them is suggested.
        if (possible == 1 || std::get<0>(best) || std::get<1>(best) == ValueFit::kEvident ||
            (possible > 1 && known.value_kind == "text")) {
            table_.candidates[field.name] = column;
            columns_[column].is_taken = true;
        }
    }

    SheetTable& table_;
    TableRules rules_;
    std::vector<HeadedColumn> columns_;
    std::vector<std::string> ties_;
};

}  // namespace

std::vector<std::string> match_columns(SheetTable& table, const std::vector<SheetField>& fields,
                                       TableRules rules) {
    for (const SheetField& field : fields) {
        if (field.is_chosen) {
            table.choices[field.name] = field.headings.empty() ? "" : field.headings.front();
        }
    }
    return ColumnMatcher(table, rules).run(fields);
}

}  // namespace sanquan::imports
