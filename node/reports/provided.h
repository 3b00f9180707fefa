// Provided datasets and their applications, as the shop, the lists and the reports judge them. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "contracts/policy/provision.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/provision.h"

namespace sanquan::reports {

// As contracts::find_provision, but data that `asset channel` opened has one too, without a statement.
std::optional<contracts::Provision> provision_of(const ReadView& view,
                                                 const contracts::Context& context,
                                                 const std::string& code);

// Whether visitors may know of the dataset.
inline bool is_in_shop(const contracts::Provision& provision) {
    return provision.in_force &&
           (provision.way == ProvisionWay::kOpen || provision.way == ProvisionWay::kApplication);
}

// A series' period or "irregular"; otherwise "once".
std::string provided_frequency(const wire::Dataset& dataset);

// Whether the form is one of provision. A network may have given that name to a form of its own.
bool is_provision_form(const ReadView& view, const contracts::Context& context,
                       std::string_view form);

// The owners' consent that the party receives the file, while the provision lasts.
std::optional<wire::StatementRecord> running_consent(const ReadView& view,
                                                     const contracts::Context& context,
                                                     const std::string& code,
                                                     const std::string& party);

enum class ApplicationStatus : std::uint8_t {
    kOpen,
    kOverdue,
    kApproved,
    kRefused,
    kWithdrawn,
    kEnded
};

inline bool awaits_answer(ApplicationStatus status) {
    return status <= ApplicationStatus::kOverdue;
}

ApplicationStatus application_status(const ReadView& view, const contracts::Context& context,
                                     const wire::StatementRecord& application);
// The office that must answer.
std::string provider_asked(const wire::StatementRecord& application);

}  // namespace sanquan::reports
