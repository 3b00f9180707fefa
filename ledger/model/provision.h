// The words by which owners provide data without a price, or entrust it. contracts/policy/provision.h has the rules.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace sanquan {

inline constexpr const char* kProvisionForm = "provision";
inline constexpr const char* kProvisionRefusalForm = "provision-refusal";
inline constexpr const char* kHostingConsentForm = "hosting-consent";
inline constexpr const char* kDeliveryConsentForm = "delivery-consent";
inline constexpr const char* kSingleShareForm = "single-share";
inline constexpr const char* kDataApplicationForm = "data-application";
inline constexpr const char* kApplicationAnswerForm = "application-answer";

enum class ProvisionWay : std::uint8_t { kOpen, kApplication, kShared, kEntrusted };

inline constexpr auto kProvisionWays =
    std::to_array<std::string_view>({"open", "application", "shared", "entrusted"});

constexpr std::string_view word_of(ProvisionWay way) {
    return kProvisionWays[static_cast<std::size_t>(way)];
}

constexpr std::optional<ProvisionWay> provision_way(std::string_view word) {
    for (std::size_t place = 0; place < kProvisionWays.size(); ++place) {
        if (kProvisionWays[place] == word) {
            return static_cast<ProvisionWay>(place);
        }
    }
    return std::nullopt;
}

}  // namespace sanquan
