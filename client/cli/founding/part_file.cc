#include "client/cli/founding/part_file.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "client/support/read_file.h"
#include "ledger/base/limits.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kPartBytesMax = 64U << 10U;
constexpr std::string_view kPartDomain = "sanquan/network-part/v1";
constexpr std::string_view kGenesisDomain = "sanquan/genesis-signature/v1";

Bytes signed_bytes(std::string_view domain, std::string_view text) {
    Bytes bytes(domain);
    bytes.push_back('\0');
    bytes += text;
    return bytes;
}

json::object part_json(const Part& part) {
    json::object object;
    object["format"] = 1;
    object["organisation"] = part.organisation;
    object["key"] = to_json(part.key);
    if (part.node) {
        object["node"] = part.node->node.name;
        object["host"] = part.node->host;
        object["peer_port"] = part.node->peer_port;
        object["client_port"] = part.node->client_port;
        object["tls_key"] = to_json(part.node->tls_key);
        if (part.node->node.validator) {
            object["vote_key"] = to_json(part.node->vote_key);
        }
        for (const auto& [name, proof] : {std::pair("tls_possession", &part.tls_possession),
                                          {"vote_possession", &part.vote_possession}}) {
            if (!proof->empty()) {
                object[name] = to_hex(*proof);
            }
        }
    }
    return object;
}

Result<json::object> parse_object(ByteView text) {
    SANQUAN_TRY_ASSIGN(auto document, parse_strict_json(text, kPartBytesMax));
    if (!document.is_object()) {
        return fail(Code::kBadRequest, "an object is expected");
    }
    return std::move(document.get_object());
}

Result<std::string> text_member(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    if (value == nullptr || !value->is_string()) {
        return fail(Code::kBadRequest, fmt::format("member '{}' must be a string", name));
    }
    return std::string(value->get_string());
}

// Empty when there is none.
Result<Bytes> proof_member(const json::object& object, std::string_view name) {
    if (!object.contains(name)) {
        return Bytes();
    }
    SANQUAN_TRY_ASSIGN(const auto text, text_member(object, name));
    return from_hex(text);
}

Result<std::uint16_t> port_member(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    if (value == nullptr || !value->is_int64() || value->get_int64() < 1 ||
        value->get_int64() > 65'535) {
        return fail(Code::kBadRequest, fmt::format("member '{}' must be a port", name));
    }
    return static_cast<std::uint16_t>(value->get_int64());
}

Result<NodeIdentity> parse_node(const json::object& object, const std::string& organisation) {
    NodeIdentity identity;
    identity.node.organisation = organisation;
    SANQUAN_TRY_ASSIGN(identity.node.name, text_member(object, "node"));
    if (!is_node_name(identity.node.name)) {
        return fail(Code::kBadNodeName, "member 'node'");
    }
    SANQUAN_TRY_ASSIGN(identity.host, text_member(object, "host"));
    // SECURITY: it goes into the configuration of every other node.
    if (client::host_kind(identity.host) == client::HostKind::kInvalid) {
        return fail(Code::kBadRequest, "member 'host' must be a DNS name or an IP address");
    }
    identity.listen = listen_address(identity.host);
    SANQUAN_TRY_ASSIGN(identity.peer_port, port_member(object, "peer_port"));
    SANQUAN_TRY_ASSIGN(identity.client_port, port_member(object, "client_port"));
    const auto* tls_key = object.if_contains("tls_key");
    SANQUAN_TRY(
        from_json(tls_key == nullptr ? json::value() : *tls_key, identity.tls_key, "tls_key"));
    SANQUAN_TRY_ASSIGN(const auto tls_public, from_wire(identity.tls_key));
    SANQUAN_TRY(spki_hash(tls_public));
    const auto* key = object.if_contains("vote_key");
    identity.node.validator = key != nullptr;
    if (key != nullptr) {
        SANQUAN_TRY(from_json(*key, identity.vote_key, "vote_key"));
        SANQUAN_TRY(from_wire(identity.vote_key));
    }
    return identity;
}

}  // namespace

