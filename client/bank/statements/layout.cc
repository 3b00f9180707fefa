#include "client/bank/statements/layout.h"

#include <algorithm>
#include <map>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/headings.h"
#include "client/bank/statements/marks.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: a longer cell is no heading, and a wider table is no statement.
constexpr std::size_t kWordBytesMax = 160;
constexpr std::size_t kLayoutColumnsMax = 200;

constexpr std::array<std::string_view, kFieldCount> kFieldNames = {
    "date",          "time",       "value_date",  "amount",        "credit",     "debit",
    "direction",     "balance",    "day_balance", "currency",      "name",       "account",
    "bank",          "party",      "payer_name",  "payer_account", "payer_bank", "payee_name",
    "payee_account", "payee_bank", "own_account", "serial",        "status",     "reversal",
    "return",        "type",       "remark"};

}  // namespace

std::string word_key(std::string_view text) {
    const std::string plain = imports::plain_cell(text);
    std::string key = plain.size() > kWordBytesMax ? "" : plain_words(plain);
    for (const std::string_view unit : {"单位:", "人民币", "万元", "美元", "元", "cny", "rmb",
                                        "usd", "【", "】", "、", "¥", "￥", "£", "€"}) {
        erase_word(key, unit);
    }
    const bool is_chinese = !std::ranges::all_of(key, is_ascii);
    std::erase_if(key, [&](char c) { return is_chinese ? is_ascii(c) : c < 'a' || c > 'z'; });
    return key;
}

bool has_figure(const imports::SheetRow& row) {
    return std::ranges::any_of(row.cells, [](const imports::SheetCell& cell) {
        const std::string text = imports::plain_cell(cell.text);
        return has_digit(text) && text.find_first_not_of("0123456789+-.,/: ") == std::string::npos;
    });
}

Result<ColumnChoices> read_column_choices(const std::vector<std::string>& typed,
                                          const Language& language) {
    ColumnChoices choices;
    for (const std::string_view name : kFieldNames) {
        choices.emplace_back().name = name;
    }
    choices.emplace_back().name = "credit_code";
    choices.emplace_back().name = "debit_code";
    // A field may be named several times, as remarks are.
    const ColumnChoices none = choices;
    for (const std::string& one : typed) {
        SANQUAN_TRY_ASSIGN(const auto named, imports::choose_headings(none, {one}, language));
        const auto field = std::ranges::find(named, true, &imports::SheetField::is_chosen);
        imports::SheetField& choice = choices[static_cast<std::size_t>(field - named.begin())];
        choice.is_chosen = true;
        choice.headings.insert(choice.headings.end(), field->headings.begin(),
                               field->headings.end());
    }
    return choices;
}

Layout::Layout(imports::SheetRow header, const ColumnChoices& choices)
    : header_(std::move(header)) {
    header_.cells.resize(std::min(header_.cells.size(), kLayoutColumnsMax));
    take_choices(choices);
    const bool is_amount_chosen = has(Field::kAmount);
    std::multimap<std::size_t, std::pair<std::size_t, std::size_t>> by_rank;
    for (std::size_t column = 0; column < header_.cells.size(); ++column) {
        if (const auto match = match_heading(header_.cells[column].text);
            match && field_at(column).empty()) {
            by_rank.emplace(match->rank, std::pair(static_cast<std::size_t>(match->field), column));
        }
    }
    for (const auto& [rank, use] : by_rank) {
        if (!choices[use.first].is_chosen) {
            columns_.at(use.first).push_back(use.second);
        }
    }
    const auto of = [&](Field field) -> auto& {
        return columns_.at(static_cast<std::size_t>(field));
    };
    if (lacking() == "amount") {  // a lone 收入/支出 holds signed amounts
        const auto says_both = [&](std::size_t column) {
            return mentions(word_key(header_.cells[column].text),
                            {"收入支出", "支出收入", "debitcredit", "creditdebit"});
        };
        if (std::ranges::any_of(of(Field::kDirection), says_both)) {
            of(Field::kAmount).swap(of(Field::kDirection));
        }
    }
    keep_candidates({Field::kAmount, Field::kCredit, Field::kDebit}, choices);
    keep_candidates({Field::kBalance, Field::kDayBalance}, choices);
    take_side_codes(choices);
    const bool has_sides = has(Field::kCredit) && has(Field::kDebit) && !is_amount_chosen;
    if (has_sides) {
        of(Field::kAmount).clear();
    } else if (has(Field::kAmount)) {
        of(Field::kCredit).clear();
        of(Field::kDebit).clear();
    }
    if (has(Field::kBalance)) {
        of(Field::kDayBalance).clear();
    }
    for (const Field field : {Field::kAmount, Field::kCredit, Field::kDebit, Field::kBalance,
                              Field::kDayBalance, Field::kOwnAccount}) {
        of(field).resize(std::min<std::size_t>(of(field).size(), 1));
    }
    // One side alone would hide the other's lines, unless the user says that there is none.
    for (const Field side : {Field::kCredit, Field::kDebit}) {
        const imports::SheetField& choice = choices[static_cast<std::size_t>(side)];
        if (has(Field::kCredit) != has(Field::kDebit) && !has(side) && !choice.is_chosen) {
            unmet_choice_ = choice.name;
        }
    }
}

