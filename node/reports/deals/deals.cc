#include "node/reports/deals/deals.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "node/reports/deals/advances.h"
#include "node/reports/deals/deal_visibility.h"
#include "node/reports/deals/parts.h"
#include "node/reports/journal/rows_at.h"

namespace sanquan::deals {
namespace {

using journal::Kind;
using journal::Row;

const journal::Journal& all_rows(const reports::Source& source) {
    return source.whole != nullptr ? *source.whole : source.rows;
}

// Visits, in ledger order, the page's rows that may be steps of the query's deals.
Status walk_rows(const reports::Source& source, const Query& query, const Page& page,
                 const journal::Visitor& visit) {
    journal::Filter filter{
        .from = source.from, .to = page.last, .kinds = step_kinds(), .after = page.after};
    const journal::Journal& read = query.as_released ? source.rows : all_rows(source);
    if (query.detail == Detail::kTurnover) {
        std::erase(filter.kinds, Kind::kOrder);
        std::erase(filter.kinds, Kind::kGrant);
    }
    if (query.as_released) {
        filter.kinds = {Kind::kSale, Kind::kSettlement, Kind::kPaidUse};
        filter.sector = query.sector;
    }
    if (query.asset.empty() && !query.sector.empty() && query.party.empty() && page.walk &&
        source.reader.sees_everything) {
        return page.walk({.kinds = {Kind::kCounterEntry}, .sectors = {query.sector}}, filter,
                         visit);
    }
    if (query.asset.empty()) {
        return read.walk(filter, visit);
    }
    std::vector<Descendant> family{{query.asset}};
    if (query.with_products) {
        SANQUAN_TRY_ASSIGN(family, family_of(source, query.asset));
    }
    // Whoever sees all the deals of an asset needs them page by page. Another reader has only its own among them.
    if (page.walk && (source.reader.sees_everything || source.reader.sees_asset(query.asset))) {
        journal::Selection selection{.kinds = {Kind::kCounterEntry}};
        for (const Descendant& one : family) {
            selection.assets.insert(one.asset);
        }
        return page.walk(selection, filter, visit);
    }
    std::map<journal::Place, Row> rows;
    const auto keep = [&](const Row& row) {
        rows.emplace(row.place, row);
        return true;
    };
    for (const Descendant& one : family) {
        filter.asset = one.asset;
        SANQUAN_TRY(read.walk(filter, keep));
    }
    // These rare rows name only their agreement.
    filter.asset.clear();
    filter.kinds = {Kind::kCounterEntry};
    SANQUAN_TRY(query.as_released ? Status() : read.walk(filter, keep));
    for (const auto& [place, row] : rows) {
        if (!visit(row)) {
            break;
        }
    }
    return {};
}

// Turns rows into the steps that one question asks for.
struct Reading {
    Reading(const reports::Source& from, const Query& asked)
        : source(from), query(asked), visibility(from), advances(from, all_rows(from)) {}

    // The term is the same in all steps, so it is read once, and only for a deal that is shown.
    void complete(Deal& deal) const {
        if (query.detail == Detail::kWhole) {
            add_term(source.state, source.context, deal);
        }
    }

    std::optional<Deal> admitted(const Row& row) {
        // Payees and sources decide what a member may see, and what a filter matches.
        const bool takes_all =
            source.reader.sees_everything && query.party.empty() && query.asset.empty();
        auto deal =
            deal_of(source.state, source.context, row,
                    takes_all ? std::min(query.detail, Detail::kPayments) : Detail::kPayments);
        const bool is_wanted =
            deal && (query.sector.empty() || query.sector == deal->sector) &&
            (query.asset.empty() || query.asset == deal->asset ||
             (query.with_products && std::ranges::binary_search(deal->sources, query.asset)));
        if (!is_wanted) {
            return std::nullopt;
        }
        advances.apply(*deal);
        return visibility.admit(*deal) ? std::move(deal) : std::nullopt;
    }

    const reports::Source& source;
    const Query& query;
    DealVisibility visibility;
    Advances advances;
};

// An owner grants itself a right in order to list its data. That is a deal only once it pays somebody.
bool is_listed(const Deal& deal, const std::vector<Part>& parts, const std::string& party) {
    if (deal.id == deal.grant && deal.seller == deal.buyer && parts.empty() && !deal.hides_parts) {
        return false;
    }
    return party.empty() || party == deal.buyer || party == deal.seller || party == deal.exchange ||
           std::ranges::count(parts, party, &Part::payee) > 0;
}

void visit_as_released(const Row& row, const StepVisitor& visit) {
    Deal deal;
    deal.asset = row.asset;
    deal.sector = row.sector;
    deal.seller = row.seller;
    deal.buyer = row.buyer;
    deal.order = row.subject.starts_with("O-") ? row.subject : "";
    deal.hides_parties = row.is_partial;
    deal.hides_parts = row.hides_split;
    Step step{row.place, row.time, row.kind, row.currency, true, row.is_partial};
    step.sums.gross = accounting::sum_of(row.amount.value_or(Amount()));
    for (const journal::Movement& moved : row.movements) {
        if (!moved.is_debit) {
            step.parts.push_back(
                {.payee = moved.party, .received = accounting::sum_of(moved.amount)});
        }
    }
    visit(deal, step);
}

// Joins the steps of each deal. Fees in a further currency make a further row.
class Fold {
  public:
    [[nodiscard]] bool has(const std::string& id) const { return deals_.contains(id); }
    [[nodiscard]] std::size_t size() const { return deals_.size(); }

