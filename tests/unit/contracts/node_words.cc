#include "tests/unit/contracts/node_words.h"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <array>
#include <sstream>

#include "contracts/core/records.h"
#include "contracts/governance/epochs.h"
#include "contracts/governance/nodes.h"
#include "contracts/governance/restart.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::contracts::testing {
namespace {

using sanquan::testing::key_of;
using Arguments = std::vector<std::string>;

Digest pin_of(const std::string& key) { return Digest::from(*spki_hash(key_of(key))); }

void first_validators(World& world, std::size_t count) {
    static constexpr std::array kOwners = {"SA1", "PC", "EX", "IA"};
    ValidatorSet set;
    wire::NodesRecord nodes;
    for (std::size_t i = 0; i < count; ++i) {
        const std::string number = std::to_string(i + 1);
        const Digest tls_key = pin_of("t" + number);
        const PublicKey vote_key = key_of("v" + number).public_key();
        set.validators.push_back({kOwners.at(i), "n" + number, vote_key, tls_key});
        wire::NodeRecord node;
        node.set_organisation(kOwners.at(i));
        node.add_tls_keys(tls_key.bytes());
        *node.mutable_vote_key() = to_wire(vote_key);
        store(world.state(), keys::node("n" + number), node);
        use_node_key(world.state(), tls_key.view(), "n" + number);
        use_node_key(world.state(), vote_key.id().view(), "n" + number);
        nodes.add_names("n" + number);
    }
    store(world.state(), keys::nodes(), nodes);
    wire::EpochsRecord epochs;
    epochs.set_count(1);
    store(world.state(), keys::epochs(), epochs);
    wire::EpochRecord epoch;
    epoch.set_validator_set(encode_validator_set(set));
    store(world.state(), keys::epoch(Epoch{0}), epoch);
}

void connect(World& world, int count) {
    auto nodes = load_existing<wire::NodesRecord>(world.state(), keys::nodes());
    while (nodes.names_size() < count) {
        nodes.add_names("z" + std::to_string(1'000 + nodes.names_size()));
    }
    store(world.state(), keys::nodes(), nodes);
}

void enact(World& world, const std::string& proposal) {
    wire::Operation vote;
    vote.mutable_cast_vote()->set_proposal(proposal);
    vote.mutable_cast_vote()->set_approve(true);
    for (const char* member : {"LG1", "LG2"}) {
        CHECK(std::string(text(world.run(member, {}, vote).code)) == "OK");
    }
}

std::string joined(const std::vector<std::string>& names) {
    std::string text;
    for (const std::string& name : names) {
        text.append(text.empty() ? "" : ",").append(name);
    }
    return text;
}

ValidatorSet validators_at(const World& world, const std::string& height) {
    return epoch_at(world.state(), Height{std::stoull(height)}).validators;
}

wire::KeyRegistration registration_of(const World& world, const std::string& organisation,
                                      const std::string& key_name) {
    const SigningKey key = key_of(key_name);
    wire::KeyRegistration registration;
    *registration.mutable_key() = to_wire(key.public_key());
    registration.set_possession(
        key.sign(possession_message(world.chain(), organisation, key.public_key())));
    return registration;
}

// The fields of an order for these nodes; "n3/EX/w3/t9" is n3 of EX with the fresh vote key w3 and TLS key t9.
std::string restart_of(const World& world, const Arguments& arguments) {
    wire::RestartLedger restart;
    restart.set_parent(Bytes(kDigestBytes, 'p'));
    restart.set_reason("r");
    for (const std::string& argument : arguments) {
        std::istringstream parts(argument);
        std::string node;
        std::string organisation;
        std::string vote_key;
        std::string tls_key;
        std::getline(parts, node, '/');
        std::getline(parts, organisation, '/');
        std::getline(parts, vote_key, '/');
        std::getline(parts, tls_key, '/');
        auto& validator = *restart.add_validators();
        validator.set_node(node);
        if (!vote_key.empty()) {
            *validator.mutable_vote_key() = registration_of(world, organisation, vote_key);
        }
        if (!tls_key.empty()) {
            *validator.mutable_tls_key() = registration_of(world, organisation, tls_key);
        }
    }
    const Context context = world.context();
    restart.set_next_validator_set(
        validator_set_digest(world.chain(), encode_validator_set(restarted_validators(
                                                restart, world.state(), context.block())))
            .bytes());
    std::string text;
    google::protobuf::TextFormat::Printer printer;
    printer.SetSingleLineMode(true);
    REQUIRE(printer.PrintToString(restart, &text));
    return text;
}

}  // namespace

void add_node_words(Vocabulary& vocabulary) {
    vocabulary.commands["validators"] = [](World& world, const Arguments& arguments) {
        first_validators(world, std::stoull(arguments.at(0)));
    };
    vocabulary.commands["connect"] = [](World& world, const Arguments& arguments) {
        connect(world, std::stoi(arguments.at(0)));
    };
    vocabulary.commands["halted"] = [](World& world, const Arguments&) { world.set_restart(true); };
    vocabulary.commands["enact"] = [](World& world, const Arguments& arguments) {
        enact(world, arguments.at(0));
    };
    vocabulary.functions["pin"] = [](const World&, const Arguments& arguments) {
        return escaped(pin_of(arguments.at(0)).view());
    };
    vocabulary.functions["content"] = [](const World& world, const Arguments& arguments) {
        const auto draft =
            load_existing<wire::DraftRecord>(world.state(), keys::draft(arguments.at(0)));
        return escaped(hash(HashAlgorithm::kSha256, {draft.draft()}).view());
    };
    vocabulary.functions["restart"] = restart_of;
    vocabulary.functions["letters"] = [](const World&, const Arguments& arguments) {
        return std::string(std::stoull(arguments.at(0)), 'x');
    };
    vocabulary.questions["validators"] = [](const World& world, const Arguments& arguments) {
        std::vector<std::string> names;
        for (const Validator& validator : validators_at(world, arguments.at(0)).validators) {
            names.push_back(validator.name);
        }
        return joined(names);
    };
    vocabulary.questions["votes_with"] = [](const World& world, const Arguments& arguments) {
        const auto set = validators_at(world, arguments.at(0)).validators;
        return std::string(std::any_of(set.begin(), set.end(),
                                       [&](const Validator& validator) {
                                           return validator.name == arguments.at(1) &&
                                                  validator.vote_key ==
                                                      key_of(arguments.at(2)).public_key() &&
                                                  validator.tls_key == pin_of(arguments.at(3));
                                       })
                               ? "yes"
                               : "no");
    };
    vocabulary.questions["nodes"] = [](const World& world, const Arguments&) {
        const auto nodes = load_existing<wire::NodesRecord>(world.state(), keys::nodes());
        return joined({nodes.names().begin(), nodes.names().end()});
    };
}

}  // namespace sanquan::contracts::testing
