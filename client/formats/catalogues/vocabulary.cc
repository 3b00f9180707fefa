#include "client/formats/catalogues/vocabulary.h"

#include <unicode/locid.h>

#include <map>
#include <regex>
#include <utility>

#include "client/formats/catalogues/text.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::cli::forms {
namespace {

// BOUND: std::regex recurses once per character.
constexpr std::size_t kPatternBytesMax = 200;

class Spellings {
  public:
    // Each row has a value, then its spellings between blanks.
    Spellings(std::initializer_list<std::pair<const char*, const char*>> rows) {
        for (const auto& [value, spellings] : rows) {
            for (const std::string& spelling : split(spellings, {" "})) {
                values_.emplace(fold(spelling), value);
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
    static const std::regex kLicence(
        "(?:creativecommonsorglicensesby|ccby|creativecommonsattribution)(nc|noncommercial)?"
        "(?:(sa|sharealike)|(nd|noderivatives|noderivs))?(?:([1-4])([05]))?(?:international)?");
    std::smatch match;
    if (key.size() > kPatternBytesMax || !std::regex_match(key, match, kLicence)) {
        return "";
    }
    std::string name = "CC BY";
    name.append(match[1].matched ? "-NC" : "")
        .append(match[2].matched ? "-SA" : "")
        .append(match[3].matched ? "-ND" : "");
    return match[4].matched ? name + " " + match.str(4) + "." + match.str(5) : name;
}

}  // namespace

std::optional<std::string> usual_period(std::string_view text) {
    static const Spellings kPeriods = {
        {"",
         "irregular irreg never none n/a unknown other as-needed not-planned eventual 不定期 "
         "不定时 不定時 不更新 一次性 按需"},
        {"R/PT1S",
         "real-time continuous continuously continual continuously-updated cont update-cont 实时 "
         "即时 即時 實時"},
        {"R/PT1M", "1min 每分钟 每分鐘"},
        {"R/PT5M", "5min"},
        {"R/PT10M", "10min"},
        {"R/PT15M", "15min"},
        {"R/PT30M", "30min"},
        {"R/PT1H", "hourly 每小时 每小時"},
        {"R/PT2H", "bihourly"},
        {"R/PT3H", "trihourly"},
        {"R/PT12H", "daily-2 12hrs"},
        {"R/P1D", "daily 每日 每天 日"},
        {"R/P0.33W", "three-times-a-week weekly-3"},
        {"R/P3.5D", "semiweekly weekly-2"},
        {"R/P1W", "weekly 每周 每週 周"},
        {"R/P2W", "biweekly fortnightly 每两周 每兩週"},
        {"R/P0.33M", "three-times-a-month monthly-3 每旬"},
        {"R/P0.5M", "semimonthly monthly-2 每半月"},
        {"R/P1M", "monthly 每月 月 月度"},
        {"R/P2M", "bimonthly 每两月"},
        {"R/P3M", "quarterly 每季 每季度 季度"},
        {"R/P4M", "three-times-a-year annual-3"},
        {"R/P6M", "semiannual semiannually half-yearly annual-2 每半年 半年"},
        {"R/P1Y", "annual annually yearly 每年 年 年度"},
        {"R/P2Y", "biennial 每两年 每兩年"},
        {"R/P3Y", "triennial"},
        {"R/P4Y", "quadrennial"},
        {"R/P5Y", "quinquennial"},
        {"R/P10Y", "decennial"},
        {"R/P20Y", "bidecennial"},
        {"R/P30Y", "tridecennial"}};
    static const std::regex kDuration(
        R"((?:R\d*/(?:\d[^/]*/)?)?(P(?=.)(?:\d+(?:[.,]\d+)?[YMWD]){0,4}(?:T(?:\d+(?:[.,]\d+)?[HMS]){1,3})?))");
    const std::string head = upper_cell(entry_name(text.substr(0, text.find('('))));
    if (std::smatch match; head.size() <= 60 && std::regex_match(head, match, kDuration)) {
        return std::string("R/").append(match.str(1));
    }
    const auto period = kPeriods.find(head);
    return period || !head.ends_with("更新") ? period
                                             : kPeriods.find(head.substr(0, head.rfind("更新")));
}

std::string usual_language(std::string_view text) {
    static const Spellings kLanguages = {{"zh", "chinese chi 中文 汉语 漢語"},
                                         {"zh-Hans", "简体中文"},
                                         {"zh-Hant", "繁體中文 正體中文 繁体中文"},
                                         {"en", "english 英文 英语 英語"},
                                         {"en-US", "us-en"},
                                         {"es", "spanish español"},
                                         {"fr", "french français fre"},
                                         {"de", "german deutsch ger"},
                                         {"ja", "japanese 日文 日本語"}};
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
    static const Spellings kFormats = {
        {"text/csv", "csv"},
        {"text/tab-separated-values", "tsv"},
        {"text/plain", "txt text"},
        {"text/html", "html htm"},
        {"text/turtle", "ttl turtle rdf-turtle"},
        {"application/json", "json"},
        {"application/ld+json", "json-ld"},
        {"application/geo+json", "geojson"},
        {"application/xml", "xml"},
        {"application/rdf+xml", "rdf rdf-xml"},
        {"application/rss+xml", "rss"},
        {"application/gml+xml", "gml"},
        {"application/pdf", "pdf"},
        {"application/zip", "zip"},
        {"application/gzip", "gz gzip"},
        {"application/vnd.ms-excel", "xls excel"},
        {"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx"},
        {"application/vnd.openxmlformats-officedocument.wordprocessingml.document", "docx"},
        {"application/msword", "doc"},
        {"application/vnd.oasis.opendocument.spreadsheet", "ods"},
        {"application/vnd.google-earth.kml+xml", "kml"},
        {"application/vnd.google-earth.kmz", "kmz"},
        {"application/vnd.shp", "shp shapefile"},
        {"application/geopackage+sqlite3", "gpkg"},
        {"application/vnd.apache.parquet", "parquet"},
        {"application/x-netcdf", "netcdf"},
        {"image/jpeg", "jpg jpeg"},
        {"image/png", "png"},
        {"image/tiff", "tif tiff geotiff"}};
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
    static const Spellings kLicences = {
        {"CC0 1.0", "cc0 cc0-1.0 cc-zero creativecommons.org/publicdomain/zero/1.0"},
        {"Public Domain Mark 1.0",
         "creativecommons.org/publicdomain/mark/1.0 "
         "creativecommons.org/publicdomain/mark/1.0/other-pd"},
        {"ODbL 1.0",
         "odbl odbl-1.0 odc-odbl opendatacommons.org/licenses/odbl "
         "opendatacommons.org/licenses/odbl/1.0 open-data-commons-open-database-license-odbl"},
        {"ODC-By 1.0",
         "odc-by odc-by-1.0 opendatacommons.org/licenses/by opendatacommons.org/licenses/by/1.0"},
        {"PDDL 1.0",
         "pddl pddl-1.0 odc-pddl opendatacommons.org/licenses/pddl "
         "opendatacommons.org/licenses/pddl/1.0"},
        {"US Government Work", "usa.gov/government-works"},
        {"US Public Domain", "us-pd usa.gov/publicdomain/label/1.0"},
        {"UK Open Government Licence",
         "uk-ogl uk-open-government-licence-ogl reference.data.gov.uk/id/open-government-licence "
         "nationalarchives.gov.uk/doc/open-government-licence"},
        {"UK Open Government Licence 2.0",
         "ogl-uk-2.0 nationalarchives.gov.uk/doc/open-government-licence/version/2"},
        {"UK Open Government Licence 3.0",
         "ogl-uk-3.0 nationalarchives.gov.uk/doc/open-government-licence/version/3"},
        {"Open Government Data License 1.0", "data.gov.tw/license 政府資料開放授權條款-第1版"}};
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
    // 共享 is sharing within government, so even 无条件共享 is not public.
    static const Spellings kLevels = {
        {"PUBLIC",
         "public open unrestricted 公开 公開 开放 開放 无条件开放 "
         "普遍开放 完全开放 一般民眾"},
        {"RESTRICTED_PUBLIC",
         "restricted restricted-public 受限 受限公开 受限开放 "
         "有条件开放 依申请开放 依申请公开 有条件公开 有条件共享 无条件共享"},
        {"NON_PUBLIC",
         "non-public private closed confidential sensitive 不公开 "
         "不公開 非公开 不开放 不予开放 不共享 不予共享"}};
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

}  // namespace sanquan::cli::forms
