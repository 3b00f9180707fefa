// Makes the draft of draft.h: walks down each sheet, and tells headers, captions, totals and lines apart.
#include <algorithm>
#include <cstdlib>
#include <optional>
#include <span>
#include <utility>

#include "client/bank/statements/captions.h"
#include "client/bank/statements/cells.h"
#include "client/bank/statements/draft.h"
#include "client/bank/statements/header_search.h"
#include "client/bank/statements/line_reader.h"
#include "client/bank/statements/money_columns.h"

namespace sanquan::bank::statements {
namespace {

using imports::SheetRow;

// BOUND: each new layout looks at all the rows below it.
constexpr std::size_t kLayoutsPerSheetMax = 16;
// BOUND: every sum of a file's amounts fits 64 bits.
constexpr std::int64_t kTurnoverMax = 1'000'000'000'000'000'000;

class SheetScan {
  public:
    SheetScan(const ColumnChoices& choices, const Reading& reading, Guesses& guesses)
        : choices_(choices), reading_(reading), guesses_(guesses) {}

    Status scan(const HeadedSheet& headed, bool is_named) {
        const std::span<const SheetRow> rows = headed.sheet->rows;
        place_.sheet = is_named ? excerpt(headed.sheet->name) : "";
        scope_ = {};
        layouts_ = 0;
        last_day_.clear();
        begin_layout(headed.header.layout, rows.subspan(headed.row + headed.header.height));
        SANQUAN_TRY(walk(rows.first(headed.row), &SheetScan::take_caption));
        place_.row = rows[headed.row].number;
        SANQUAN_TRY(placed(begin_page()));
        return walk(rows.subspan(headed.row + headed.header.height), &SheetScan::take_row);
    }

    Draft take_draft() { return std::move(draft_); }

  private:
    void begin_layout(const Layout& layout, std::span<const SheetRow> rows) {
        headed_layout_ = layout;
        const std::vector<Layout> rivals = rival_layouts(layout, rows);
        const LineReader& reader =
            reader_.emplace(rivals[std::min(reading_.layout, rivals.size() - 1)], rows, reading_);
        guesses_.columns = reader.layout().report();
        guesses_.layouts = std::max(guesses_.layouts, rivals.size());
        guesses_.has_negative_debits = guesses_.has_negative_debits || reader.has_negative_debits();
        guesses_.has_bare_codes = guesses_.has_bare_codes || reader.has_bare_codes();
        if (draft_.statement.columns.used.empty()) {
            draft_.statement.columns = guesses_.columns;
        }
    }

    // A step that reads several rows takes all but the last off `rest_`.
    Status walk(std::span<const SheetRow> rows, Status (SheetScan::*step)(const SheetRow&)) {
        for (rest_ = rows; !rest_.empty(); rest_ = rest_.subspan(1)) {
            place_.row = rest_.front().number;
            SANQUAN_TRY(placed((this->*step)(rest_.front())));
        }
        return {};
    }

    [[nodiscard]] Status placed(const Status& status) const {
        if (status) {
            return {};
        }
        // The table reader's codes would bring advice on typing amounts into commands.
        return fail(Code::kBadRequest, reading_.language.say("{0}: {1}", "{0}：{1}",
                                                             place_of(place_, reading_.language),
                                                             status.error().context));
    }

    [[nodiscard]] tl::unexpected<Error> refuse_unit() const {
        return fail(
            Code::kBadRequest,
            reading_.language.say(
                "the amounts are in another unit, such as 万元 or 分; export the statement in yuan",
                "金额以万元、分等为单位；请导出以元为单位的对账单"));
    }

    Status begin_page() {
        const Layout& layout = reader_->layout();
        for (const Field field : {Field::kAmount, Field::kCredit, Field::kDebit, Field::kBalance}) {
            const std::string heading = layout.text(layout.header(), field);
            if (mentions(imports::upper_cell(heading),
                         {"万", "千", "亿", "分", "000", "THOUSAND", "MILLION", "CENTS", "FEN"})) {
                return refuse_unit();
            }
            if (std::string currency = currency_in(heading); !currency.empty()) {
                scope_.currency = std::move(currency);
            }
        }
        draft_.has_day_balances = draft_.has_day_balances || layout.has(Field::kDayBalance);
        begins_page_ = true;
        return {};
    }

