#include "client/trade/sell/api/openapi_document.h"

#include <fmt/core.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <ranges>
#include <utility>

#include "client/import/catalogues/text.h"
#include "client/import/sheets/encoding.h"
#include "client/lib/route_path.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/wait_notice.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

namespace json = boost::json;

constexpr std::size_t kOpenApiBytesMax = 16U << 20U;
// yaml-cpp takes hundreds of bytes for each value.
constexpr std::size_t kOpenApiYamlBytesMax = 2U << 20U;
constexpr std::size_t kOpenApiDepthMax = 128;
constexpr std::size_t kOpenApiLayersMax = 16;
constexpr std::size_t kOpenApiItemsMax = 256;
constexpr std::size_t kOpenApiTextBytesMax = 16U << 10U;

// Only what JSON would read as a number is one, so 007 and 2026-03-01 stay as they are written.
json::value yaml_scalar(const YAML::Node& node) {
    if (const bool is_plain = node.Tag() == "?"; is_plain) {
        json::error_code error;
        json::value parsed = json::parse(imports::forms::lower_case(node.Scalar()), error);
        const bool loses_digits =
            parsed.is_double() && node.Scalar().find_first_of(".eE") == std::string::npos;
        if (!error && !loses_digits && (parsed.is_number() || parsed.is_bool())) {
            return parsed;
        }
    }
    return json::string(node.Scalar());
}

// A string's value stays as it is written, also if it looks like a number, as 1.10 and 12e3 do.
void keep_written_strings(const YAML::Node& node, json::object& members) {
    if (member_text(members, "type") != "string" &&
        member_text(member_object(members, "schema"), "type") != "string") {
        return;
    }
    const auto keep = [&](const YAML::Node& written, json::value& value) {
        if (written.IsScalar() && value.is_number()) {
            value = json::string(written.Scalar());
        }
    };
    for (const char* key : {"example", "x-example", "examples", "default", "const", "enum"}) {
        if (const YAML::Node written = node[key]; written.IsDefined()) {
            keep(written, members[key]);
            auto* list = written.IsSequence() ? members[key].if_array() : nullptr;
            for (std::size_t at = 0; list != nullptr && at < std::min(list->size(), written.size());
                 ++at) {
                keep(written[at], (*list)[at]);
            }
        }
    }
}

// YAML's "<<" names one mapping or several, whose members count unless the object has its own.
void merge_yaml_members(const json::value& source, json::object& object) {
    if (const auto* several = source.if_array()) {
        for (const json::value& one : *several) {
            merge_yaml_members(one, object);
        }
    } else if (const auto* members = source.if_object()) {
        for (const auto& member : *members) {
            object.emplace(member.key(), member.value());
        }
    }
}

// BOUND: aliases can repeat a value without end, so each copy is paid from `bytes_left`.
Result<json::value> yaml_value(const YAML::Node& node, std::size_t depth, std::size_t& bytes_left) {
    const std::size_t bytes = sizeof(json::value) + node.Scalar().size();
    if (depth > kOpenApiDepthMax || bytes > bytes_left) {
        return fail(Code::kTooLong);
    }
    bytes_left -= bytes;
    if (node.IsSequence()) {
        json::array items;
        for (const auto& item : node) {
            SANQUAN_TRY_ASSIGN(auto value, yaml_value(item, depth + 1, bytes_left));
            items.push_back(std::move(value));
        }
        return json::value(std::move(items));
    }
    if (!node.IsMap()) {
        return node.IsScalar() ? yaml_scalar(node) : json::value();
    }
    json::object members;
    for (const auto& member : node) {
        const std::string key = member.first.Scalar();
        bytes_left -= std::min(bytes_left, key.size());
        SANQUAN_TRY_ASSIGN(auto value, yaml_value(member.second, depth + 1, bytes_left));
        if (key == "<<") {
            merge_yaml_members(value, members);
        } else {
            members[key] = std::move(value);
        }
    }
    keep_written_strings(node, members);
    return json::value(std::move(members));
}

// JSON is YAML too, so this also reads JSON in UTF-16, and finds the line of a mistake in it.
Result<json::value> parse_yaml(const Language& language, std::string_view text) {
    if (text.size() > kOpenApiYamlBytesMax) {
        return fail(Code::kTooLong,
                    language.say("a document above 2 MiB must be well-formed JSON in UTF-8",
                                 "超过 2 MiB 的文档须为格式正确、以 UTF-8 编码的 JSON"));
    }
    try {
        std::size_t bytes_left = kOpenApiBytesMax;
        auto value = yaml_value(YAML::Load(std::string(text)), 0, bytes_left);
        if (!value) {
            return fail(Code::kTooLong,
                        language.say("it is nested too deeply, or its aliases repeat too much",
                                     "文档嵌套过深，或别名展开后过大"));
        }
        return value;
    } catch (const YAML::Exception& error) {
        return fail(Code::kBadEncoding, language.say("line {0} is neither JSON nor YAML: {1}",
                                                     "第 {0} 行不是有效的 JSON 或 YAML：{1}",
                                                     error.mark.line + 1, error.msg));
    }
}

