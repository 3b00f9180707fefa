// The options with which a command that makes keys is told to keep them in a device (docs/operate/devices.md).
#pragma once

#include <filesystem>
#include <string>

#include "client/lib/key_source.h"

namespace sanquan::cli {

struct Context;
class Subcommand;

// An empty member is an option that was not given.
struct KeyChoice {
    std::string device;      // where new keys are generated, or "file"
    std::string tls_device;  // the same for TLS keys
    std::string algorithm;
    // Addresses of keys that a device holds already.
    std::string organisation_key;
    std::string signing_key;  // a vote key or a delivery key
    std::string tls_key;

    [[nodiscard]] client::KeySource for_organisation(Suite suite) const;
    [[nodiscard]] client::KeySource for_signing(Suite suite) const;
};

// A P-256 key that TLS can use. TLS cannot ask a program, so that device alone leaves the key in memory.
Result<SigningKey> obtain_tls_key(const KeyChoice& choice, const std::string& name);

// Refuses to replace the key of `file`, if that is in a device, by a key file that nobody asked for; kBadRequest.
Status check_stays_in_device(const Context& context, const std::filesystem::path& file,
                             const KeyChoice& choice, bool is_tls);

// --device and --algorithm.
void add_device_options(Subcommand& command, const Context& context, KeyChoice& choice);
// --key.
void add_organisation_key_option(Subcommand& command, const Context& context, KeyChoice& choice);
// --tls-device, --tls-key, and `signing_option` for the signing key.
void add_server_key_options(Subcommand& command, const Context& context, KeyChoice& choice,
                            const std::string& signing_option);

}  // namespace sanquan::cli
