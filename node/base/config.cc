#include "node/base/config.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <initializer_list>
#include <limits>
#include <optional>
#include <set>

#include "ledger/base/host_name.h"
#include "ledger/base/limits.h"
#include "ledger/codec/toml_parser.h"
#include "ledger/crypto/key_address.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kConfigBytesMax = 1U << 20U;
constexpr std::size_t kNameCharsMax = limits::kIdentifierBytesMax;

// Reads the keys of one table and refuses the ones that nobody asked for.
class Section {
  public:
    Section(const std::filesystem::path& file, Inputs inputs, std::string name,
            const toml::table* table)
        : file_(file), inputs_(inputs), name_(std::move(name)), table_(table) {}

    [[nodiscard]] bool present() const { return table_ != nullptr; }

    Status text(std::string_view key, std::string& value, bool required) {
        return read(key, required, [&](const toml::node& node) -> Status {
            const auto found = node.value_exact<std::string>();
            if (!found) {
                return refuse(node, key, "must be a text in quotes");
            }
            if (found->empty() || found->find('\0') != std::string::npos) {
                return refuse(node, key, "must not be empty");
            }
            value = *found;
            return {};
        });
    }

    Status path(std::string_view key, std::filesystem::path& value, bool required) {
        std::string found;
        SANQUAN_TRY(text(key, found, required));
        if (!found.empty()) {
            value = (file_.parent_path() / found).lexically_normal();
        }
        return {};
    }

    // As above for a file or folder that the node reads.
    Status input(std::string_view key, std::filesystem::path& value, bool required) {
        SANQUAN_TRY(path(key, value, required));
        std::error_code error;
        if (value.empty() || inputs_ == Inputs::kUnseen || std::filesystem::exists(value, error)) {
            return {};
        }
        return refuse(key, "names " + value.string() + ", which is not there; correct the path");
    }

    // As above for a key, which may be in a device instead.
    Status key_address(std::string_view key, std::filesystem::path& value, bool required) {
        const std::string found = present() ? (*table_)[key].value_or(std::string()) : "";
        SANQUAN_TRY(is_device_address(found) ? path(key, value, required)
                                             : input(key, value, required));
        if (is_device_address(found)) {
            if (const Status valid = check_key_address(found); !valid) {
                return refuse(key, "is no valid address: " + valid.error().context);
            }
            value = found;
        }
        return {};
    }

    Status endpoint(std::string_view key, Endpoint& value, bool required) {
        std::string found;
        SANQUAN_TRY(text(key, found, required));
        if (!found.empty()) {
            auto parsed = parse_endpoint(found);
            if (!parsed) {
                return refuse(*table_->get(key), key, parsed.error().context);
            }
            value = std::move(*parsed);
        }
        return {};
    }

    // As above for an endpoint that the node binds to. A name would lead to whatever /etc/hosts says, often loopback.
    Status listen(std::string_view key, Endpoint& value, bool required) {
        SANQUAN_TRY(endpoint(key, value, required));
        unsigned char octets[16];
        if (value.host.empty() || ::inet_pton(AF_INET, value.host.c_str(), octets) == 1 ||
            ::inet_pton(AF_INET6, value.host.c_str(), octets) == 1) {
            return {};
        }
        return refuse(key, "must name an IP address of this machine, not '" + value.host +
                               "'; 0.0.0.0:" + std::to_string(value.port) + " is all of them");
    }

    // A list of IP addresses, each in its usual spelling.
    Status addresses(std::string_view key, std::vector<std::string>& values) {
        return read(key, /*required=*/false, [&](const toml::node& node) -> Status {
            const char* const rule = R"(must be a list of IP addresses, such as ["10.0.0.5"])";
            if (!node.is_array()) {
                return refuse(node, key, rule);
            }
            for (const toml::node& element : *node.as_array()) {
                const std::string written = element.value_or(std::string());
                const int family = written.find(':') == std::string::npos ? AF_INET : AF_INET6;
                unsigned char octets[16];
                char usual[INET6_ADDRSTRLEN];
                if (::inet_pton(family, written.c_str(), octets) != 1) {
                    return refuse(element, key, rule);
                }
                values.emplace_back(::inet_ntop(family, octets, usual, sizeof usual));
            }
            return {};
        });
    }

    Status number(std::string_view key, std::uint32_t& value, std::uint32_t low,
                  std::uint32_t high) {
        return read(key, /*required=*/false, [&](const toml::node& node) -> Status {
            const auto found = node.value_exact<std::int64_t>();
            if (!found || *found < low || *found > high) {
                return refuse(node, key,
                              "must be a whole number from " + std::to_string(low) + " to " +
                                  std::to_string(high));
            }
            value = static_cast<std::uint32_t>(*found);
            return {};
        });
    }

