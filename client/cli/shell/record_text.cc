#include "client/cli/shell/record_text.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <cstdint>
#include <map>

#include "client/cli/shell/fact_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// A value is interpreted only under one of these names, so what users wrote stays as they wrote it.
constexpr auto kPartyFields = std::to_array<std::string_view>({"accused",
                                                               "appealed_by",
                                                               "appraiser",
                                                               "approvals",
                                                               "approved_by",
                                                               "bidder",
                                                               "bodies",
                                                               "broker",
                                                               "buyer",
                                                               "by",
                                                               "company",
                                                               "conceded_by",
                                                               "consumer",
                                                               "convened_by",
                                                               "cosigners",
                                                               "counterparty",
                                                               "decided_by",
                                                               "declared_by",
                                                               "entered_by",
                                                               "exchange",
                                                               "from",
                                                               "frozen_by",
                                                               "granted_by",
                                                               "grantor",
                                                               "holder",
                                                               "informatisation_authority",
                                                               "lead",
                                                               "majority",
                                                               "member",
                                                               "members",
                                                               "missing_signature_of",
                                                               "notice_by",
                                                               "objector",
                                                               "organisation",
                                                               "organiser",
                                                               "owner",
                                                               "owners",
                                                               "party",
                                                               "payee",
                                                               "payer",
                                                               "platform",
                                                               "proposer",
                                                               "provider",
                                                               "recipient",
                                                               "upheld_by",
                                                               "registered_by",
                                                               "rejections",
                                                               "resolved_by",
                                                               "responsible_officer",
                                                               "reviewer",
                                                               "revised_by",
                                                               "revoked_by",
                                                               "sector_authority",
                                                               "seller",
                                                               "sender",
                                                               "signature_of",
                                                               "signed",
                                                               "signers",
                                                               "submitter",
                                                               "to",
                                                               "winner"});
constexpr auto kWordFields = std::to_array<std::string_view>(
    {"access",        "awaits",    "reviewers",  "action",         "actions",
     "change",        "channel",   "copy_title", "dispute_status", "effective_status",
     "kind",          "level",     "message",    "mode",           "not_needed",
     "on_silence",    "operation", "part",       "profile",        "provider_kind",
     "right",         "role",      "roles",      "security_level", "source_class",
     "sources_level", "stage",     "state",      "status",         "status_before"});
constexpr auto kDurationFields = std::to_array<std::string_view>(
    {"acceptance_ms", "acceptance_ms_max", "added_ms", "anchor_age_ms", "at_most_ms", "delivery_ms",
     "franchise_term_ms", "history_ms", "period_ms", "licence_term_ms", "notice_ms"});

bool is_listed(const auto& fields, std::string_view field) {
    return std::ranges::find(fields, field) != fields.end();
}

std::string scalar_text(const Context& context, std::string_view field, const std::string& text) {
    if (const auto whole = parse_whole<std::uint64_t>(text)) {
        const std::uint64_t number = *whole;
        if (field == "history_ms" && number == UINT64_MAX) {
            return context.say("all earlier editions", "全部历史版次");
        }
        if (field.ends_with("_ms") && number == UINT64_MAX) {
            return context.say("no end yet", "尚无截止时间");
        }
        if (field.ends_with("_ms") || is_listed(kDurationFields, field)) {
            return number == 0                         ? "-"
                   : is_listed(kDurationFields, field) ? duration_text(number, context.chinese)
                                                       : time_text({number}, context.zone);
        }
        if (field.ends_with("basis_points") && number > 0) {
            return text + " (" + decimal_text(text, 2) + "%)";
        }
    }
    if (is_listed(kPartyFields, field)) {
        return context.directory().organisation(text);
    }
    if (field == "when" || field == "needs") {
        return shown_condition(context, text);
    }
    if (field == "asset" || field == "assets") {
        return context.directory().asset(text);
    }
    if (field == "sector" || field == "foreign_sectors") {
        return context.directory().sector(text);
    }
    if (field == "region" || field == "spatial") {
        return context.directory().region(text);
    }
    return is_listed(kWordFields, field) ? word_text(context, text) : visible(text);
}

