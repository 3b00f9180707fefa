// Only this file includes the default rows, so changing one rebuilds nothing else.
#include <google/protobuf/text_format.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/ethics_purposes.h"
#include "contracts/core/rows.h"

namespace sanquan::contracts {
namespace {

struct DefaultRow {
    std::string_view table;
    std::string_view key;
    std::string_view en;
    std::string_view zh;
    std::string_view sector = {};
    std::string_view form = {};
    std::uint32_t clause = 0;
    std::string_view hook = {};
    std::string_view when = {};
    std::string_view needs = {};
    std::string_view threshold = {};
};

#define SANQUAN_ENTRY(table, key, sector, en, zh) {table, key, en, zh, sector},
#define SANQUAN_FORM(key, en, zh, form) {kFormTable, key, en, zh, {}, form},
#define SANQUAN_REQUIREMENT(key, clause, hook, when, needs, en, zh) \
    {kRequirementTable, key, en, zh, {}, {}, clause, hook, when, needs},
#define SANQUAN_THRESHOLD(currency, amount)                                                      \
    {kThresholdTable, currency, "Counts as 100,000 yuan", "视同 10 万元", {}, {}, 0, {}, {}, {}, \
     amount},

// Ledgers replay with these rows, so they never change.
constexpr auto kRowsOf2 = std::to_array<DefaultRow>({
#include "contracts/forms.def"
#include "contracts/lists.def"
#include "contracts/requirements.def"
});

constexpr auto kRowsOf3 = std::to_array<DefaultRow>({
#include "contracts/rows/alerts_3.def"
#include "contracts/rows/content_3.def"
#include "contracts/rows/offices_3.def"
#include "contracts/rows/payments_3.def"
#include "contracts/rows/policy_3.def"
#include "contracts/rows/rights_3.def"
#include "contracts/rows/sealed_3.def"
#include "contracts/rows/stops_3.def"
#include "contracts/rows/thresholds_3.def"
});

constexpr auto kRowsOf4 = std::to_array<DefaultRow>({
#include "contracts/rows/market_4.def"
#include "contracts/rows/reviews_4.def"
});

constexpr auto kRowsOf5 = std::to_array<DefaultRow>({
#include "contracts/rows/cases_5.def"
#include "contracts/rows/inspections_5.def"
#include "contracts/rows/reviews_5.def"
});

constexpr auto kRowsOf6 = std::to_array<DefaultRow>({
#include "contracts/rows/erasure_6.def"
#include "contracts/rows/provision_6.def"
#include "contracts/rows/routes_6.def"
});

#undef SANQUAN_ENTRY
#undef SANQUAN_FORM
#undef SANQUAN_REQUIREMENT
#undef SANQUAN_THRESHOLD

void add_default(const DefaultRow& entry, RowsByTable& tables) {
    wire::RuleRow& row = tables[std::string(entry.table)][std::string(entry.key)];
    SANQUAN_ASSERT(row.key().empty());
    row.set_table(std::string(entry.table));
    row.set_key(std::string(entry.key));
    row.set_sector(std::string(entry.sector));
    row.mutable_title()->set_en(std::string(entry.en));
    row.mutable_title()->set_zh(std::string(entry.zh));
    if (entry.table == kFormTable) {
        const bool parsed = google::protobuf::TextFormat::ParseFromString(std::string(entry.form),
                                                                          row.mutable_form());
        SANQUAN_ASSERT(parsed);
    } else if (entry.table == kRequirementTable) {
        wire::Requirement& requirement = *row.mutable_requirement();
        requirement.set_clause(entry.clause);
        requirement.set_gate(std::string(entry.hook));
        requirement.set_when(std::string(entry.when));
        requirement.set_needs(std::string(entry.needs));
    } else if (!entry.threshold.empty()) {
        *row.mutable_threshold() = make_money(entry.key, Amount::parse(entry.threshold).value());
    }
}

RowsByTable tables_of(std::span<const DefaultRow> entries) {
    RowsByTable tables;
    for (const DefaultRow& entry : entries) {
        add_default(entry, tables);
    }
    return tables;
}

// What each version after the first with rows adds or replaces.
std::span<const RowsByTable> later_changes() {
    static const std::array kChanges = {tables_of(kRowsOf3), tables_of(kRowsOf4),
                                        tables_of(kRowsOf5), tables_of(kRowsOf6)};
    static_assert(std::tuple_size_v<decltype(kChanges)> == kNewestRules - kFirstRowRules);
    return kChanges;
}

RowsByTable with_changes(RowsByTable tables, const RowsByTable& changes) {
    for (const auto& [table, rows] : changes) {
        for (const auto& [key, change] : rows) {
            tables[table][key] = change;
        }
    }
    return tables;
}

}  // namespace

const RowsByTable& default_rows(RulesVersion rules) {
    static const std::vector<RowsByTable> kVersions = [] {
        RowsByTable tables = tables_of(kRowsOf2);
        for (const EthicsPurpose& purpose : kEthicsPurposes) {
            add_default({kPurposeTable, purpose.code, purpose.en, purpose.zh}, tables);
        }
        std::vector<RowsByTable> versions;
        versions.push_back(std::move(tables));
        for (const RowsByTable& changes : later_changes()) {
            versions.push_back(with_changes(versions.back(), changes));
        }
        return versions;
    }();
    return kVersions[std::clamp(rules, kFirstRowRules, kNewestRules) - kFirstRowRules];
}

const RowsByKey& default_rows(RulesVersion rules, std::string_view table) {
    static const RowsByKey kNoRows;
    const RowsByTable& tables = default_rows(rules);
    const auto found = tables.find(table);
    return found == tables.end() ? kNoRows : found->second;
}

bool default_changes(std::string_view table, std::string_view key) {
    return std::ranges::any_of(later_changes(), [&](const RowsByTable& changes) {
        const auto found = changes.find(table);
        return found != changes.end() && found->second.contains(key);
    });
}

}  // namespace sanquan::contracts