    Status yes_or_no(std::string_view key, bool& value) {
        return read(key, /*required=*/false, [&](const toml::node& node) -> Status {
            const auto found = node.value_exact<bool>();
            if (!found) {
                return refuse(node, key, "must be true or false, without quotes");
            }
            value = *found;
            return {};
        });
    }

    Result<Section> table(std::string_view key, bool required) {
        const toml::table* found = nullptr;
        SANQUAN_TRY(read(key, required, [&](const toml::node& node) -> Status {
            found = node.as_table();
            if (found == nullptr) {
                return refuse(node, key, "must be a table: [" + std::string(key) + "]");
            }
            return {};
        }));
        return Section(file_, inputs_, std::string(key), found);
    }

    Result<std::vector<Section>> tables(std::string_view key, std::size_t max) {
        std::vector<Section> sections;
        SANQUAN_TRY(read(key, /*required=*/false, [&](const toml::node& node) -> Status {
            const toml::array* array = node.as_array();
            if (array == nullptr) {
                return refuse(node, key, "must be a list of tables: [[" + std::string(key) + "]]");
            }
            for (const toml::node& element : *array) {
                if (element.as_table() == nullptr) {
                    return refuse(element, key,
                                  "must be a list of tables: [[" + std::string(key) + "]]");
                }
                if (sections.size() == max) {
                    return refuse(element, key,
                                  "has more than " + std::to_string(max) +
                                      " entries; remove this one and all after it");
                }
                sections.emplace_back(file_, inputs_, std::string(key), element.as_table());
            }
            return {};
        }));
        return sections;
    }

    // To be called last: kBadConfig at the first key that was not read.
    [[nodiscard]] Status finish() const {
        if (table_ == nullptr) {
            return {};
        }
        for (const auto& [key, node] : *table_) {
            if (!known_.contains(std::string(key.str()))) {
                std::string keys;
                for (const auto& known : known_) {
                    keys += keys.empty() ? known : ", " + known;
                }
                return refuse(node, key.str(), "is not a known key; known here: " + keys);
            }
        }
        return {};
    }

    [[nodiscard]] tl::unexpected<Error> refuse(const toml::node& node, std::string_view key,
                                               const std::string& what) const {
        const std::string full = name_.empty() ? std::string(key) : name_ + "." + std::string(key);
        return at(node.source().begin.line, full + " " + what);
    }

    // As above for a key whose text was read already.
    [[nodiscard]] tl::unexpected<Error> refuse(std::string_view key,
                                               const std::string& what) const {
        const toml::node* node = table_ == nullptr ? nullptr : table_->get(key);
        const std::string full = name_.empty() ? std::string(key) : name_ + "." + std::string(key);
        return node == nullptr ? at(0, full + " " + what) : refuse(*node, key, what);
    }

  private:
    // A key of the table that differs from `wanted` in at most two neighbouring letters.
    [[nodiscard]] const toml::key* find_misspelling(std::string_view wanted) const {
        if (table_ == nullptr) {
            return nullptr;
        }
        for (const auto& [key, value] : *table_) {
            const std::string_view typed = key.str();
            const auto head = std::ranges::mismatch(typed, wanted).in1 - typed.begin();
            const auto tail = std::mismatch(typed.rbegin(), typed.rend() - head, wanted.rbegin(),
                                            wanted.rend() - head)
                                  .first -
                              typed.rbegin();
            // [[peers]] is no misspelling of [peer].
            if (!value.is_array_of_tables() &&
                head + tail + 2 >= std::max(std::ssize(typed), std::ssize(wanted))) {
                return &key;
            }
        }
        return nullptr;
    }

    template <typename Use>
    Status read(std::string_view key, bool required, const Use& use) {
        known_.emplace(key);
        const toml::node* node = table_ == nullptr ? nullptr : table_->get(key);
        if (node != nullptr) {
            return use(*node);
        }
        if (required) {
            const auto line = table_ == nullptr ? 0 : table_->source().begin.line;
            const std::string full =
                name_.empty() ? std::string(key) : name_ + "." + std::string(key);
            if (const toml::key* typed = find_misspelling(key)) {
                return at(typed->source().begin.line, "unknown key " + std::string(typed->str()) +
                                                          "; did you mean " + full + "?");
            }
            return at(line, full + " is missing; add it");
        }
        return {};
    }

