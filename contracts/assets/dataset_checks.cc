#include "contracts/assets/dataset_checks.h"

#include <initializer_list>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/model/dataset_rules.h"

namespace sanquan::contracts {
namespace {

constexpr int kKeywordsMax = 64;

Verdict require_field(std::string_view field, std::string_view value) {
    return value.empty() ? refuse(Code::kBadDataset, {fact("missing", field)}) : kPass;
}

// Puts visible characters of the same length in place of joiners, so that the rule for names can judge the rest.
// A leading joiner joins nothing and stays, which keeps out texts that are wholly invisible.
void mask_joiners(std::string& text) {
    for (const std::string_view joiner : {"\u200C", "\u200D"}) {
        for (auto at = text.find(joiner, 1); at != std::string::npos; at = text.find(joiner, at)) {
            text.replace(at, joiner.size(), joiner.size(), '-');
        }
    }
}

Verdict check_detail_lines(std::string_view field, std::initializer_list<std::string_view> lines) {
    for (const std::string_view line : lines) {
        std::string masked(line);
        mask_joiners(masked);
        SANQUAN_TRY_PASS(check_optional_name(field, masked, kDetailsBytesMax));
    }
    return kPass;
}

Verdict check_detail_prose(std::string_view field, std::string_view text) {
    return pass_or_refuse(check_free_text(text, kDetailsBytesMax), field);
}

Verdict check_detail_count(std::string_view field, int count) {
    return count <= kDetailsListMax ? kPass
                                    : refuse(Code::kTooLong, {fact("field", field)},
                                             {fact("at_most", std::uint64_t{kDetailsListMax})});
}

Verdict check_detail_list(std::string_view field,
                          const google::protobuf::RepeatedPtrField<std::string>& list) {
    SANQUAN_TRY_PASS(check_detail_count(field, list.size()));
    for (const std::string& entry : list) {
        SANQUAN_TRY_PASS(check_detail_lines(field, {entry}));
    }
    return kPass;
}

Verdict check_details(const wire::DatasetDetails& details) {
    if (details.ByteSizeLong() > kDetailsBytesMax) {
        return refuse(Code::kTooLong, {fact("field", "details")},
                      {fact("at_most", std::uint64_t{kDetailsBytesMax})});
    }
    SANQUAN_TRY_PASS(check_detail_prose("description.zh", details.description().zh()));
    SANQUAN_TRY_PASS(check_detail_prose("description.en", details.description().en()));
    SANQUAN_TRY_PASS(check_detail_prose("license_text", details.license_text()));
    SANQUAN_TRY_PASS(check_detail_prose("outline", details.outline()));
    SANQUAN_TRY_PASS(check_detail_lines("license_name", {details.license_name()}));
    SANQUAN_TRY_PASS(check_detail_list("languages", details.languages()));
    SANQUAN_TRY_PASS(check_detail_list("publisher_path", details.publisher_path()));
    SANQUAN_TRY_PASS(check_detail_list("themes", details.themes()));
    SANQUAN_TRY_PASS(check_detail_count("distributions", details.distributions_size()));
    for (const wire::Distribution& one : details.distributions()) {
        SANQUAN_TRY_PASS(check_detail_lines(
            "distributions", {one.download_url(), one.access_url(), one.media_type(), one.format(),
                              one.title(), one.license()}));
    }
    SANQUAN_TRY_PASS(check_detail_count("translations", details.translations_size()));
    for (const wire::Translation& one : details.translations()) {
        SANQUAN_TRY_PASS(check_detail_lines("translations", {one.language(), one.title()}));
        SANQUAN_TRY_PASS(check_detail_prose("translations", one.description()));
    }
    return kPass;
}

}  // namespace

Verdict check_dataset(const wire::Dataset& dataset) {
    SANQUAN_TRY_PASS(require_field("catalogue", dataset.catalogue()));
    SANQUAN_TRY_PASS(require_field("identifier", dataset.identifier()));
    SANQUAN_TRY_PASS(require_field("publisher", dataset.publisher()));
    SANQUAN_TRY_PASS(require_field("title", dataset.title().zh() + dataset.title().en()));
    struct Bounded {
        std::string_view field;
        const std::string& value;
        std::size_t bytes_max;
    };
    const Bounded texts[] = {
        {"catalogue", dataset.catalogue(), limits::kReferenceBytesMax},
        {"identifier", dataset.identifier(), limits::kNameBytesMax},
        {"title.zh", dataset.title().zh(), limits::kNameBytesMax},
        {"title.en", dataset.title().en(), limits::kNameBytesMax},
        {"publisher", dataset.publisher(), limits::kNameBytesMax},
        {"media_type", dataset.media_type(), limits::kReferenceBytesMax},
        {"accrual_periodicity", dataset.accrual_periodicity(), limits::kReferenceBytesMax},
        {"spatial", dataset.spatial(), limits::kNameBytesMax},
        {"temporal", dataset.temporal(), limits::kNameBytesMax},
        {"license", dataset.license(), limits::kNameBytesMax},
        {"landing_page", dataset.landing_page(), 2 * limits::kNameBytesMax},
        {"issued", dataset.issued(), limits::kIdentifierBytesMax},
        {"modified", dataset.modified(), limits::kIdentifierBytesMax},
    };
    for (const Bounded& text : texts) {
        SANQUAN_TRY_PASS(check_optional_name(text.field, text.value, text.bytes_max));
    }
    if (dataset.keywords_size() > kKeywordsMax) {
        return refuse(Code::kTooLong, {fact("field", "keywords")},
                      {fact("at_most", std::uint64_t{kKeywordsMax})});
    }
    for (const std::string& keyword : dataset.keywords()) {
        SANQUAN_TRY_PASS(check_optional_name("keywords", keyword, limits::kReferenceBytesMax));
    }
    return dataset.description().empty() ? kPass
                                         : check_digest("description", dataset.description());
}

Verdict check_dataset(const wire::Dataset& dataset, const wire::DatasetDetails& details) {
    wire::Dataset masked = dataset;
    for (std::string* text :
         {masked.mutable_title()->mutable_zh(), masked.mutable_title()->mutable_en(),
          masked.mutable_publisher(), masked.mutable_spatial(), masked.mutable_license()}) {
        mask_joiners(*text);
    }
    for (std::string& keyword : *masked.mutable_keywords()) {
        mask_joiners(keyword);
    }
    SANQUAN_TRY_PASS(check_dataset(masked));
    return check_details(details);
}

Verdict check_dataset_forms(const wire::Dataset& dataset, const wire::DatasetDetails& details) {
    const auto found = find_malformed(dataset, details);
    return found.empty() ? kPass
                         : refuse(Code::kBadFieldForm, {fact("field", found.front().field)},
                                  {fact("example", found.front().example)});
}

}  // namespace sanquan::contracts
