#include "client/cli/queries/edition_text.h"

#include <boost/json/array.hpp>
#include <cstdint>
#include <sstream>

#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/visible.h"
#include "ledger/display/word_tables.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

void append_clause(const Context& context, std::string& text, const std::string& clause) {
    if (!clause.empty()) {
        text.append(text.empty() ? "" : context.say(", ", "，")).append(clause);
    }
}

std::string punctuality_clause(const Context& context, const api::Series& series) {
    const std::uint64_t on_time = series.on_time();
    const std::uint64_t judged = on_time + series.late();
    return judged == 0
               ? std::string()
               : context.say("{0} of {1} on time", "{1} 期中 {0} 期按时发布", on_time, judged);
}

std::string publishers_line(const Context& context, const api::Series& series) {
    std::string names;
    for (const api::Publisher& publisher : series.publishers()) {
        const std::string name = context.directory().organisation(publisher.organisation());
        append_clause(context, names,
                      publisher.by_server()
                          ? context.say("{0} and its servers", "{0}及其服务器", name)
                          : name);
    }
    return names.empty() ? names
                         : context.say("The owners let these publish: {0}.\n",
                                       "所有权人指定的发布方：{0}。\n", names);
}

std::string no_data_line(const Context& context, const api::Series& series) {
    // Days and months are China's, wherever the reader is.
    const bool has_whole_days = series.calendar().length_ms() % 86'400'000 == 0;
    std::string periods;
    for (const std::uint64_t begins : series.no_data_ms()) {
        append_clause(
            context, periods,
            has_whole_days ? date_text({begins}, Zone()) : time_text({begins}, context.zone));
    }
    return periods.empty() ? periods
                           : context.say("The seller says that these periods have no data: {0}.\n",
                                         "卖方声明以下周期无数据：{0}。\n", periods);
}

std::string included_words(const Context& context, const wire::Plan& plan) {
    if (plan.history_ms() == UINT64_MAX) {
        return plan.subscription()
                   ? context.say("all earlier editions and those during the term",
                                 "含全部历史版次及许可期内的新版次")
                   : context.say("all editions up to the order", "含下单前的全部版次");
    }
    if (plan.history_ms() == 0) {
        return plan.subscription() ? context.say("the newest edition and those during the term",
                                                 "含最新版次及许可期内的新版次")
                                   : "";
    }
    const std::string history = duration_text(plan.history_ms(), context.chinese);
    return plan.subscription()
               ? context.say("the editions of the last {0} and those during the term",
                             "含此前 {0} 内的版次及许可期内的新版次", history)
               : context.say("the editions of the last {0}", "含此前 {0} 内的版次", history);
}

std::string stop_words(const Context& context, const api::EditionStop& stop) {
    if (!stop.upheld_by().empty()) {
        return context.say("stopped, upheld on appeal", "已叫停（申诉后维持）");
    }
    return stop.appealed_ms() != 0 ? context.say("stopped, appealed", "已叫停（申诉中）")
                                   : context.say("stopped", "已叫停");
}

}  // namespace

std::string frequency_text(const Context& context, const std::string& period) {
    static const WordList kSpellings("periods");
    std::istringstream words{std::string(kSpellings.find(period))};
    for (std::string word; words >> word;) {
        const bool is_chinese = static_cast<unsigned char>(word.front()) >= 0x80;
        if (is_chinese == context.chinese) {
            return word;
        }
    }
    return visible(period);
}

std::string series_text(const Context& context, const api::Series& series) {
    std::string text;
    if (series.live()) {
        text = context.say("updates: {0}", "更新频率：{0}",
                           frequency_text(context, series.frequency()));
    }
    append_clause(context, text, context.say("editions: {0}", "共 {0} 个版次", series.editions()));
    append_clause(context, text, punctuality_clause(context, series));
    if (series.repeated() > 0) {
        append_clause(context, text,
                      context.say("recent editions that repeat earlier bytes: {0}",
                                  "近期有 {0} 个版次与此前内容相同", series.repeated()));
    }
    return text;
}

std::string series_outlook(const Context& context, const api::Series& series) {
    if (series.empty()) {
        return {};
    }
    const bool is_live = series.live();
    std::string lines =
        is_live ? context.say("A series; {0}.\n", "连续更新的系列；{0}。\n",
                              series_text(context, series))
                : context.say("A file with corrections; {0}.\n", "有更正的单次文件；{0}。\n",
                              series_text(context, series));
    if (is_live && !series.approved()) {
        lines += context.say("The offices have yet to approve the series as it is described now.\n",
                             "主管部门尚未按当前描述批准该系列。\n");
    } else if (const std::uint64_t due_ms = series.due_ms(); due_ms != 0) {
        const std::string due = time_text({due_ms}, context.zone);
        lines += series.overdue() ? context.say("The next edition has been OVERDUE since {0}.\n",
                                                "下一版次自 {0} 起已逾期。\n", due)
                                  : context.say("The next edition is due by {0}.\n",
                                                "下一版次应于 {0} 前发布。\n", due);
    }
    if (const auto waiting = series.waiting(); !waiting.empty()) {
        lines += context.say("These editions wait for an office: {0}.\n",
                             "等待主管部门审查的版次：{0}。\n",
                             value_text(context, "", json::array(waiting.begin(), waiting.end())));
    }
    if (const auto offices = series.reviewers(); is_live && !offices.empty()) {
        lines +=
            context.say("Each edition first goes to: {0}.\n", "每个版次须先经以下部门审查：{0}。\n",
                        value_text(context, "role", json::array(offices.begin(), offices.end())));
    }
    return lines + no_data_line(context, series) + publishers_line(context, series);
}

