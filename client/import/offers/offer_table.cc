#include "client/import/offers/offer_table.h"

#include <algorithm>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/offers/quantities.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/sheets/total_cell.h"
#include "client/import/trades/cell_words.h"
#include "client/import/trades/price_column.h"
#include "ledger/base/text.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kQuotedOfferBytesMax = 120;

// Says each sentence once, at its first place, since a table may have thousands of rows.
class OfferSentences {
  public:
    void add(const std::string& place, const std::string& sentence) {
        ++places_.try_emplace(sentence, place, 0).first->second.second;
    }

    void append_to(std::vector<std::string>& lines, const Language& language) const {
        for (const auto& [sentence, places] : places_) {
            const auto& [first, count] = places;
            lines.push_back(count == 1
                                ? language.say("{0}: {1}", "{0}：{1}", first, sentence)
                                : language.say("{0} (and {1} more): {2}", "{0}（另有 {1} 处）：{2}",
                                               first, count - 1, sentence));
        }
    }

  private:
    std::map<std::string, std::pair<std::string, std::size_t>> places_;
};

// Empty for unknown words. Data that is closed to the public can only be shared.
std::string way_in_cell(const SheetCell& cell) {
    const std::string word = simplified_cell(cell.text);
    const std::string access = forms::usual_access(plain_cell(cell.text));
    if (is_one_of(word, "entrust|entrusted|授权运营")) {
        return "entrusted";
    }
    if (access == "NON_PUBLIC" ||
        is_one_of(word, "shared|share|no|否|共享|无条件共享|有条件共享")) {
        return "shared";
    }
    if (access == "RESTRICTED_PUBLIC" ||
        is_one_of(word, "application|on application|on-application|conditional")) {
        return "application";
    }
    return access == "PUBLIC" ? "open" : "";
}

bool is_blank_choice(const SheetCell& cell) {
    const std::string word = simplified_cell(cell.text);
    return says_nothing(word) || is_placeholder(word);
}

class OfferReader {
  public:
    OfferReader(const SheetTable& table, const OfferRules& rules, const Language& language)
        : table_(table),
          rules_(rules),
          language_(language),
          prices_(table, {.currency = {}, .exponent_of = rules.exponent_of, .has_options = false},
                  language) {}

    Result<Offers> read_all() {
        Offers offers;
        for (const std::string& field : table_.guessed) {
            offers.remarks.push_back(language_.say("The column '{0}' is read as {1}.",
                                                   "已将“{0}”列视为 {1}。", heading(field), field));
        }
        for (const SheetRow& row : table_.rows) {
            if (is_no_offer(row)) {
                remarks_.add(place(row), language_.say("skipped as a total, a note or a header",
                                                       "属合计、备注或表头，已跳过"));
                continue;
            }
            if (const std::string why = why_not_provided(row); !why.empty()) {
                remarks_.add(place(row), why);
                if (way_in_cell(table_.cell(row, "way")) == "shared") {
                    offers.closed.push_back(closed_row(row));
                }
                continue;
            }
            SANQUAN_TRY_ASSIGN(offers.rows.emplace_back(), read_row(row));
            review(row, offers.rows.back());
        }
        remarks_.append_to(offers.remarks, language_);
        doubts_.append_to(offers.doubts, language_);
        return offers;
    }

  private:
    [[nodiscard]] bool provides() const { return rules_.kind == OfferKind::kProvision; }

    [[nodiscard]] std::string heading(const std::string& field) const {
        return plain_cell(table_.cell(table_.header, field).text);
    }

    [[nodiscard]] std::string place(const SheetRow& row) const {
        return language_.say("{0}, row {1}", "{0} 第 {1} 行", rules_.name, row.number);
    }

    [[nodiscard]] std::string place(const SheetRow& row, const std::string& field) const {
        const std::string cell = plain_cell(table_.cell(row, field).text);
        return language_.say("{0}, {1} \"{2}\"", "{0}，{1}“{2}”", place(row), heading(field),
                             cell.size() > kQuotedOfferBytesMax ? "…" : cell);
    }

