#include "client/import/catalogues/describe.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "client/import/catalogues/canonical_json.h"
#include "client/import/catalogues/terms.h"
#include "client/import/catalogues/vocabulary.h"
#include "client/import/sheets/cell_faults.h"
#include "ledger/base/limits.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kNotesMax = 200;
constexpr std::size_t kNoteBytesMax = 200;
constexpr int kDatasetKeywordsMax = 64;
constexpr std::size_t kPublisherLevelsMax = 16;
constexpr std::size_t kLineBytesMax = limits::kNameBytesMax;

using TextList = google::protobuf::RepeatedPtrField<std::string>;
using TextByLanguage = std::map<std::string, std::string>;

class Describer {
  public:
    Describer(const json::value& terms, const HarvestOptions& options, HarvestedDataset& record)
        : terms_(terms), options_(options), record_(record), language_{options.chinese} {}

    void run() {
        write_languages();
        dataset_.set_identifier(line("identifier", value("identifier"), kLineBytesMax));
        if (const std::string& code = dataset_.identifier(); is_rounded_code(code)) {
            add_note(record_, {"identifier", code, code, rounded_code_advice(language_)});
        }
        write_texts();
        write_publisher();
        write_access();
        write_licence();
        write_distributions();
        write_times();
        write_coverage();
        dataset_.set_landing_page(url("landingPage", term(terms_, {"landingPage", "page"})));
        write_list("keyword", *dataset_.mutable_keywords(), kDatasetKeywordsMax,
                   limits::kReferenceBytesMax);
        write_list("theme", *details_.mutable_themes(), kDetailsListMax, kLineBytesMax);
        record_.subjects.assign(details_.themes().begin(), details_.themes().end());
        fit_details();
        note_other_fields();
        if (dataset_.identifier().empty()) {
            record_.left_out = term(terms_, {"identifier"}).is_null()
                                   ? language_.say("no identifier", "缺少标识符")
                                   : language_.say("unusable identifier", "标识符不可用");
        }
    }

  private:
    void note(const char* field, const std::string& from, const std::string& to,
              const char* english, const char* chinese) {
        add_note(record_, {field, from, to, language_.say(english, chinese)});
    }

    void note_other_fields() {
        static const std::set<std::string_view> kWritten{
            "accessLevel", "accessRights", "accessURL",   "accrualPeriodicity",
            "description", "distribution", "downloadURL", "format",
            "identifier",  "issued",       "keyword",     "landingPage",
            "language",    "license",      "mediaType",   "modified",
            "page",        "publisher",    "spatial",     "temporal",
            "theme",       "title"};
        std::string names;
        for (const auto& field : terms_.as_object()) {
            const std::string_view name = field.key();
            if (!name.starts_with('@') && !kWritten.contains(name) && !field.value().is_null()) {
                names.append(names.empty() ? "" : ", ").append(name);
            }
        }
        if (!names.empty()) {
            note("(other fields)", names, "", "covered only by the digest", "仅计入摘要");
        }
    }

    // Notes a value that is stated, but in a shape that yields no text.
    const json::value& stated(const char* field) {
        const json::value& found = term(terms_, {field});
        if (found.is_structured() && literals_of(found).empty()) {
            note(field, canonical_json(found), "", "not understood", "无法识别");
        }
        return found;
    }

    // For a field that the ledger has once.
    std::string value(const char* field, std::string (*text_of)(const json::value&) = label_of) {
        const json::value& found = stated(field);
        std::string text = text_of(found);
        if (each(found).size() > 1) {
            note(field, canonical_json(found), text, "one of several kept", "多个值仅保留一个");
        }
        return text;
    }

