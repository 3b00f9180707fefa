#include "node/gateway/access/key_shape.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace sanquan::node {
namespace {

enum class SecretPart : std::uint8_t { kNeither, kKey, kDigest };

struct KeyPattern {
    std::string_view text;  // PARTY, ASSET, ID and * match one segment; ... matches the rest
    SecretPart secret;
};

// Every record that is not public; the first match counts. Ids and asset codes are not secret: events show them.
// A digest is not secret when the value holds only ids, counters or provenance, or cannot be guessed without
// a digest of evidence or a commitment.
constexpr KeyPattern kKeyPatterns[] = {
    {"agreement/ID", SecretPart::kDigest},
    {"application/ID", SecretPart::kDigest},
    {"asset/ASSET", SecretPart::kNeither},
    {"asset-serial/*/*", SecretPart::kNeither},
    {"balance/PARTY/*", SecretPart::kDigest},
    {"bank-account/PARTY/*", SecretPart::kDigest},
    {"bank-amendment/*/PARTY/*", SecretPart::kDigest},
    {"bank-day/*/PARTY/*", SecretPart::kDigest},
    {"bank-debt/PARTY/*", SecretPart::kKey},
    {"bank-line/*/PARTY/*", SecretPart::kDigest},
    {"bank-waiting/*/PARTY/*", SecretPart::kNeither},
    {"batches/ASSET", SecretPart::kNeither},
    {"bid/ID/PARTY", SecretPart::kKey},
    {"calendar/ASSET", SecretPart::kNeither},
    {"call-offer/ID", SecretPart::kDigest},
    {"channel/ASSET", SecretPart::kDigest},
    {"channel-basis/ASSET", SecretPart::kDigest},
    {"clock/ASSET", SecretPart::kDigest},
    {"collected/*/*", SecretPart::kKey},
    {"collection/ASSET", SecretPart::kNeither},
    {"commitment/PARTY/...", SecretPart::kKey},
    {"complaint-time/ID", SecretPart::kDigest},
    {"content-cleared/ASSET/*", SecretPart::kNeither},
    {"content-ties/ASSET", SecretPart::kDigest},
    {"contribution/ID", SecretPart::kDigest},
    {"copy-permit/ASSET/*", SecretPart::kDigest},
    {"correction/ID", SecretPart::kDigest},
    {"correction-last/PARTY", SecretPart::kKey},
    {"credit/PARTY/...", SecretPart::kKey},
    {"custody/*/PARTY", SecretPart::kDigest},
    {"data-stops/asset/ASSET", SecretPart::kNeither},
    {"data-stops/digest/*", SecretPart::kNeither},
    {"data-stops/series/ASSET", SecretPart::kNeither},
    {"dataset/ASSET", SecretPart::kNeither},
    {"dataset-details/ASSET", SecretPart::kDigest},
    {"dataset-id/*", SecretPart::kNeither},
    {"dataset-revision/ASSET/*", SecretPart::kDigest},
    {"dataset-separation/ASSET", SecretPart::kDigest},
    {"deposit/ID", SecretPart::kDigest},
    {"derivation/ASSET", SecretPart::kNeither},
    {"digest/*", SecretPart::kNeither},
    {"digest-holders/*", SecretPart::kNeither},
    {"digest-stopped/*", SecretPart::kNeither},
    {"digest-verdicts/*", SecretPart::kNeither},
    {"digest-withdrawn/*", SecretPart::kNeither},
    {"dismissals/ASSET", SecretPart::kNeither},
    {"dispute/ID", SecretPart::kDigest},
    {"downgrade/ASSET", SecretPart::kNeither},
    {"draft/ID", SecretPart::kDigest},
    {"edition/ASSET/*", SecretPart::kNeither},
    {"edition-of/ASSET/*", SecretPart::kNeither},
    {"escrow/ID", SecretPart::kDigest},
    {"first-fee/ID", SecretPart::kDigest},
    {"former-owner/ASSET", SecretPart::kDigest},
    {"freeze/asset/ASSET", SecretPart::kNeither},
    {"freeze/organisation/PARTY", SecretPart::kNeither},
    {"freeze/suspension/ASSET", SecretPart::kNeither},
    {"freeze/*/ID", SecretPart::kNeither},
    {"grant/ID", SecretPart::kDigest},
    {"grant-owners/ASSET", SecretPart::kDigest},
    {"grant-pledge/ID", SecretPart::kDigest},
    {"grant-revision/ASSET", SecretPart::kDigest},
    {"grant-seller/ASSET/PARTY", SecretPart::kKey},
    {"grant-source/ASSET", SecretPart::kDigest},
    {"grants/ASSET", SecretPart::kNeither},
    {"grants/ASSET/*", SecretPart::kNeither},
    {"hearing/ID", SecretPart::kDigest},
    {"holding/ID", SecretPart::kDigest},
    {"holds/ASSET", SecretPart::kDigest},
    {"host/PARTY", SecretPart::kDigest},
    {"hosted/PARTY/ASSET/PARTY", SecretPart::kKey},
    {"in-kind/ID", SecretPart::kDigest},
    {"invoice/PARTY/*/PARTY/*", SecretPart::kKey},
    {"invoice-number/PARTY/*", SecretPart::kKey},
    {"listing/ID", SecretPart::kDigest},
    {"listing-split/ID", SecretPart::kDigest},
    {"mandate/ID", SecretPart::kDigest},
    {"mandate-totals/PARTY/PARTY", SecretPart::kKey},
    {"mandates/PARTY/PARTY", SecretPart::kKey},
    {"meter/ID", SecretPart::kDigest},
    {"meter-of/PARTY/*", SecretPart::kKey},
    {"meter-split/ID", SecretPart::kDigest},
    {"negotiation/ID", SecretPart::kDigest},
    {"not-needed/ASSET/*", SecretPart::kNeither},
    {"objection/ASSET/PARTY", SecretPart::kKey},
    {"offers/ASSET", SecretPart::kDigest},
    {"officer-named/ASSET", SecretPart::kDigest},
    {"order-account/ID", SecretPart::kDigest},
    {"order-agreement/ID", SecretPart::kNeither},
    {"order-negotiation/ID", SecretPart::kNeither},
    {"order-processing/ID", SecretPart::kNeither},
    {"order-reserve/*/*", SecretPart::kKey},
    {"order-sale/ID", SecretPart::kDigest},
    {"order/ID", SecretPart::kDigest},
    {"payout/ID", SecretPart::kDigest},
    {"payout-file/*/PARTY/*", SecretPart::kNeither},
    {"payout-of/PARTY/*/*", SecretPart::kKey},
    {"payout-open/*/PARTY/*", SecretPart::kNeither},
    {"periods/ASSET/*/*", SecretPart::kNeither},
    {"plan/ID", SecretPart::kDigest},
    {"price-waiver/ASSET/*", SecretPart::kDigest},
    {"priced/ID", SecretPart::kDigest},
    {"private-offer/ID", SecretPart::kDigest},
    {"processing-tracked/ASSET/*", SecretPart::kNeither},
    {"processing/ASSET/*", SecretPart::kNeither},
    {"proposal/ID", SecretPart::kDigest},
    {"quota/PARTY", SecretPart::kDigest},
    {"quota-open/PARTY/*", SecretPart::kDigest},
    {"raw-edition/ASSET/*", SecretPart::kNeither},
    {"recovery/PARTY", SecretPart::kDigest},
    {"reference/PARTY/*/...", SecretPart::kKey},
    {"refund/ID", SecretPart::kDigest},
    {"reserved-uses/ID", SecretPart::kDigest},
    {"revenue/ID", SecretPart::kDigest},
    {"revenue-pact/ASSET", SecretPart::kDigest},
    {"revenue-promise/ID", SecretPart::kDigest},
    {"review/ASSET/*", SecretPart::kNeither},
    {"review/ASSET/*/*", SecretPart::kNeither},
    {"revocation/role/PARTY/...", SecretPart::kDigest},
    {"revocation/*/ID", SecretPart::kDigest},
    {"right/ASSET/PARTY", SecretPart::kKey},
    {"sealed-order/ID", SecretPart::kDigest},
    {"series/ASSET", SecretPart::kNeither},
    {"statement/ID", SecretPart::kDigest},
    {"statement-sum/PARTY/...", SecretPart::kKey},
    {"stop-appeal/asset/ASSET/...", SecretPart::kKey},
    {"stop-appeal/organisation/PARTY/...", SecretPart::kKey},
    {"stop-appeal/*/ID/...", SecretPart::kKey},
    {"stop-case/asset/ASSET/...", SecretPart::kKey},
    {"stop-case/organisation/PARTY/...", SecretPart::kKey},
    {"stop-case/*/ID/...", SecretPart::kKey},
    {"stop-watch/asset/ASSET", SecretPart::kKey},
    {"stop-watch/organisation/PARTY", SecretPart::kKey},
    {"stops/asset/ASSET", SecretPart::kNeither},
    {"stops/digest/*", SecretPart::kNeither},
    {"stops/grant/ID", SecretPart::kNeither},
    {"stops/host-service/PARTY", SecretPart::kNeither},
    {"stops/listing/ID", SecretPart::kNeither},
    {"stops/organisation/PARTY", SecretPart::kNeither},
    {"stops/service/PARTY", SecretPart::kNeither},
    {"stops/undeliverable/ASSET/PARTY", SecretPart::kKey},
    {"stops/undeliverable/ASSET/PARTY/marked", SecretPart::kKey},
    {"succession/ASSET", SecretPart::kDigest},
    {"team/PARTY", SecretPart::kDigest},
    {"team-key/*", SecretPart::kDigest},
    {"team-signers/ID", SecretPart::kDigest},
    {"trades/*", SecretPart::kNeither},
    {"trial/ASSET/PARTY", SecretPart::kKey},
    {"undeliverable/ASSET/PARTY", SecretPart::kKey},
    {"use/ID", SecretPart::kDigest},
    {"voucher/ID", SecretPart::kDigest},
    {"was-public/ASSET", SecretPart::kDigest},
};

// Removes the first segment and its slash from `text`.
std::string_view take_segment(std::string_view& text) {
    const std::string_view segment = text.substr(0, text.find('/'));
    text.remove_prefix(std::min(text.size(), segment.size() + 1));
    return segment;
}

std::optional<KeyShape> match_key(const KeyPattern& pattern, std::string_view key) {
    KeyShape shape;
    shape.secret_key = pattern.secret == SecretPart::kKey;
    shape.secret_digest = pattern.secret == SecretPart::kDigest;
    const bool ends_in_slash = key.ends_with('/');
    for (std::string_view places = pattern.text; !places.empty();) {
        const std::string_view place = take_segment(places);
        if (place == "...") {
            return shape;
        }
        const std::string_view segment = take_segment(key);
        if (segment.empty()) {
            return std::nullopt;
        }
        if (place == "PARTY") {
            shape.parties.emplace_back(segment);
        } else if (place == "ASSET") {
            shape.asset = segment;
        } else if (place == "ID") {
            shape.id = segment;
        } else if (place != "*" && place != segment) {
            return std::nullopt;
        }
    }
    if (!key.empty() || ends_in_slash) {
        return std::nullopt;
    }
    return shape;
}

}  // namespace

KeyShape shape_of(std::string_view key) {
    KeyShape shape;
    for (const KeyPattern& pattern : kKeyPatterns) {
        if (auto matched = match_key(pattern, key)) {
            shape = *std::move(matched);
            break;
        }
    }
    shape.type = take_segment(key);
    return shape;
}

}  // namespace sanquan::node
