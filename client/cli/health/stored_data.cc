// What the nodes' background checks say of their stored data, for `status` and `doctor`.

#include <boost/json/array.hpp>

#include "client/cli/health/block_holders.h"
#include "client/cli/health/survey.h"
#include "client/lib/transaction_builder.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

constexpr std::uint64_t kPassDaysMax = 30;
constexpr std::uint64_t kPassDayMs = 86'400'000;

Finding damaged_file_finding(const std::string& node, const DamagedFile& damaged,
                             bool is_held_elsewhere) {
    if (damaged.reason.empty()) {
        return {
            true, node,
            bilingual("is repairing its damaged file {0}", "正在修复损坏的文件 {0}", damaged.file),
            is_held_elsewhere ? Bilingual{"wait for the repair, and check its disk",
                                          "请等待修复完成，并检查其磁盘"}
                              : then({"check its disk. If the repair does not end,",
                                      "请检查其磁盘。若修复迟迟未完成，"},
                                     repair_advice(is_held_elsewhere))};
    }
    return {true, node,
            bilingual("cannot repair its damaged file {0}: {1}", "无法修复损坏的文件 {0}：{1}",
                      damaged.file, damaged.reason),
            repair_advice(is_held_elsewhere)};
}

Finding storage_fault_finding(const std::string& node, const std::string& store,
                              bool is_held_elsewhere) {
    const Bilingual look{
        "look for storage_fault in its log, and see docs/operate/recover.md, \"The node reports "
        "a storage fault\"",
        "请在其日志中查找 storage_fault，并参阅 docs/operate/recover.md 的“The node reports a "
        "storage fault”一节"};
    const bool mends_itself = store.starts_with("index");
    return {!mends_itself, node,
            bilingual("has met damage or disk errors in its store {0}",
                      "存储 {0} 出现数据损坏或磁盘错误", store),
            store == "blocks" || store == "state" ? then(look, repair_advice(is_held_elsewhere))
                                                  : look};
}

}  // namespace

void add_stored_data(const NodeState& state, const std::vector<NodeState>& states,
                     std::vector<Symptom>& symptoms) {
    const bool is_held = is_history_held(states, state.whole_from);
    const Bilingual word{"damaged", "数据损坏"};
    for (const DamagedFile& damaged : state.damaged_files) {
        symptoms.push_back({word, damaged_file_finding(state.address.name, damaged, is_held)});
    }
    for (const std::string& store : state.damaged_stores) {
        symptoms.push_back({word, storage_fault_finding(state.address.name, store, is_held)});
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
