#include "client/cli/trades/sale_status.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <string_view>
#include <unordered_map>

#include "client/cli/trades/cell_words.h"
#include "client/formats/sheets/heading_parts.h"

namespace sanquan::cli {
namespace {

// BOUND: a longer text is a description, and only its start is read.
constexpr std::size_t kStatusBytesMax = 240;

constexpr std::string_view kUndoneWords =
    "退款|退货|退回|退单|退订|退费|退还|取消|撤销|撤消|撤单|撤回|作废|冲正|红冲|冲销|"
    "refunded|refunding|refunds|refund|cancelled|canceled|cancellation|cancel|voided|void|"
    "reversed|reversal|chargeback|charged back|revoked|rescinded|annulled|withdrawn";
constexpr std::string_view kOpenWords =
    "已关闭|交易关闭|订单关闭|trade closed|失败|不成功|未成功|未成交|未完成|未付款|未支付|未结算|"
    "未生效|未通过|未确认|未签约|未交割|未到账|未收款|待付|待支付|待确认|待审|待处理|待成交|待结算|"
    "待签|待交割|待交付|待发货|待收款|待定|等待|处理中|进行中|审核中|审批中|支付中|付款中|交易中|"
    "洽谈中|协商中|争议中|部分付款|部分支付|终止|中止|解约|拒绝|驳回|拒付|废单|流拍|流标|已失效|"
    "pending|awaiting|waiting|wait buyer|unpaid|not paid|partially paid|not completed|not complete|"
    "not settled|not sold|incomplete|unsettled|unconfirmed|unsuccessful|failed|failure|declined|"
    "rejected|denied|aborted|abandoned|terminated|disputed|on hold|in progress|in review|"
    "under review|closed lost";
// These have other meanings too, so they count only in a column of statuses.
constexpr std::string_view kWeakWords =
    "closed|open|new|draft|quote|quoted|processing|expired|returned|error|fail|test|lost|invalid|"
    "deleted|suspended|关闭|草稿|意向|报价|挂牌|已挂牌|挂牌中|过期|已过期|超时|已超时|无效|失效|"
    "异常|"
    "冻结|已冻结|暂停|已暂停|测试|已删除";
constexpr std::string_view kCompletedWords =
    "交易成功|交易完成|支付成功|付款成功|成功|已成交|成交|已完成|完成|已付款|已支付|已结算|已交割|"
    "已交付|已生效|已确认|已收款|正常|有效|completed|complete|success|successful|succeeded|"
    "trade success|trade finished|done|paid|settled|sold|finished|confirmed|executed|filled|"
    "delivered|closed won|ok";
// The phrases in which one of the words above does not mean that the sale is off.
constexpr std::string_view kHarmlessPhrases =
    "不予退款|不支持退款|支持退款|没有退款|可退款|未退款|无退款|不退款|退款失败|退款关闭|可退货|"
    "未退货|无退货|可取消|未取消|可撤销|未撤销|未作废|交易中心|处理中心|支付中心|no refunds|no "
    "refund|"
    "not refunded|refund failed|not cancelled|not canceled|no cancellation|not void|not disputed";
// What may surround such a word in a remark that says nothing else.
constexpr std::string_view kStatusFillers =
    "已经|已|被|交易|订单|合同|买家|卖家|买方|卖方|客户|用户|双方|系统|平台|全额|全部|部分|申请|"
    "成功|完成|超时|自动|支付|付款|审核|确认|协商|处理|正在|此单|该单|本单|该笔|此笔|原路|状态|"
    "款|核|批|约|署|中|了|于|年|月|日|元|the|a|order|trade|deal|sale|transaction|payment|contract|"
    "buyer|seller|customer|user|status|is|was|has|been|to|be|by|on|in|for|full|fully|partial|"
    "partially|partly|requested|issued|approval|confirmation|review|settlement|signature|pay";
// These settle it inside a longer remark too.
constexpr std::string_view kTellingPhrases =
    "已退款|已退货|已全额退|已部分退|已取消|已撤销|已作废|已终止|交易关闭|交易取消|交易失败|"
    "退款成功|was refunded|been refunded|refunded on|refunded to|refunded by|refunded due|"
    "refunded after|was cancelled|was canceled|been cancelled|been canceled|cancelled by|"
    "canceled by|cancelled on|canceled on|cancelled due|canceled due|payment failed";

std::string status_text(std::string_view cell) {
    std::string text = simplified_cell(cell).substr(0, kStatusBytesMax);
    std::ranges::replace(text, '_', ' ');
    std::ranges::replace(text, '-', ' ');
    return text;
}

bool clause_calls_off(const std::string& clause) {
    const std::string rest = without_words(without_words(clause, kUndoneWords), kOpenWords);
    if (rest == clause) {
        return false;
    }
    // A dataset's title may well speak of refunds.
    return !has_letters(without_words(rest, kStatusFillers)) ||
           (mentions(clause, kTellingPhrases) && !mentions(clause, "数据|data|dataset"));
}

bool calls_off(std::string text, bool is_under_status) {
    const auto has_word = [&] {
        return mentions(text, kUndoneWords) || mentions(text, kOpenWords);
    };
    if (!has_letters(text) || !has_word()) {
        return false;
    }
    text = without_words(std::move(text), kHarmlessPhrases);
    if (is_under_status) {
        return has_word();
    }
    for (const std::string_view sign : {"。", "、", "【", "】", "—"}) {
        for (auto at = text.find(sign); at != std::string::npos; at = text.find(sign)) {
            text.replace(at, sign.size(), ",");
        }
    }
    std::ranges::replace_if(
        text,
        [](char c) { return std::string_view(";:.!()[]/").find(c) != std::string_view::npos; },
        ',');
    return std::ranges::any_of(std::views::split(text, ','), [](const auto& clause) {
        return clause_calls_off(std::string(clause.begin(), clause.end()));
    });
}

// What a heading makes of the values below it.
struct StatusHeading {
    bool is_status = false;
    bool asks_if_undone = false;     // 是否退款, "refund amount", "cancelled at"
    bool asks_if_completed = false;  // 是否成交, "paid"

