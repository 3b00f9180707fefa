#include "contracts/rights/grants/exclusive_scan.h"

#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/base/limits.h"

namespace sanquan::contracts {

namespace {

constexpr std::size_t kExclusiveGrantsMax = limits::kHolderGrantsMax;

class Scan {
  public:
    Scan(const wire::GrantRight& terms, TimeMs begins, const Context& context, const ReadView& view)
        : terms_(terms), context_(context), view_(view) {
        proposed_.set_right(terms.right());
        *proposed_.mutable_actions() = terms.actions();
        term_ = {begins.value, terms.valid_until_ms()};
        if (!terms.parent().empty()) {
            for (const GrantLink& link : term_chain(view, terms.parent())) {
                lineage_.insert(link.id);
            }
        }
    }

    Verdict over(const google::protobuf::RepeatedPtrField<std::string>& ids) {
        for (const std::string& id : ids) {
            SANQUAN_TRY_PASS(count_one());
            SANQUAN_TRY_PASS(against(id));
        }
        return kPass;
    }

    // BOUND: no operation reads more records than this, however many grants an asset has.
    Verdict count_one() {
        if (++looked_at_ <= limits::kExclusiveScanGrantsMax) {
            return kPass;
        }
        return refuse(
            Code::kRightsScanLimit, {fact("asset", terms_.asset())},
            {fact("live_grants_at_most", std::uint64_t{limits::kExclusiveScanGrantsMax})});
    }

  private:
    Verdict against(const std::string& id) const {
        if (lineage_.contains(id)) {
            return kPass;
        }
        const auto term = peek_term(view_, id);
        const wire::GrantRecord& other = *term;
        if (!same_scope(proposed_, other) || !overlap(term_, running_term(view_, context_, id))) {
            return kPass;
        }
        const TimeMs ends{paid_until(view_, context_, id, other)};
        return refuse(Code::kExclusiveClash,
                      {fact("grant", id), fact("exclusive", other.exclusive() ? "yes" : "no"),
                       fact("ends", ends)},
                      {fact("from_not_before", ends)});
    }

    const wire::GrantRight& terms_;
    const Context& context_;
    const ReadView& view_;
    wire::GrantRecord proposed_;  // right and actions
    EffectiveTerm term_;
    std::set<std::string> lineage_;
    std::size_t looked_at_ = 0;
};

}  // namespace

Verdict check_exclusive_clash(const wire::GrantRight& terms, TimeMs begins, const Context& context,
                              const ReadView& view) {
    const auto index = peek<tables::Grants>(view, terms.asset());
    if (!index || (index->exclusive().empty() && !terms.exclusive())) {
        return kPass;
    }
    Scan scan(terms, begins, context, view);
    SANQUAN_TRY_PASS(scan.over(index->exclusive()));
    if (!terms.exclusive()) {
        return kPass;
    }
    // Those that ended leave the list when the new one joins it.
    const auto running = static_cast<std::uint64_t>(std::count_if(
        index->exclusive().begin(), index->exclusive().end(), [&](const std::string& id) {
            return running_term(view, context, id).until > context.time.value;
        }));
    if (running >= kExclusiveGrantsMax) {
        return refuse(Code::kRightsScanLimit, {fact("exclusive_grants", running)},
                      {fact("below", std::uint64_t{kExclusiveGrantsMax})});
    }
    const bool operation = terms.right() == wire::OPERATION_MANAGEMENT;
    // The index knows only the recorded ends, which a paid licence outlasts after a stop.
    const bool may_outlast = !operation && context.has(Change::kPaidTimeStandsStill) &&
                             sold_until(view, context, terms.asset(), *index) > begins.value;
    const std::uint64_t over_by = may_outlast ? 0 : begins.value;
    if ((operation ? index->operation_until_ms() : index->usage_until_ms()) <= over_by) {
        // The asset's records do not show the time that one holder has gained alone.
        const bool was_sold = !operation && context.has(Change::kLicencesRegainLostTime) &&
                              index->sold_until_ms() != 0;
        return was_sold ? scan.over(index->grants()) : kPass;
    }
    SANQUAN_TRY_PASS(scan.over(index->grants()));
    // Each page names the next older one with a grant that could be in the way.
    std::uint32_t number = operation ? index->operation_page() : index->usage_page();
    while (number > 0) {
        const auto page =
            load_existing<wire::GrantIndexRecord>(view, keys::grants(terms.asset(), number));
        SANQUAN_TRY_PASS(scan.count_one());
        if ((operation ? page.page_operation_until_ms() : page.page_usage_until_ms()) > over_by) {
            SANQUAN_TRY_PASS(scan.over(page.grants()));
        }
        number = operation ? page.operation_page() : page.usage_page();
    }
    return kPass;
}

}  // namespace sanquan::contracts