    void add(Deal deal) {
        Step step = std::move(deal.steps.front());
        deal.steps.clear();
        std::vector<Deal>& rows = deals_[deal.id];
        if (rows.empty()) {
            order_.push_back(deal.id);
            rows.push_back(deal);
        }
        auto row = std::ranges::find_if(rows, [&](const Deal& one) {
            return !step.moves_money() || one.currency.empty() || one.currency == step.currency;
        });
        if (row == rows.end()) {
            deal.agreed = 0;
            deal.listed.reset();
            row = rows.insert(row, std::move(deal));
        }
        if (step.moves_money()) {
            row->currency = step.currency;
        }
        row->sums.add(step.is_too_large ? Sums() : step.sums);
        row->hides_sums = row->hides_sums || step.is_too_large;
        for (const Part& part : step.parts) {
            merge_part(row->parts, part);
        }
        row->steps.push_back(std::move(step));
    }

    // Adds the steps in `range` of the deals that `open` names.
    Status add_later(Reading& reading, const journal::SelectiveWalk& walk,
                     const journal::Selection& open, const journal::Filter& range) {
        const auto take = [&](const Row& row) {
            if (open.deals.contains(continued_deal(reading.source.state, row))) {
                if (auto deal = reading.admitted(row); deal && has(deal->id)) {
                    add(*std::move(deal));
                }
            }
            return true;
        };
        return open.deals.empty() ? Status() : walk(open, range, take);
    }

    Result<std::vector<Deal>> finish(Reading& reading) {
        SANQUAN_TRY(reading.advances.status());
        const reports::Source& source = reading.source;
        std::vector<Deal> shown;
        shown.reserve(order_.size());
        for (const std::string& id : order_) {
            for (Deal& deal : deals_.at(id)) {
                for (const Part& part : parts_unpaid(source.state, source.context, deal)) {
                    merge_part(deal.parts, part);
                }
                reading.visibility.hide(deal);
                if (is_listed(deal, deal.parts, reading.query.party)) {
                    reading.complete(deal);
                    shown.push_back(std::move(deal));
                }
            }
        }
        return shown;
    }

