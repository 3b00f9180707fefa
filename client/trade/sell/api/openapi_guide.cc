#include "client/trade/sell/api/openapi_guide.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <cmath>
#include <cstddef>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/import/catalogues/text.h"
#include "client/lib/call_headers.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

namespace json = boost::json;

constexpr std::size_t kGuideTextBytesMax = 1'000;
constexpr std::size_t kGuideMeaningBytesMax = 400;
constexpr std::size_t kGuideValueBytesMax = 128;
constexpr std::size_t kGuideChoicesMax = 40;
constexpr std::size_t kGuideParametersMax = 256;
constexpr std::size_t kGuideBodyBytesMax = 2'000;
constexpr std::size_t kGuideBodyValuesMax = 100;
constexpr std::size_t kGuideBodyDepthMax = 4;
constexpr const char* kFormType = "application/x-www-form-urlencoded";

// OpenAPI 3.1 may give a list, such as ["integer", "null"].
std::string type_of_schema(const OpenApiNode& schema) {
    for (const auto* type : schema.items("type")) {
        if (type->is_string() && scalar_text(*type) != "null") {
            return scalar_text(*type);
        }
    }
    return schema.value("properties").is_object() ? "object" : schema.text("type");
}

std::string type_words(const OpenApiNode& schema) {
    const bool is_list = type_of_schema(schema) == "array";
    const OpenApiNode item = is_list ? schema.child("items") : schema;
    std::string words = type_of_schema(item);
    if (words == "string" && !item.text("format").empty()) {
        words = item.text("format");
    }
    words += is_list ? "[]" : "";
    for (const auto& [key, flag, open, closed] :
         {std::array{"minimum", "exclusiveMinimum", ">", "≥"},
          {"maximum", "exclusiveMaximum", "<", "≤"}}) {
        const bool is_number = item.value(flag).is_number();
        if (const std::string bound = item.text(is_number ? flag : key); !bound.empty()) {
            words += fmt::format(" {}{}", is_number || item.is(flag) ? open : closed,
                                 bound.substr(0, bound.size() - (bound.ends_with(".0") ? 2 : 0)));
        }
    }
    return words;
}

const json::value& stated_example(const OpenApiNode& node) {
    if (const auto named = node.members("examples"); !named.empty()) {
        return node.at(named.front()->value()).value("value");
    }
    if (const auto listed = node.items("examples"); !listed.empty()) {
        return *listed.front();
    }
    return node.value(node.value("example").is_null() ? "x-example" : "example");
}

// A value that the schema certainly allows, or null.
const json::value& allowed_value(const OpenApiNode& schema) {
    for (const json::value* value : {&stated_example(schema), &schema.value("default")}) {
        if (!value->is_null()) {
            return *value;
        }
    }
    const auto choices = schema.items("enum");
    return choices.empty() ? schema.value("const") : *choices.front();
}

std::set<std::string> required_fields(const OpenApiNode& schema) {
    std::set<std::string> names;
    for (const auto* name : schema.items("required")) {
        names.insert(scalar_text(*name));
    }
    return names;
}

// What joins the values of a list. It is empty if each value is sent under the name again.
std::string_view list_separator(const OpenApiNode& parameter) {
    const bool is_swagger = !parameter.child("schema").exists();
    const std::string style = parameter.text(is_swagger ? "collectionFormat" : "style");
    const bool is_form =
        !is_swagger && parameter.text("in") == "query" && (style.empty() || style == "form");
    const bool repeats = is_form ? parameter.text("explode") != "false"
                                 : parameter.is("explode") && parameter.text("in") == "query";
    if (repeats || style == "multi" || parameter.text("in").empty()) {
        return "";
    }
    if (style == "spaceDelimited" || style == "ssv" || style == "tsv") {
        return style == "tsv" ? "\t" : " ";
    }
    return style.starts_with("pipe") ? "|" : ",";
}

class GuideWriter {
  public:
    explicit GuideWriter(const Redactor& redactor) : redactor_(redactor) {}

