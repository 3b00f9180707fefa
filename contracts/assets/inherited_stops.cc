#include "contracts/assets/inherited_stops.h"

#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/policy/subjects.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/delivery_stops.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

void add_halts_of(const std::string& code, std::set<std::string>& names) {
    names.insert({keys::asset(code), keys::join({"suspension", code})});
}

void add_halts_of_copies(const ReadView& view, const Context& context, const std::string& code,
                         std::set<std::string>& names) {
    const auto asset = peek_asset(view, code);
    const auto verdicts = or_blank(peek<tables::DigestVerdicts>(view, in_hex(asset->content())));
    for (const wire::AssetVerdict& copy : verdicts->assets()) {
        if (verdict_reaches(view, context, code, *asset, copy)) {
            add_halts_of(copy.asset(), names);
        }
    }
}

void add_seller_and_host(const ReadView& view, const std::string& code, const std::string& seller,
                         std::set<std::string>& names) {
    names.insert(keys::organisation(seller));
    const auto chosen = chosen_host(view, seller);
    if (!chosen || !is_agreed(view, {chosen->host(), seller, code})) {
        return;
    }
    names.insert(keys::organisation(chosen->host()));
    if (const auto offer = peek<tables::HostService>(view, chosen->host())) {
        names.insert(keys::revocation(hosting_role(chosen->host(), *offer)));
    }
}

}  // namespace

std::set<std::string> stops_that_would_reach(const ReadView& view, const Context& context,
                                             const std::string& code) {
    std::set<std::string> names;
    add_halts_of_copies(view, context, code, names);
    for (const wire::AggregationInput& source : sources_of_asset(view, code)) {
        add_halts_of(source.asset(), names);
        // A product of core data has no grading of its own to appeal.
        names.insert(keys::join({"grading", source.asset()}));
        add_halts_of_copies(view, context, source.asset(), names);
    }
    for (const std::string& seller : sellers_of_paid_licences(view, code)) {
        add_seller_and_host(view, code, seller, names);
    }
    if (const auto offers = peek<wire::OffersRecord>(view, keys::offers(code))) {
        add_seller_and_host(view, code, offers->seller(), names);
    }
    return names;
}

bool is_inherited_by(const ReadView& view, const Context& context, std::string_view name,
                     const std::string& code) {
    if (kind_of_key(name) != "edition") {
        return stops_that_would_reach(view, context, code).contains(std::string(name));
    }
    const Bytes content = peek_existing<wire::EditionRecord>(view, name)->content();
    return exists<tables::DigestStopped>(view, in_hex(content)) &&
           (peek_asset(view, code)->content() == content || edition_with(view, code, content) != 0);
}

}  // namespace sanquan::contracts
