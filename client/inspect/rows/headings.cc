#include "client/inspect/rows/headings.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/header_rows.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/sheets/total_cell.h"

namespace sanquan::inspect {
namespace {

// BOUND: the rows above a header, the cells below it that are compared with it, and what is looked at of a cell.
constexpr std::size_t kTopTitlesMax = 100;
constexpr std::size_t kComparedRowsMax = 100;
constexpr std::size_t kComparedColumnsMax = 100;
constexpr std::size_t kJudgedCellBytesMax = 256;
constexpr std::size_t kShortestIdentifierDigits = 11;

bool has_any_of(std::string_view text, std::string_view letters) {
    return text.find_first_of(letters) != std::string_view::npos;
}

bool has_only(std::string_view text, std::string_view letters) {
    return text.find_first_not_of(letters) == std::string_view::npos;
}

// A figure is a date, a time or a range, and a code has digits among letters.
enum class CellLook : std::uint8_t { kWords, kCode, kFigure, kYear, kNumber };

CellLook look_of(std::string_view cell) {
    if (!has_any_of(cell, imports::kCellDigits)) {
        return CellLook::kWords;
    }
    if (cell.size() == 4 && has_only(cell, imports::kCellDigits) && cell >= "1800" &&
        cell <= "2100") {
        return CellLook::kYear;
    }
    if (has_only(cell.substr(cell.starts_with('-') ? 1 : 0), "0123456789.,+%$' ")) {
        return CellLook::kNumber;
    }
    return has_only(cell, "0123456789.,+-/:TZ ") ? CellLook::kFigure : CellLook::kCode;
}

std::string without_figures(std::string cell) {
    std::erase_if(cell, [](char c) { return has_any_of({&c, 1}, "0123456789.,"); });
    return cell;
}

bool is_usual_heading(std::string_view cell) {
    static const auto kWhole = imports::listed_words(
        "city country state province region district county town station company department "
        "shop product item brand sex gender age day month year time price value amount count "
        "key label text note notes comment comments remark remarks message content question answer "
        "source owner author publisher user customer contact tel mobile mail word language "
        "省 市 省份 城市 地区 区县 州市 国家 单位 部门 机构 企业 公司 行业 产品 商品 品种 项目 "
        "指标 "
        "站点 景区 店铺 门店 客户 用户 民族 职业 职务 岗位 学历 手机 留言 评论 问题 答案 身份证 "
        "银行卡");
    static const auto kEndings = imports::listed_words(
        "name id code date type category status title description address phone email url number "
        "名称 姓名 店名 编号 序号 代码 编码 号码 证号 卡号 账号 手机号 日期 时间 年份 类型 类别 "
        "分类 状态 标题 "
        "描述 说明 备注 内容 地址 电话 邮箱 性别 年龄 金额 价格 数量 等级 方式 联系人 负责人");
    std::string words = imports::heading_words(cell.substr(0, cell.find('(')));
    std::ranges::replace_if(words, [](char c) { return c == '_' || c == '.' || c == '-'; }, ' ');
    words = imports::plain_cell(words);
    const std::string last = words.substr(words.rfind(' ') + 1);
    return words.size() <= 24 && (std::ranges::count(kWhole, words) > 0 ||
                                  std::ranges::any_of(kEndings, [&](std::string_view ending) {
                                      return static_cast<unsigned char>(ending.front()) < 0x80
                                                 ? last == ending
                                                 : last.ends_with(ending);
                                  }));
}

bool is_program_name(std::string_view cell) {
    return has_only(cell, "abcdefghijklmnopqrstuvwxyz0123456789_");
}

// Empty for a cell that only says that it has no value.
std::string judged_cell(const HeldRow& row, std::size_t column) {
    const std::string cell =
        column < row.size() ? imports::plain_cell(row[column].substr(0, kJudgedCellBytesMax)) : "";
    const bool is_gap = !has_any_of(cell, imports::kCellDigits) &&
                        (cell == "NA" || cell == "NaN" || cell == "\\N" || cell == "?" ||
                         imports::is_placeholder(cell));
    return is_gap ? "" : cell;
}

std::vector<std::string> values_below(const HeldRow& row, std::span<const HeldRow> below,
                                      std::size_t column) {
    std::vector<std::string> values;
    for (const HeldRow& other : below.first(std::min(below.size(), kComparedRowsMax))) {
        if (std::string value = judged_cell(other, column); !value.empty() && other != row) {
            values.push_back(std::move(value));
        }
    }
    return values;
}

// Such a word stands out among numbers just as a heading does.
bool may_excuse_value(std::string_view cell) {
    static const auto kBeginnings = imports::listed_words(
        "未 无 不 待 缺 拒 暂 unknown untested none missing pending refused absent");
    const std::string words = imports::heading_words(cell);
    return std::ranges::any_of(kBeginnings,
                               [&](std::string_view one) { return words.starts_with(one); });
}

// A hint is what a rare value shows too, such as a small town above a column of cities.
enum class HeadingVote : std::uint8_t { kAgainst, kNone, kHint, kInFavour };

// Whether the cell stands out from the values below it, as a heading does.
HeadingVote heading_vote(const std::string& cell, const std::vector<std::string>& values) {
    const auto most = [&](auto test) {
        return 2 * std::ranges::count_if(values, test) > std::ssize(values);
    };
    const auto most_look = [&](CellLook wanted) {
        return most([&](const std::string& value) { return look_of(value) == wanted; });
    };
    const CellLook look = look_of(cell);
    if (look >= CellLook::kFigure) {
        return look == CellLook::kFigure && most_look(CellLook::kNumber) ? HeadingVote::kInFavour
                                                                         : HeadingVote::kAgainst;
    }
    const std::set<std::string> distinct(values.begin(), values.end());
    const std::string letters = without_figures(cell);
    if (distinct.contains(cell) || (look == CellLook::kCode && most([&](const std::string& value) {
                                        return without_figures(value) == letters;
                                    }))) {
        return HeadingVote::kAgainst;
    }
    const bool has_figures =
        most([](const std::string& value) { return look_of(value) >= CellLook::kFigure; });
    const bool has_codes = look == CellLook::kWords && !has_any_of(cell, "@") && !values.empty() &&
                           std::ranges::all_of(values, [](const std::string& value) {
                               return has_any_of(value, "0123456789@");
                           });
    const bool has_classes = !values.empty() && values.size() >= 10 * distinct.size();
    const auto is_bare_code = [](const std::string& value) {
        return without_figures(value).size() <= sizeof "年月日" || may_identify(value);
    };
    if (has_figures || (has_codes && most(is_bare_code)) ||
        (is_usual_heading(cell) && !most(is_usual_heading))) {
        return HeadingVote::kInFavour;
    }
    return has_codes || has_classes ||
                   (is_program_name(cell) && std::ranges::none_of(values, is_program_name))
               ? HeadingVote::kHint
               : HeadingVote::kNone;
}

// Whether a neighbour continues the cell's number, as in the headings 2015, 2020 or 1, 2, 3.
bool is_in_sequence(const HeldRow& row, std::size_t column) {
    const auto follows = [&](std::size_t left) {
        const auto is_small = [&](std::size_t at) {
            return at < row.size() && !row[at].empty() && row[at].size() <= 6 &&
                   has_only(row[at], imports::kCellDigits);
        };
        if (!is_small(left) || !is_small(left + 1)) {
            return false;
        }
        const int step = std::stoi(row[left + 1]) - std::stoi(row[left]);
        return step == 1 ||
               (look_of(row[left]) == CellLook::kYear && (step == -1 || step == 5 || step == 10));
    };
    return follows(column) || (column > 0 && follows(column - 1));
}

std::size_t filled_cells(const HeldRow& row) {
    return row.size() - static_cast<std::size_t>(std::ranges::count(row, std::string()));
}

// Titles are above the middle, and notes are too few to count.
std::size_t usual_filled_cells(std::span<const HeldRow> rows) {
    std::vector<std::size_t> counts;
    for (const HeldRow& row : rows.subspan(rows.size() / 2)) {
        counts.push_back(filled_cells(row));
    }
    std::ranges::sort(counts);
    return counts[counts.size() * 3 / 4];
}

bool is_title_row(std::span<const HeldRow> rows, std::size_t width) {
    const HeldRow& row = rows.front();
    const std::size_t filled = filled_cells(row);
    const std::string first = judged_cell(row, 0);
    if (rows.size() == 1 || look_of(first) == CellLook::kNumber) {
        return false;
    }
    if (width == 1) {
        return filled == 1 && rows.size() > 2 && !is_usual_heading(first) &&
               is_usual_heading(judged_cell(rows[1], 0)) &&
               look_of(judged_cell(rows[2], 0)) != CellLook::kWords;
    }
    if (filled == 1) {
        return row.size() != 2 || width != 2;  // the column of an index has no heading
    }
    if (look_of(first) < CellLook::kFigure &&
        (first.ends_with(':') || std::ranges::count(row, row.front()) == std::ssize(row))) {
        return true;
    }
    return filled < width &&
           (2 * filled < width || first.starts_with('#') || filled_cells(rows[1]) <= filled ||
            are_headings(rows[1], rows.subspan(2)));
}

TableTop header_at(std::span<const HeldRow> rows) {
    std::vector<imports::SheetRow> layers;
    for (const HeldRow& row : rows.first(std::min<std::size_t>(rows.size(), 3))) {
        if (!layers.empty() && !are_headings(row, rows.subspan(layers.size() + 1))) {
            break;
        }
        layers.emplace_back();
        for (std::size_t i = 0; i < row.size(); ++i) {
            // A workbook repeats a merged cell in each of its rows.
            const bool is_copy =
                layers.size() > 1 && i < rows[0].size() && !row[i].empty() && row[i] == rows[0][i];
            layers.back().cells.push_back({row[i], false, is_copy});
        }
    }
    const imports::JoinedHeader joined = imports::join_header(layers);
    TableTop top{0, joined.height, {}};
    for (const imports::SheetCell& cell : joined.row.cells) {
        top.headings.push_back(cell.text);
    }
    return are_headings(top.headings, rows.subspan(joined.height)) ? top : TableTop{};
}

}  // namespace

bool may_identify(std::string_view text) {
    const std::string plain = imports::plain_cell(text);
    std::size_t digits = 0;
    for (const char c : plain) {
        if ((c >= '0' && c <= '9') || (c == '*' && digits > 0)) {
            if (++digits == kShortestIdentifierDigits) {
                return true;
            }
        } else if (!has_any_of({&c, 1}, " -.()")) {
            digits = 0;
        }
    }
    const std::size_t at = plain.find('@', 1);
    return at != std::string::npos && !has_any_of(plain.substr(at - 1, 1), " .") &&
           has_any_of(plain.substr(at), ".");
}

bool are_headings(const HeldRow& row, std::span<const HeldRow> below) {
    if (std::ranges::any_of(row, [](const std::string& cell) {
            return may_identify(cell.substr(0, kJudgedCellBytesMax));
        })) {
        return false;
    }
    std::size_t in_favour = 0;
    std::size_t against = 0;
    std::size_t hints = 0;
    for (std::size_t column = 0; column < std::min(row.size(), kComparedColumnsMax); ++column) {
        const std::string cell = judged_cell(row, column);
        if (cell.empty()) {
            continue;
        }
        const auto values = values_below(row, below, column);
        const bool is_period = look_of(cell) == CellLook::kYear && !values.empty() &&
                               look_of(values.front()) != CellLook::kYear;
        if (is_in_sequence(row, column)) {
            in_favour += is_period ? 1U : 0U;
        } else if (!is_period) {
            const HeadingVote vote = heading_vote(cell, values);
            in_favour += vote == HeadingVote::kInFavour ? 1U : 0U;
            hints += vote == HeadingVote::kHint ? 1U : 0U;
            against += vote == HeadingVote::kAgainst ? 1U : 0U;
        }
    }
    if (in_favour > 0) {
        return in_favour + hints > 2 * against;
    }
    return against == 0 && 2 * hints > std::min(filled_cells(row), kComparedColumnsMax) &&
           std::ranges::count(below, row) == 0;
}

bool are_sure_headings(const HeldRow& row, std::span<const HeldRow> below) {
    std::set<std::string> outstanding;
    for (std::size_t column = 0; column < std::min(row.size(), kComparedColumnsMax); ++column) {
        const std::string cell = judged_cell(row, column);
        if (!cell.empty() &&
            (is_in_sequence(row, column) ||
             heading_vote(cell, values_below(row, below, column)) == HeadingVote::kInFavour)) {
            outstanding.insert(cell);
        }
    }
    return std::ranges::any_of(outstanding, is_usual_heading) ||
           (std::ranges::none_of(outstanding, may_excuse_value) && are_headings(row, below) &&
            (outstanding.size() > 1 || std::ranges::all_of(row, is_program_name)));
}

bool has_usual_heading(const HeldRow& row) {
    return std::ranges::any_of(
        row, [](const std::string& cell) { return is_usual_heading(judged_cell({cell}, 0)); });
}

TableTop find_table_top(std::span<const HeldRow> rows) {
    const std::size_t width = rows.empty() ? 0 : usual_filled_cells(rows);
    TableTop found;
    for (std::size_t i = 0; i < std::min(rows.size(), kTopTitlesMax); ++i) {
        const bool is_title = is_title_row(rows.subspan(i), width);
        if (is_title && filled_cells(rows[i]) == 1) {
            found.title_rows += found.title_rows == i ? 1U : 0U;
            continue;
        }
        // A narrow row is the header if no better one follows.
        if (TableTop top = header_at(rows.subspan(i)); top.header_rows > 0) {
            found = std::move(top);
            found.title_rows = i;
        }
        if (!is_title || found.header_rows > 1) {
            break;
        }
    }
    return found;
}

bool is_prose(std::span<const HeldRow> rows) {
    std::size_t sentences = 0;
    std::size_t identifying = 0;
    std::size_t even = 0;
    for (const HeldRow& row : rows) {
        sentences += std::ranges::count(row.front(), ' ') >= 3 || row.back().ends_with("。") ||
                             row.back().ends_with('.')
                         ? 1U
                         : 0U;
        identifying += std::ranges::any_of(row, may_identify) ? 1U : 0U;
        even += row.size() > 1 && row.size() == rows[rows.size() / 2].size() ? 1U : 0U;
    }
    return identifying < std::min<std::size_t>(rows.size(), 2) && 3 * even <= 2 * rows.size() &&
           (rows.size() == 1 || 3 * sentences >= rows.size());
}

bool is_table_foot(const HeldRow& row, std::size_t width) {
    const auto first =
        std::ranges::find_if(row, [](const std::string& cell) { return !cell.empty(); });
    const std::string label = imports::simplified_cell(*first);
    // A company may be called Total, but a total has no other words.
    if (imports::labels_total(label)) {
        return std::all_of(first + 1, row.end(), [](const std::string& cell) {
            return cell.empty() || look_of(cell) != CellLook::kWords ||
                   imports::is_placeholder(cell);
        });
    }
    const bool is_remark = look_of(label) < CellLook::kFigure &&
                           (label.ends_with("。") || label.ends_with(" rows)") ||
                            label.starts_with("# ") || label.find(": ") != std::string::npos);
    return filled_cells(row) < width &&
           (imports::begins_note(label) || (row.size() == 1 && is_remark));
}

}  // namespace sanquan::inspect
