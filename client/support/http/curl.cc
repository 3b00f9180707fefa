#include "client/support/http/curl.h"

#include <curl/curl.h>
#include <netdb.h>
#include <sys/socket.h>

#include <array>
#include <utility>

#include "client/lib/web_proxy.h"
#include "client/support/base64.h"
#include "client/support/http/system_authorities.h"
#include "ledger/base/host_name.h"
#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"

namespace sanquan::inline support {
namespace {

constexpr int kCurlPollMs = 200;
constexpr std::size_t kUnreadBytesMax = 32U << 10U;
// A firewall may drop a direct connection in silence, and the proxy must still get its turn.
constexpr std::chrono::milliseconds kDirectGlance{3'000};
constexpr std::chrono::milliseconds kOneWayWait{10'000};

using CurlLines = std::unique_ptr<curl_slist, void (*)(curl_slist*)>;

Result<client::ServerWays> ways_for(const CurlRequest& request) {
    if (request.is_direct && !request.may_tunnel) {
        return client::ServerWays();
    }
    const std::unique_ptr<CURLU, void (*)(CURLU*)> url(curl_url(), &curl_url_cleanup);
    curl_url_set(url.get(), CURLUPART_URL, request.url.c_str(), 0);
    const auto part = [&url](CURLUPart which) {
        char* text = nullptr;
        curl_url_get(url.get(), which, &text, CURLU_DEFAULT_PORT);
        const std::unique_ptr<char, void (*)(void*)> owned(text, &curl_free);
        return std::string(text != nullptr ? text : "");
    };
    const std::string address = part(CURLUPART_HOST) + ':' + part(CURLUPART_PORT);
    const HostAndPort server = split_host_port(address).value_or(HostAndPort());
    // SECURITY: a proxy can read plain HTTP, so it gets that only on request.
    using Proxies = client::ServerWays::Proxies;
    const bool takes_any = request.is_direct && request.url.starts_with("https://");
    auto ways = client::ServerWays::to({std::string(server.host), server.port},
                                       takes_any ? Proxies::kAny : Proxies::kOnlyOurOwn);
    // For other requests, libcurl reads the usual variables itself.
    return request.is_direct || !ways || ways->proxy() != nullptr ? ways : client::ServerWays();
}

CURL* make_easy_handle() {
    static const CURLcode started = curl_global_init(CURL_GLOBAL_DEFAULT);
    return started == CURLE_OK ? curl_easy_init() : nullptr;
}

// SECURITY: it remembers a refused option, so that no request leaves without its pin or through a proxy.
struct CurlOptions {
    CURL* easy;
    bool are_accepted = true;

    void set(CURLoption option, auto value) {
        are_accepted = curl_easy_setopt(easy, option, value) == CURLE_OK && are_accepted;
    }
};

void choose_trust(CurlOptions& options, const CurlRequest& request) {
    const char* const none = nullptr;
    const char* const authorities = system_authorities_file();
    if (authorities != nullptr) {
        options.set(CURLOPT_PROXY_CAINFO, authorities);
    }
    if (request.pinned_key) {
        const std::string pin = "sha256//" + to_base64(*request.pinned_key);
        // libcurl checks the pin before it sends the request.
        options.set(CURLOPT_PINNEDPUBLICKEY, pin.c_str());
        options.set(CURLOPT_SSL_VERIFYPEER, 0L);
        options.set(CURLOPT_SSL_VERIFYHOST, 0L);
        options.set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_3));
    } else if (!request.ca_file.empty()) {
        options.set(CURLOPT_CAINFO, request.ca_file.c_str());
        options.set(CURLOPT_CAPATH, none);
    } else if (authorities != nullptr) {
        options.set(CURLOPT_CAINFO, authorities);
    } else if (request.is_direct && curl_version_info(CURLVERSION_NOW)->capath != nullptr) {
        // Each connection would load the system's whole bundle. From its folder, it loads only the authority that it needs.
        options.set(CURLOPT_CAINFO, none);
    }
}

void describe_request(CurlOptions& options, const CurlRequest& request) {
    options.set(CURLOPT_URL, request.url.c_str());
    options.set(CURLOPT_USERAGENT, "sanquan");
    options.set(CURLOPT_FOLLOWLOCATION, 0L);
    options.set(CURLOPT_NOSIGNAL, 1L);
    options.set(CURLOPT_TIMEOUT_MS, static_cast<long>(request.timeout.count()));
    // Only a wish: libcurl refuses it while the handle still has a buffer.
    curl_easy_setopt(options.easy, CURLOPT_BUFFERSIZE,
                     static_cast<long>(request.receive_buffer_bytes));
    const bool is_put = request.method == CurlRequest::Method::kPut;
    if (is_put || request.method == CurlRequest::Method::kDelete) {
        options.set(CURLOPT_CUSTOMREQUEST, is_put ? "PUT" : "DELETE");
    }
    if (request.streamed_body_bytes > 0) {
        options.set(CURLOPT_POST, 1L);
        options.set(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.streamed_body_bytes));
    } else if (is_put || request.method == CurlRequest::Method::kPost) {
        options.set(CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body.size()));
        // Given a null pointer, libcurl would send standard input.
        options.set(CURLOPT_POSTFIELDS, request.body.empty() ? "" : request.body.data());
    } else if (request.method == CurlRequest::Method::kHead) {
        options.set(CURLOPT_NOBODY, 1L);
    }
    if (request.is_direct) {
        options.set(CURLOPT_PROXY, "");
        options.set(CURLOPT_PATH_AS_IS, 1L);
        // A paused HTTP/2 transfer buffers up to 32 MB.
        options.set(CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
    }
    if (!request.aws_scope.empty()) {
        options.set(CURLOPT_AWS_SIGV4, request.aws_scope.c_str());
        options.set(CURLOPT_USERPWD, std::string(request.aws_credentials).c_str());
    }
}

void choose_tunnel(CurlOptions& options, const client::WebProxy& proxy, CurlLines& headers) {
    const std::string url =
        "http://" + client::host_port(proxy.address.host, std::to_string(proxy.address.port));
    options.set(CURLOPT_PROXY, url.c_str());
    options.set(CURLOPT_NOPROXY, "");
    options.set(CURLOPT_HTTPPROXYTUNNEL, 1L);
    options.set(CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L);
    if (!proxy.authorization.empty()) {
        headers.reset(
            curl_slist_append(nullptr, ("Proxy-Authorization: " + proxy.authorization).c_str()));
        options.set(CURLOPT_PROXYHEADER, headers.get());
    }
}

}  // namespace

