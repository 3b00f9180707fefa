#include "client/support/http/smtp.h"

#include <curl/curl.h>

#include <memory>

#include "client/support/http/system_authorities.h"

namespace sanquan::inline support {
namespace {

struct SmtpExchange {
    std::string_view unsent;
    std::stop_token stop;
    std::string refusal = {};  // only the reply's number, because its text may name the recipient
};

std::size_t give_mail_bytes(char* buffer, std::size_t size, std::size_t count, void* exchange) {
    std::string_view& unsent = static_cast<SmtpExchange*>(exchange)->unsent;
    const std::size_t given = unsent.copy(buffer, size * count);
    unsent.remove_prefix(given);
    return given;
}

std::size_t note_smtp_reply(char* buffer, std::size_t size, std::size_t count, void* exchange) {
    const std::string_view line(buffer, size * count);
    if (line.find_first_not_of("0123456789") == 3 && line.front() >= '4') {
        static_cast<SmtpExchange*>(exchange)->refusal = line.substr(0, 3);
    }
    return line.size();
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

}  // namespace

bool is_smtp_url(const std::string& url) {
    return (url.starts_with("smtp://") || url.starts_with("smtps://")) && !smtp_host(url).empty();
}

Status send_by_smtp(const SmtpServer& server, const std::string& sender,
                    const std::vector<std::string>& recipients, std::string_view message,
                    const std::stop_token& stop) {
    // The handle says QUIT when it goes, so what its callbacks use must outlive it.
    SmtpExchange exchange{message, stop};
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> list(nullptr, &curl_slist_free_all);
    for (const std::string& recipient : recipients) {
        list.reset(curl_slist_append(list.release(), recipient.c_str()));
    }
    const std::unique_ptr<CURL, void (*)(CURL*)> easy(curl_easy_init(), &curl_easy_cleanup);
    CURLcode outcome = easy ? CURLE_OK : CURLE_FAILED_INIT;
    const auto set = [&](CURLoption option, auto value) {
        outcome = outcome == CURLE_OK ? curl_easy_setopt(easy.get(), option, value) : outcome;
    };
    set(CURLOPT_URL, server.url.c_str());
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
    }
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_TIMEOUT, static_cast<long>(server.timeout.count()));
    set(CURLOPT_SERVER_RESPONSE_TIMEOUT, static_cast<long>(server.timeout.count()));
    set(CURLOPT_MAIL_FROM, sender.c_str());
    set(CURLOPT_MAIL_RCPT, list.get());
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_READFUNCTION, &give_mail_bytes);
    set(CURLOPT_READDATA, &exchange);
    set(CURLOPT_HEADERFUNCTION, &note_smtp_reply);
    set(CURLOPT_HEADERDATA, &exchange);
    set(CURLOPT_XFERINFOFUNCTION, &must_smtp_stop);
    set(CURLOPT_XFERINFODATA, &exchange);
    set(CURLOPT_NOPROGRESS, 0L);
    outcome = outcome == CURLE_OK ? curl_easy_perform(easy.get()) : outcome;
    if (outcome == CURLE_OK) {
        return {};
    }
    std::string why = std::string("SMTP: ").append(curl_easy_strerror(outcome));
    if (!exchange.refusal.empty()) {
        why.append("; the server answered ").append(exchange.refusal);
    }
    const bool is_content_refused = exchange.unsent.empty() && exchange.refusal.starts_with('5');
    return fail(is_content_refused ? Code::kBadText : Code::kUnreachable, why);
}

}  // namespace sanquan::inline support
