#include "client/cli/shell/text_warning.h"

#include <utility>

#include "client/cli/shell/confirm.h"
#include "client/inspect/free_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kWarnedTextsMax = 10;

std::string text_warning(const Context& context, const inspect::PrivateText& found) {
    if (found.is_case_reason) {
        return context.say(
            "Warning: every node's operator can read this reason, and it can never be erased. "
            "`sanquan case` keeps it off the ledger:\n  {0}",
            "警告：各节点的运维方都能读到此理由，且永远无法删除。用 `sanquan case` "
            "办理，理由不会写入账本：\n  {0}",
            visible(found.text));
    }
    return context.say(
        "Warning: this text seems to hold a person's ID number, mobile number, bank card or e-mail "
        "address. Once on the ledger, it can never be erased:\n  {0}",
        "警告：以下文字疑似含有个人的身份证号、手机号、银行卡号或电子邮箱，写入账本后永远无法删除："
        "\n  {0}",
        visible(found.text));
}

}  // namespace

TextWarning::TextWarning(const Context& context, bool may_ask)
    : context_(context), may_ask_(may_ask), check_([this](ByteView body) { return check(body); }) {}

Status TextWarning::check(ByteView body) {
    const auto texts = inspect::find_private_texts(body);
    if (texts.empty()) {
        return {};
    }
    const std::lock_guard lock(mutex_);
    for (const inspect::PrivateText& found : texts) {
        if (shown_.size() <= kWarnedTextsMax && shown_.insert(found.text).second) {
            context_.warn(
                shown_.size() <= kWarnedTextsMax
                    ? text_warning(context_, found)
                    : context_.say("Further such texts are not shown.", "其余同类文字不再列出。"));
        }
    }
    if (std::exchange(may_ask_, false) && can_ask(context_)) {
        is_refused_ = !agrees_or_is_absent(context_);
    }
    if (is_refused_) {
        return fail(Code::kNotConfirmed,
                    context_.say("this text was not signed; change it, and run the command again",
                                 "该文字未签署；请修改后重新运行命令"));
    }
    return {};
}

}  // namespace sanquan::cli