struct Curl::State {
    struct Exchange {
        const CurlHooks* hooks = nullptr;  // null after begin()
        std::size_t head_bytes_max = 0;
        std::size_t head_bytes = 0;
        unsigned sendings = 0;
        bool has_barred_address = false;
        bool has_passed_address = false;
        bool has_told_head = false;
        Status verdict = {};  // of the preparation and the hooks
        std::chrono::milliseconds silence_max = {};
        curl_off_t moved_bytes = 0;
        std::chrono::steady_clock::time_point moved = std::chrono::steady_clock::now();
        bool is_silent = false;
        std::string unread = {};
        std::optional<CURLcode> ended = {};
    };

    ~State() { abandon(); }

    void abandon() const {
        if (multi) {
            curl_multi_remove_handle(multi.get(), easy.get());
        }
    }

    // Runs `drive` on one way after the other. Once a request may have left, no other way is tried.
    Status send(const CurlRequest& request, const CurlHooks* hooks,
                const std::function<Status()>& drive) {
        exchange = {};
        SANQUAN_TRY_ASSIGN(client::ServerWays ways, ways_for(request));
        const bool shares_time = ways.has_choice() && request.connect_timeout.count() == 0;
        bool was_hasty = false;
        for (bool is_first = true;; is_first = false) {
            const bool is_glance = shares_time && is_first && ways.proxy() == nullptr;
            const auto share = is_glance ? kDirectGlance : kOneWayWait;
            exchange.verdict = prepare(request, hooks, ways.proxy(),
                                       shares_time ? share : request.connect_timeout);
            SANQUAN_TRY(Status(exchange.verdict));
            const Status driven = drive();
            Status result = exchange.verdict ? driven : exchange.verdict;
            if (result || exchange.sendings > 0) {
                ways.note_success();
                return result;
            }
            was_hasty = was_hasty || (is_glance && exchange.ended == CURLE_OPERATION_TIMEDOUT);
            const bool has_other =
                ways.turn_after(result.error(), status(CURLINFO_HTTP_CONNECTCODE));
            if (!exchange.verdict) {
                return fail(result.error().code, ways.failure().context);
            }
            // The direct way may be only slow, and the proxy meant for other programs.
            if (!has_other && !std::exchange(was_hasty, false)) {
                return tl::unexpected(ways.failure());
            }
        }
    }