    explicit StatusHeading(const std::string& heading) {
        const std::string text = status_text(heading);
        is_status = mentions(text, "状态|结果|进度|status|state|result|outcome|stage");
        asks_if_undone = mentions(text, kUndoneWords) &&
                         !mentions(text,
                                   "可|允许|支持|期限|截止|政策|条款|账|率|policy|deadline|"
                                   "period|terms|allowed|until|days|account|rate");
        const std::string subject = without_words(text, "是否|is|?");
        asks_if_completed = mentions(subject, kCompletedWords) &&
                            !has_letters(without_words(subject, kCompletedWords));
    }

    [[nodiscard]] SaleStatus read(const std::string& text) const {
        const bool is_yes = is_one_of(text, "是|yes|y|true|1|√|✓");
        const bool is_completed = is_one_of(text, kCompletedWords);
        const bool is_figure = text.find_first_of("123456789") != std::string::npos;
        if (calls_off(text, is_status) ||
            (asks_if_undone && (is_yes || is_completed || is_figure)) ||
            (asks_if_completed && is_one_of(text, "否|no|n|false|0|×"))) {
            return SaleStatus::kUnfinished;
        }
        return is_completed || (asks_if_completed && is_yes) ? SaleStatus::kCompleted
                                                             : SaleStatus::kUnstated;
    }
};

}  // namespace

std::vector<SaleStatus> read_sale_statuses(const SheetTable& table, std::size_t column) {
    const StatusHeading heading(table.header.cells[column].text);
    const auto text_in = [&](const SheetRow& row) {
        return column < row.cells.size() ? std::string_view(row.cells[column].text) : "";
    };
    std::unordered_map<std::string_view, SaleStatus> by_value;
    bool holds_statuses = heading.is_status;
    for (const SheetRow& row : table.rows) {
        if (const auto [entry, is_new] = by_value.try_emplace(text_in(row)); is_new) {
            entry->second = heading.read(status_text(entry->first));
            holds_statuses = holds_statuses || entry->second == SaleStatus::kCompleted;
        }
    }
    for (auto& [value, status] : by_value) {
        if (holds_statuses && !heading.asks_if_undone &&
            is_one_of(status_text(value), kWeakWords)) {
            status = SaleStatus::kUnfinished;
        }
    }
    std::vector<SaleStatus> statuses;
    statuses.reserve(table.rows.size());
    for (const SheetRow& row : table.rows) {
        statuses.push_back(by_value.at(text_in(row)));
    }
    return statuses;
}

}  // namespace sanquan::cli