    [[nodiscard]] tl::unexpected<Error> at(std::uint32_t line, const std::string& what) const {
        return fail(Code::kBadConfig,
                    file_.string() + ":" + std::to_string(std::max(line, 1U)) + ": " + what);
    }

    std::filesystem::path file_;
    Inputs inputs_;
    std::string name_;
    const toml::table* table_;
    std::set<std::string> known_;
};

bool is_name(std::string_view text) {
    return !text.empty() && text.size() <= kNameCharsMax &&
           std::all_of(text.begin(), text.end(), [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_' ||
                      c == '.';
           });
}

Status read_keys(Section section, NodeRole role, KeyConfig& keys) {
    SANQUAN_TRY(section.input("passphrase_file", keys.passphrase_file, /*required=*/true));
    SANQUAN_TRY(section.key_address("vote_key", keys.vote_key, role == NodeRole::kValidator));
    SANQUAN_TRY(section.key_address("tls_key", keys.tls_key, /*required=*/true));
    SANQUAN_TRY(section.input("tls_certificate", keys.tls_certificate, /*required=*/true));
    return section.finish();
}

Status read_peers(std::vector<Section> sections, NodeConfig& config) {
    std::set<std::string> names;
    for (Section& section : sections) {
        PeerConfig peer;
        SANQUAN_TRY(section.text("name", peer.name, /*required=*/true));
        SANQUAN_TRY(section.endpoint("address", peer.address, /*required=*/true));
        SANQUAN_TRY(section.finish());
        if (!names.insert(peer.name).second) {
            return section.refuse("name", "'" + peer.name + "' is there already; keep one of them");
        }
        if (peer.name != config.name) {
            config.peers.push_back(std::move(peer));
        }
    }
    return {};
}

Status read_client(Section section, ClientConfig& client) {
    client.enabled = section.present();
    if (!client.enabled) {
        return {};
    }
    SANQUAN_TRY(section.listen("listen", client.listen, /*required=*/true));
    SANQUAN_TRY(section.input("tls_certificate", client.tls_certificate, /*required=*/true));
    SANQUAN_TRY(section.key_address("tls_key", client.tls_key, /*required=*/true));
    SANQUAN_TRY(section.input("client_ca", client.client_ca, /*required=*/false));
    SANQUAN_TRY(section.input("console_dir", client.console_dir, /*required=*/false));
    SANQUAN_TRY(section.addresses("portals", client.portals));
    return section.finish();
}

