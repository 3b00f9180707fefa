#include "node/gateway/views/trace/trace_view.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/sources.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/reader_rows.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/views/assets/use_view.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/gateway/views/trace/lineage.h"
#include "node/gateway/views/trace/trace_holders.h"
#include "node/gateway/views/trace/trace_parties.h"
#include "node/reports/deals/deal_tables.h"
#include "node/reports/owner_notices.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of one answer. /v1/deals has the rest.
constexpr std::size_t kTracedDealsMax = 500;

json::object traced_money(const std::string& currency, deals::Sum sum) {
    return {{"currency", currency}, {"amount", accounting::sum_cell(sum).text}};
}

// The parts of a deal that a trace counts.
struct TraceScope {
    std::string asset;
    std::set<std::string> payees = {};
    bool are_owners = false;

    // An owner's other sources have their own traces, so that no fen appears in two of them.
    [[nodiscard]] bool counts(const deals::Deal& deal, const deals::Part& part) const {
        return part.role == accounting::Entry::kShare && payees.contains(part.payee) &&
               (part.source == asset || (deal.asset == asset && !are_owners));
    }
};

struct TracedSums {
    deals::Sum promised = 0;
    deals::Sum received = 0;
    deals::Sum held = 0;
    deals::Sum returned = 0;

    void add(const TraceScope& scope, const deals::Deal& deal) {
        // Money returns in two ways: from escrow, where it was promised and never paid, or by a refund.
        for (const deals::Part& part : deal.parts) {
            if (scope.counts(deal, part)) {
                promised += part.promised;
                received += part.received;
                held += part.held;
                returned += part.promised - part.held;
            }
        }
        for (const deals::Step& step : deal.steps) {
            for (const deals::Part& part : step.parts) {
                if (scope.counts(deal, part)) {
                    returned -= part.promised - part.held +
                                std::min<deals::Sum>(part.received + part.held, 0);
                }
            }
        }
    }

    [[nodiscard]] json::object shown(const std::string& currency) const {
        return {{"promised", traced_money(currency, promised)},
                {"received", traced_money(currency, received)},
                {"held", traced_money(currency, held)},
                {"returned", traced_money(currency, returned)}};
    }
};

TraceScope trace_scope(const StateSnapshot& state, const std::string& code,
                       const wire::AssetRecord& asset, const MaybeViewer& viewer) {
    TraceScope scope{code, {}, sees_asset(state, code, asset, viewer)};
    if (scope.are_owners && contracts::share_of(asset, viewer->organisation) == 0) {
        for (const auto& owner : asset.owners()) {
            scope.payees.insert(owner.organisation());
        }
    } else if (viewer) {
        scope.payees.insert(viewer->organisation);
    }
    return scope;
}

void mark_hidden_figures(json::object& deal, bool hides_price, bool hides_income) {
    json::array hidden;
    if (hides_price) {
        hidden.emplace_back("price");
    }
    if (hides_income) {
        hidden.emplace_back("income");
    }
    if (!hidden.empty()) {
        deal["hidden"] = std::move(hidden);
    }
}

std::string traced_kind(const ReadView& state, const deals::Deal& deal) {
    if (deal.standing == deals::Standing::kCancelled) {
        return "cancelled";
    }
    const auto grant = contracts::peek<wire::GrantRecord>(state, keys::grant(deal.grant));
    return grant ? std::string(reports::basis_of_grant(state, deal.grant, *grant))
                 : deals::way_cell(deal.way).text;
}