    [[nodiscard]] auto refuse(const std::string& where, Code code, const std::string& why) const {
        return fail(code, language_.say("{0}: {1}; see `sanquan {2} --help`",
                                        "{0}：{1}；见 `sanquan {2} --help`", where, why,
                                        provides() ? "provide" : "sell"));
    }

    // A name with unusual characters is taken as it is if there is such a file.
    [[nodiscard]] std::string file_of(const SheetRow& row) const {
        const std::string name(forms::trim(table_.cell(row, "file").text));
        return !rules_.has_file(name) && rules_.has_file(plain_cell(name)) ? plain_cell(name)
                                                                           : name;
    }

    [[nodiscard]] bool is_no_offer(const SheetRow& row) const {
        const SheetCell& file = table_.cell(row, "file");
        const auto is_label = [](const SheetCell& cell) {
            const std::string text = simplified_cell(cell.text);
            return labels_total(text) || begins_note(text);
        };
        const bool lacks_name =
            !has_letters(simplified_cell(file.text)) || is_placeholder(file.text);
        return file.text == table_.cell(table_.header, "file").text ||
               ((lacks_name ? std::ranges::any_of(row.cells, is_label) : is_label(file)) &&
                !rules_.has_file(file_of(row)));
    }

    // An inventory also lists what the office does not give out, or not yet.
    [[nodiscard]] std::string why_not_provided(const SheetRow& row) const {
        const SheetCell& way = table_.cell(row, "way");
        const bool has_offices =
            !rules_.entrusts &&
            (rules_.has_offices || !is_blank_choice(table_.cell(row, "share-with")));
        if (way_in_cell(way) == "shared" &&
            (!has_offices || is_one_of(simplified_cell(way.text), "不共享|不予共享"))) {
            if (rules_.entrusts) {
                return language_.say(
                    "left out, because it is closed; to entrust it, write entrusted in that cell",
                    "该行不予开放，已跳过；如需授权运营，请在该单元格填写“授权运营”");
            }
            return language_.say(
                "left out, because it is neither opened nor shared with a named office",
                "既不开放，也未指定共享对象，已跳过");
        }
        return provides() && is_blank_choice(table_.cell(row, "file"))
                   ? language_.say("left out, because it names no file", "未填写文件，已跳过")
                   : "";
    }

    [[nodiscard]] ClosedRow closed_row(const SheetRow& row) const {
        ClosedRow closed{place(row), file_of(row), {}};
        for (const char* field : {"title", "title-zh", "asset"}) {
            if (const SheetCell& cell = table_.cell(row, field); !is_blank_choice(cell)) {
                closed.names.push_back(forms::tidy(cell.text, forms::TextKind::kName));
            }
        }
        return closed;
    }

    [[nodiscard]] bool entrusts(const SheetRow& row) const {
        return rules_.entrusts || way_in_cell(table_.cell(row, "way")) == "entrusted";
    }

    // The minimum price and the term are read as those of a sale, but are other options.
    void settle_entrusting(OfferRow& offer) const {
        offer.choices["way"] = "entrusted";
        offer.choices.erase("share-with");
        for (const auto& [field, option] :
             {std::pair{"price", "minimum-price"}, {"term", "entrusted-term"}}) {
            if (const auto cell = offer.choices.extract(field)) {
                offer.choices[option] = cell.mapped();
            }
        }
        const auto share = offer.choices.find("share");
        if (share != offer.choices.end() && !share->second.ends_with('%') &&
            heading("share").find('%') != std::string::npos) {
            share->second += '%';
        }
    }