    std::string line(const char* field, const std::string& text, std::size_t bytes_max,
                     TextKind kind = TextKind::kName) {
        std::string kept = tidy(text, kind);
        if (kept.size() > bytes_max) {
            note(field, text, "", "too long", "过长");
            return "";
        }
        if (kept != text && std::ranges::count(kept, '?') != std::ranges::count(text, '?')) {
            note(field, text, kept, "broken character", "含损坏字符");
        } else if (kept != trim(text) &&
                   !std::ranges::equal(
                       kept, trim(text) | std::views::filter([](char c) { return c != '\r'; }))) {
            note(field, text, kept, "blanks or invisible characters tidied",
                 "已整理空白或不可见字符");
        }
        return kept;
    }

    std::string url(const char* field, const json::value& given,
                    std::size_t bytes_max = 2 * kLineBytesMax) {
        const std::string text = tidy(address_of(given), TextKind::kName);
        const std::string usual = usual_url(text);
        if (usual.empty() && !given.is_null()) {
            note(field, text, "", "not an address", "不是网址");
        } else if (usual != text) {
            note(field, text, usual, "respelled", "已改为标准写法");
        }
        return line(field, usual, bytes_max);
    }

    void write_languages() {
        for (const auto& item : each(stated("language"))) {
            for (const std::string& text : split(address_of(item), {",", ";", "、", "，"})) {
                const std::string tag = usual_language(text);
                if (tag.empty()) {
                    note("language", text, "", "not understood", "无法识别");
                } else if (details_.languages_size() < kDetailsListMax &&
                           std::ranges::count(details_.languages(), tag) == 0) {
                    details_.add_languages(tag);
                }
            }
        }
    }

    [[nodiscard]] bool speaks(std::string_view language) const {
        return std::ranges::any_of(details_.languages(), [&](const std::string& tag) {
            return tag.starts_with(language);
        });
    }

    TextByLanguage by_language(const char* field, const json::value& given, std::size_t bytes_max,
                               TextKind kind) {
        TextByLanguage texts;
        for (const Literal& literal : literals_of(given)) {
            const std::string text = line(field, literal.text, bytes_max, kind);
            std::string tag = usual_language(literal.language);
            if (tag.empty()) {
                tag =
                    (speaks("zh") || !speaks("ja")) && is_chinese(text, speaks("zh")) ? "zh" : "en";
            } else if (is_among(tag.substr(0, 3), {"zh-", "en-"}) &&
                       !texts.contains(tag.substr(0, 2))) {
                tag.resize(2);
            }
            if (!text.empty() && (texts.size() >= kDetailsListMax / 2 ||
                                  texts.emplace(tag, text).first->second != text)) {
                note(field, text, "", "one of several kept", "多个值仅保留一个");
            }
        }
        return texts;
    }

    // Takes Chinese and English out of `texts`. Where both are missing, another language stands in for English.
    static HarvestedText take_main(TextByLanguage& texts) {
        HarvestedText main{texts["zh"], texts["en"]};
        texts.erase("zh");
        texts.erase("en");
        if (main.zh.empty() && main.en.empty() && !texts.empty()) {
            main.en = texts.begin()->second;
        }
        return main;
    }

    void write_texts() {
        auto titles = by_language("title", stated("title"), kLineBytesMax, TextKind::kWords);
        auto descriptions =
            by_language("description", stated("description"), kDetailsBytesMax, TextKind::kProse);
        if (titles.empty()) {
            titles["en"] = dataset_.identifier();
            note("title", "", dataset_.identifier(), "replaced by the identifier", "以标识符代替");
        }
        const HarvestedText title = take_main(titles);
        dataset_.mutable_title()->set_zh(title.zh);
        dataset_.mutable_title()->set_en(title.en);
        if (!descriptions.empty()) {
            const HarvestedText description = take_main(descriptions);
            details_.mutable_description()->set_zh(description.zh);
            details_.mutable_description()->set_en(description.en);
        }
        for (const auto& description : descriptions) {
            titles.try_emplace(description.first);
        }
        for (const auto& [language, text] : titles) {
            wire::Translation& translation = *details_.add_translations();
            translation.set_language(language);
            translation.set_title(text);
            translation.set_description(descriptions[language]);
        }
    }

