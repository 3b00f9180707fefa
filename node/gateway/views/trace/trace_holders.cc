#include "node/gateway/views/trace/trace_holders.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/fetch_reference.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/views/assets/grant_terms.h"
#include "node/index/catalogue_entry.h"
#include "node/reports/deals/licence_bar.h"
#include "node/reports/erasure.h"
#include "node/reports/owner_notices.h"
#include "node/reports/subjects/selection.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// BOUND: of one answer.
constexpr std::size_t kTraceReadsMax = 50'000;
constexpr std::size_t kTraceHoldersMax = 2'000;
constexpr double kTraceReadsPerToken = 100;

}  // namespace

json::array TraceHolders::fetched_editions(const contracts::HeldGrant& grant) {
    const ReadView& view = *state_.view;
    json::array fetched;
    const std::uint32_t count =
        grant.record.right() == wire::USAGE || !contracts::exists(view, keys::use(grant.id))
            ? 0
            : contracts::edition_count(view, grant.record.asset());
    for (std::uint32_t number = 1; number <= count && ++read_ < kTraceReadsMax; ++number) {
        if (contracts::exists(view, keys::reference(grant.record.holder(), contracts::kUseReference,
                                                    fetch_reference(grant.id, number)))) {
            fetched.emplace_back(number);
        }
    }
    return fetched;
}

void TraceHolders::add_holder(const contracts::HeldGrant& grant, json::array& holders) {
    const ReadView& view = *state_.view;
    const contracts::Context now = contracts::question_context(block_);
    const wire::GrantRecord& record = grant.record;
    ++read_;
    // A former platform still has what it fetched.
    const json::array fetched = fetched_editions(grant);
    if (fetched.empty() &&
        (grant.state == Code::kGrantRevoked || grant.until_ms <= now.time.value)) {
        return;
    }
    // An owner that sells its own data grants itself the operation, which tells nobody anything.
    if (record.right() != wire::USAGE && record.holder() == record.grantor() &&
        contracts::share_of(contracts::load_asset(view, record.asset()), record.holder()) > 0) {
        return;
    }
    // SECURITY: a source's owner reads this, so it has no order, price, purpose or other term.
    json::object shown{{"holder", record.holder()},
                       {"grant", grant.id},
                       {"basis", reports::basis_of_grant(view, grant.id, record)},
                       {"from_ms", std::to_string(record.valid_from_ms())},
                       {"until_ms", std::to_string(grant.until_ms)}};
    if (const Code bar = reports::licence_bar(view, now, grant.id); bar != Code::kOk) {
        shown["blocked_by"] = text(bar);
    }
    if (!fetched.empty()) {
        shown["fetched_editions"] = fetched;
    }
    if (const auto provision = record.right() == wire::USAGE
                                   ? std::nullopt
                                   : find_provision(view, now, record.asset());
        provision && provision->grant == grant.id) {
        shown["entrusted"] = true;
    }
    json::object terms;
    add_revenue_terms(state_, grant.id, viewer_, terms);
    if (record.right() != wire::USAGE && terms.contains("owners_basis_points")) {
        shown["owners_basis_points"] = terms["owners_basis_points"];
    }
    const auto included = contracts::IncludedEditions::of_grant(view, now, grant.id);
    for (std::uint32_t number = contracts::edition_count(view, record.asset());
         number > 0 && ++read_ < kTraceReadsMax; --number) {
        const auto edition = contracts::find_edition(view, record.asset(), number);
        if (edition && included.check(view, *edition).passed()) {
            shown["newest_edition"] = number;
            break;
        }
    }
    if (!fetched.empty() && grant.state != Code::kOk) {
        shown["newest_edition"] = fetched.back();
    }
    holders.emplace_back(std::move(shown));
    ++shown_;
}

json::object TraceHolders::asset_json(const std::string& code) {
    const ReadView& view = *state_.view;
    const wire::AssetRecord asset = contracts::load_asset(view, code);
    const bool sees_all =
        viewer_ && (sees_asset(state_, code, asset, viewer_) ||
                    contracts::owners_with_sources(view, code).contains(viewer_->organisation));
    json::array holders;
    bool has_more = sees_all;
    std::optional<std::uint32_t> page;
    while (has_more && read_ < kTraceReadsMax && shown_ < kTraceHoldersMax) {
        const auto rights =
            contracts::rights_on_asset(view, block_, code, page).value_or(contracts::AssetRights());
        for (const contracts::HeldGrant& grant : rights.grants) {
            add_holder(grant, holders);
        }
        page = rights.next_page;
        has_more = page.has_value();
    }
    if (viewer_ && !sees_all) {
        const auto own =
            contracts::load<wire::HolderRecord>(view, keys::right(code, viewer_->organisation))
                .value_or(wire::HolderRecord());
        for (const std::string& id : own.grants()) {
            add_holder(contracts::describe_grant(view, block_, id), holders);
        }
    }
    const auto channel = contracts::peek<wire::ChannelRecord>(view, keys::channel(code));
    return {{"code", code},
            {"title", to_json(load_entry(view, code).dataset().title())},
            {"owners", to_json(asset).at("owners")},
            {"editions", contracts::edition_count(view, code)},
            {"open", channel && channel->channel() == wire::CHANNEL_OPEN},
            {"holders", std::move(holders)},
            {"holders_hidden", !sees_all},
            {"holders_left_off", has_more}};
}

void TraceHolders::add_deletions(const reports::Source& source, SubjectIndex& subjects,
                                 json::object& trace) const {
    std::map<std::string, json::object*> reached;
    std::vector<std::string> codes;
    const auto consider = [&](json::value& shown) {
        const std::string code(shown.at("code").as_string().c_str());
        if (reports::latest_withdrawal(source.state, source.context, code)) {
            reached[code] = &shown.as_object();
            codes.push_back(code);
        }
    };
    consider(trace["asset"]);
    std::ranges::for_each(trace["products"].as_array(), consider);
    if (reached.empty()) {
        return;
    }
    const std::string& reader = source.reader.organisation;
    const bool guards_people = has_role(state_, reader, wire::CYBER_SECURITY_AUTHORITY);
    // These lists only grow, so those of a later block serve too. While they are being built, the scan answers.
    const auto level = subjects.open();
    const reports::Source holders =
        level ? reports::subjects::narrow_to_holders(source, codes, level->read).value_or(source)
              : source;
    const auto owed =
        reports::owed_deletions(holders, [&](const std::string& code, const std::string& holder) {
            return reached.contains(code) && (guards_people || holder == reader ||
                                              !reached.at(code)->at("holders_hidden").as_bool());
        });
    if (!owed) {
        for (const auto& entry : reached) {
            (*entry.second)["holders_left_off"] = !entry.second->at("holders_hidden").as_bool();
        }
        return;
    }
    for (const reports::OwedDeletion& one : *owed) {
        json::object row{{"holder", one.holder}, {"due_ms", std::to_string(one.due_ms)}};
        if (one.confirmed_ms != 0) {
            row["confirmed_ms"] = std::to_string(one.confirmed_ms);
        }
        json::value& rows =
            reached.at(one.asset)->emplace("deletions", json::array()).first->value();
        rows.as_array().emplace_back(std::move(row));
    }
}

double TraceHolders::work() const { return static_cast<double>(read_) / kTraceReadsPerToken; }

}  // namespace sanquan::node
