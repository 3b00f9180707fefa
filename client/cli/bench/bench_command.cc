// `sanquan bench`: load through the public API, each figure beside its ceiling measured in the same
// run.
//
// Two cores share all n nodes (docs/internals/performance.md). Ceiling for signed transactions: L = 2V / n, where V is how many of the
// network's signatures one core of this machine verifies a second. Ceiling for operations in batches: what two cores could execute n
// times over, by the processor time that the nodes report for this very load, and verify.
#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdio>

#include "client/cli/bench/bench_journal.h"
#include "client/cli/bench/bench_load.h"
#include "client/cli/bench/bench_world.h"
#include "client/cli/bench/commands.h"
#include "client/cli/queries/node_status.h"
#include "client/cli/shell/command.h"
#include "client/lib/signing_check.h"
#include "ledger/model/suite.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kLicenceSteps = 4;  // order, deliver, accept, settle
constexpr std::size_t kMarketParties = 2'000;
constexpr std::size_t kMarketSeconds = 60;

struct BenchFlags {
    BenchSizes sizes;
    std::size_t transactions = 10'000;
    std::size_t batches = 300;
    std::size_t light = 200;
    std::size_t light_per_second = 20;
    std::size_t connections = 512;
    std::size_t batch_connections = 24;
    std::size_t rate = 0;     // 0: as many as the network takes
    std::size_t parties = 0;  // 0: the phases decide
    std::size_t seconds = 0;  // 0: each phase sends its number of transactions
    unsigned cores = 2;
    BenchJournal* journal = nullptr;  // while a market or a load with `seconds` is measured
    std::vector<std::string> phases = {"latency", "singles", "batches", "both-signed"};

    [[nodiscard]] bool has(std::string_view phase) const {
        return std::find(phases.begin(), phases.end(), phase) != phases.end();
    }
};

std::string rounded(double value, int digits = 0) {
    char text[64];
    std::snprintf(text, sizeof text, "%.*f", digits, value);
    return text;
}

struct Row {
    const char* english;
    const char* chinese;
    double value;
    double ceiling;        // 0: none
    double processor = 0;  // microseconds of an operation, on all nodes and here; 0: not measured
};

double per_second(const LoadResult& load, std::size_t operations) {
    return static_cast<double>(load.accepted * operations) / load.seconds;
}

// One measured run under load, and what it adds to the answer.
class Report {
  public:
    // `v`: signature checks per second of a core beside busy ones; `alone`: of one that works alone.
    Report(Context& context, const BenchFlags& flags, std::size_t nodes, double v, double alone)
        : context_(context), v_(v), share_(flags.cores / static_cast<double>(nodes)) {
        body_["nodes_verifying"] = nodes;
        body_["signature_verifications_per_second_per_core"] = v;
        body_["signature_verifications_per_second_one_core_alone"] = alone;
        body_["transactions_ceiling"] = v * share_;
        body_["batch_size"] = flags.sizes.batch;
        body_["assets"] = flags.sizes.assets + flags.sizes.signed_groups * flags.sizes.batch;
        rows_.push_back({"signature checks per core and second, all cores at work",
                         "每核每秒验签数（全部核心满载）", v, 0});
        rows_.push_back(
            {"signature checks per second, one core alone", "每秒验签数（仅用单核）", alone, 0});
    }

    // `execution`: processor seconds that one node spends on an operation; 0 where signatures alone make the ceiling.
    void add(const char* name, const char* english, const char* chinese, const LoadResult& load,
             std::size_t operations, double signatures, double execution = 0) {
        const double value = per_second(load, operations);
        const double ceiling =
            share_ / (execution + signatures / v_ / static_cast<double>(operations));
        body_[name] = value;
        body_[std::string(name) + "_ceiling"] = ceiling;
        body_[std::string(name) + "_ratio"] = value / ceiling;
        const double processor =
            load.processor_seconds * 1e6 /
            static_cast<double>(std::max<std::uint64_t>(load.accepted, 1) * operations);
        body_[std::string(name) + "_processor_us"] = processor;
        body_[std::string(name) + "_began_ms"] = load.began.value;
        body_[std::string(name) + "_seconds"] = load.seconds;
        rows_.push_back({english, chinese, value, ceiling, processor});
        failed_ += load.failed;
        count_trades((load.accepted + load.failed) * operations, load.accepted * operations);
        failure_ = load.failed > 0 ? load.failure : failure_;
    }

