#include "client/portal/portal.h"

#include <unistd.h>

#include <algorithm>
#include <boost/json/value_from.hpp>
#include <condition_variable>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/transaction_builder.h"
#include "client/portal/mail_notices.h"
#include "client/portal/site.h"
#include "client/seller/delivery/open_request.h"
#include "client/support/last_block.h"
#include "ledger/base/limits.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kPortalFormBytesMax = 64U << 10U;
constexpr std::uint64_t kPortalRoomBytesMin = 2 * kBusinessLicenceBytesMax;

// A node decodes the path, so an encoded name may mean the stream too.
bool may_mean_events(std::string_view path) {
    const std::string_view list = path.substr(0, path.find('/', std::string_view("/v1/").size()));
    return list == api::FollowEvents::kPath || list == "/v1/" ||
           list.find('%') != std::string_view::npos;
}

std::uint64_t writable_bytes(const std::filesystem::path& folder) {
    std::error_code error;
    const auto space = std::filesystem::space(folder, error);
    return error || ::access(folder.c_str(), W_OK) != 0 ? 0 : space.available;
}

}  // namespace

Portal::Portal(Session& session, const PortalHooks& hooks, const Chain& chain,
               const PortalSettings& settings, std::vector<client::NodeAddress> nodes)
    : session_(session),
      chain_(chain),
      settings_(settings),
      links_(std::move(nodes), settings.private_services),
      limits_(settings.limits),
      log_(hooks.on_log),
      members_(chain),
      papers_(chain, settings.state / "papers", settings.limits),
      applications_(hooks, chain, settings, members_, papers_.store()) {}

Status Portal::open(ConsoleFiles files, const std::filesystem::path& settings_folder) {
    SANQUAN_TRY(applications_.store().load(load_lost_time(settings_.state)));
    applications_.store().erase_expired(client::now_ms());
    papers_.store().erase_expired(client::now_ms());
    const PortalPlace place{settings_.url, settings_.state, settings_folder, settings_.mail,
                            [this](boost::json::object line) { log_.write(std::move(line)); }};
    SANQUAN_TRY_ASSIGN(notices_, make_portal_notices(session_, place));
    files_ = std::move(files);
    describe_site(files_, links_.nodes(), {{"portal", description()}});
    background_.emplace_back([this](const std::stop_token& stop) { keep_house(stop); });
    if (notices_) {
        background_.emplace_back([this](const std::stop_token& stop) { notices_->run(stop); });
    }
    return {};
}

void Portal::keep_house(const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any never;
    unsigned minutes = 0;
    do {
        applications_.store().erase_expired(client::now_ms());
        follows_ledger_ = !links_.nodes().empty() && follow_ledger();
        watch_host(stop);
        if (++minutes % 60 == 0) {
            papers_.store().erase_expired(client::now_ms());
        }
    } while (!never.wait_for(lock, stop, std::chrono::minutes(1),
                             [&] { return stop.stop_requested(); }));
}

// The host may start later, and buyers of other sellers need none, so the portal only reports each change.
void Portal::watch_host(const std::stop_token& stop) {
    if (settings_.host.empty() || !follows_ledger_) {
        return;
    }
    std::atomic<std::size_t> preferred = 0;
    NodeForwarder nodes(links_.nodes(), preferred);
    const Status reached =
        SellerForwarder(settings_.private_services).probe_host(settings_.host, nodes, stop);
    const Code state = reached ? Code::kOk : reached.error().code;
    if (std::exchange(host_state_, state) == state || stop.stop_requested()) {
        return;
    }
    boost::json::object line{{"event", reached ? "host_reachable" : "host_unreachable"},
                             {"host", settings_.host}};
    if (!reached) {
        line["error"] = to_string(reached.error());
        line["detail"] =
            state == Code::kForbidden
                ? session_.say(
                      "sellers cannot upload; add the host's address to private_services, and "
                      "restart the portal",
                      "卖方无法上传；请将代存方的地址加入 private_services，再重启门户")
                : session_.say(
                      "sellers cannot upload until `sanquan serve --host` runs and can be reached",
                      "`sanquan serve --host` 运行并可连通之前，卖方无法上传");
    }
    log_.write(std::move(line));
}

