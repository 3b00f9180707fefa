#include "client/support/http/smtp.h"

#include <curl/curl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <memory>

#include "client/support/http/system_authorities.h"

namespace sanquan::inline support {
namespace {

constexpr std::size_t kSmtpLineBytesMax = 512;
// libcurl tries only one of the mechanisms that it may use, and would prefer GSSAPI, which takes no password.
constexpr const char* kUsualLogins = "AUTH=PLAIN;AUTH=LOGIN";
constexpr const char* kOtherLogins = "AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM";

struct SmtpExchange {
    std::string_view unsent;
    std::stop_token stop;
    SmtpReplies replies = {};
    std::string recipient = {};  // whom the last command named
    bool has_tried_login = false;
    bool has_quit = false;
};

std::size_t give_mail_bytes(char* buffer, std::size_t size, std::size_t count, void* exchange) {
    std::string_view& unsent = static_cast<SmtpExchange*>(exchange)->unsent;
    const std::size_t given = unsent.copy(buffer, size * count);
    unsent.remove_prefix(given);
    return given;
}

// libcurl tells only through its trace which recipient was refused.
int note_smtp_line(CURL*, curl_infotype type, char* text, std::size_t size, void* noted) {
    constexpr std::string_view kRecipient = "RCPT TO:<";
    SmtpExchange& exchange = *static_cast<SmtpExchange*>(noted);
    std::string_view line(text, std::min(size, kSmtpLineBytesMax));
    line = line.substr(0, line.find_first_of("\r\n"));
    if (type == CURLINFO_HEADER_OUT) {
        exchange.has_quit = line == "QUIT";
        exchange.has_tried_login = exchange.has_tried_login || line.starts_with("AUTH ");
        exchange.recipient = line.starts_with(kRecipient)
                                 ? line.substr(0, line.rfind('>')).substr(kRecipient.size())
                                 : "";
    } else if (type == CURLINFO_HEADER_IN && !exchange.has_quit) {
        exchange.replies.last = line;
        if (!exchange.recipient.empty() && !line.starts_with('2')) {
            exchange.replies.refused.emplace(exchange.recipient, line);
        }
    }
    return 0;
}

int must_smtp_stop(void* exchange, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
    return static_cast<SmtpExchange*>(exchange)->stop.stop_requested() ? 1 : 0;
}

// Empty if the URL is malformed.
std::string smtp_host(const std::string& text) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> url(curl_url(), &curl_url_cleanup);
    char* host = nullptr;
    if (curl_url_set(url.get(), CURLUPART_URL, text.c_str(), CURLU_DISALLOW_USER) == CURLUE_OK) {
        curl_url_get(url.get(), CURLUPART_HOST, &host, 0);
    }
    const std::unique_ptr<char, void (*)(void*)> owned(host, &curl_free);
    return host != nullptr ? host : "";
}

bool is_local_relay(const SmtpServer& server) {
    const std::string host = smtp_host(server.url);
    return server.user.empty() && server.ca_file.empty() &&
           (host == "127.0.0.1" || host == "[::1]" || host == "localhost");
}

// libcurl greets with the URL's path, or else with the machine's short name, which strict servers refuse.
std::string url_with_greeting(std::string url, const std::string& sender) {
    url.erase(url.find_last_not_of('/') + 1);
    if (std::ranges::count(url, '/') > 2) {
        return url;
    }
    std::array<char, 256> own{};
    ::gethostname(own.data(), own.size() - 1);
    std::string name = own.data();
    std::erase_if(
        name, [](unsigned char one) { return std::isalnum(one) == 0 && one != '.' && one != '-'; });
    if (name.find('.') == std::string::npos) {
        name.append(name.empty() ? "" : ".").append(sender, sender.find('@') + 1);
    }
    return url.append("/").append(name);
}

CURLcode talk_smtp(const SmtpServer& server, const std::string& sender,
                   const std::vector<std::string>& recipients, const char* logins,
                   SmtpExchange& exchange) {
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> list(nullptr, &curl_slist_free_all);
    for (const std::string& recipient : recipients) {
        list.reset(curl_slist_append(list.release(), recipient.c_str()));
    }
    const std::unique_ptr<CURL, void (*)(CURL*)> easy(curl_easy_init(), &curl_easy_cleanup);
    CURLcode outcome = easy ? CURLE_OK : CURLE_FAILED_INIT;
    const auto set = [&](CURLoption option, auto value) {
        outcome = outcome == CURLE_OK ? curl_easy_setopt(easy.get(), option, value) : outcome;
    };
    set(CURLOPT_URL, url_with_greeting(server.url, sender).c_str());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_PROXY, "");
    set(CURLOPT_USE_SSL,
        static_cast<long>(is_local_relay(server) ? CURLUSESSL_NONE : CURLUSESSL_ALL));
    set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_2));
    if (!server.ca_file.empty()) {
        set(CURLOPT_CAINFO, server.ca_file.c_str());
        set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
    } else if (const char* authorities = system_authorities_file()) {
        set(CURLOPT_CAINFO, authorities);
    }
    if (!server.user.empty()) {
        set(CURLOPT_USERNAME, server.user.c_str());
        set(CURLOPT_PASSWORD, server.password.c_str());
        set(CURLOPT_LOGIN_OPTIONS, logins);
    }
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_TIMEOUT, static_cast<long>(server.timeout.count()));
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(server.timeout.count()));
    set(CURLOPT_MAIL_FROM, sender.c_str());
    set(CURLOPT_MAIL_RCPT, list.get());
    set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);  // as libcurl spells it before 8.2
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_READFUNCTION, &give_mail_bytes);
    set(CURLOPT_READDATA, &exchange);
    set(CURLOPT_DEBUGFUNCTION, &note_smtp_line);
    set(CURLOPT_DEBUGDATA, &exchange);
    set(CURLOPT_VERBOSE, 1L);
    set(CURLOPT_XFERINFOFUNCTION, &must_smtp_stop);
    set(CURLOPT_XFERINFODATA, &exchange);
    set(CURLOPT_NOPROGRESS, 0L);
    return outcome == CURLE_OK ? curl_easy_perform(easy.get()) : outcome;
}

}  // namespace

bool is_smtp_url(const std::string& url) {
    return (url.starts_with("smtp://") || url.starts_with("smtps://")) && !smtp_host(url).empty();
}

Status send_by_smtp(const SmtpServer& server, const std::string& sender,
                    const std::vector<std::string>& recipients, std::string_view message,
                    const std::stop_token& stop, SmtpReplies* replies) {
    SmtpExchange exchange{message, stop};
    CURLcode outcome = talk_smtp(server, sender, recipients, kUsualLogins, exchange);
    const auto lacks_login = [&] {
        return outcome == CURLE_LOGIN_DENIED && !exchange.has_tried_login;
    };
    if (lacks_login()) {
        exchange = {message, stop};
        outcome = talk_smtp(server, sender, recipients, kOtherLogins, exchange);
    }
    if (replies != nullptr) {
        *replies = exchange.replies;
    }
    if (outcome == CURLE_OK) {
        return {};
    }
    std::string why = std::string("SMTP: ").append(
        lacks_login() ? "the server offers no login by password" : curl_easy_strerror(outcome));
    const std::string number = exchange.replies.last.substr(0, 3);
    if (number >= "400" && number.find_first_not_of("0123456789") == std::string::npos) {
        why.append("; the server answered ").append(number);
    }
    const bool is_content_refused = exchange.unsent.empty() && number.starts_with('5');
    return fail(is_content_refused ? Code::kBadText : Code::kUnreachable, why);
}

}  // namespace sanquan::inline support
