// Goal: no part or signature file of another organisation crashes the reader or gets a setting into anybody's node.toml.
// Method: the input as a file, and as the texts of a part that its own organisation has signed.
#include "client/cli/founding/part_file.h"
#include "ledger/model/wire_keys.h"
#include "node/base/config.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

// What a node of the plan writes about the part's one, read as the node reads it.
void check_as_peer(const cli::NodeIdentity& offered) {
    cli::NodeIdentity own;
    own.node = {"own", "X-OWN", false};
    own.listen = "127.0.0.1";
    own.peer_port = 1;
    own.client_port = 2;
    const std::string address = client::host_port(offered.host, std::to_string(offered.peer_port));
    const auto config =
        node::parse_config(cli::node_toml_of(own, {{offered.node.name, address}}), "node.toml");
    REQUIRE_THAT(config.has_value());
    REQUIRE_THAT(config->peers.size() == (offered.node.name == "own" ? 0U : 1U));
    REQUIRE_THAT(config->limits.sync_sessions == 0);
}

void check_signed(ByteView input) {
    static const SigningKey key = SigningKey::generate(KeyAlgorithm::kEd25519);
    const auto cut = input.find('\n');
    cli::Part part;
    part.organisation = "X-FUZZ";
    part.key = to_wire(key.public_key());
    part.node.emplace();
    part.node->node = {std::string(input.substr(0, cut)), part.organisation, false};
    part.node->host = cut == ByteView::npos ? "" : std::string(input.substr(cut + 1));
    part.node->peer_port = 7;
    part.node->client_port = 8;
    part.node->tls_key = part.key;
    const auto parsed = cli::parse_part(cli::part_text(part, key).value());
    if (parsed) {
        REQUIRE_THAT(parsed->node->host == part.node->host);
        check_as_peer(*parsed->node);
    }
}

}  // namespace

int fuzz_part(const std::uint8_t* data, std::size_t size) {
    const auto text = fuzz::input(data, size);
    if (const auto part = cli::parse_part(text); part && part->node) {
        check_as_peer(*part->node);
    }
    (void)cli::parse_statement(text, Genesis{});
    check_signed(text);
    return 0;
}
