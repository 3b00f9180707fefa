#include "client/support/http/curl.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <array>
#include <utility>

#include "ledger/crypto/digest.h"

namespace sanquan::inline support {
namespace {

constexpr int kCurlPollMs = 200;
constexpr std::size_t kUnreadBytesMax = 32U << 10U;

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
    if (request.pinned_key) {
        std::array<std::uint8_t, 2 * kDigestBytes> text{};
        const int size = EVP_EncodeBlock(text.data(), as_octets(*request.pinned_key), kDigestBytes);
        const std::string pin =
            std::string("sha256//").append(as_view(text.data(), static_cast<std::size_t>(size)));
        // libcurl checks the pin before it sends the request.
        options.set(CURLOPT_PINNEDPUBLICKEY, pin.c_str());
        options.set(CURLOPT_SSL_VERIFYPEER, 0L);
        options.set(CURLOPT_SSL_VERIFYHOST, 0L);
        options.set(CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_3));
    } else if (!request.ca_file.empty()) {
        options.set(CURLOPT_CAINFO, request.ca_file.c_str());
        options.set(CURLOPT_CAPATH, none);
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
    options.set(CURLOPT_CONNECTTIMEOUT_MS, static_cast<long>(request.connect_timeout.count()));
    options.set(CURLOPT_TIMEOUT_MS, static_cast<long>(request.timeout.count()));
    // Only a wish: libcurl refuses it while the handle still has a buffer.
    curl_easy_setopt(options.easy, CURLOPT_BUFFERSIZE,
                     static_cast<long>(request.receive_buffer_bytes));
    if (request.method == CurlRequest::Method::kPost) {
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

}  // namespace

struct Curl::State {
    struct Exchange {
        const CurlHooks* hooks = nullptr;  // null after begin()
        std::size_t head_bytes_max = 0;
        std::size_t head_bytes = 0;
        unsigned sendings = 0;
        bool has_told_head = false;
        Status verdict = {};  // of the hooks
        std::chrono::milliseconds silence_max = {};
        std::string unread = {};
        std::optional<CURLcode> ended = {};
    };

    ~State() { abandon(); }

    void abandon() const {
        if (multi) {
            curl_multi_remove_handle(multi.get(), easy.get());
        }
    }

    Status prepare(const CurlRequest& request, const CurlHooks* hooks) {
        abandon();
        exchange = {.hooks = hooks, .head_bytes_max = request.head_bytes_max};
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
        options.set(CURLOPT_HTTPHEADER, headers.get());
        options.set(CURLOPT_PREREQFUNCTION, &on_sending);
        options.set(CURLOPT_HEADERFUNCTION, &on_header);
        options.set(CURLOPT_WRITEFUNCTION, hooks != nullptr ? &pass_piece : &keep_piece);
        options.set(CURLOPT_XFERINFOFUNCTION, &on_tick);
        options.set(CURLOPT_NOPROGRESS, hooks != nullptr && hooks->on_tick ? 0L : 1L);
        for (const CURLoption data :
             {CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA, CURLOPT_XFERINFODATA}) {
            options.set(data, this);
        }
        return options.are_accepted
                   ? Status()
                   : fail(Code::kInternal, "this libcurl refuses an option that the request needs");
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

    static int on_tick(void* self, curl_off_t /*down_total*/, curl_off_t /*down*/,
                       curl_off_t /*up_total*/, curl_off_t /*up*/) {
        Exchange& running = static_cast<State*>(self)->exchange;
        if (running.verdict && !running.ended) {
            running.verdict = running.hooks->on_tick();
        }
        return running.verdict ? 0 : 1;
    }

    [[nodiscard]] unsigned status() const {
        long code = 0;
        curl_easy_getinfo(easy.get(), CURLINFO_RESPONSE_CODE, &code);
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
        return outcome();
    }

    Exchange exchange;
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers{nullptr, &curl_slist_free_all};
    std::unique_ptr<CURLM, CURLMcode (*)(CURLM*)> multi{nullptr, &curl_multi_cleanup};
    std::unique_ptr<CURL, void (*)(CURL*)> easy{make_easy_handle(), &curl_easy_cleanup};
};

Curl::Curl() : state_(std::make_unique<State>()) {}
Curl::Curl(Curl&&) noexcept = default;
Curl& Curl::operator=(Curl&&) noexcept = default;
Curl::~Curl() = default;

Result<unsigned> Curl::perform(const CurlRequest& request, const CurlHooks& hooks) {
    SANQUAN_TRY(state_->prepare(request, &hooks));
    state_->exchange.ended = curl_easy_perform(state_->easy.get());
    SANQUAN_TRY(state_->exchange.verdict);
    if (const Status outcome = state_->outcome(); !outcome) {
        return tl::unexpected(hooks.reword ? hooks.reword(outcome.error()) : outcome.error());
    }
    SANQUAN_TRY(state_->tell_head());
    return state_->status();
}

Result<unsigned> Curl::begin(const CurlRequest& request, std::chrono::milliseconds silence_max) {
    SANQUAN_TRY(state_->prepare(request, nullptr));
    state_->exchange.silence_max = silence_max;
    if (!state_->multi) {
        state_->multi.reset(curl_multi_init());
    }
    if (curl_multi_add_handle(state_->multi.get(), state_->easy.get()) != CURLM_OK) {
        return fail(Code::kInternal, "cannot start libcurl");
    }
    SANQUAN_TRY(state_->wait_for_bytes());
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

unsigned Curl::sendings() const { return state_->exchange.sendings; }

bool is_web_url(const std::string& url) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), &curl_url_cleanup);
    return (url.starts_with("https://") || url.starts_with("http://")) &&
           curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) == CURLUE_OK;
}

}  // namespace sanquan::inline support
