// The gateway, TLS and the index in LevelDB are real. The ledger is a stub that answers at once, so that consensus hides no delay.
#include "tests/bench/journal_readers.h"

#include <algorithm>
#include <array>

#include "node/index/history_index.h"
#include "node/index/index_keys.h"
#include "node/reports/journal/row_bytes.h"
#include "tests/bench/bench_report.h"
#include "tests/support/sales_ledger.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

using Milliseconds = std::chrono::duration<double, std::milli>;

constexpr std::uint64_t kFilledBlockRows = 500;
constexpr std::size_t kProbes = 1'000;
constexpr auto kProbePause = std::chrono::milliseconds(3);

// Deriving ten million rows takes minutes. So the index covers empty blocks, and each then gets the rows of one block of sales.
void fill_index(const FakeLedger& ledger, const std::filesystem::path& folder) {
    SANQUAN_ASSERT(
        HistoryIndex(ledger, open_index(folder).value()).follow(std::chrono::hours(1)).has_value());
    SalesLedger sales;
    sales.add_block(kFilledBlockRows, 200, 250'000);
    std::vector<journal::Row> rows;
    const auto keep = [&](const journal::Row& row) {
        rows.push_back(row);
        return true;
    };
    SANQUAN_ASSERT(HistoryIndex(sales, open_index({}).value()).walk({}, keep).has_value());
    const auto store = open_index(folder).value();
    for (std::uint64_t height = 1; height <= ledger.state().height.value; ++height) {
        for (journal::Row& row : rows) {
            row.place.height = Height{height};
        }
        KvBatch batch;
        batch.put(index_keys::rows(height), journal::encode_rows(rows));
        batch.put(index_keys::size(height), index_keys::with_number({}, height * rows.size()));
        SANQUAN_ASSERT(store->write(batch, /*sync=*/false).has_value());
    }
}

// Starts again at the end. Counts the pages, and waits when the member's tokens are used up.
void page_through(client::LedgerClient client, const std::stop_token& stop,
                  std::atomic<std::uint64_t>& pages) {
    std::string cursor;
    while (!stop.stop_requested()) {
        const auto page = client.get_response("/v1/journal?limit=1" + cursor);
        if (page) {
            ++pages;
            cursor = page->next_cursor.empty() ? "" : "&cursor=" + page->next_cursor;
        } else {
            SANQUAN_ASSERT(page.error().code == Code::kRateLimited);
            std::this_thread::sleep_for(kProbePause);
        }
    }
}

// The sorted times of submissions, and of health checks.
std::array<std::vector<double>, 2> probe(Server& server) {
    auto client = server.client();
    const auto transaction = sample_transaction(server.ledger.chain(), SigningKey::generate());
    std::array<std::vector<double>, 2> times;
    for (std::size_t i = 0; i < 2 * kProbes; ++i) {
        std::this_thread::sleep_for(kProbePause);
        const auto start = std::chrono::steady_clock::now();
        SANQUAN_ASSERT(i % 2 == 0 ? client.submit(transaction, client::Stage::kAdmitted).has_value()
                                  : client.get_response("/healthz").has_value());
        times.at(i % 2).push_back(Milliseconds(std::chrono::steady_clock::now() - start).count());
    }
    for (auto& sorted : times) {
        std::ranges::sort(sorted);
    }
    return times;
}

}  // namespace

void measure_beside_readers(const std::filesystem::path& folder, std::uint64_t rows, bool json) {
    const std::array keys{SigningKey::generate(), SigningKey::generate()};
    Server server({}, {}, folder, [&](FakeLedger& ledger) {
        ledger.keep_journal();
        ledger.grow_to(rows / kFilledBlockRows + 2);
        ledger.add_member("X-READER-1", keys[0]);
        ledger.add_member("X-READER-2", keys[1]);
        fill_index(ledger, folder);
    });
    const auto alone = probe(server);
    std::atomic<std::uint64_t> pages = 0;
    std::vector<std::jthread> readers;
    readers.reserve(keys.size());
    for (const SigningKey& key : keys) {
        readers.emplace_back([&](const std::stop_token& stop) {
            auto client = server.client();
            client.authenticate_with(&key);
            page_through(std::move(client), stop, pages);
        });
    }
    const auto start = std::chrono::steady_clock::now();
    const auto beside = probe(server);
    const double seconds = Milliseconds(std::chrono::steady_clock::now() - start).count() / 1'000;
    bench::print_figure(
        {"pages of both readers", static_cast<double>(pages) / seconds, "/s", 0, ""}, json);
    for (std::size_t kind = 0; kind < alone.size(); ++kind) {
        for (const std::size_t percentile : {50U, 99U}) {
            const std::size_t rank = kProbes * percentile / 100;
            const std::string name = kind == 0 ? "submission" : "health check";
            bench::print_figure({name + " beside two readers, p" + std::to_string(percentile),
                                 beside.at(kind)[rank], "ms", alone.at(kind)[rank], "no readers"},
                                json);
        }
    }
}

}  // namespace sanquan::node
