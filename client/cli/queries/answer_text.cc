#include "client/cli/queries/answer_text.h"

#include <algorithm>
#include <array>
#include <boost/json/array.hpp>
#include <utility>

#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

struct ListColumn {
    std::string_view list;
    std::string_view
        within;  // the member of an item that holds the field; empty for the item itself
    std::string_view field;
    const char* english;
    const char* chinese;
};

constexpr auto kListColumns = std::to_array<ListColumn>({
    {"agreement", "record", "id", "agreement", "协议编号"},
    {"agreement", "record", "mode", "mode", "方式"},
    {"agreement", "record", "proposer", "from", "要约方"},
    {"agreement", "record", "counterparty", "to", "对方"},
    {"agreement", "record", "status", "status", "状态"},
    {"agreement", "record", "ends_ms", "ends", "截止时间"},
    {"applications", "", "title", "dataset", "数据集"},
    {"applications", "", "applicant_name", "applicant", "申请方"},
    {"applications", "", "purpose", "purpose", "用途"},
    {"applications", "", "status", "status", "状态"},
    {"applications", "", "due_ms", "answer by", "答复期限"},
    {"applications", "", "answer_reason", "answer", "答复意见"},
    {"assets", "", "code", "asset", "资产编码"},
    {"assets", "", "title", "title", "名称"},
    {"assets", "", "status", "status", "状态"},
    {"assets", "asset", "level", "level", "级别"},
    {"assets", "asset", "owners", "owners", "所有权人"},
    {"deposits", "", "order", "order", "订单编号"},
    {"deposits", "", "seller", "seller", "卖方"},
    {"deposits", "", "buyer", "buyer", "买方"},
    {"deposits", "", "status", "status", "状态"},
    {"deposits", "", "drawn", "paid", "已付"},
    {"deposits", "", "rest", "left", "余额"},
    {"deposits", "", "term_ends_ms", "term ends", "期满时间"},
    {"holders", "", "holder", "holder", "持有方"},
    {"holders", "", "role", "as", "身份"},
    {"holders", "", "since_ms", "since", "起始时间"},
    {"holders", "", "running", "running", "是否有效"},
    {"holders", "", "blocked_by", "barred by", "不可用原因"},
    {"holders", "", "until_ms", "until", "有效期至"},
    {"holders", "", "ended_ms", "ended", "终止时间"},
    {"holders", "", "end_reason", "reason", "终止原因"},
    {"listings", "", "id", "listing", "挂牌编号"},
    {"listings", "terms", "asset", "asset", "资产"},
    {"listings", "", "seller", "seller", "卖方"},
    {"listings", "terms", "price", "price", "价格"},
    {"listings", "", "status", "status", "状态"},
    {"listings", "terms", "licence_term_ms", "licence", "许可期限"},
    {"listings", "", "acceptance_ms_max", "accept within", "最长验收时间"},
    {"listings", "terms", "valid_until_ms", "offered until", "挂牌截止"},
    {"orders", "", "id", "order", "订单编号"},
    {"orders", "", "asset", "asset", "资产"},
    {"orders", "", "seller", "seller", "卖方"},
    {"orders", "", "buyer", "buyer", "买方"},
    {"orders", "", "price", "price", "价格"},
    {"orders", "", "status", "status", "状态"},
    {"orders", "", "placed_ms", "placed", "下单时间"},
    {"organisations", "", "id", "organisation", "机构编号"},
    {"organisations", "organisation", "name", "name", "名称"},
    {"organisations", "organisation", "kind", "kind", "类型"},
    {"organisations", "organisation", "region", "region", "地区"},
});

std::string list_cell(const Context& context, const ListColumn& column, const json::object& item) {
    if (column.field == "status") {
        return status_text(context, item);
    }
    const json::object& record = column.within.empty() ? item : member_object(item, column.within);
    if (column.field == "owners") {
        json::array owners;
        for (const json::object& share : member_objects(record, "owners")) {
            owners.emplace_back(member_text(share, "organisation"));
        }
        return value_text(context, "owners", owners);
    }
    const json::value* value = record.if_contains(column.field);
    return value == nullptr ? "-" : value_text(context, column.field, *value);
}

json::object* object_at(json::object& object, std::string_view name) {
    json::value* value = object.if_contains(name);
    return value == nullptr ? nullptr : value->if_object();
}

std::string balances_text(const Context& context, const json::object& answer) {
    std::string text =
        value_text(context, "organisation", json::string(member_text(answer, "organisation"))) +
        '\n';
    const json::object& balances = member_object(answer, "balances");
    for (const auto& balance : balances) {
        const json::object money{{"currency", balance.key()}, {"amount", balance.value()}};
        text.append("  ").append(value_text(context, "balance", money)).append("\n");
    }
    return balances.empty() ? text + context.say("  no balance\n", "  无余额\n") : text;
}

}  // namespace

std::string status_text(const Context& context, const json::object& item) {
    std::string status = member_text(item, "effective_status");
    if (status.empty()) {  // an order, or the answer of an older node
        status =
            member_text(item.contains("status") ? item : member_object(item, "asset"), "status");
    }
    const std::string reason = member_text(item, "blocked_by");
    const bool adds_nothing = reason.empty() || reason == text(Code::kSubjectFrozen);
    return word_text(context, status) + (adds_nothing ? "" : " (" + visible(reason) + ")");
}