std::string plan_text(const Context& context, const wire::Plan& plan) {
    std::string text = visible(plan.name());
    append_clause(
        context, text,
        plan.trial() ? context.say("one trial for each buyer", "每个买方限试用一次") : "");
    append_clause(context, text, included_words(context, plan));
    return text;
}

std::string edition_state_text(const Context& context, const api::Edition& edition) {
    const api::EditionStatus status = edition.status();
    const std::string state = edition.state();
    std::string text;
    if (status == api::EditionStatus::kStopped) {
        text = stop_words(context, edition.stop());
    } else if (status == api::EditionStatus::kWaiting) {
        text = edition.replaced_by() == 0 ? context.say("waits for an office", "待审查")
                                          : context.say("never published", "未曾发布");
    } else if (!state.empty() && state != "OK") {
        text = visible(state);
    }
    if (edition.withdrawn_ms() != 0) {
        append_clause(context, text, context.say("withdrawn", "已撤回"));
    }
    if (const std::uint64_t next = edition.replaced_by(); next != 0) {
        append_clause(context, text, context.say("replaced by {0}", "已由第 {0} 版更正", next));
    }
    if (text.empty()) {
        text = context.say("published", "已发布");
    }
    if (const std::uint64_t earlier = edition.replaces(); earlier != 0) {
        append_clause(context, text, context.say("corrects {0}", "更正第 {0} 版", earlier));
    }
    if (const std::uint64_t same = edition.repeats(); same != 0) {
        append_clause(context, text, context.say("same bytes as {0}", "与第 {0} 版内容相同", same));
    }
    append_clause(context, text, edition.late() ? context.say("late", "逾期发布") : "");
    return text;
}

std::string editions_table(const Context& context, const std::vector<api::Edition>& editions) {
    const bool is_licensed = !editions.empty() && editions.front().has_included();
    std::vector<std::vector<std::string>> rows{
        {context.say("edition", "版次"), context.say("date", "数据日期"),
         context.say("file", "文件名"), context.say("bytes", "字节数"),
         context.say("state", "状态"), context.say("note", "说明")}};
    if (is_licensed) {
        rows.front().emplace_back(context.say("included", "许可包含"));
    }
    for (const api::Edition& edition : editions) {
        const auto cell = [](const std::string& value) {
            return value.empty() ? "-" : visible(value);
        };
        const std::uint64_t size = edition.size();
        rows.push_back({std::to_string(edition.number()), cell(edition.date()),
                        cell(edition.name()), size == 0 ? "-" : std::to_string(size),
                        edition_state_text(context, edition), cell(edition.note())});
        if (is_licensed) {
            rows.back().push_back(word_text(context, edition.included() == "OK" ? "yes" : "no"));
        }
    }
    return table(context, rows);
}

std::string edition_page(const Context& context, const api::Edition& edition) {
    const std::string heading =
        context.say("Edition {0} of {1}: {2}\n", "{1} 第 {0} 版：{2}\n", edition.number(),
                    context.directory().asset(edition.asset()),
                    paint(context, 'b', edition_state_text(context, edition)));
    json::object shown = edition.json();
    for (const char* told : {"asset", "number", "status", "state", "replaces", "replaced_by",
                             "original", "latest", "late", "dated_ms", "repeats"}) {
        shown.stable_erase(told);
    }
    if (edition.size() == 0) {
        shown.stable_erase("size");
    }
    return heading + record_text(context, shown, 2);
}

std::string take_product_lines(const Context& context, json::object& shown) {
    const api::ListingAbout about(api::Part::unchecked(shown));
    std::string lines;
    wire::Plan plan;
    if (read_record(about.plan().json(), plan) && !plan_text(context, plan).empty()) {
        lines += context.say("Plan: {0}.\n", "套餐：{0}。\n", plan_text(context, plan));
    }
    if (about.trial_used()) {
        lines += context.say("You have had your trial.\n", "贵方已试用过。\n");
    }
    lines += series_outlook(context, about.series());
    if (about.has_customers()) {
        lines += context.say("Running licences that you sold: {0}.\n",
                             "贵方售出且仍有效的许可：{0} 项。\n", about.customers());
    }
    if (about.has_undeliverable()) {
        lines += context.say("The seller's service has been UNABLE to deliver this since {0}.\n",
                             "卖方的交付服务自 {0} 起无法交付该挂牌。\n",
                             time_text({about.undeliverable().since_ms()}, context.zone));
    }
    if (!plan.replaces().empty()) {
        lines += context.say("It was made to replace listing {0}.\n", "本挂牌用于取代挂牌 {0}。\n",
                             visible(plan.replaces()));
    }
    if (const std::string successor = about.successor(); !successor.empty()) {
        lines += context.say("Another listing has taken its place:\n    sanquan market show {0}\n",
                             "本挂牌已被取代，请查看：\n    sanquan market show {0}\n",
                             visible(successor));
    }
    for (const char* told :
         {"plan", "trial_used", "series", "customers", "undeliverable", "successor"}) {
        shown.stable_erase(told);
    }
    return lines;
}

}  // namespace sanquan::cli
