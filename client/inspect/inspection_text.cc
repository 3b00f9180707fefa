#include "client/inspect/inspection_text.h"

#include <algorithm>
#include <map>

#include "client/inspect/scan/rest_search.h"
#include "client/support/error_text.h"
#include "client/support/visible.h"

namespace sanquan::inspect {
namespace {

struct CountedNoun {
    const char* one;
    const char* several;
    const char* chinese;
};

std::string counted_noun(const Language& language, std::uint64_t count, const CountedNoun& noun) {
    return count_text(count) + " " +
           language.say(count == 1 ? noun.one : noun.several, noun.chinese);
}

std::string kinds_text(const Language& language, const Column& column) {
    constexpr std::array<CountedNoun, 4> kNouns = {
        {{"ID number", "ID numbers", "个身份证号"},
         {"mobile number", "mobile numbers", "个手机号"},
         {"bank card", "bank cards", "个银行卡号"},
         {"e-mail address", "e-mail addresses", "个电子邮箱"}}};
    std::string text;
    for (std::size_t i = 0; i < kNouns.size(); ++i) {
        if (column.kinds[i] > 0) {
            text.append(text.empty() ? "" : language.say(", ", "、"))
                .append(counted_noun(language, column.kinds[i], kNouns[i]));
        }
    }
    return text;
}

std::string file_size_text(const Language& language, std::uint64_t bytes) {
    if (bytes < 1000) {
        return counted_noun(language, bytes, {"byte", "bytes", "字节"});
    }
    double size = static_cast<double>(bytes) / 1000;
    std::string_view prefixes = "kMGTPE";
    for (; size >= 999.5; prefixes.remove_prefix(1)) {
        size /= 1000;
    }
    return fmt::format("{:.3g} {}B", size, prefixes.front());
}

std::string gaps_text(std::uint64_t empty, std::uint64_t rows) {
    if (empty == 0 || rows < empty) {
        return count_text(empty);
    }
    const std::uint64_t percent = empty * 100 / rows;
    return fmt::format("{} ({}%)", count_text(empty),
                       percent == 0 ? "<1" : std::to_string(percent));
}

std::string column_type_text(const Language& language, const std::string& type) {
    const std::map<std::string, std::string> chinese = {
        {"any", "未定"},  {"integer", "整数"},      {"number", "数值"}, {"boolean", "是否"},
        {"date", "日期"}, {"datetime", "日期时间"}, {"string", "文本"}};
    return language.chinese && chinese.contains(type) ? chinese.at(type) : visible(type);
}

// Characters from U+3000 on take two columns.
std::size_t cell_width(const std::string& text) {
    std::size_t width = 0;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        width += byte >= 0xe3 ? 2U : byte >> 6U == 2 ? 0U : 1U;
    }
    return width;
}

}  // namespace

std::string count_text(std::uint64_t count) {
    return count < 1000 ? std::to_string(count)
                        : fmt::format("{},{:03}", count_text(count / 1000), count % 1000);
}

std::string summary_text(const Language& language, const Inspection& inspection) {
    if (!inspection.is_inspected()) {
        return language.say("not inspected: {0}", "未检查：{0}",
                            inspection.detail.empty()
                                ? language.say("no table could be read", "未能读出表格")
                                : message_text(language, inspection.detail));
    }
    std::string text = counted_noun(language, inspection.rows, {"row", "rows", "行"});
    if (const std::string repeated = count_text(inspection.repeated_rows); repeated != "0") {
        text += inspection.is_repeated_estimated
                    ? language.say(" (about {0} repeated)", "（约 {0} 行重复）", repeated)
                    : language.say(" ({0} repeated)", "（{0} 行重复）", repeated);
    }
    const auto add = [&](const std::string& part) {
        text.append(language.say(", ", "，")).append(part);
    };
    const bool has_notes =
        !inspection.columns.empty() && inspection.columns.back().name == kNotesColumn;
    // A signed inspection may list none.
    if (const auto width = inspection.columns.size() - (has_notes ? 1 : 0); width > 0) {
        add(counted_noun(language, width, {"column", "columns", "列"}));
    }
    if (!inspection.sheets.empty()) {
        add(counted_noun(language, inspection.sheets.size(), {"table", "tables", "张表"}));
    }
    add(file_size_text(language, inspection.bytes));
    if (inspection.skipped_files > 0) {
        add(counted_noun(
            language, inspection.skipped_files,
            {"file in it not inspected", "files in it not inspected", "个内含文件未检查"}));
    }
    return text;
}

