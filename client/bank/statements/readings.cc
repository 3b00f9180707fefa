// Chooses among the readings of draft.h. The likeliest one holds, unless its balances break and they prove exactly one other.
#include <algorithm>
#include <optional>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"
#include "client/support/visible.h"

namespace sanquan::bank::statements {
namespace {

struct ReadingOutcome {
    Result<Statement> chained;
    Status figures;
    Guesses guesses;

    [[nodiscard]] bool is_accepted() const { return chained && figures; }
};

Status add_typed_opening(Draft& draft, const Reading& reading) {
    const std::string& typed = reading.options.opening;
    if (typed.empty()) {
        return {};
    }
    const auto value = WrittenMoney(typed.substr(0, typed.find(':')))
                           .minor_units('.', reading.options.exponent, reading.language);
    if (!value) {
        return fail(Code::kBadRequest,
                    reading.language.say("--opening takes an amount such as 10000.00",
                                         "--opening 应为金额，如 10000.00"));
    }
    draft.figures.push_back({Measure::kOpening, *value, "--opening", 0, {}});
    return {};
}

Result<Statement> chain_draft(Draft& draft, const Reading& reading) {
    SANQUAN_TRY(narrow_to_account(draft, reading));
    SANQUAN_TRY(add_typed_opening(draft, reading));
    return chain_lines(draft, reading);
}

ReadingOutcome try_reading(const std::vector<imports::Sheet>& sheets, const Reading& reading) {
    ReadingOutcome outcome;
    auto draft = read_draft(sheets, reading, outcome.guesses);
    if (!draft) {
        outcome.chained = tl::unexpected(draft.error());
        return outcome;
    }
    outcome.chained = chain_draft(*draft, reading);
    if (outcome.chained) {
        outcome.figures = check_figures(*draft, *outcome.chained, reading);
    }
    return outcome;
}

ReadingOutcome try_both_signs(const std::vector<imports::Sheet>& sheets, Reading reading) {
    ReadingOutcome likely = try_reading(sheets, reading);
    if (!likely.is_accepted() && likely.guesses.has_negative_debits) {
        reading.doubts_signs = true;
        if (ReadingOutcome other = try_reading(sheets, reading); other.is_accepted()) {
            return other;
        }
    }
    return likely;
}

// SECURITY: a reading must not win because it leaves nothing to check.
bool is_proven(const Statement& statement) {
    return statement.lines.size() > 1 &&
           std::ranges::all_of(statement.lines, &StatementLine::is_balance_stated) &&
           std::ranges::all_of(statement.skipped, [](const SkippedLine& one) {
               return one.cause == SkipCause::kFailed;
           });
}

bool has_same_moves(const Statement& one, const Statement& other) {
    return one.opening == other.opening &&
           std::ranges::equal(one.lines, other.lines, {}, &StatementLine::amount,
                              &StatementLine::amount);
}

std::optional<ReadingOutcome> find_proven_rival(const std::vector<imports::Sheet>& sheets,
                                                Reading reading, const Guesses& guesses) {
    std::optional<ReadingOutcome> proven;
    for (reading.layout = 0; reading.layout < guesses.layouts; ++reading.layout) {
        for (const int side : guesses.has_bare_codes ? std::vector{1, -1} : std::vector{0}) {
            if (reading.layout == 0 && side == 0) {
                continue;
            }
            reading.side_of_code_one = side;
            ReadingOutcome rival = try_both_signs(sheets, reading);
            if (!rival.chained || !is_proven(*rival.chained)) {
                continue;
            }
            if (!proven) {
                proven = std::move(rival);
            } else if (!has_same_moves(*proven->chained, *rival.chained)) {
                return std::nullopt;
            }
        }
    }
    return proven;
}

// Other errors come from asking the ledger.
bool blames_file(const Error& error) {
    return error.code == Code::kBadRequest || error.code == Code::kBalanceJumps;
}

}  // namespace

Error with_columns(Error error, const imports::ColumnReport& columns, const Language& language) {
    for (const std::string& line : imports::column_lines(columns, language)) {
        error.context.append("\n").append(visible(line));
    }
    return error;
}

Result<Statement> choose_reading(const std::vector<imports::Sheet>& sheets,
                                 const Reading& reading) {
    ReadingOutcome best = try_both_signs(sheets, reading);
    // A wrong total does not start the search, because columns without totals would hide the missing line.
    if (!best.chained && blames_file(best.chained.error())) {
        if (auto rival = find_proven_rival(sheets, reading, best.guesses)) {
            best = std::move(*rival);
            best.chained->notes.emplace_back(reading.language.say(
                "The headings allow several readings. The balances add up only in this one.",
                "表头有多种读法，只有按当前读法余额才连续。"));
        }
    }
    if (best.is_accepted()) {
        return std::move(best.chained);
    }
    const Error& error = best.chained ? best.figures.error() : best.chained.error();
    return tl::unexpected(
        blames_file(error) ? with_columns(error, best.guesses.columns, reading.language) : error);
}

}  // namespace sanquan::bank::statements