    // A figure that has no limit to compare it with.
    void add_plain(const char* name, const char* english, const char* chinese,
                   std::uint64_t value) {
        body_[name] = value;
        rows_.push_back({english, chinese, static_cast<double>(value), 0});
    }

    // `floor`: what the disk alone takes, in milliseconds; 0: not known.
    void add_latency(const std::string& name, const char* english, const char* chinese,
                     const std::vector<double>& values, double floor) {
        count_trades(values.size(), values.size());
        const double half = percentile(values, 0.50);
        const double slow = percentile(values, 0.99);
        body_[name + "_p50"] = half;
        body_[name + "_p99"] = slow;
        body_[name + "_floor"] = floor;
        latencies_.push_back(
            {context_.say(english, chinese), rounded(half, 1) + " / " + rounded(slow, 1),
             floor > 0 ? context_.say("{0} (two syncs of this disk)", "{0}（本机磁盘两次同步）",
                                      rounded(floor, 2))
                       : "",
             floor > 0 ? rounded(half / floor, 1) + " / " + rounded(slow / floor, 1) : "", ""});
    }

    void show() {
        body_["transactions_failed"] = failed_;
        body_["trades_submitted"] = submitted_;
        body_["trades_settled"] = settled_;
        std::vector<std::vector<std::string>> lines = {
            {context_.say("figure", "指标"), context_.say("value", "数值"),
             context_.say("limit (same run)", "极限（同次测量）"), context_.say("ratio", "比值"),
             context_.say("processor µs each, all processes", "每笔耗用处理器微秒数（全部进程）")}};
        for (const Row& row : rows_) {
            lines.push_back({context_.say(row.english, row.chinese), rounded(row.value),
                             row.ceiling > 0 ? rounded(row.ceiling) : "",
                             row.ceiling > 0 ? rounded(row.value / row.ceiling, 3) : "",
                             row.processor > 0 ? rounded(row.processor) : ""});
        }
        lines.insert(lines.end(), latencies_.begin(), latencies_.end());
        std::string text = table(context_, lines);
        if (failed_ > 0) {
            text += context_.say("{0} failed: {1}\n", "{0} 失败：{1}\n", failed_, failure_);
            context_.exit = ExitCode::kFailed;
        }
        cli::show(context_, body_, text);
    }

  private:
    void count_trades(std::uint64_t submitted, std::uint64_t settled) {
        submitted_ += submitted;
        settled_ += settled;
    }

    Context& context_;
    std::uint64_t submitted_ = 0;  // sales, one by one and in batches
    std::uint64_t settled_ = 0;
    double v_;
    double share_;  // of a core, for each node
    json::object body_;
    std::vector<Row> rows_;
    std::vector<std::vector<std::string>> latencies_;
    std::uint64_t failed_ = 0;
    std::string failure_;
};

// A load, and the processor seconds that one node spent on each of its operations.
struct MeasuredLoad {
    LoadResult load;
    double execution = 0;
};

Result<MeasuredLoad> run_batches(Context& context, const MakeTransaction& make,
                                 const LoadShape& shape) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(const auto all_nodes, context.all_nodes());
    SANQUAN_TRY_ASSIGN(const auto before, execution_work(all_nodes));
    SANQUAN_TRY_ASSIGN(auto load, run_load(nodes, all_nodes, make, shape));
    SANQUAN_TRY_ASSIGN(const auto after, execution_work(all_nodes));
    return MeasuredLoad{std::move(load), (after.processor_seconds - before.processor_seconds) /
                                             (after.operations - before.operations)};
}

// With --seconds, a load lasts that long and ends only when all nodes have indexed it.
LoadShape timed(LoadShape shape, const BenchFlags& flags) {
    shape.seconds = flags.seconds;
    if (flags.seconds > 0) {
        shape.finish = [&flags] { return flags.journal->wait_for_indexes(); };
    }
    return shape;
}