Status read_consensus(Section section, ConsensusConfig& consensus) {
    SANQUAN_TRY(section.number("tick_ms", consensus.tick_ms, 1, 1'000));
    SANQUAN_TRY(section.number("view_timeout_ms", consensus.view_timeout_ms, 50, 60'000));
    SANQUAN_TRY(section.number("heartbeat_ms", consensus.heartbeat_ms, 500, 600'000));
    SANQUAN_TRY(section.number("clock_drift_ms", consensus.clock_drift_ms, 10, 10'000));
    return section.finish();
}

Status read_catch_up(Section section, NodeRole role, CatchUpConfig& catch_up) {
    catch_up.snapshot_blocks = role == NodeRole::kAudit ? 0 : catch_up.snapshot_blocks;
    SANQUAN_TRY(section.number("snapshot_blocks", catch_up.snapshot_blocks, 0, 1'000'000'000));
    return section.finish();
}

Status read_audit(Section section, NodeRole role, AuditConfig& audit) {
    if (section.present() && role != NodeRole::kAudit) {
        return section.refuse("whole_state_hours", "is for role \"audit\"; remove the table");
    }
    SANQUAN_TRY(section.number("whole_state_hours", audit.whole_state_hours, 0, 8'760));
    return section.finish();
}

Status read_signatures(Section section, NodeRole role, SignatureConfig& signatures) {
    signatures.tables = role == NodeRole::kValidator;
    SANQUAN_TRY(section.yes_or_no("tables", signatures.tables));
    if (signatures.tables && role != NodeRole::kValidator) {
        return section.refuse(
            "tables",
            "is for validators, whom an audit node checks without tables; remove the line");
    }
    return section.finish();
}

Status read_scrub(Section section, ScrubConfig& scrub) {
    SANQUAN_TRY(section.number("megabytes_per_second", scrub.megabytes_per_second, 0, 10'000));
    return section.finish();
}

Status read_history(Section section, NodeRole role, HistoryConfig& history) {
    // SECURITY: replays are refused by the blocks of the validity window. A new node needs them too, for an older snapshot.
    constexpr std::uint32_t kKeepHoursMin = 2 * limits::kValidityWindowMsMax / 3'600'000;
    SANQUAN_TRY(section.number("keep_hours", history.keep_hours, 0, 876'000));
    if (history.keep_hours > 0 && history.keep_hours < kKeepHoursMin) {
        return section.refuse("keep_hours",
                              "must be at least " + std::to_string(kKeepHoursMin) +
                                  ", twice a transaction's longest validity; 0 keeps everything");
    }
    history.archive = role == NodeRole::kAudit && history.keep_hours == 0;
    SANQUAN_TRY(section.yes_or_no("archive", history.archive));
    if (history.archive && history.keep_hours > 0) {
        return section.refuse("archive", "promises to keep every block; remove it, or keep_hours");
    }
    SANQUAN_TRY(section.text("confirmed_by", history.confirmed_by, /*required=*/false));
    SANQUAN_TRY(section.number("confirmations", history.confirmations, 1, 16));
    if (history.confirmations > 1 && !history.confirmed_by.empty()) {
        return section.refuse("confirmations",
                              "can never be reached, because confirmed_by lets only one archive "
                              "node count; remove confirmed_by");
    }
    SANQUAN_TRY(
        section.number("state_file_bytes", history.state_file_bytes, 64U << 10U, 256U << 20U));
    return section.finish();
}

Status read_limits(Section section, LimitConfig& limits) {
    SANQUAN_TRY(section.number("signature_threads", limits.signature_threads, 0, 256));
    SANQUAN_TRY(section.number("pool_transactions", limits.pool_transactions, 100, 10'000'000));
    SANQUAN_TRY(section.number("pool_bytes", limits.pool_bytes, 4U << 20U, 4'000'000'000U));
    SANQUAN_TRY(section.number("organisation_transactions", limits.organisation_transactions, 10,
                               10'000'000));
    SANQUAN_TRY(section.number("block_transactions", limits.block_transactions, 1,
                               limits::kTransactionsPerBlockMax));
    SANQUAN_TRY(section.number("block_bytes", limits.block_bytes,
                               limits::kTransactionBytesMax + 4'096, limits::kBlockBytesMax));
    SANQUAN_TRY(section.number("sync_sessions", limits.sync_sessions, 0, 1'024));
    SANQUAN_TRY(section.number("client_connections", limits.client_connections, 4, 100'000));
    return section.finish();
}

Status read_log(Section section, LogConfig& log) {
    SANQUAN_TRY(section.text("level", log.level, /*required=*/false));
    SANQUAN_TRY(section.path("file", log.file, /*required=*/false));
    constexpr std::array kLevels = {"trace", "debug", "info", "warn", "error"};
    if (std::find(kLevels.begin(), kLevels.end(), log.level) == kLevels.end()) {
        return section.refuse("level", "must be one of trace, debug, info, warn, error");
    }
    return section.finish();
}

Status read_access_log(Section section, NodeConfig& config) {
    constexpr std::uint32_t kDaysMax = 36'500;
    AccessLogConfig& access = config.access_log;
    SANQUAN_TRY(section.path("dir", access.dir, /*required=*/false));
    if (access.dir.empty()) {
        access.dir = config.data_dir / "access";
    }
    SANQUAN_TRY(section.number("days", access.days, 0, kDaysMax));
    SANQUAN_TRY(section.yes_or_no("targets", access.targets));
    return section.finish();
}

Status read_all(Section& root, NodeConfig& config) {
    std::string role;
    SANQUAN_TRY(root.text("name", config.name, /*required=*/true));
    SANQUAN_TRY(root.text("role", role, /*required=*/true));
    if (role != "validator" && role != "audit") {
        return root.refuse("role", "must be \"validator\" or \"audit\"");
    }
    if (!is_name(config.name)) {
        return root.refuse("name", "must be 1 to 64 of a-z, 0-9, '-', '_' and '.'");
    }
    config.role = role == "audit" ? NodeRole::kAudit : NodeRole::kValidator;
    SANQUAN_TRY(root.path("data_dir", config.data_dir, /*required=*/true));
    SANQUAN_TRY(root.input("genesis", config.genesis, /*required=*/true));
    SANQUAN_TRY_ASSIGN(auto keys, root.table("keys", /*required=*/true));
    SANQUAN_TRY(read_keys(std::move(keys), config.role, config.keys));
    SANQUAN_TRY_ASSIGN(auto peer, root.table("peer", config.role == NodeRole::kValidator));
    SANQUAN_TRY(peer.listen("listen", config.peer_listen, config.role == NodeRole::kValidator));
    SANQUAN_TRY(peer.finish());
    SANQUAN_TRY_ASSIGN(auto peers, root.tables("peers", limits::kValidatorsMax));
    SANQUAN_TRY(read_peers(std::move(peers), config));
    SANQUAN_TRY_ASSIGN(auto client, root.table("client", /*required=*/false));
    SANQUAN_TRY(read_client(std::move(client), config.client));
    SANQUAN_TRY_ASSIGN(auto consensus, root.table("consensus", /*required=*/false));
    SANQUAN_TRY(read_consensus(std::move(consensus), config.consensus));
    SANQUAN_TRY_ASSIGN(auto catch_up, root.table("catch_up", /*required=*/false));
    SANQUAN_TRY(read_catch_up(std::move(catch_up), config.role, config.catch_up));
    SANQUAN_TRY_ASSIGN(auto audit, root.table("audit", /*required=*/false));
    SANQUAN_TRY(read_audit(std::move(audit), config.role, config.audit));
    SANQUAN_TRY_ASSIGN(auto signatures, root.table("signatures", /*required=*/false));
    SANQUAN_TRY(read_signatures(std::move(signatures), config.role, config.signatures));
    SANQUAN_TRY_ASSIGN(auto scrub, root.table("scrub", /*required=*/false));
    SANQUAN_TRY(read_scrub(std::move(scrub), config.scrub));
    SANQUAN_TRY_ASSIGN(auto history, root.table("history", /*required=*/false));
    SANQUAN_TRY(read_history(std::move(history), config.role, config.history));
    SANQUAN_TRY_ASSIGN(auto limits, root.table("limits", /*required=*/false));
    SANQUAN_TRY(read_limits(std::move(limits), config.limits));
    SANQUAN_TRY_ASSIGN(auto log, root.table("log", /*required=*/false));
    SANQUAN_TRY(read_log(std::move(log), config.log));
    SANQUAN_TRY_ASSIGN(auto access_log, root.table("access_log", /*required=*/false));
    SANQUAN_TRY(read_access_log(std::move(access_log), config));
    return root.finish();
}

// An IP address or a name that a resolver may know; an address with a slip in it, such as 10.0.0.300, is neither.
// This takes more than the rules do: an IPv6 zone, underscores as in the names of containers, and a final dot.
bool is_host(const std::string& host) {
    const std::string_view address = host.c_str();  // as the system reads it
    const std::string_view without_zone = address.substr(0, address.find('%'));
    if (is_ipv4(address) || (is_ip_address(without_zone) && !is_ipv4(without_zone))) {
        return true;
    }
    const std::string name = host.ends_with('.') ? host.substr(0, host.size() - 1) : host;
    return host.size() <= kHostNameBytesMax && !ends_in_number(name) &&
           std::all_of(host.begin(), host.end(), [](char c) {
               return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
                      c == '-' || c == '.' || c == '_';
           });
}

}  // namespace

std::string Endpoint::text() const { return join_host_port(host, std::to_string(port)); }

Result<Endpoint> parse_endpoint(std::string_view text) {
    const auto parts = split_host_port(text);
    if (!parts || !is_host(std::string(parts->host))) {
        return fail(Code::kBadConfig, "must be host:port, such as 127.0.0.1:7001");
    }
    return Endpoint{std::string(parts->host), parts->port};
}

Result<NodeConfig> parse_config(std::string_view text, const std::filesystem::path& file,
                                Inputs inputs) {
    if (text.size() > kConfigBytesMax) {
        return fail(Code::kBadConfig, file.string() + ":1: larger than 1 MiB");
    }
    SANQUAN_TRY_ASSIGN(const toml::table table, parse_toml(text, file, Code::kBadConfig));
    NodeConfig config;
    Section root(file, inputs, "", &table);
    SANQUAN_TRY(read_all(root, config));
    return config;
}

Result<NodeConfig> load_config(const std::filesystem::path& file) {
    std::ifstream stream(file, std::ios::binary);
    std::string text(kConfigBytesMax + 1, '\0');
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(stream.gcount()));
    if (!stream.is_open() || stream.bad()) {
        return fail(Code::kIo, file.string() + ": cannot be read; check --config");
    }
    std::error_code ignored;
    const auto absolute = std::filesystem::absolute(file, ignored);
    return parse_config(text, ignored ? file : absolute, Inputs::kMustExist);
}

Error name_tls_files(const Error& error, const std::string& section,
                     const std::filesystem::path& key, const std::filesystem::path& certificate) {
    if (error.code != Code::kKeyInvalid) {
        return error;
    }
    return {error.code, section + ".tls_key " + key.string() + " and " + section +
                            ".tls_certificate " + certificate.string() +
                            " must belong together; correct [" + section +
                            "] in node.toml: " + error.context};
}

}  // namespace sanquan::node
