#include "client/cli/operations/operation_fields.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <charconv>
#include <limits>

#include "client/cli/operations/operation_file.h"
#include "client/cli/shell/reader.h"
#include "client/lib/transaction_builder.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// "12500:CNY": minor units and currency.
Result<json::value> parse_money(const std::string& text) {
    const auto colon = text.find(':');
    if (colon == std::string::npos) {
        return fail(Code::kBadAmount,
                    "'" + text + "': write MINOR_UNITS:CURRENCY, such as 12500:CNY");
    }
    return json::value(
        json::object{{"amount", text.substr(0, colon)}, {"currency", text.substr(colon + 1)}});
}

// "X-ORG:2500" as {organisation, basis_points}; "TAX:X-ORG:300" with its part.
Result<json::value> parse_share(const client::Profile& profile, const std::string& text) {
    json::object share;
    std::string rest = text;
    const auto last = rest.rfind(':');
    if (last == std::string::npos) {
        return fail(Code::kBadShares,
                    "'" + text + "': write ORG:BASIS_POINTS or PART:ORG:BASIS_POINTS");
    }
    share["basis_points"] = json::value(json::string(rest.substr(last + 1)));
    rest.resize(last);
    if (const auto first = rest.find(':'); first != std::string::npos) {
        share["part"] = rest.substr(0, first);
        rest = rest.substr(first + 1);
    }
    share["organisation"] = profile.organisation_id(rest);
    return json::value(std::move(share));
}

// "count:lteq:5", "purpose:isAnyOf:research,health", "payAmount:lteq:100:CNY"; a time may hold colons.
Result<json::value> parse_constraint(const std::string& text) {
    const auto first = text.find(':');
    const auto second = first == std::string::npos ? first : text.find(':', first + 1);
    if (second == std::string::npos) {
        return fail(Code::kBadRequest, "'" + text +
                                           "': write OPERAND:OPERATOR:VALUE, such as count:lteq:5, "
                                           "purpose:isAnyOf:research,health or "
                                           "payAmount:lteq:100:CNY");
    }
    const std::string operand = text.substr(0, first);
    std::string rest = text.substr(second + 1);
    json::object constraint{{"left_operand", operand},
                            {"operator", text.substr(first + 1, second - first - 1)}};
    if (const auto unit = rest.rfind(':'); operand == "payAmount" && unit != std::string::npos) {
        constraint["unit"] = rest.substr(unit + 1);
        rest.resize(unit);
    }
    json::array values;
    for (std::size_t start = 0; start <= rest.size();) {
        const auto end = std::min(rest.find(',', start), rest.size());
        values.emplace_back(rest.substr(start, end - start));
        start = end + 1;
    }
    constraint["right_operand"] = std::move(values);
    return json::value(std::move(constraint));
}

Result<json::value> parse_value(const client::Profile& profile, FieldKind kind,
                                const std::string& text) {
    switch (kind) {
        case FieldKind::kText:
        case FieldKind::kContent:
        case FieldKind::kTexts:
        case FieldKind::kFlag:
        case FieldKind::kKeys:
        case FieldKind::kOperations:
            return json::value(json::string(text));
        case FieldKind::kOrganisation:
        case FieldKind::kSigners:
            return json::value(json::string(profile.organisation_id(text)));
        case FieldKind::kMoney:
            return parse_money(text);
        case FieldKind::kTime: {
            SANQUAN_TRY_ASSIGN(const auto time, parse_time_ms(text));
            return json::value(json::string(std::to_string(time)));
        }
        case FieldKind::kShares:
            return parse_share(profile, text);
        case FieldKind::kConstraints:
            return parse_constraint(text);
    }
    return fail(Code::kInternal);
}

