// Twins count as one asset, so that a second registration keeps nothing back from a buyer.
#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/content_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::content_postcondition {
namespace {

bool is_licensed(const ReadView& view, const Context& context, const std::string& code) {
    return has_running_right(view, context, code, wire::OPERATION_MANAGEMENT) ||
           has_running_right(view, context, code, wire::USAGE);
}

// A twin that has taken on more content would give all of it away with the sale of another.
bool has_more_content(const ReadView& view, const std::string& code, ByteView digest) {
    const wire::AssetRecord twin = load_asset(view, code);
    return !has_ended(twin.status()) && binds_twins(view, code) &&
           ((twin.processings() > 0 && twin.content() != digest) ||
            exists<tables::Collection>(view, code));
}

Verdict refuse_in_use(const std::string& code, const std::string& other) {
    return refuse(Code::kContentInUse, {fact("asset", code), fact("same_content_as", other)},
                  {fact("command", "sanquan asset change-status --asset " + other +
                                       " --change CANCEL --reason TEXT")});
}

// The buyer has not seen the rights on a twin, and their holders must not lose them either.
Verdict require_nothing_kept(const WriteSet& writes, const Written<wire::AssetRecord>& asset,
                             const wire::TwinsRecord& twins) {
    const ReadView& view = writes.before();
    const std::string code(asset.id);
    for (const std::string& other : twins.licensed()) {
        if (other != code && (is_licensed(view, writes.context, other) ||
                              has_more_content(view, other, asset.before->content()))) {
            return refuse_in_use(code, other);
        }
    }
    const auto sells = [&](const wire::OwnershipShare& owner) {
        return share_of(*asset.after, owner.organisation()) <
               share_of(*asset.before, owner.organisation());
    };
    for (const std::string& other : twins.copies()) {
        const wire::AssetRecord copy = load_asset(view, other);
        if (!has_ended(copy.status()) && std::ranges::any_of(copy.owners(), sells)) {
            return refuse_in_use(code, other);
        }
    }
    return kPass;
}

}  // namespace

void store_twins(Overlay& overlay, const Twins& twins) {
    wire::ContentTiesRecord ties = load_ties(overlay, twins.first);
    *ties.mutable_twins() = twins.record;
    store(overlay, keys::content_ties(twins.first), ties);
}

bool binds_twins(const ReadView& view, std::string_view code) {
    return !load_ties(view, code).released() && !twin_rests(view, code, load_asset(view, code));
}

Verdict join_twins(WriteSet& writes, const std::string& code, const std::string& earlier) {
    Overlay& overlay = writes.overlay;
    Twins twins = twins_of(overlay, earlier);
    if (twins.record.lead().empty()) {
        twins.record.set_lead(twins.first);
        twins.record.add_licensed(twins.first);
        twins.record.set_class_of(twins.first);
        twins.record.set_channel_of(twins.first);
    }
    if (has_ended(load_asset(overlay, twins.record.lead()).status())) {
        twins.record.set_lead(code);
    }
    store_twins(overlay, twins);
    wire::ContentTiesRecord ties;
    ties.set_copy_of(earlier);
    ties.set_title(wire::COPY_TWIN);
    ties.set_first_twin(twins.first);
    store(overlay, keys::content_ties(code), ties);

    const Context& context = writes.context;
    for (const wire::Right right : {wire::OPERATION_MANAGEMENT, wire::USAGE}) {
        if (has_running_right(overlay, context, code, right)) {
            SANQUAN_TRY_PASS(require_no_clash(overlay, context, code, right,
                                              has_exclusive_right(overlay, context, code, right)));
            SANQUAN_TRY_PASS(note_licensed(writes, code));
        }
    }
    return exists<tables::Collection>(overlay, code) ? note_licensed(writes, code) : kPass;
}

Verdict note_licensed(WriteSet& writes, const std::string& code) {
    Twins twins = twins_of(writes.overlay, code);
    auto& licensed = *twins.record.mutable_licensed();
    if (twins.record.lead().empty() || std::ranges::find(licensed, code) != licensed.end()) {
        return kPass;
    }
    const auto is_idle = [&](const std::string& twin) {
        return !is_licensed(writes.overlay, writes.context, twin) &&
               !has_more_content(writes.overlay, twin, {});
    };
    // A twin's stops reach the others through this list, so it stays for the time that their licences have gained.
    // In a full list it stays only while an office's stop runs, because a seller could otherwise fill the list for good.
    const bool is_full = licensed.size() >= kTiedAssetsMax;
    const auto passes_stops_on = [&](const std::string& twin) {
        return writes.context.has(Change::kLicencesRegainLostTime) &&
               exists<tables::StopWatch>(writes.overlay, keys::asset(twin)) &&
               (!is_full ||
                !trade_stops_for_strangers(writes.overlay, writes.context, twin).empty());
    };
    licensed.erase(std::remove_if(licensed.begin(), licensed.end(),
                                  [&](const std::string& twin) {
                                      return is_idle(twin) && !passes_stops_on(twin);
                                  }),
                   licensed.end());
    if (licensed.size() >= kTiedAssetsMax) {
        return refuse(Code::kCopiesFull, {fact("asset", code)},
                      {fact("asset", licensed[0]), fact("at_most", std::uint64_t{kTiedAssetsMax})});
    }
    twins.record.add_licensed(code);
    store_twins(writes.overlay, twins);
    return kPass;
}

Verdict guard_owners(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (have_same_owners(*asset.before, *asset.after)) {
        return kPass;
    }
    Overlay& overlay = writes.overlay;
    const wire::AssetRecord& sold = *asset.after;
    const bool has_passed_gate = writes.context.has(Change::kGateDecidesGiving);
    if (sold.derived() && !has_passed_gate) {
        SANQUAN_TRY_PASS(require_sources_not_withdrawn(
            overlay, writes.context, std::string(asset.id), sold, sold.content()));
    }
    SANQUAN_TRY_PASS(guard_old_sale(writes, asset));
    const auto ties = peek<tables::ContentTies>(overlay, asset.id);
    if (!ties) {
        return kPass;
    }
    const std::string code(asset.id);
    if (twin_rests(overlay, code, *asset.before)) {
        // The seller may still hand a twin to those who bought the lead.
        return twin_rests(overlay, code, sold)
                   ? refuse_copy(code, lead_of(overlay, code), sold.content())
                   : kPass;
    }
    if (!has_passed_gate) {
        SANQUAN_TRY_PASS(require_not_withdrawn(overlay, writes.context, code, sold.content()));
    }
    if (ties->released()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_duties_of_twins(overlay, code, sold));
    Twins twins = twins_of(overlay, code);
    SANQUAN_TRY_PASS(require_nothing_kept(writes, asset, twins.record));
    if (!twins.record.lead().empty()) {
        // The sold asset has all duties of its twins, and their owners must not add to them later.
        twins.record.set_lead(code);
        twins.record.set_class_of(code);
        twins.record.set_channel_of(code);
        store_twins(overlay, twins);
        writes.outcome.facts.push_back(fact("twins", "those of other owners give no more rights"));
    }
    return kPass;
}

}  // namespace sanquan::contracts::content_postcondition
