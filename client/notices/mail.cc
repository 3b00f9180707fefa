#include "client/notices/mail.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <ctime>
#include <sstream>

#include "client/support/base64.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/crypto/random.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan::notices {
namespace {

constexpr std::size_t kMailAddressBytesMax = 254;
constexpr std::size_t kMailLoginBytesMax = 4'096;
// In base64, these keep a line within 76 characters (RFC 2047, section 2; RFC 2045, section 6.8).
constexpr std::size_t kSubjectWordBytes = 39;
constexpr std::size_t kBodyLineBytes = 57;

bool is_dotted_name(std::string_view name, std::string_view signs) {
    const auto is_allowed = [&](unsigned char letter) {
        return (letter < 0x80 && std::isalnum(letter) != 0) ||
               signs.find(static_cast<char>(letter)) != std::string_view::npos;
    };
    return !name.empty() && name.front() != '.' && name.front() != '-' && name.back() != '.' &&
           name.find("..") == std::string_view::npos && std::ranges::all_of(name, is_allowed);
}

std::string encoded_subject(std::string_view rest) {
    std::string words;
    for (std::string_view word; !(word = leading_characters(rest, kSubjectWordBytes)).empty();
         rest.remove_prefix(word.size())) {
        words += fmt::format(" =?UTF-8?B?{}?=\r\n", to_base64(word));
    }
    return words;
}

std::string encoded_mail_body(const std::string& body) {
    std::string plain;
    std::istringstream lines(body);
    for (std::string line; std::getline(lines, line);) {
        plain.append(line).append("\r\n");
    }
    std::string encoded;
    for (std::size_t at = 0; at < plain.size(); at += kBodyLineBytes) {
        encoded.append(to_base64(ByteView(plain).substr(at, kBodyLineBytes))).append("\r\n");
    }
    return encoded;
}

std::string mail_date() {
    const std::time_t now = std::time(nullptr);
    std::tm parts{};
    std::array<char, 64> text{};
    return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S +0000",
                                       ::gmtime_r(&now, &parts))};
}

Status load_mail_login(const Language& language, const std::filesystem::path& file,
                       SmtpServer& server) {
    SANQUAN_TRY_ASSIGN(Bytes text, read_whole_file(file, kMailLoginBytesMax));
    std::erase(text, '\r');
    std::istringstream lines{std::string(without_byte_order_mark(text))};
    std::getline(lines, server.user);
    std::getline(lines, server.password);
    if (server.user.empty() || server.password.empty()) {
        return fail(Code::kBadRequest,
                    language.say("{0} needs two lines: the user's name and the password",
                                 "{0} 须有两行：用户名和密码（或授权码）", file.string()));
    }
    return {};
}

}  // namespace

Status check_mail_address(const Language& language, std::string_view address) {
    const auto at = address.find('@');
    if (at != std::string_view::npos && address.size() <= kMailAddressBytesMax &&
        is_dotted_name(address.substr(0, at), ".-_+'") &&
        is_dotted_name(address.substr(at + 1), ".-") &&
        address.find('.', at) != std::string_view::npos) {
        return {};
    }
    return fail(Code::kBadRequest,
                language.say("'{0}' is not an e-mail address; write one such as name@example.com",
                             "“{0}”不是有效的邮箱地址，请按 name@example.com 的格式填写",
                             visible(leading_characters(address, kMailAddressBytesMax))));
}

Result<Mailer> open_mailer(const Language& language, const MailSettings& settings) {
    if (!is_smtp_url(settings.server)) {
        return fail(
            Code::kBadRequest,
            language.say(
                "write the mail server as smtps://HOST:465 or smtp://HOST:587, without a login",
                "邮件服务器请写成 smtps://主机:465 或 smtp://主机:587，不含用户名和密码"));
    }
    SANQUAN_TRY(check_mail_address(language, settings.from));
    Mailer mailer{{.url = settings.server, .ca_file = settings.ca_file}, settings.from};
    if (!settings.login_file.empty()) {
        SANQUAN_TRY(load_mail_login(language, settings.login_file, mailer.server));
    }
    return mailer;
}

std::string Mailer::compose(const MailRecipients& to, const Notice& notice) const {
    std::string head = fmt::format("Date: {}\r\nMessage-ID: <{}{}>\r\nFrom: {}\r\nTo:", mail_date(),
                                   to_hex(random_bytes(16)), from.substr(from.find('@')), from);
    for (const std::string& address : to.addresses) {
        head += fmt::format(" {}{}\r\n", address, &address == &to.addresses.back() ? "" : ",");
    }
    if (!to.stop_link.empty()) {
        head += fmt::format("List-Unsubscribe: <{}>\r\n", to.stop_link);
    }
    return fmt::format(
        "{}Subject:{}Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
        "Content-Type: text/plain; charset=UTF-8\r\nContent-Transfer-Encoding: base64\r\n\r\n{}",
        head, encoded_subject(notice.subject), encoded_mail_body(notice.body));
}

Status Mailer::send(const MailRecipients& to, const Notice& notice, const std::stop_token& stop,
                    SmtpReplies* replies) const {
    return send_by_smtp(server, from, to.addresses, compose(to, notice), stop, replies);
}

Status Mailer::send_events(const MailRecipients& to, const NoticeStyle& style, WatchEvents events,
                           const std::stop_token& stop, SmtpReplies* replies) const {
    const auto send_with_link = [&](Notice notice) {
        if (!to.stop_link.empty()) {
            notice.body +=
                style.say("\n\nTo get no more of these mails, open this link:\n{0}",
                          "\n\n如不再需要此类邮件，请打开以下链接退订：\n{0}", to.stop_link);
        }
        return send(to, notice, stop, replies);
    };
    const Status sent = send_with_link(make_notice(style, events));
    return sent || sent.error().code != Code::kBadText
               ? sent
               : send_with_link(make_bare_notice(style, events));
}

}  // namespace sanquan::notices
