#include "client/cli/founding/suite_choice.h"

#include "ledger/model/suite.h"

namespace sanquan::cli {

void add_suite_option(Subcommand& command, const Context& context, Suite& suite) {
    Option* option = command.add_option_function(
        "--suite", [&suite](const std::string& text) { suite = parse_suite(text).value_or(suite); },
        context.say("standard: Ed25519 and SHA-256 (default); sm: SM2 and SM3 alone",
                    "standard：Ed25519 和 SHA-256（默认）；sm：只用国密 SM2 和 SM3"));
    option->one_of({"standard", "sm"});
    if (command.has_option("--hash")) {
        option->excludes("--hash");
    }
}

Status set_algorithms(const NetworkOptions& options, wire::Genesis& genesis) {
    if (options.suite == Suite::kStandard) {
        genesis.set_hash(options.sm3 ? wire::SM3 : wire::SHA256);
        genesis.add_key_algorithms(wire::ED25519);
        genesis.add_key_algorithms(wire::SM2);
        genesis.add_key_algorithms(wire::ECDSA_P256);
        return {};
    }
    if (options.rules < kFirstRulesWithSuites) {
        return fail(Code::kGenesisInvalid, "--suite sm needs rules version 3; leave out --rules");
    }
    genesis.set_hash(wire::SM3);
    genesis.add_key_algorithms(wire::SM2);
    auto& parameter = *genesis.add_parameters();
    parameter.set_name(std::string(kSmSuiteParameter));
    parameter.set_value(1);
    return {};
}

}  // namespace sanquan::cli
