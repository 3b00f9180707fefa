#include "client/bank/causes.h"

#include <algorithm>
#include <array>

namespace sanquan::bank {
namespace {

struct WaitingCause {
    std::string_view word;
    const char* english;
    const char* chinese;
};

constexpr auto kWaitingCauses = std::to_array<WaitingCause>({
    {"unidentified", "It has neither a valid reference nor a registered account.",
     "转账附言无效或缺失，付款账户也未登记。"},
    {"account_file_missing",
     "It has no valid reference, and the folder lacked the member's account file.",
     "转账附言无效或缺失，且导入时本地目录缺少该机构的收款账户文件。"},
    {"name_differs", "The payer's name is not the member's.", "付款户名与成员机构名称不符。"},
    {"name_missing", "The statement does not name the payer.", "对账单未提供付款户名。"},
    {"several_members", "It points to more than one member.", "转账附言或账户指向多家成员机构。"},
    {"credited_by_hand", "The member was credited this sum by hand at about that time.",
     "该成员机构在相近日期已有同额的手工入账。"},
    {"unknown_return", "It seems to undo a transfer, but no single line fits.",
     "疑似退汇或冲正，但无法确定对应的流水。"},
    {"reversed_deposit", "It reverses a deposit that was credited, which needs a correction.",
     "被冲正的入金已经入账，须办理入账更正。"},
    {"reversed", "A later line reverses it.", "该笔已被后续流水冲正。"},
    {"payout_differs", "It names a payout whose sum, account or state differs.",
     "与附言所指出金的金额、账户或状态不符。"},
    {"paid_twice", "It pays a payout that was already paid or ended.",
     "附言所指的出金此前已支付或已终止。"},
    {"unknown_debit", "No filed payout fits this debit.", "没有与该笔支出对应的出金。"},
    {"part", "It is a part of lines that were divided or joined.", "该笔由流水拆分或合并而来。"},
    {"struck", "It offsets a line that the account never had, whose money has moved on.",
     "该笔冲销账户中并不存在的流水，而原款项已作处理。"},
    {"opening", "The opening balance was wrong by this sum.", "期初余额与实际相差该金额。"},
    {"amended",
     "It may have been counted already, in a line that was struck or in the opening balance.",
     "该笔可能已计入被冲销的流水或期初余额。"},
    {"corrected", "Its credit was corrected.", "原入账已被更正。"},
    {"open_to_appeal",
     "Its credit was corrected, but an appeal can still restore it. If the money has moved on by "
     "then, the bank bears the loss.",
     "原入账已被更正，但仍可能因申诉而恢复；届时如款项已转出，损失由银行承担。"},
    {"sent_back_in_vain", "It was sent back before, and that transfer failed.",
     "此前曾原路退回，但转账未成功。"},
    {"note_missing", "The folder lacks its details; import that day's statement again.",
     "本地目录缺少该笔明细，请重新导入当日对账单。"},
});

}  // namespace

std::string waiting_reason(std::string_view cause, const Language& language) {
    const auto* found = std::ranges::find(kWaitingCauses, cause, &WaitingCause::word);
    return found == kWaitingCauses.end() ? "" : language.say(found->english, found->chinese);
}

}  // namespace sanquan::bank