    Status take_header(const Header& header) {
        rest_ = rest_.subspan(header.height - 1);
        // A header right below another is its translation.
        const bool is_translation =
            begins_page_ && header.layout.field_count() <= headed_layout_.field_count();
        if (!is_translation && !header.layout.has_same_columns(headed_layout_)) {
            if (++layouts_ > kLayoutsPerSheetMax) {
                return fail(
                    Code::kBadRequest,
                    reading_.language.say("the sheet has too many different headers; split it",
                                          "工作表中不同的表头过多，请拆分"));
            }
            begin_layout(header.layout, rest_.subspan(1));
        }
        return begin_page();
    }

    Status take_row(const SheetRow& row) {
        const auto day = reader_->day(row);
        const bool is_dated = day && !day->empty();
        // SECURITY: a payer may write 合计 or 期末余额 into a remark.
        if (is_dated && reader_->has_party(row)) {
            return take_line(row, day);
        }
        if (!is_dated && !has_figure(row)) {
            if (const Header header = read_header(rest_, choices_); header.is_complete()) {
                return take_header(header);
            }
        }
        const RowLabel label = label_of(row);
        if (is_dated && (label == RowLabel::kNone || continues_balance(row))) {
            return take_line(row, day);
        }
        const auto balance = reader_->balance(row).value_or(std::nullopt);
        if (balance && (label == RowLabel::kOpening || label == RowLabel::kClosing) &&
            read_caption(row).figures.size() < 2) {
            add_figure(label == RowLabel::kOpening ? Measure::kOpening : Measure::kClosing,
                       *balance);
            return {};
        }
        if (balance && label == RowLabel::kBalance) {
            Entry entry;
            entry.scope = scope_;
            entry.line.balance = *balance;
            entry.line.is_balance_stated = true;
            return add_entry(std::move(entry), is_dated ? *day : last_day_);
        }
        SANQUAN_TRY(take_caption(row));
        const std::string date = reader_->layout().text(row, Field::kDate);
        if (!day && !has_spoken_ && label == RowLabel::kNone && date.starts_with("20") &&
            has_figure(row)) {
            return tl::unexpected(day.error());  // as where a download broke off
        }
        if (has_spoken_ || !reader_->has_amount(row) ||
            (label != RowLabel::kNone && label != RowLabel::kTotal)) {
            return {};
        }
        const bool is_bare = day && !balance && !reader_->has_party(row) &&
                             reader_->layout().text(row, Field::kRemark).empty();
        if (label == RowLabel::kTotal || is_bare) {
            take_total(row);
            return {};
        }
        return take_line(row, day);
    }

    // Whether the row moved the balance by its amount, as no total does.
    [[nodiscard]] bool continues_balance(const SheetRow& row) const {
        const auto entry = reader_->read(row, scope_);
        if (!entry || entry->line.amount == 0 || !entry->line.is_balance_stated ||
            draft_.entries.empty()) {
            return false;
        }
        const StatementLine& above = draft_.entries.back().line;
        return above.is_balance_stated && above.balance + entry->line.amount == entry->line.balance;
    }

    Status take_line(const SheetRow& row, const Result<std::string>& day) {
        SANQUAN_TRY_ASSIGN(Entry entry, reader_->read(row, scope_));
        if (entry.posting == Posting::kPending || entry.posting == Posting::kFailed) {
            return add_entry(std::move(entry), day.value_or(""));
        }
        SANQUAN_TRY(day);
        if (day->empty() && (last_day_.empty() || !entry.line.is_balance_stated)) {
            return fail(
                Code::kBadRequest,
                reading_.language.say("it has an amount but no date; fill in the date, or delete "
                                      "the row if it is no transfer",
                                      "有金额但没有日期；请补上日期，若该行不是交易则将其删除"));
        }
        if (day->empty() && !std::exchange(has_carried_day_, true)) {
            draft_.statement.notes.push_back(reading_.language.say(
                "Lines without a date, such as {0}, take the date above them.",
                "没有日期的明细（如{0}）沿用上一行的日期。", place_of(place_, reading_.language)));
        }
        if (!day->empty()) {
            last_day_ = *day;
        }
        return add_entry(std::move(entry), last_day_);
    }

