// `sanquan proxy`: plain HTTP on 127.0.0.1, so that any program can make paid calls.
#include <csignal>
#include <cstddef>
#include <memory>
#include <tuple>

#include "client/cli/buy/command_adviser.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/call/call_dialogue.h"
#include "client/cli/call/commands.h"
#include "client/cli/shell/command.h"
#include "client/support/directory.h"
#include "client/support/http/loopback.h"
#include "client/support/visible.h"
#include "client/trade/call/caller.h"
#include "client/trade/call/missed_answers.h"
#include "client/trade/call/packages.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::call {
namespace {

// BOUND: as many as a seller takes from one buyer at once. Further connections wait in the listen queue.
constexpr std::size_t kProxyConnectionsMax = 256;

struct ProxyFlags : CallFlags {
    std::uint16_t port = 7390;
};

// SECURITY: every request spends money, so no browser may make one, not even by following a link.
bool is_from_program(const ServerRequest& request) {
    return names_this_machine(request) && !request.has_header("origin") &&
           !request.has_header("referer") && !request.has_header("sec-fetch-site");
}

// Programs retry after 502 and 503, which is safe here.
unsigned status_of(Code code) {
    constexpr std::pair<Code, unsigned> kStatuses[] = {
        {Code::kCallLimitReached, 402}, {Code::kCallWindowFull, 402},
        {Code::kUseCountExceeded, 402}, {Code::kInsufficientFunds, 402},
        {Code::kCallRouteUnknown, 404}, {Code::kMethodNotAllowed, 405},
        {Code::kCallIdUsed, 409},       {Code::kCallAnswerGone, 410},
        {Code::kTooLong, 413},          {Code::kRateLimited, 429},
        {Code::kCallFailed, 502},       {Code::kApiNotServed, 502},
        {Code::kSellerKeyWrong, 502},   {Code::kSellerAnswerInvalid, 502},
        {Code::kMeterTooEarly, 503},    {Code::kBadRequest, 400}};
    for (const auto& [known, status] : kStatuses) {
        if (known == code) {
            return status;
        }
    }
    return info(code).group == CodeGroup::kOperating ? 503 : 403;
}

trade::CallRequest read_proxied_call(ServerRequest& asked) {
    trade::CallRequest request;
    trade::set_target(request, asked.target);
    request.method = asked.method;
    request.content_type = asked.header("content-type");
    request.accept = asked.header("accept");
    request.id = asked.header("idempotency-key");
    request.body = std::move(asked.body);
    request.link_base = "http://" + asked.header("host");
    request.headers = std::move(asked.headers);
    std::erase_if(request.headers, [](const auto& header) {
        return !client::is_passed_request_header(header.first);
    });
    return request;
}

Status forward(trade::Caller& caller, trade::MissedAnswers& missed, trade::CallRequest& request,
               LocalConnection& program) {
    const bool is_unnamed = request.id.empty();
    if (is_unnamed) {
        request.id = missed.take(request, std::chrono::steady_clock::now());
        request.was_received = !request.id.empty();
    }
    // The answer is passed on afterwards, so that a slow reader holds no place in the window.
    trade::CallAnswer answer;
    Status called = caller.call(request, [&](const trade::CallAnswer& received) {
        answer = received;
        return Status();
    });
    const bool is_delivered =
        called &&
        program.deliver(answer.response.status, trade::answer_headers(answer, request.link_base),
                        answer.response.body);
    const bool is_owed = called ? answer.kind != "free" : status_of(called.error().code) == 503;
    if (is_unnamed && !is_delivered && is_owed) {
        missed.add(request, called ? answer.id : request.id, std::chrono::steady_clock::now());
    }
    return called;
}

void serve_program(const Context& context, const trade::Offer& offer, trade::Caller& caller,
                   trade::MissedAnswers& missed, LocalConnection& program) {
    const bool is_own_user = program.is_own_user();
    while (auto request = program.read()) {
        if (!is_own_user || !is_from_program(*request)) {
            program.refuse(403, {Code::kForbidden,
                                 context.say("the proxy serves only programs of the user who "
                                             "started it, at 127.0.0.1, and no browser",
                                             "代理只接受启动者本人的程序经 127.0.0.1 "
                                             "发来的请求，不接受浏览器的请求")});
            return;
        }
        trade::CallRequest call = read_proxied_call(*request);
        const Status checked = trade::check_request(context, *offer.calls, call);
        const Status served = checked ? forward(caller, missed, call, program) : checked;
        if (!served) {
            program.refuse(status_of(served.error().code), served.error());
        }
    }
}

void announce_proxy(const Context& context, const ProxyFlags& flags, const trade::Offer& offer,
                    const std::string& meter, std::uint16_t port) {
    const std::string url = fmt::format("http://127.0.0.1:{0}/", port);
    std::string examples;
    boost::json::array routes;
    for (const wire::CallRoute& route : offer.calls->routes()) {
        examples += fmt::format("    curl {0}{1}{2}\n", url, visible(route.name()),
                                route.method() == "POST" ? " -d …" : "");
        routes.emplace_back(to_json(route));
    }
    show(context,
         {{"event", "listening"},
          {"url", url},
          {"listing", flags.listing},
          {"meter", meter},
          {"routes", routes}},
         context.say("The proxy is at {0} and pays for each successful answer:\n{1}Press Ctrl-C to "
                     "stop it. To take back the rest of the deposit afterwards:{2}",
                     "代理地址为 {0}，每个成功的应答均会计费：\n{1}按 Ctrl-C "
                     "停止。此后可用以下命令取回预存款余额：{2}",
                     url, examples, buy::close_command(context, flags.listing, flags.as)));
}

Status run_proxy(Context& context, ProxyFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(const trade::Offer offer,
                       trade::choose_call_offer(buyer, flags.listing, flags.reference));
    flags.listing = offer.id;
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    SANQUAN_TRY_ASSIGN(flags.limit, buy::parse_money_flag(context, flags.limit_text));
    flags.spatial = context.directory().place_code(flags.spatial);
    CallDialogue dialogue(context, flags);
    SANQUAN_TRY_ASSIGN(const auto caller, open_caller(context, buyer, flags, offer, dialogue));
    if (offer.about.deposit()) {
        SANQUAN_TRY_ASSIGN(const auto order, trade::load_order(buyer, caller->meter()->order));
        buy::tell(context, deposit_advice(context, order, flags.as));
    }
    trade::MissedAnswers missed;
    const Status served = serve_loopback(
        flags.port,
        [&](std::uint16_t port) {
            announce_proxy(context, flags, offer, caller->meter()->id, port);
        },
        [&](LocalConnection& program) { serve_program(context, offer, *caller, missed, program); },
        kProxyConnectionsMax);
    return served ? served
                  : trade::with_advice(served.error(),
                                       context.say("--port 0 picks a free port.",
                                                   "可用 --port 0 自动选择空闲端口。"));
}

}  // namespace

void add_proxy_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ProxyFlags>();
    auto* command =
        app.add_command("proxy", "Let curl and other programs on this machine make paid calls",
                        "让本机的 curl 等程序发起付费调用",
                        "sanquan proxy LISTING --limit 10.00:CNY --as lake-ferry\n  curl "
                        "'http://127.0.0.1:7390/rain?city=kunming'");
    command->add_note(
        "Requests with the same Idempotency-Key header get the same answer, and are paid once.\n\n",
        "Idempotency-Key 请求头相同的请求得到同一应答，只计费一次。\n\n");
    add_call_flags(*command, context, *flags);
    command->add_options({{"--port", &flags->port, "Port on 127.0.0.1; 0 picks a free one",
                           "127.0.0.1 上的端口；0 表示自动选择"}});
    on_call(command, context, [&context, flags] {
        return buy::run_as_buyer(context, *flags, [&](trade::Buyer& buyer) {
            return run_proxy(context, *flags, buyer);
        });
    });
}

}  // namespace sanquan::cli::call
