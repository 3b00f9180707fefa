#include "client/cli/provide/provision_text.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstddef>
#include <utility>

#include "client/cli/queries/steps_text.h"
#include "client/cli/sell/sale_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/trade/sell/entrusting_plan.h"
#include "client/trade/sell/files/series_sale.h"
#include "client/trade/sell/provision_plan.h"
#include "client/trade/sell/sale_quotas.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kProvisionsNamedMax = 3;

using CountedLines = std::map<std::string, std::size_t>;

std::string counted_lines_text(const CountedLines& lines) {
    std::string text;
    for (const auto& [line, count] : lines) {
        text += line.empty() ? "" : fmt::format("{:>6}  {}\n", count, line);
    }
    return text;
}

// All that has legal weight, or that lets somebody read the file.
void count_declarations(const Context& context, const trade::SellingParty& party,
                        const trade::Sale& sale, CountedLines& lines) {
    const wire::RegisterAsset& asset = sale.registration;
    ++lines[sale.file.asset.empty()
                ? context.say("new: {0}, {1}, {2}", "新登记：{0}，{1}，{2}",
                              word_text(context, wire::SourceClass_Name(asset.source_class())),
                              word_text(context, wire::Level_Name(asset.level())),
                              context.directory().sector(asset.sector()))
                : context.say("already in your catalogue", "已在本方目录中")];
    if (const std::string host = trade::planned_host(party, sale); !host.empty()) {
        ++lines[context.say("uploaded to {0}, which can read them", "上传至 {0}，该方可读取文件",
                            context.directory().organisation(host))];
    }
    ++lines[trade::is_series(sale) ? context.say("series, for which you promise further editions",
                                                 "连续更新的系列，贵方承诺发布后续版次")
                                   : ""];
    ++lines[sale.inside.file.skipped_files == 0
                ? ""
                : context.say("not read in full, so they may hold people's identifiers",
                              "未能完整读取，其中可能含有个人标识")];
    ++lines[sale.inside.explanations.empty()
                ? ""
                : context.say("with identifiers that you say are not personal",
                              "含有贵方声明不属于个人信息的标识")];
    ++lines[trade::waits_for_quota(sale)
                ? context.say("wait for a later round, because of your quota",
                              "超出配额，留待下一轮")
                : ""];
}

std::string awaited_step_line(Context& context, const std::string& as, const api::SaleStep& step) {
    const std::string title = visible(context.chinese ? step.title().zh() : step.title().en());
    if (step.state() == api::SaleStepState::kWaiting) {
        return context.say("  {0}: not before {1}\n", "  {0}：不早于 {1}\n", title,
                           date_text({step.not_before_ms()}, context.zone));
    }
    const std::string signer = step_signer_flag(context, step);
    if (step.command().starts_with("sanquan approve")) {
        return "  " + visible("sanquan approve --all" + flag_with("from", as) + signer) + '\n';
    }
    return context.say("  {0}: see sanquan waiting{1}\n", "  {0}：见 sanquan waiting{1}\n", title,
                       visible(signer));
}

std::string provision_delivery_advice(const Context& context, const trade::SellingParty& party,
                                      const std::string& as, const trade::Sale& sale) {
    if (!trade::planned_host(party, sale).empty() || sale.way.is_done("serve")) {
        return party.host.empty() && !party.server.empty()
                   ? context.say("Your server {0} needs the files, and their entries from {1}.\n",
                                 "须将文件及其在 {1} 中的条目复制到服务器 {0}。\n",
                                 visible(party.server),
                                 visible((party.folder / seller::kFileListName).string()))
                   : "";
    }
    return party.host.empty()
               ? context.say(
                     "Nobody delivers the data yet. Run this again with --host HOST, or start "
                     "`sanquan serve{0}`.\n",
                     "目前无人交付数据。请加 --host 代存方 重新执行，或启动 `sanquan serve{0}`。\n",
                     flag_with("as", as))
               : context.say(
                     "Data that is not open goes to your host only with your consent. Run this "
                     "again with --host {0}.\n",
                     "非无条件开放的数据须经贵方同意才交由代存方。请加 --host {0} 重新执行。\n",
                     visible(party.host));
}

// A series stays provided when its file changes, so nothing else would tell of the new content.
std::string unpublished_file_advice(const Context& context, const std::string& as,
                                    const trade::Sale& sale) {
    return sale.is_changed
               ? context.say(
                     "{0} has changed, and is not published yet: sanquan publish {1} {0}{2}\n",
                     "{0} 已变更，尚未发布：sanquan publish {1} {0}{2}\n",
                     visible(shell_word(sale.name)), visible(sale.file.asset), flag_with("as", as))
               : "";
}

}  // namespace