// The portal moves no money, so it goes on after the ledger went back.
Status Portal::follow_ledger() {
    client::LedgerClient ledger(chain_, links_.nodes());
    Status followed = advance_last_block(ledger, settings_.state);
    if (followed || followed.error().code != Code::kHistoryChanged) {
        return followed;
    }
    log_.write(
        {{"event", "ledger_went_back"},
         {"detail", "members who joined or allowed notices in the lost blocks must do so again"}});
    return reset_last_block(ledger, settings_.state);
}

boost::json::object Portal::description() const {
    return {{"url", settings_.url},
            {"name", boost::json::value_from(settings_.name)},
            {"operator", settings_.run_by},
            {"host", settings_.host},
            {"email", notices_ != nullptr},
            {"contact", boost::json::value_from(settings_.contact)},
            {"deposit", boost::json::value_from(settings_.deposit)},
            {"licence_bytes_max", kBusinessLicenceBytesMax},
            {"application_days", settings_.limits.application_days}};
}

std::string Portal::metrics() {
    const std::uint64_t room = writable_bytes(settings_.state);
    return log_.metrics({connections_, limits_.transfers(), applications_.store().waiting().size(),
                         room, follows_ledger_ && room >= kPortalRoomBytesMin});
}

void Portal::serve(LocalConnection& browser) {
    ++connections_;
    while (const auto request = browser.read()) {
        const auto began = std::chrono::steady_clock::now();
        Visit visit{*request, {request->peer}, browser};
        if (Status answered = answer(visit); !answered) {
            Error& error = answered.error();
            const unsigned status = portal_status(error.code);
            // SECURITY: such a text names the operator's files or the nodes' inner addresses.
            if (status == 503) {
                log_.record_failure(error);
                error.context = "the portal's log has the details";
            }
            browser.refuse(status, error);
        }
        log_.record(visit.request, visit.caller, browser.tally(),
                    std::chrono::steady_clock::now() - began);
    }
    --connections_;
}

Status Portal::answer(Visit& visit) {
    const ServerRequest& request = visit.request;
    const std::string path = request.path();
    // A load balancer probes by IP address.
    const bool is_probe = path == "/healthz" || path == "/readyz";
    // Other sites may link to open files and read them, because no key is involved.
    const bool is_open_file = path.starts_with(seller::kOpenPath);
    if ((!is_probe && host_name_in(request.header("host")) != host_name_in(settings_.url)) ||
        (!is_open_file && !is_from_site(request, settings_.url, files_.contains(path)))) {
        return fail(Code::kForbidden,
                    "open " + settings_.url + "/; a web server must pass the header Host on");
    }
    if (request.method != "GET" && request.method != "HEAD" && request.method != "POST") {
        return fail(Code::kMethodNotAllowed, "use GET or POST");
    }
    if (const auto status = links_.recent_status(request)) {
        SANQUAN_TRY(limits_.take_page(visit.caller));
        relay_answer(*status, visit.browser);
        return {};
    }
    if (path == "/readyz" && writable_bytes(settings_.state) < kPortalRoomBytesMin) {
        return fail(Code::kIo, "the disk of " + settings_.state.string() + " is full or read-only");
    }
    if (is_probe || path.starts_with("/v1/")) {
        return ask_nodes(visit);
    }
    if (path.starts_with(kSellersPath)) {
        return ask_service(visit);
    }
    if (is_open_file) {
        return send_open_file(visit);
    }
    if (path.starts_with(kPapersPath)) {
        return answer_papers(visit);
    }
    if (path.starts_with("/portal/")) {
        return answer_own(visit);
    }
    SANQUAN_TRY(limits_.take_page(visit.caller));
    answer_from_site(request, files_, visit.browser);
    return {};
}

// A member that has proved itself has its own budget, so strangers at its address cannot lock it out.
Status Portal::admit(Visit& visit) {
    const ServerRequest& request = visit.request;
    // A signature for a node covers the body, which is read only after this.
    const bool can_prove =
        request.has_header("authorization") &&
        (visit.browser.body_left() == 0 || request.target.starts_with(kSellersPath));
    visit.caller.member = can_prove ? members_.recognise(request) : "";
    SANQUAN_TRY(limits_.take_request(visit.caller));
    SANQUAN_TRY(limits_.hold_thread(visit.caller));
    visit.link = links_.borrow(request.peer);
    if (can_prove && visit.caller.member.empty()) {
        visit.caller.member =
            members_.identify(request, visit.link->nodes).value_or(PortalMember()).organisation;
    }
    return {};
}

