#include "client/trade/sell/later_choices.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/seller/storage/kept_editions.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/listing/grant_plan.h"
#include "client/trade/sell/listing/listing_plan.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "ledger/model/asset_code.h"

namespace sanquan::trade {
namespace {

bool states_other(const SaleOption& option, const std::string& registered) {
    return option.is_stated && option.text != registered;
}

// Whether --OPTION or --OPTION-zh differs from a text in two languages.
bool states_other_text(const SaleOption& option, const SaleOption& chinese, const api::Text& text) {
    return states_other(chinese, text.zh()) ||
           (states_other(option, text.en()) && states_other(option, text.zh()));
}

// The seller of a series overwrites its file every day, also while the offices decide. The service has its own copy.
bool has_other_content(const SellingParty& party, const Sale& sale) {
    const bool is_next_edition =
        sale.series.is_live && !sale.options.asset.is_stated &&
        (sale.series.has_editions || sale.terms.seller != party.id ||
         seller::find_kept_edition(party.folder, sale.file.asset, sale.way.asset.content()));
    return sale.is_changed && !is_next_edition;
}

bool was_sold(const SellingParty& party, const Sale& sale) {
    const OwnerShares& owners = sale.way.owners;
    const bool was_own = sale.options.identifier.is_set && !sale.options.asset.is_stated &&
                         named_owners(sale).contains(party.id);
    return was_own && !owners.empty() && !owners.contains(party.id);
}

// The first option that differs from the registration, or an empty text.
Result<std::string> find_other_declaration(const SellingParty& party, Ledger& ledger,
                                           const Sale& sale) {
    const std::string& code = sale.file.asset;
    const api::AssetRecord& asset = sale.way.asset;
    api::Asset entry;
    if (sale.options.description.is_stated || sale.options.description_zh.is_stated ||
        sale.options.identifier.is_stated) {
        SANQUAN_TRY_ASSIGN(entry, api::get_asset(ledger, code));
    }
    const auto declarations = std::to_array<std::pair<const char*, bool>>({
        {"title",
         states_other_text(sale.options.title, sale.options.title_zh, sale.way.answer.title())},
        {"description", states_other_text(sale.options.description, sale.options.description_zh,
                                          entry.details().description())},
        {"source", states_other(sale.options.source, asset.source_class_text())},
        {"access", states_other(sale.options.access, asset.access_text())},
        {"level", asset.level() == api::Level::kGeneral &&
                      states_other(sale.options.level, asset.level_text())},
        {"owner", sale.options.owner.is_stated && named_owners(sale) != sale.way.owners},
        {"sector", states_other(sale.options.sector, std::string(sector_of(code)))},
        {"updates", will_revise_frequency(sale) && !sale.way.owners.contains(party.id)},
        {"date",
         sale.series.has_editions && states_other(sale.options.date, sale.series.first_date)},
        {"rows", sale.series.has_editions && sale.series.has_other_rows},
        {"identifier",
         states_other(sale.options.identifier, entry.dataset().dataset().identifier())},
    });
    for (const auto& [option, differs] : declarations) {
        if (differs) {
            return option;
        }
    }
    return "";
}

// Every licence must end within the seller's grant.
bool outlasts_grant(const Sale& sale) {
    const std::uint64_t end_ms = planned_grant_end_ms(sale);
    const bool is_too_long =
        std::ranges::any_of(sale.way.answer.steps(), [](const api::SaleStep& step) {
            return step.step() == "grant" && step.refusal().code() == text(Code::kTermWidened);
        });
    const bool is_too_late =
        sale.options.until.is_stated && sale.terms.until_ms + sale.terms.term_ms > end_ms;
    return end_ms > sale.way.time_ms && (is_too_long || is_too_late);
}

// The owners fix the minimum price and their share in the grant.
bool changes_operators_grant(const Sale& sale) {
    const SaleTerms& terms = sale.terms;
    if (const auto& least = sale.minimum_call_price;
        least && sale.options.call_price.is_stated &&
        (undercuts(terms.calls, *least) || undercuts(*least, terms.calls))) {
        return true;
    }
    return sale.granted &&
           ((sale.options.price.is_stated &&
             terms.price.SerializeAsString() != sale.granted->price_min().SerializeAsString()) ||
            (sale.options.owners_share.is_stated &&
             terms.owners_share != sale.granted->owners_basis_points()));
}

// The rest of the listing is the operator's.
bool changes_operators_listing(const Session& session, Sale sale) {
    sale.options.extend.clear();
    sale.options.updates.clear();
    sale.options.price.clear();
    if (sale.minimum_call_price) {
        sale.options.call_price.clear();
    }
    return !sale.way.grant.empty() && sale.way.unsellable.empty() &&
           (will_replace_listing(session, sale) || changes_vat(sale));
}

// An operator cannot give itself the longer grant that a longer term or a later end needs.
bool needs_owners_grant(const Session& session, const SellingParty& party, const Sale& sale) {
    if (!sale.listed || sale.way.owners.contains(party.id)) {
        return false;
    }
    if (sale.way.grant.empty()) {
        return sale.options.term.is_stated || sale.options.extend.is_stated;
    }
    return sale.options.extend.is_stated && !sale.chosen.is_waiting && is_running_out(sale) &&
           !will_replace_listing(session, sale);
}

}  // namespace

std::optional<SaleConflict> find_plan_conflict(const Session& session, const Sale& sale) {
    using enum SaleConflict::Kind;
    const auto planned = planned_listing(session, sale);
    const bool is_subscription = planned && planned->plan().subscription();
    if (sale.options.date.is_stated && !is_series(sale)) {
        return SaleConflict{kNoSubscription, "date"};
    }
    if (sale.options.rows.is_stated && !is_series(sale)) {
        return SaleConflict{kNoSubscription, "rows"};
    }
    if (planned && !is_subscription && sale.options.history.is_stated &&
        sale.terms.history_ms != 0) {
        return SaleConflict{kNoSubscription, "history"};
    }
    if (is_subscription && sale.options.uses.is_stated && sale.terms.uses != 0) {
        return SaleConflict{kIsSubscription, "uses"};
    }
    if (is_subscription && sale.options.sealed.is_stated) {
        return SaleConflict{kIsSubscription, "sealed"};
    }
    return std::nullopt;
}

Result<std::optional<SaleConflict>> find_sale_conflict(const Session& session,
                                                       const SellingParty& party, Ledger& ledger,
                                                       const Sale& sale) {
    using enum SaleConflict::Kind;
    if (was_sold(party, sale)) {
        return SaleConflict{kAssetSold, sale.way.owners.begin()->first};
    }
    if (has_other_content(party, sale)) {
        return SaleConflict{kOtherContent};
    }
    if (outlasts_grant(sale)) {
        return SaleConflict{kTermTooLong};
    }
    if (!sale.signed_steps.empty()) {
        return std::nullopt;  // the rest was checked before the first signature
    }
    SANQUAN_TRY_ASSIGN(const std::string option, find_other_declaration(party, ledger, sale));
    if (!option.empty()) {
        return SaleConflict{kOtherDeclaration, option};
    }
    const bool has_operator = sale.terms.seller != party.id;
    if (!has_operator && needs_owners_grant(session, party, sale)) {
        return SaleConflict{kGrantTooShort};
    }
    if (has_operator && changes_operators_grant(sale)) {
        return SaleConflict{kOperatorsGrant, binding_grant(party, sale)};
    }
    if (has_operator && changes_operators_listing(session, sale)) {
        return SaleConflict{kOperatorsListing};
    }
    return find_plan_conflict(session, sale);
}

bool states_lower_level(const Sale& sale) {
    const api::AssetRecord& asset = sale.way.asset;
    return !asset.empty() && asset.level() != api::Level::kGeneral &&
           states_other(sale.options.level, asset.level_text());
}

}  // namespace sanquan::trade
