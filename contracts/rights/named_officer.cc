#include "contracts/rights/named_officer.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/codec/state_office.pb.h"

namespace sanquan::contracts {

std::string waiting_officer(const ReadView& view, std::string_view code,
                            const wire::AssetRecord& asset) {
    const auto named =
        asset.responsible_officer().empty() ? peek<tables::OfficerNamed>(view, code) : nullptr;
    // SECURITY: the officer reads all of an asset's trades, so a seller's friend must not step in after a sale.
    const bool stands =
        named && std::equal(named->owners().begin(), named->owners().end(), asset.owners().begin(),
                            asset.owners().end(), [](const std::string& id, const auto& owner) {
                                return id == owner.organisation();
                            });
    return stands ? named->organisation() : std::string();
}

}  // namespace sanquan::contracts