    void add_parameter(seller::RouteParameter shown, const OpenApiNode& node) {
        if (guide_.parameters.size() == kGuideParametersMax || !is_showable(shown.name) ||
            node.is("readOnly")) {
            return;
        }
        const auto contents = node.members("content");
        const OpenApiNode media = contents.empty() ? node : node.at(contents.front()->value());
        const bool is_json = !contents.empty() && contents.front()->key().ends_with("json");
        const std::string_view separator = list_separator(node);
        // Swagger 2 and the fields of a body have no schema apart from themselves.
        const OpenApiNode schema = media.child("schema").exists() ? media.child("schema") : media;
        const OpenApiNode item = schema.child("items").exists() ? schema.child("items") : schema;
        shown.type = redactor_.public_text(type_words(schema), kGuideValueBytesMax);
        shown.description = redactor_.public_text(
            (node.text("description").empty() ? schema : node).text("description"),
            kGuideMeaningBytesMax);
        if (!names_a_secret(shown.name) && schema.text("format") != "password") {
            shown.usual = value_text(schema.value("default"));
            for (const json::value* example :
                 {&stated_example(node), &stated_example(media), &stated_example(schema),
                  shown.is_required ? &allowed_value(item) : &stated_example(item)}) {
                if (shown.example.empty()) {
                    shown.example = is_json ? json_text(*example) : list_text(*example, separator);
                }
            }
            for (const auto* choice : item.items("enum")) {
                shown.values.push_back(value_text(*choice));
            }
            std::erase(shown.values, "");
            if (shown.values.size() > kGuideChoicesMax) {
                shown.values.resize(kGuideChoicesMax);
                shown.values.emplace_back("…");
            }
        }
        guide_.parameter(shown.name, shown.place) = shown;
    }

    void add_body(const std::string& type, const OpenApiNode& content) {
        guide_.body_type = type != "*/*" && is_showable(type) ? type : "application/json";
        const OpenApiNode schema = content.child("schema");
        const auto required = required_fields(schema);
        for (const auto* field : schema.members("properties")) {
            const std::string name(field->key());
            add_parameter({name, "body", required.contains(name)}, schema.at(field->value()));
        }
        std::string example;
        if (guide_.body_type.find("json") != std::string::npos) {
            const json::value& stated = stated_example(content);
            example = stated.is_null() ? json_for(schema, 0) : json_of(stated);
        } else if (guide_.body_type == kFormType) {
            seller::RouteGuide form = guide_;
            for (seller::RouteParameter& field : form.parameters) {
                field.place = field.place == "body" ? "query" : "";
            }
            example = form.example_query().erase(0, 1);
        }
        guide_.body_example =
            values_ <= kGuideBodyValuesMax && check_name(example, kGuideBodyBytesMax) ? example
                                                                                      : "";
    }

    [[nodiscard]] const seller::RouteGuide& guide() const { return guide_; }

  private:
    [[nodiscard]] bool is_showable(std::string_view value) const {
        return check_name(value, kGuideValueBytesMax) && !redactor_.would_redact(value);
    }

    [[nodiscard]] std::string value_text(const json::value& value) const {
        const std::string written = scalar_text(value);
        // Beyond 64 bits, the JSON parser has rounded the written digits away.
        const bool is_rounded = value.is_double() && std::abs(value.get_double()) >= 0x1p63;
        return is_showable(written) && !is_rounded ? written : "";
    }

    [[nodiscard]] std::string list_text(const json::value& value,
                                        std::string_view separator) const {
        if (!value.is_array()) {
            return value_text(value);
        }
        std::vector<std::string> parts;
        for (const json::value& item :
             value.get_array() | std::views::take(separator.empty() ? 1 : kGuideValueBytesMax)) {
            parts.push_back(value_text(item));
        }
        const std::string joined = fmt::format("{}", fmt::join(parts, separator));
        return std::ranges::count(parts, "") == 0 && is_showable(joined) ? joined : "";
    }

    [[nodiscard]] std::string json_text(const json::value& value) const {
        const std::string written =
            value.is_structured() ? GuideWriter(redactor_).json_of(value) : value_text(value);
        return is_showable(written) ? written : "";
    }

    [[nodiscard]] std::string json_member(std::string_view name, const std::string& value) const {
        return json::serialize(json::string(is_showable(name) ? name : "…")) + ':' +
               (names_a_secret(name) ? "\"…\"" : value);
    }

    // Boost.JSON would write 1.5 as 1.5E0.
    std::string json_of(const json::value& value) {
        if (++values_ > kGuideBodyValuesMax || value.is_null()) {
            return "null";
        }
        std::vector<std::string> parts;
        if (value.is_object()) {
            for (const auto& member : value.get_object() | std::views::take(kGuideBodyValuesMax)) {
                parts.push_back(json_member(member.key(), json_of(member.value())));
            }
            return fmt::format("{{{}}}", fmt::join(parts, ","));
        }
        if (value.is_array()) {
            for (const json::value& item :
                 value.get_array() | std::views::take(kGuideBodyValuesMax)) {
                parts.push_back(json_of(item));
            }
            return fmt::format("[{}]", fmt::join(parts, ","));
        }
        return value.is_string() ? json::serialize(json::string(value_text(value)))
                                 : scalar_text(value);
    }

