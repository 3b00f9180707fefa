// Delivers events by HTTP POST. docs/reference/watch.md tells receivers how to check the signature.
#include <boost/json/serialize.hpp>
#include <ctime>
#include <memory>

#include "client/notices/chat_robot.h"
#include "client/notices/destination.h"
#include "client/notices/message_codes.h"
#include "client/support/answer.h"
#include "client/support/http/curl.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan::notices {
namespace {

constexpr std::size_t kSecretBytesMin = 16;
constexpr std::size_t kSecretBytesMax = 4'096;

Result<Handover> post_event(const Language& language, Curl& curl, CurlRequest request,
                            const Bytes& secret, const boost::json::object& event) {
    const std::string body = boost::json::serialize(event);
    const std::string timestamp = std::to_string(std::time(nullptr));
    request.body = body;
    request.headers = {
        "Content-Type: application/json", "Sanquan-Event-Id: " + visible(member_text(event, "id")),
        "Sanquan-Timestamp: " + timestamp,
        "Sanquan-Signature: sha256=" + to_hex(keyed_sha256(secret, timestamp + '.' + body))};
    SANQUAN_TRY_ASSIGN(const auto answer, post_to_webhook(curl, request));
    if (answer.status / 100 != 2) {
        return fail(Code::kIo, "the webhook answered HTTP " + std::to_string(answer.status));
    }
    if (answer.robot_code.value_or(0) != 0) {
        return fail(Code::kIo,
                    language.say("the webhook refused the event with error {0} ({1}); for a chat "
                                 "robot, give --format wecom or --format dingtalk",
                                 "回调地址拒收事件，错误码 {0}（{1}）；群机器人请加 --format wecom "
                                 "或 --format dingtalk",
                                 *answer.robot_code, answer.robot_message));
    }
    return Handover{1, answer.text()};
}

Result<Destination> open_chat_robot(const DestinationFlags& flags, const NoticeStyle& style,
                                    const CurlRequest& request, const Bytes& secret) {
    const auto service = flags.format == "wecom" ? ChatService::kWeCom : ChatService::kDingTalk;
    if (service == ChatService::kWeCom && !flags.secret_file.empty()) {
        return fail(Code::kBadRequest,
                    style.say("WeCom checks no signature; leave out --secret-file",
                              "企业微信群机器人不校验签名，请去掉 --secret-file"));
    }
    const auto robot =
        std::make_shared<ChatRobot>(service, request, Bytes(without_byte_order_mark(secret)));
    return Destination([robot, style](WatchEvents events) { return robot->tell(style, events); });
}

}  // namespace

Result<Destination> open_webhook(const DestinationFlags& flags, const NoticeStyle& style) {
    if (!is_web_url(flags.webhook)) {
        return fail(Code::kBadRequest, "--webhook needs an https:// or http:// URL");
    }
    Bytes secret;
    if (!flags.secret_file.empty()) {
        SANQUAN_TRY_ASSIGN(secret, read_whole_file(flags.secret_file, kSecretBytesMax));
        secret.erase(secret.find_last_not_of("\r\n") + 1);
    }
    const CurlRequest request{.url = flags.webhook,
                              .method = CurlRequest::Method::kPost,
                              .is_direct = false,
                              .timeout = std::chrono::seconds(flags.timeout_seconds)};
    if (flags.is_for_people()) {
        return open_chat_robot(flags, style, request, secret);
    }
    if (flags.secret_file.empty()) {
        return fail(Code::kBadRequest, style.say("--webhook requires --secret-file; for a chat "
                                                 "robot, give --format wecom or --format dingtalk",
                                                 "--webhook 须与 --secret-file 同用；群机器人请加 "
                                                 "--format wecom 或 --format dingtalk"));
    }
    if (secret.size() < kSecretBytesMin) {
        return fail(Code::kBadRequest,
                    "the secret needs at least 16 bytes; make one with `openssl rand -hex 32`");
    }
    return Destination(
        [curl = std::make_shared<Curl>(), request, secret, style](WatchEvents events) {
            return post_event(style, *curl, request, secret, events.front().get_object());
        });
}

}  // namespace sanquan::notices
