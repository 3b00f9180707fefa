// Measures the journal over a million sales in LevelDB: indexing, a day's report, and a member's rows as CSV.
//
// The figures leave out HTTP and the look-up of names. With --rows, journal_readers.h measures instead.
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <set>

#include "node/gateway/access/visible_journal.h"
#include "node/gateway/views/tables/journal_page.h"
#include "node/reports/reports.h"
#include "tests/bench/bench_report.h"
#include "tests/bench/journal_readers.h"
#include "tests/bench/options.h"
#include "tests/support/sales_ledger.h"

namespace sanquan::node {
namespace {

template <typename Work>
double seconds_of(const Work& work) {
    const auto start = std::chrono::steady_clock::now();
    work();
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

double report_seconds(const SalesLedger& ledger, const HistoryIndex& index) {
    const StateSnapshot state = ledger.state();
    const std::string auditor = "X-AUDITOR";
    const std::set<std::string> signers;
    const contracts::Context context{ledger.chain(), state.height, state.time,  {}, 0,
                                     auditor,        signers,      kNewestRules};
    const VisibleJournal rows(index, state, {auditor, true});
    const reports::Source source{*state.view, {},        context,
                                 rows,        Height{1}, {auditor, true, true, {}, {}}};
    return seconds_of(
        [&] { SANQUAN_ASSERT(!reports::market_day(source, {}).value().at(0).rows.empty()); });
}

double csv_rows_per_second(const SalesLedger& ledger, const HistoryIndex& index,
                           const std::string& member) {
    Call call;
    call.query = {{"party", member}, {"format", "csv"}, {"limit", "5000"}};
    std::size_t count = 0;
    const double seconds = seconds_of([&] {
        do {
            const VisibleJournal rows(index, ledger.state(), {member, false},
                                      VisibleJournal::Reading::kOnePage);
            const Sheet sheet = load_journal_page(ledger, index, rows, call).value();
            SANQUAN_ASSERT(table_answer(call, *ledger.state().view, sheet).status == 200);
            count += sheet.tables[0].rows.size();
            call.query["cursor"] = sheet.next_cursor;
        } while (!call.query["cursor"].empty());
    });
    return static_cast<double>(count) / seconds;
}

void measure(const std::filesystem::path& folder, int sales, bool json) {
    constexpr int kSalesPerBlock = 500;
    SalesLedger ledger;
    for (int i = 0; i < sales; i += kSalesPerBlock) {
        ledger.add_block(kSalesPerBlock, 200, 250'000);
    }
    HistoryIndex index(ledger, open_index(folder).value(), folder);
    const double indexing = seconds_of([&] {
        while (index.indexed() < ledger.state().height) {
            SANQUAN_ASSERT(index.follow(std::chrono::milliseconds(100)).has_value());
        }
    });
    bench::print_figure({"sales indexed", sales / indexing, "/s", 0, ""}, json);
    bench::print_figure(
        {"market-day over all sales", report_seconds(ledger, index), "s", 1, "target"}, json);
    bench::print_figure(
        {"CSV of the broker of all sales", csv_rows_per_second(ledger, index, SalesLedger::kBroker),
         "rows/s", 100'000, "target"},
        json);
    bench::print_figure(
        {"CSV of a party to 1 % of the sales",
         csv_rows_per_second(ledger, index, SalesLedger::party(123)), "rows/s", 100'000, "target"},
        json);
}

}  // namespace
}  // namespace sanquan::node

int measure_journal(int argc, char** argv) {
    bool json = false;
    bool small = false;
    std::uint64_t rows = 0;
    sanquan::bench::parse_options(
        argc, argv, "Measures the journal.",
        {{"--json", &json, "One JSON object per line"},
         {"--small", &small, "10,000 sales instead of a million"},
         {"--rows", &rows,
          "Measure submissions and health checks beside two readers of so many rows"}});
    const auto folder =
        std::filesystem::temp_directory_path() / ("bench-journal-" + std::to_string(getpid()));
    if (rows > 0) {
        sanquan::node::measure_beside_readers(folder, rows, json);
    } else {
        sanquan::node::measure(folder, small ? 10'000 : 1'000'000, json);
    }
    std::filesystem::remove_all(folder);
    return 0;
}
