#include "contracts/read_ahead.h"

#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

std::vector<Bytes> keys_to_read_ahead(const wire::TransactionBody& body) {
    std::vector<Bytes> found;
    for (const wire::Operation& operation : body.operations()) {
        if (operation.has_trade_ownership()) {
            found.push_back(keys::asset(operation.trade_ownership().asset()));
        } else if (operation.has_place_order()) {
            found.push_back(keys::listing(operation.place_order().listing()));
        } else if (operation.has_record_use()) {
            found.push_back(keys::grant(operation.record_use().grant()));
        }
    }
    return found;
}

}  // namespace sanquan::contracts
