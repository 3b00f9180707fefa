#include "client/cli/call/next_call.h"

#include "client/cli/buy/terminal_buyer.h"
#include "client/lib/call_headers.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli::call {
namespace {

// SECURITY: the seller wrote the link, and a word that begins with a hyphen would be an option.
std::string target_of_link(std::string_view link) {
    const bool is_route = link.starts_with('/') && link.find_first_not_of("/-") == 1;
    return is_route ? std::string(link.substr(0, link.find('#')).substr(1)) : "";
}

std::string located_target(const trade::CallAnswer& answer) {
    return target_of_link(client::header_value(answer.headers, "Location"));
}

std::string command_for_target(const CallFlags& flags, const std::string& target) {
    return visible("sanquan call " + shell_word(flags.listing) + ' ' + shell_word(target) +
                   flag_with("reference", flags.reference) + flag_with("as", flags.as));
}

}  // namespace

std::string next_target(const trade::CallAnswer& answer) {
    return target_of_link(client::next_link(client::header_value(answer.headers, "Link")));
}

Status check_answered(const Context& context, const CallFlags& flags,
                      const trade::CallAnswer& answer) {
    const unsigned status = answer.response.status;
    if (status == 429 || status == 503) {
        return fail(
            Code::kCallFailed,
            context.say("the service is busy (HTTP {0}, Retry-After: {1}). This call costs "
                        "nothing; repeat it after that time.",
                        "卖方服务繁忙（HTTP {0}，Retry-After: {1}）。本次调用不计费，请届时重试。",
                        status, client::header_value(answer.headers, "Retry-After")));
    }
    if (status / 100 == 3 && status != 304) {
        return trade::with_advice(
            {Code::kCallFailed, "HTTP " + std::to_string(status)},
            context.say("This call costs nothing. The service points to:\n    {0}",
                        "本次调用不计费。卖方服务要求改为调用：\n    {0}",
                        command_for_target(flags, located_target(answer))));
    }
    return {};
}

void tell_next_call(const Context& context, const CallFlags& flags,
                    const trade::CallAnswer& answer) {
    if (const std::string next = next_target(answer); !next.empty()) {
        buy::tell(context, context.say("For the next page:\n    {0}", "获取下一页：\n    {0}",
                                       command_for_target(flags, next)));
    } else if (const std::string located = located_target(answer); !located.empty()) {
        buy::tell(context, context.say("For the result:\n    {0}", "获取结果：\n    {0}",
                                       command_for_target(flags, located)));
    } else if (answer.response.status == 304) {
        buy::tell(context, context.say("Nothing has changed, and this call costs nothing.",
                                       "内容没有变化，本次调用不计费。"));
    } else if (answer.response.status == 422) {
        buy::tell(context,
                  context.say("The service reports a failure, and this call costs nothing.",
                              "服务返回失败，本次调用不计费。"));
    }
}

}  // namespace sanquan::cli::call
