// The operands that requirements can name (docs/reference/forms.md). Code and parsed rows hold an operand as its number, so that an
// operation at a hook compares no names.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string_view>

#include "ledger/base/assert.h"
#include "ledger/model/rules_version.h"

namespace sanquan::contracts::policy {

struct OperandInfo {
    std::string_view name;
    std::string_view source = {};  // it is known wherever this operand is
    std::string_view subject =
        {};  // the kind of subject that it names, if statements can be about it
    std::string_view values = {};  // all that it can be; empty: anything
    RulesVersion since = 2;
};

// The subject of a statement, which is a whole state key of any kind.
inline constexpr std::string_view kAnySubject = "any";

inline constexpr auto kOperandInfos = std::to_array<OperandInfo>({
    {"asset", "", "asset"},
    {"listing", "", "listing"},
    {"order", "", "order"},
    {"sector", "asset", "sector"},
    {"subject", "", kAnySubject},
    {"sender", "sender", "organisation"},
    {"seller", "", "organisation"},
    {"buyer", "", "organisation"},
    {"owner", "asset", "organisation"},
    {"operator", "", "organisation"},
    {"target", "", "organisation"},
    {"level", "asset", "", "GENERAL IMPORTANT CORE"},
    {"source_class", "asset", "", "PUBLIC_DATA ENTERPRISE_DATA PERSONAL_DATA"},
    {"access", "asset", "", "PUBLIC RESTRICTED_PUBLIC NON_PUBLIC"},
    {"derived", "asset", "", "true false"},
    {"real_time", "asset", "", "true false"},
    {"label", "asset"},
    {"class", "asset"},
    {"schema", "asset"},
    {"mode", "", "", "AUTHORISE_MODE EXCHANGE_MODE TRADE_MODE COOPERATION_MODE"},
    {"price"},
    {"purpose"},
    {"destination"},
    {"step", "", "",
     "STEP_DECRYPTION STEP_DESENSITISING STEP_CLEANING STEP_ANNOTATION STEP_LABELLING "
     "STEP_TRANSFORMATION"},
    {"standard"},
    {"co_authority", "asset", "", "true false"},
    {"outsourced", "", "", "true false"},
    {"form"},
    {"sender_kind", "sender"},
    {"buyer_kind", "buyer"},
    {"this_year", "sender", "", "", 3},
    {"accounts_year", "sender", "", "", 3},
    {"content", "asset", "", "", 5},
});

// The size of kOperandInfos for an unknown name.
constexpr std::size_t operand_number(std::string_view name) {
    std::size_t number = 0;
    while (number < kOperandInfos.size() && kOperandInfos[number].name != name) {
        ++number;
    }
    return number;
}

class Operand {
  public:
    // A misspelt name does not compile.
    consteval Operand(const char* name) : number_(operand_number(name)) {
        SANQUAN_ASSERT(number_ < kOperandInfos.size());
    }
    static constexpr std::optional<Operand> named(std::string_view name) {
        const std::size_t number = operand_number(name);
        return number < kOperandInfos.size() ? std::optional(Operand(number)) : std::nullopt;
    }

    [[nodiscard]] constexpr std::size_t number() const { return number_; }
    [[nodiscard]] constexpr const OperandInfo& info() const { return kOperandInfos[number_]; }
    constexpr bool operator==(const Operand&) const = default;

  private:
    explicit constexpr Operand(std::size_t number) : number_(number) {}

    std::size_t number_;
};

}  // namespace sanquan::contracts::policy