    Status prepare(const CurlRequest& request, const CurlHooks* hooks,
                   const client::WebProxy* proxy, std::chrono::milliseconds connect_timeout) {
        abandon();
        exchange = {.hooks = hooks,
                    .head_bytes_max = request.head_bytes_max,
                    .silence_max = request.silence_max};
        if (!easy) {
            return fail(Code::kInternal, "cannot start libcurl");
        }
        if (request.pinned_key &&
            (request.pinned_key->size() != kDigestBytes || !request.url.starts_with("https://"))) {
            return fail(Code::kInternal, "a pin needs 32 bytes and an https:// URL");
        }
        curl_easy_reset(easy.get());
        headers.reset();
        for (const std::string& line : request.headers) {
            headers.reset(curl_slist_append(headers.release(), line.c_str()));
        }
        CurlOptions options{easy.get()};
        describe_request(options, request);
        choose_trust(options, request);
        if (proxy != nullptr) {
            choose_tunnel(options, *proxy, proxy_headers);
        }
        options.set(CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(connect_timeout.count()));
        options.set(CURLOPT_HTTPHEADER, headers.get());
        options.set(CURLOPT_PREREQFUNCTION, &on_sending);
        options.set(CURLOPT_HEADERFUNCTION, &on_header);
        options.set(CURLOPT_WRITEFUNCTION, hooks != nullptr ? &pass_piece : &keep_piece);
        options.set(CURLOPT_READFUNCTION, &fill_piece);
        if (hooks != nullptr && hooks->may_connect) {
            options.set(CURLOPT_OPENSOCKETFUNCTION, &open_judged_socket);
        }
        options.set(CURLOPT_XFERINFOFUNCTION, &on_tick);
        options.set(CURLOPT_NOPROGRESS, hooks != nullptr ? 0L : 1L);
        for (const CURLoption data :
             {CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA, CURLOPT_XFERINFODATA,
              CURLOPT_READDATA, CURLOPT_OPENSOCKETDATA}) {
            options.set(data, this);
        }
        return options.are_accepted
                   ? Status()
                   : fail(Code::kInternal, "this libcurl refuses an option that the request needs");
    }

    static curl_socket_t open_judged_socket(void* self, curlsocktype /*purpose*/,
                                            curl_sockaddr* place) {
        Exchange& running = static_cast<State*>(self)->exchange;
        std::array<char, NI_MAXHOST> host{};
        std::array<char, NI_MAXSERV> port{};
        ::getnameinfo(&place->addr, place->addrlen, host.data(), NI_MAXHOST, port.data(),
                      NI_MAXSERV, NI_NUMERICHOST | NI_NUMERICSERV);
        const auto address = parse_ip_address(host.data());
        if (!address || !running.hooks->may_connect(
                            *address, parse_whole<std::uint16_t>(port.data()).value_or(0))) {
            running.has_barred_address = true;
            return CURL_SOCKET_BAD;
        }
        running.has_passed_address = true;
        return ::socket(place->family, place->socktype | SOCK_CLOEXEC, place->protocol);
    }

