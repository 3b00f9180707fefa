// A claim of real-time collection is compared with the batches that were recorded on its day.
#include "contracts/policy/batches.h"

#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/dates.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statements.h"
#include "contracts/postconditions/substance/substance.h"

namespace sanquan::contracts::substance {
namespace {

// BOUND: a summary lasts a month, so older days are of no use.
constexpr int kBatchDaysMax = 32;

}  // namespace

Verdict count_batch(WriteSet& writes, const Written<wire::CollectionRecord>& collection) {
    if (!collection.after || collection.after->contents().empty()) {
        return kPass;
    }
    // Naming a batch again collects nothing.
    const std::string& newest = *collection.after->contents().rbegin();
    if (collection.before && has_word(collection.before->contents(), newest)) {
        return kPass;
    }
    const Bytes key = keys::batches(collection.id);
    auto record = load<wire::BatchesRecord>(writes.overlay, key).value_or(wire::BatchesRecord());
    auto& days = *record.mutable_days();
    const std::string today = statement_day(writes.context.time);
    if (days.empty() || days.rbegin()->day() != today) {
        if (days.size() >= kBatchDaysMax) {
            days.erase(days.begin());
        }
        days.Add()->set_day(today);
    }
    days.rbegin()->set_batches(days.rbegin()->batches() + 1);
    store(writes.overlay, key, record);
    return kPass;
}

Verdict check_collection_day(WriteSet& writes, const wire::StatementRecord& summary) {
    const std::uint64_t batches =
        batches_on(writes.overlay, summary.asset(), statement_value(summary.terms(), "day"));
    if (field_number(statement_value(summary.terms(), "on_time")) > batches &&
        evidence_applies(writes.overlay, writes.context.height)) {
        return contradicted(summary, "on_time",
                            std::string("<= ")
                                .append(std::to_string(batches))
                                .append(", the batches that record_collection named on that day"));
    }
    writes.outcome.facts.push_back(fact("batches", batches));
    return kPass;
}

}  // namespace sanquan::contracts::substance
