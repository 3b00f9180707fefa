#include "client/inspect/declared_cells.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <charconv>
#include <chrono>
#include <ctime>
#include <utility>

#include "client/inspect/scan/plain_form.h"
#include "client/support/answer.h"

namespace sanquan::inspect {
namespace {

constexpr std::array kWritingMembers = {"format",      "trueValues", "falseValues",
                                        "decimalChar", "groupChar",  "bareNumber"};
constexpr int kFirstYearOfTm = 1900;

CellType declared_type(const boost::json::object& field) {
    for (const CellType type : {CellType::kInteger, CellType::kNumber, CellType::kBoolean,
                                CellType::kDate, CellType::kDateTime}) {
        if (member_text(field, "type") == type_name(type)) {
            return type;
        }
    }
    return CellType::kAny;
}

// Version 2 of Table Schema may give a missing value a label.
std::vector<std::string> declared_values(const boost::json::object& holder, const char* name,
                                         std::vector<std::string> usual = {}) {
    if (!holder.contains(name)) {
        return usual;
    }
    std::vector<std::string> values;
    for (const boost::json::value& value : member_list(holder, name)) {
        if (value.is_string()) {
            values.emplace_back(value.get_string());
        } else if (value.is_object()) {
            values.push_back(member_text(value.get_object(), "value"));
        }
    }
    return values;
}

// The patterns are Python's, which add %f to those of C.
bool fits_time_pattern(const std::string& cell, const std::string& pattern) {
    std::tm time{};
    time.tm_mday = 1;
    const std::size_t fraction = pattern.find("%f");
    const char* rest = strptime(cell.c_str(), pattern.substr(0, fraction).c_str(), &time);
    if (rest != nullptr && fraction != std::string::npos) {
        const std::size_t digits = digits_at(rest, 0);
        rest = digits == 0 ? nullptr
                           : strptime(rest + digits, pattern.substr(fraction + 2).c_str(), &time);
    }
    return rest != nullptr && *rest == '\0' &&
           (std::chrono::year(time.tm_year + kFirstYearOfTm) / (time.tm_mon + 1) / time.tm_mday)
               .ok();
}

void replace_number_mark(std::string& cell, const std::string& mark, std::string_view by) {
    if (mark.empty()) {
        return;
    }
    std::string replaced;
    std::size_t from = 0;
    for (std::size_t at = cell.find(mark); at != std::string::npos; at = cell.find(mark, from)) {
        replaced.append(cell, from, at - from).append(by);
        from = at + mark.size();
    }
    cell = replaced.append(cell, from);
}

}  // namespace

std::string cell_rules(const boost::json::object& schema) {
    boost::json::object rules;
    auto missing = declared_values(schema, "missingValues");
    std::erase_if(missing, [](const std::string& mark) { return type_of(mark) == CellType::kAny; });
    if (!missing.empty()) {
        rules["missingValues"] = boost::json::array(missing.begin(), missing.end());
    }
    boost::json::array fields;
    for (const auto& field : member_objects(schema, "fields")) {
        boost::json::object kept;
        for (const auto& member : field) {
            const std::string_view key = member.key();
            const bool is_usual = member.value() == "any" || member.value() == "default";
            if (key == "name" || key == "type" || key == "missingValues" ||
                (!is_usual && std::ranges::count(kWritingMembers, key) > 0)) {
                kept[key] = member.value();
            }
        }
        if (declared_type(field) != CellType::kAny) {
            fields.emplace_back(std::move(kept));
        }
    }
    if (!fields.empty()) {
        rules["fields"] = std::move(fields);
    }
    return rules.empty() ? "" : boost::json::serialize(rules);
}

DeclaredColumn::DeclaredColumn(const boost::json::object& rules, const std::string& name)
    : missing_(declared_values(rules, "missingValues")) {
    for (const auto& field : member_objects(rules, "fields")) {
        if (member_text(field, "name") != name) {
            continue;
        }
        declared_ = declared_type(field);
        missing_ = declared_values(field, "missingValues", missing_);
        truth_values_ = declared_values(field, "trueValues", {"true", "True", "TRUE", "1"});
        const auto denials =
            declared_values(field, "falseValues", {"false", "False", "FALSE", "0"});
        truth_values_.insert(truth_values_.end(), denials.begin(), denials.end());
        pattern_ = member_text(field, "format");
        decimal_mark_ = member_text(field, "decimalChar");
        group_mark_ = member_text(field, "groupChar");
        is_bare_ = !field.contains("bareNumber") || member_is_true(field, "bareNumber");
        is_strict_ = std::ranges::any_of(kWritingMembers,
                                         [&](const char* key) { return field.contains(key); });
        needs_field_ =
            is_strict_ || field.contains("missingValues") || declared_ == CellType::kBoolean;
        break;
    }
}

void DeclaredColumn::add(std::string_view cell) {
    if (found_ == CellType::kString || cell.empty() || std::ranges::count(missing_, cell) > 0) {
        return;
    }
    CellType type = type_of(cell);
    type = type == CellType::kString ? type_of(plain_form(cell)) : type;
    if (type != CellType::kAny && (is_strict_ || common_type(type, declared_) != declared_)) {
        if (parses(cell)) {
            type = declared_;
            needs_field_ = true;
        } else if (is_strict_) {
            type = CellType::kString;
        }
    }
    found_ = common_type(found_, type);
}

bool DeclaredColumn::parses(std::string_view cell) const {
    if (declared_ == CellType::kBoolean) {
        return std::ranges::count(truth_values_, cell) > 0;
    }
    if (declared_ == CellType::kDate || declared_ == CellType::kDateTime) {
        return fits_time_pattern(std::string(cell), pattern_);
    }
    return declared_ != CellType::kAny && parses_number(std::string(cell));
}

bool DeclaredColumn::parses_number(std::string cell) const {
    if (!is_bare_) {
        cell.erase(cell.find_last_of("0123456789") + 1);
        cell.erase(0, cell.find_first_of("-0123456789"));
    }
    replace_number_mark(cell, group_mark_, "");
    replace_number_mark(cell, decimal_mark_, ".");
    cell.erase(0, cell.starts_with('+') || cell.starts_with('-') ? 1 : 0);
    if (cell.empty() || cell.starts_with('-')) {
        return false;
    }
    double value = 0;
    const char* end = cell.data() + cell.size();
    return declared_ == CellType::kInteger ? digits_at(cell, 0) == cell.size()
                                           : std::from_chars(cell.data(), end, value).ptr == end;
}

}  // namespace sanquan::inspect