    static std::size_t fill_piece(char* data, std::size_t /*one*/, std::size_t size, void* self) {
        Exchange& running = static_cast<State*>(self)->exchange;
        if (running.hooks == nullptr || !running.hooks->fill_body) {
            return 0;
        }
        const auto count = running.hooks->fill_body({data, size});
        if (!count) {
            running.verdict = tl::unexpected(count.error());
        }
        return count ? *count : CURL_READFUNC_ABORT;
    }

    static int on_sending(void* self, char* /*peer*/, char* /*own*/, int /*peer_port*/,
                          int /*own_port*/) {
        ++static_cast<State*>(self)->exchange.sendings;
        return CURL_PREREQFUNC_OK;
    }

    static std::size_t on_header(char* /*line*/, std::size_t /*one*/, std::size_t size,
                                 void* self) {
        Exchange& running = static_cast<State*>(self)->exchange;
        running.head_bytes += size;
        return running.head_bytes <= running.head_bytes_max ? size : CURL_WRITEFUNC_ERROR;
    }

    static std::size_t pass_piece(char* data, std::size_t /*one*/, std::size_t size, void* self) {
        Exchange& running = static_cast<State*>(self)->exchange;
        running.verdict = static_cast<State*>(self)->tell_head();
        if (running.verdict && running.hooks->on_data) {
            running.verdict = running.hooks->on_data(ByteView(data, size));
        }
        return running.verdict ? size : CURL_WRITEFUNC_ERROR;
    }

    static std::size_t keep_piece(char* data, std::size_t /*one*/, std::size_t size, void* self) {
        std::string& unread = static_cast<State*>(self)->exchange.unread;
        if (unread.size() >= kUnreadBytesMax) {
            return CURL_WRITEFUNC_PAUSE;
        }
        unread.append(data, size);
        return size;
    }

    static int on_tick(void* self, curl_off_t /*down_total*/, curl_off_t down,
                       curl_off_t /*up_total*/, curl_off_t up) {
        Exchange& running = static_cast<State*>(self)->exchange;
        if (running.ended || running.hooks == nullptr) {
            return 0;
        }
        const auto now = std::chrono::steady_clock::now();
        const curl_off_t bytes = down + up + static_cast<curl_off_t>(running.head_bytes);
        if (std::exchange(running.moved_bytes, bytes) != bytes) {
            running.moved = now;
        }
        running.is_silent =
            running.silence_max.count() > 0 && now - running.moved > running.silence_max;
        if (running.verdict && running.hooks->on_tick) {
            running.verdict = running.hooks->on_tick();
        }
        return running.verdict && !running.is_silent ? 0 : 1;
    }

    [[nodiscard]] unsigned status(CURLINFO whose = CURLINFO_RESPONSE_CODE) const {
        long code = 0;
        curl_easy_getinfo(easy.get(), whose, &code);
        return static_cast<unsigned>(code);
    }

    Status tell_head() {
        return std::exchange(exchange.has_told_head, true) || !exchange.hooks->on_head
                   ? Status()
                   : exchange.hooks->on_head(status());
    }

    [[nodiscard]] Status outcome() const {
        const CURLcode code = exchange.ended.value_or(CURLE_OK);
        if (code == CURLE_OK) {
            return {};
        }
        if (exchange.has_barred_address && !exchange.has_passed_address) {
            return fail(Code::kForbidden, "its address is not allowed");
        }
        if (exchange.is_silent) {
            return fail(Code::kTimeout,
                        status() == 0 ? "it does not answer" : "it has stopped sending");
        }
        if (exchange.head_bytes > exchange.head_bytes_max) {
            return fail(Code::kTooLong, "its headers are too long");
        }
        // Unlike libcurl's error buffer, this text never names the host.
        const char* reason = curl_easy_strerror(code);
        if (code == CURLE_SSL_PINNEDPUBKEYNOTMATCH) {
            return fail(Code::kWrongServer, reason);
        }
        const bool is_garbled = code == CURLE_UNSUPPORTED_PROTOCOL ||
                                code == CURLE_WEIRD_SERVER_REPLY ||
                                code == CURLE_BAD_CONTENT_ENCODING;
        return fail(is_garbled ? Code::kBadAnswer : Code::kUnreachable, reason);
    }

