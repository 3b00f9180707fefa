#include "client/trade/provide/entrusted_data.h"

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/sell/sale_records.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::trade {

Result<std::map<std::string, std::string>> load_sector_platforms(Ledger& ledger) {
    SANQUAN_TRY_ASSIGN(
        const auto entries,
        load_list(ledger, api::ListRecords("franchise/").limit(100), &api::RecordPage::records));
    const std::uint64_t now_ms = ledger.time().value;
    std::map<std::string, std::string> platforms;
    for (const auto& entry : entries) {
        wire::FranchiseRecord franchise;
        SANQUAN_TRY(read_record(entry.record().json(), franchise));
        if (franchise.valid_from_ms() <= now_ms && now_ms < franchise.valid_until_ms()) {
            std::string& known =
                platforms.try_emplace(franchise.sector(), franchise.platform()).first->second;
            if (known != franchise.platform()) {
                known.clear();
            }
        }
    }
    return platforms;
}

Result<std::vector<api::Provision>> load_entrusted(Ledger& ledger) {
    return load_list(ledger, api::ListProvisions().way("entrusted").limit(100),
                     &api::ProvisionPage::provisions, kEveryPage);
}

}  // namespace sanquan::trade
