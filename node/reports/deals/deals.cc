#include "node/reports/deals/deals.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "ledger/codec/state_asset.pb.h"
#include "node/reports/deals/parts.h"
#include "node/reports/deals/sight.h"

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
    if (query.as_released) {
        filter.kinds = {Kind::kSale, Kind::kSettlement, Kind::kPaidUse};
        filter.sector = query.sector;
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

std::optional<Deal> admitted(const reports::Source& source, const Query& query, Sight& sight,
                             const Row& row) {
    auto deal = deal_of(source.state, source.context, row);
    const bool is_wanted =
        deal && (query.sector.empty() || query.sector == deal->sector) &&
        (query.asset.empty() || query.asset == deal->asset ||
         (query.with_products && std::ranges::binary_search(deal->sources, query.asset)));
    return is_wanted && sight.admit(*deal) ? std::move(deal) : std::nullopt;
}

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
            return step.sums == Sums() || one.currency.empty() || one.currency == step.currency;
        });
        if (row == rows.end()) {
            deal.agreed = 0;
            deal.listed.reset();
            row = rows.insert(row, std::move(deal));
        }
        if (step.sums != Sums()) {
            row->currency = step.currency;
        }
        row->sums.add(step.is_too_large ? Sums() : step.sums);
        row->hides_sums = row->hides_sums || step.is_too_large;
        for (const Part& part : step.parts) {
            merge_part(row->parts, part);
        }
        row->steps.push_back(std::move(step));
    }

    std::vector<Deal> finish(const reports::Source& source, const Query& query, Sight& sight) {
        std::vector<Deal> shown;
        for (const std::string& id : order_) {
            for (Deal& deal : deals_.at(id)) {
                for (const Part& part : parts_unpaid(source.state, source.context, deal)) {
                    merge_part(deal.parts, part);
                }
                sight.hide(deal);
                if (is_listed(deal, deal.parts, query.party)) {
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

}  // namespace

void Sums::add(const Sums& more) {
    paid += more.paid;
    held += more.held;
    gross += more.gross;
    refunded += more.refunded;
    returned += more.returned;
}

Result<std::vector<Deal>> find_deals(const reports::Source& source, const Query& query) {
    Sight sight(source);
    Fold fold;
    SANQUAN_TRY(walk_rows(source, query, {.last = source.context.height}, [&](const Row& row) {
        if (auto deal = admitted(source, query, sight, row)) {
            fold.add(*std::move(deal));
        }
        return true;
    }));
    return fold.finish(source, query, sight);
}

Result<std::vector<Deal>> page_of_deals(const reports::Source& source, const Query& query,
                                        Page& page) {
    Sight sight(source);
    Fold fold;
    journal::Selection open;
    const auto add = [&](const Row& row) {
        // A mere payee gets a step as a deal of its own, so even the step of an earlier deal may open one.
        auto deal = admitted(source, query, sight, row);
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
    const auto add_later = [&](const Row& row) {
        if (open.deals.contains(continued_deal(source.state, row))) {
            if (auto deal = admitted(source, query, sight, row); deal && fold.has(deal->id)) {
                fold.add(*std::move(deal));
            }
        }
        return true;
    };
    SANQUAN_TRY(walk_rows(source, query, page, add));
    const journal::Filter later{.from = page.full_at ? page.full_at->height : page.last.next(),
                                .to = source.context.height,
                                .kinds = step_kinds(),
                                .after = page.full_at};
    SANQUAN_TRY(open.deals.empty() ? Status() : page.walk(open, later, add_later));
    return fold.finish(source, query, sight);
}

Status page_of_steps(const reports::Source& source, const Query& query, Page& page,
                     const StepVisitor& visit) {
    Sight sight(source);
    std::size_t count = 0;
    return walk_rows(source, query, page, [&](const Row& row) {
        auto deal = admitted(source, query, sight, row);
        if (!deal) {
            return true;
        }
        sight.hide(*deal);
        for (const Step& step : std::exchange(deal->steps, {})) {
            if (is_listed(*deal, step.parts, query.party)) {
                visit(*deal, step);
                ++count;
            }
        }
        if (count == page.size) {
            page.full_at = row.place;
        }
        return !page.full_at;
    });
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
        if (walked || !source.scan ||
            (walked.error().code != Code::kHistoryPruned &&
             walked.error().code != Code::kHistoryLost)) {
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