const json::value* find_reference(const json::object& document, std::string_view reference) {
    if (!reference.starts_with("#/")) {
        return nullptr;
    }
    const std::string pointer = client::decode_escapes(reference.substr(2));
    const std::size_t end = std::min(pointer.find('/'), pointer.size());
    const json::value* section = document.if_contains(pointer.substr(0, end));
    json::error_code absent;
    return section == nullptr ? nullptr : section->find_pointer(pointer.substr(end), absent);
}

}  // namespace

Result<json::object> parse_openapi(const Language& language, std::string_view text) {
    text.remove_prefix(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
    if (imports::marked_encoding(text).empty() && !check_utf8(text)) {
        return fail(
            Code::kBadUtf8,
            language.say("its encoding seems to be {0}; convert it with `iconv -f {0} -t UTF-8`",
                         "文档的编码似为 {0}；请用 `iconv -f {0} -t UTF-8` 转换",
                         imports::guess_encoding(text)));
    }
    json::parse_options options;
    options.max_depth = kOpenApiDepthMax;
    options.allow_comments = true;
    options.allow_trailing_commas = true;
    json::error_code error;
    json::value document = json::parse(text, error, {}, options);
    if (const bool is_web_page = imports::forms::trim(text).starts_with('<');
        error && !is_web_page) {
        SANQUAN_TRY_ASSIGN(document, parse_yaml(language, text));
    }
    if (auto* object = document.if_object()) {
        const OpenApiNode root(*object);
        if (root.text("openapi").starts_with('3') || root.text("swagger").starts_with('2')) {
            return std::move(*object);
        }
    }
    return fail(Code::kBadRequest,
                language.say("it is not an OpenAPI 3 or Swagger 2 document; services usually have "
                             "theirs at /openapi.json or /v3/api-docs",
                             "该文件不是 OpenAPI 3 或 Swagger 2 文档；服务的文档通常位于 "
                             "/openapi.json 或 /v3/api-docs"));
}

Result<json::object> load_openapi(const Language& language, const std::filesystem::path& file) {
    if (file.string().find("://") != std::string::npos) {
        return fail(Code::kBadRequest,
                    language.say(
                        "--openapi takes a file; save the document with `curl -o openapi.json {0}`",
                        "--openapi 后须写文件名；可用 `curl -o openapi.json {0}` 保存文档",
                        shell_word(file.string())));
    }
    const Wait wait("reading the OpenAPI document", "正在读取 OpenAPI 文档");
    SANQUAN_TRY_ASSIGN(const Bytes bytes, read_whole_file(file, kOpenApiBytesMax));
    auto document = parse_openapi(language, bytes);
    if (!document) {
        return fail(document.error().code, file.string() + ": " + document.error().context);
    }
    return document;
}

std::string scalar_text(const json::value& value) {
    if (const auto* string = value.if_string()) {
        return {string->data(), std::min(string->size(), kOpenApiTextBytesMax)};
    }
    if (const auto* number = value.if_double()) {
        const std::string digits = fmt::format("{}", *number);
        return digits + (digits.find_first_of(".e") == std::string::npos ? ".0" : "");
    }
    return value.is_number() || value.is_bool() ? json::serialize(value) : "";
}

OpenApiNode OpenApiNode::at(const json::value& value) const {
    OpenApiNode node(*document_);
    node.layers_.clear();
    node.add_layer(value);
    return node;
}

void OpenApiNode::add_layer(const json::value& value) {
    const json::object* layer = value.if_object();
    if (layer == nullptr || layers_.size() == kOpenApiLayersMax ||
        std::ranges::count(layers_, layer) > 0) {
        return;
    }
    layers_.push_back(layer);
    if (const json::value* reference = layer->if_contains("$ref")) {
        if (const json::value* target = find_reference(*document_, scalar_text(*reference))) {
            add_layer(*target);
        } else {
            lost_reference_ = scalar_text(*reference);
        }
    }
    for (const std::string_view key : {"allOf", "oneOf", "anyOf"}) {
        for (const json::value& part :
             member_list(*layer, key) | std::views::take(kOpenApiLayersMax)) {
            if (part.is_object() && member_text(part.get_object(), "type") != "null") {
                add_layer(part);
                if (key != "allOf") {
                    break;
                }
            }
        }
    }
}

const json::value& OpenApiNode::value(std::string_view key) const {
    static const json::value kNone;
    for (const json::object* layer : layers_) {
        if (const json::value* found = layer->if_contains(key)) {
            return *found;
        }
    }
    return kNone;
}

std::vector<const json::value*> OpenApiNode::items(std::string_view key) const {
    std::vector<const json::value*> all;
    for (const json::object* layer : layers_) {
        for (const json::value& item :
             member_list(*layer, key) | std::views::take(kOpenApiItemsMax - all.size())) {
            all.push_back(&item);
        }
    }
    return all;
}

std::vector<const json::key_value_pair*> OpenApiNode::members(std::string_view key) const {
    std::vector<const json::key_value_pair*> all;
    for (const json::object* layer : layers_) {
        for (const auto& member :
             member_object(*layer, key) | std::views::take(kOpenApiItemsMax - all.size())) {
            all.push_back(&member);
        }
    }
    return all;
}

}  // namespace sanquan::trade
