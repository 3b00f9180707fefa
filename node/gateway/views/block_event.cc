#include "node/gateway/views/block_event.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <utility>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "node/gateway/http/block_position.h"
#include "node/gateway/views/receipt_json.h"

namespace sanquan::node {

Result<std::string> block_event(const LedgerService& ledger, Height height) {
    SANQUAN_TRY_ASSIGN(const StoredBlock stored, ledger.block(height));
    SANQUAN_TRY_ASSIGN(const auto block, decode<wire::Block>(stored.block, limits::kFrameBytesMax));
    SANQUAN_TRY_ASSIGN(const auto header,
                       decode<wire::BlockHeader>(block.header(), limits::kFrameBytesMax));
    boost::json::object event;
    event["height"] = std::to_string(height.value);
    event["time_ms"] = std::to_string(header.time_ms());
    event["view"] = std::to_string(header.view());
    SANQUAN_TRY_ASSIGN(event["position"], block_position(ledger.chain(), height, block));
    boost::json::array transactions;
    for (const Bytes& bytes : stored.receipts) {
        SANQUAN_TRY_ASSIGN(const auto receipt, decode<wire::Receipt>(bytes, kReceiptBytesMax));
        transactions.push_back(receipt_summary(receipt));
    }
    event["transactions"] = std::move(transactions);
    return "id: " + std::to_string(height.value) +
           "\nevent: block\ndata: " + boost::json::serialize(event) + "\n\n";
}

}  // namespace sanquan::node