void Layout::take_choices(const ColumnChoices& choices) {
    for (std::size_t field = 0; field < kFieldCount; ++field) {
        for (const std::string& wanted : choices[field].headings) {
            for (std::size_t column = 0; column < header_.cells.size(); ++column) {
                if (wanted == fmt::format("#{}", column + 1) ||
                    imports::upper_cell(wanted) ==
                        imports::upper_cell(header_.cells[column].text)) {
                    columns_.at(field).push_back(column);
                }
            }
            if (columns_.at(field).empty()) {
                unmet_choice_ = choices[field].name;
            }
        }
    }
}

void Layout::keep_candidates(std::initializer_list<Field> fields, const ColumnChoices& choices) {
    if (std::ranges::all_of(fields, [&](Field field) {
            return choices[static_cast<std::size_t>(field)].headings.empty();
        })) {
        for (const Field field : fields) {
            candidates_.at(static_cast<std::size_t>(field)) = columns(field);
        }
    }
}

void Layout::take_side_codes(const ColumnChoices& choices) {
    side_codes_ = read_legend(text(header_, Field::kDirection));
    for (const auto& [choice, side] : {std::pair(kFieldCount, 1), std::pair(kFieldCount + 1, -1)}) {
        for (const std::string& code : choices[choice].headings) {
            side_codes_[code_key(code)] = side;
            if (!has(Field::kDirection)) {
                unmet_choice_ = "direction";
            }
        }
    }
}

void Layout::replace(std::initializer_list<Field> fields,
                     const std::map<Field, std::size_t>& choice) {
    if (choice.empty()) {
        return;
    }
    for (const Field field : fields) {
        columns_.at(static_cast<std::size_t>(field)).clear();
    }
    for (const auto& [field, column] : choice) {
        columns_.at(static_cast<std::size_t>(field)) = {column};
    }
}

std::string_view Layout::field_at(std::size_t column) const {
    for (std::size_t field = 0; field < kFieldCount; ++field) {
        if (std::ranges::count(columns_.at(field), column) > 0) {
            return kFieldNames.at(field);
        }
    }
    return {};
}

std::size_t Layout::field_count() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(columns_, [](const auto& found) { return !found.empty(); }));
}

std::string Layout::lacking() const {
    if (!has(Field::kDate) && !has(Field::kTime) && !has(Field::kValueDate)) {
        return "date";
    }
    return has(Field::kAmount) || has(Field::kCredit) || has(Field::kDebit) ? unmet_choice_
                                                                            : "amount";
}

imports::ColumnReport Layout::report() const {
    imports::ColumnReport found;
    for (std::size_t column = 0; column < header_.cells.size(); ++column) {
        const std::string heading = excerpt(value_at(header_, column));
        if (const std::string_view field = field_at(column); !field.empty()) {
            found.used.push_back(
                {std::string(field), heading.empty() ? fmt::format("#{}", column + 1) : heading});
        } else if (!heading.empty()) {
            found.unused.push_back(heading);
        }
    }
    return found;
}

std::string Layout::text(const imports::SheetRow& row, Field field) const {
    for (const std::size_t column : columns(field)) {
        if (std::string value = value_at(row, column); !value.empty()) {
            return value;
        }
    }
    return {};
}

}  // namespace sanquan::bank::statements