    // A path with a gap could name another organisation, so it is taken whole or not at all.
    void write_publisher() {
        const json::value fallback(options_.publisher);
        const json::value* level = &term(terms_, {"publisher"});
        auto& path = record_.publisher_path;
        for (level = literals_of(*level).empty() ? &fallback : level; !level->is_null();
             level = &term(*level, {"subOrganizationOf", "parentOrganization", "unitOf"})) {
            const bool is_several =
                each(*level).size() > 1 && term(*level, {"@language"}).is_null();
            if (is_several) {
                note("publisher", canonical_json(*level), label_of(each(*level).front()),
                     "one of several kept", "多个值仅保留一个");
            }
            auto names = by_language("publisher", is_several ? each(*level).front() : *level,
                                     kLineBytesMax, TextKind::kName);
            if (names.empty() && !path.empty() && literals_of(*level).empty()) {
                continue;
            }
            if (names.empty() || path.size() == kPublisherLevelsMax) {
                record_.left_out = level == &fallback
                                       ? language_.say("no publisher", "缺少发布机构")
                                       : language_.say("unusable publisher", "发布机构不可用");
                return;
            }
            const HarvestedText name = take_main(names);
            path.insert(path.begin(), {composed(name.zh), composed(name.en)});
        }
        for (const HarvestedText& name : path) {
            dataset_.set_publisher(name.en.empty() ? name.zh : name.en);
            details_.add_publisher_path(dataset_.publisher());
        }
    }

    // What all distributions say alike holds for the dataset.
    [[nodiscard]] std::string common_to_distributions(Words path) const {
        std::string common;
        for (const auto& distribution : each(term(terms_, {"distribution"}))) {
            const json::value* node = &distribution;
            for (const std::string_view name : path) {
                node = &term(*node, {name});
            }
            const std::string text = address_of(*node);
            if (text.empty() || (!common.empty() && text != common)) {
                return "";
            }
            common = text;
        }
        return common;
    }

    void write_access() {
        const json::value& given = term(terms_, {"accessLevel", "accessRights"});
        std::string text = each(given).size() > 1 ? "" : address_of(given);
        record_.states_access =
            !given.is_null() ||
            std::ranges::any_of(each(term(terms_, {"distribution"})), [](const json::value& one) {
                return !term(one, {"accessRestriction"}).is_null();
            });
        if (given.is_null()) {
            text = record_.states_access
                       ? common_to_distributions({"accessRestriction", "restrictionStatus"})
                       : options_.access;
        }
        record_.has_access = record_.states_access || !text.empty();
        wire::AccessLevel level = wire::NON_PUBLIC;
        if (!record_.has_access) {
            note("access", "", "NON_PUBLIC", "not stated", "未注明");
        } else if (!wire::AccessLevel_Parse(usual_access(tidy(text, TextKind::kName)), &level)) {
            note("access", text.empty() ? canonical_json(given) : text, "NON_PUBLIC",
                 "not understood", "无法识别");
        }
        dataset_.set_access(level);
    }

    void write_licence() {
        std::string text;
        for (const auto& item : each(stated("license"))) {
            text.append(text.empty() ? "" : "; ").append(address_of(item));
        }
        text = text.empty() ? common_to_distributions({"license"}) : text;
        if (text.empty()) {
            note("licence", "", "", "missing", "缺失");
        } else if (text.size() > kLineBytesMax) {
            details_.set_license_text(
                line("licence", text, kDetailsBytesMax - kPublisherLevelsMax * (kLineBytesMax + 4),
                     TextKind::kProse));
        } else {
            dataset_.set_license(line("licence", text, kLineBytesMax));
            details_.set_license_name(usual_licence(dataset_.license()));
        }
    }

