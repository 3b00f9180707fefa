#include "client/notices/chat_robot.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <thread>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/notices/message_codes.h"
#include "client/support/answer.h"
#include "client/support/base64.h"
#include "client/support/time_source.h"
#include "client/support/visible.h"

namespace sanquan::notices {
namespace {

// Both services take 20 messages a minute, and DingTalk silences a faster robot for ten minutes.
constexpr std::chrono::milliseconds kChatMessageGap{3'100};
constexpr std::size_t kWeComTextBytesMax = 2'048;
// DingTalk takes a body of 20,000 bytes, and JSON may double a text.
constexpr std::size_t kDingTalkTextBytesMax = 9'000;
constexpr std::size_t kChatAnswerBytesMax = 4'096;

// SECURITY: even a plain message may hold <a href> and mentions. A seller's title must make neither.
std::string chat_text(const Notice& notice) {
    std::string text = notice.subject + '\n';
    for (const char letter : notice.body) {
        if (letter == '<' || letter == '@') {
            text.append(letter == '<' ? "＜" : "＠");
        } else {
            text.push_back(letter);
        }
    }
    return text;
}

std::string signed_chat_url(const std::string& url, const Bytes& secret) {
    const std::string timestamp = std::to_string(machine_time().wall().value);
    return fmt::format(
        "{}{}timestamp={}&sign={}", url, url.find('?') == std::string::npos ? '?' : '&', timestamp,
        client::percent_encode(to_base64(keyed_sha256(secret, timestamp + '\n' + secret))));
}

const char* chat_advice(const Language& language, std::int64_t code) {
    switch (code) {
        case -1:
        case 45'009:
        case 130'101:
        case 410'100:
            return language.say("the robot is busy or gets too many messages",
                                "机器人繁忙或已被限流");
        case 90'030:
            return language.say(
                "your allowance of DingTalk messages is used up; raise it there, or use e-mail",
                "钉钉消息额度已用完，请在钉钉中扩容，或改用邮件通知");
        case 310'000:
            return language.say(
                "check --secret-file, this machine's clock and the robot's security settings",
                "请检查 --secret-file、本机时钟和机器人的安全设置");
        default:
            return language.say("check --webhook, and that the robot is still in its group",
                                "请检查 --webhook 地址，并确认机器人仍在群中");
    }
}

Status check_chat_answer(const Language& language, const WebhookAnswer& answer) {
    if (answer.status != 200 || !answer.robot_code) {
        return fail(Code::kIo,
                    language.say("the answer (HTTP {0}) is not a robot's; check --webhook",
                                 "收到的应答（HTTP {0}）并非来自群机器人；请检查 --webhook 地址",
                                 answer.status));
    }
    const std::int64_t number = *answer.robot_code;
    if (number == 0) {
        return {};
    }
    const bool is_content_refused = number >= 430'101 && number <= 430'104;
    return fail(is_content_refused ? Code::kBadText : Code::kIo,
                language.say("the robot refused the message with error {0} ({1}); {2}",
                             "机器人拒收消息，错误码 {0}（{1}）；{2}", number, answer.robot_message,
                             chat_advice(language, number)));
}

}  // namespace

std::string WebhookAnswer::text() const {
    constexpr std::size_t kShownBytesMax = 300;
    return fmt::format("HTTP {}{}{}", status, body.empty() ? "" : " ",
                       leading_characters(body, kShownBytesMax));
}

Result<WebhookAnswer> post_to_webhook(Curl& curl, const CurlRequest& request) {
    WebhookAnswer answer;
    const auto keep = [&answer](ByteView piece) {
        answer.body.append(piece.substr(0, kChatAnswerBytesMax - answer.body.size()));
        return Status();
    };
    const auto status = curl.perform(request, {.on_data = keep});
    if (!status) {
        return fail(Code::kIo, "webhook: " + status.error().context);
    }
    answer.status = *status;
    boost::json::error_code error;
    const auto document = boost::json::parse(answer.body, error);
    // Feishu and Lark refuse with HTTP 200 and a `code`, which other receivers also send on success.
    const bool is_feishu = request.url.find("/open-apis/bot/") != std::string::npos;
    if (const auto* code = document.find_pointer(is_feishu ? "/code" : "/errcode", error);
        code != nullptr && code->is_int64()) {
        answer.robot_code = code->get_int64();
        answer.robot_message =
            visible(member_text(document.get_object(), is_feishu ? "msg" : "errmsg"));
    }
    return answer;
}

ChatMessage pack_chat_message(ChatService service, const NoticeStyle& style, WatchEvents events) {
    const std::size_t bytes_max =
        service == ChatService::kWeCom ? kWeComTextBytesMax : kDingTalkTextBytesMax;
    std::size_t count = std::min(events.size(), kNoticeEventsMax);
    for (std::size_t event_bytes = bytes_max;;) {
        const std::string text = chat_text(make_notice(style, events.first(count), event_bytes));
        if (text.size() <= bytes_max || event_bytes == 0) {
            return {std::string(leading_characters(text, bytes_max)), count};
        }
        if (count > 1) {
            --count;
        } else {
            event_bytes = event_bytes * 3 / 4;
        }
    }
}

ChatRobot::ChatRobot(ChatService service, CurlRequest request, Bytes secret)
    : service_(service), request_(std::move(request)), secret_(std::move(secret)) {}

Result<Handover> ChatRobot::tell(const NoticeStyle& style, WatchEvents events) {
    const ChatMessage message = pack_chat_message(service_, style, events);
    auto posted = post(style, message.text);
    if (!posted && posted.error().code == Code::kBadText) {
        posted = post(style, chat_text(make_bare_notice(style, events.first(message.events))));
    }
    SANQUAN_TRY(posted);
    return Handover{message.events, *posted};
}

Result<std::string> ChatRobot::post(const Language& language, const std::string& text) {
    std::this_thread::sleep_until(next_post_);
    const std::string body = boost::json::serialize(
        boost::json::object{{"msgtype", "text"}, {"text", boost::json::object{{"content", text}}}});
    CurlRequest request = request_;
    request.url = secret_.empty() ? request_.url : signed_chat_url(request_.url, secret_);
    request.headers = {"Content-Type: application/json; charset=utf-8"};
    request.body = body;
    const auto answer = post_to_webhook(curl_, request);
    next_post_ = std::chrono::steady_clock::now() + kChatMessageGap;
    SANQUAN_TRY(answer);
    SANQUAN_TRY(check_chat_answer(language, *answer));
    return answer->text();
}

}  // namespace sanquan::notices
