// Only this file includes the default rows, so changing one rebuilds nothing else.
#include <google/protobuf/text_format.h>

#include <array>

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
    std::string_view gate = {};
    std::string_view when = {};
    std::string_view needs = {};
};

constexpr auto kDefaultRows = std::to_array<DefaultRow>({
#define SANQUAN_ENTRY(table, key, sector, en, zh) {table, key, en, zh, sector},
#define SANQUAN_FORM(key, en, zh, form) {kFormTable, key, en, zh, {}, form},
#define SANQUAN_REQUIREMENT(key, clause, gate, when, needs, en, zh) \
    {kRequirementTable, key, en, zh, {}, {}, clause, gate, when, needs},
#include "contracts/forms.def"
#include "contracts/lists.def"
#include "contracts/requirements.def"
#undef SANQUAN_ENTRY
#undef SANQUAN_FORM
#undef SANQUAN_REQUIREMENT
});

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
        requirement.set_gate(std::string(entry.gate));
        requirement.set_when(std::string(entry.when));
        requirement.set_needs(std::string(entry.needs));
    }
}

}  // namespace

const RowsByTable& default_rows() {
    static const RowsByTable kTables = [] {
        RowsByTable tables;
        for (const EthicsPurpose& purpose : kEthicsPurposes) {
            add_default({kPurposeTable, purpose.code, purpose.en, purpose.zh}, tables);
        }
        for (const DefaultRow& entry : kDefaultRows) {
            add_default(entry, tables);
        }
        return tables;
    }();
    return kTables;
}

const RowsByKey& default_rows(std::string_view table) {
    static const RowsByKey kNoRows;
    const auto found = default_rows().find(table);
    return found == default_rows().end() ? kNoRows : found->second;
}

}  // namespace sanquan::contracts
