#include "node/gateway/views/assets/entrusting_view.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <optional>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/index/catalogue_entry.h"
#include "node/reports/steps/entrusting.h"

namespace sanquan::node {
namespace {

constexpr auto kEntrustingWords =
    std::to_array<std::string_view>({"pending", "entrusted", "lapsed"});

// BOUND: of one answer.
constexpr std::size_t kEndingGrantsMax = 10'000;

struct PaidLicenceTally {
    std::size_t grants_read = 0;
    std::size_t running = 0;
    std::uint64_t until_ms = 0;

    // Returns how many the asset has.
    std::size_t add(const ReadView& view, const contracts::BlockContext& block,
                    const std::string& code) {
        const contracts::Context now = contracts::question_context(block);
        const std::size_t before = running;
        std::optional<std::uint32_t> page;
        for (bool has_more = true; has_more && grants_read < kEndingGrantsMax;
             has_more = page.has_value()) {
            const auto rights = contracts::rights_on_asset(view, block, code, page)
                                    .value_or(contracts::AssetRights());
            grants_read += rights.grants.size();
            for (const contracts::HeldGrant& grant : rights.grants) {
                if (grant.state != Code::kGrantRevoked && now.time.value < grant.until_ms &&
                    is_paid(view, now, grant.id, grant.record)) {
                    ++running;
                    until_ms = std::max({until_ms, grant.record.valid_until_ms(),
                                         grant.until_ms == UINT64_MAX ? 0 : grant.until_ms});
                }
            }
            page = rights.next_page;
        }
        return running - before;
    }
};

}  // namespace

boost::json::object entrusting_json(const ReadView& view, const contracts::Context& now,
                                    const std::string& code,
                                    const contracts::Provision& provision) {
    const auto [status, successor] = steps::entrusting_of(view, now, code, provision);
    boost::json::object shown{{"status", kEntrustingWords.at(static_cast<std::size_t>(status))},
                              {"basis_points", provision.basis_points},
                              {"term_ms", std::to_string(provision.term_ms)}};
    const auto add_party = [&](const char* role, const char* name, const std::string& id) {
        if (const auto party =
                contracts::peek<wire::OrganisationRecord>(view, keys::organisation(id))) {
            shown[role] = id;
            shown[name] = to_json(party->name());
        }
    };
    add_party("platform", "platform_name", provision.platform);
    add_party("successor", "successor_name", successor);
    if (provision.price_min) {
        shown["price_min"] = to_json(*provision.price_min);
    }
    if (!provision.grant.empty()) {
        shown["grant"] = provision.grant;
        shown["until_ms"] =
            std::to_string(contracts::peek_term(view, provision.grant)->valid_until_ms());
    }
    return shown;
}

boost::json::object entrusting_end_json(const ReadView& view, const contracts::BlockContext& block,
                                        const std::string& code,
                                        const contracts::Provision& provision, Lineage& lineage) {
    const auto is_platforms_use = [&](const contracts::RoyaltySource& source) {
        return source.asset == code && !source.grant.empty() &&
               contracts::peek_term(view, source.grant)->holder() == provision.platform;
    };
    const Lineage::Products made = lineage.products_of(code);
    PaidLicenceTally paid;
    paid.add(view, block, code);
    boost::json::array products;
    for (const std::string& product : made.codes) {
        if (std::ranges::any_of(contracts::royalty_sources_of(view, product, {}),
                                is_platforms_use)) {
            products.emplace_back(
                boost::json::object{{"asset", product},
                                    {"title", to_json(load_entry(view, product).dataset().title())},
                                    {"paid_licences", paid.add(view, block, product)}});
        }
    }
    return {{"products", std::move(products)},
            {"paid_licences", paid.running},
            {"until_ms", std::to_string(paid.until_ms)},
            {"left_off", made.left_off || paid.grants_read >= kEndingGrantsMax}};
}

}  // namespace sanquan::node
