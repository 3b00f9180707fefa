#include "client/cli/operations/operation_fields.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "client/cli/operations/document_aliases.h"
#include "client/cli/operations/operation_file.h"
#include "client/cli/shell/input.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "ledger/base/rfc3339.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

Result<json::value> parse_money(const Context& context, const std::string& text) {
    SANQUAN_TRY_ASSIGN(const auto money, context.directory().parse_money(text));
    return json::value(
        json::object{{"amount", money.amount.to_string()}, {"currency", money.currency}});
}

// One right operand as the ledger takes it. What is not understood stays as it is, for the ledger to judge.
Result<std::string> ledger_operand(Context& context, const std::string& operand,
                                   const std::string& relation, const std::string& text) {
    if (operand == "recipient") {
        // A recipient is free text that each use must repeat, so the register is not asked.
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        return profile->organisation_id(text);
    }
    if (operand == "spatial") {
        return context.directory().place_code(text);
    }
    // No single moment equals a whole day, and a bare number such as 20261231 is hardly meant as milliseconds.
    if (operand != "dateTime" || relation == "eq" || relation == "neq" || parse_rfc3339(text) ||
        Amount::parse(text)) {
        return text;
    }
    const auto time = parse_time_ms(
        context, text, relation == "lt" || relation == "gteq" ? DayEdge::kStart : DayEdge::kEnd);
    return time ? rfc3339_text({*time}, context.zone) : text;
}

// "X-ORG:2500" as {organisation, basis_points}; "TAX:X-ORG:300" with its part.
Result<json::value> parse_share(Context& context, const std::string& text) {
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
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, rest));
    share["organisation"] = id;
    return json::value(std::move(share));
}

// "count:lteq:5", "purpose:isAnyOf:research,health", "payAmount:lteq:5.00:CNY"; a time may hold colons.
Result<json::value> parse_constraint(Context& context, const std::string& text) {
    const auto first = text.find(':');
    const auto second = first == std::string::npos ? first : text.find(':', first + 1);
    if (second == std::string::npos) {
        return fail(Code::kBadRequest, "'" + text +
                                           "': write OPERAND:OPERATOR:VALUE, such as count:lteq:5, "
                                           "purpose:isAnyOf:research,health or "
                                           "payAmount:lteq:5.00:CNY");
    }
    const std::string operand = text.substr(0, first);
    std::string rest = text.substr(second + 1);
    const std::string relation = text.substr(first + 1, second - first - 1);
    json::object constraint{{"left_operand", operand}, {"operator", relation}};
    if (operand == "payAmount" && rest.find_first_of("., ") != std::string::npos) {
        SANQUAN_TRY_ASSIGN(const auto money, context.directory().parse_money(rest));
        rest = money.amount.to_string() + ':' + money.currency;
    }
    if (const auto unit = rest.rfind(':'); operand == "payAmount" && unit != std::string::npos) {
        constraint["unit"] = rest.substr(unit + 1);
        rest.resize(unit);
    }
    json::array values;
    for (std::size_t start = 0; start <= rest.size();) {
        const auto end = std::min(rest.find(',', start), rest.size());
        SANQUAN_TRY_ASSIGN(
            const std::string value,
            ledger_operand(context, operand, relation, rest.substr(start, end - start)));
        values.emplace_back(value);
        start = end + 1;
    }
    constraint["right_operand"] = std::move(values);
    return json::value(std::move(constraint));
}

Result<json::value> parse_leg(const Context& context, const std::string& text) {
    std::string rest = text;
    const auto take = [&rest] {
        std::string word = rest.substr(0, rest.find(':'));
        rest.erase(0, word.size() + 1);
        return word;
    };
    const std::string kind = take();
    json::object leg;
    leg["listing"] = take();
    if (kind == "licence" || kind == "license") {
        leg["kind"] = "LICENCE_LEG";
        leg["content"] = rest;
    } else if (kind == "money" && !rest.empty()) {
        leg["kind"] = "MONEY_LEG";
        SANQUAN_TRY_ASSIGN(leg["price"], parse_money(context, rest));
    } else if (kind == "revenue" && !rest.empty()) {
        leg["kind"] = "REVENUE_LEG";
        leg["basis_points"] = rest;
    } else {
        return fail(
            Code::kBadRequest,
            context.say("'{0}': write one of {1}", "'{0}'：请写作 {1}", text,
                        "licence:LISTING, money:LISTING:99.00:CNY, revenue:LISTING:BASIS_POINTS"));
    }
    return json::value(std::move(leg));
}