    // A row keeps only the cells that its way uses.
    void settle_way(const SheetRow& row, OfferRow& offer) {
        if (entrusts(row)) {
            settle_entrusting(offer);
            return;
        }
        if (offer.choices.contains("share-with")) {
            offer.choices.try_emplace("way", "shared");
        }
        const std::string way = way_in_cell(table_.cell(row, "way"));
        if (way == "open" && offer.choices.erase("conditions") > 0) {
            doubts_.add(place(row),
                        language_.say("this row is open to anybody, so its conditions bind nobody",
                                      "该行为无条件开放，所填开放条件不起作用"));
        }
        if (is_one_of(way, "open|application") && offer.choices.erase("share-with") > 0) {
            remarks_.add(
                place(row),
                language_.say("the offices in this row download or apply as everybody does",
                              "该行所列共享对象与其他机构一样，自行下载或申请"));
        }
    }

    Result<OfferRow> read_row(const SheetRow& row) {
        if (row.cells.size() > table_.header.cells.size()) {
            return refuse(
                place(row), Code::kBadEncoding,
                language_.say("the row has more cells than the header; quote values with a comma",
                              "该行的单元格多于表头；含逗号的值须加引号"));
        }
        OfferRow offer{place(row), file_of(row), {}, {}};
        if (offer.file.empty()) {
            return refuse(
                place(row, "file"), Code::kBadRequest,
                language_.say("name a file, or delete the row; units belong in the headings",
                              "请填写文件名，或删除该行；单位请写在表头中"));
        }
        for (const auto& [field, column] : table_.columns) {
            const Status whole = check_cell(row, column, language_);
            const auto value =
                whole ? read_value(row, field) : Result<std::string>(tl::unexpected(whole.error()));
            if (!value) {
                return refuse(place(row, field), value.error().code, value.error().context);
            }
            if (!value->empty()) {
                offer.choices[field] = *value;
                offer.headings[field] = heading(field);
            }
        }
        settle_way(row, offer);
        return offer;
    }

    // Empty if the cell makes no choice.
    Result<std::string> read_value(const SheetRow& row, const std::string& field) {
        const SheetCell& cell = table_.cell(row, field);
        const std::string word = simplified_cell(cell.text);
        if (word.empty() || field == "file" || field == "currency" ||
            (provides() && is_one_of(field, "share|price|term") &&
             (!entrusts(row) || is_blank_choice(cell)))) {
            return "";
        }
        if (field == "way") {
            const std::string way = way_in_cell(cell);
            return way.empty() ? fail(Code::kBadRequest,
                                      language_.say(
                                          "write open, on application, shared, entrusted or closed",
                                          "请填写 无条件开放、有条件开放、授权运营 或 不予开放"))
                               : Result<std::string>(way);
        }
        if (is_one_of(field, "conditions|share-with|terms-of-use")) {
            const bool says_open = field == "conditions" && way_in_cell(cell) == "open";
            return is_blank_choice(cell) || says_open ? "" : std::string(forms::trim(cell.text));
        }
        if (field == "history" && is_one_of(word, "all|全部|none|无|不含|0")) {
            return is_one_of(word, "all|全部") ? "all" : "none";
        }
        // A declaration that is still open must not fall back to the default, which is the laxest.
        if (is_placeholder(word) && !is_one_of(field, "source|level|access")) {
            remarks_.add(place(row, field), language_.say("read as empty", "按未填写处理"));
            return "";
        }
        if (field == "updates" &&
            is_one_of(word, "no|never|static|one-off|否|不更新|一次性|静态|静态数据")) {
            return "";
        }
        if (field == "price") {
            return read_price(row);
        }
        if (field == "term" || field == "history") {
            return read_term(row, field);
        }
        if (field == "uses") {
            SANQUAN_TRY_ASSIGN(const auto count, read_cell_count(cell, heading(field), language_));
            return std::to_string(count);
        }
        if (field.starts_with("title")) {
            return read_title(row, field);
        }
        return field.starts_with("description") || field == "not-personal"
                   ? std::string(forms::trim(cell.text))
                   : plain_cell(cell.text);
    }

