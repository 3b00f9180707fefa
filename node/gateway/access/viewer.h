// Who is asking, and what they may see (D9): public data for everybody; price and counterparty of a
// trade only for its parties, their authority and auditors.
//
// A caller is known by a TLS client certificate whose key the ledger has registered, or by a signed
// challenge:
//   Authorization: Sanquan key=<key id>, ts=<ms since the epoch>, signature=<hex>
// where the signature covers domain_message("api-request", chain, METHOD LF target LF ts LF
// hex(content hash of the body)) and ts is within a minute of this node's clock. What they may see is
// decided from the ledger's roles alone.
#pragma once

#include <optional>
#include <string>

#include "ledger/codec/operations_party.pb.h"
#include "node/gateway/http/api_types.h"
#include "node/ledger_service.h"

namespace sanquan::node {

struct Viewer {
    std::string organisation;
    bool sees_everything = false;  // auditor, informatisation authority
    // Known by a delivery key. Only the routes that viewer.cc lists meet such a viewer.
    bool only_delivers = false;
    Bytes team_key = {};  // its id, when the viewer is known by one

    // Whose budget of reads pays. A broken-into server must not use up that of its organisation.
    [[nodiscard]] std::string account() const {
        return only_delivers ? organisation + "/server" : organisation;
    }
};
using MaybeViewer = std::optional<Viewer>;  // none: anonymous

// The bytes that a challenge's signature covers.
Bytes challenge_message(const Chain& chain, std::string_view method, std::string_view target,
                        std::string_view timestamp, ByteView body);

// Nothing for an anonymous caller, nor for a delivery key outside its routes; kAuthenticationFailed for one who claims and cannot prove.
Result<MaybeViewer> identify(const Call& call, const Chain& chain, const StateSnapshot& state);

// Whether the organisation has the role now; `scope` is the sector or provider kind.
bool has_role(const StateSnapshot& state, const std::string& organisation, wire::Role role,
              const std::string& scope = {});

// Whether any text field of the message, at any depth, equals the organisation's id.
bool names(const google::protobuf::Message& message, const std::string& organisation);

}  // namespace sanquan::node
