#include "contracts/read_ahead.h"

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

std::optional<RecordKey> key_to_read_ahead(const wire::Operation& operation) {
    if (operation.has_trade_ownership()) {
        return RecordKey{StateTable::kAsset, operation.trade_ownership().asset()};
    }
    if (operation.has_place_order()) {
        return RecordKey{StateTable::kListing, operation.place_order().listing()};
    }
    if (operation.has_record_use()) {
        return RecordKey{StateTable::kGrant, operation.record_use().grant()};
    }
    for (const std::string* order :
         {&operation.deliver().order(), &operation.accept_delivery().order(),
          &operation.settle_order().order()}) {
        if (!order->empty()) {
            return RecordKey{StateTable::kOrder, *order};
        }
    }
    return std::nullopt;
}

std::vector<RecordKey> parse_ahead(StateTable table, const StateValue& value) {
    if (table == StateTable::kListing) {
        const wire::CreateListing& terms = parsed_in<wire::ListingRecord>(value)->terms();
        return {{StateTable::kAsset, terms.asset()},
                {StateTable::kGrant, terms.grant()},
                {StateTable::kGrants, terms.asset()},
                {StateTable::kOffers, terms.asset()},
                {StateTable::kGrantRevision, terms.asset()}};
    }
    if (table == StateTable::kAsset) {
        parsed_in<wire::AssetRecord>(value);
    } else if (table == StateTable::kOrder) {
        parsed_in<wire::OrderRecord>(value);
    } else if (table == StateTable::kGrant) {
        parsed_in<wire::GrantRecord>(value);
    } else if (table == StateTable::kGrants) {
        parsed_in<wire::GrantIndexRecord>(value);
    }
    return {};
}

}  // namespace sanquan::contracts
