#include "client/bank/statements/marks.h"

#include <algorithm>
#include <map>
#include <span>

#include "client/bank/statements/cells.h"
#include "client/bank/statements/layout.h"
#include "client/import/sheets/heading_parts.h"
#include "client/support/pattern.h"

namespace sanquan::bank::statements {
namespace {

// BOUND: a reversal is compared with this many of the latest lines of its amount.
constexpr std::size_t kReversedCandidatesMax = 200;

// 0 if the reversal cannot belong to the line.
int reversal_likeness(const StatementLine& reversal, const StatementLine& line) {
    const auto differ = [](const std::string& one, const std::string& other) {
        return !one.empty() && !other.empty() && one != other;
    };
    const auto quotes = [&](const std::string& text) {
        return text.size() > 3 && reversal.remark.find(text) != std::string::npos;
    };
    if (differ(reversal.name, line.name) || differ(reversal.account, line.account)) {
        return 0;
    }
    const bool has_serial =
        !line.serial.empty() && (line.serial == reversal.serial || quotes(line.serial));
    const bool has_last_word = quotes(line.remark.substr(line.remark.rfind(' ') + 1));
    return 1 + (has_serial ? 8 : 0) + (has_last_word ? 4 : 0) +
           (line.name == reversal.name ? 2 : 0) + (line.day == reversal.day ? 1 : 0);
}

std::optional<std::size_t> find_reversed(const StatementLine& reversal,
                                         const std::vector<StatementLine>& lines,
                                         std::span<const std::size_t> candidates) {
    std::size_t best = 0;
    int most = 0;
    bool is_tied = false;
    for (const std::size_t index :
         candidates.last(std::min(candidates.size(), kReversedCandidatesMax))) {
        const StatementLine& line = lines[index];
        if (const int likeness = reversal_likeness(reversal, line); likeness >= most) {
            is_tied = likeness == most && (is_tied || line.name != lines[best].name ||
                                           line.remark != lines[best].remark);
            most = likeness;
            best = index;
        }
    }
    return most == 0 || is_tied ? std::nullopt : std::optional(best);
}

}  // namespace

int side_of(std::string_view word) {
    static const auto kIn = imports::listed_words(
        "贷 贷方 贷记 收 收入 收款 入 进 入账 进账 来账 转入 存入 汇入 贷收入 贷方收入 c "
        "cr crdt credit in deposit income");
    static const auto kOut = imports::listed_words(
        "借 借方 借记 付 支 支出 付款 出 出账 往账 转出 支取 汇出 借支出 借方支出 d dr db dbit "
        "debit out withdrawal expense");
    const std::string key = word_key(word);
    if (word == "+" || std::ranges::count(kIn, key) > 0) {
        return 1;
    }
    return word == "-" || std::ranges::count(kOut, key) > 0 ? -1 : 0;
}

std::string code_key(std::string_view code) {
    std::string key = imports::upper_cell(code);
    return key.erase(0, std::min(key.find_first_not_of('0'), key.size() - 1));
}

std::map<std::string, int> read_legend(std::string_view heading) {
    static const Pattern kWord("[0-9]+|[a-z]+|[^ -~]+");
    const std::size_t start = heading.find_first_of("([:0123456789");
    std::string note = plain_words(excerpt(heading.substr(std::min(start, heading.size()))));
    for (const std::string_view filler : {"、", "表示", "代表", "为", "—", "】"}) {
        while (erase_word(note, filler)) {
        }
    }
    const auto words = kWord.find_all(note);
    std::map<std::string, int> codes;
    for (std::size_t i = 0; i + 1 < words.size(); i += 2) {
        std::string code = words[i][0].text;
        std::string meaning = words[i + 1][0].text;
        if (code.size() > meaning.size() || has_digit(meaning)) {
            code.swap(meaning);
        }
        // "(借/贷)" and "(Dr/Cr)" name the sides, and explain no code.
        const bool is_code = has_digit(code) || (code.size() <= 2 && meaning.size() > code.size());
        if (is_code && side_of(meaning) != 0) {
            codes[code_key(code)] = side_of(meaning);
        }
    }
    const auto has_side = [&](int side) {
        return std::ranges::any_of(codes, [&](const auto& code) { return code.second == side; });
    };
    // "(C/D 贷/借)" pairs its words in another way.
    return has_side(1) && has_side(-1) ? codes : std::map<std::string, int>();
}

Posting posting_of(std::string_view status) {
    const std::string text = plain_words(status);
    if (mentions(text, {"未冲", "未对账", "未打印"})) {
        return Posting::kPosted;
    }
    if (mentions(text, {"失败", "不成功", "未成功", "拒绝", "作废", "取消", "关闭", "failed",
                        "rejected", "declined", "cancelled", "canceled", "void", "unsuccessful"})) {
        return Posting::kFailed;
    }
    if (text.ends_with("中") ||
        mentions(text, {"待", "未", "正在", "在途", "受理", "提交", "预约", "冻结", "挂账",
                        "pending", "pdng", "processing", "scheduled", "hold", "uncleared",
                        "unposted", "in progress", "not"})) {
        return Posting::kPending;
    }
    if (mentions(text,
                 {"冲", "抹账", "撤销", "退", "reversed", "reversal", "reverted", "returned"})) {
        return Posting::kUndone;
    }
    return text.empty() || mentions(text, {"成功", "正常", "完成", "入账", "记账", "到账", "已清算",
                                           "posted", "booked", "book", "completed", "cleared",
                                           "settled", "success", "successful", "ok"})
               ? Posting::kPosted
               : Posting::kUnknown;
}

bool is_flag_set(std::string_view flag) {
    const std::string text = plain_words(flag);
    return mentions(text, {"*", "1", "y", "yes", "true", "r", "是", "冲", "抹"}) &&
           !mentions(text, {"未", "非", "不", "无"});
}

bool says_pending(std::string_view text) {
    return mentions(plain_words(text), {"pending", "处理中", "待入账", "未入账", "在途"});
}

bool says_reversal(std::string_view text) {
    return mentions(plain_words(text), {"冲正", "冲账", "冲销", "冲回", "红冲", "抹账", "撤销",
                                        "reversal", "reversed"});
}

LineMark mark_of(const StatementLine& line, std::string_view status) {
    const std::string text = plain_words(line.remark + ' ' + std::string(status));
    if (says_reversal(text)) {
        return LineMark::kReversal;
    }
    // A member may well pay a "service fee", so the other party must be absent or one of the bank's inner accounts.
    const bool is_banks =
        line.name.empty()
            ? line.account.empty() && line.partial_account.empty()
            : mentions(line.name, {"手续费", "业务收入", "费收入", "应付利息", "利息支出"});
    if (is_banks && line.amount < 0 &&
        mentions(text, {"费", "fee", "fees", "charge", "charges", "commission"})) {
        return LineMark::kCharge;
    }
    if (is_banks && mentions(text, {"利息", "结息", "入息", "interest"})) {
        return LineMark::kInterest;
    }
    return mentions(text, {"退汇", "退票", "退回", "退款", "return", "returned"})
               ? LineMark::kReturn
               : LineMark::kNone;
}

void link_reversals(std::vector<StatementLine>& lines) {
    std::map<std::int64_t, std::vector<std::size_t>> standing;
    for (std::size_t index = 0; index < lines.size(); ++index) {
        StatementLine& line = lines[index];
        if (line.mark == LineMark::kReversal) {
            line.reverses = find_reversed(line, lines, standing[-line.amount]);
        }
        if (!line.reverses) {
            standing[line.amount].push_back(index);
            continue;
        }
        std::vector<std::size_t>& rivals = standing[-line.amount];
        rivals.erase(std::ranges::lower_bound(rivals, *line.reverses));
        // Some banks flag both lines of the pair.
        if (LineMark& mark = lines[*line.reverses].mark; mark == LineMark::kReversal) {
            mark = LineMark::kNone;
        }
    }
}

}  // namespace sanquan::bank::statements
