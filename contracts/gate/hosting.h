// The rules under which another organisation, the host, delivers a seller's files for it. Pure.
//
//  1. Buyers look for all files of a seller at one address, so it has either a server of its own or one host.
//  2. A host is an active exchange or platform company that offers hosting. The seller names it for each asset.
//  3. The host records deliveries, releases the months of subscriptions and reports missing files. It does nothing else for
//     the seller, and neither answers calls nor seals copies.
//  4. Raw public data is hosted only from rules version 6 on, if it is open or its owners' consent names the host.
//     This and the host's standing are asked each time, so a later change counts at once.
//  5. A host never judges an order that it may have served, even after the seller has left.
//
// The tables are empty before rules version 4, so their readers need no test of the version.
#pragma once

#include <optional>
#include <string>

#include "contracts/core/contract.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/hosting.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether `content` is the asset's data as it was before any processing. From rules version 5 on, a correction is no processing.
bool is_unprocessed(const ReadView& view, const std::string& code, ByteView content);
// Whether `content` is both unprocessed and public data.
bool is_raw_public_data(const ReadView& view, const Context& context, const std::string& code,
                        ByteView content);

// When buyers could not download the asset's unprocessed content, because it counted as public data.
Spans public_data_spans(const ReadView& view, const Context& context, const std::string& code);
// Updates public_data_spans() after an operation, if the asset has paid licences.
void note_public_data(const ReadView& before, Overlay& overlay, const Context& context,
                      const std::string& code);

// When this content counted as unprocessed.
Spans unprocessed_spans(const ReadView& view, const std::string& code, ByteView content);
// Updates unprocessed_spans() after a processing, if the asset has paid licences. Call it after the
// processing's correction is marked.
void note_processed_data(const ReadView& before, Overlay& overlay, const Context& context,
                         const std::string& code);

// Null unless the host offers hosting, is active and still has its role.
Shared<wire::HostServiceRecord> standing_offer(const ReadView& view, const Context& context,
                                               const std::string& host);

// Null when the seller has named no host.
Shared<wire::HostRecord> chosen_host(const ReadView& view, const std::string& seller);
// kHostedElsewhere.
Verdict require_no_host(const ReadView& view, const std::string& seller);

// kNotAHost, kHasOwnService, kHostedElsewhere.
Verdict may_choose_host(const ReadView& view, const Context& context, const std::string& seller,
                        const std::string& host);

struct Hosting {
    const std::string& host;
    const std::string& seller;
    const std::string& asset;
    ByteView content = {};  // one of the asset's files, if the question is about one
};

// Checks that the seller may agree to this hosting: the codes of may_choose_host(), and
// kNoSuchAsset, kNotTheSeller, kRawDataNotHosted, kHostedAssetsFull.
Verdict may_begin_hosting(const ReadView& view, const Context& context, const Hosting& hosting);
// Whether the seller has signed it, and nobody has ended it.
bool is_agreed(const ReadView& view, const Hosting& hosting);
// Whether it is in force: kNotHosted, kNotAHost, kRawDataNotHosted, kProvisionEnded.
Verdict require_hosting(const ReadView& view, const Context& context, const Hosting& hosting);

// The host whose hosting is in force, or nothing.
std::string host_of(const ReadView& view, const Context& context, const std::string& seller,
                    const std::string& asset);
// Whether `host` delivers the order's files now.
bool hosts_order(const ReadView& view, const Context& context, const std::string& host,
                 const wire::OrderRecord& order);
// Whether the organisation has hosted the order's asset for its seller at any time since the order was placed.
bool has_hosted(const ReadView& view, const std::string& organisation,
                const wire::OrderRecord& order);
// kHostIsNoArbiter.
Verdict require_not_its_host(const ReadView& view, const std::string& office,
                             const wire::OrderRecord& order);

// Where buyers find the seller: at its own server or at its host's. Null if there is neither.
Shared<wire::ServiceRecord> service_of(const ReadView& view, const Context& context,
                                       const std::string& seller);
// The same, but null if that is a host that does not deliver this asset.
Shared<wire::ServiceRecord> service_for(const ReadView& view, const Context& context,
                                        const std::string& seller, const std::string& asset);

// Returns the record that marks the asset as undeliverable. If buyers are sent to a host that may
// not deliver the asset, it returns such a record although none is stored.
std::optional<wire::UndeliverableRecord> undeliverable_mark(const ReadView& view,
                                                            const Context& context,
                                                            const std::string& seller,
                                                            const std::string& asset);

}  // namespace sanquan::contracts
