#include "node/reports/stock_duties.h"

#include <map>
#include <string>
#include <utility>

#include "contracts/gate/hosting.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/holding.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// On a ledger of a released rules version, the plain tables keep their rows.
bool shows_whole_stock(const Agenda& agenda) {
    return agenda.is_paged() || agenda.source.context.has(contracts::Change::kSeriesHaveCalendars);
}

void add_lacking_file(Agenda& agenda, const std::string& code, const std::string& seller,
                      bool stops_sales) {
    const contracts::Context& now = agenda.source.context;
    const auto edition = contracts::undeliverable_mark(agenda.state, now, seller, code)->edition();
    Item item{keys::asset(code), code, code};
    if (const std::string number = std::to_string(edition); edition != 0) {
        item.about = Cell("It lacks the file of edition " + number + '.',
                          "缺少第 " + number + " 版的文件。");
    } else if (!contracts::service_for(agenda.state, now, seller, code)) {
        item.about = Cell("Neither a host nor a server of yours delivers it.",
                          "该资产目前既无托管方，也无自有服务器交付。");
    }
    const std::string host = contracts::host_of(agenda.state, now, seller, code);
    if (!host.empty() && (shows_whole_stock(agenda) || !stops_sales)) {
        Item hosted{keys::hosted(host, code, seller), code, code, 0, seller};
        hosted.about = item.about;
        agenda.add(Duty::kHostedFilesMissing, host, hosted);
        item.command = "sanquan serve upload " + code;
    }
    agenda.add(stops_sales ? Duty::kUndeliverable : Duty::kFilesMissing, seller, item);
}

}  // namespace

bool sells_edition(const ReadView& view, const contracts::Context& now,
                   const wire::ListingRecord& listing, std::uint32_t number) {
    const auto edition = contracts::find_edition(view, listing.terms().asset(), number);
    const std::uint32_t ordered =
        contracts::place_in_holding(view, now, listing, wire::PlaceOrder()).edition();
    if (!edition || ordered == number ||
        (ordered == 0 &&
         edition->content() == contracts::peek_asset(view, edition->asset())->content())) {
        return true;
    }
    const auto record = contracts::plan_of(view, listing.id());
    const std::uint64_t history_ms = record->plan().history_ms();
    return (history_ms != 0 && now.time.value - edition->published_ms() <= history_ms) ||
           (record->plan().subscription() && contracts::edition_moment(view, *edition) > now.time);
}

Status add_stock_duties(Agenda& agenda) {
    const contracts::Context& now = agenda.source.context;
    std::map<std::pair<std::string, std::string>, bool> stops_sales;  // by asset and seller
    // These records come and go, so a past state finds them only by their keys.
    for (const auto& [code, listings] : agenda.notes.offers) {
        for (const std::string& id : listings) {
            const auto listing = contracts::peek_listing(agenda.state, id).record;
            if (const auto mark =
                    contracts::undeliverable_mark(agenda.state, now, listing->seller(), code)) {
                bool& stops = stops_sales[{code, listing->seller()}];
                stops = stops || sells_edition(agenda.state, now, *listing, mark->edition());
            }
        }
    }
    // Licences outlast their listing.
    const auto add_unlisted = [&](const std::string& key, const wire::UndeliverableRecord&) {
        const std::string code = key.substr(0, key.find('/'));
        const std::string seller = key.substr(code.size() + 1);
        if (agenda.notes.licensed.contains(code) &&
            contracts::undeliverable_mark(agenda.state, now, seller, code) &&
            contracts::service_for(agenda.state, now, seller, code)) {
            stops_sales.try_emplace({code, seller}, false);
        }
    };
    if (shows_whole_stock(agenda)) {
        SANQUAN_TRY(agenda.source.each<wire::UndeliverableRecord>("undeliverable/", add_unlisted));
    }
    for (const auto& [offer, stops] : stops_sales) {
        add_lacking_file(agenda, offer.first, offer.second, stops);
    }
    return {};
}

}  // namespace sanquan::reports
