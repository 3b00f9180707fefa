#include "client/trade/publish/cleaning.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/support/progress.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/model/asset_code.h"

namespace sanquan::trade {
namespace {

// `publish` writes its copy before the ledger names it.
constexpr std::chrono::hours kUnnamedCopyGrace{1};

using ShownEditions = std::vector<api::Edition>;
using SpareByContent = std::map<std::string, SpareCopy>;

bool is_recent_copy(const seller::KeptCopy& copy) {
    std::error_code error;
    const auto written = std::filesystem::last_write_time(copy.path, error);
    return error || written > std::filesystem::file_time_type::clock::now() - kUnnamedCopyGrace;
}

// Returns the copies that are barred or off sale. Several editions may have the same content.
SpareByContent find_off_sale(const std::string& asset, const std::vector<seller::KeptCopy>& copies,
                             const ShownEditions& editions, bool is_unlisted) {
    SpareByContent spare;
    for (const seller::KeptCopy& copy : copies) {
        spare.emplace(copy.fingerprint, SpareCopy{asset, copy});
    }
    std::set<std::string> on_sale;
    std::set<std::string> appealed;
    for (const auto& edition : editions) {
        const auto found = spare.find(edition.content());
        if (found == spare.end()) {
            continue;
        }
        auto& [content, one] = *found;
        one.edition = edition.number();
        const std::string state = edition.state();
        if (state == text(Code::kContentWithdrawn)) {
            one.reason = SpareReason::kConsentWithdrawn;
        } else if (state == text(Code::kEditionStopped) && one.reason == SpareReason::kUnclaimed) {
            one.reason = SpareReason::kStopped;
        }
        if (edition.stop().appealed_ms() != 0 && edition.stop().upheld_by().empty()) {
            appealed.insert(content);
        }
        const bool is_off_sale = edition.withdrawn_ms() != 0 || edition.replaced_by() != 0;
        // A correction that waits takes a one-off file's listings off sale, but only for the while.
        if (!is_off_sale && (!is_unlisted || state == text(Code::kEditionWaiting))) {
            on_sale.insert(content);
        }
    }
    std::erase_if(spare, [&](const auto& entry) {
        const auto& [content, one] = entry;
        if (one.reason != SpareReason::kUnclaimed) {
            return one.reason == SpareReason::kStopped && appealed.contains(content);
        }
        return on_sale.contains(content) || (one.edition == 0 && is_recent_copy(one.copy));
    });
    return spare;
}

bool has_unclaimed(const SpareByContent& spare) {
    return std::ranges::any_of(
        spare, [](const auto& entry) { return entry.second.reason == SpareReason::kUnclaimed; });
}

void keep_claimed(const std::string& content, SpareByContent& spare) {
    const auto found = spare.find(content);
    if (found != spare.end() && found->second.reason == SpareReason::kUnclaimed) {
        spare.erase(found);
    }
}

void keep_all_claimed(SpareByContent& spare) {
    std::erase_if(spare,
                  [](const auto& entry) { return entry.second.reason == SpareReason::kUnclaimed; });
}

Status keep_for_order(Ledger& ledger, const api::ListedOrder& order, SpareByContent& spare) {
    const std::string id = client::encode_segment(order.id());
    if (order.status() == api::OrderStatus::kRefunded) {
        return {};
    }
    if (order.status() == api::OrderStatus::kSettled && order.usage_grant().empty()) {
        keep_all_claimed(spare);  // it sold the asset itself
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto access, api::GetAccess().order(id).get(ledger));
    // Any other refusal, such as a freeze, may end.
    const std::string code = access.code();
    if (code == text(Code::kGrantExpired) || code == text(Code::kGrantRevoked)) {
        return {};
    }
    keep_claimed(access.fingerprint(), spare);
    keep_claimed(order.delivered(), spare);
    SANQUAN_TRY_ASSIGN(const auto editions, load_every_edition(ledger, order.asset(), id));
    for (const auto& edition : editions) {
        if (edition.included() != text(Code::kEditionNotIncluded)) {
            keep_claimed(edition.content(), spare);
        }
    }
    return {};
}

Status keep_for_customers(Ledger& ledger, const std::string& asset, SpareByContent& spare) {
    SANQUAN_TRY_ASSIGN(const auto customers, load_list(ledger, api::ListCustomers(asset).limit(500),
                                                       &api::CustomerPage::customers, kEveryPage));
    // The answer does not say what a licence includes that no order gave.
    if (std::ranges::any_of(customers, [](const auto& one) { return one.order().empty(); })) {
        keep_all_claimed(spare);
        return {};
    }
    // A holder may have several licences, and an open order has none yet.
    SANQUAN_TRY_ASSIGN(const auto orders,
                       load_list(ledger, api::ListOrders().limit(500).asset(asset),
                                 &api::OrderPage::orders, kEveryPage));
    for (const auto& order : orders) {
        if (order.seller() == ledger.member().id && has_unclaimed(spare)) {
            SANQUAN_TRY(keep_for_order(ledger, order, spare));
        }
    }
    return {};
}

Result<SpareByContent> find_spare_copies(Ledger& ledger, const std::string& asset,
                                         const std::vector<seller::KeptCopy>& copies,
                                         const CleaningScope& scope) {
    const auto editions = load_every_edition(ledger, asset, "");
    // Somebody else has put this folder here.
    if (!editions && (editions.error().code == Code::kNotFound ||
                      editions.error().code == Code::kBadAssetCode)) {
        return SpareByContent();
    }
    SANQUAN_TRY(editions);
    SANQUAN_TRY_ASSIGN(const auto listings,
                       load_list(ledger, api::ListServedAssets(ledger.member().id).asset(asset),
                                 &api::ServedAssetPage::assets, kEveryPage));
    const bool is_unlisted =
        scope.has_unlisted && !listings.empty() &&
        std::ranges::none_of(listings, [](const auto& one) { return one.listed(); });
    SpareByContent spare = find_off_sale(asset, copies, *editions, is_unlisted);
    // No edition names the content on sale if it was processed without a note.
    if (!is_unlisted && !listings.empty()) {
        keep_claimed(listings.front().content(), spare);
    }
    SANQUAN_TRY(has_unclaimed(spare) ? keep_for_customers(ledger, asset, spare) : Status());
    return spare;
}

}  // namespace

Result<CleaningPlan> plan_cleaning(const Session& session, const SellerLedger& seller,
                                   const CleaningScope& scope) {
    Progress progress(session, session.say("Checking the copies", "正在核对副本"));
    CleaningPlan plan;
    for (const std::string& asset : seller::load_kept_assets(seller.folder)) {
        if (!scope.asset.empty() && asset != scope.asset) {
            continue;
        }
        progress.update(asset);
        const auto copies = seller::load_kept_copies(seller.folder, asset);
        SANQUAN_TRY_ASSIGN(const auto spare,
                           find_spare_copies(*seller.ledger, asset, copies, scope));
        for (const seller::KeptCopy& copy : copies) {
            if (const auto found = spare.find(copy.fingerprint); found != spare.end()) {
                plan.spare.push_back(found->second);
            } else {
                ++plan.kept;
                plan.kept_bytes += copy.size;
            }
        }
    }
    std::ranges::stable_sort(
        plan.spare, {}, [](const SpareCopy& one) { return std::pair(one.asset, one.edition); });
    return plan;
}

Result<std::vector<SpareCopy>> plan_host_cleaning(const SellerLedger& seller, HostLink& host,
                                                  const CleaningScope& scope) {
    SANQUAN_TRY_ASSIGN(const auto files, host.load_files());
    std::map<std::string, std::vector<seller::KeptCopy>> by_asset;
    std::set<std::string> samples;
    for (const api::HostsFile& file : files) {
        if (parse_asset_code(file.asset()) &&
            (scope.asset.empty() || file.asset() == scope.asset)) {
            by_asset[file.asset()].push_back({{}, file.content(), file.size()});
        }
        if (file.kind() == api::HostsFileKind::kSample) {
            samples.insert(file.content());
        }
    }
    std::vector<SpareCopy> barred;
    for (const auto& [asset, copies] : by_asset) {
        SANQUAN_TRY_ASSIGN(const auto editions, load_every_edition(*seller.ledger, asset, ""));
        const SpareByContent spare = find_off_sale(asset, copies, editions, /*is_unlisted=*/false);
        SANQUAN_TRY_ASSIGN(const auto first, api::ListEditions(asset).limit(1).get(*seller.ledger));
        const auto withdrawn = first.consent_withdrawn();
        // Until there is a cleaned edition, a sample can only have rows of a barred one.
        const bool bars_samples =
            !editions.empty() && std::ranges::all_of(editions, [](const auto& edition) {
                return edition.state() == text(Code::kContentWithdrawn);
            });
        for (const seller::KeptCopy& copy : copies) {
            const auto found = spare.find(copy.fingerprint);
            if (found != spare.end() && found->second.reason != SpareReason::kUnclaimed) {
                barred.emplace_back(found->second).host = host.host();
            } else if (std::ranges::count(withdrawn, copy.fingerprint) > 0 ||
                       (bars_samples && samples.contains(copy.fingerprint))) {
                barred.push_back({asset, copy, 0, SpareReason::kConsentWithdrawn, host.host()});
            }
        }
    }
    return barred;
}

}  // namespace sanquan::trade