    // Spreadsheets wrap and pad titles with characters that the ledger refuses in a name.
    std::string read_title(const SheetRow& row, const std::string& field) {
        std::string title(
            forms::trim(without_words(table_.cell(row, field).text, "\r\n|\n|\t|\u00A0")));
        std::string tidied =
            check_name(title) ? title : forms::tidy(title, forms::TextKind::kWords);
        if (tidied != title) {
            remarks_.add(place(row, field),
                         language_.say("invisible characters are left out", "已去除不可见字符"));
        }
        return tidied;
    }

    Result<std::string> read_price(const SheetRow& row) {
        std::string text = plain_cell(table_.cell(row, "price").text);
        if (text.find(':') == std::string::npos) {
            SANQUAN_TRY_ASSIGN(const RowPrice price, prices_.read(row));
            return price.amount.to_string() + ':' + price.currency;
        }
        if (text.find_first_of(".,") == std::string::npos ||
            prices_.scale_of(table_.columns.at("price")) > 1) {
            doubts_.add(place(row, "price"),
                        language_.say("a price with a colon is read as --price reads it: the "
                                      "column's unit does not count, and 500:CNY is CNY 5.00",
                                      "带冒号的价格按 --price 的写法读取：不采用该列的单位，且 "
                                      "500:CNY 为 5.00 元"));
        }
        return text;
    }

    Result<std::string> read_term(const SheetRow& row, const std::string& field) {
        SANQUAN_TRY_ASSIGN(const CellTerm term,
                           read_cell_term(table_.cell(row, field), heading(field), language_));
        if (term.may_be_minutes) {
            doubts_.add(place(row, field),
                        language_.say("m is read as months; write 6 months or 6 min to be clear",
                                      "m 按“月”读取；请写明 6个月 或 6分钟"));
        }
        if (term.counts_months) {
            remarks_.add(place(row, field), language_.say("read as {0} days", "按 {0} 天计",
                                                          term.length_ms / kTermDayMs));
        }
        if (field == "term" && term.length_ms < kTermDayMs) {
            doubts_.add(place(row, field),
                        language_.say("the licence runs for less than a day", "许可期限不足一天"));
        }
        return term.option_text();
    }

    void review(const SheetRow& row, const OfferRow& offer) {
        const auto uses = offer.choices.find("uses");
        if (uses != offer.choices.end() && !is_one_of(uses->second, "0|1") &&
            offer.choices.contains("price") && names_unit_price(heading_words(heading("price")))) {
            doubts_.add(
                place(row, "price"),
                language_.say("this may be the price of one use, but it would buy all the uses in "
                              "the column {0}; give the price of the whole licence, under the "
                              "heading price",
                              "这可能是每次使用的单价，但买方按此价即可获得“{0}”列的全部次数；"
                              "请填写整份许可的价格，并将列名改为“价格”",
                              heading("uses")));
        }
        if (is_rounded_code(table_.cell(row, "identifier").text)) {
            doubts_.add(place(row, "identifier"), rounded_code_advice(language_));
        }
        if (row.is_hidden && provides()) {
            doubts_.add(place(row), language_.say("this hidden or filtered row is provided too",
                                                  "该行虽被隐藏或筛选掉，仍将提供"));
        } else if (row.is_hidden) {
            remarks_.add(place(row), language_.say("this hidden or filtered row is sold too",
                                                   "该行虽被隐藏或筛选掉，仍将出售"));
        }
    }

    const SheetTable& table_;
    const OfferRules& rules_;
    Language language_;
    PriceColumn prices_;
    OfferSentences remarks_;
    OfferSentences doubts_;
};

}  // namespace

Result<Offers> read_offers(const SheetTable& table, const OfferRules& rules,
                           const Language& language) {
    return OfferReader(table, rules, language).read_all();
}

}  // namespace sanquan::imports
