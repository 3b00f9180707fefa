// The flags and the output of `sanquan mirror`.
#include <memory>

#include "client/cli/mirror/commands.h"
#include "client/mirror/follower.h"

namespace sanquan::cli {
namespace {

// Prints whole lines, since the output of a service goes to a log.
void show_mirrored(const Context& context, const mirror::Reached& reached) {
    show(context,
         {{"height", std::to_string(reached.height)},
          {"ledger_height", std::to_string(reached.ledger_height)},
          {"rows", std::to_string(reached.rows)},
          {"deals", std::to_string(reached.deals)},
          {"zone", zone_text(reached.zone)}},
         context.say(
             "Mirrored block {0} of {1}; journal rows copied: {2}; deals: {4}; days in zone {3}",
             "已同步至区块 {0}，账本高度 {1}；本次写入流水 {2} 条、交易 {4} 笔；日期所用时区 {3}",
             reached.height, reached.ledger_height, reached.rows, zone_text(reached.zone),
             reached.deals));
}

}  // namespace

void add_mirror_command(Subcommand& app, Context& context) {
    auto* command = app.add_command(
        "mirror", "Copy the journal and the state into PostgreSQL, and follow the ledger",
        "将流水和状态复制到 PostgreSQL，并持续同步",
        "sanquan mirror --as regulator --postgres postgresql:///ledger --once\n"
        "  psql ledger -c 'TABLE sanquan.market_day_totals'");
    const auto flags = std::make_shared<mirror::Settings>();
    command->add_options({
        {"--as", &flags->as, "The reader; a member gets its own rows, and an auditor gets all",
         "读取方；成员同步本机构的数据，审计方同步全部数据", mandatory()},
        {"--postgres", &flags->postgres,
         "URI of the database to query; keep its password in ~/.pgpass",
         "供查询的数据库的 URI；口令请存放在 ~/.pgpass", mandatory()},
        {"--shard", &flags->shards,
         "URI of a further database for journal rows; repeat it, always in the same order",
         "分担流水存储的数据库的 URI；可重复指定，每次顺序须一致"},
        {"--once", &flags->once, "Stop at the ledger's present height", "同步到账本当前高度后退出"},
        {"--rebuild", &flags->rebuild,
         "Empty the mirror and copy the ledger again, as after a restore",
         "清空镜像并重新复制，用于账本从备份恢复之后", only_with("--once")},
    });
    on_call(command, context, [&context, flags] {
        return mirror::follow_ledger(context, *flags, [&](const mirror::Reached& reached) {
            show_mirrored(context, reached);
        });
    });
}

}  // namespace sanquan::cli
