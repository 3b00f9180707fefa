// The state from which the training's market starts. It holds no keys, because the rules check no signatures.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/overlay.h"

namespace sanquan::training {

class NoRecords final : public ReadView {
  public:
    [[nodiscard]] std::optional<Bytes> get(ByteView /*key*/) const override { return std::nullopt; }
};

inline void write_parameter(Overlay& state, const std::string& name, std::uint64_t value) {
    wire::ParameterRecord record;
    wire::ParameterVersion& version = *record.add_versions();
    version.set_value(value);
    version.set_version(1);
    contracts::store(state, keys::parameter(name), record);
}

// SA1 leads the sector S01, and KA is the secrecy authority. OW1 and OW2 are members of the exchange EX, and PC operates for OW1.
inline void write_parties(Overlay& state) {
    for (const std::string id : {"SA1", "KA", "EX", "OW1", "OW2", "PC"}) {
        wire::OrganisationRecord record;
        record.mutable_name()->set_en(id);
        record.set_kind(id == "SA1" || id == "KA" ? wire::GOVERNMENT_BODY : wire::ENTERPRISE);
        record.set_region("530000");
        record.set_threshold(1);
        record.add_keys("key-of-" + id);
        contracts::store(state, keys::organisation(id), record);
    }
    wire::RoleRecord role;
    contracts::store(state, keys::role("KA", wire::SECRECY_AUTHORITY, ""), role);
    contracts::store(state, keys::role("EX", wire::EXCHANGE, ""), role);
    contracts::store(state, keys::role("OW1", wire::EXCHANGE_MEMBER, ""), role);
    contracts::store(state, keys::role("OW2", wire::EXCHANGE_MEMBER, ""), role);
    role.set_lead(true);
    contracts::store(state, keys::role("SA1", wire::SECTOR_AUTHORITY, "S01"), role);
    wire::SectorRecord sector;
    sector.set_kind("industry");
    sector.set_lead("SA1");
    contracts::store(state, keys::sector("S01"), sector);
    contracts::store(state, keys::region("530000"), wire::RegionRecord());
    contracts::store(state, keys::network(), wire::NetworkRecord());
    contracts::store(state, keys::governance(), wire::GovernanceRecord());
}

inline void write_funds(Overlay& state) {
    constexpr std::uint64_t kFunds = 1'000'000'000;
    wire::CurrencyRecord currency;
    currency.set_exponent(2);
    contracts::store(state, keys::currency("CNY"), currency);
    wire::BalanceRecord balance;
    balance.set_amount(Amount(kFunds).encode());
    contracts::store(state, keys::balance("OW1", "CNY"), balance);
    contracts::store(state, keys::balance("OW2", "CNY"), balance);
    wire::SupplyRecord supply;
    supply.set_issued(Amount(2 * kFunds).encode());
    contracts::store(state, keys::supply("CNY"), supply);
}

inline void write_first_state(Overlay& state, RulesVersion rules) {
    write_parameter(state, std::string(kRulesParameter), rules);
    write_parameter(state, "policy.yunnan", 1);
    write_parameter(state, "quota.member_records_per_day", 1'000'000'000);
    write_parameter(state, "quota.uncertified_assets_max", 1'000);
    write_parties(state);
    write_funds(state);
}

}  // namespace sanquan::training
