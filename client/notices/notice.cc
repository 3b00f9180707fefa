#include "client/notices/notice.h"

#include <algorithm>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/notices/reminders.h"
#include "client/support/answer.h"

namespace sanquan::notices {
namespace {

// The greater comes first.
enum class Urgency : std::uint8_t { kNews, kTask, kSilenceDecides, kReminder };

Urgency urgency_of(const boost::json::value& event) {
    const std::string type = member_text(event.get_object(), "type");
    if (type != "waiting") {
        return type == "reminder" ? Urgency::kReminder : Urgency::kNews;
    }
    return silence_decides(member_text(event.get_object(), "data.kind")) ? Urgency::kSilenceDecides
                                                                         : Urgency::kTask;
}

std::string notice_subject(const Language& language, WatchEvents events) {
    if (member_text(events.front().get_object(), "type") == "test") {
        return language.say("[Sanquan] Test notice", "【三权 Sanquan】测试通知");
    }
    switch (urgency_of(*std::ranges::max_element(events, {}, urgency_of))) {
        case Urgency::kReminder:
            return language.say("[Sanquan] Reminder: your silence will soon count as acceptance",
                                "【三权 Sanquan】到期提醒：期限将至，逾期视为认可");
        case Urgency::kSilenceDecides:
            return language.say("[Sanquan] Please answer in time: silence counts as acceptance",
                                "【三权 Sanquan】请按期答复，逾期视为认可");
        case Urgency::kTask:
            return language.say("[Sanquan] Something is waiting for you",
                                "【三权 Sanquan】贵方有待办事项");
        case Urgency::kNews:
            break;
    }
    return language.say("[Sanquan] There is news for you", "【三权 Sanquan】贵方有新的通知");
}

std::string page_of_event(const boost::json::object& event) {
    const std::string type = member_text(event, "type");
    if (type == "node-health" || type == "restore") {
        return "network";
    }
    if (type == "alert") {
        return "alert/" + client::percent_encode(member_text(event, "data.id"));
    }
    if (const std::string subject = member_text(event, "data.subject"); subject.starts_with("O-")) {
        return "order/" + client::percent_encode(subject);
    }
    return type == "payment" ? "money" : "desk";
}

std::string event_paragraph(const NoticeStyle& style, const boost::json::object& event,
                            std::size_t bytes_max) {
    std::string text = member_text(event, "text");
    // The link replaces the command in the last line, unless the sentence explains an option of that command.
    if (!style.console.empty() && !member_text(event, "data.command").empty() &&
        member_text(event, "data.sentence").find(" --") == std::string::npos) {
        text.resize(std::min(text.rfind('\n'), text.size()));
    }
    if (text.size() > bytes_max) {
        text = std::string(leading_characters(text, bytes_max)).append("…");
    }
    if (!style.console.empty()) {
        text.append("\n  ").append(console_link(style.console, page_of_event(event)));
    }
    return text;
}

}  // namespace

std::string console_link(const std::string& console, const std::string& page) {
    const std::string site = console.substr(0, console.find('#'));
    return site + (site.ends_with('/') ? "#/" : "/#/") + page;
}

Notice make_notice(const NoticeStyle& style, WatchEvents events, std::size_t event_bytes_max) {
    std::vector<boost::json::value> listed(events.begin(), events.end());
    std::ranges::stable_sort(listed, std::ranges::greater(), urgency_of);
    listed.resize(std::min(listed.size(), kNoticeEventsMax));
    std::string body =
        style.reader.empty() ? "" : style.say("This notice is for {0}.", "致 {0}：", style.reader);
    for (const auto& event : listed) {
        body.append(body.empty() ? "" : "\n\n");
        body.append(event_paragraph(style, event.get_object(), event_bytes_max));
    }
    if (events.size() > listed.size()) {
        body += style.say("\n\nYour inbox has {0} more.\n  {1}",
                          "\n\n另有 {0} 项，请到工作台查看。\n  {1}", events.size() - listed.size(),
                          console_link(style.console, "desk"));
    }
    return {notice_subject(style, events), body};
}

Notice make_bare_notice(const NoticeStyle& style, WatchEvents events) {
    return {notice_subject(style, events),
            style.say("A content filter refused the details. Please read them in the console.",
                      "通知详情被内容过滤拦截，请登录控制台查看。")};
}

std::string_view leading_characters(std::string_view text, std::size_t bytes_max) {
    std::size_t end = bytes_max;
    while (end > 0 && end < text.size() &&
           (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
        --end;
    }
    return text.substr(0, end);
}

}  // namespace sanquan::notices
