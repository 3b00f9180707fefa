// `sanquan call`: one paid call, with the options and the output that curl's users know.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/evp.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <map>
#include <memory>
#include <tuple>

#include "client/cli/buy/offer_text.h"
#include "client/cli/buy/terminal_buyer.h"
#include "client/cli/call/call_dialogue.h"
#include "client/cli/call/commands.h"
#include "client/cli/call/next_call.h"
#include "client/cli/call/route_help.h"
#include "client/cli/queries/order_text.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/support/directory.h"
#include "client/support/open_file.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "client/support/write_file.h"
#include "client/trade/buy/fetch.h"
#include "client/trade/call/caller.h"
#include "client/trade/call/deposits.h"
#include "client/trade/call/packages.h"
#include "ledger/base/text.h"

namespace sanquan::cli::call {
namespace {

struct OneCallFlags : CallFlags {
    std::string target;
    std::string method;
    std::string id;
    std::string complaint;
    std::vector<std::string> data;
    std::vector<std::string> headers;
    std::filesystem::path out;
    bool include = false;
    bool fail = false;
};

Status take_header(const Context& context, const std::string& line, trade::CallRequest& request) {
    const std::string name = client::lower_ascii(line.substr(0, line.find(':')));
    const std::size_t start = std::min(line.find_first_not_of(' ', name.size() + 1), line.size());
    if (client::is_passed_request_header(name) && name.size() < line.size()) {
        request.headers.emplace_back(line.substr(0, name.size()), line.substr(start));
        return {};
    }
    const std::map<std::string, std::string*> values{{"content-type", &request.content_type},
                                                     {"accept", &request.accept},
                                                     {"idempotency-key", &request.id}};
    if (!values.contains(name) || name.size() == line.size()) {
        return fail(Code::kBadRequest,
                    context.say("-H takes 'Name: value' for Content-Type, Accept, Idempotency-Key, "
                                "{0}; no other header reaches the service",
                                "-H 的格式为 '名称: 值'，仅支持 Content-Type, Accept, "
                                "Idempotency-Key, {0}；其他请求头不会传给卖方服务",
                                fmt::format("{}", fmt::join(client::kPassedRequestHeaders, ", "))));
    }
    *values.at(name) = line.substr(start);
    return {};
}

// The defaults are curl's, so that the same id works here and through the proxy.
Result<trade::CallRequest> make_request(const Context& context, const OneCallFlags& flags) {
    trade::CallRequest request;
    trade::set_target(request, flags.target);
    request.method = flags.method;
    request.id = flags.id;
    request.accept = "*/*";
    for (const std::string& part : flags.data) {
        SANQUAN_TRY_ASSIGN(const std::string bytes, part.starts_with('@')
                                                        ? read_input(part.substr(1))
                                                        : Result<std::string>(part));
        request.body += (request.body.empty() ? "" : "&") + bytes;
        request.content_type = "application/x-www-form-urlencoded";
    }
    for (const std::string& line : flags.headers) {
        SANQUAN_TRY(take_header(context, line, request));
    }
    return request;
}

std::string head_of(const trade::CallAnswer& answer) {
    std::string head = fmt::format("HTTP/1.1 {0}\r\n", answer.response.status);
    for (const auto& [name, value] : trade::answer_headers(answer)) {
        head += value.empty() ? "" : fmt::format("{0}: {1}\r\n", name, value);
    }
    return head + fmt::format("Content-Length: {0}\r\n\r\n", answer.response.body.size());
}

// SECURITY: the seller's bytes must not steer a terminal. Pipes and files get them unchanged.
std::string for_terminal(std::string_view bytes) {
    std::string shown;
    while (!bytes.empty()) {
        const std::size_t end = std::min(bytes.find_first_of("\t\r\n"), bytes.size());
        shown += visible(bytes.substr(0, end));
        shown += bytes.substr(end).starts_with('\r') ? "" : bytes.substr(end, 1);
        bytes.remove_prefix(std::min(end + 1, bytes.size()));
    }
    return shown.empty() || shown.ends_with('\n') ? shown : shown + '\n';
}

// A reader that has had enough, such as `head`, has still received its answer.
Status print_bytes(const std::string& bytes) {
    const bool is_written = std::fwrite(bytes.data(), 1, bytes.size(), stdout) == bytes.size() &&
                            std::fflush(stdout) == 0;
    return is_written || errno == EPIPE
               ? Status()
               : fail(Code::kIo, "standard output: " + last_system_error());
}

std::string base64_of(const std::string& bytes) {
    std::vector<std::uint8_t> text(bytes.size() / 3 * 4 + 5);
    const int size = EVP_EncodeBlock(text.data(), as_octets(bytes), static_cast<int>(bytes.size()));
    return std::string(as_view(text.data(), static_cast<std::size_t>(size)));
}

boost::json::object answer_json(const OneCallFlags& flags, const trade::CallRequest& request,
                                const trade::CallAnswer& answer) {
    const client::HttpResponse& response = answer.response;
    boost::json::object shown{{"listing", flags.listing},
                              {"order", answer.order},
                              {"meter", answer.meter},
                              {"route", request.route},
                              {"id", answer.id},
                              {"status", response.status},
                              {"charged", answer.kind == "charged"},
                              {"replayed", answer.kind == "repeated"},
                              {"content_type", response.content_type}};
    boost::json::object& headers = shown["headers"].emplace_object();
    for (const auto& [name, value] : answer.headers) {
        headers[client::lower_ascii(name)] = value;
    }
    if (const std::string next = next_target(answer); !next.empty()) {
        shown["next"] = next;
    }
    if (!flags.out.empty()) {
        shown["file"] = flags.out.string();
    } else if (check_utf8(response.body)) {
        shown["body"] = response.body;
    } else {
        shown["body_base64"] = base64_of(response.body);
    }
    return shown;
}

Status show_answer(const Context& context, const OneCallFlags& flags,
                   const trade::CallRequest& request, const trade::CallAnswer& answer) {
    // A script must not take a redirect or "try later" for data.
    if (Status answered = check_answered(context, flags, answer); !answered) {
        SANQUAN_TRY(print_bytes(flags.include && !context.json ? head_of(answer) : ""));
        return answered;
    }
    if (flags.fail && answer.response.status >= 400) {
        return fail(Code::kCallRefused, "HTTP " + std::to_string(answer.response.status));
    }
    const std::string bytes = (flags.include ? head_of(answer) : "") + answer.response.body;
    // After 304 the file that is there is the answer.
    SANQUAN_TRY(flags.out.empty() || answer.response.status == 304
                    ? Status()
                    : replace_file(flags.out, bytes));
    if (context.json) {
        return print_bytes(boost::json::serialize(answer_json(flags, request, answer)) + '\n');
    }
    if (flags.out.empty()) {
        SANQUAN_TRY(print_bytes(::isatty(STDOUT_FILENO) == 1 ? for_terminal(bytes) : bytes));
    }
    tell_next_call(context, flags, answer);
    return {};
}

bool calls_for_complaint(Code code) {
    return code == Code::kCallFailed || code == Code::kApiNotServed ||
           code == Code::kSellerUnreachable || code == Code::kSellerAnswerInvalid ||
           code == Code::kSellerKeyWrong || code == Code::kNoService ||
           code == Code::kMeterTooEarly || code == Code::kCallsDisputed;
}

Status with_deposit_advice(const Context& context, const OneCallFlags& flags, trade::Buyer& buyer,
                           const Status& called) {
    if (called || !calls_for_complaint(called.error().code)) {
        return called;
    }
    const auto order = trade::load_call_order(buyer, flags.listing, flags.reference);
    const std::string advice = order ? deposit_advice(context, *order, flags.as) : "";
    return advice.empty() ? called : trade::with_advice(called.error(), advice);
}

Status call_offer(Context& context, OneCallFlags& flags, trade::Buyer& buyer,
                  const trade::Offer& offer, trade::CallRequest request) {
    flags.listing = offer.id;
    if (flags.target.empty()) {
        show_call_offer(context, buyer, offer, flags.as);
        return {};
    }
    SANQUAN_TRY(trade::check_request(context, *offer.calls, request));
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    SANQUAN_TRY_ASSIGN(flags.limit, buy::parse_money_flag(context, flags.limit_text));
    flags.spatial = context.directory().place_code(flags.spatial);
    CallDialogue dialogue(context, flags);
    SANQUAN_TRY_ASSIGN(const auto caller, open_caller(context, buyer, flags, offer, dialogue));
    auto wait = std::make_unique<Wait>("waiting for the seller's answer", "正在等待卖方应答");
    return caller->call(request, [&](const trade::CallAnswer& answer) {
        wait.reset();
        return show_answer(context, flags, request, answer);
    });
}

// A package may run out with this very call, while the next one is on the listing's successor.
Status run_call(Context& context, OneCallFlags& flags, trade::Buyer& buyer,
                const trade::CallRequest& request) {
    SANQUAN_TRY_ASSIGN(const trade::Offer offer,
                       trade::choose_call_offer(buyer, flags.listing, flags.reference));
    Status called = call_offer(context, flags, buyer, offer, request);
    if (called || offer.about.successor().empty() || !trade::lacks_licence(called.error().code)) {
        return called;
    }
    const auto next = trade::choose_call_offer(buyer, offer.id, flags.reference);
    return next && next->id != offer.id ? call_offer(context, flags, buyer, *next, request)
                                        : called;
}

Status run_complaint(const Context& context, const OneCallFlags& flags, trade::Buyer& buyer) {
    SANQUAN_TRY_ASSIGN(
        const trade::Order order,
        trade::complain_about_calls(buyer, {flags.listing, flags.reference, flags.complaint}));
    show(context, order.shown.json(),
         context.say("You have complained about order {0}. Calls pause until the complaint ends.\n",
                     "本方已就订单 {0} 提出投诉，投诉了结前暂停调用。\n", visible(order.id())) +
             order_outlook(context, order.shown, flags.as));
    return {};
}

void add_curl_flags(Subcommand& command, OneCallFlags& flags) {
    command.add_options({
        {"-d,--data,--data-binary", &flags.data,
         "The body: a text, @FILE, or @- for standard input",
         "请求正文：文本、@文件，或用 @- 读取标准输入", one_value_each()},
        {"-H,--header", &flags.headers,
         "A header, such as 'Content-Type: …', 'Accept: …' or 'If-None-Match: …'",
         "请求头，如 'Content-Type: …'、'Accept: …' 或 'If-None-Match: …'", one_value_each()},
        {"-X,--request", &flags.method, "GET or POST (default: the route's)",
         "GET 或 POST（默认按接口规定）"},
        {"--id", &flags.id,
         "Your name for this call; for a day it gives the same answer, paid once",
         "调用编号；一天之内，同一编号得到同一应答，只计费一次"},
        {"-o,--out,--output", &flags.out, "Save the answer in this file; - is standard output",
         "将应答保存到此文件；- 表示标准输出"},
        {"-i,--include", &flags.include, "Show status and headers too", "同时显示状态码和响应头"},
        {"-f,--fail", &flags.fail, "Fail if the service answers with a status of 400 or more",
         "卖方服务的状态码不低于 400 时，按失败处理"},
    });
}

}  // namespace

void add_call_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<OneCallFlags>();
    auto* command = app.add_subcommand(
        "call", context.say("Call an API that is sold by the call, and pay for the answer",
                            "调用按次出售的接口，并为应答付费"));
    add_call_flags(*command, context, *flags);
    command->add_option(
        "route", flags->target,
        context.say("ROUTE or 'ROUTE/VALUE?QUERY'; without it, only the terms are shown",
                    "接口名或 '接口名/路径参数?查询参数'；省略时只显示交易条件"));
    add_curl_flags(*command, *flags);
    command
        ->add_option(
            "--complain", flags->complaint,
            context.say("Instead of calling, complain about the rest of a package or entry fee; "
                        "name its listing or order",
                        "不发起调用，而以此理由就套餐或开通费的余额投诉；可指定挂牌或订单"))
        ->check([](const std::string& reason) { return reason.empty() ? "give a reason" : ""; },
                "REASON");
    command->footer(
        context.say(
            "The first call buys the licence and opens a meter. Only a successful answer is "
            "paid.\nIf the command is cut, run it again: it gets the same answer.\n\n",
            "首次调用时购买许可并开立计量账户。只有成功的应答才计费。\n命令中断后可再次运行"
            "，得到的应答相同。\n\n") +
        example_footer(context,
                       "sanquan call LISTING 'rain?city=kunming' --limit 10.00:CNY --as "
                       "lake-ferry\n  sanquan call LISTING forecast -d @question.json -H "
                       "'Content-Type: application/json' --as lake-ferry"));
    on_call(command, context, [&context, flags]() -> Status {
        if (flags->out == "-") {
            flags->out.clear();
        }
        SANQUAN_TRY_ASSIGN(const trade::CallRequest request, make_request(context, *flags));
        return buy::run_as_buyer(context, *flags, [&](trade::Buyer& buyer) {
            if (!flags->complaint.empty()) {
                return run_complaint(context, *flags, buyer);
            }
            return with_deposit_advice(context, *flags, buyer,
                                       run_call(context, *flags, buyer, request));
        });
    });
}

}  // namespace sanquan::cli::call