std::string stops_text(const Context& context, const json::object& item) {
    std::string text;
    for (json::object stop : member_objects(item, "stops")) {
        const std::string name = visible(member_text(stop, "stop"));
        text +=
            paint(context, 'r', word_text(context, member_text(stop, "kind"))) + "  " + name + '\n';
        // Before rules version 4, all parties shared one appeal.
        const bool may_appeal =
            stop.contains("may_appeal")
                ? member_is_true(stop, "may_appeal")
                : stop.contains("by") && !stop.contains("appeal") && !stop.contains("decision");
        stop.stable_erase("may_appeal");
        stop.stable_erase("stop");
        stop.stable_erase("kind");
        text += record_text(context, stop, 2);
        if (may_appeal) {
            text += context.say(
                "  to appeal: sanquan stops appeal {0} --reason REASON --evidence DIGEST\n",
                "  申诉：sanquan stops appeal {0} --reason 理由 --evidence 哈希值\n", name);
        }
    }
    return text;
}

std::string answer_text(const Context& context, json::object answer) {
    if (answer.contains("balances")) {
        return balances_text(context, answer);
    }
    json::object* listing = object_at(answer, "listing");
    json::object& item = listing == nullptr ? answer : *listing;
    if (!item.contains("effective_status")) {
        return record_text(context, answer, 0);
    }
    const std::string reason = visible(member_text(item, "blocked_by"));
    std::string head = field_label(context, "status") + ": " +
                       paint(context, reason.empty() ? 'b' : 'r', status_text(context, item)) +
                       '\n';
    if (item.contains("stops")) {
        head += stops_text(context, item);
    } else if (item.contains("freeze")) {
        head += record_text(context, item.at("freeze"), 2);
    } else if (!reason.empty()) {
        head += context.say("  for the reason, run: sanquan explain {0}\n",
                            "  查看原因：sanquan explain {0}\n", reason);
    }
    if (item.contains("copy")) {
        head += paint(context, 'r', context.say("This asset is a copy.", "本资产是副本。")) + '\n' +
                record_text(context, item.at("copy"), 2);
        item.stable_erase("copy");
    }
    if (json::object* asset = object_at(item, "asset")) {
        asset->stable_erase("status");
    }
    for (const char* told : {"status", "effective_status", "blocked_by", "freeze", "stops"}) {
        item.stable_erase(told);
    }
    return head + record_text(context, answer, 0);
}

std::string list_text(const Context& context, std::string_view name,
                      const std::vector<json::object>& items) {
    if (name == "records" && !items.empty() &&
        member_text(items.front(), "key").starts_with("agreement/")) {
        name = "agreement";
    }
    std::vector<std::vector<std::string>> rows(items.size() + 1);
    for (const ListColumn& column : kListColumns) {
        if (column.list == name) {
            rows.front().emplace_back(context.say(column.english, column.chinese));
            for (std::size_t i = 0; i < items.size(); ++i) {
                rows[i + 1].push_back(list_cell(context, column, items[i]));
            }
        }
    }
    if (!rows.front().empty()) {
        return table(context, rows);
    }
    std::string text;
    for (const json::object& item : items) {
        const bool is_proposal = member_text(item, "key").starts_with("proposal/");
        text.append(is_proposal
                        ? proposal_text(context, api::RecordEntry(api::Part::unchecked(item)), 0)
                        : record_text(context, item, 0))
            .append("\n");
    }
    return text;
}

std::string rights_text(const Context& context, json::object answer) {
    const auto grants = member_objects(answer, "grants");
    // A node names no records to a reader who sees only its own grants.
    const json::value* records = answer.if_contains("proof_keys");
    const bool hides_others = records != nullptr && *records == json::array();
    for (const char* field : {"grants", "proof_key", "proof_keys", "stamp"}) {
        answer.stable_erase(field);
    }
    std::string text = record_text(context, answer, 0);
    std::size_t in_force = 0;
    for (json::object grant : grants) {
        if (const std::string bar = member_text(grant, "blocked_by"); !bar.empty()) {
            grant["state"] = bar;
            grant.stable_erase("blocked_by");
        }
        in_force += member_text(grant, "state") == "OK" ? 1U : 0U;
        json::object terms = member_object(grant, "grant");
        terms.stable_erase("asset");
        grant.stable_erase("grant");
        grant.insert(terms.begin(), terms.end());
        text.append("\n").append(record_text(context, grant, 0));
    }
    if (hides_others) {
        return text +
               context.say(
                   "\nyour grants: {0}; in force: {1}\nThose of others are hidden. The owner of a "
                   "source sees the holders with `sanquan trace`.\n",
                   "\n本方授权：{0}；当前有效：{1}\n其他各方的授权不可见。来源数据的所有权人可用 "
                   "`sanquan trace` 查看持有方。\n",
                   grants.size(), in_force);
    }
    return text + context.say("\ngrants: {0}; in force: {1}\n", "\n授权：{0}；当前有效：{1}\n",
                              grants.size(), in_force);
}

}  // namespace sanquan::cli
