#include "client/import/catalogues/vocabulary.h"

#include <unicode/locid.h>

#include <map>

#include "client/import/catalogues/text.h"
#include "client/support/pattern.h"
#include "ledger/display/word_tables.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::imports::forms {
namespace {

// BOUND: a pattern recurses once per character.
constexpr std::size_t kPatternBytesMax = 200;

class Spellings {
  public:
    // Each row of the word table has a value, then its spellings between blanks.
    explicit Spellings(std::string_view table) {
        for (const WordRow& row : word_rows(table)) {
            for (const std::string& spelling : split(row[1], {" "})) {
                values_.emplace(fold(spelling), row[0]);
            }
        }
    }
    [[nodiscard]] std::optional<std::string> find(std::string_view text) const {
        const auto found = values_.find(fold(text));
        return found == values_.end() ? std::nullopt : std::optional(found->second);
    }

  private:
    std::map<std::string, std::string> values_;
};

// A controlled vocabulary names its entries by the end of their address.
std::string_view entry_name(std::string_view text) {
    return text.starts_with("http") ? last_segment(text) : text;
}

std::string creative_commons(const std::string& key) {
    static const Pattern kLicence(
        "(?:creativecommonsorglicensesby|ccby|creativecommonsattribution)(nc|noncommercial)?"
        "(?:(sa|sharealike)|(nd|noderivatives|noderivs))?(?:([1-4])([05]))?(?:international)?");
    const auto match = key.size() <= kPatternBytesMax ? kLicence.match(key) : std::nullopt;
    if (!match) {
        return "";
    }
    const auto has = [&match](std::size_t group) { return !match->at(group).text.empty(); };
    std::string name = "CC BY";
    name.append(has(1) ? "-NC" : "").append(has(2) ? "-SA" : "").append(has(3) ? "-ND" : "");
    return has(4) ? name + " " + match->at(4).text + "." + match->at(5).text : name;
}

}  // namespace

std::optional<std::string> usual_period(std::string_view text) {
    static const Spellings kPeriods("periods");
    static const Pattern kDuration(
        R"((?:R\d*/(?:\d[^/]*/)?)?(P(?=.)(?:\d+(?:[.,]\d+)?[YMWD]){0,4}(?:T(?:\d+(?:[.,]\d+)?[HMS]){1,3})?))");
    const std::string head = upper_cell(entry_name(text.substr(0, text.find('('))));
    if (const auto match = head.size() <= 60 ? kDuration.match(head) : std::nullopt) {
        return std::string("R/").append(match->at(1).text);
    }
    const auto period = kPeriods.find(head);
    return period || !head.ends_with("更新") ? period
                                             : kPeriods.find(head.substr(0, head.rfind("更新")));
}

std::string usual_language(std::string_view text) {
    static const Spellings kLanguages("languages");
    const std::string tag(entry_name(text));
    const std::size_t letters = tag.substr(0, tag.find_first_of("-_")).size();
    if (const auto known = kLanguages.find(tag);
        known || letters < 2 || letters > 3 || tag.size() > 35) {
        return known.value_or("");
    }
    UErrorCode status = U_ZERO_ERROR;
    const auto usual = icu::Locale(tag.c_str()).toLanguageTag<std::string>(status);
    return usual.starts_with("und") ? "" : usual;
}

std::string usual_media_type(std::string_view text) {
    static const Spellings kFormats("media_types");
    constexpr std::string_view kRegistry = "/media-types/";
    if (const std::size_t at = text.find(kRegistry); at != kNowhere) {
        text.remove_prefix(at + kRegistry.size());
    }
    std::string type = lower_case(trim(text.substr(0, text.find(';'))));
    if (type.size() <= 128 && is_dataset_media_type(type) &&
        is_among(type.substr(0, type.find('/')),
                 {"application", "audio", "font", "image", "message", "model", "multipart", "text",
                  "video"})) {
        return type;
    }
    return kFormats.find(entry_name(text)).value_or("");
}

// Only the whole text counts: "CC BY 4.0, except for the photographs" is another licence.
std::string usual_licence(std::string_view text) {
    static const Spellings kLicences("licences");
    std::string key = fold(text.substr(0, std::min(text.find("/legalcode"), text.find("/deed"))));
    for (const std::string_view start :
         {"https", "http", "www", "opendefinitionorglicenses", "spdxorglicenses",
          "publicationseuropaeuresourceauthoritylicence"}) {
        key.erase(0, key.starts_with(start) ? start.size() : 0);
    }
    const auto known = kLicences.find(key);
    return known ? *known : creative_commons(key);
}

std::string usual_access(std::string_view text) {
    static const Spellings kLevels("access_levels");
    return kLevels.find(entry_name(text)).value_or("");
}

std::string usual_url(std::string_view text) {
    const std::size_t colon = text.find("://");
    std::string url = lower_case(text.substr(0, colon));
    if (colon == kNowhere || colon + 3 == text.size() ||
        !is_among(url, {"http", "https", "ftp", "ftps", "sftp", "s3"})) {
        return "";
    }
    for (const char c : text.substr(colon)) {
        url += c == ' ' ? std::string_view("%20") : std::string_view(&c, 1);
    }
    return url;
}

}  // namespace sanquan::imports::forms