Status measure_market(Context& context, const BenchFlags& flags, BenchWorld& world,
                      Progress& progress, Report& report) {
    SANQUAN_TRY_ASSIGN(auto all_nodes, context.all_nodes());
    const std::size_t seconds = flags.seconds > 0 ? flags.seconds : kMarketSeconds;
    progress.update(context.say("a market, for {0} s", "模拟市场，持续 {0} 秒", seconds));
    Stopwatch watch(std::move(all_nodes));
    SANQUAN_TRY(flags.journal->begin_reading());
    SANQUAN_TRY_ASSIGN(const auto trades, world.trade_market(watch, flags.connections, seconds));
    progress.update(context.say("waiting for the journals", "等待流水索引完成"));
    SANQUAN_TRY(flags.journal->wait_for_indexes());
    SANQUAN_TRY_ASSIGN(const auto rows, flags.journal->end_reading());
    LoadResult load;
    load.accepted = trades.licences + trades.sales;
    watch.stop(load);
    // A licence trade has three signatures here, and a sale has two.
    report.add("market_trades_per_second", "whole trades per second in a market, journal included",
               "市场负载下每秒完整交易数（含流水索引）", load, 1,
               3 - (1.0 / BenchWorld::kTradesPerSale));
    report.add_plain("market_licences", "licence trades in that market", "其中许可交易笔数",
                     trades.licences);
    report.add_plain("market_sales", "sales in that market", "其中所有权买卖笔数", trades.sales);
    report.add_plain("market_journal_rows", "rows that the regulator read meanwhile",
                     "监管方同时读取的流水行数", rows);
    return {};
}

Status add_wait_for_indexes(const BenchJournal& journal,
                            const std::vector<client::NodeAddress>& all_nodes, LoadResult& load) {
    Stopwatch watch(all_nodes);
    watch.start();
    SANQUAN_TRY(journal.wait_for_indexes());
    LoadResult wait;
    watch.stop(wait);
    load.seconds += wait.seconds;
    load.processor_seconds += wait.processor_seconds;
    return {};
}

Status measure_load(Context& context, const BenchFlags& flags, BenchWorld& world,
                    Progress& progress, Report& report) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(const auto all_nodes, context.all_nodes());
    const std::size_t batch = flags.sizes.batch;
    if (flags.has("singles")) {
        progress.update(context.say("single sales under mandates", "委托单笔"));
        SANQUAN_TRY_ASSIGN(
            const auto single,
            run_load(
                nodes, all_nodes, [&] { return world.under_mandates(1); },
                timed({flags.transactions, flags.connections, world.single_period(1)}, flags)));
        report.add("transactions_per_second", "single-operation transactions per second",
                   "每秒单操作提交数", single, 1, 1);
    }
    if (flags.has("batches")) {
        progress.update(context.say("batches under mandates", "委托批量"));
        SANQUAN_TRY_ASSIGN(
            const auto batches,
            run_batches(
                context, [&] { return world.under_mandates(batch); },
                timed({flags.batches, flags.batch_connections, world.single_period(batch)},
                      flags)));
        report.add("operations_per_second", "operations per second in batches, under mandates",
                   "每秒批量操作（委托）", batches.load, batch, 1, batches.execution);
    }
    if (flags.has("licences")) {
        progress.update(context.say("licence trades", "许可交易"));
        SANQUAN_TRY_ASSIGN(auto trades, world.trade_licences(all_nodes, flags.connections));
        if (flags.journal != nullptr) {
            SANQUAN_TRY(add_wait_for_indexes(*flags.journal, all_nodes, trades));
        }
        report.add("licence_trades_per_second",
                   "licence trades per second, from order to settlement",
                   "每秒许可交易数（下单至结算）", trades, 1, kLicenceSteps);
    }
    if (flags.has("unbundled")) {
        progress.update(context.say("one request for each sale", "每笔单独请求"));
        const LoadShape shape{.transactions = flags.transactions,
                              .connections = flags.connections,
                              .period = world.single_period(1),
                              .bundled = false};
        SANQUAN_TRY_ASSIGN(
            const auto apart,
            run_load(
                nodes, all_nodes, [&] { return world.under_mandates(1); }, timed(shape, flags)));
        report.add("unbundled_transactions_per_second",
                   "single sales per second, one HTTP request each",
                   "每秒单笔交易数（每笔单独请求）", apart, 1, 1);
    }
    return {};
}

