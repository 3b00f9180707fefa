// What a seller has said on the form public-listing: whether visitors may see its listings of an asset.
#pragma once

#include <cstdint>
#include <string_view>

#include "ledger/base/ids.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::reports {

inline constexpr std::string_view kPublicListingForm = "public-listing";

// Whether the rules at this height have the form. Without it, every listing of a PUBLIC asset counts as public.
bool has_public_listings(const ReadView& view, Height height);

struct Publicity {
    bool is_asset_public = false;
    bool is_withheld = false;          // the seller has said no
    std::uint64_t shown_until_ms = 0;  // the seller has said yes, until then

    [[nodiscard]] bool is_public(bool has_form, TimeMs now) const {
        return is_asset_public && (!has_form || now.value < shown_until_ms);
    }
};

Publicity publicity_of(const ReadView& view, TimeMs now, const wire::ListingRecord& listing);

}  // namespace sanquan::reports