    Status wait_for_bytes() {
        const auto deadline = std::chrono::steady_clock::now() + exchange.silence_max;
        for (bool is_first = true; exchange.unread.empty() && !exchange.ended; is_first = false) {
            if (std::chrono::steady_clock::now() > deadline) {
                return fail(Code::kTimeout, "it does not answer");
            }
            if (!is_first) {
                curl_multi_poll(multi.get(), nullptr, 0, kCurlPollMs, nullptr);
            }
            curl_easy_pause(easy.get(), CURLPAUSE_CONT);
            int count = 0;
            curl_multi_perform(multi.get(), &count);
            if (const CURLMsg* message = curl_multi_info_read(multi.get(), &count)) {
                exchange.ended = message->data.result;
            }
        }
        // What arrived before a cut need not be asked for again.
        return exchange.unread.empty() ? outcome() : Status();
    }

    Exchange exchange;
    CurlLines headers{nullptr, &curl_slist_free_all};
    CurlLines proxy_headers{nullptr, &curl_slist_free_all};
    std::unique_ptr<CURLM, CURLMcode (*)(CURLM*)> multi{nullptr, &curl_multi_cleanup};
    std::unique_ptr<CURL, void (*)(CURL*)> easy{make_easy_handle(), &curl_easy_cleanup};
};

Curl::Curl() : state_(std::make_unique<State>()) {}
Curl::Curl(Curl&&) noexcept = default;
Curl& Curl::operator=(Curl&&) noexcept = default;
Curl::~Curl() = default;

Result<unsigned> Curl::perform(const CurlRequest& request, const CurlHooks& hooks) {
    const Status sent = state_->send(request, &hooks, [this] {
        state_->exchange.ended = curl_easy_perform(state_->easy.get());
        return state_->outcome();
    });
    if (!sent) {
        return tl::unexpected(hooks.reword && state_->exchange.verdict ? hooks.reword(sent.error())
                                                                       : sent.error());
    }
    SANQUAN_TRY(state_->tell_head());
    return state_->status();
}

Result<unsigned> Curl::begin(const CurlRequest& request, std::chrono::milliseconds silence_max) {
    if (!state_->multi) {
        state_->multi.reset(curl_multi_init());
    }
    const auto drive = [&]() -> Status {
        state_->exchange.silence_max = silence_max;
        if (curl_multi_add_handle(state_->multi.get(), state_->easy.get()) != CURLM_OK) {
            return fail(Code::kInternal, "cannot start libcurl");
        }
        return state_->wait_for_bytes();
    };
    SANQUAN_TRY(state_->send(request, nullptr, drive));
    return state_->status();
}

Result<std::size_t> Curl::read(std::span<char> buffer) {
    SANQUAN_TRY(state_->wait_for_bytes());
    std::string& unread = state_->exchange.unread;
    const std::size_t count = unread.copy(buffer.data(), buffer.size());
    unread.erase(0, count);
    return count;
}

std::optional<std::string> Curl::header(std::string_view name) const {
    curl_header* found = nullptr;
    const bool is_single = curl_easy_header(state_->easy.get(), std::string(name).c_str(), 0,
                                            CURLH_HEADER, -1, &found) == CURLHE_OK &&
                           found->amount == 1;
    return is_single ? std::optional<std::string>(found->value) : std::nullopt;
}

std::vector<std::pair<std::string, std::string>> Curl::headers() const {
    std::vector<std::pair<std::string, std::string>> all;
    const auto after = [this](curl_header* one) {
        return curl_easy_nextheader(state_->easy.get(), CURLH_HEADER, -1, one);
    };
    for (curl_header* one = after(nullptr); one != nullptr; one = after(one)) {
        all.emplace_back(one->name, one->value);
    }
    return all;
}

unsigned Curl::sendings() const { return state_->exchange.sendings; }

bool is_web_url(const std::string& url) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), &curl_url_cleanup);
    return (url.starts_with("https://") || url.starts_with("http://")) &&
           curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) == CURLUE_OK;
}

}  // namespace sanquan::inline support
