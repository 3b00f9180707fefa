// Events from the ledger's tables: alerts, what waits for the reader, and its own rows of the journal.
#include <algorithm>
#include <array>
#include <cstdlib>

#include "client/cli/shell/command.h"
#include "client/cli/watch/reminders.h"
#include "client/cli/watch/restored_ledger.h"
#include "client/cli/watch/sources.h"
#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

Result<json::array> first_rows(const json::value& answer) {
    json::error_code error;
    const auto* rows = answer.find_pointer("/tables/0/rows", error);
    if (rows == nullptr || !rows->is_array() ||
        !std::ranges::all_of(rows->get_array(), &json::value::is_object)) {
        return fail(Code::kBadAnswer, "the answer holds no table");
    }
    return rows->get_array();
}

// The row's sentence, and a line for each fact that it has.
std::string row_text(const Context& context, const json::object& row) {
    Directory& directory = context.directory();
    std::string text = visible(member_text(
        row, context.chinese && row.contains("sentence_zh") ? "sentence_zh" : "sentence"));
    if (const std::string about =
            member_text(row, context.chinese && row.contains("about_zh") ? "about_zh" : "about");
        !about.empty()) {
        text.append("\n  ").append(visible(about));
    }
    const auto line = [&](const char* field, const char* english, const char* chinese,
                          const auto& shown) {
        if (const std::string value = member_text(row, field); !value.empty()) {
            text.append("\n  ").append(context.say(english, chinese)).append(shown(value));
        }
    };
    const auto money = [&](const std::string& amount) {
        return directory.money(amount, member_text(row, "currency"));
    };
    const auto moment = [&](const std::string& time) {
        return time_text(TimeMs{std::strtoull(time.c_str(), nullptr, 10)}, context.zone);
    };
    line("time", "time: ", "时间：", moment);
    line("asset", "asset: ", "资产：", [&](const auto& code) { return directory.asset(code); });
    const auto named = [&](const std::string& id) { return directory.organisation(id); };
    line("party", "party: ", "主体：", named);
    line("seller", "seller: ", "卖方：", named);
    line("buyer", "buyer: ", "买方：", named);
    line("price", "price: ", "价格：", money);
    line("reference", "reference: ", "业务编号：", visible);
    if (!row.contains("party")) {
        for (const std::string& party : member_texts(row, "parties")) {
            text += context.say("\n  party: {0}", "\n  主体：{0}", directory.organisation(party));
        }
    }
    line("amount", "amount: ", "金额：", money);
    line("compared", "compared with: ", "对比金额：", money);
    line("threshold", "threshold: ", "阈值：", visible);
    line("deadline", "deadline: ", "截止时间：", moment);
    line("command", "next: ", "下一步：", visible);
    return text;
}

json::object row_event(const Context& context, const std::string& type, const std::string& id,
                       const json::object& row) {
    return {
        {"id", type + '/' + id}, {"type", type}, {"text", row_text(context, row)}, {"data", row}};
}

struct OrderStep {
    std::string_view kind;  // of the journal's row
    const char* english;
    const char* chinese;
};

constexpr auto kOrderSteps = std::to_array<OrderStep>({
    {"order", "was placed", "已下单"},
    {"delivery", "was delivered", "已交付"},
    {"acceptance", "was accepted", "已验收"},
    {"complaint", "has news of a complaint", "有投诉或投诉处理结果"},
    {"settlement", "was settled", "已结算"},
    {"refund", "was refunded", "已退款"},
});

// Empty if the row is not a step of an order.
std::string order_sentence(const Context& context, const json::object& row) {
    const std::string kind = member_text(row, "kind");
    if (kind == "refund" && member_text(row, "operation") == "refund_order") {
        return context.say(
            "The seller gave back {0} of order {1}. The licence runs on.",
            "卖方就订单 {1} 退还 {0}，许可继续有效。",
            context.directory().money(member_text(row, "amount"), member_text(row, "currency")),
            member_text(row, "subject"));
    }
    const auto* step = std::ranges::find(kOrderSteps, kind, &OrderStep::kind);
    return step == kOrderSteps.end()
               ? std::string()
               : context.say("Order {0} {1}.", "订单 {0} {1}。", member_text(row, "subject"),
                             context.say(step->english, step->chinese));
}

// Empty if the row leaves the organisation's balance as it was.
std::string payment_sentence(const Context& context, const json::object& row,
                             const std::string& organisation) {
    for (const auto& movement : member_objects(row, "movements")) {
        if (member_text(movement, "party") != organisation) {
            continue;
        }
        const std::string amount = member_text(movement, "amount");
        const bool is_debit = amount.starts_with('-');
        const std::string money = context.directory().money(amount.substr(is_debit ? 1 : 0),
                                                            member_text(row, "currency"));
        std::string cause =
            member_text(row, context.chinese && row.contains("kind_zh") ? "kind_zh" : "kind");
        if (const std::string subject = member_text(row, "subject"); subject.starts_with("O-")) {
            cause.append(" ").append(subject);
        }
        return is_debit
                   ? context.say("You paid {0} ({1}).", "贵方支出 {0}（{1}）。", money, cause)
                   : context.say("You received {0} ({1}).", "贵方收入 {0}（{1}）。", money, cause);
    }
    return {};
}

