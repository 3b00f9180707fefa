// Events from the ledger's tables: alerts, what waits for the reader, and its own rows of the journal.
#include <algorithm>
#include <array>
#include <cstdlib>

#include "client/api/requests.h"
#include "client/notices/reminders.h"
#include "client/notices/restored_ledger.h"
#include "client/notices/sources.h"
#include "client/support/directory.h"
#include "client/support/session.h"
#include "client/support/visible.h"
#include "ledger/display/time_text.h"

namespace sanquan::notices {
namespace {

namespace json = boost::json;

// A sentence, and below it a line for each fact that is not empty.
struct EventText {
    const Session& session;
    std::string text;

    void add(const char* english, const char* chinese, const std::string& value) {
        if (!value.empty()) {
            text.append("\n  ").append(session.say(english, chinese)).append(value);
        }
    }

    void add_party(const char* english, const char* chinese, const std::string& id) {
        add(english, chinese, id.empty() ? "" : session.directory().organisation(id));
    }

    void add_money(const char* english, const char* chinese, const std::string& amount,
                   const std::string& currency) {
        add(english, chinese, amount.empty() ? "" : session.directory().money(amount, currency));
    }

    void add_trade(const api::FeedRow& row, const std::string& price) {
        add("time: ", "时间：", row.has_time() ? time_text(TimeMs{row.time()}, session.zone) : "");
        add("asset: ", "资产：", row.has_asset() ? session.directory().asset(row.asset()) : "");
        add_party("party: ", "主体：", row.party());
        add_party("seller: ", "卖方：", row.seller());
        add_party("buyer: ", "买方：", row.buyer());
        add_money("price: ", "价格：", price, row.currency());
        add("reference: ", "业务编号：", visible(row.reference()));
    }
};

// Of a task or an alert.
std::string row_text(const Session& session, const api::FeedRow& row) {
    EventText told{session, visible(session.chinese && row.has_sentence_zh() ? row.sentence_zh()
                                                                             : row.sentence())};
    told.add("", "", visible(session.chinese && row.has_about_zh() ? row.about_zh() : row.about()));
    told.add_trade(row, "");
    if (!row.has_party()) {
        for (const std::string& party : row.parties()) {
            told.add_party("party: ", "主体：", party);
        }
    }
    told.add_money("amount: ", "金额：", row.amount(), row.currency());
    told.add_money("compared with: ", "对比金额：", row.compared(), row.currency());
    told.add("threshold: ", "阈值：", visible(row.threshold()));
    told.add("deadline: ", "截止时间：",
             row.has_deadline() ? time_text(TimeMs{row.deadline()}, session.zone) : "");
    told.add("next: ", "下一步：", visible(row.command()));
    return told.text;
}

json::object row_event(const std::string& type, const std::string& id, const std::string& text,
                       const api::FeedRow& row) {
    return {{"id", type + '/' + id}, {"type", type}, {"text", text}, {"data", row.json()}};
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
std::string order_sentence(const Session& session, const api::FeedRow& row) {
    const std::string kind = row.kind();
    if (kind == "refund" && row.operation() == "refund_order") {
        return session.say("The seller gave back {0} of order {1}. The licence runs on.",
                           "卖方就订单 {1} 退还 {0}，许可继续有效。",
                           session.directory().money(row.amount(), row.currency()), row.subject());
    }
    const auto* step = std::ranges::find(kOrderSteps, kind, &OrderStep::kind);
    return step == kOrderSteps.end()
               ? std::string()
               : session.say("Order {0} {1}.", "订单 {0} {1}。", row.subject(),
                             session.say(step->english, step->chinese));
}

// Empty if the row leaves the organisation's balance as it was.
std::string payment_sentence(const Session& session, const api::FeedRow& row,
                             const std::string& organisation) {
    for (const auto& movement : row.movements()) {
        if (movement.party() != organisation) {
            continue;
        }
        const std::string amount = movement.amount();
        const bool is_debit = amount.starts_with('-');
        const std::string money =
            session.directory().money(amount.substr(is_debit ? 1 : 0), row.currency());
        std::string cause = session.chinese && row.has_kind_zh() ? row.kind_zh() : row.kind();
        if (const std::string subject = row.subject(); subject.starts_with("O-")) {
            cause.append(" ").append(subject);
        }
        return is_debit
                   ? session.say("You paid {0} ({1}).", "贵方支出 {0}（{1}）。", money, cause)
                   : session.say("You received {0} ({1}).", "贵方收入 {0}（{1}）。", money, cause);
    }
    return {};
}

}  // namespace

Result<FeedPage> read_feed_page(Result<json::object> answer) {
    SANQUAN_TRY_ASSIGN(const auto whole, api::Tables::read(std::move(answer)));
    if (whole.tables().empty()) {
        return fail(Code::kBadAnswer, "the answer holds no table");
    }
    SANQUAN_TRY_ASSIGN(const auto rows, api::FeedRow::read_rows(whole.tables().front().rows()));
    return FeedPage{whole, {rows.begin(), rows.end()}};
}

JournalPosition& position_of(JournalFeed feed, WatchState& state) {
    return feed == JournalFeed::kPayments ? state.payments : state.orders;
}

std::string journal_target(JournalFeed feed, const std::string& organisation, WatchState& state) {
    const JournalPosition& position = position_of(feed, state);
    std::string kinds;
    if (feed == JournalFeed::kOrders) {
        for (const OrderStep& step : kOrderSteps) {
            kinds.append(kinds.empty() ? "" : ",").append(step.kind);
        }
    }
    auto request = api::GetJournal().party(organisation).kind(kinds);
    return (position.cursor.empty() ? request.from(position.height + 1)
                                    : request.cursor(position.cursor))
        .target();
}

bool note_journal(const Session& session, JournalFeed feed, const std::string& organisation,
                  const FeedPage& page, WatchState& state) {
    const auto& [answer, rows] = page;
    session.directory().learn(answer);
    const std::string type = feed == JournalFeed::kPayments ? "payment" : "order";
    for (const auto& row : rows) {
        const std::string sentence = feed == JournalFeed::kPayments
                                         ? payment_sentence(session, row, organisation)
                                         : order_sentence(session, row);
        if (!sentence.empty()) {
            EventText told{session, visible(sentence)};
            // The amount of a seller's refund is not the price.
            told.add_trade(
                row, row.has_asset() && row.operation() != "refund_order" ? row.amount() : "");
            queue_event(row_event(type, row.id(), told.text, row), state);
        }
    }
    JournalPosition& position = position_of(feed, state);
    const bool was_paging = !position.cursor.empty();
    position.cursor = answer.next_cursor();
    if (position.cursor.empty()) {
        // A node that lags must not move the position back.
        position.height = std::max(position.height, answer.height());
    }
    // Pages end at the height of the first, so newer blocks may follow the last one.
    return was_paging || !position.cursor.empty();
}

Result<bool> note_alerts(const Session& session, const FeedPage& page, WatchState& state) {
    const auto& [answer, rows] = page;
    const std::string cursor = answer.next_cursor();
    if (cursor.empty()) {
        return fail(Code::kBadAnswer, "the alerts came without a cursor");
    }
    session.directory().learn(answer);
    for (const auto& row : rows) {
        queue_event(row_event("alert", row.id(), row_text(session, row), row), state);
    }
    state.alerts_cursor = cursor;
    return std::strtoull(cursor.c_str(), nullptr, 10) <= answer.height();
}

std::string alerts_cursor_after(std::uint64_t height) {
    return std::to_string(height + 1) + ".0.0.0-0";
}

void note_waiting(const Session& session, const FeedPage& page, WatchState& state) {
    const auto& [answer, rows] = page;
    // A node that lags would bring back items that are done.
    if (answer.height() < state.waiting_height) {
        return;
    }
    session.directory().learn(answer);
    json::object open;
    for (const auto& row : rows) {
        const std::string id = row.id().append(row.late() == "yes" ? "/late" : "");
        if (open.emplace(id, true).second && !state.waiting.contains(id)) {
            queue_event(row_event("waiting", id, row_text(session, row), row), state);
        }
    }
    state.waiting = std::move(open);
    state.waiting_height = answer.height();
}

void note_reminders(const Session& session, const FeedPage& page, TimeMs now, WatchState& state) {
    const auto& [answer, rows] = page;
    if (answer.height() < state.waiting_height) {
        return;
    }
    for (const auto& row : take_due_reminders(rows, now, state.reminders)) {
        const std::string text =
            session.say("The deadline is near. {0}", "期限将至。{0}", row_text(session, row));
        queue_event(row_event("reminder", row.id(), text, row), state);
    }
}

}  // namespace sanquan::notices
