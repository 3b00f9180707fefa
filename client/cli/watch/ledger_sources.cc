// Events from the ledger's tables: alerts, and what waits for the reader.
#include <algorithm>
#include <cstdlib>

#include "client/cli/shell/directory.h"
#include "client/cli/shell/record_json.h"
#include "client/cli/watch/sources.h"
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
    line("party", "party: ", "主体：", [&](const auto& id) { return directory.organisation(id); });
    if (const auto* parties = row.if_contains("parties");
        parties != nullptr && parties->is_array() && !row.contains("party")) {
        for (const auto& party : parties->get_array()) {
            text.append(context.say("\n  party: ", "\n  主体："))
                .append(
                    directory.organisation(party.is_string() ? party.get_string().c_str() : ""));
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

}  // namespace

Result<bool> note_alerts(const Context& context, const json::object& answer, WatchState& state) {
    SANQUAN_TRY_ASSIGN(const auto rows, first_rows(answer));
    const std::string cursor = member_text(answer, "next_cursor");
    if (cursor.empty()) {
        return fail(Code::kBadAnswer, "the alerts came without a cursor");
    }
    context.directory().learn(answer);
    for (const auto& row : rows) {
        state.outbox.push_back(
            row_event(context, "alert", member_text(row.get_object(), "id"), row.get_object()));
    }
    state.alerts_cursor = cursor;
    return std::strtoull(cursor.c_str(), nullptr, 10) <= member_number(answer, "height");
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
            state.outbox.push_back(row_event(context, "waiting", id, row));
        }
    }
    state.waiting = std::move(open);
    state.waiting_height = member_number(answer, "height");
    return {};
}

}  // namespace sanquan::cli
