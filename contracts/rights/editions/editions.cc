#include "contracts/rights/editions/editions.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/codec/team.pb.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

// Nobody can publish to the second, however often the dataset says that it changes.
constexpr std::uint64_t kLeastDelayMs = 60'000;

bool is_on_sale(const ReadView& view, const wire::EditionRecord& edition) {
    return edition.status() == wire::EDITION_PUBLISHED && edition.withdrawn_ms() == 0 &&
           !exists<tables::DigestStopped>(view, in_hex(edition.content()));
}

// The latest correction of an original, or the original, if that is on sale. Otherwise 0.
std::uint32_t on_sale_for(const ReadView& view, std::string_view code, std::uint32_t number) {
    auto edition = peek_existing<wire::EditionRecord>(view, keys::edition(code, number));
    if (edition->original() != number) {
        return 0;
    }
    if (edition->latest() != 0) {
        edition = peek_existing<wire::EditionRecord>(view, keys::edition(code, edition->latest()));
    }
    return is_on_sale(view, *edition) ? edition->number() : 0;
}

// Data of unknown class has the duties of public data.
bool is_sensitive(const ReadView& view, const Context& context, std::string_view code) {
    const wire::AssetRecord asset = with_all_verdicts(view, context, code, load_asset(view, code));
    return asset.source_class() != wire::ENTERPRISE_DATA || asset.level() > wire::GENERAL ||
           is_also_public_data(view, context, std::string(code));
}

std::vector<wire::Role> reviewers_of_series(const wire::SeriesRecord& series, bool adds_secrecy) {
    std::vector<wire::Role> offices;
    for (const int role : series.reviewers()) {
        offices.push_back(static_cast<wire::Role>(role));
    }
    if (adds_secrecy && std::ranges::count(offices, wire::SECRECY_AUTHORITY) == 0) {
        offices.push_back(wire::SECRECY_AUTHORITY);
    }
    std::ranges::sort(offices);
    return offices;
}

}  // namespace

Shared<wire::SeriesRecord> series_of(const ReadView& view, std::string_view code) {
    return or_blank(peek<tables::Series>(view, code));
}

std::uint32_t edition_count(const ReadView& view, std::string_view code) {
    const std::uint32_t recorded = series_of(view, code)->editions();
    return recorded != 0 || peek_asset(view, code)->content().empty() ? recorded : 1;
}

wire::EditionRecord present_content_as_edition(const ReadView& view, std::string_view code,
                                               std::uint32_t number) {
    const auto asset = peek_asset(view, code);
    wire::EditionRecord edition;
    edition.set_asset(std::string(code));
    edition.set_number(number);
    edition.set_original(number);
    edition.set_content(asset->content());
    edition.set_status(wire::EDITION_PUBLISHED);
    edition.set_recorded_ms(content_since(view, code, *asset));
    edition.set_published_ms(edition.recorded_ms());
    return edition;
}

std::optional<wire::EditionRecord> find_edition(const ReadView& view, std::string_view code,
                                                std::uint32_t number) {
    auto edition = load<wire::EditionRecord>(view, keys::edition(code, number));
    if (!edition && number == 1 && edition_count(view, code) == 1) {
        return present_content_as_edition(view, code, 1);
    }
    return edition;
}

wire::EditionRecord original_of(const ReadView& view, const wire::EditionRecord& edition) {
    return edition.original() == edition.number()
               ? edition
               : *find_edition(view, edition.asset(), edition.original());
}

std::uint32_t edition_with(const ReadView& view, std::string_view code, ByteView content) {
    const auto link = peek<tables::EditionOf>(view, code, in_hex(content));
    return link ? link->edition() : 0;
}

std::uint32_t newest_on_sale(const ReadView& view, std::string_view code) {
    const auto calendar = or_blank(peek<tables::Calendar>(view, code));
    std::uint32_t number = series_of(view, code)->newest();
    std::uint32_t left = kEditionsBackMax;
    for (const wire::DatedEdition& dated : calendar->newest()) {
        if (const std::uint32_t found = on_sale_for(view, code, dated.edition()); found != 0) {
            return found;
        }
        number = std::min(number, dated.edition() - 1);
        --left;
    }
    // Editions from before the calendar follow by their numbers.
    for (; number > 0 && left > 0; --number, --left) {
        if (const std::uint32_t found = on_sale_for(view, code, number); found != 0) {
            return found;
        }
    }
    return 0;
}

