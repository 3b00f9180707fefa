#include "client/bank/statements/headings.h"

#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/support/pattern.h"

namespace sanquan::bank::statements {
namespace {

using HeadingWords = std::vector<std::pair<Field, std::string>>;

// The balance follows the day of booking, so that day comes first.
HeadingWords time_and_money_headings() {
    const std::string sum =
        "(交易|记账|本次|发生|transaction|txn|trade)?(金额|发生额|额|amount|amt)";
    const std::string in =
        "(贷方?|贷记|收入|存入|转入|汇入|入账|进账|来账|收款|收方|credits?|cr|deposits?|(paid|"
        "money)?in|receipts?|received|income|inflow)";
    const std::string out =
        "(借方?|借记|支出|支取|提取|取出|转出|汇出|出账|往账|付款|付方|付出|debits?|dr|withdrawals?"
        "|(paid|money)?out|payments?|spent|expenses?|outflow)";
    const auto side = [&](const std::string& word) {
        return word + "(" + sum + ")?" + word + "?|" + sum + word;
    };
    const std::string both = "(" + in + "(or)?" + out + "|" + out + "(or)?" + in +
                             "|收支|收付|进出|出入账?|来往账?|dc|cd)";
    return {
        {Field::kDate,
         "(银行)?(记账|入账|会计|账务|过账)日期?|(post(ing|ed)?|book(ing|ed)?|entry|completed)date|"
         "date(posted|booked)"},
        {Field::kDate,
         "(交易|发生|业务|到账|工作)日期?(时间)?|日期(时间)?|(transaction|trans?|txn|trade)?date("
         "time)?|day"},
        {Field::kTime,
         "(交易|记账|入账|发生|到账|账务|登记)?(时间戳?|时刻)|(transaction|txn|post(ing)?|booking)?"
         "time(stamp)?"},
        {Field::kValueDate, "起息日期?|(value|effective)(date|dt)"},
        {Field::kCredit, side(in)},
        {Field::kDebit, side(out)},
        {Field::kAmount, both + "?" + sum + both + "?|变动金额"},
        {Field::kDirection, "(交易)?" + both +
                                "(标志|标识|标记|方向|类型|类别|状态|indicator|flag|mark)?|(交易|"
                                "资金|记账)?(方向|流向)|direction"},
        {Field::kBalance,
         "(交易后?|本次|本笔|本方|当前|联机|实时|即时|账面|最新)?(账户)?(余额|结余|结存)|(running|"
         "account|ledger|book|aftertransaction)?bal(ance)?(after(transaction)?)?"},
        {Field::kBalance, "(账户)?可用余额|期末余额|(available|closing|ending)balance"},
        {Field::kDayBalance, "(日终|当日|本日|日末)余额|(endofday|dayend|daily)balance"},
        {Field::kCurrency,
         "(记账|账户)?(币种|币别|货币)(名称|代码)?|(account)?(currency|ccy)(code)?"},
        {Field::kCurrency, "交易(币种|币别|货币)|(transaction|trade)currency"},
    };
}

HeadingWords party_and_text_headings() {
    const std::string other =
        "((交易)?(对方|对手方?)|收付款?(方|人)|收款?付款?(方|人)|往来|counter(party)?|otherparty|"
        "payerpayee|payeepayer)";
    const std::string payer =
        "((付|汇)款?(人|方)?|转出方|payers?|remitters?|senders?|debtor|ordering(party|customer))";
    const std::string payee = "(收款?(人|方)?|转入方|payees?|beneficiarys?|recipients?|creditor)";
    const std::string name =
        "(单位|公司|客户|(账户|账号|account)(?=.))?(户名|名称?|全称|姓名|name)?";
    const std::string account =
        "(银行|单位|bank)?(账号|账户号?|卡号|账卡号|account(number|no)?|iban)(卡号|账号)?";
    const std::string bank = "(账户|账号)?(开户)?(银行|支行|行|机构|网点|bank)(行名|名称?|name)?";
    return {
        {Field::kAccount, other + account},
        {Field::kName, other + name},
        {Field::kName, "name"},
        {Field::kBank, other + bank},
        {Field::kParty,
         other + "(信息|(账号|账户)(与|及|和)?(户名|名称)|(户名|名称)(与|及|和)?账号)"},
        {Field::kPayerAccount, payer + account},
        {Field::kPayerName, payer + name},
        {Field::kPayerBank, payer + bank},
        {Field::kPayeeAccount, payee + account},
        {Field::kPayeeName, payee + name},
        {Field::kPayeeBank, payee + bank},
        {Field::kOwnAccount, "(本方|我方|查询|交易|企业|客户|own)?" + account},
        {Field::kSerial,
         "(账户明细编号)?(银行|核心|主机|账务)?(唯一)?(交易)?流水号?|(bank|transaction|txn)("
         "reference|ref|id)(number|no)?"},
        {Field::kSerial, "柜员(交易|流水)号|日志号|交易(编号|序号|参考号)|serial(number|no)?"},
        {Field::kStatus,
         "(交易|处理|记账|入账|当前)?(状态|结果)|(transaction|booking)?(status|state)"},
        {Field::kReversal,
         "(是否)?被?(冲正|冲账|冲销|冲补账?|抹账)(标志|标识|标记)?|reversal(indicator|flag)?"},
        {Field::kReturn, "(是否)?退汇(标志|标识|标记)?"},
        {Field::kType, "(交易|业务)?(类型|种类|类别)|(交易|业务)名称|(transaction|trn)?type"},
        {Field::kRemark,
         ".*(摘要|附言|用途|备注|附注|留言|说明|描述|参考号|原因)(信息|内容)?|(个性化|附加)信息|"
         "企业流水号|.*(description|narrative|narration|remarks?|memo|purpose|details|particulars|"
         "reference|remittanceinfo(rmation)?)(number|no)?|notes?|summary|message|text|ref"},
    };
}

// The patterns are matched byte by byte, so a character before "?" needs brackets.
Pattern compile_heading(std::string pattern) {
    constexpr std::size_t kCharacterBytes = 3;
    for (auto at = pattern.find('?'); at != std::string::npos; at = pattern.find('?', at + 1)) {
        if (static_cast<unsigned char>(pattern[at - 1]) >= 0x80) {
            pattern.insert(at, ")").insert(at - kCharacterBytes, "(");
        }
    }
    return Pattern(pattern);
}

}  // namespace

std::optional<HeadingMatch> match_heading(std::string_view heading) {
    static const auto kPatterns = [] {
        std::vector<std::pair<Field, Pattern>> patterns;
        for (const HeadingWords& words : {time_and_money_headings(), party_and_text_headings()}) {
            for (const auto& [field, pattern] : words) {
                patterns.emplace_back(field, compile_heading(pattern));
            }
        }
        return patterns;
    }();
    // A heading may have a note behind it, or the name of its group before it.
    const std::string plain = imports::plain_cell(heading);
    const std::string bare = plain.substr(0, plain.rfind('('));
    std::size_t rank = 0;
    for (const std::string& key :
         {word_key(plain), word_key(bare), word_key(bare.substr(bare.rfind('/') + 1))}) {
        for (const auto& [field, pattern] : kPatterns) {
            ++rank;
            if (!key.empty() && pattern.match(key)) {
                return HeadingMatch{field, rank};
            }
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::bank::statements