// Sets `value` at a dotted path ("dataset.title.en").
void set_path(json::object& object, std::string_view path, json::value value) {
    const auto dot = path.find('.');
    if (dot == std::string_view::npos) {
        object[path] = std::move(value);
        return;
    }
    auto& inner = object[path.substr(0, dot)];
    if (!inner.is_object()) {
        inner = json::object();
    }
    set_path(inner.get_object(), path.substr(dot + 1), std::move(value));
}

Result<json::array> parse_values(const client::Profile& profile,
                                 const RegistrationsOf& registrations, const FieldFlag& field,
                                 const std::vector<std::string>& texts) {
    json::array list;
    for (const auto& text : texts) {
        if (field.kind == FieldKind::kKeys) {
            SANQUAN_TRY_ASSIGN(auto keys, registrations(profile.organisation_id(text)));
            list.insert(list.end(), keys.begin(), keys.end());
            continue;
        }
        if (field.kind == FieldKind::kOperations) {
            SANQUAN_TRY_ASSIGN(const std::string document, read_input(text));
            SANQUAN_TRY_ASSIGN(auto operations, read_operations(document));
            list.insert(list.end(), operations.begin(), operations.end());
            continue;
        }
        SANQUAN_TRY_ASSIGN(auto value, parse_value(profile, field.kind, text));
        list.push_back(std::move(value));
    }
    if (field.kind == FieldKind::kSigners) {
        std::sort(list.begin(), list.end(), [](const json::value& a, const json::value& b) {
            return a.get_string() < b.get_string();
        });
    }
    return list;
}

}  // namespace

bool is_list(FieldKind kind) {
    return kind == FieldKind::kTexts || kind == FieldKind::kShares || kind == FieldKind::kKeys ||
           kind == FieldKind::kSigners || kind == FieldKind::kConstraints ||
           kind == FieldKind::kOperations;
}

Result<std::uint64_t> parse_time_ms(const std::string& text) {
    std::uint64_t number = 0;
    const bool relative = text.starts_with('+');
    const char* begin = text.data() + (relative ? 1 : 0);
    const auto [stop, error] = std::from_chars(begin, text.data() + text.size(), number);
    const std::string unit(stop, text.data() + text.size());
    const std::uint64_t factor = unit == "s"   ? 1'000
                                 : unit == "m" ? 60'000
                                 : unit == "h" ? 3'600'000
                                 : unit == "d" ? 86'400'000
                                               : 0;
    if (error != std::errc() || (relative ? factor == 0 : !unit.empty())) {
        return fail(Code::kBadRequest,
                    "'" + text + "': write +90s, +15m, +12h, +30d, or milliseconds since 1970");
    }
    if (!relative) {
        return number;
    }
    const std::uint64_t now = client::now_ms().value;
    if (number > (std::numeric_limits<std::uint64_t>::max() - now) / factor) {
        return fail(Code::kBadRequest, "'" + text + "': too far in the future");
    }
    return now + number * factor;
}

TypedFields no_fields(const OperationCommand& command) {
    TypedFields typed;
    typed.command = &command;
    typed.values.resize(command.fields.size());
    typed.flags.resize(command.fields.size());
    return typed;
}

Result<json::object> build_fields(const client::Profile& profile,
                                  const RegistrationsOf& registrations, const TypedFields& typed) {
    json::object fields;
    for (std::size_t i = 0; i < typed.command->fields.size(); ++i) {
        const FieldFlag& field = typed.command->fields[i];
        if (field.kind == FieldKind::kFlag) {
            if (typed.flags[i] != 0) {
                set_path(fields, field.path, true);
            }
            continue;
        }
        std::vector<std::string> texts = typed.values[i];
        if (texts.empty() && !field.otherwise.empty()) {
            texts.emplace_back(field.otherwise);
        }
        SANQUAN_TRY_ASSIGN(auto list, parse_values(profile, registrations, field, texts));
        if (!list.empty()) {
            set_path(fields, field.path,
                     is_list(field.kind) ? json::value(std::move(list)) : list[0]);
        }
    }
    return fields;
}

}  // namespace sanquan::cli