bool is_pair_of(const json::object& object, std::string_view first, std::string_view second) {
    return object.size() == 2 && object.contains(first) && object.contains(second);
}

std::string operand_text(const Context& context, const json::object& constraint,
                         const std::string& operand) {
    const std::string left = member_text(constraint, "left_operand");
    if (left == "payAmount") {
        return context.directory().money(operand, member_text(constraint, "unit"));
    }
    return left == "dateTime" ? local_time_text(operand, context.zone).value_or(visible(operand))
                              : scalar_text(context, left, operand);
}

// ODRL's names are no English words.
std::string constraint_word(const Context& context, const std::string& name) {
    static const std::map<std::string_view, std::string> kEnglish{
        {"count", "uses"},          {"payAmount", "payment per use"},
        {"spatial", "region"},      {"eq", "is"},
        {"neq", "is not"},          {"gt", "above"},
        {"gteq", "at least"},       {"lt", "below"},
        {"lteq", "at most"},        {"isA", "is a"},
        {"isPartOf", "is part of"}, {"isAnyOf", "is one of"},
        {"isNoneOf", "is none of"}, {"time gt", "after"},
        {"time gteq", "from"},      {"time lt", "before"},
        {"time lteq", "until"},     {"time eq", "at"},
        {"time neq", "not at"}};
    const auto found = kEnglish.find(name);
    return context.chinese || found == kEnglish.end() ? field_label(context, name) : found->second;
}

std::string constraint_line(const Context& context, const json::object& constraint) {
    const std::string left = member_text(constraint, "left_operand");
    const std::string relation = member_text(constraint, "operator");
    std::string text =
        left == "dateTime" && !context.chinese
            ? constraint_word(context, "time " + relation)
            : constraint_word(context, left) + ' ' + constraint_word(context, relation);
    const char* separator = " ";
    for (const auto& operand : member_list(constraint, "right_operand")) {
        text.append(separator).append(
            operand_text(context, constraint, value_text(context, "", operand)));
        separator = ", ";
    }
    return text;
}

bool fits_one_line(const json::value& value) {
    const auto* object = value.if_object();
    return object == nullptr
               ? !value.is_array()
               : is_pair_of(*object, "currency", "amount") || object->contains("left_operand");
}

// An absent end date matters to a reader; the other empty fields do not.
bool says_nothing(std::string_view field, const json::value& value) {
    if (const auto* text = value.if_string()) {
        return text->empty() ||
               (is_listed(kWordFields, field) && text->ends_with("_UNSPECIFIED")) ||
               (*text == "0" && field.ends_with("_ms") && field != "valid_until_ms");
    }
    return (value.is_array() && value.get_array().empty()) ||
           (value.is_object() && value.get_object().empty());
}

// Balances and supplies keep their currency beside the amount, or at the end of their key.
std::string currency_within(const json::object& object, const std::string& outer) {
    const std::string key = member_text(object, "key");
    if (key.starts_with("balance/") || key.starts_with("supply/") || key.starts_with("escrow/")) {
        return key.substr(key.rfind('/') + 1);
    }
    if (object.contains("price")) {  // an order's split is in the currency of its price
        return member_text(object, "price.currency");
    }
    return object.contains("currency") ? member_text(object, "currency") : outer;
}

std::string field_text(const Context& context, std::string_view field, const json::value& value,
                       const std::string& currency) {
    const bool is_amount =
        field == "amount" || (!currency.empty() && (field == "issued" || field == "redeemed" ||
                                                    field == "escrow" || field == "balance"));
    return is_amount && value.is_string()
               ? context.directory().money(std::string(value.get_string()), currency)
               : value_text(context, field, value);
}