    Status add_entry(Entry entry, const std::string& day) {
        turnover_ += std::abs(entry.line.amount);
        if (turnover_ > kTurnoverMax) {
            return fail(
                Code::kBadRequest,
                reading_.language.say(
                    "the amounts are too large to add up; name the right column with --columns",
                    "金额合计过大；请用 --columns 指定正确的列"));
        }
        entry.line.day = day;
        entry.line.sheet = place_.sheet;
        entry.line.row = place_.row;
        entry.begins_page = std::exchange(begins_page_, false);
        draft_.entries.push_back(std::move(entry));
        return {};
    }

    void add_figure(Measure measure, std::int64_t value) {
        draft_.figures.push_back(
            {measure, value, place_of(place_, reading_.language), draft_.entries.size(), scope_});
    }

    void take_total(const SheetRow& row) {
        const std::string currency =
            currency_in(value_at(row, 0) + ' ' + reader_->layout().text(row, Field::kCurrency));
        const int side = reader_->stated_side(row);
        const Measure one_side = side > 0 ? Measure::kCredits : Measure::kDebits;
        for (const auto& [field, measure] :
             {std::pair(Field::kCredit, Measure::kCredits),
              std::pair(Field::kDebit, Measure::kDebits),
              std::pair(Field::kAmount, side == 0 ? Measure::kSum : one_side)}) {
            if (const auto value = reader_->money(row, field).value_or(std::nullopt)) {
                add_figure(measure, *value);
                draft_.figures.back().scope.currency =
                    currency.empty() ? scope_.currency : currency;
            }
        }
    }

    Status take_caption(const SheetRow& row) {
        Caption caption = read_caption(row);
        if (caption.has_other_unit) {
            return refuse_unit();
        }
        const bool has_values_below =
            row.cells.size() > 1 && rest_.size() > 1 &&
            std::ranges::none_of(row.cells, has_digit, &imports::SheetCell::text) &&
            has_digit(value_at(rest_[1], 0).substr(0, 1)) &&
            reader_->day(rest_[1]).value_or("").empty();
        if (has_values_below) {
            if (Caption stacked = read_caption(row, &rest_[1]);
                !stacked.figures.empty() || !stacked.scope.account.empty()) {
                caption = std::move(stacked);
                rest_ = rest_.subspan(1);
            }
        }
        apply(caption);
        return {};
    }

    void apply(const Caption& caption) {
        Statement& statement = draft_.statement;
        has_spoken_ = !caption.scope.account.empty() || !caption.days.empty();
        if (!caption.scope.account.empty()) {
            statement.account = scope_.account = caption.scope.account;
        }
        if (!caption.scope.currency.empty()) {
            statement.currency = scope_.currency = caption.scope.currency;
        }
        for (const std::string& day : caption.days) {
            widen_period(statement, day);
        }
        for (const auto& [measure, text] : caption.figures) {
            const bool is_count = measure >= Measure::kCreditCount;
            const WrittenMoney written(text);
            const char own_sign = imports::decimal_sign_of(written.number);
            if (const auto value = written.minor_units(
                    own_sign != 0 || is_count ? own_sign : reader_->decimal_sign(),
                    is_count ? 0 : reading_.options.exponent, {})) {
                add_figure(measure, *value);
                has_spoken_ = true;
            }
        }
    }

    const ColumnChoices& choices_;
    const Reading& reading_;
    Guesses& guesses_;
    Draft draft_;
    Layout headed_layout_;  // as the headings alone give it
    std::optional<LineReader> reader_;
    std::span<const SheetRow> rest_;
    StatementLine place_;
    Scope scope_;
    std::string last_day_;
    std::size_t layouts_ = 0;
    std::int64_t turnover_ = 0;
    bool begins_page_ = false;
    bool has_spoken_ = false;  // the last caption stated something, so its numbers are no amounts
    bool has_carried_day_ = false;
};

}  // namespace

Result<Draft> read_draft(const std::vector<imports::Sheet>& sheets, const Reading& reading,
                         Guesses& guesses) {
    SANQUAN_TRY_ASSIGN(const auto choices,
                       read_column_choices(reading.options.columns, reading.language));
    std::vector<std::string> notes;
    SANQUAN_TRY_ASSIGN(const auto headed, find_headed_sheets(sheets, choices, reading, notes));
    SheetScan scan(choices, reading, guesses);
    for (const HeadedSheet& one : headed) {
        SANQUAN_TRY(scan.scan(one, headed.size() > 1));
    }
    Draft draft = scan.take_draft();
    draft.statement.notes.insert(draft.statement.notes.begin(), notes.begin(), notes.end());
    return draft;
}

}  // namespace sanquan::bank::statements
