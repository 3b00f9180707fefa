#include "client/import/sheets/html_table.h"

#include <libxml/HTMLparser.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/sheet_grid.h"
#include "ledger/base/number.h"

namespace sanquan::imports {
namespace {

// BOUND: HTML's own limits.
constexpr std::size_t kColumnSpanMax = 1'000;
constexpr std::size_t kRowSpanMax = 65'534;

std::string_view html_text(const xmlChar* text) {
    return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

// In upper case and without spaces.
std::string html_attribute(const xmlChar** pairs, std::string_view name) {
    for (; pairs != nullptr && *pairs != nullptr; pairs += 2) {
        if (html_text(pairs[0]) == name) {
            std::string value = upper_cell(html_text(pairs[1]));
            std::erase(value, ' ');
            return value;
        }
    }
    return {};
}

std::size_t html_span(const xmlChar** pairs, std::string_view name, std::size_t span_max) {
    return std::clamp<std::size_t>(
        parse_whole<std::size_t>(html_attribute(pairs, name)).value_or(1), 1, span_max);
}

// Takes the parser's events, so that neither memory nor the stack grows with the page's markup.
class HtmlTables {
  public:
    explicit HtmlTables(const Language& language) : budget_(language), grid_(budget_) {}

    void open(std::string_view tag, const xmlChar** attributes) {
        const bool is_cell = tag == "td" || tag == "th";
        if (tag == "table") {
            open_table();
        } else if (tag == "br" || tag == "p" || tag == "div" || tag == "li" ||
                   (is_cell && inner_tables_ > 0)) {
            separate('\n');
        } else if (tag == "tr" && inner_tables_ == 0) {
            open_row();
            if (html_attribute(attributes, "style").find("DISPLAY:NONE") != std::string::npos) {
                grid_.hide(row_);
            }
        } else if (is_cell) {
            close_cell();
            status_ = status_ ? open_cell(attributes) : status_;
        }
    }

    void close(std::string_view tag) {
        if (inner_tables_ > 0) {
            inner_tables_ -= tag == "table" ? 1U : 0U;
        } else if (tag == "td" || tag == "th" || tag == "tr" || tag == "table") {
            close_cell();
            is_in_row_ = is_in_row_ && (tag == "td" || tag == "th");
        }
    }

    void write(std::string_view text) {
        for (const char c : text) {
            if (static_cast<unsigned char>(c) <= ' ') {
                separate(' ');
            } else if (cell_) {
                *cell_ += c;
            }
        }
    }

    Result<Sheet> take() {
        close_cell();
        SANQUAN_TRY(status_);
        return grid_.take();
    }

  private:
    // A table beside other values is part of its cell's text. Otherwise the outer table only lays out the page.
    void open_table() {
        if (cell_ && has_values_) {
            ++inner_tables_;
            return;
        }
        close_cell();
        covered_until_.clear();
        is_in_row_ = false;
    }

    void open_row() {
        close_cell();
        status_ = status_ ? budget_.spend_cells(1) : status_;
        row_ += status_ ? 1U : 0U;
        next_column_ = 0;
        has_values_ = false;
        is_in_row_ = true;
    }

    Status open_cell(const xmlChar** attributes) {
        if (!is_in_row_) {
            open_row();
        }
        for (; next_column_ < covered_until_.size() && covered_until_[next_column_] >= row_;
             ++next_column_) {
            SANQUAN_TRY(budget_.spend_covered(1));
        }
        const std::size_t width = html_span(attributes, "colspan", kColumnSpanMax);
        const std::size_t bottom = row_ + html_span(attributes, "rowspan", kRowSpanMax) - 1;
        SANQUAN_TRY(budget_.spend_covered(width));
        column_ = next_column_ + 1;
        covered_until_.resize(std::max(covered_until_.size(), next_column_ + width));
        std::fill_n(&covered_until_[next_column_], width, bottom);
        next_column_ += width;
        cell_.emplace();
        return bottom > row_ ? grid_.merge({row_, column_, bottom, next_column_}) : Status();
    }

    void close_cell() {
        std::string text = std::exchange(cell_, std::nullopt).value_or("");
        if (status_ && !plain_cell(text).empty()) {
            has_values_ = true;
            text.erase(text.find_last_not_of(" \n") + 1);
            status_ = grid_.put(row_, column_, {std::move(text)});
        }
    }

    void separate(char blank) {
        if (cell_ && !cell_->empty() && cell_->back() != '\n') {
            cell_->erase(cell_->find_last_not_of(' ') + 1).push_back(blank);
        }
    }

    WorkbookBudget budget_;
    SheetGrid grid_;
    Status status_;
    std::optional<std::string> cell_;
    std::vector<std::size_t> covered_until_;  // for each column, the last row of its latest cell
    std::size_t row_ = 0;
    std::size_t column_ = 0;
    std::size_t next_column_ = 0;  // counted from 0
    std::size_t inner_tables_ = 0;
    bool is_in_row_ = false;
    bool has_values_ = false;
};

HtmlTables& tables_of(void* parser) {
    return *static_cast<HtmlTables*>(static_cast<htmlParserCtxt*>(parser)->_private);
}

htmlSAXHandler table_events() {
    htmlSAXHandler events{};
    events.startElement = [](void* parser, const xmlChar* tag, const xmlChar** attributes) {
        tables_of(parser).open(html_text(tag), attributes);
    };
    events.endElement = [](void* parser, const xmlChar* tag) {
        tables_of(parser).close(html_text(tag));
    };
    events.characters = [](void* parser, const xmlChar* text, int size) {
        tables_of(parser).write(
            {reinterpret_cast<const char*>(text), static_cast<std::size_t>(size)});
    };
    events.ignorableWhitespace = events.characters;
    events.cdataBlock = [](void*, const xmlChar*, int) {
    };  // scripts and styles would otherwise count as text
    return events;
}

std::size_t last_tag(std::string_view page, std::string_view tag) {
    const auto lower = [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    };
    const auto found = std::ranges::find_end(page, tag, {}, lower);
    return found.empty() ? 0 : static_cast<std::size_t>(found.end() - page.begin());
}

}  // namespace

Result<Sheet> read_html_tables(std::string_view page, const Language& language) {
    // The parser closes whatever is open, so a download that ended inside 1250 would give the price 12.
    if (last_tag(page, "<td") > std::max(last_tag(page, "</table"), last_tag(page, "</html"))) {
        return fail(Code::kBadEncoding, language.say("the HTML table is cut off; export it again",
                                                     "HTML 表格不完整，请重新导出"));
    }
    HtmlTables tables(language);
    const std::unique_ptr<htmlParserCtxt, decltype(&htmlFreeParserCtxt)> parser(htmlNewParserCtxt(),
                                                                                htmlFreeParserCtxt);
    const bool is_mail = upper_cell(page.substr(0, 64)).starts_with("MIME-VERSION:");
    if (parser && !is_mail && std::in_range<int>(page.size())) {
        *parser->sax = table_events();
        parser->_private = &tables;
        // The page is decoded already, so the encoding that it declares no longer holds.
        htmlCtxtReadMemory(
            parser.get(), page.data(), static_cast<int>(page.size()), nullptr, "UTF-8",
            HTML_PARSE_NONET + HTML_PARSE_NOERROR + HTML_PARSE_NOWARNING + HTML_PARSE_IGNORE_ENC);
    }
    SANQUAN_TRY_ASSIGN(Sheet sheet, tables.take());
    if (sheet.rows.empty() || parser->disableSAX != 0) {
        return fail(Code::kBadEncoding,
                    language.say("this is XML, a web archive or a page without a readable table; "
                                 "open it in Excel or WPS, and save it as .xlsx",
                                 "该文件是 XML、网页存档或不含可读表格的网页；请用 Excel 或 WPS "
                                 "打开，另存为 .xlsx"));
    }
    return sheet;
}

}  // namespace sanquan::imports