    std::string json_for(const OpenApiNode& schema, std::size_t depth) {
        if (const json::value& value = allowed_value(schema);
            !value.is_null() && schema.text("format") != "password") {
            return json_of(value);
        }
        const std::string type = type_of_schema(schema);
        const bool goes_on = ++values_ <= kGuideBodyValuesMax && depth < kGuideBodyDepthMax;
        if (type == "array") {
            return fmt::format("[{}]", goes_on ? json_for(schema.child("items"), depth + 1) : "");
        }
        const std::map<std::string, std::string> blanks{
            {"string", "\"…\""}, {"integer", "1"}, {"number", "1"}, {"boolean", "true"}};
        if (blanks.contains(type)) {
            return blanks.at(type);
        }
        const auto required = required_fields(schema);
        std::set<std::string> written;
        std::vector<std::string> parts;
        for (const auto* field : schema.members("properties")) {
            const OpenApiNode inside = schema.at(field->value());
            const std::string name(field->key());
            if (goes_on && !inside.is("readOnly") &&
                (required.empty() || required.contains(name)) && written.insert(name).second) {
                parts.push_back(json_member(name, json_for(inside, depth + 1)));
            }
        }
        return fmt::format("{{{}}}", fmt::join(parts, ","));
    }

    const Redactor& redactor_;
    seller::RouteGuide guide_;
    std::size_t values_ = 0;  // BOUND: a schema may contain itself
};

void add_request_body(const OpenApiNode& root, const ApiOperation& operation, GuideWriter& writer) {
    std::vector<std::pair<std::string, OpenApiNode>> bodies;
    for (const auto* content : operation.node.child("requestBody").members("content")) {
        bodies.emplace_back(content->key(), root.at(content->value()));
    }
    const auto consumed =
        (operation.node.items("consumes").empty() ? root : operation.node).items("consumes");
    for (const OpenApiNode& parameter : operation.parameters()) {
        if (parameter.text("in") == "body") {
            bodies.emplace_back(consumed.empty() ? "" : scalar_text(*consumed.front()), parameter);
        } else if (parameter.text("in") == "formData") {
            const bool has_parts =
                consumed.size() == 1 && scalar_text(*consumed.front()).starts_with("multipart/");
            bodies.emplace_back(has_parts ? "multipart/form-data" : kFormType, parameter);
        }
    }
    const auto best = std::ranges::max_element(
        bodies, {}, [](const auto& body) { return body.first.starts_with("application/json"); });
    if (best != bodies.end()) {
        writer.add_body(best->first, best->second);
    }
}

}  // namespace

seller::RouteGuide make_route_guide(const OpenApiNode& root, const ApiOperation& operation,
                                    const Redactor& redactor) {
    GuideWriter writer(redactor);
    for (const OpenApiNode& parameter : operation.parameters()) {
        const std::string name = parameter.text("name");
        const std::string place = parameter.text("in");
        const OpenApiNode schema = parameter.child("schema");
        const auto fields = schema.members("properties");
        if (place == "query" && !fields.empty() && parameter.text("explode") != "false") {
            // An object in a query is sent field by field, as Spring's Pageable is.
            const auto required = required_fields(schema);
            for (const auto* field : fields) {
                const std::string key(field->key());
                writer.add_parameter(
                    {parameter.text("style") == "deepObject" ? fmt::format("{}[{}]", name, key)
                                                             : key,
                     place, parameter.is("required") && required.contains(key)},
                    root.at(field->value()));
            }
        } else if (imports::forms::is_among(place, {"path", "query", "formData"}) ||
                   (place == "header" && client::is_passed_request_header(name))) {
            writer.add_parameter({name, place == "formData" ? "body" : place,
                                  place == "path" || parameter.is("required")},
                                 parameter);
        }
    }
    if (operation.route.method == "POST") {
        add_request_body(root, operation, writer);
    }
    seller::RouteGuide guide = writer.guide();
    guide.description =
        redactor.public_text(operation.node.text("description"), kGuideTextBytesMax);
    if (guide.description == operation.route.about) {
        guide.description.clear();
    }
    guide.fit_to(operation.route.target());
    return guide;
}

}  // namespace sanquan::trade