    wire::Distribution distribution_of(const json::value& given) {
        wire::Distribution one;
        one.set_download_url(url("downloadURL", term(given, {"downloadURL"}), kDetailsBytesMax));
        one.set_access_url(url("accessURL", given.is_string() ? given : term(given, {"accessURL"}),
                               kDetailsBytesMax));
        one.set_title(line("distribution", label_of(term(given, {"title"})), kLineBytesMax));
        one.set_format(line("format", label_of(term(given, {"format"})), kLineBytesMax));
        const std::string type =
            line("mediaType", label_of(term(given, {"mediaType"})), kLineBytesMax);
        one.set_media_type(usual_media_type(type));
        if (one.media_type().empty()) {
            one.set_media_type(usual_media_type(one.format()));
            if (one.format().empty()) {
                one.set_format(type);
            } else if (!type.empty()) {
                note("mediaType", type, one.media_type(), "not understood", "无法识别");
            }
        }
        const std::string licence =
            line("licence", address_of(term(given, {"license"})), kDetailsBytesMax);
        one.set_license(licence == dataset_.license() ? "" : licence);
        return one;
    }

    void write_distributions() {
        // A row of a table is its own distribution.
        json::object own;
        for (const char* name : {"downloadURL", "accessURL", "mediaType", "format"}) {
            own[name] = term(terms_, {name});
        }
        const json::value row(std::move(own));
        const json::value& listed = term(terms_, {"distribution"});
        for (const auto& given : each(listed.is_null() ? row : listed)) {
            wire::Distribution one = distribution_of(given);
            if (dataset_.media_type().empty()) {
                dataset_.set_media_type(one.media_type());
            }
            if (details_.distributions_size() == kDetailsListMax) {
                note("distribution", canonical_json(given), "", "too many; left out from here",
                     "数量过多，自此略去");
                break;
            }
            if (one.ByteSizeLong() > 0) {
                *details_.add_distributions() = std::move(one);
            } else if (!listed.is_null()) {
                note("distribution", canonical_json(given), "", "not understood", "无法识别");
            }
        }
        if (dataset_.media_type().empty()) {
            dataset_.set_media_type("application/octet-stream");
            note("distribution.mediaType", "", dataset_.media_type(), "missing", "缺失");
        }
    }

    std::string date(const char* field, const std::string& text) {
        if (text.empty()) {
            return "";
        }
        std::string usual = usual_date(text, date_order_of(options_));
        if (usual.empty() && options_.date_order.empty() &&
            !(usual_date(text, DateOrder::kDayFirst) + usual_date(text, DateOrder::kMonthFirst))
                 .empty()) {
            note(field, text, "", "ambiguous without --date-order", "有歧义，请指定 --date-order");
        } else if (usual.empty()) {
            note(field, text, "", "not a date", "不是有效日期");
        } else if (!text.starts_with(usual)) {
            note(field, text, usual, "respelled", "已改为标准写法");
        } else if (text != usual) {
            note(field, text, usual, "time of day left out", "已略去时刻");
        }
        return usual;
    }

    void write_times() {
        const std::string text =
            line("accrualPeriodicity", value("accrualPeriodicity", address_of), kLineBytesMax);
        auto period = usual_period(text);
        if (!period && !text.empty()) {
            note("accrualPeriodicity", text, "", "not understood", "无法识别");
        } else if (period && period->empty()) {
            note("accrualPeriodicity", text, "", "no fixed period", "无固定周期");
        }
        dataset_.set_issued(date("issued", line("issued", value("issued"), kLineBytesMax)));
        const std::string modified = line("modified", value("modified"), kLineBytesMax);
        if (const auto repeated = usual_period(modified); repeated && !repeated->empty()) {
            period = period.value_or("").empty() ? repeated : period;
            note("modified", modified, *period, "read as the update period", "已作为更新周期");
        } else {
            dataset_.set_modified(date("modified", modified));
        }
        dataset_.set_accrual_periodicity(period.value_or(""));
        dataset_.set_real_time(period == "R/PT1S");
    }

