#include "client/trade/publish/seller_ledger.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/seller/service_keys.h"
#include "client/seller/storage/served_files.h"
#include "ledger/crypto/key_address.h"

namespace sanquan::trade {
namespace {

constexpr std::chrono::seconds kSellerLedgerPatience{30};

}  // namespace

Result<SellerLedger> connect_seller_ledger(Session& session, const std::string& as) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(const auto folder,
                       seller::service_folder(session, profile->organisation_id(as)));
    auto ordinary = connect_ledger(session, as, kSellerLedgerPatience);
    if (ordinary) {
        return SellerLedger{*std::move(ordinary), folder};
    }
    std::error_code absent;
    if (ordinary.error().code != Code::kNoSigningKey ||
        !std::filesystem::exists(folder / "keys", absent)) {
        return tl::unexpected(ordinary.error());
    }
    SANQUAN_TRY_ASSIGN(const auto service, seller::load_published_service(session, as));
    const std::filesystem::path file = seller::published_key_file(folder, service);
    if (file.empty()) {
        return fail(Code::kServiceElsewhere,
                    session.say("the delivery key in {0} was revoked; make a new one with `sanquan "
                                "serve prepare` where the seller's keys are",
                                "{0} 中的交付密钥已被吊销；请在存有卖方密钥的机器上用 `sanquan "
                                "serve prepare` 重新生成",
                                folder.string()));
    }
    SANQUAN_TRY_ASSIGN(auto key, open_key(file.string(), (folder / "passphrase").string()));
    SANQUAN_TRY_ASSIGN(auto ledger,
                       connect_ledger(session, as, kSellerLedgerPatience, std::move(key)));
    return SellerLedger{std::move(ledger), folder, /*is_server=*/true};
}

Result<std::vector<api::Edition>> load_every_edition(Ledger& ledger, const std::string& asset,
                                                     const std::string& order) {
    auto request = api::ListEditions(asset).limit(500).order(order);
    std::vector<api::Edition> editions;
    for (std::uint64_t after = 0;;) {
        SANQUAN_TRY_ASSIGN(const auto page, request.after(after).get(ledger));
        for (const auto& edition : page.editions()) {
            editions.push_back(edition);
        }
        const std::uint64_t next = page.next_after();
        if (next <= after) {
            return editions;
        }
        after = next;
    }
}

}  // namespace sanquan::trade
