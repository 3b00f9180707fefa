#include "node/reports/subjects/open_orders.h"

#include <set>
#include <string>
#include <utility>

#include "ledger/codec/state_market.pb.h"
#include "node/reports/subjects/page_filing.h"

namespace sanquan::reports::subjects {
namespace {

Status visit_open_orders(const ReadView& state, const ReadEntries& read, std::set<Bytes> found,
                         const RecordVisitor& visit) {
    for (int status = wire::OrderStatus_MIN; status <= wire::OrderStatus_MAX; ++status) {
        if (status != wire::SETTLED && status != wire::REFUNDED) {
            SANQUAN_TRY(
                visit_current(read, page_list("order/", Facet::kStatus, std::to_string(status)), {},
                              [&](ByteView record, ByteView /*leads*/) { found.emplace(record); }));
        }
    }
    for (const Bytes& key : found) {
        if (const auto value = state.get(key)) {
            visit(key, *value);
        }
    }
    return {};
}

}  // namespace

Source with_open_orders(const Source& whole, const ReadEntries& read, std::set<Bytes> changed) {
    Source source = whole;
    source.scan = [&whole, &read, changed = std::move(changed)](ByteView prefix,
                                                                const RecordVisitor& visit) {
        return prefix == "order/" ? visit_open_orders(whole.state, read, changed, visit)
                                  : whole.scan(prefix, visit);
    };
    return source;
}

}  // namespace sanquan::reports::subjects
