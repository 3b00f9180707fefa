#include "contracts/genesis_state.h"

#include <map>
#include <set>

#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/day_span.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/suite.h"
#include "ledger/model/wire_keys.h"

namespace sanquan::contracts {
namespace {

// Writes one record per call; decode_genesis has made sure that no key comes twice.
class Writer {
  public:
    template <typename Record>
    void put(const Bytes& key, const Record& record) {
        const bool is_new = writes_.emplace(key, encode(record)).second;
        SANQUAN_ASSERT(is_new);
    }
    StateWrites take() { return std::move(writes_); }

  private:
    StateWrites writes_;
};

void put_organisations(const wire::Genesis& genesis, Writer& writer) {
    for (const auto& entry : genesis.organisations()) {
        wire::OrganisationRecord record;
        *record.mutable_name() = entry.name();
        record.set_kind(entry.kind());
        record.set_region(entry.region());
        record.set_threshold(entry.threshold());
        record.set_registered_ms(genesis.time_ms());
        for (const auto& key : entry.keys()) {
            const KeyId id = from_wire(key)->id();
            record.add_keys(id.bytes());
            wire::KeyRecord key_record;
            key_record.set_organisation(entry.id());
            *key_record.mutable_key() = key;
            writer.put(keys::key(id.view()), key_record);
        }
        writer.put(keys::organisation(entry.id()), record);
    }
}

void put_roles(const wire::Genesis& genesis, Writer& writer) {
    wire::GovernanceRecord governance;
    std::set<std::string> members;
    for (const auto& entry : genesis.roles()) {
        wire::RoleRecord record;
        record.set_granted_ms(genesis.time_ms());
        record.set_lead(entry.lead());
        const ByteView scope = entry.role() == wire::SECTOR_AUTHORITY
                                   ? ByteView(entry.sector())
                                   : keys::word(entry.provider_kind());
        writer.put(keys::role(entry.organisation(), entry.role(), scope), record);
        if (entry.role() == wire::LEADING_GROUP) {
            members.insert(entry.organisation());
        } else if (entry.role() == wire::INFORMATISATION_AUTHORITY) {
            governance.set_informatisation_authority(entry.organisation());
        }
    }
    for (const auto& member : members) {
        governance.add_members(member);
    }
    writer.put(keys::governance(), governance);
}

void put_code_lists(const wire::Genesis& genesis, Writer& writer) {
    std::map<std::string, std::string> leads;
    for (const auto& role : genesis.roles()) {
        if (role.lead()) {
            leads[role.sector()] = role.organisation();
        }
    }
    for (const auto& entry : genesis.sectors()) {
        wire::SectorRecord record;
        *record.mutable_name() = entry.name();
        record.set_kind(entry.kind());
        record.set_lead(leads[entry.code()]);
        writer.put(keys::sector(entry.code()), record);
    }
    for (const auto& entry : genesis.regions()) {
        wire::RegionRecord record;
        record.set_level(entry.level());
        record.set_name_zh(entry.name_zh());
        writer.put(keys::region(entry.code()), record);
    }
    for (const auto& entry : genesis.currencies()) {
        wire::CurrencyRecord record;
        record.set_exponent(entry.exponent());
        record.set_name(entry.name());
        writer.put(keys::currency(entry.code()), record);
    }
}

void put_node(ByteView name, const wire::NodeRecord& record, Writer& writer) {
    wire::ReferenceRecord owner;
    owner.set_subject(std::string(name));
    writer.put(keys::node_key(record.tls_keys(0)), owner);
    if (record.has_vote_key()) {
        writer.put(keys::node_key(from_wire(record.vote_key())->id().view()), owner);
    }
    writer.put(keys::node(name), record);
}

void put_nodes(const Genesis& genesis, Writer& writer) {
    std::set<std::string> names;
    for (const auto& entry : genesis.message.validators()) {
        wire::NodeRecord record;
        record.set_organisation(entry.organisation());
        record.add_tls_keys(entry.tls_key());
        *record.mutable_vote_key() = entry.vote_key();
        put_node(entry.name(), record, writer);
        names.insert(entry.name());
    }
    for (const auto& entry : genesis.message.audit_nodes()) {
        wire::NodeRecord record;
        record.set_organisation(entry.organisation());
        record.add_tls_keys(entry.tls_key());
        put_node(entry.name(), record, writer);
        names.insert(entry.name());
    }
    wire::NodesRecord nodes;
    *nodes.mutable_names() = {names.begin(), names.end()};
    writer.put(keys::nodes(), nodes);
    wire::EpochsRecord epochs;
    epochs.set_count(1);
    writer.put(keys::epochs(), epochs);
    wire::EpochRecord epoch;
    epoch.set_validator_set(encode_validator_set(genesis_validators(genesis)));
    writer.put(keys::epoch(Epoch{0}), epoch);
}

// Version 1 is never named, so that every program that knows it makes the same state of the file.
Result<RulesVersion> genesis_rules(const wire::Genesis& genesis) {
    for (const auto& entry : genesis.parameters()) {
        if (entry.name() != kRulesParameter) {
            continue;
        }
        if (entry.value() <= kFirstRules) {
            return fail(Code::kParameterOutOfBounds, entry.name() + ": leave it out for version 1");
        }
        if (entry.value() > kNewestRules) {
            return fail(Code::kRulesUnknown,
                        "the genesis file needs a release that knows rules version " +
                            std::to_string(entry.value()));
        }
        return static_cast<RulesVersion>(entry.value());
    }
    return kFirstRules;
}

std::string list_of_parameter(const wire::GenesisParameter& entry) {
    return entry.name().substr(0, entry.name().find('.'));
}

// Genesis cannot gain a field, so its parameters carry the calendar's first rows.
Status put_calendar(const wire::Genesis& genesis, Writer& writer) {
    std::map<std::string, wire::RuleIndexRecord> indexes;
    for (const auto& entry : genesis.parameters()) {
        const std::string list = list_of_parameter(entry);
        if (!is_calendar_list(list)) {
            continue;
        }
        const std::string span = entry.name().substr(entry.name().find('.') + 1);
        if (!parse_day_span(span) || entry.value() != 1) {
            return fail(Code::kParameterOutOfBounds, entry.name());
        }
        wire::RuleRowRecord record;
        auto& version = *record.add_versions();
        version.set_version(1);
        version.mutable_row()->set_table(list);
        version.mutable_row()->set_key(span);
        writer.put(keys::rule_row(list, span), record);
        if (!indexes.contains(list)) {
            indexes[std::string(kTablesIndex)].add_keys(list);
        }
        indexes[list].add_keys(span);
    }
    for (const auto& [name, index] : indexes) {
        writer.put(keys::rule_index(name), index);
    }
    return {};
}

Status put_parameters(const Genesis& genesis, Writer& writer) {
    SANQUAN_TRY_ASSIGN(const RulesVersion rules, genesis_rules(genesis.message));
    std::map<std::string, std::uint64_t> values;
    for (const ParameterInfo& entry : all_parameters()) {
        if (entry.since <= rules) {
            values[std::string(entry.name)] = default_value(entry, genesis.chain.profile);
        }
    }
    for (const auto& entry : genesis.message.parameters()) {
        if (has(rules, Change::kRuleRows) && is_calendar_list(list_of_parameter(entry))) {
            continue;
        }
        values[entry.name()] = entry.value();
        if (entry.name() == kRulesParameter ||
            (entry.name() == kSmSuiteParameter && genesis.chain.suite == Suite::kSm)) {
            continue;
        }
        const auto which = find_parameter(entry.name(), rules);
        // The quorum has a field of its own, which is checked against the members.
        if (!which || *which == Parameter::kGovernanceQuorum) {
            return fail(Code::kParameterUnknown, entry.name());
        }
        // A new ledger has no blocks to lose.
        const std::uint64_t most = *which == Parameter::kHistoryFirstBlock ? 0 : info(*which).most;
        if (entry.value() < info(*which).least || entry.value() > most) {
            return fail(Code::kParameterOutOfBounds, entry.name());
        }
    }
    values[std::string(info(Parameter::kGovernanceQuorum).name)] =
        genesis.message.leading_group_quorum();
    for (const auto& [name, value] : values) {
        wire::ParameterRecord record;
        auto& version = *record.add_versions();
        version.set_value(value);
        version.set_version(1);
        writer.put(keys::parameter(name), record);
    }
    return {};
}

}  // namespace

Result<StateWrites> genesis_state(const Genesis& genesis) {
    Writer writer;
    wire::NetworkRecord network;
    network.set_name(genesis.message.network());
    network.set_profile(genesis.message.profile());
    *network.mutable_key_algorithms() = genesis.message.key_algorithms();
    writer.put(keys::network(), network);
    put_organisations(genesis.message, writer);
    put_roles(genesis.message, writer);
    put_code_lists(genesis.message, writer);
    put_nodes(genesis, writer);
    SANQUAN_TRY(put_parameters(genesis, writer));
    SANQUAN_TRY(put_calendar(genesis.message, writer));
    return writer.take();
}

}  // namespace sanquan::contracts
