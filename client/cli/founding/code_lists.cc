#include "client/cli/founding/code_lists.h"

#include <fmt/core.h>

#include <algorithm>
#include <tuple>

#include "client/support/read_file.h"
#include "ledger/base/number.h"
#include "ledger/base/text.h"

namespace sanquan::cli {
namespace {

constexpr std::uint32_t kTestCurrencyExponent = 18;  // prices in wei stay exact
constexpr std::size_t kListBytesMax = 1U << 20U;
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

struct CodeList {
    std::string file;
    std::vector<CodeRow> rows;
};

tl::unexpected<Error> refuse(const std::string& file, std::size_t line, const std::string& what) {
    return fail(Code::kBadConfig, fmt::format("{}:{}: {}", file, line, what));
}

// The first line of `rest`, without its end, which goes from `rest` too.
std::string_view take_line(std::string_view& rest) {
    const auto end = std::min(rest.find('\n'), rest.size());
    std::string_view line = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (line.ends_with('\r')) {
        line.remove_suffix(1);
    }
    return line;
}

std::vector<std::string> split(std::string_view line, std::size_t columns) {
    std::vector<std::string> cells;
    for (auto comma = line.find(','); cells.size() + 1 < columns && comma != std::string_view::npos;
         comma = line.find(',')) {
        cells.emplace_back(line.substr(0, comma));
        line.remove_prefix(comma + 1);
    }
    cells.emplace_back(line);
    return cells;
}

Status check_cell(const std::string& cell) {
    if (cell.find('"') != std::string::npos) {
        return fail(Code::kBadText, "remove the quotes; the last column may contain commas");
    }
    return cell.empty() ? Status() : check_name(cell);
}

Result<CodeList> load_list(const std::filesystem::path& folder, const std::string& name,
                           const char* embedded, const std::string& header) {
    CodeList list{(folder / name).string(), {}};
    std::string text = embedded;
    if (!folder.empty()) {
        SANQUAN_TRY_ASSIGN(text, read_whole_file(list.file, kListBytesMax));
    }
    SANQUAN_TRY_ASSIGN(list.rows, parse_code_list(text, header, list.file));
    return list;
}

Status add_currency(const std::string& file, const CodeRow& row, wire::Genesis& genesis) {
    const std::string& code = row.cells[0];
    const std::string& text = row.cells[2];
    if (text.empty() && code != "XTS") {
        return {};
    }
    const auto exponent = text.empty() ? kTestCurrencyExponent : parse_whole<std::uint32_t>(text);
    if (!exponent) {
        return refuse(file, row.line, fmt::format("the exponent of {} is not a number", code));
    }
    auto& currency = *genesis.add_currencies();
    currency.set_code(code);
    currency.set_exponent(*exponent);
    currency.set_name(row.cells[3]);
    return {};
}

}  // namespace

Result<std::vector<CodeRow>> parse_code_list(std::string_view text, const std::string& header,
                                             const std::string& file) {
    if (text.starts_with(kByteOrderMark)) {
        text.remove_prefix(kByteOrderMark.size());
    }
    if (take_line(text) != header) {
        return refuse(file, 1, "the first line must be " + header);
    }
    const auto columns =
        static_cast<std::size_t>(std::count(header.begin(), header.end(), ',')) + 1;
    std::vector<CodeRow> rows;
    for (std::size_t line = 2; !text.empty(); ++line) {
        CodeRow row{split(take_line(text), columns), line};
        if (row.cells.size() != columns || row.cells.front().empty()) {
            return refuse(file, line, "expected " + header);
        }
        for (const std::string& cell : row.cells) {
            if (const Status status = check_cell(cell); !status) {
                return refuse(file, line, to_string(status.error()));
            }
        }
        rows.push_back(std::move(row));
    }
    if (rows.empty()) {
        return refuse(file, 2, "the list is empty");
    }
    const auto code_of = [](const CodeRow& row) -> const std::string& { return row.cells.front(); };
    std::sort(rows.begin(), rows.end(), [&](const CodeRow& left, const CodeRow& right) {
        return std::tie(code_of(left), left.line) < std::tie(code_of(right), right.line);
    });
    const auto twice = std::adjacent_find(
        rows.begin(), rows.end(),
        [&](const CodeRow& left, const CodeRow& right) { return code_of(left) == code_of(right); });
    if (twice != rows.end()) {
        return refuse(file, std::next(twice)->line,
                      fmt::format("{} appears on line {} already", code_of(*twice), twice->line));
    }
    return rows;
}

Status load_code_lists(const std::filesystem::path& folder, wire::Genesis& genesis,
                       RulesVersion rules) {
    SANQUAN_TRY_ASSIGN(const CodeList sectors,
                       load_list(folder, "sectors.csv", kSectorsCsv, "code,kind,name_zh,name_en"));
    for (const CodeRow& row : sectors.rows) {
        auto& sector = *genesis.add_sectors();
        sector.set_code(row.cells[0]);
        sector.set_kind(row.cells[1]);
        sector.mutable_name()->set_zh(row.cells[2]);
        sector.mutable_name()->set_en(row.cells[3]);
    }
    SANQUAN_TRY_ASSIGN(const CodeList regions,
                       load_list(folder, "regions.csv", kRegionsCsv, "code,level,name_zh"));
    for (const CodeRow& row : regions.rows) {
        // The first release signs only a genesis with its own list: provinces, and Yunnan's prefectures.
        if (folder.empty() && rules == kFirstRules && row.cells[1] != "province" &&
            !row.cells[0].starts_with("53")) {
            continue;
        }
        auto& region = *genesis.add_regions();
        region.set_code(row.cells[0]);
        region.set_level(row.cells[1]);
        region.set_name_zh(row.cells[2]);
    }
    SANQUAN_TRY_ASSIGN(
        const CodeList currencies,
        load_list(folder, "currencies.csv", kCurrenciesCsv, "code,numeric,exponent,name_en"));
    for (const CodeRow& row : currencies.rows) {
        SANQUAN_TRY(add_currency(currencies.file, row, genesis));
    }
    return {};
}

}  // namespace sanquan::cli
