#include "client/inspect/differences.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>

#include "client/inspect/hidden_names.h"
#include "client/inspect/inspection_text.h"
#include "client/support/visible.h"

namespace sanquan::inspect {
namespace {

// BOUND: a file may have thousands of columns, and a person reads these sentences.
constexpr std::size_t kDifferencesToldMax = 12;

void add_total_differences(const Language& language, const Inspection& stated,
                           const Inspection& counted, std::vector<std::string>& found) {
    if (counted.rows != stated.rows) {
        found.push_back(language.say("The number of rows is {0}, not {1}.",
                                     "行数为 {0}，而非 {1}。", count_text(counted.rows),
                                     count_text(stated.rows)));
    }
    if (counted.bytes != stated.bytes) {
        found.push_back(language.say("The size is {0} bytes, not {1}.",
                                     "大小为 {0} 字节，而非 {1} 字节。", count_text(counted.bytes),
                                     count_text(stated.bytes)));
    }
    // The signer's claim of an estimate does not count, because it would excuse any number.
    if (is_comparable(stated) && !counted.is_repeated_estimated &&
        counted.repeated_rows != stated.repeated_rows) {
        found.push_back(language.say(
            "The number of repeated rows is {0}, not {1}.", "重复行数为 {0}，而非 {1}。",
            count_text(counted.repeated_rows), count_text(stated.repeated_rows)));
    }
}

void add_column_differences(const Language& language, const Column& stated, const Column& counted,
                            std::vector<std::string>& found) {
    const std::string name = visible(stated.label());
    if (counted.identifiers != stated.identifiers) {
        found.push_back(language.say("The number of identifiers in {0} is {1}, not {2}.",
                                     "“{0}”列的个人标识有 {1} 个，而非 {2} 个。", name,
                                     count_text(counted.identifiers),
                                     count_text(stated.identifiers)));
    }
    if (counted.empty != stated.empty) {
        found.push_back(language.say("The number of empty cells in {0} is {1}, not {2}.",
                                     "“{0}”列的空值有 {1} 个，而非 {2} 个。", name,
                                     count_text(counted.empty), count_text(stated.empty)));
    }
    if (counted.type != stated.type && !fits_type(counted.type, stated.type)) {
        found.push_back(language.say("The type of {0} is {1}, not {2}.",
                                     "“{0}”列的类型为 {1}，而非 {2}。", name, counted.type,
                                     visible(stated.type)));
    }
}

}  // namespace

std::string column_names_text(const Language& language, const std::vector<std::string>& names) {
    std::string text;
    for (std::size_t index = 0; index < std::min(names.size(), kDifferencesToldMax); ++index) {
        text.append(index == 0 ? "" : language.say(", ", "、")).append(visible(names[index]));
    }
    return names.size() <= kDifferencesToldMax
               ? text
               : language.say("{0} and others, {1} in all", "{0} 等 {1} 列", text, names.size());
}

bool is_comparable(const Inspection& stated) {
    return stated.is_inspected() && stated.version == kInspectorVersion;
}

bool is_read_alike(const Inspection& stated, const Inspection& counted) {
    return is_comparable(stated) &&
           (stated.layout.dialect != Dialect() || stated.layout.is_new_reading ||
            !counted.layout.is_new_reading);
}

std::vector<std::string> differences(const Language& language, const Inspection& stated,
                                     const Inspection& counted, std::uint64_t omitted_columns) {
    if (!stated.is_inspected()) {
        return {};
    }
    if (!counted.is_inspected()) {
        return {language.say("The file cannot be read as a table.", "该文件无法作为表格读取。")};
    }
    std::vector<std::string> found;
    add_total_differences(language, stated, counted, found);
    std::map<std::string, const Column*> unmatched;
    const Inspection named_alike = with_hidden_names(counted, stated.layout);
    for (const Column& column : named_alike.columns) {
        unmatched[column.label()] = &column;
    }
    std::vector<std::string> missing;
    for (const Column& column : stated.columns) {
        const auto match = unmatched.extract(column.label());
        if (match.empty()) {
            missing.push_back(column.label());
        } else if (is_comparable(stated) && found.size() < kDifferencesToldMax) {
            add_column_differences(language, column, *match.mapped(), found);
        }
    }
    // A signer leaves out columns without identifiers first, so an omission cannot hide any.
    const bool lists_plain_column = std::ranges::any_of(
        stated.columns, [](const Column& column) { return column.identifiers == 0; });
    std::vector<std::string> unnamed;
    for (const auto& [label, column] : unmatched) {
        if (unmatched.size() > omitted_columns ||
            (column->identifiers > 0 && (lists_plain_column || stated.columns.empty()))) {
            unnamed.push_back(label);
        }
    }
    if (!missing.empty()) {
        found.push_back(language.say("The file lacks these columns: {0}.", "文件缺少以下列：{0}。",
                                     column_names_text(language, missing)));
    }
    if (!unnamed.empty()) {
        found.push_back(language.say("The inspection leaves out these columns: {0}.",
                                     "检查结果未列出以下列：{0}。",
                                     column_names_text(language, unnamed)));
    }
    if (unmatched.size() < omitted_columns) {
        found.push_back(language.say("The number of columns is {0}, not {1}.",
                                     "列数为 {0}，而非 {1}。", count_text(counted.columns.size()),
                                     count_text(stated.columns.size() + omitted_columns)));
    }
    return found;
}

// A sample shows one table of a workbook or an archive, so sheets do not count.
SampleFit fit_of_sample(const Inspection& sample, const Inspection& file) {
    SampleFit fit;
    if (!sample.is_inspected() || !file.is_inspected() ||
        std::ranges::none_of(file.columns, has_own_heading)) {
        return fit;
    }
    std::set<std::string> names;
    for (const Column& column : file.columns) {
        names.insert(column.name);
    }
    for (const Column& column : sample.columns) {
        if (!has_own_heading(column)) {
            continue;
        }
        if (names.contains(column.name)) {
            fit.shares_column = true;
        } else {
            fit.missing.push_back(column.name);
        }
    }
    return fit;
}

std::string misfit_text(const Language& language, const SampleFit& fit) {
    return language.say("The file lacks these columns of the sample: {0}.",
                        "文件缺少样例中的以下列：{0}。", column_names_text(language, fit.missing));
}

}  // namespace sanquan::inspect
