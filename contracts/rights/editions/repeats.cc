#include "contracts/rights/editions/repeats.h"

#include <cstdint>
#include <string>
#include <string_view>

#include "contracts/core/records.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::contracts {
namespace {

Bytes first_edition_key(std::string_view code, ByteView content) {
    return keys::edition_of(code, content) + "-first";
}

}  // namespace

void note_repeated_content(Overlay& overlay, const Context& context,
                           const wire::EditionRecord& edition) {
    if (!context.has(Change::kCorrectionsServeRegainedTime)) {
        return;
    }
    const std::uint32_t known = edition_with(overlay, edition.asset(), edition.content());
    const Bytes key = first_edition_key(edition.asset(), edition.content());
    if (known != 0 && known < edition.number() && !exists(overlay, key)) {
        wire::EditionLinkRecord first;
        first.set_asset(edition.asset());
        first.set_edition(known);
        store(overlay, key, first);
    }
}

std::uint32_t delivered_edition(const ReadView& view, const Context& context,
                                const wire::OrderRecord& order, ByteView content) {
    const std::string& code = order.asset();
    const std::uint32_t latest = edition_with(view, code, content);
    if (latest <= 1 || !context.has(Change::kCorrectionsServeRegainedTime)) {
        return latest;
    }
    const auto edition = [&](std::uint32_t number) {
        return peek_existing<wire::EditionRecord>(view, keys::edition(code, number));
    };
    const std::uint32_t named = ordered_edition(view, order);
    if (named == latest || (named != 0 && edition(named)->content() == content)) {
        return named;
    }
    // Repeats from before rules version 6 left no note, but edition 1 can be compared directly.
    auto first = edition(1);
    if (first->content() != content) {
        const auto note = peek<wire::EditionLinkRecord>(view, first_edition_key(code, content));
        if (!note) {
            return latest;
        }
        first = edition(note->edition());
    }
    // A correction may have restored the bytes before the order, which then bought that correction.
    const auto last = edition(latest);
    const bool was_restored = last->original() == first->original() && last->published_ms() != 0 &&
                              last->published_ms() <= order.placed_ms();
    return was_restored ? latest : first->number();
}

}  // namespace sanquan::contracts
