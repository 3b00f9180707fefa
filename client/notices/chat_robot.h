// Posts notices to a group's robot in WeCom or DingTalk. It blocks; one thread uses a robot.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "client/notices/notice.h"
#include "client/support/http/curl.h"

namespace sanquan::notices {

enum class ChatService : std::uint8_t { kWeCom, kDingTalk };

struct ChatMessage {
    std::string text;
    std::size_t events = 0;
};

// As many of the first events as fit into one message, and at least one.
ChatMessage pack_chat_message(ChatService service, const NoticeStyle& style, WatchEvents events);

struct WebhookAnswer {
    unsigned status = 0;
    std::string body;  // its beginning
    std::optional<std::int64_t>
        robot_code;  // both services refuse with status 200, so only their `errcode` tells
    std::string robot_message;

    [[nodiscard]] std::string text() const;
};

// SECURITY: errors leave out the URL, which often holds a token. kIo.
Result<WebhookAnswer> post_to_webhook(Curl& curl, const CurlRequest& request);

class ChatRobot {
  public:
    // `secret` is empty unless the robot is DingTalk's and demands a signature.
    ChatRobot(ChatService service, CurlRequest request, Bytes secret);

    // Sends one message. kIo, kBadText.
    Result<Handover> tell(const NoticeStyle& style, WatchEvents events);

  private:
    Result<std::string> post(const Language& language, const std::string& text);

    ChatService service_;
    CurlRequest request_;
    Bytes secret_;
    Curl curl_;
    std::chrono::steady_clock::time_point next_post_;
};

}  // namespace sanquan::notices
