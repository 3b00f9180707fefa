// Posts notices to a group's robot in WeCom or DingTalk. It blocks; one thread uses a robot.
#pragma once

#include <chrono>
#include <cstdint>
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

class ChatRobot {
  public:
    // `secret` is empty unless the robot is DingTalk's and demands a signature.
    ChatRobot(ChatService service, CurlRequest request, Bytes secret);

    // Sends one message, and returns how many events it held. kIo, kBadText.
    Result<std::size_t> tell(const NoticeStyle& style, WatchEvents events);

  private:
    Status post(const Language& language, const std::string& text);

    ChatService service_;
    CurlRequest request_;
    Bytes secret_;
    Curl curl_;
    std::chrono::steady_clock::time_point next_post_;
};

}  // namespace sanquan::notices
