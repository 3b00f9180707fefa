#include "client/cli/founding/planned_genesis.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <map>

#include "client/cli/founding/network_files.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/genesis_checks.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

// Adds the planned node, with the keys that stand at its place in genesis.
template <typename Nodes>
void add_planned_node(const PlannedNode& planned, const Nodes& present, Nodes& nodes) {
    auto& node = *nodes.Add();
    if (nodes.size() <= present.size()) {
        node = present.Get(nodes.size() - 1);
    }
    node.set_organisation(planned.organisation);
    node.set_name(planned.name);
}

// What the assembler may choose under the built-in plan.
NetworkOptions chosen_options(const wire::Genesis& present) {
    NetworkOptions options;
    options.demo = present.profile() == wire::DEMO;
    options.sm3 = present.hash() == wire::SM3;
    options.suite = suite_of(present);
    options.network_name = present.network();
    options.region = present.organisations(0).region();  // which all must share
    options.rules = rules_of(present);
    options.strict = is_strict(present);
    options.policy = policy_of(present);
    return options;
}

// The genesis that the options give with the keys and time of `present`.
Result<wire::Genesis> plan_genesis(const wire::Genesis& present, const NetworkOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto plan, plan_of(options));
    SANQUAN_TRY_ASSIGN(wire::Genesis genesis, genesis_frame(options, plan));
    genesis.set_time_ms(present.time_ms());
    std::map<std::string, wire::PublicKey> keys;
    for (const auto& organisation : present.organisations()) {
        keys.emplace(organisation.id(), organisation.keys(0));  // check_genesis has seen one
    }
    for (const auto& organisation : ascending_organisations(plan)) {
        add_organisation(organisation, options.region, keys[organisation.id], genesis);
    }
    for (const auto& node : plan.nodes) {
        if (node.validator) {
            add_planned_node(node, present.validators(), *genesis.mutable_validators());
        } else {
            add_planned_node(node, present.audit_nodes(), *genesis.mutable_audit_nodes());
        }
    }
    return genesis;
}

std::string entry_text(const json::value* entry) {
    return entry == nullptr ? "nothing" : json::serialize(*entry);
}

tl::unexpected<Error> refuse_entry(const std::string& name, const json::value* present,
                                   const json::value* planned) {
    return fail(Code::kGenesisInvalid, fmt::format("{}: {} found, expected {}", name,
                                                   entry_text(present), entry_text(planned)));
}

// Entry by entry, so that the refusal names one and not the list.
Status compare_lists(const std::string& name, const json::array& present,
                     const json::array& planned) {
    for (std::size_t i = 0; i < std::max(present.size(), planned.size()); ++i) {
        const auto* stands = present.if_contains(i);
        const auto* expected = planned.if_contains(i);
        if (stands == nullptr || expected == nullptr || *stands != *expected) {
            return refuse_entry(name, stands, expected);
        }
    }
    return {};
}

}  // namespace

RulesVersion rules_of(const wire::Genesis& genesis) {
    return static_cast<RulesVersion>(
        genesis_parameter(genesis, kRulesParameter).value_or(kFirstRules));
}

bool is_strict(const wire::Genesis& genesis) {
    return std::ranges::all_of(kStrictDuties, [&](const StrictDuty& duty) {
        return std::ranges::any_of(genesis.parameters(), [&](const auto& parameter) {
            return parameter.name() == duty.parameter && parameter.value() == 1;
        });
    });
}

std::string policy_of(const wire::Genesis& genesis) {
    for (const auto& parameter : genesis.parameters()) {
        if (parameter.name() == std::string(kPolicyPrefix) + "yunnan") {
            return parameter.name().substr(kPolicyPrefix.size());
        }
    }
    return {};
}

Status check_planned(const Genesis& genesis, std::size_t validators,
                     const std::filesystem::path& codes) {
    const auto listed = static_cast<std::size_t>(genesis.message.validators_size());
    if (listed != validators) {
        return fail(
            Code::kGenesisInvalid,
            fmt::format("it has {} validators, expected {} (--validators)", listed, validators));
    }
    NetworkOptions options = chosen_options(genesis.message);
    options.validators = validators;
    options.codes = codes;
    return check_planned(genesis, options);
}

Status check_planned(const Genesis& genesis, const NetworkOptions& agreed) {
    SANQUAN_TRY_ASSIGN(const auto expected, plan_genesis(genesis.message, agreed));
    const json::object present = to_json(genesis.message);
    for (const auto& member : to_json(expected)) {
        const std::string name = member.key();
        const json::value& stands = present.at(name);
        if (stands.is_array()) {
            SANQUAN_TRY(compare_lists(name, stands.get_array(), member.value().get_array()));
        } else if (stands != member.value()) {
            return refuse_entry(name, &stands, &member.value());
        }
    }
    return {};
}

}  // namespace sanquan::cli