std::string object_line(const Context& context, const json::object& object) {
    if (is_pair_of(object, "currency", "amount")) {
        return field_text(context, "amount", object.at("amount"), member_text(object, "currency"));
    }
    if (is_pair_of(object, "zh", "en")) {
        const std::string own = member_text(object, context.say("en", "zh"));
        return visible(own.empty() ? member_text(object, context.say("zh", "en")) : own);
    }
    if (object.contains("left_operand")) {
        return constraint_line(context, object);
    }
    std::string text;
    for (const auto& member : object) {
        if (!says_nothing(member.key(), member.value())) {
            text.append(text.empty() ? "" : "; ")
                .append(field_label(context, member.key()))
                .append(": ");
            text += field_text(context, member.key(), member.value(), currency_within(object, ""));
        }
    }
    return text;
}

// Without its form, a statement's value could be text or money, so both readings are shown.
std::string stated_value(const Context& context, const json::object& stated) {
    const std::string value = member_text(stated, "value");
    std::string text = visible(member_text(stated, "name")) + ": " + visible(value);
    if (const auto gap = value.find(' '); gap != std::string::npos && value.size() == gap + 4 &&
                                          Amount::parse(value.substr(0, gap)) &&
                                          context.directory().exponent(value.substr(gap + 1))) {
        text += context.say(" (in a money field: {0})", "（金额字段中即 {0}）",
                            context.directory().money(value.substr(0, gap), value.substr(gap + 1)));
    }
    return text;
}

std::string record_lines(const Context& context, std::string_view field, const json::value& value,
                         std::size_t indent, const std::string& outer_currency) {
    if (field == "values" && value.is_object() && is_pair_of(value.get_object(), "name", "value")) {
        return std::string(indent, ' ') + stated_value(context, value.get_object()) + '\n';
    }
    if (fits_one_line(value)) {
        return std::string(indent, ' ') + value_text(context, field, value) + '\n';
    }
    std::string text;
    if (const auto* items = value.if_array()) {
        for (const auto& item : *items) {
            if (std::string lines = record_lines(context, field, item, indent + 2, outer_currency);
                !lines.empty()) {
                lines[indent] = '-';
                text += lines;
            }
        }
        return text;
    }
    const std::string currency = currency_within(value.get_object(), outer_currency);
    // A rule's result gives its sentence in both languages.
    const bool hides_english = context.chinese && value.get_object().contains("rule_version");
    for (const auto& member : value.get_object()) {
        if (says_nothing(member.key(), member.value()) || (hides_english && member.key() == "en")) {
            continue;
        }
        text.append(indent, ' ').append(field_label(context, member.key()));
        if (member.key() == "facts" || member.key() == "would_pass") {
            text.append(":\n").append(
                fact_lines(context, value.get_object(), member.key(), indent + 2));
        } else if (fits_one_line(member.value())) {
            text.append(": ")
                .append(field_text(context, member.key(), member.value(), currency))
                .append("\n");
        } else {
            text.append(":\n").append(
                record_lines(context, member.key(), member.value(), indent + 2, currency));
        }
    }
    return text;
}

}  // namespace

std::string value_text(const Context& context, std::string_view field, const json::value& value) {
    if (const auto* object = value.if_object()) {
        return object_line(context, *object);
    }
    if (const auto* items = value.if_array()) {
        std::string text;
        for (const auto& item : *items) {
            text.append(text.empty() ? "" : ", ").append(value_text(context, field, item));
        }
        return text;
    }
    if (value.is_bool()) {
        return word_text(context, value.get_bool() ? "yes" : "no");
    }
    return value.is_null() ? "-"
                           : scalar_text(context, field,
                                         value.is_string() ? std::string(value.get_string())
                                                           : json::serialize(value));
}

std::string record_text(const Context& context, const json::value& record, std::size_t indent) {
    return record_lines(context, "", record, indent, "");
}

}  // namespace sanquan::cli