std::string provisions_preview(Context& context, const trade::SellingParty& party,
                               const std::vector<trade::Sale>& sales) {
    if (sales.size() <= kProvisionsNamedMax) {
        return sales_preview(context, party, sales);
    }
    CountedLines ways;
    CountedLines declarations;
    for (const trade::Sale& sale : sales) {
        if (sale.failure && !trade::waits_for_quota(sale)) {
            ++declarations[context.say("stopped by {0}", "因 {0} 无法办理",
                                       text(sale.failure->code))];
            continue;
        }
        ++ways[provided_way_text(context, trade::planned_provision(sale))];
        count_declarations(context, party, sale, declarations);
    }
    return context.say("{0} datasets (--dry-run shows each):\n",
                       "共 {0} 个数据集（--dry-run 可逐项查看）：\n", sales.size()) +
           counted_lines_text(ways) + counted_lines_text(declarations);
}

std::string entrusting_remarks(const Context& context, const std::vector<trade::Sale>& sales) {
    const auto is_planned = [](const trade::Sale& sale) {
        return !sale.failure && trade::is_entrusted(sale);
    };
    if (std::ranges::none_of(sales, is_planned)) {
        return {};
    }
    std::string text = context.say(
        "The platform can fetch every edition, and sell products made from them, but not beyond "
        "its franchise.\nYou get your share once from each product, however many of your datasets "
        "it uses.\n",
        "平台公司可获取全部版次并据此开发、出售产品，但不得超出其特许经营期限。\n每个产品无论使用贵"
        "方多少个数据集，均按该比例向贵方分成一次。\n");
    if (std::ranges::any_of(sales, [&](const trade::Sale& sale) {
            const auto stated = sale.way.answer.provision().entrusting();
            return is_planned(sale) && stated.has_grant() &&
                   trade::entrusting_in(stated) != trade::planned_entrusting(sale);
        })) {
        text += context.say(
            "New products and offers must meet the new terms, but running offers keep theirs. To "
            "end those, use --withdraw "
            "first.\n",
            "新产品和新挂牌须按新条件执行，已有挂牌仍按原条件执行。如需终止，请先用 --withdraw "
            "撤回。\n");
    }
    return text;
}

std::set<std::string> awaited_lines(Context& context, const std::string& as,
                                    const std::vector<trade::Sale>& sales) {
    std::set<std::string> lines;
    for (const trade::Sale& sale : sales) {
        if (sale.failure && sale.failure->code == Code::kDailyQuota) {
            lines.insert(context.say("  Today's quota is spent, and renews at 00:00 UTC.\n",
                                     "  今日额度已用完，北京时间 8:00 重置。\n"));
        } else if (!sale.draft.empty()) {
            lines.insert(
                context.say("  Others must sign a draft, which `sanquan waiting` shows them.\n",
                            "  其他签署方须签署待签文件，可用 `sanquan waiting` 查看。\n"));
        } else if (!sale.is_stuck()) {
            for (const api::SaleStep& step : open_steps(sale.way.answer)) {
                // The run signs the consents itself, together with the stages.
                const bool is_own =
                    step.step() == "serve" || step.step() == "consent" || step.step() == "share";
                if (step.state() != api::SaleStepState::kLater && !is_own) {
                    lines.insert(awaited_step_line(context, as, step));
                }
            }
        }
    }
    return lines;
}