Result<json::value> parse_value(Context& context, const FieldFlag& field, const std::string& text) {
    const auto as_json = [](const std::string& code) { return json::value(json::string(code)); };
    switch (field.kind) {
        case FieldKind::kText:
        case FieldKind::kContent:
        case FieldKind::kTexts:
        case FieldKind::kFlag:
        case FieldKind::kKeys:
        case FieldKind::kOperations:
            return json::value(json::string(text));
        case FieldKind::kOrganisation:
        case FieldKind::kRegisteredId:
        case FieldKind::kSigners:
            return organisation_named(context, text).map(as_json);
        case FieldKind::kSubject:
            return subject_with_id(text, aliases_of(context)).map(as_json);
        case FieldKind::kSector:
            return context.directory().sector_code(text).map(as_json);
        case FieldKind::kRegion:
            return context.directory().region_code(text).map(as_json);
        case FieldKind::kPlace:
            return as_json(context.directory().place_code(text));
        case FieldKind::kDuration: {
            const auto duration_ms = parse_duration_ms(text);
            return as_json(duration_ms ? std::to_string(*duration_ms) : text);
        }
        case FieldKind::kMoney:
            return parse_money(context, text);
        case FieldKind::kTime: {
            SANQUAN_TRY_ASSIGN(const auto time, parse_time_ms(context, text, day_edge_of(field)));
            return json::value(json::string(std::to_string(time)));
        }
        case FieldKind::kLegs:
            return parse_leg(context, text);
        case FieldKind::kShares:
            return parse_share(context, text);
        case FieldKind::kConstraints:
            return parse_constraint(context, text);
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

Result<json::array> parse_values(Context& context, const client::Profile& profile,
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
            SANQUAN_TRY_ASSIGN(auto operations,
                               read_operations(document).map_error([&](const Error& error) {
                                   return in_file(error, text, document);
                               }));
            const IdOfAlias id_of = aliases_of(context);
            for (json::value& operation : operations) {
                SANQUAN_TRY(replace_aliases(operation, id_of));
            }
            list.insert(list.end(), operations.begin(), operations.end());
            continue;
        }
        SANQUAN_TRY_ASSIGN(auto value, parse_value(context, field, text));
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
           kind == FieldKind::kLegs || kind == FieldKind::kOperations;
}

Result<std::uint64_t> parse_time_ms(Context& context, const std::string& text, DayEdge edge) {
    const auto time = parse_time(text, context.zone, edge, [&] { return context.ledger_time(); });
    if (!time && context.chinese) {
        return fail(
            Code::kBadRequest,
            fmt::format("'{0}' 不是有效时间；请写作 2027-01-31、'2027-01-31 18:00'、+12h 或 +30d",
                        text));
    }
    return time.map([](TimeMs moment) { return moment.value; });
}

DayEdge day_edge_of(const FieldFlag& field) {
    return field.path.ends_with("from_ms") || field.path.ends_with("open_ms") ? DayEdge::kStart
                                                                              : DayEdge::kEnd;
}

TypedFields no_fields(const OperationCommand& command) {
    TypedFields typed;
    typed.command = &command;
    typed.values.resize(command.fields.size());
    typed.flags.resize(command.fields.size());
    return typed;
}

Result<json::object> build_fields(Context& context, const RegistrationsOf& registrations,
                                  const TypedFields& typed) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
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
        SANQUAN_TRY_ASSIGN(auto list, parse_values(context, *profile, registrations, field, texts));
        if (!list.empty()) {
            set_path(fields, field.path,
                     is_list(field.kind) ? json::value(std::move(list)) : list[0]);
        }
    }
    return fields;
}

}  // namespace sanquan::cli