Verdict require_released(const ReadView& view, std::string_view code, ByteView content) {
    if (exists<tables::DigestStopped>(view, in_hex(content))) {
        return refuse(Code::kEditionStopped, {hex_fact("content", content)});
    }
    const auto link = peek<tables::EditionOf>(view, code, in_hex(content));
    return link && link->held()
               ? refuse(Code::kEditionWaiting,
                        {fact("asset", code), fact("edition", std::uint64_t{link->edition()})})
               : kPass;
}

Bytes series_description(const ReadView& view, const Context& context, std::string_view code) {
    const auto record = peek_existing<tables::Dataset>(view, code);
    const auto more = or_blank(peek<tables::DatasetDetails>(view, code));
    wire::Dataset described;
    described.set_description(record->dataset().description());
    described.set_accrual_periodicity(record->dataset().accrual_periodicity());
    *described.mutable_title() = more->details().description();  // one message to hash
    return Bytes(hash(context.chain.content_hash(), {encode(described)}).view());
}

bool is_live_data(const ReadView& view, std::string_view code) {
    const auto record = peek<tables::Dataset>(view, code);
    return record && record->dataset().real_time();
}

SeriesApproval approval_of_series(const ReadView& view, const Context& context,
                                  std::string_view code) {
    if (!is_live_data(view, code)) {
        return {};
    }
    const auto series = series_of(view, code);
    const Bytes description = series_description(view, context, code);
    return {.is_live = true,
            .is_graded = series->graded_as() == description,
            .is_reviewed = series->reviewed_as() == description};
}

Verdict require_approved_series(const ReadView& view, const Context& context,
                                std::string_view code) {
    const SeriesApproval approval = approval_of_series(view, context, code);
    if (!approval.is_live) {
        return refuse(Code::kNotLiveData, {fact("asset", code), fact("real_time", "no")},
                      {fact("operation", "revise_dataset")});
    }
    return approval.is_complete()
               ? kPass
               : refuse(
                     Code::kSeriesNotApproved, {fact("asset", code)},
                     {fact("operation", approval.is_graded ? "record_review" : "review_grading")});
}

std::vector<wire::Role> edition_reviewers(const ReadView& view, const Context& context,
                                          std::string_view code) {
    const auto series = series_of(view, code);
    return reviewers_of_series(*series,
                               !series->default_waived() && is_sensitive(view, context, code));
}

std::vector<wire::Role> reviewers_if_sensitive(const wire::SeriesRecord& series) {
    return reviewers_of_series(series, !series.default_waived());
}

TimeMs next_edition_due(const wire::SeriesRecord& series) {
    const std::uint64_t period = series.period_ms();
    return TimeMs{period == 0 ? 0
                              : series.last_ms() + period + std::max(period / 2, kLeastDelayMs)};
}

const wire::Publisher* find_publisher(const ReadView& view, std::string_view code,
                                      const wire::SeriesRecord& series,
                                      std::string_view organisation) {
    const auto named =
        std::ranges::find(series.publishers(), organisation, &wire::Publisher::organisation);
    // SECURITY: a thief may have named it. No recovery is on record before rules version 5.
    const auto has_recovered_since = [&](const wire::OwnershipShare& owner) {
        const auto recovery = peek<tables::Recovery>(view, owner.organisation());
        const Bytes naming = keys::join({keys::series(code), organisation});
        return recovery &&
               recovery->recoveries() !=
                   or_blank(peek<tables::Commitment>(view, owner.organisation(), naming))
                       ->recoveries();
    };
    return named != series.publishers().end() && has_same_owners(view, code, series) &&
                   std::ranges::none_of(series.allowed_by(), has_recovered_since)
               ? &*named
               : nullptr;
}

bool has_same_owners(const ReadView& view, std::string_view code,
                     const wire::SeriesRecord& series) {
    const auto encoded = [](const wire::OwnershipShare& share) { return encode(share); };
    return std::ranges::equal(series.allowed_by(), peek_asset(view, code)->owners(), {}, encoded,
                              encoded);
}

}  // namespace sanquan::contracts