// Returns all the deals, also those that it leaves off.
std::vector<deals::Deal> add_traced_deals(const reports::Source& source, const TraceScope& scope,
                                          json::object& body) {
    auto found = deals::find_deals(source, {.asset = scope.asset, .with_products = true});
    if (!found) {
        // Owners and holders come from the state, so a pruned node still tells them.
        body["deals_unknown"] = text(found.error().code);
        return {};
    }
    // Operators stand among the holders.
    std::erase_if(*found, [](const deals::Deal& deal) {
        return deal.way == deals::Way::kOperation && deal.currency.empty();
    });
    std::ranges::stable_sort(*found, {}, [](const deals::Deal& deal) { return deal.time.value; });
    std::map<std::string, TracedSums> totals;
    json::array listed;
    for (const deals::Deal& deal : std::views::reverse(*found)) {
        const bool earns = std::ranges::any_of(
            deal.parts, [&](const deals::Part& part) { return scope.counts(deal, part); });
        // Every reader sees its own parts, but an office may not see those of the owners.
        const bool hides_income =
            !earns && deal.hides_parts && !scope.payees.contains(source.reader.organisation);
        if (hides_income) {
            body["totals_hidden"] = true;
        }
        TracedSums own;
        if (earns && !deal.currency.empty()) {
            own.add(scope, deal);
            totals[deal.currency].add(scope, deal);
        }
        if (listed.size() == kTracedDealsMax) {
            continue;
        }
        json::object shown{{"id", deal.id},
                           {"kind", traced_kind(source.state, deal)},
                           {"time_ms", std::to_string(deal.time.value)},
                           {"asset", deal.asset},
                           {"buyer", deal.buyer}};
        if (!deal.currency.empty() && !deal.hides_price) {
            shown["price"] = traced_money(deal.currency, std::max(deal.agreed, deal.sums.gross));
        }
        if (earns && !deal.currency.empty()) {
            shown["income"] = own.shown(deal.currency);
        }
        mark_hidden_figures(shown, deal.hides_price, hides_income);
        listed.emplace_back(std::move(shown));
    }
    body["deals"] = std::move(listed);
    body["deals_left_off"] = found->size() > kTracedDealsMax;
    for (const auto& [currency, sums] : totals) {
        body["totals"].as_array().emplace_back(sums.shown(currency));
    }
    return *std::move(found);
}

}  // namespace

Result<Answer> trace_answer(const LedgerService& ledger, const HistoryIndex& all,
                            SubjectIndex& subjects, const Call& call, const MaybeViewer& viewer) {
    const std::string& code = call.value("code");
    const StateSnapshot state = ledger.state();
    SANQUAN_TRY_ASSIGN(const auto asset, readable_asset(state, code, viewer));
    SANQUAN_TRY(check_built(all, state.height));
    const auto today = present_block(state, ledger.chain(), call);
    PartiesQuestion asked{ledger,
                          *state.view,
                          today,
                          viewer ? viewer->organisation : "",
                          call.parameter("party").value_or(""),
                          {}};
    if (const auto content = call.parameter("content")) {
        SANQUAN_TRY_ASSIGN(asked.content, parse_content(*content));
    }
    TraceHolders holders(state, today, viewer);
    Lineage lineage(ledger, all, viewer, state.height);
    const Lineage::Products made = lineage.products_of(code);
    std::set<std::string> sources;
    for (const auto& input : contracts::sources_of_asset(*state.view, code)) {
        sources.insert(input.asset());
    }
    const TraceScope scope = trace_scope(state, code, asset, viewer);
    json::object body{{"asset", holders.asset_json(code)},
                      {"sources", json::array(sources.begin(), sources.end())},
                      {"products", json::array()},
                      {"products_left_off", made.left_off},
                      {"payees", json::array(scope.payees.begin(), scope.payees.end())},
                      {"deals", json::array()},
                      {"totals", json::array()},
                      {"deals_hidden", !scope.are_owners},
                      {"deals_left_off", false}};
    for (const std::string& product : made.codes) {
        body["products"].as_array().emplace_back(holders.asset_json(product));
    }
    std::vector<deals::Deal> found;
    double work = holders.work() + lineage.work();
    if (viewer) {
        const ReaderRows own(ledger, all, state, *viewer);
        const VisibleJournal rows(own, state, *viewer);
        const auto block =
            contracts::block_on(*state.view, ledger.chain(), state.height, state.time);
        const auto scan = [&](ByteView prefix, const reports::RecordVisitor& visit) {
            return scan_records(ledger, all, {state, [] { return Status(); }}, prefix, visit);
        };
        const contracts::Context now = contracts::question_context(block);
        const reports::Source source{
            *state.view, scan, now, rows, Height{1}, make_reader(state, *viewer), &own};
        found = add_traced_deals(source, scope, body);
        holders.add_deletions(source, subjects, body);
        work += rows.work();
    }
    work += add_traced_parties(asked, found, body);
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = work;
    return answer;
}

}  // namespace sanquan::node
