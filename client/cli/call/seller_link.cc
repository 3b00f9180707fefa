#include "client/cli/call/seller_link.h"

#include <chrono>
#include <cstddef>
#include <utility>

#include "client/cli/buy/pinned_curl.h"
#include "client/lib/call_protocol.h"

namespace sanquan::cli::call {
namespace {

// The seller's service has kCallTimeout, and the answer must still travel.
constexpr std::chrono::milliseconds kAnswerWait = client::kCallTimeout + std::chrono::seconds(10);

std::size_t on_answer_bytes(char* data, std::size_t /*one*/, std::size_t size, void* user) {
    auto& body = *static_cast<std::string*>(user);
    if (body.size() + size > client::kCallAnswerBytesMax) {
        return CURL_WRITEFUNC_ERROR;
    }
    body.append(data, size);
    return size;
}

int on_sending(void* user, char* /*peer*/, char* /*own*/, int /*peer_port*/, int /*own_port*/) {
    ++*static_cast<unsigned*>(user);
    return CURL_PREREQFUNC_OK;
}

// SECURITY: these values go on into the proxy's headers and onto terminals.
std::string printable_header(CURL* curl, std::string_view name) {
    std::string value = buy::single_header(curl, name).value_or("");
    return is_header_text(value) ? value : std::string();
}

}  // namespace

SellerLink::SellerLink() : curl_(curl_easy_init(), &curl_easy_cleanup) {}

Result<Reply> SellerLink::send(const buy::Service& service, const std::string& meter,
                               const CallRequest& request, std::vector<std::string> lines) {
    sendings_ = 0;
    CURL* curl = curl_.get();
    if (curl == nullptr) {
        return fail(Code::kIo, "cannot start libcurl");
    }
    SANQUAN_TRY(
        buy::aim_at(curl, service,
                    std::string(client::kCallsPath) + meter + '/' + request.route + request.query));
    // libcurl leaves out a header without a value, and its own default too.
    lines.insert(lines.end(),
                 {"Content-Type:" + request.content_type, "Accept:" + request.accept, "Expect:"});
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(nullptr, &curl_slist_free_all);
    for (const std::string& line : lines) {
        headers.reset(curl_slist_append(headers.release(), line.c_str()));
    }
    if (request.method == "POST") {
        curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE, static_cast<long>(request.body.size()));
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, request.body.data());
    } else {
        curl_easy_setopt(curl, CURLOPT_HTTPGET, 1L);
    }
    Reply reply;
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS,
                     static_cast<long>(client::kConnectTimeout.count()));
    curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, static_cast<long>(kAnswerWait.count()));
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &on_answer_bytes);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &reply.response.body);
    curl_easy_setopt(curl, CURLOPT_PREREQFUNCTION, &on_sending);
    curl_easy_setopt(curl, CURLOPT_PREREQDATA, &sendings_);
    const CURLcode code = curl_easy_perform(curl);
    if (code == CURLE_WRITE_ERROR) {
        return fail(Code::kSellerAnswerInvalid, "its answer is too long");
    }
    if (code != CURLE_OK) {
        return tl::unexpected(buy::transfer_error(service, code));
    }
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    reply.response.status = static_cast<unsigned>(status);
    reply.response.content_type = printable_header(curl, "Content-Type");
    reply.kind = printable_header(curl, client::kAnswerHeader);
    reply.meter = printable_header(curl, client::kMeterHeader);
    return reply;
}

}  // namespace sanquan::cli::call
