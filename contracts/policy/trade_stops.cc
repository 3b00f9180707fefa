#include "contracts/policy/trade_stops.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <set>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/requirement_check.h"
#include "contracts/policy/rule_book.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/sources.h"
#include "ledger/model/content_keys.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::string_view kStoppedHook = "order";
// BOUND: the lists of statements are bounded. A lower limit would let a flood of statements hide a stop.
constexpr std::size_t kStopReadsMax = std::numeric_limits<std::size_t>::max();

const RuleBook::Rows& order_rows(const ReadView& view, const Context& context, RuleBook& own_book) {
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    return book.at(view, context.height, kStoppedHook);
}

bool depends_on_buyer(const policy::Requirement& requirement) {
    const wire::Requirement& text = requirement.row.requirement();
    const auto is_named = [&](std::string_view word) {
        return text.when().find(word) != std::string::npos ||
               text.needs().find(word) != std::string::npos;
    };
    return is_named("buyer") || is_named("sender") || is_named("destination") ||
           is_named("purpose") || is_named("order");
}

std::vector<TradeStop> find_trade_stops(const ReadView& view, const Context& context,
                                        std::string_view code, std::string_view seller,
                                        const policy::StopFilter& counts) {
    wire::Operation deal;
    deal.mutable_trade_ownership()->set_asset(std::string(code));
    deal.mutable_trade_ownership()->set_seller(std::string(seller));
    *deal.mutable_trade_ownership()->mutable_price() = make_money("CNY", Amount());
    policy::Operands operands(view, context, kStoppedHook, deal, {});
    policy::RequirementCheck checker(view, context, operands, kStopReadsMax);
    RuleBook own_book;
    std::vector<TradeStop> found;
    for (const auto& requirement : order_rows(view, context, own_book)) {
        if (depends_on_buyer(*requirement)) {
            continue;
        }
        for (StatementStop& stop : checker.stops(*requirement, counts)) {
            found.push_back({requirement->row.key(), {}, std::move(stop)});
        }
    }
    return found;
}

// Whether the statement may come from the asset's own side, and has not been upheld. Such a
// statement does not stop other owners' assets.
// SECURITY: a seller could otherwise stop what it sold through a source or a twin that it kept.
// Every statement that demands an answer is treated in this way unless an office made it, because
// the owners can appoint anybody as their operator and have it sign.
bool is_only_owners_word(const ReadView& view, const Context& context,
                         const wire::StatementRecord& statement, const wire::AssetRecord& asset) {
    return (statement.terms().due_ms() != 0 || share_of(asset, statement.signer()) > 0) &&
           !is_made_by_office(view, context, statement) &&
           load_stop_case(view, stop_case_key(statement)).upheld_ms() < statement.made_ms();
}

std::vector<TradeStop> stops_through(const ReadView& view, const Context& context,
                                     const std::string& other, const wire::AssetRecord& heir) {
    if (!exists<tables::StopWatch>(view, keys::asset(other))) {
        return {};
    }
    const auto asset = peek_existing<tables::Asset>(view, other);
    auto found =
        find_trade_stops(view, context, other, {}, [&](const wire::StatementRecord& statement) {
            return have_same_owners(*asset, heir) ||
                   !is_only_owners_word(view, context, statement, *asset);
        });
    std::erase_if(found, [&](const TradeStop& one) { return one.stop.statement.asset() != other; });
    return found;
}

}  // namespace

std::string trade_stop_name(const TradeStop& stop) {
    const std::string& id = stop.stop.statement.id();
    return stop.heir.empty() ? keys::statement(id) : keys::join({"statement", id, stop.heir});
}

bool has_order_requirements(const ReadView& view, const Context& context) {
    RuleBook own_book;
    return !order_rows(view, context, own_book).empty();
}

std::vector<TradeStop> own_trade_stops(const ReadView& view, const Context& context,
                                       std::string_view code, std::string_view seller) {
    return find_trade_stops(view, context, code, seller, {});
}

std::vector<TradeStop> inherited_trade_stops(const ReadView& view, const Context& context,
                                             std::string_view code,
                                             const wire::AssetRecord& asset) {
    std::vector<TradeStop> found;
    const auto inherit = [&](const std::string& other, bool with_findings) {
        for (TradeStop& one : stops_through(view, context, other, asset)) {
            if (with_findings || one.stop.need != policy::Need::kStatement) {
                one.heir = code;
                found.push_back(std::move(one));
            }
        }
    };
    for (const std::string& other : assets_tied_to(view, code)) {
        inherit(other, /*with_findings=*/true);
    }
    if (asset.derived()) {
        // A product needs reports of its own, so a finding about a source does not reach it.
        const auto derivation = peek_existing<tables::Derivation>(view, code);
        const auto sources = sources_of(view, derivation->inputs());
        SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
        for (const wire::AggregationInput& source : *sources) {
            inherit(source.asset(), /*with_findings=*/false);
        }
    }
    return found;
}

std::vector<TradeStop> trade_stops_for_strangers(const ReadView& view, const Context& context,
                                                 const std::string& code) {
    return stops_through(view, context, code, wire::AssetRecord());
}

Verdict require_no_trade_stop(const std::vector<TradeStop>& stops) {
    if (stops.empty()) {
        return kPass;
    }
    const TradeStop& first = stops.front();
    Verdict verdict = refuse_stopped(first.stop);
    std::vector<Fact>& facts = verdict.refusal().facts;
    facts.insert(facts.begin(), fact("requirement", first.requirement));
    if (!first.heir.empty()) {
        const Fact appeal = fact("command", "sanquan stops appeal " + trade_stop_name(first));
        std::vector<Fact>& would_pass = verdict.refusal().would_pass;
        // A question can be answered too, so its command stays.
        if (first.stop.statement.terms().due_ms() == 0) {
            would_pass.front() = appeal;
        } else {
            would_pass.push_back(appeal);
        }
        facts.push_back(fact("because", "a stop on the same content or on a source"));
    }
    return verdict;
}

Verdict check_listing_requirements(const ReadView& view, const Context& context,
                                   std::string_view listing) {
    wire::Operation offer;
    offer.mutable_create_listing();
    policy::Operands operands(view, context, kStoppedHook, offer, listing);
    policy::RequirementCheck checker(view, context, operands, kStopReadsMax);
    RuleBook own_book;
    for (const auto& requirement : order_rows(view, context, own_book)) {
        if (!depends_on_buyer(*requirement)) {
            SANQUAN_TRY_PASS(checker.check(*requirement));
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