bool is_node_name(std::string_view name) {
    const auto plain = [](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9');
    };
    return !name.empty() && name.size() <= limits::kIdentifierBytesMax && plain(name.front()) &&
           std::all_of(name.begin(), name.end(), [&](char letter) {
               return plain(letter) || letter == '-' || letter == '_' || letter == '.';
           });
}

Result<std::string> part_text(const Part& part, const SigningKey& key) {
    json::object object = part_json(part);
    SANQUAN_TRY_ASSIGN(const Bytes signature,
                       key.try_sign(signed_bytes(kPartDomain, json::serialize(object))));
    object["signature"] = to_hex(signature);
    return json::serialize(object) + "\n";
}

Result<Part> parse_part(ByteView text) {
    SANQUAN_TRY_ASSIGN(const auto object, parse_object(text));
    Part part;
    SANQUAN_TRY_ASSIGN(part.organisation, text_member(object, "organisation"));
    SANQUAN_TRY(check_organisation_id(part.organisation));
    const auto* key = object.if_contains("key");
    SANQUAN_TRY(from_json(key == nullptr ? json::value() : *key, part.key, "key"));
    if (object.contains("node")) {
        SANQUAN_TRY_ASSIGN(part.node, parse_node(object, part.organisation));
    }
    SANQUAN_TRY_ASSIGN(part.tls_possession, proof_member(object, "tls_possession"));
    SANQUAN_TRY_ASSIGN(part.vote_possession, proof_member(object, "vote_possession"));
    SANQUAN_TRY_ASSIGN(const auto signature_text, text_member(object, "signature"));
    SANQUAN_TRY_ASSIGN(const auto signature, from_hex(signature_text));
    SANQUAN_TRY_ASSIGN(const auto public_key, from_wire(part.key));
    const auto message = signed_bytes(kPartDomain, json::serialize(part_json(part)));
    if (!verify(public_key, message, signature)) {
        return fail(Code::kSigInvalid, fmt::format("of {} over the part", part.organisation));
    }
    return part;
}

Result<Part> load_part(const fs::path& file) {
    SANQUAN_TRY_ASSIGN(const Bytes text, read_whole_file(file, kPartBytesMax));
    auto part = parse_part(text);
    if (!part) {
        return fail(part.error().code, file.string() + ": " + part.error().context);
    }
    return part;
}

Result<std::string> statement_text(const Chain& chain, const std::string& organisation,
                                   const SigningKey& key) {
    const std::string digest = chain.id.hex();
    SANQUAN_TRY_ASSIGN(const Bytes signature, key.try_sign(signed_bytes(kGenesisDomain, digest)));
    return json::serialize(json::object{{"organisation", organisation},
                                        {"key_id", key.id().hex()},
                                        {"genesis_digest", digest},
                                        {"signature", to_hex(signature)}}) +
           "\n";
}

Result<std::string> parse_statement(ByteView text, const Genesis& genesis) {
    SANQUAN_TRY_ASSIGN(const auto object, parse_object(text));
    SANQUAN_TRY_ASSIGN(auto organisation, text_member(object, "organisation"));
    SANQUAN_TRY_ASSIGN(const auto digest, text_member(object, "genesis_digest"));
    SANQUAN_TRY_ASSIGN(const auto signature_text, text_member(object, "signature"));
    SANQUAN_TRY_ASSIGN(const auto signature, from_hex(signature_text));
    if (digest != genesis.chain.id.hex()) {
        return fail(Code::kGenesisInvalid, "the signature is for a different genesis: " + digest);
    }
    for (const auto& entry : genesis.message.organisations()) {
        if (entry.id() != organisation) {
            continue;
        }
        for (const auto& own : entry.keys()) {
            SANQUAN_TRY_ASSIGN(const auto key, from_wire(own));
            if (verify(key, signed_bytes(kGenesisDomain, digest), signature)) {
                return organisation;
            }
        }
    }
    return fail(Code::kSigInvalid,
                fmt::format("no key of {} in genesis made this signature", organisation));
}

}  // namespace sanquan::cli