Status measure_both_signed(Context& context, const BenchFlags& flags, BenchWorld& world,
                           Progress& progress, Report& report) {
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(const auto all_nodes, context.all_nodes());
    const std::size_t batch = flags.sizes.batch;
    progress.update(context.say("sales signed by both", "双方签名单笔"));
    SANQUAN_TRY_ASSIGN(
        const auto both,
        run_load(
            nodes, all_nodes, [&] { return world.signed_by_both(1); },
            timed({(flags.transactions + 1) / 2, flags.connections, world.single_period(1)},
                  flags)));
    report.add("both_signed_transactions_per_second",
               "single sales per second, signed by both parties", "每秒双方签名单笔交易", both, 1,
               2);
    progress.update(context.say("batches signed by both", "双方签名批量"));
    const std::size_t groups = std::min(flags.batches / 2 + 1, flags.sizes.signed_groups);
    SANQUAN_TRY_ASSIGN(
        const auto both_batches,
        run_batches(
            context, [&] { return world.signed_by_both(batch); },
            timed({groups, flags.batch_connections, flags.sizes.signed_groups}, flags)));
    report.add("both_signed_operations_per_second",
               "operations per second in batches, signed by both parties",
               "每秒批量操作（双方签名）", both_batches.load, batch, 2, both_batches.execution);
    return {};
}

Status measure_latency(Context& context, const BenchFlags& flags, BenchWorld& world,
                       Report& report) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, context.nodes());
    client::LedgerClient ledger(profile->chain, nodes);
    const auto one = [&] { return world.under_mandates(1); };
    // A vote to notarize and one to finalize are synced one after the other.
    const double floor_ms = 2 * sync_milliseconds(context.profile_dir);
    SANQUAN_TRY_ASSIGN(const auto final_ms, run_light(ledger, one, client::Stage::kFinal,
                                                      flags.light, flags.light_per_second));
    SANQUAN_TRY_ASSIGN(const auto sealed_ms, run_light(ledger, one, client::Stage::kSealed,
                                                       flags.light, flags.light_per_second));
    report.add_latency("finality_ms", "final at light load, p50 / p99, ms",
                       "轻载确定 p50 / p99 毫秒", final_ms, floor_ms);
    report.add_latency("sealed_ms", "sealed at light load, p50 / p99, ms",
                       "轻载最终确认 p50 / p99 毫秒", sealed_ms, floor_ms);
    return {};
}

// So many single sales a second and nothing else: the load beside which something else is measured.
Status hold_rate(Context& context, const BenchFlags& flags, BenchWorld& world) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(
        const auto load,
        run_paced(
            profile->chain, nodes, [&] { return world.under_mandates(1); },
            {flags.transactions, flags.connections, world.single_period(1)}, flags.rate));
    const double held = per_second(load, 1);
    show(context,
         {{"rate_wanted", flags.rate}, {"rate_held", held}, {"transactions_failed", load.failed}},
         context.say("{0} sales a second, wanted {1}\n", "{0} 笔每秒，目标 {1}\n", rounded(held, 1),
                     flags.rate));
    if (load.failed > 0) {
        return fail(Code::kRefusedByLedger, load.failure);
    }
    return {};
}

