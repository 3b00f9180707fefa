// The table of deals (docs/reference/deals.md), as one reader may see it. Reports, alerts and routes read it. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/reports/deals/deal.h"
#include "node/reports/journal/selection.h"
#include "node/reports/source.h"

namespace sanquan::deals {

// How much of a deal a question needs. Each level reads several times as many records as the one before.
enum class Detail : std::uint8_t {
    kTurnover,  // for each_step: the parties, asset and sums of the steps that can earn or refund
    kPayments,  // all but the licence's term, and the standing that follows from it
    kWhole,
};

// An empty field matches every deal, and no field matches a hidden value.
struct Query {
    std::string asset = {};      // looked up in the index
    bool with_products = false;  // also the deals of all that was made from `asset`
    std::string sector = {};
    std::string party = {};  // buyer, seller, exchange or payee
    // For each_step and the released reports: only trades, with what the reader's journal shows, and no terms.
    bool as_released = false;
    Detail detail = Detail::kWhole;
};

// The deals with a step in the source's period, in the order of those steps. Sums and parts are the period's.
Result<std::vector<Deal>> find_deals(const reports::Source& source, const Query& query);

// The same steps one by one, in ledger order. The deal has no sums, parts or steps.
using StepVisitor = std::function<void(const Deal& deal, const Step& step)>;
Status each_step(const reports::Source& source, const Query& query, const StepVisitor& visit);

struct Page {
    std::optional<journal::Place> after = {};
    Height last;
    std::size_t size = SIZE_MAX;
    journal::SelectiveWalk walk = {};            // over all rows; page_of_deals needs it
    std::optional<journal::Place> full_at = {};  // set if the page ends there, and not with `last`
};
// The deals that were made in the page's rows, each with all its steps up to the source's height.
Result<std::vector<Deal>> page_of_deals(const reports::Source& source, const Query& query,
                                        Page& page);
Status page_of_steps(const reports::Source& source, const Query& query, Page& page,
                     const StepVisitor& visit);

// The deals to which these rows belong, each once and with all its steps up to the source's height.
Result<std::vector<Deal>> deals_at(const reports::Source& source,
                                   const std::set<journal::Place>& places,
                                   const journal::SelectiveWalk& walk);
// Whether a walk failed because this node has not kept those blocks.
bool lacks_history(const Error& error);

// The deal of a row that hides nothing, with that row as its only step. `state` is that of `now`, at the row or later.
std::optional<Deal> deal_of(const ReadView& state, const contracts::Context& now,
                            const journal::Row& row, Detail detail = Detail::kWhole);
// Makes a deal of Detail::kPayments whole.
void add_term(const ReadView& state, const contracts::Context& now, Deal& deal);
// The id of the deal of which the row is a step, but not the first; else empty.
std::string continued_deal(const ReadView& state, const journal::Row& row);
// The kinds of row that can belong to a deal.
std::vector<journal::Kind> step_kinds();

struct Descendant {
    std::string asset;
    std::uint64_t depth = 0;
    std::string made_from = {};
};
// The asset itself, then its products, nearest first. A product that two paths lead to appears once.
Result<std::vector<Descendant>> family_of(const reports::Source& source, const std::string& asset);

}  // namespace sanquan::deals
