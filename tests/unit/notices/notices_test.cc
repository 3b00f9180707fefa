// Goal: people are told and reminded once, and messages keep their limits.
// Method: made-up tasks at chosen times.
#include <algorithm>

#include "client/notices/chat_robot.h"
#include "client/notices/mail.h"
#include "client/notices/reminders.h"
#include "client/notices/sources.h"
#include "ledger/base/text.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"

namespace sanquan::notices {
namespace {

constexpr std::uint64_t kNoticeHourMs = 3'600'000;

boost::json::value task_event(const char* type, const char* kind, const std::string& text) {
    return {{"type", type},
            {"text", text + "\n  next: sanquan x"},
            {"data", {{"kind", kind}, {"subject", "O-1"}, {"command", "sanquan x"}}}};
}

std::vector<std::uint64_t> reminder_hours(const char* kind, std::uint64_t deadline,
                                          std::uint64_t step = 1) {
    const std::vector rows{api::fake<api::FeedRow>(
        {{"id", "a.b"}, {"kind", kind}, {"deadline", std::to_string(deadline * kNoticeHourMs)}})};
    boost::json::object schedule;
    std::vector<std::uint64_t> hours;
    for (std::uint64_t hour = 0; hour < 400; hour += step) {
        if (!take_due_reminders(rows, TimeMs{hour * kNoticeHourMs}, schedule).empty()) {
            hours.push_back(hour);
        }
    }
    CHECK(schedule.empty());
    return hours;
}

TEST_CASE("a reminder comes once, three days ahead or at half time", "[notices]") {
    using Hours = std::vector<std::uint64_t>;
    CHECK(reminder_hours("accept", 168) == Hours{96});
    CHECK(reminder_hours("check-copy", 48) == Hours{24});
    CHECK(reminder_hours("accept", 168, 160) == Hours{160});
    CHECK(reminder_hours("accept", 168, 170).empty());
    CHECK(reminder_hours("vote", 168).empty());
    CHECK(reminder_hours("ruling", 0).empty());
}

TEST_CASE("a notice begins with the reminder, however many tasks came before", "[notices]") {
    std::vector<boost::json::value> events(60, task_event("waiting", "vote", "Vote."));
    events.push_back(task_event("reminder", "accept", "Accept {0}."));
    const Notice notice = make_notice({{}, "", "https://x.invalid/#/shop"}, events);
    CHECK(notice.subject.starts_with("[Sanquan] Reminder"));
    CHECK(notice.body.starts_with("Accept {0}.\n  https://x.invalid/#/order/O-1\n\nVote."));
    CHECK(notice.body.ends_with("11 more.\n  https://x.invalid/#/desk"));
    CHECK(make_notice({}, WatchEvents(events).first(1)).body == "Vote.\n  next: sanquan x");
}

TEST_CASE("a chat message fits, and keeps whole characters and its link", "[notices]") {
    const NoticeStyle style{{true}, "茶厂", "https://x.invalid"};
    std::string title;
    for (int repeats = 0; repeats < 2'000; ++repeats) {
        title += "雨<@";
    }
    std::vector<boost::json::value> events(60, task_event("waiting", "vote", "请表决。"));
    events.front() = task_event("waiting", "accept", title);
    const ChatMessage cut = pack_chat_message(ChatService::kWeCom, style, events);
    CHECK(cut.events == 1);
    CHECK(cut.text.size() <= 2'048);
    CHECK(check_utf8(cut.text));
    CHECK(cut.text.find_first_of("<@") == std::string::npos);
    CHECK(cut.text.ends_with("…\n  https://x.invalid/#/order/O-1"));
    const auto rest = WatchEvents(events).subspan(1);
    const ChatMessage packed = pack_chat_message(ChatService::kWeCom, style, rest);
    CHECK(packed.events > 30);
    CHECK(packed.text.size() <= 2'048);
    CHECK(packed.events == static_cast<std::size_t>(std::ranges::count(packed.text, '#')));
    CHECK(pack_chat_message(ChatService::kDingTalk, style, rest).events == kNoticeEventsMax);
}

TEST_CASE("no text adds a header or a recipient to a mail", "[notices]") {
    CHECK(check_mail_address({}, "O'Neil.li+data@mail-1.x.invalid"));
    for (const char* address :
         {"", "a", "a@x", "@x.invalid", "a@x.invalid\r\nBcc: b", "a@x.invalid,b@x.invalid",
          "<a@x.invalid>", "a%b@x.invalid", "a@[127.0.0.1]", "a..b@x.invalid", "李@x.invalid"}) {
        CAPTURE(address);
        CHECK_FALSE(check_mail_address({}, address));
    }
    const Mailer mailer{{}, "a@x.invalid"};
    CHECK(mailer.compose({{"b@x.invalid"}}, {"x\r\nBcc: c", "\r\n.\r\nBcc: c"}).find("Bcc:") ==
          std::string::npos);
    CHECK_FALSE(is_smtp_url("smtp://user:secret@x.invalid"));
    CHECK_FALSE(is_smtp_url("https://x.invalid"));
}

Result<FeedPage> page_with(const char* height, const boost::json::object& row) {
    const boost::json::array tables(1, boost::json::object{{"rows", boost::json::array(1, row)}});
    return read_feed_page(
        api::completed(api::Tables::kShape, {{"height", height}, {"tables", tables}}));
}

TEST_CASE("a task is announced when it appears and when it becomes late", "[notices]") {
    const Session session;
    WatchState state;
    const auto events_after = [&](const char* height, const char* late) {
        note_waiting(session, page_with(height, {{"id", "task"}, {"late", late}}).value(), state);
        return state.outbox.size();
    };
    CHECK(events_after("5", "no") == 1);
    CHECK(events_after("6", "no") == 1);
    CHECK(events_after("7", "yes") == 2);
    CHECK(events_after("6", "no") == 2);
    CHECK_FALSE(read_feed_page(api::completed(api::Tables::kShape, {})));
    CHECK_FALSE(page_with("8", {{"late", "no"}}));
    CHECK_FALSE(page_with("8", {{"id", "task"}, {"deadline", "soon"}}));
}

}  // namespace
}  // namespace sanquan::notices