  private:
    std::map<std::string, std::vector<Deal>> deals_;
    std::vector<std::string> order_;
};

// Whether the row continues an order that this reader has got whole on an earlier page.
bool is_of_earlier_page(const reports::Source& source, const journal::Selection& open,
                        const Row& row) {
    const std::string id = continued_deal(source.state, row);
    if (id.empty() || open.deals.contains(id)) {
        return false;
    }
    const auto order = contracts::peek<contracts::tables::Order>(source.state, id);
    const std::string& reader = source.reader.organisation;
    return order && (source.reader.sees_everything || reader == order->exchange() ||
                     reader == order->seller() || reader == order->buyer());
}

// The order or grant with which the deal of `row` began.
Result<Row> first_row_of(const reports::Source& source, const Deal& deal, const Row& row) {
    if (deal.id == id_of(row.place) || row.kind == Kind::kOrder || row.kind == Kind::kGrant) {
        return row;
    }
    Row first;
    const journal::Filter earlier{.to = row.place.height,
                                  .kinds = {Kind::kOrder, Kind::kGrant},
                                  .party = deal.buyer,
                                  .asset = deal.asset,
                                  .descending = true};
    SANQUAN_TRY(all_rows(source).walk(earlier, [&](const Row& one) {
        if (one.subject == deal.id) {
            first = one;
        }
        return one.subject != deal.id;
    }));
    return first;
}

}  // namespace

bool lacks_history(const Error& error) {
    return error.code == Code::kHistoryPruned || error.code == Code::kHistoryLost;
}

void Sums::add(const Sums& more) {
    paid += more.paid;
    held += more.held;
    gross += more.gross;
    refunded += more.refunded;
    returned += more.returned;
}

Result<std::vector<Deal>> find_deals(const reports::Source& source, const Query& query) {
    Reading reading(source, query);
    Fold fold;
    SANQUAN_TRY(walk_rows(source, query, {.last = source.context.height}, [&](const Row& row) {
        if (auto deal = reading.admitted(row)) {
            fold.add(*std::move(deal));
        }
        return true;
    }));
    return fold.finish(reading);
}

Result<std::vector<Deal>> page_of_deals(const reports::Source& source, const Query& query,
                                        Page& page) {
    Reading reading(source, query);
    Fold fold;
    journal::Selection open;
    const auto add = [&](const Row& row) {
        if (is_of_earlier_page(source, open, row)) {
            return true;
        }
        // A mere payee gets a step as a deal of its own, so even the step of an earlier deal may open one.
        auto deal = reading.admitted(row);
        const bool is_single = deal && deal->id == id_of(row.place);
        const bool opens = is_single || row.kind == Kind::kOrder || row.kind == Kind::kGrant;
        if (deal && (opens || open.deals.contains(deal->id))) {
            if (!is_single) {
                open.deals.insert(deal->id);
            }
            fold.add(*std::move(deal));
        }
        if (fold.size() == page.size) {
            page.full_at = row.place;
        }
        return !page.full_at;
    };
    SANQUAN_TRY(walk_rows(source, query, page, add));
    const journal::Filter later{.from = page.full_at ? page.full_at->height : page.last.next(),
                                .to = source.context.height,
                                .kinds = step_kinds(),
                                .after = page.full_at};
    SANQUAN_TRY(fold.add_later(reading, page.walk, open, later));
    return fold.finish(reading);
}

Result<std::vector<Deal>> deals_at(const reports::Source& source,
                                   const std::set<journal::Place>& places,
                                   const journal::SelectiveWalk& walk) {
    const Query all;
    Reading reading(source, all);
    Fold fold;
    journal::Selection open;
    journal::Filter later{
        .from = source.context.height, .to = source.context.height, .kinds = step_kinds()};
    SANQUAN_TRY_ASSIGN(const auto rows, journal::rows_at(all_rows(source), places));
    for (const Row& row : rows) {
        auto cited = row.place.height <= later.to ? reading.admitted(row) : std::nullopt;
        if (!cited || fold.has(cited->id)) {
            continue;
        }
        // SECURITY: the answer would tell that a hidden row belongs to this deal.
        reading.visibility.hide(*cited);
        if (cited->steps.empty()) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const Row first, first_row_of(source, *cited, row));
        if (auto deal = reading.admitted(first)) {
            open.deals.insert(deal->id);
            later.from = std::min(later.from, first.place.height);
            fold.add(*std::move(deal));
        }
    }
    SANQUAN_TRY(fold.add_later(reading, walk, open, later));
    return fold.finish(reading);
}

Status page_of_steps(const reports::Source& source, const Query& query, Page& page,
                     const StepVisitor& visit) {
    Reading reading(source, query);
    std::size_t count = 0;
    SANQUAN_TRY(walk_rows(source, query, page, [&](const Row& row) {
        auto deal = reading.admitted(row);
        if (!deal) {
            return true;
        }
        reading.visibility.hide(*deal);
        for (const Step& step : std::exchange(deal->steps, {})) {
            if (is_listed(*deal, step.parts, query.party)) {
                reading.complete(*deal);
                visit(*deal, step);
                ++count;
            }
        }
        if (count == page.size) {
            page.full_at = row.place;
        }
        return !page.full_at;
    }));
    return reading.advances.status();
}

Status each_step(const reports::Source& source, const Query& query, const StepVisitor& visit) {
    if (query.as_released) {
        return walk_rows(source, query, {.last = source.context.height}, [&](const Row& row) {
            visit_as_released(row, visit);
            return true;
        });
    }
    Page all{.last = source.context.height};
    return page_of_steps(source, query, all, visit);
}

Result<std::vector<Descendant>> family_of(const reports::Source& source, const std::string& asset) {
    std::map<std::string, std::set<std::string>> products;
    bool knows_all = false;
    const auto look_up = [&](const std::string& code) {
        Status walked = all_rows(source).walk(
            {.to = source.context.height, .kinds = {Kind::kDerivation}, .asset = code},
            [&](const Row& row) {
                products[code].insert(row.asset);
                return true;
            });
        if (walked || !source.scan || !lacks_history(walked.error())) {
            return walked;
        }
        // A node without the first blocks still has every derivation's record.
        knows_all = true;
        return source.each<wire::DerivationRecord>(
            "derivation/", [&](const std::string& product, const auto& derivation) {
                for (const auto& input : derivation.inputs()) {
                    products[input.asset()].insert(product);
                }
            });
    };
    std::vector<Descendant> family{{asset}};
    std::set<std::string> seen{asset};
    for (std::size_t i = 0; i < family.size(); ++i) {
        SANQUAN_TRY(knows_all ? Status() : look_up(family[i].asset));
        for (const std::string& product : products[family[i].asset]) {
            if (seen.insert(product).second) {
                family.push_back({product, family[i].depth + 1, family[i].asset});
            }
        }
    }
    return family;
}

}  // namespace sanquan::deals
