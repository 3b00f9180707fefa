#include "client/import/catalogues/terms.h"

#include <algorithm>

#include "client/import/catalogues/canonical_json.h"

namespace sanquan::imports::forms {
namespace {

bool is_blank(const json::value& value) {
    return value.is_string() ? trim(value.get_string()).empty() : each(value).empty();
}

bool is_language_map(const json::object& object) {
    return std::ranges::all_of(object, [](const auto& member) {
        const std::string_view key = member.key();
        return key.substr(0, key.find_first_of("-_")).size() == 2 ||
               is_among(key, {"@none", "und", "eng", "zho", "yue"});
    });
}

void add_literals(std::vector<Literal>& found, const json::value& value,
                  const std::string& language) {
    if (is_blank(value)) {
        return;
    }
    if (value.is_string()) {
        found.push_back({std::string(value.get_string()), language});
    } else if (value.is_primitive()) {
        found.push_back(
            {value.is_int64() ? std::to_string(value.get_int64()) : canonical_json(value),
             language});
    } else if (value.is_array()) {
        for (const auto& item : value.get_array()) {
            add_literals(found, item, language);
        }
    } else if (is_language_map(value.get_object())) {
        for (const auto& member : value.get_object()) {
            add_literals(found, member.value(), member.key());
        }
    } else {
        add_literals(found,
                     term(value, {"@value", "value", "prefLabel", "title", "name", "legalName",
                                  "label", "fn", "notation", "@id", "url"}),
                     label_of(term(value, {"@language"})));
    }
}

}  // namespace

std::span<const json::value> each(const json::value& value) {
    if (const auto* list = value.if_array()) {
        return {list->data(), list->size()};
    }
    return {&value, value.is_null() ? 0U : 1U};
}

const json::value& term(const json::value& node, Words names) {
    static const json::value kNull;
    if (const auto* object = each(node).empty() ? nullptr : each(node).front().if_object()) {
        for (const std::string_view name : names) {
            if (const auto* value = object->if_contains(name);
                value != nullptr && !is_blank(*value)) {
                return *value;
            }
        }
    }
    return kNull;
}

std::vector<Literal> literals_of(const json::value& value) {
    std::vector<Literal> found;
    add_literals(found, value, "");
    return found;
}

std::string label_of(const json::value& value) {
    const auto found = literals_of(value);
    const auto english = std::ranges::find(found, "en", &Literal::language);
    return found.empty() ? "" : english == found.end() ? found.front().text : english->text;
}

std::string address_of(const json::value& value) {
    const json::value& address = term(value, {"@id", "url"});
    return label_of(address.is_null() ? value : address);
}

}  // namespace sanquan::imports::forms