// The row with the members that row_text reads.
json::object told_row(const json::object& row, const std::string& sentence) {
    json::object told{{"sentence", sentence}};
    for (const char* field : {"time", "asset", "seller", "buyer", "reference"}) {
        told[field] = member_text(row, field);
    }
    // The amount of a seller's refund is not the price.
    if (!member_text(row, "asset").empty() && member_text(row, "operation") != "refund_order") {
        told["price"] = member_text(row, "amount");
        told["currency"] = member_text(row, "currency");
    }
    return told;
}

}  // namespace

JournalPosition& position_of(JournalFeed feed, WatchState& state) {
    return feed == JournalFeed::kPayments ? state.payments : state.orders;
}

std::string journal_target(JournalFeed feed, const std::string& organisation, WatchState& state) {
    const JournalPosition& position = position_of(feed, state);
    std::string target = "/v1/journal?party=" + client::percent_encode(organisation);
    if (feed == JournalFeed::kOrders) {
        for (const OrderStep& step : kOrderSteps) {
            target.append(&step == kOrderSteps.data() ? "&kind=" : ",").append(step.kind);
        }
    }
    return position.cursor.empty()
               ? target.append("&from=").append(std::to_string(position.height + 1))
               : target.append("&cursor=").append(client::percent_encode(position.cursor));
}

Result<bool> note_journal(const Context& context, JournalFeed feed, const std::string& organisation,
                          const json::object& answer, WatchState& state) {
    SANQUAN_TRY_ASSIGN(const auto rows, first_rows(answer));
    context.directory().learn(answer);
    const std::string type = feed == JournalFeed::kPayments ? "payment" : "order";
    for (const auto& value : rows) {
        const auto& row = value.get_object();
        const std::string sentence = feed == JournalFeed::kPayments
                                         ? payment_sentence(context, row, organisation)
                                         : order_sentence(context, row);
        if (!sentence.empty()) {
            auto event = row_event(context, type, member_text(row, "id"), told_row(row, sentence));
            event["data"] = row;
            queue_event(std::move(event), state);
        }
    }
    JournalPosition& position = position_of(feed, state);
    const bool was_paging = !position.cursor.empty();
    position.cursor = member_text(answer, "next_cursor");
    if (position.cursor.empty()) {
        // A node that lags must not move the position back.
        position.height = std::max(position.height, member_number(answer, "height"));
    }
    // Pages end at the height of the first, so newer blocks may follow the last one.
    return was_paging || !position.cursor.empty();
}

Result<bool> note_alerts(const Context& context, const json::object& answer, WatchState& state) {
    SANQUAN_TRY_ASSIGN(const auto rows, first_rows(answer));
    const std::string cursor = member_text(answer, "next_cursor");
    if (cursor.empty()) {
        return fail(Code::kBadAnswer, "the alerts came without a cursor");
    }
    context.directory().learn(answer);
    for (const auto& row : rows) {
        queue_event(
            row_event(context, "alert", member_text(row.get_object(), "id"), row.get_object()),
            state);
    }
    state.alerts_cursor = cursor;
    return std::strtoull(cursor.c_str(), nullptr, 10) <= member_number(answer, "height");
}

std::string alerts_cursor_after(std::uint64_t height) {
    return std::to_string(height + 1) + ".0.0.0-0";
}

Status note_waiting(const Context& context, const json::object& answer, WatchState& state) {
    SANQUAN_TRY_ASSIGN(const auto rows, first_rows(answer));
    // A node that lags would bring back items that are done.
    if (member_number(answer, "height") < state.waiting_height) {
        return {};
    }
    context.directory().learn(answer);
    json::object open;
    for (const auto& value : rows) {
        const auto& row = value.get_object();
        const std::string id =
            member_text(row, "id").append(member_text(row, "late") == "yes" ? "/late" : "");
        if (open.emplace(id, true).second && !state.waiting.contains(id)) {
            queue_event(row_event(context, "waiting", id, row), state);
        }
    }
    state.waiting = std::move(open);
    state.waiting_height = member_number(answer, "height");
    return {};
}

Status note_reminders(const Context& context, const json::object& answer, TimeMs now,
                      WatchState& state) {
    SANQUAN_TRY_ASSIGN(const auto rows, first_rows(answer));
    if (member_number(answer, "height") < state.waiting_height) {
        return {};
    }
    for (const auto& value : take_due_reminders(rows, now, state.reminders)) {
        const auto& row = value.get_object();
        auto event = row_event(context, "reminder", member_text(row, "id"), row);
        event["text"] =
            context.say("The deadline is near. {0}", "期限将至。{0}", member_text(event, "text"));
        queue_event(std::move(event), state);
    }
    return {};
}

}  // namespace sanquan::cli
