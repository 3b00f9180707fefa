#include "client/import/trades/sale_status.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <string_view>
#include <unordered_map>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_match.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"

namespace sanquan::imports {
namespace {

// BOUND: a longer text is a description, and only its start is read.
constexpr std::size_t kStatusBytesMax = 240;

constexpr std::string_view kUndoneWords =
    "退款|退货|退回|退单|退订|退费|退还|取消|撤销|撤消|撤单|撤回|作废|冲正|红冲|冲销|解除|已退|"
    "refunded|refunding|refunds|refund|cancelled|canceled|cancellation|cancel|voided|void|"
    "reversed|reversal|chargeback|charged back|revoked|rescinded|annulled|withdrawn";
constexpr std::string_view kOpenWords =
    "已关闭|交易关闭|订单关闭|trade closed|失败|不成功|未成功|未成交|未完成|未付款|未支付|未结算|"
    "未生效|未通过|未确认|未签约|未交割|未到账|未收款|待付|待支付|待确认|待审|待处理|待成交|待结算|"
    "待签|待交割|待交付|待发货|待收款|待定|等待|处理中|进行中|审核中|审批中|支付中|付款中|交易中|"
    "洽谈中|协商中|争议中|部分付款|部分支付|终止|中止|解约|拒绝|驳回|拒付|废单|流拍|流标|已失效|"
    "违约|未缴|待缴|"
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
    "已交付|已生效|已确认|已收款|正常|有效|已过户|已完结|已结清|已付清|已到账|已签约|已缴款|已通过|"
    "通过|completed|complete|success|successful|succeeded|"
    "trade success|trade finished|done|paid|settled|sold|finished|confirmed|executed|filled|"
    "delivered|closed won|ok|approved";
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

constexpr std::string_view kStatusWords = "状态|结果|进度|情况|status|state|result|outcome|stage";
constexpr std::string_view kSaleWords =
    "交易|成交|订单|合同|业务|转让|销售|买方|买家|卖方|卖家|货款|款项|记录|当前|最终|全额|全部|"
    "已经|已|"
    "trade|deal|order|sale|contract|transaction|buyer|record|current|final|fully|of|the";
// The steps of a sale, which a heading may ask about, and their opposites.
constexpr std::string_view kStepWords =
    "成交|付款|支付|付清|付讫|缴款|缴费|到账|收款|结算|结清|交割|交付|过户|履约|签约|签订|生效|"
    "有效|完成|成功|"
    "确认|审核|审批|通过|paid|payment|received|settled|settlement|delivered|signed|valid|effective|"
    "completed|"
    "complete|success|successful|confirmed|approved|sold|done|finished|executed";
constexpr std::string_view kOffWords =
    "删除|无效|失效|关闭|失败|违约|终止|中止|解约|过期|测试|deleted|removed|invalid|failed|unpaid|"
    "pending|"
    "expired|terminated|rejected|disputed|test|draft";
constexpr std::string_view kNegations = "未|不|没有|无|待|not|no|non";
constexpr std::string_view kAsideWords =
    "发票|开票|票据|收据|保证金|押金|定金|订金|挂牌|上架|佣金|手续费|服务费|税|质押|归档|评价|"
    "invoice|invoiced|"
    "invoicing|receipt|deposit|listing|commission|fee|fees|tax|vat";
// A remark with one of these speaks of what may happen, or of the data.
constexpr std::string_view kTermsWords =
    "条款|政策|规则|如果|如需|如有|若|则|可以|可申请|可随时|可全额|不可|不得|不能|不予|不支持|无需|"
    "无法|数据集|"
    "policy|terms|clause|if|may|can|cannot|right|dataset";

std::string status_text(std::string_view cell) {
    std::string text = simplified_cell(cell).substr(0, kStatusBytesMax);
    std::ranges::replace(text, '_', ' ');
    std::ranges::replace(text, '-', ' ');
    return text;
}

SaleStatus read_clause(const std::string& clause, bool is_remark) {
    const std::string rest = without_words(without_words(clause, kUndoneWords), kOpenWords);
    if (rest == clause) {
        return SaleStatus::kUnstated;
    }
    if (mentions(clause, kAsideWords) &&
        !mentions(clause, "已退款|交易|订单|合同|order|sale|trade")) {
        return SaleStatus::kAside;
    }
    // A dataset's title may well speak of refunds.
    const bool is_off =
        !has_letters(without_words(rest, kStatusFillers)) ||
        (mentions(clause, kTellingPhrases) && !mentions(clause, "数据|data|dataset")) ||
        (is_remark && mentions(clause, kUndoneWords) && !mentions(clause, kTermsWords));
    return is_off ? SaleStatus::kUnfinished : SaleStatus::kUnstated;
}

SaleStatus read_status_words(std::string text, bool is_under_status, bool is_remark) {
    const auto has_word = [&] {
        return mentions(text, kUndoneWords) || mentions(text, kOpenWords);
    };
    if (!has_letters(text) || !has_word()) {
        return SaleStatus::kUnstated;
    }
    text = without_words(std::move(text), kHarmlessPhrases);
    if (is_under_status && !mentions(text, kAsideWords)) {
        return has_word() ? SaleStatus::kUnfinished : SaleStatus::kUnstated;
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
    SaleStatus status = SaleStatus::kUnstated;
    for (const auto& clause : std::views::split(text, ',')) {
        const SaleStatus one = read_clause(std::string(clause.begin(), clause.end()), is_remark);
        if (one == SaleStatus::kUnfinished) {
            return one;
        }
        status = std::max(status, one);
    }
    return status;
}

// As "交易已完成" and "Paid (non-refundable)" do.
bool says_completed(const std::string& text) {
    const std::string start = text.substr(0, text.find_first_of("(,;"));
    return mentions(start, kCompletedWords) &&
           !has_letters(without_words(
               without_words(without_words(start, kCompletedWords), kStepWords), kSaleWords));
}

// What a heading makes of the values below it.
struct StatusHeading {
    bool is_status = false;
    bool is_own = false;
    bool is_remark = false;
    bool is_aside = false;
    bool asks_if_undone = false;     // 是否退款, 未付款, "refund amount", "cancelled at"
    bool asks_if_completed = false;  // 是否付款, "paid"

    explicit StatusHeading(const std::string& heading) {
        const std::string text = status_text(heading);
        is_status = mentions(without_words(text, "情况"), kStatusWords);
        is_remark = is_remark_heading(text);
        is_aside = mentions(text, kAsideWords);
        const std::string subject = without_words(text.substr(0, text.find('(')),
                                                  "是否|与否|标志|标记|标识|is|has|was|been|flag");
        const auto is_only = [&](std::string rest) {
            for (const std::string_view words : {kStepWords, kSaleWords, kStatusWords}) {
                rest = without_words(std::move(rest), words);
            }
            return !has_letters(rest);
        };
        is_own = is_status && is_only(subject);
        const std::string positive = without_words(without_words(subject, kUndoneWords), kOffWords);
        if (is_only(without_words(positive, kNegations)) &&
            (positive != subject || mentions(subject, kStepWords))) {
            asks_if_undone = (positive != subject) != mentions(positive, kNegations);
            asks_if_completed = !asks_if_undone;
        } else {
            asks_if_undone = mentions(text, kUndoneWords) &&
                             !mentions(text,
                                       "可|允许|支持|期限|截止|政策|条款|账|率|policy|deadline|"
                                       "period|terms|allowed|until|days|account|rate");
        }
    }

    [[nodiscard]] SaleStatus read(const std::string& text) const {
        const bool is_yes = is_one_of(text, "是|是的|有|yes|y|true|t|1|√|✓|✔");
        const bool is_no =
            is_one_of(text, "否|不是|没有|no|n|false|f|×|✗|✘") || (text == "0" && !is_status) ||
            (mentions(text, kStepWords) && mentions(text, kNegations) && !says_completed(text)) ||
            is_one_of(text, "未|未付|无效");
        const bool is_completed = says_completed(text);
        const bool is_figure = text.find_first_of("123456789") != std::string::npos;
        if ((asks_if_undone && (is_yes || is_completed || is_figure ||
                                is_one_of(plain_cell(without_words(text, "已")), kOffWords))) ||
            (asks_if_completed && is_no)) {
            return SaleStatus::kUnfinished;
        }
        const SaleStatus status = read_status_words(text, is_status, is_remark);
        const bool is_good =
            is_completed || (asks_if_completed && is_yes && !(is_status && is_figure));
        return status == SaleStatus::kUnstated && is_good ? SaleStatus::kCompleted : status;
    }

    // Beside the sale's own status, the status of an unknown thing counts only if it speaks of undoing.
    [[nodiscard]] bool is_about_sale(const std::string& text, bool has_own_status) const {
        return !is_aside &&
               (!has_own_status || is_own || is_remark || asks_if_undone || asks_if_completed ||
                mentions(text, kUndoneWords) || mentions(text, "交易|成交|订单|trade|order|sale"));
    }
};

}  // namespace

bool is_sale_status_heading(const std::string& heading) { return StatusHeading(heading).is_own; }

std::vector<SaleStatus> read_sale_statuses(const SheetTable& table, std::size_t column) {
    const StatusHeading heading(table.header.cells[column].text);
    const auto text_in = [&](const SheetRow& row) {
        return column < row.cells.size() ? std::string_view(row.cells[column].text) : "";
    };
    std::unordered_map<std::string_view, SaleStatus> by_value;
    bool has_completed = false;
    for (const SheetRow& row : table.rows) {
        if (const auto [entry, is_new] = by_value.try_emplace(text_in(row)); is_new) {
            entry->second = heading.read(status_text(entry->first));
            has_completed = has_completed || entry->second == SaleStatus::kCompleted;
        }
    }
    std::optional<bool> has_own_status;
    for (auto& [value, status] : by_value) {
        if ((heading.is_status || has_completed) && !heading.asks_if_undone &&
            status == SaleStatus::kUnstated) {
            const std::string text = status_text(value);
            const bool is_odd_one = heading.is_own && has_completed && !text.empty();
            status = is_odd_one || is_one_of(text, kWeakWords) ? SaleStatus::kUnfinished : status;
        }
        if (status != SaleStatus::kUnfinished) {
            continue;
        }
        if (!has_own_status) {
            has_own_status =
                std::ranges::any_of(table.header.cells | std::views::take(kMatchedColumnsMax),
                                    is_sale_status_heading, &SheetCell::text);
        }
        if (!heading.is_about_sale(status_text(value), *has_own_status)) {
            status = SaleStatus::kAside;
        }
    }
    std::vector<SaleStatus> statuses;
    statuses.reserve(table.rows.size());
    for (const SheetRow& row : table.rows) {
        statuses.push_back(by_value.at(text_in(row)));
    }
    return statuses;
}

}  // namespace sanquan::imports
