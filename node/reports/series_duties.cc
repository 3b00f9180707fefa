// Who must publish, review or appeal an edition, and who must learn that one was stopped.
#include <cstdint>
#include <set>
#include <string>

#include "contracts/core/records.h"
#include "contracts/market/market_rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/census.h"
#include "node/reports/period_duties.h"
#include "node/reports/steps/dry_run.h"
#include "node/reports/steps/series_facts.h"
#include "node/reports/stock_duties.h"

namespace sanquan::reports {
namespace {

Item edition_item(const std::string& code, std::uint32_t number, std::uint64_t deadline_ms = 0) {
    return {keys::asset(code), keys::edition(code, number), code, deadline_ms,
            std::to_string(number)};
}

class SeriesDuties {
  public:
    explicit SeriesDuties(Agenda& agenda) : agenda_(agenda) {}

    Status add_all() {
        const Source& source = agenda_.source;
        Status found;
        SANQUAN_TRY(source.each<wire::SeriesRecord>(
            "series/", [&](const std::string& code, const wire::SeriesRecord& series) {
                if (!contracts::has_ended(contracts::peek_asset(agenda_.state, code)->status())) {
                    add_overdue(code, series);
                    found = found ? add_decisions(code, series) : found;
                }
            }));
        SANQUAN_TRY(found);
        SANQUAN_TRY(add_stock_duties(agenda_));
        SANQUAN_TRY(add_period_duties(agenda_));
        return source.each<wire::EditionLinkRecord>(
            "digest-stopped/", [&](const std::string& /*content*/, const auto& link) {
                add_stop(link.asset(), link.edition());
            });
    }

  private:
    // A seller that has left the market, and whose last licence has ended, owes nothing.
    void add_overdue(const std::string& code, const wire::SeriesRecord& series) {
        const std::uint64_t since_ms =
            steps::overdue_since_ms(agenda_.state, code, TimeMs{agenda_.now_ms});
        const MarketNotes& notes = agenda_.notes;
        if (since_ms == 0 || !(notes.offers.contains(code) || notes.licensed.contains(code)) ||
            require_approved_series(agenda_.state, agenda_.source.context, code).refused()) {
            return;
        }
        std::set<std::string> parties;
        for (const auto& owner : contracts::peek_asset(agenda_.state, code)->owners()) {
            parties.insert(owner.organisation());
        }
        for (const wire::Publisher& named : series.publishers()) {
            if (contracts::find_publisher(agenda_.state, code, series, named.organisation()) !=
                nullptr) {
                parties.insert(named.organisation());
            }
        }
        for (const std::string& party : parties) {
            agenda_.add(Duty::kPublish, party, {keys::asset(code), code, code, since_ms});
        }
    }

    // A ledger on which no edition waits pays nothing for this.
    Status gather_offices() {
        if (!offices_.empty()) {
            return {};
        }
        offices_.insert(agenda_.governance.members().begin(), agenda_.governance.members().end());
        offices_.insert(agenda_.governance.informatisation_authority());
        for (const wire::Role role : {wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY}) {
            SANQUAN_TRY_ASSIGN(auto holders, agenda_.holders_of(role));
            offices_.merge(holders);
        }
        return {};
    }

    Status add_decisions(const std::string& code, const wire::SeriesRecord& series) {
        if (series.waiting().empty() && series.appealed().empty()) {
            return {};
        }
        SANQUAN_TRY(gather_offices());
        std::set<std::string> offices = agenda_.authorities_of(std::string(sector_of(code)));
        offices.insert(offices_.begin(), offices_.end());
        std::erase_if(offices, [&](const auto& office) { return !agenda_.asks_about(office); });
        const auto ask = [&](Duty duty, std::uint32_t number) {
            const auto edition = contracts::find_edition(agenda_.state, code, number);
            const std::uint64_t asked_ms = duty == Duty::kDecideEdition
                                               ? edition->stop().appealed_ms()
                                               : edition->recorded_ms();
            const Item item =
                edition_item(code, number, office_deadline(agenda_.source, asked_ms).value);
            for (const std::string& office : offices) {
                if (steps::may_decide_edition(agenda_.state, agenda_.as(office), code, number)) {
                    agenda_.add(duty, office, item);
                }
            }
        };
        for (const std::uint32_t number : series.waiting()) {
            ask(Duty::kReviewEdition, number);
        }
        for (const std::uint32_t number : series.appealed()) {
            ask(Duty::kDecideEdition, number);
        }
        return {};
    }

    [[nodiscard]] bool may_appeal(const std::string& owner,
                                  const wire::EditionRecord& edition) const {
        wire::Operation operation = steps::edition_approval(edition.asset(), edition.number());
        operation.mutable_change_edition()->set_change(wire::APPEAL_EDITION);
        operation.mutable_change_edition()->set_reason("trial");
        return steps::would_be_done(agenda_.state, agenda_.as(owner), operation);
    }

    void add_stop(const std::string& code, std::uint32_t number) {
        const auto edition = contracts::find_edition(agenda_.state, code, number);
        if (!edition || edition->status() != wire::EDITION_STOPPED ||
            !agenda_.is_news(edition->stop().time_ms())) {
            return;
        }
        Item item = edition_item(code, number);
        item.about = edition->stop().reason();
        for (const auto& owner : contracts::peek_asset(agenda_.state, code)->owners()) {
            if (agenda_.asks_about(owner.organisation()) &&
                may_appeal(owner.organisation(), *edition)) {
                agenda_.add(Duty::kAppealEdition, owner.organisation(), item);
            }
        }
        // An edition that never came out was nobody's.
        const auto& holdings = agenda_.notes.holdings;
        for (auto held = holdings.lower_bound({code, ""});
             edition->published_ms() != 0 && held != holdings.end() && held->first == code;
             ++held) {
            // SECURITY: the item tells who holds a licence, so it rests on the holder's own record.
            item.key = keys::right(code, held->second);
            agenda_.add(Duty::kEditionStopped, held->second, item);
        }
    }

    Agenda& agenda_;
    std::set<std::string> offices_;  // that may have a say in any sector
};

}  // namespace

Status add_series_duties(Agenda& agenda) { return SeriesDuties(agenda).add_all(); }

}  // namespace sanquan::reports
