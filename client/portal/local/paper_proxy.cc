#include "client/portal/local/paper_proxy.h"

#include <fstream>

#include "client/lib/ledger_client.h"
#include "client/lib/transaction_builder.h"
#include "client/support/answer.h"
#include "client/support/http/curl.h"
#include "client/support/site_address.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::portal {

Result<PaperProxy> PaperProxy::open(Session& session, const std::string& named) {
    PaperProxy post;
    SANQUAN_TRY_ASSIGN(post.chain_, session.chain());
    SANQUAN_TRY_ASSIGN(post.nodes_, session.all_nodes());
    const auto home = profile_home(session);
    post.folder_ = home / "console-papers";
    PaperStore(post.folder_, 0).erase_expired(client::now_ms());
    std::ifstream(home / "papers.url") >> post.url_;
    // People paste the address of whatever page they have open.
    const std::string wanted =
        named == "none" ? "" : named.substr(0, named.find_first_of("/?#", sizeof("http://")));
    if (!named.empty() && wanted != post.url_) {
        post.url_ = wanted;
        SANQUAN_TRY(wanted.empty() ? Status() : post.check_portal(session));
        SANQUAN_TRY(replace_file(home / "papers.url", wanted + '\n'));
    }
    return post;
}

Status PaperProxy::check_portal(const Language& language) const {
    if (!is_web_url(url_) || url_.find('@') != std::string::npos ||
        !(url_.starts_with("https://") || client::is_loopback(host_name_in(url_)))) {
        return fail(Code::kBadRequest,
                    language.say("--papers takes the portal's https address, or the word none",
                                 "--papers 须为门户的 https 网址，或 none"));
    }
    const auto answer = ask_portal({"", "GET", std::string(kPapersPath)});
    if (!answer && answer.error().code != Code::kNotFound) {
        return tl::unexpected(answer.error());
    }
    const auto about = parse_strict_json(answer ? answer->body : "");
    if (!about || !about->is_object() ||
        member_text(about->get_object(), "chain_id") != chain_.id.hex()) {
        return fail(
            Code::kWrongServer,
            language.say(
                "{0} keeps no papers for this network; ask your exchange for its portal's address",
                "{0} 不为本网络保管材料；请向交易中心索取门户网址", url_));
    }
    return {};
}

bool PaperProxy::is_in_use() const {
    std::error_code error;
    return !url_.empty() || std::filesystem::exists(folder_, error);
}

Result<client::HttpResponse> PaperProxy::ask_portal(const ServerRequest& request) const {
    CurlRequest aimed{url_ + request.target};
    aimed.method =
        request.method == "POST" ? CurlRequest::Method::kPost : CurlRequest::Method::kGet;
    aimed.body = request.body;
    aimed.headers = {"Content-Type: application/octet-stream", "Expect:"};
    for (const char* name : {"accept-language", "authorization", kStandingHeader}) {
        aimed.headers.push_back(fmt::format("{}:{}", name, request.header(name)));
    }
    aimed.may_tunnel = true;
    aimed.connect_timeout = std::chrono::seconds(10);
    aimed.silence_max = std::chrono::seconds(30);
    client::HttpResponse response;
    CurlHooks hooks;
    hooks.on_data = [&](ByteView piece) {
        return response.body.append(piece).size() <= kPaperBytesMax ? Status()
                                                                    : fail(Code::kBadAnswer, url_);
    };
    hooks.reword = [&](const Error& failure) {
        return Error{failure.code, url_ + ": " + failure.context};
    };
    Curl curl;
    SANQUAN_TRY_ASSIGN(response.status, curl.perform(aimed, hooks));
    if (response.status != 200) {
        return tl::unexpected(client::problem_error(response));
    }
    response.content_type = curl.header("content-type").value_or("");
    return response;
}

Result<client::HttpResponse> PaperProxy::ask(const ServerRequest& request) const {
    if (!url_.empty()) {
        return ask_portal(request);
    }
    const PaperRoutes routes(chain_, folder_, {});
    if (request.path() == kPapersPath) {
        routes.store().erase_expired(client::now_ms());
        return routes.describe("");
    }
    std::atomic<std::size_t> preferred = 0;
    NodeForwarder nodes(nodes_, preferred);
    SANQUAN_TRY_ASSIGN(const auto member, PortalMembers(chain_).identify(request, nodes));
    return routes.answer(request, member, nodes);
}

}  // namespace sanquan::portal