std::string finding_text(const Language& language, const Column& column) {
    const std::string label = visible(column.label());
    const std::string kinds = kinds_text(language, column);
    return column.name == kNotesColumn
               ? language.say("{0}, the text outside the tables, holds {1}",
                              "{0}（表格以外的文字）含有 {1}", label, kinds)
               : language.say("{0} holds {1}", "“{0}”列含有 {1}", label, kinds);
}

std::string unread_text(const Language& language, const Inspection& inspection) {
    if (inspection.skipped_files == 0) {
        return "";
    }
    std::string parts;
    for (const std::string& name : inspection.unread_parts) {
        parts.append(parts.empty() ? "" : language.say(", ", "、"))
            .append(name == kWholeFile ? language.say("the file itself", "文件本身")
                                       : visible(name));
    }
    // A signed inspection has only their number.
    if (parts.empty()) {
        parts = counted_noun(language, inspection.skipped_files, {"part", "parts", "个部分"});
    } else if (inspection.skipped_files > inspection.unread_parts.size()) {
        parts = language.say("{0} and {1} more", "{0}，另有 {1} 个", parts,
                             count_text(inspection.skipped_files - inspection.unread_parts.size()));
    }
    return language.say(
        "Not read in full: {0}. Identifiers of people may be there, so check that by other means.",
        "未能完整读取：{0}。其中可能含有个人标识，请另行核查。", parts);
}

std::string columns_text(const Language& language, const Inspection& inspection) {
    if (inspection.columns.empty()) {
        return "";
    }
    std::vector<std::array<std::string, 5>> rows;
    rows.push_back({language.say("column", "列名"), language.say("type", "类型"),
                    language.say("empty", "空值"), language.say("identifiers", "个人标识"),
                    language.say("description", "说明")});
    for (const Column& column : inspection.columns) {
        rows.push_back({visible(column.label()), column_type_text(language, column.type),
                        gaps_text(column.empty, inspection.rows_of(column)),
                        kinds_text(language, column), visible(column.description)});
    }
    std::vector<std::string> lines(rows.size());
    for (std::size_t k = 0; k < rows[0].size(); ++k) {
        std::size_t width = 0;
        for (std::size_t i = 1; i < rows.size(); ++i) {
            width = std::max(width, cell_width(rows[i][k]));
        }
        for (std::size_t i = 0; width > 0 && i < rows.size(); ++i) {
            lines[i]
                .append("  ")
                .append(rows[i][k])
                .append(std::max(width, cell_width(rows[0][k])) - cell_width(rows[i][k]), ' ');
        }
    }
    std::string text;
    for (const std::string& line : lines) {
        text.append(line, 0, line.find_last_not_of(' ') + 1).append("\n");
    }
    return text;
}

std::string inspection_text(const Language& language, const Inspection& inspection) {
    std::string text =
        summary_text(language, inspection) + "\n" + columns_text(language, inspection);
    if (inspection.identifiers() > 0) {
        text += language.say("Identifiers of people found: {0}.\n", "发现个人标识 {0} 个。\n",
                             count_text(inspection.identifiers()));
    } else if (inspection.is_inspected() && inspection.skipped_files == 0) {
        text += language.say(
            "No identifiers of people were found. That does not mean that the data is anonymous.\n",
            "未发现个人标识，但这不代表数据已匿名化。\n");
    }
    return inspection.skipped_files == 0 ? text : text + unread_text(language, inspection) + "\n";
}

}  // namespace sanquan::inspect