Status bench(Context& context, BenchFlags flags) {
    SANQUAN_TRY_ASSIGN(const auto all_nodes, context.all_nodes());
    std::size_t verifying = 0;
    for (const auto& state : ask_nodes(all_nodes, std::chrono::milliseconds(3'000))) {
        verifying += state.answered ? 1U : 0U;
    }
    if (verifying == 0) {
        return fail(Code::kUnreachable, "no node is responding");
    }
    Progress progress(context, context.say("Measuring", "测量中"));
    SANQUAN_TRY_ASSIGN(const auto world, BenchWorld::make(context, flags.sizes, progress));
    if (flags.rate > 0) {
        progress.update(context.say("an even rate", "匀速发送"));
        return hold_rate(context, flags, *world);
    }
    progress.update(context.say("waiting for idle nodes", "等待节点空闲"));
    std::unique_ptr<BenchJournal> journal;
    if (flags.has("market") || flags.seconds > 0) {
        SANQUAN_TRY_ASSIGN(journal, BenchJournal::open(context));
        SANQUAN_TRY(journal->wait_for_indexes());
        flags.journal = journal.get();
    } else {
        wait_until_idle(all_nodes);
    }
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    const KeyAlgorithm algorithm = key_algorithm(chain.suite);
    Report report(context, flags, verifying, signature_ceiling(algorithm, flags.cores),
                  signature_ceiling(algorithm, 1));
    if (flags.has("latency")) {
        progress.update(context.say("latency", "时延"));
        SANQUAN_TRY(measure_latency(context, flags, *world, report));
    }
    if (flags.has("market")) {
        SANQUAN_TRY(measure_market(context, flags, *world, progress, report));
    }
    SANQUAN_TRY(measure_load(context, flags, *world, progress, report));
    if (flags.has("both-signed")) {
        SANQUAN_TRY(measure_both_signed(context, flags, *world, progress, report));
    }
    report.show();
    return {};
}

void add_workload_options(Subcommand& command, Context& context, BenchFlags& flags) {
    command
        .add_option(
            "--phases", flags.phases,
            context.say(
                "What to measure, separated by commas (default: the first four). licences: whole "
                "trades of four transactions each; unbundled: singles with one HTTP request each; "
                "market: licence trades and sales by parties who sign for themselves, while a "
                "regulator reads the journal",
                "测量项目，以逗号分隔（默认为前四项）。licences：完整的许可交易，每笔四次提交；unbu"
                "ndled：每笔交易单独发送请求；market：各主体自行签名进行许可交易和买卖，监管方同时"
                "读取流水"))
        ->delimiter(',')
        ->default_str("")
        ->one_of(
            {"latency", "singles", "batches", "both-signed", "licences", "unbundled", "market"});
    command
        .add_option(
            "--parties", flags.parties,
            context.say("Number of parties who trade (default: 2,000 with a market, else 32)",
                        "参与交易的主体数（含 market 时默认为 2000，否则为 32）"))
        ->default_str("")
        ->in_range(4, 100'000);
    command
        .add_option(
            "--seconds", flags.seconds,
            context.say("Run the market (default: 60) and each load of sales for this long, and "
                        "stop the clock when all nodes have indexed it",
                        "market（默认 60 秒）及各项买卖负载的持续秒数；全部节点完成索引后停止计时"))
        ->default_str("")
        ->in_range(1, 3'600);
    command.add_options({{"--scatter", &flags.sizes.scattered,
                          "Sell the assets in random order, instead of the order of registration",
                          "按随机顺序而非登记顺序买卖资产"}});
}

}  // namespace

void add_bench_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<BenchFlags>();
    auto* command =
        app.add_command("bench",
                        "Benchmark a demo network through its public API by registering assets and "
                        "trading their ownership",
                        "经公开接口测量网络：先登记资产，再买卖其所有权（须为 demo 类网络）",
                        "sanquan bench\n"
                        "  sanquan bench --transactions 2000 --batches 50 --json\n"
                        "  sanquan bench --phases licences\n"
                        "  sanquan bench --phases market --parties 2000 --seconds 60");
    add_workload_options(*command, context, *flags);
    command->add_options({
        {"--transactions", &flags->transactions, "Single-operation transactions", "单操作提交数",
         from_to(1, 10'000'000)},
        {"--batches", &flags->batches, "Batch transactions", "批量提交数", from_to(1, 1'000'000)},
        {"--batch-size", &flags->sizes.batch, "Operations per batch", "每批操作数",
         from_to(2, 200)},
        {"--assets", &flags->sizes.assets, "Number of assets to trade back and forth",
         "往返买卖的资产数", from_to(256, 1'000'000)},
        {"--light", &flags->light, "Transactions for the latency figures", "用于测量时延的提交数",
         from_to(1, 100'000)},
        {"--light-rate", &flags->light_per_second, "Send rate for the latency test, per second",
         "测量时延时的每秒发送数", from_to(1, 1'000)},
        {"--connections", &flags->connections, "Concurrent transactions", "并发提交数",
         from_to(1, 4'096)},
        {"--batch-connections", &flags->batch_connections, "Concurrent batches", "并发批数",
         from_to(1, 256)},
        {"--rate", &flags->rate,
         "Only send single sales, at this rate per second, without waiting for responses",
         "仅按此速率每秒发送单笔交易，不等待此前交易的答复", not_with("--phases"),
         from_to(1, 100'000)},
        {"--cores", &flags->cores, "Cores that all nodes share", "全部节点共用的核数",
         from_to(1, 1'024)},
    });
    on_call(command, context, [&context, flags] {
        const client::SigningCheck unchecked(nullptr);  // its texts are its own
        flags->sizes.signed_groups =
            flags->has("both-signed") ? std::min<std::size_t>(flags->batches / 2 + 1, 128) : 0;
        flags->sizes.licences =
            flags->has("licences") ? (flags->transactions + kLicenceSteps - 1) / kLicenceSteps : 0;
        flags->sizes.market = flags->has("market");
        if (flags->parties > 0 || flags->sizes.market) {
            flags->sizes.pairs = ((flags->parties > 0 ? flags->parties : kMarketParties) + 1) / 2;
        }
        return bench(context, *flags);
    });
}

}  // namespace sanquan::cli
