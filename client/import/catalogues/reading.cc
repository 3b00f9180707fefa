// The Reading of forms.h.
#include <algorithm>
#include <utility>

#include "client/import/catalogues/canonical_json.h"
#include "client/import/catalogues/describe.h"
#include "client/import/catalogues/forms.h"
#include "ledger/crypto/digest.h"

namespace sanquan::imports::forms {

void Reading::begin_file(const std::string& name, std::string_view text) {
    file_ = name;
    text_ = text;
    counted_to_ = expanded_ = 0;
    line_ = 1;
}

Status Reading::recognise(const std::string& form) {
    const auto is_dcat = [](const std::string& name) {
        return is_among(name, {"dcat-us", "dcat-jsonld", "schema-org"});
    };
    if (!options.format.empty() && options.format != form &&
        !(is_dcat(form) && is_dcat(options.format))) {
        return refuse(
            0, language.say("this looks like {0}; leave out --format {1}",
                            "此文件看起来是 {0}；请去掉 --format {1}", form, options.format));
    }
    harvest.form = form;
    return {};
}

Status Reading::add(HarvestedDataset record, const json::value& published,
                    const json::value& terms) {
    SANQUAN_TRY(check_expansion());
    record.number = ++records_;
    if (records_ > kRecordsMax) {
        return refuse(0, language.say("more than 1,000,000 records; split the catalogue",
                                      "记录超过 1,000,000 条，请拆分目录"));
    }
    if (terms.is_object()) {
        const std::string verdict = record.left_out;
        describe(terms, options, record);
        record.left_out = verdict.empty() ? record.left_out : verdict;
        record.dataset.set_description(hash(options.hash, {canonical_json(published)}).bytes());
    } else {
        harvest.is_complete = false;
    }
    if (record.left_out.empty() && !identifiers_.insert(record.dataset.identifier()).second) {
        record.left_out = record.has_made_identifier
                              ? language.say("same publisher, title and address as an earlier row",
                                             "发布机构、名称和网址均与前面某行相同")
                              : language.say("identifier used twice", "标识符重复");
        ++repeated_;
    }
    return sink_(std::move(record), published, harvest);
}

Status Reading::add_spans(const std::vector<Span>& records, const Translate& translate) {
    for (const Span& span : records) {
        HarvestedDataset record;
        record.place = place(line_of(span.text));
        LooseJson parsed = parse_loosely(span.text);
        if (!parsed.value || !parsed.value->is_object()) {
            record.left_out = parsed.value
                                  ? language.say("not a dataset", "不是数据集")
                                  : language.say("damaged JSON, or beyond 8 MiB or 64 levels",
                                                 "JSON 损坏，或超过 8 MiB、64 层");
            SANQUAN_TRY(add(std::move(record), nullptr, nullptr));
            continue;
        }
        for (const std::string& key : parsed.doubled_keys) {
            add_note(record,
                     {"JSON", key, key,
                      language.say("key given twice; the last counts", "键重复，以最后一个为准")});
        }
        if (parsed.has_broken_character) {
            add_note(record,
                     {"JSON", "", "", language.say("broken character mended", "已修复损坏字符")});
        }
        if (parsed.has_stray_sign) {
            add_note(record, {"JSON", "", "",
                              language.say("comma, quotation mark or backslash mended",
                                           "已修复逗号、引号或反斜杠")});
        }
        const json::value terms = translate ? translate(*parsed.value, record) : json::value();
        SANQUAN_TRY(add(std::move(record), *parsed.value, translate ? terms : *parsed.value));
    }
    return {};
}

bool Reading::expand(std::size_t bytes) {
    expanded_ += bytes;
    return check_expansion().has_value();
}

Status Reading::check_expansion() const {
    if (expanded_ > 32 * text_.size() + kRecordBytesMax) {
        return refuse(
            0, language.say("its prefixes and references expand to more than 32 times its size",
                            "前缀和引用展开后超过文件大小的 32 倍"));
    }
    return {};
}

Harvest Reading::finish() {
    if (const std::size_t seen = records_ + joined - repeated_; seen < announced) {
        harvest.is_complete = false;
        harvest.warnings.push_back(
            language.say("pages are missing: only {0} of {1} datasets are here; download the rest "
                         "(rows=1000&start=N) and name all files together",
                         "缺少分页：仅有 {0} 个数据集，应有 {1} 个；"
                         "请下载其余各页（rows=1000&start=N）并同时指定所有文件",
                         seen, announced));
    } else if (const std::string page = pages.missing(announced > 0); !page.empty()) {
        harvest.is_complete = false;
        harvest.warnings.push_back(
            language.say("pages are missing: a page names a next or previous one that is not here "
                         "({0}); download all pages, and name all files together",
                         "缺少分页：文件提到的上一页或下一页不在其中（{0}）；"
                         "请下载全部分页，并同时指定所有文件",
                         page));
    }
    return harvest;
}

std::string Reading::place(std::size_t line) const {
    return line == 0 ? file_ : file_ + ":" + std::to_string(line);
}

std::size_t Reading::line_of(std::string_view span) {
    const auto at = static_cast<std::size_t>(span.begin() - text_.begin());
    if (at < counted_to_) {
        counted_to_ = 0;
        line_ = 1;
    }
    line_ += static_cast<std::size_t>(
        std::ranges::count(text_.substr(counted_to_, at - counted_to_), '\n'));
    counted_to_ = at;
    return line_;
}

Status Reading::refuse(std::size_t line, const std::string& why) const {
    return fail(Code::kBadCatalogue, place(line) + ": " + why);
}

Status Reading::refuse_form(const std::string& likeness) const {
    return refuse(
        0, language.say("this looks like {0}; the forms that are read are DCAT-US, DCAT and "
                        "DCAT-AP (JSON-LD, Turtle, RDF/XML), CKAN package_search, schema.org, "
                        "FirstData, CSV, Excel and a JSON list of datasets",
                        "此文件看起来是：{0}；可读取的格式有 DCAT-US、DCAT 和 "
                        "DCAT-AP（JSON-LD、Turtle、RDF/XML）、CKAN "
                        "package_search、schema.org、FirstData、CSV、Excel 以及数据集的 JSON 列表",
                        likeness));
}

}  // namespace sanquan::imports::forms
