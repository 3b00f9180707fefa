#include "node/reports/alerts/alert.h"

#include <algorithm>
#include <array>

#include "ledger/base/number.h"

namespace sanquan::alerts {
namespace {

struct RuleWords {
    std::string_view word;
    std::string_view zh;
    std::string_view sentence;
    std::string_view sentence_zh;
};

constexpr auto kRuleWords = std::to_array<RuleWords>({
#define SANQUAN_ALERT_RULE(Name, word, zh, sentence, sentence_zh) {word, zh, sentence, sentence_zh},
#include "node/reports/alerts/rules.def"
#undef SANQUAN_ALERT_RULE
});

// These hold only ids and figures, so a line break can separate them.
constexpr std::array kTextFields = {
    &Alert::asset,  &Alert::party,    &Alert::sector,      &Alert::parties, &Alert::currency,
    &Alert::amount, &Alert::compared, &Alert::count,       &Alert::span_ms, &Alert::threshold,
    &Alert::rows,   &Alert::day,      &Alert::transactions};

std::string with_figure(std::string_view sentence, const Alert& alert) {
    const auto mark = sentence.find_first_of("#@");
    std::string text(sentence.substr(0, mark));
    if (mark != std::string_view::npos) {
        text.append(sentence[mark] == '#' ? alert.count : alert.day)
            .append(sentence.substr(mark + 1));
    }
    return text;
}

}  // namespace

std::string_view word_of(Rule rule) { return kRuleWords[static_cast<std::size_t>(rule)].word; }

Result<Rule> rule_named(std::string_view word) {
    const auto* found = std::ranges::find(kRuleWords, word, &RuleWords::word);
    if (found != kRuleWords.end()) {
        return static_cast<Rule>(found - kRuleWords.begin());
    }
    std::string message = "rule must be one of:";
    for (const RuleWords& rule : kRuleWords) {
        message.append(" ").append(rule.word);
    }
    return fail(Code::kBadRequest, message);
}

std::string text_of(const AlertId& id) {
    return journal::id_of(id.place).append("-").append(std::to_string(id.number));
}

std::optional<AlertId> parse_alert_id(std::string_view text) {
    const auto dash = text.find('-');
    const auto place = journal::parse_place(text.substr(0, dash));
    if (!place || dash == std::string_view::npos) {
        return std::nullopt;
    }
    const AlertId id{*place,
                     parse_whole<decltype(AlertId::number)>(text.substr(dash + 1)).value_or(0)};
    return text_of(id) == text ? std::optional(id) : std::nullopt;
}

bool Alert::names(const std::string& organisation) const {
    return (' ' + parties + ' ').find(' ' + organisation + ' ') != std::string::npos;
}

bool Alert::concerns(const std::string& code) const {
    return (' ' + asset + ' ').find(' ' + code + ' ') != std::string::npos;
}

bool Alert::is_for(bool with_deals, bool is_about_party) const {
    return with_deals ? audience != Audience::kWithoutDeals || is_about_party
                      : audience != Audience::kWithDeals;
}

Bytes encode_alert(const Alert& alert) {
    Bytes bytes = text_of(alert.id);
    bytes.append("\n").append(std::to_string(alert.time.value));
    bytes.append("\n").append(word_of(alert.rule));
    bytes.append("\n").push_back(static_cast<char>(alert.audience));
    for (const auto field : kTextFields) {
        bytes.append("\n").append(alert.*field);
    }
    return bytes;
}

Result<Alert> decode_alert(ByteView bytes) {
    const auto take = [&bytes] {
        const ByteView line = bytes.substr(0, bytes.find('\n'));
        bytes.remove_prefix(std::min(line.size() + 1, bytes.size()));
        return line;
    };
    Alert alert;
    const auto id = parse_alert_id(take());
    alert.time.value = parse_whole<std::uint64_t>(take()).value_or(0);
    const auto rule = rule_named(take());
    const ByteView audience = take();
    for (const auto field : kTextFields) {
        alert.*field = take();
    }
    if (!id || !rule || audience.size() != 1 || alert.transactions.empty() || !bytes.empty()) {
        return fail(Code::kCorrupt, "a stored alert is damaged; restart the node to rebuild it");
    }
    alert.id = *id;
    alert.rule = *rule;
    alert.audience = static_cast<Audience>(audience.front());
    return alert;
}

journal::Table alert_table(const std::vector<Alert>& alerts) {
    using journal::Cell;
    using enum journal::Type;
    journal::Table table{"alerts",
                         "交易预警",
                         {{"id", "编号"},
                          {"height", "高度", kNumber},
                          {"time", "时间", kTime},
                          {"rule", "规则"},
                          {"asset", "资产"},
                          {"party", "主体", kParty},
                          {"sector", "行业"},
                          {"parties", "相关方", kList},
                          {"currency", "币种"},
                          {"amount", "金额", kMoney},
                          {"compared", "对比金额", kMoney},
                          {"count", "数量", kNumber},
                          {"span_ms", "时间跨度（毫秒）", kNumber},
                          {"threshold", "阈值"},
                          {"sentence", "说明"},
                          {"rows", "流水编号", kList},
                          {"transactions", "提交编号", kList},
                          {"day", "对账日", kText, /*is_field_only=*/true}}};
    table.rows.reserve(alerts.size());
    for (const Alert& alert : alerts) {
        const RuleWords& words = kRuleWords[static_cast<std::size_t>(alert.rule)];
        table.rows.push_back(
            {text_of(alert.id), alert.id.place.height, alert.time,
             Cell(std::string(words.word), std::string(words.zh)), alert.asset, alert.party,
             alert.sector, alert.parties, alert.currency, alert.amount, alert.compared, alert.count,
             alert.span_ms, alert.threshold,
             Cell(with_figure(words.sentence, alert), with_figure(words.sentence_zh, alert)),
             alert.rows, alert.transactions, alert.day});
    }
    return table;
}

}  // namespace sanquan::alerts
