// What the nodes' background checks say of their stored data, for `status` and `doctor`.

#include <boost/json/array.hpp>

#include "client/cli/health/survey.h"
#include "client/lib/transaction_builder.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kPassDaysMax = 30;
constexpr std::uint64_t kPassDayMs = 86'400'000;

Finding damaged_file_finding(const std::string& node, const DamagedFile& damaged) {
    if (damaged.reason.empty()) {
        return {
            true,
            node,
            bilingual("is repairing its damaged file {0}", "正在修复损坏的文件 {0}", damaged.file),
            {"wait for the repair, and check its disk", "请等待修复完成，并检查其磁盘"}};
    }
    return {true,
            node,
            bilingual("cannot repair its damaged file {0}: {1}", "无法修复损坏的文件 {0}：{1}",
                      damaged.file, damaged.reason),
            {"it keeps trying, so connect it to a node with the whole history; or stop it, move "
             "its data directory aside and run "
             "sanquan-node restore --config node.toml --from BACKUP (docs/operating/recover.md, "
             "\"The background check\")",
             "节点会继续尝试，可让其连接保有完整历史的节点；或停止节点，移走数据目录后运行 "
             "sanquan-node restore --config node.toml --from 备份目录（见 "
             "docs/operating/recover.md 的“The background check”一节）"}};
}

}  // namespace

void add_stored_data(const NodeState& state, std::vector<Symptom>& symptoms) {
    for (const DamagedFile& damaged : state.damaged_files) {
        symptoms.push_back(
            {{"damaged", "数据损坏"}, damaged_file_finding(state.address.name, damaged)});
    }
    const std::uint64_t now = client::now_ms().value;
    if (state.last_pass_ms != 0 && state.last_pass_ms < now - kPassDaysMax * kPassDayMs) {
        symptoms.push_back({{"unchecked", "久未检查"},
                            {false,
                             state.address.name,
                             bilingual("has not checked all its stored data for {0} days",
                                       "已有 {0} 天未完成存储数据的全量检查",
                                       (now - state.last_pass_ms) / kPassDayMs),
                             {"raise scrub.megabytes_per_second in its node.toml, and restart it",
                              "请调高其 node.toml 的 scrub.megabytes_per_second 并重启"}}});
    }
}

std::string last_pass_line(const Context& context, const std::vector<NodeState>& states) {
    const NodeState* oldest = nullptr;
    for (const NodeState& state : states) {
        if (state.checks_data && (oldest == nullptr || state.last_pass_ms < oldest->last_pass_ms)) {
            oldest = &state;
        }
    }
    if (oldest == nullptr) {
        return {};
    }
    return oldest->last_pass_ms == 0
               ? context.say("Stored data: the first check has not ended yet\n",
                             "存储数据：首次检查尚未完成\n")
               : context.say("Stored data: checked in full at {0} or later\n",
                             "存储数据：最近一次全量检查不早于 {0}\n",
                             time_text(TimeMs{oldest->last_pass_ms}, context.zone));
}

boost::json::object data_check_json(const NodeState& state) {
    boost::json::array damaged;
    for (const DamagedFile& one : state.damaged_files) {
        damaged.push_back({{"file", one.file}, {"reason", one.reason}});
    }
    return {{"enabled", state.checks_data},
            {"last_pass_ms", std::to_string(state.last_pass_ms)},
            {"damaged", std::move(damaged)}};
}

}  // namespace sanquan::cli
