#include "contracts/rights/editions/earlier_content.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/records.h"
#include "contracts/rights/content/content_claims.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/content_keys.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a delivery looks back over this many processings.
constexpr std::uint32_t kProcessingsBackMax = 16;

// Ask from the newest processing backwards, and stop at the first that does.
bool precedes_order(const ReadView& view, const wire::ProcessingRecord& processing,
                    std::uint32_t number, const wire::OrderRecord& order) {
    if (processing.time_ms() != order.placed_ms()) {
        return processing.time_ms() < order.placed_ms();
    }
    // Before rules version 3, nothing recorded which came first.
    if (!exists(view, keys::processing_tracked(order.asset(), number))) {
        return true;
    }
    const auto last = peek<tables::OrderProcessing>(view, order.id());
    return last && last->subject() == std::to_string(number);
}

}  // namespace

std::uint32_t ordered_edition(const ReadView& view, const wire::OrderRecord& order) {
    const auto place = peek<tables::Holding>(view, order.id());
    return place ? place->edition() : 0;
}

Bytes ordered_content(const ReadView& view, const wire::OrderRecord& order,
                      const wire::AssetRecord& asset) {
    if (const std::uint32_t edition = ordered_edition(view, order); edition != 0) {
        return peek_existing<wire::EditionRecord>(view, keys::edition(order.asset(), edition))
            ->content();
    }
    Bytes content = asset.content();
    for (std::uint32_t back = 0; back < asset.processings(); ++back) {
        const std::uint32_t number = asset.processings() - back;
        const auto processing =
            peek<wire::ProcessingRecord>(view, keys::processing(order.asset(), number));
        if (!processing || precedes_order(view, *processing, number, order)) {
            break;
        }
        if (back == kProcessingsBackMax) {
            return {};
        }
        content = processing->steps(0).input();
    }
    return content;
}

void track_processing(Overlay& overlay, std::string_view code, const wire::AssetRecord& asset) {
    wire::ReferenceRecord mark;
    mark.set_subject(std::string(code));
    store(overlay, keys::processing_tracked(code, asset.processings()), mark);
}

void track_order(Overlay& overlay, const wire::OrderRecord& order, const wire::AssetRecord& asset) {
    if (asset.processings() == 0) {
        return;
    }
    const auto processing =
        peek<wire::ProcessingRecord>(overlay, keys::processing(order.asset(), asset.processings()));
    if (processing && processing->time_ms() == order.placed_ms()) {
        wire::ReferenceRecord last;
        last.set_subject(std::to_string(asset.processings()));
        store(overlay, keys::order_processing(order.id()), last);
    }
}

bool is_earlier_content(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                        ByteView digest) {
    return digest != asset.content() &&
           std::ranges::any_of(holders_of(view, digest),
                               [&](const auto& holder) { return holder.asset() == code; });
}

}  // namespace sanquan::contracts