Status Portal::read_body(Visit& visit, std::size_t bytes_max) {
    if (visit.browser.body_left() <= bytes_max) {
        SANQUAN_TRY(limits_.hold_memory(visit.caller, visit.browser.body_left()));
    }
    return read_whole_body(visit.browser, bytes_max, visit.request.body);
}

Status Portal::ask_nodes(Visit& visit) {
    // A node allows one address few streams, and the pages need none.
    if (may_mean_events(visit.request.path())) {
        return fail(Code::kNoSuchResource, "a portal forwards no events; use `sanquan watch`");
    }
    SANQUAN_TRY(admit(visit));
    SANQUAN_TRY(read_body(visit, limits::kHttpBodyBytesMax));
    SANQUAN_TRY_ASSIGN(const auto response, visit.link->nodes.ask(visit.request));
    visit.link.reset();
    // The outcome of a transaction is always told, because who does not hear of it may pay twice.
    if (visit.request.method != "POST") {
        SANQUAN_TRY(limits_.hold_memory(visit.caller, response.body.size()));
    }
    links_.note_status(visit.request, response);
    relay_answer(response, visit.browser);
    return {};
}

Status Portal::ask_service(Visit& visit) {
    SANQUAN_TRY(admit(visit));
    const bool moves_file = SellerTarget(visit.request).moves_file();
    if (!moves_file || visit.caller.member.empty()) {
        SANQUAN_TRY(limits_.take_stranger_request(visit.caller));
    }
    SANQUAN_TRY(moves_file ? limits_.hold_transfer(visit.caller) : Status());
    visit.link->sellers.forward(visit.request, visit.link->nodes, visit.browser);
    return {};
}

Status Portal::send_open_file(Visit& visit) {
    visit.browser.set_retry_after(std::chrono::seconds(1));
    SANQUAN_TRY(limits_.take_open_request(visit.caller));
    SANQUAN_TRY(admit(visit));
    SANQUAN_TRY(limits_.hold_transfer(visit.caller));
    visit.link->sellers.forward_open(visit.request, visit.link->nodes, visit.browser);
    return {};
}

Status Portal::answer_papers(Visit& visit) {
    SANQUAN_TRY(admit(visit));
    if (visit.request.path() == kPapersPath) {
        relay_answer(papers_.describe(settings_.url), visit.browser);
        return {};
    }
    SANQUAN_TRY(read_body(visit, kPaperBytesMax));
    SANQUAN_TRY_ASSIGN(const auto member, members_.identify(visit.request, visit.link->nodes));
    visit.caller.member = member.organisation;
    SANQUAN_TRY_ASSIGN(const auto response,
                       papers_.answer(visit.request, member, visit.link->nodes));
    SANQUAN_TRY(limits_.hold_memory(visit.caller, response.body.size()));
    relay_answer(response, visit.browser);
    return {};
}

Status Portal::answer_own(Visit& visit) {
    const ServerRequest& request = visit.request;
    SANQUAN_TRY(admit(visit));
    SANQUAN_TRY(read_body(visit, request.path() == kApplicationsPath ? kApplicationBodyBytesMax
                                                                     : kPortalFormBytesMax));
    if (request.target.starts_with(kApplicationsPath)) {
        return applications_.answer(request, visit.caller, visit.link->nodes, visit.browser);
    }
    if (!notices_ || !request.target.starts_with("/portal/notices")) {
        return fail(Code::kNotFound, "/console/nodes.json says what this portal offers");
    }
    std::optional<PortalMember> member;
    if (request.has_header("authorization")) {
        SANQUAN_TRY_ASSIGN(member, members_.identify(request, visit.link->nodes));
        visit.caller.member = member->organisation;
    }
    // Confirmations by mail are counted by the day.
    if (request.method == "POST") {
        visit.browser.set_retry_after(std::chrono::days(1));
    }
    return answer_json(notices_->answer(request, member), visit.browser);
}

}  // namespace sanquan::portal
