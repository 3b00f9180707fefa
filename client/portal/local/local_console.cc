#include "client/portal/local/local_console.h"

#include "client/portal/local/local_bank.h"
#include "client/portal/seller_forwarder.h"
#include "client/portal/site.h"
#include "client/seller/delivery/open_request.h"
#include "client/support/site_address.h"

namespace sanquan::portal {
namespace {

// BOUND: a browser opens six.
constexpr std::size_t kBrowserConnectionsMax = 64;

bool is_for_nodes(const ServerRequest& request) {
    const std::string path = request.path();
    return (path.starts_with("/v1/") || path == "/healthz" || path == "/readyz" ||
            path == "/metrics") &&
           (request.method == "GET" || request.method == "HEAD" || request.method == "POST");
}

// SECURITY: these requests use private files and open a port. Host and Origin, which the caller has checked, keep other
// web pages out. A browser sends Origin with every POST, so we insist on it. Other users' programs could forge both.
bool is_from_own_browser(const ServerRequest& request, const LocalConnection& browser) {
    return request.method == "POST" && !request.header("origin").empty() && browser.is_own_user();
}

bool carries_file(std::string_view target) {
    return target.starts_with(kSellersPath) || target.starts_with(kPapersPath);
}

// These requests are signed by a member, so they need not come from the user's own browser.
void answer_with_papers(const PaperProxy& papers, ServerRequest request, LocalConnection& browser) {
    const Status read = read_whole_body(browser, kPaperBytesMax, request.body);
    if (const auto answer = read ? papers.ask(request) : tl::unexpected(read.error())) {
        relay_answer(*answer, browser);
    } else {
        browser.refuse(portal_status(answer.error().code), answer.error());
    }
}

void answer_browser(const ConsoleFiles& files, NodeForwarder nodes, LocalDelivery& delivery,
                    LocalBank& local_bank, const PaperProxy& papers, LocalConnection& browser) {
    SellerForwarder sellers;
    while (const auto request = browser.read()) {
        const std::string path = request->path();
        const bool is_open_file = path.starts_with(seller::kOpenPath);
        if (!names_this_machine(*request) ||
            !is_from_site(*request, "http://" + request->header("host"),
                          is_open_file || files.contains(path))) {
            browser.refuse(403,
                           {Code::kForbidden, "open the address that `sanquan console` printed"});
        } else if ((path.starts_with(kDeliveryPath) || path.starts_with(kBankPath)) &&
                   !is_from_own_browser(*request, browser)) {
            browser.refuse(403,
                           {Code::kForbidden,
                            "only the browser of the user who runs `sanquan console` may do this"});
        } else if (path.starts_with(kBankPath)) {
            local_bank.answer(*request, browser);
        } else if (path.starts_with(kDeliveryPath)) {
            delivery.answer(*request, browser);
        } else if (path.starts_with(kPapersPath)) {
            answer_with_papers(papers, *request, browser);
        } else if (is_for_nodes(*request)) {
            nodes.forward(*request, browser);
        } else if (is_open_file) {
            sellers.forward_open(*request, nodes, browser);
        } else if (path.starts_with(kSellersPath)) {
            sellers.forward(*request, nodes, browser);
        } else {
            answer_from_site(*request, files, browser);
        }
    }
}

}  // namespace

Status run_local_console(Session& session, const LocalConsole& console, ConsoleFiles files) {
    SANQUAN_TRY_ASSIGN(const auto nodes, session.all_nodes());
    describe_site(files, nodes);
    LocalDelivery delivery(session);
    LocalBank local_bank(session, console.bank_folder);
    const auto begin = [&](std::uint16_t port) {
        note_console_address(session, "http://127.0.0.1:" + std::to_string(port));
        console.on_listening(port);
        delivery.resume(console.on_resumed);
    };
    std::atomic<std::size_t> preferred = 0;
    const auto serve_browser = [&](LocalConnection& browser) {
        answer_browser(files, {nodes, preferred}, delivery, local_bank, console.papers, browser);
    };
    return serve_loopback(console.port, begin, serve_browser, kBrowserConnectionsMax, carries_file);
}

}  // namespace sanquan::portal
