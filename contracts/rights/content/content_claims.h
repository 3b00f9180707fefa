// Decides whether an asset may have content that another asset had first. It needs a "title", which
// is a ground such as the same owners, the earlier owners' consent or an authority's decision.
// Pure.
//
// Only certified assets count as holders of content, so merely registering a digest first gains
// nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "contracts/rights/content/content_ties.h"

namespace sanquan::contracts {

inline constexpr std::string_view kCopyConsentForm = "copy-consent";
inline constexpr std::string_view kCopyDecisionForm = "copy-decision";

using ContentHolders = std::vector<wire::ContentHolder>;

// The certified assets that have the content or had it, earliest first.
ContentHolders holders_of(const ReadView& view, ByteView digest);

// Those of them that came before the asset and its twins.
ContentHolders holders_before(const ReadView& view, std::string_view code, ContentHolders holders);

// Whether the holder's owners can give another asset a title. The holder must be certified, must
// not itself rely on another's consent, and must have a title that no appeal can still end.
bool can_pass_on(const ReadView& view, const Context& context, const wire::ContentHolder& holder);

struct ContentClaim {
    std::string earlier;  // empty if the content is nobody's or the asset's own
    wire::CopyTitle title = wire::COPY_TITLE_UNSPECIFIED;

    [[nodiscard]] bool lacks_title() const {
        return !earlier.empty() && title == wire::COPY_TITLE_UNSPECIFIED;
    }
};
ContentClaim claim_to(const ReadView& view, const Context& context, std::string_view code,
                      const wire::AssetRecord& asset, ByteView digest);

// The command by which `form` gives the asset a title to the content.
std::string copy_command(std::string_view form, std::string_view code, ByteView digest);

// kCopyNeedsConsent, with both commands.
Verdict refuse_copy(std::string_view code, std::string_view earlier, ByteView digest);

}  // namespace sanquan::contracts