std::string provisions_report(Context& context, const trade::SellingParty& party,
                              const std::string& as, const std::vector<trade::Sale>& sales,
                              const OpenAddresses& addresses) {
    std::string text;
    std::set<std::string> advice;
    std::size_t provided = 0;
    std::size_t pending = 0;
    for (const trade::Sale& sale : sales) {
        if (sale.is_stuck()) {
            continue;
        }
        const bool is_complete = trade::is_provision_complete(sale) && sale.draft.empty();
        ++(is_complete ? provided : pending);
        advice.insert(provision_delivery_advice(context, party, as, sale));
        advice.insert(unpublished_file_advice(context, as, sale));
        const auto address = addresses.find(sale.file.asset);
        const bool has_address = address != addresses.end() && !address->second.empty();
        if (has_address && address->second.find("/v1/open/") != std::string::npos) {
            advice.insert(context.say(
                "No portal is known, so this is the delivery service's own address, whose "
                "certificate curl and browsers do not trust. For an address that works on this "
                "machine, start sanquan console and run this again.\n",
                "尚无可用的门户，以上是交付服务自身的地址，其证书不受 curl 和浏览器信任。"
                "如需本机可用的地址，请启动 sanquan console 后重新执行本命令。\n"));
        }
        if (sales.size() <= kProvisionsNamedMax || (has_address && text.empty())) {
            text += context.say(
                "{0}: {1}\n", "{0}：{1}\n",
                paint(context, 'b',
                      sale.file.asset.empty() ? visible(sale.name)
                                              : context.directory().asset(sale.file.asset)),
                is_complete ? paint(context, 'g',
                                    provided_way_text(context, trade::planned_provision(sale)))
                            : context.say("not provided yet", "尚未办结"));
            text += has_address ? "  " + visible(address->second) + '\n' : "";
        }
    }
    if (sales.size() > kProvisionsNamedMax && std::ranges::all_of(sales, trade::is_entrusted)) {
        text +=
            context.say("{0} of {1} datasets are entrusted. See each: sanquan provide --list{2}\n",
                        "{1} 个数据集中已授权运营 {0} 个。逐项查看：sanquan provide --list{2}\n",
                        provided, sales.size(), flag_with("as", as));
    } else if (sales.size() > kProvisionsNamedMax) {
        text +=
            context.say("{0} of {1} datasets are provided. See each: sanquan provide --list{2}\n",
                        "{1} 个数据集中已办结 {0} 个。逐项查看：sanquan provide --list{2}\n",
                        provided, sales.size(), flag_with("as", as));
    }
    if (pending > 0) {
        text += context.say("Others have the next step:\n", "下一步由其他机构办理：\n");
        for (const std::string& line : awaited_lines(context, as, sales)) {
            text += line;
        }
        text += context.say("Then run this again. With --wait, it goes on by itself.\n",
                            "此后请重新执行本命令；加 --wait 则自动继续办理。\n");
    }
    for (const std::string& line : advice) {
        text += line;
    }
    return text;
}

std::string stuck_provisions_text(Context& context, const trade::SellingParty& party,
                                  const std::vector<trade::Sale>& sales, bool is_whole) {
    std::map<std::string, std::vector<const trade::Sale*>> by_code;
    for (const trade::Sale& sale : sales) {
        if (sale.failure) {
            by_code[std::string(text(sale.failure->code))].push_back(&sale);
        } else if (sale.is_stuck()) {
            const auto steps = open_steps(sale.way.answer);
            by_code[std::ranges::find(steps, api::SaleStepState::kBlocked, &api::SaleStep::state)
                        ->refusal()
                        .code()]
                .push_back(&sale);
        }
    }
    std::string said;
    for (const auto& [code, stuck] : by_code) {
        const std::size_t shown =
            is_whole || stuck.size() <= kProvisionsNamedMax ? stuck.size() : 1;
        for (std::size_t at = 0; at < shown; ++at) {
            said += paint(context, 'b', visible(stuck[at]->name)) + '\n' +
                    what_follows(context, party, *stuck[at], /*is_one_of_many=*/false);
        }
        if (shown < stuck.size()) {
            said += context.say("  {0} more files have {1}; --dry-run shows each.\n",
                                "  另有 {0} 个文件同为 {1}；--dry-run 可逐项查看。\n",
                                stuck.size() - shown, visible(code));
        }
        if (code == text(Code::kProvisionRefused)) {
            said += context.say("  To ask once more, change the terms or add --again.\n",
                                "  如需再次报批，请修改条件或加 --again。\n");
        }
    }
    return said;
}

boost::json::object provisions_json(const std::vector<trade::Sale>& sales,
                                    const OpenAddresses& addresses) {
    boost::json::array all = std::move(sales_json(sales).at("sales").as_array());
    for (std::size_t at = 0; at < sales.size(); ++at) {
        const trade::Sale& sale = sales[at];
        boost::json::object& shown = all[at].as_object();
        shown.erase("on_sale");
        shown["changed"] = sale.is_changed;
        shown["way"] = trade::planned_provision(sale).way;
        shown["provided"] = !sale.failure && trade::is_provision_complete(sale);
        if (const auto address = addresses.find(sale.file.asset); address != addresses.end()) {
            shown["address"] = address->second;
        }
    }
    boost::json::object answer = all.size() == 1 ? all.front().as_object() : boost::json::object();
    answer["datasets"] = std::move(all);
    return answer;
}

}  // namespace sanquan::cli