    // A period becomes START/END, and a place its name or geometry. GeoJSON and other shapes are kept as JSON.
    [[nodiscard]] std::string coverage(const char* field) const {
        std::string all;
        for (const auto& item : each(term(terms_, {field}))) {
            const std::string start = label_of(term(item, {"startDate", "start"}));
            const std::string end = label_of(term(item, {"endDate", "end"}));
            const json::value& geometry = term(item, {"geometry", "bbox", "centroid"});
            std::string text = label_of(geometry.is_null() ? item : geometry);
            if (!start.empty() || !end.empty()) {
                text.assign(start.empty() ? ".." : start)
                    .append("/")
                    .append(end.empty() ? ".." : end);
            } else if (item.is_array() || (item.is_object() && text.empty()) ||
                       (!geometry.is_null() && each(geometry).front().is_number())) {
                text = canonical_json(item);
            }
            all.append(all.empty() || text.empty() ? "" : "; ").append(text);
        }
        return all;
    }

    void write_coverage() {
        dataset_.set_temporal(line("temporal", coverage("temporal"), kLineBytesMax));
        const std::string area = line("spatial", coverage("spatial"), kDetailsBytesMax);
        *(area.size() > kLineBytesMax ? details_.mutable_outline() : dataset_.mutable_spatial()) =
            area;
    }

    void write_list(const char* field, TextList& list, int count_max, std::size_t bytes_max) {
        const json::value& given = stated(field);
        const bool is_keywords = &list == &dataset_.keywords();
        for (const Literal& literal : literals_of(given)) {
            const bool is_joined =
                is_keywords && (given.is_string() || literal.text.size() > bytes_max);
            for (const std::string& piece :
                 is_joined ? split(literal.text, {",", ";", "|", "\n", "，", "；", "、"})
                           : std::vector{literal.text}) {
                std::string word =
                    line(field, piece, bytes_max, is_keywords ? TextKind::kWords : TextKind::kName);
                if (word.empty() || std::ranges::count(list, word) > 0) {
                    continue;
                }
                if (list.size() == count_max) {
                    note(field, word, "", "too many; left out from here", "数量过多，自此略去");
                    return;
                }
                list.Add(std::move(word));
            }
        }
    }

    // Whole values give way, beginning with those that matter least for rights.
    void fit_details() {
        const auto must_go = [&](bool is_there, const char* field) {
            const bool goes = is_there && details_.ByteSizeLong() > kDetailsBytesMax;
            if (goes) {
                note(field, "", "", "no room within 32 KiB", "超出 32 KiB 上限");
            }
            return goes;
        };
        if (must_go(!details_.outline().empty(), "spatial")) {
            details_.clear_outline();
        }
        while (must_go(details_.translations_size() > 0, "translation")) {
            details_.mutable_translations()->RemoveLast();
        }
        while (must_go(details_.distributions_size() > 1, "distribution")) {
            details_.mutable_distributions()->RemoveLast();
        }
        if (must_go(details_.has_description(), "description")) {
            details_.clear_description();
        }
        if (must_go(true, "theme, language, distribution")) {
            details_.clear_themes();
            details_.clear_languages();
            details_.clear_distributions();
        }
    }

    const json::value& terms_;
    const HarvestOptions& options_;
    HarvestedDataset& record_;
    Language language_;
    wire::Dataset& dataset_ = record_.dataset;
    wire::DatasetDetails& details_ = record_.details;
};

std::string shortened(const std::string& text) {
    std::size_t end = 0;
    while (end < std::min(text.size(), kNoteBytesMax)) {
        end += character_at(text, end).size();
    }
    return text.substr(0, end).append(end < text.size() ? "…" : "");
}

}  // namespace

void add_note(HarvestedDataset& record, HarvestNote note) {
    if (record.notes.size() < kNotesMax) {
        record.notes.push_back(
            {std::move(note.field), shortened(note.from), shortened(note.to), std::move(note.why)});
    }
}

DateOrder date_order_of(const HarvestOptions& options) {
    if (options.date_order.empty()) {
        return DateOrder::kUnknown;
    }
    return options.date_order == "dmy" ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
}

void describe(const json::value& terms, const HarvestOptions& options, HarvestedDataset& record) {
    Describer(terms, options, record).run();
}

}  // namespace sanquan::imports::forms
