// OpenTender: the authority of a sector announces a franchise; bids open after the notice period.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/running_periods.h"
#include "contracts/tenders/tender.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kTenderReference = "tender";

Verdict check_procedure(const wire::OpenTender& operation, const Context& context,
                        const ReadView& view) {
    const std::uint64_t longest = parameter(view, context, Parameter::kTenderProcedureMsMax);
    // The end lies ahead of the block's time: bids open after the notice.
    if (operation.reveal_ends_ms() - context.time.value <= longest) {
        return kPass;
    }
    return refuse(Code::kBadPeriod, {fact("reveal_ends", TimeMs{operation.reveal_ends_ms()})},
                  {parameter_fact(view, context, Parameter::kTenderProcedureMsMax)});
}

// Bidders besides the organiser's own must be able to keep the times.
Verdict check_windows(const wire::OpenTender& operation, const Context& context,
                      const ReadView& view) {
    const auto ends = [&](std::uint64_t from_ms, Parameter periods) {
        return add_periods(view, context.chain.profile, TimeMs{from_ms},
                           parameter(view, context, periods));
    };
    const TimeMs close_earliest = ends(operation.bids_open_ms(), Parameter::kTenderBiddingPeriods);
    const TimeMs reveal_earliest = ends(operation.bids_close_ms(), Parameter::kTenderRevealPeriods);
    if (operation.bids_close_ms() >= close_earliest.value &&
        operation.reveal_ends_ms() >= reveal_earliest.value) {
        return kPass;
    }
    return refuse(Code::kBadPeriod,
                  {fact("bids_close", TimeMs{operation.bids_close_ms()}),
                   fact("reveal_ends", TimeMs{operation.reveal_ends_ms()}),
                   parameter_fact(view, context, Parameter::kTenderBiddingPeriods),
                   parameter_fact(view, context, Parameter::kTenderRevealPeriods)},
                  {fact("bids_close_at_earliest", close_earliest),
                   fact("reveal_ends_at_earliest", reveal_earliest)});
}

}  // namespace

std::optional<wire::TenderRecord> open_tender(const ReadView& view, ByteView id, Verdict& verdict) {
    auto tender = id.empty() ? std::nullopt : load<wire::TenderRecord>(view, keys::tender(id));
    if (!tender) {
        verdict = refuse(Code::kTenderUnknown, {fact("tender", id)});
    } else if (tender->status() != wire::TENDER_OPEN) {
        const bool is_awarded = tender->status() == wire::TENDER_AWARDED;
        verdict = refuse(Code::kTenderClosed,
                         {fact("tender", id), fact("status", is_awarded ? "awarded" : "cancelled"),
                          fact("winner", tender->winner())});
    }
    return verdict.refused() ? std::nullopt : std::move(tender);
}

TimeMs award_deadline(const ReadView& view, const Context& context,
                      const wire::TenderRecord& tender) {
    return period_end(view, context, Parameter::kTenderAwardPeriods,
                      TimeMs{tender.terms().reveal_ends_ms()}, TimeMs{tender.opened_ms()});
}

Verdict require_organiser(const ReadView& view, const Context& context, ByteView id,
                          const wire::TenderRecord& tender) {
    const std::string& sender = context.sender;
    const std::string& sector = tender.terms().sector();
    const bool in_office =
        holds_role(view, context, tender.organiser(), wire::SECTOR_AUTHORITY, sector);
    if (in_office && tender.organiser() == sender) {
        return kPass;
    }
    if (!context.has(Change::kTendersEnd) ||
        (in_office && context.time < award_deadline(view, context, tender))) {
        return refuse(Code::kNotOrganiser, {fact("sender", sender)},
                      {fact("organiser", tender.organiser()), fact("sector", sector)});
    }
    const bool is_authority = holds_role(view, context, sender, wire::SECTOR_AUTHORITY, sector) ||
                              holds_role(view, context, sender, wire::INFORMATISATION_AUTHORITY);
    if (is_authority && !exists<tables::Bid>(view, id, sender)) {
        return kPass;
    }
    return refuse(Code::kNotOrganiser, {fact("sender", sender)},
                  {fact("stand_in", "a sector or informatisation authority that has not bid"),
                   fact("sector", sector)});
}

Verdict OpenTenderContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    if (operation.title().zh().empty() && operation.title().en().empty()) {
        return refuse(Code::kMissingField, {fact("field", "title")});
    }
    SANQUAN_TRY_PASS(
        check_optional_name("title.zh", operation.title().zh(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(
        check_optional_name("title.en", operation.title().en(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("source", operation.source(), limits::kNameBytesMax));
    if (operation.bids_open_ms() >= operation.bids_close_ms() ||
        operation.bids_close_ms() >= operation.reveal_ends_ms()) {
        return refuse(Code::kBadPeriod, {fact("bids_open", TimeMs{operation.bids_open_ms()}),
                                         fact("bids_close", TimeMs{operation.bids_close_ms()}),
                                         fact("reveal_ends", TimeMs{operation.reveal_ends_ms()})});
    }
    return kPass;
}

Verdict OpenTenderContract::check(const Preflighted<Operation>& preflighted, const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_sector(view, operation.sector()));
    SANQUAN_TRY_PASS(require_role(view, context, wire::SECTOR_AUTHORITY, operation.sector()));
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kTenderReference, operation.reference()));
    const TimeMs notice_ends =
        add_periods(view, context.chain.profile, context.time,
                    parameter(view, context, Parameter::kTenderNoticePeriods));
    if (operation.bids_open_ms() < notice_ends.value) {
        return refuse(Code::kNoticeTooShort,
                      {fact("bids_open", TimeMs{operation.bids_open_ms()}),
                       parameter_fact(view, context, Parameter::kTenderNoticePeriods)},
                      {fact("bids_open_at_earliest", notice_ends)});
    }
    SANQUAN_TRY_PASS(check_procedure(operation, context, view));
    SANQUAN_TRY_PASS(check_windows(operation, context, view));
    const std::uint64_t longest = parameter(view, context, Parameter::kFranchiseTermMsMax);
    if (operation.franchise_term_ms() == 0 || operation.franchise_term_ms() > longest) {
        return refuse(Code::kBadPeriod, {fact("franchise_term_ms", operation.franchise_term_ms())},
                      {fact("at_most_ms", longest)});
    }
    return require_new(view, keys::tender(make_id("T", context)));
}

Outcome OpenTenderContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const std::string id = make_id("T", context);
    wire::TenderRecord tender;
    *tender.mutable_terms() = operation;
    tender.set_organiser(context.sender);
    tender.set_opened_ms(context.time.value);
    tender.set_status(wire::TENDER_OPEN);
    store(overlay, keys::tender(id), tender);
    use_reference(overlay, context, kTenderReference, operation.reference(), id);
    return {id,
            {fact("bids_open", TimeMs{operation.bids_open_ms()}),
             fact("bids_close", TimeMs{operation.bids_close_ms()}),
             fact("reveal_ends", TimeMs{operation.reveal_ends_ms()})}};
}

}  // namespace sanquan::contracts
