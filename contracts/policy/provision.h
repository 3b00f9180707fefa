// The rules by which owners provide data without selling it themselves. There are four ways: open
// to everybody, on application, to named offices, or entrusted to a platform company. The "bodies"
// of a share channel are the organisations that it names as recipients. These rules apply from
// version 6 on. Pure.
//
//  1. The owners state the way, and an authority approves it by setting the channel. Data on application is in the share
//     channel without bodies.
//  2. The channel's basis records which way was approved. Such a channel delivers only while the owners state that way.
//  3. A recipient needs the owners' consent besides their free licence. A body counts as having it if the owners signed
//     the channel themselves, under version 6 or later.
//  4. A statement counts only while its signer is an owner.
//  5. Entrusted data stays in the trade channel, and needs no approval. That way is in force while the platform's grant is.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/provision.h"

namespace sanquan::contracts {

struct Provision {
    std::string statement = {};
    std::string provider = {};
    ProvisionWay way = ProvisionWay::kOpen;
    std::string file = {};
    std::string terms = {};
    std::vector<std::string> conditions = {};
    std::vector<std::string> offices = {};  // strictly ascending
    std::uint64_t made_ms = 0;
    bool in_force = false;
    bool awaits_authority = false;  // for the way, or for a further office
    std::string refusal = {};       // the authority's reason, if it has declined

    // Only for entrusted data.
    std::string platform = {};
    std::uint32_t basis_points = 0;  // 0 if the statement has no valid share
    std::uint64_t term_ms = 0;
    std::optional<wire::Money> price_min = {};
    std::string grant = {};         // the platform's newest that is in force
    std::string former_grant = {};  // its newest that is not, if it is newer
    bool awaits_grant = false;      // none is in force, or the terms have changed since
};

// The owners' standing statement.
std::optional<Provision> find_provision(const ReadView& view, const Context& context,
                                        std::string_view code);

// `form` is kHostingConsentForm, kDeliveryConsentForm or kSingleShareForm.
std::optional<wire::StatementRecord> find_consent(const ReadView& view, const Context& context,
                                                  std::string_view form, std::string_view code,
                                                  std::string_view party);

// Whether the owners' standing statement entrusts the data, even if no grant is in force.
bool is_entrusted(const ReadView& view, const Context& context, std::string_view code);
// Whether the data is entrusted, and was itself never offered or given away. Its owners may then
// update it without the reviews that the market requires.
bool is_only_entrusted(const ReadView& view, const Context& context, std::string_view code);
// The statement of provision under which the owners made this operating grant, or the one that it rests on.
std::optional<wire::StatementRecord> entrusting_behind(const ReadView& view,
                                                       std::string_view holder,
                                                       std::string_view grant);
// The operation by which the owners give the platform what their statement says. It ends with the platform's franchise at the latest.
wire::GrantRight entrusting_grant(const ReadView& view, const Context& context,
                                  const std::string& code, const Provision& provision);

// The operation by which an authority approves.
wire::SetChannel channel_for(const std::string& code, const Provision& provision);

// The way for which the channel was set, even if the owners have withdrawn since.
std::optional<ProvisionWay> approved_way(const ReadView& view, std::string_view code);
// Records the way for which the channel was approved. Pass none if the owners signed the channel
// themselves.
void note_channel_basis(Overlay& overlay, std::string_view code, std::optional<ProvisionWay> way);

// Whether anybody may have the data, by a provision or by a channel that the owners signed. Stops are not considered.
bool is_open_data(const ReadView& view, const Context& context, std::string_view code);
// Whether visitors may see the entry and its conditions.
bool is_offered_on_application(const ReadView& view, const Context& context, std::string_view code);

// As holds_right() for the sender, except that owners may prepare data that they give away even
// under another's franchise. A franchise reserves only commercial use.
Verdict may_prepare(const ReadView& view, const Context& context, std::string_view code,
                    wire::Action action);

// kNotOnApplication.
Verdict may_apply(const ReadView& view, const Context& context, std::string_view code,
                  std::string_view applicant);
// Whether the owners and the authority let this party have the file: kAccessRawPublicData, kProvisionPending, kProvisionEnded.
Verdict may_receive(const ReadView& view, const Context& context, std::string_view code,
                    std::string_view party);

// Whether the owners gave this licence themselves, and for nothing.
bool is_owners_gift(const ReadView& view, std::string_view grant);

// Passes unless the owners have since entrusted the source to the sender for another share or minimum price: kEntrustingReplaced.
Verdict require_present_entrusting(const ReadView& view, const Context& context,
                                   const wire::AggregationInput& source);

}  // namespace sanquan::contracts
