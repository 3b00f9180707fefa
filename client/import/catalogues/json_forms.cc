// Tells the forms of JSON apart, and reads DCAT-US 1.1, which needs no translation.
#include <algorithm>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {
namespace {

bool has_any(const std::vector<Span>& members, Words keys) {
    return std::ranges::any_of(members,
                               [&](const Span& member) { return is_among(member.key, keys); });
}

bool is_linked(const std::vector<Span>& members) {
    const std::string_view context = span_named(members, "@context");
    if (!context.empty()) {
        return context.find("project-open-data") == kNowhere;
    }
    return !has_any(members, {"dataset", "title"}) &&
           has_any(members, {"@graph", "@type", "@id", "dcat:dataset"});
}

Status read_records(Reading& reading, const std::vector<Span>& records) {
    const auto first = spans_of(records.empty() ? "" : records.front().text);
    return has_any(first, {"metadata_modified", "owner_org"}) ? read_ckan(reading, records)
                                                              : read_json_list(reading, records);
}

Status read_ckan_answer(Reading& reading, std::string_view result) {
    const auto members = spans_of(result);
    if (const json::value count = value_of(span_named(members, "count"));
        count.is_int64() && count.get_int64() > 0) {
        reading.announced =
            std::max(reading.announced, static_cast<std::size_t>(count.get_int64()));
    }
    if (has_any(members, {"results"})) {
        return read_ckan(reading, spans_of(span_named(members, "results")));
    }
    return read_records(reading,
                        result.starts_with('[') ? members : std::vector<Span>{{"", result}});
}

Status read_dcat_us_list(Reading& reading, const std::vector<Span>& members) {
    SANQUAN_TRY(reading.recognise("dcat-us"));
    if (const std::string id = label_of(value_of(span_named(members, "@id")));
        id.find(':') != kNowhere) {
        reading.harvest.id = tidy(id, TextKind::kName);
    }
    for (const Span& member : members) {
        if (member.key == "dataset") {
            SANQUAN_TRY(reading.add_spans(
                member.text.starts_with('[') ? spans_of(member.text) : std::vector{member}, {}));
        }
    }
    return {};
}

Status read_document(Reading& reading, std::string_view document) {
    const Language& language = reading.language;
    const auto members = spans_of(document);
    reading.pages.begin_page();
    if (document.starts_with('[')) {
        return !members.empty() && is_linked(spans_of(members.front().text))
                   ? read_json_ld(reading, document)
                   : read_records(reading, members);
    }
    if (const auto nameless = std::ranges::find(members, "", &Span::key);
        nameless != members.end()) {
        return reading.refuse(reading.line_of(nameless->text),
                              language.say("damaged JSON: a key in double quotes is expected",
                                           "JSON 损坏：此处应为带双引号的键"));
    }
    if (is_linked(members)) {
        return read_json_ld(reading, document);
    }
    if (has_any(members, {"dataset", "result", "sources"})) {
        reading.pages.note_envelope(members);
    }
    if (has_any(members, {"dataset"})) {
        return read_dcat_us_list(reading, members);
    }
    if (has_any(members, {"result"})) {
        return read_ckan_answer(reading, span_named(members, "result"));
    }
    if (span_named(members, "sources").starts_with('[')) {
        return read_firstdata_sources(reading, spans_of(span_named(members, "sources")));
    }
    if (has_any(members, {"identifier", "metadata_modified"})) {
        return read_records(reading, {{"", document}});
    }
    return reading.refuse_form(
        has_any(members, {"$schema"}) ? language.say("a JSON Schema", "JSON Schema")
        : has_any(members, {"error"}) ? language.say("a server's error message", "服务器的错误消息")
        : has_any(members, {"features"}) ? "GeoJSON"
        : has_any(members, {"operations"})
            ? language.say("a file for `sanquan submit`", "供 `sanquan submit` 使用的文件")
            : language.say("JSON without a list \"dataset\"", "不含 \"dataset\" 列表的 JSON"));
}

}  // namespace

Status read_json(Reading& reading, std::string_view text) {
    std::vector<Span> documents;  // pages that were joined, or one record per line
    while (text.find_first_not_of(" \t\r\n,") != kNowhere) {
        const std::string_view document = take_span(text);
        if (!is_among(document.substr(0, 1), {"{", "["}) || documents.size() == kRecordsMax) {
            return reading.refuse(
                reading.line_of(document.empty() ? text.substr(text.size()) : document),
                reading.language.say(
                    "the JSON is cut off, or its brackets or quotation marks do not pair "
                    "up; download it again",
                    "JSON 不完整，或括号、引号不成对；请重新下载"));
        }
        documents.push_back({"", document});
    }
    if (documents.size() > 1 && !has_any(spans_of(documents.front().text),
                                         {"", "result", "dataset", "sources", "@context"})) {
        return read_records(reading, documents);
    }
    for (const Span& document : documents) {
        SANQUAN_TRY(read_document(reading, document.text));
    }
    return {};
}

}  // namespace sanquan::imports::forms
