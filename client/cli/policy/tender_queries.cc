// `sanquan tender list` and `tender show`.
#include "client/cli/policy/tender_queries.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/cli/policy/commands.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/repeated_command.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kBidDigitsShown = 12;

struct TenderQuery {
    std::string tender;
    std::vector<std::string> files;
    std::string as;
};

// Files' names by their fingerprints.
using BidDocuments = std::map<std::string, std::string>;

std::string tender_stage_text(const Context& context, const api::Tender& tender) {
    using enum api::TenderStage;
    switch (tender.stage()) {
        case kNotice:
            return context.say("announced", "公告中");
        case kBidding:
            return context.say("open for bids", "投标中");
        case kRevealing:
            return context.say("bids are being revealed", "开标中");
        case kDeciding:
            return context.say("awaiting the award", "待定标");
        case kVoid:
            return context.say("lapsed", "已流标");
        case kAwarded:
            return context.say("awarded", "已定标");
        case kCancelled:
            return context.say("cancelled", "已取消");
        case kUnknown:
            break;
    }
    return visible(tender.stage_text());
}

Status list_tenders(Context& context, const TenderQuery& query) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    std::vector<api::Tender> tenders;
    PageWalk walk{api::ListTenders().target(), std::numeric_limits<std::uint32_t>::max()};
    SANQUAN_TRY(walk_pages(context, ledger, walk, &api::TenderPage::tenders,
                           [&](const api::Tender& tender) { tenders.push_back(tender); }));
    std::ranges::sort(tenders, std::greater(), &api::Tender::opened_ms);
    boost::json::array answer;
    std::vector<std::vector<std::string>> rows = {
        {context.say("tender", "招标项目"), context.say("sector", "行业"),
         context.say("state", "状态"), context.say("bids close", "投标截止"),
         context.say("winner", "中标方"), context.say("id", "编号")}};
    for (const api::Tender& tender : tenders) {
        answer.emplace_back(tender.json());
        rows.push_back(
            {value_text(context, "title", tender.terms().title().json()),
             context.directory().sector(tender.terms().sector()),
             tender_stage_text(context, tender),
             date_text({tender.terms().bids_close_ms()}, context.zone),
             tender.has_winner() ? context.directory().organisation(tender.winner()) : "",
             visible(tender.id())});
    }
    show(context, {{"tenders", std::move(answer)}},
         tenders.empty() ? context.say("No tender has been announced.\n", "暂无招标公告。\n")
                         : table(context, rows));
    return {};
}

std::string tender_notice_text(const Context& context, const api::Tender& tender) {
    const auto terms = tender.terms();
    const auto at = [&](std::uint64_t ms) { return time_text({ms}, context.zone); };
    std::string text = context.say(
        "{0}: {1}\n  organiser   {2}\n  sector      {3}\n  franchise   {4}, {5}\n"
        "  bidding     {6} to {7}\n  reveal by   {8}\n  bids        {9}\n",
        "{0}：{1}\n  招标方      {2}\n  行业        {3}\n  特许经营    {4}，{5}\n"
        "  投标时间    {6} 至 {7}\n  开标截止    {8}\n  投标数      {9}\n",
        paint(context, 'b', value_text(context, "title", terms.title().json())),
        tender_stage_text(context, tender), context.directory().organisation(tender.organiser()),
        context.directory().sector(terms.sector()),
        duration_text(terms.franchise_term_ms(), context.chinese),
        terms.exclusive() ? context.say("exclusive", "独家")
                          : context.say("not exclusive", "非独家"),
        at(terms.bids_open_ms()), at(terms.bids_close_ms()), at(terms.reveal_ends_ms()),
        tender.bid_count());
    if (!terms.source().empty()) {
        text += context.say("  notice      {0}\n", "  公告来源    {0}\n", visible(terms.source()));
    }
    if (tender.has_award_ends_ms()) {
        text +=
            context.say("  award by    {0}\n", "  定标截止    {0}\n", at(tender.award_ends_ms()));
    }
    if (tender.has_winner()) {
        text += context.say("  winner      {0}\n  term        {1} to {2}\n",
                            "  中标方      {0}\n  经营期限    {1} 至 {2}\n",
                            context.directory().organisation(tender.winner()),
                            at(tender.franchise().valid_from_ms()),
                            at(tender.franchise().valid_until_ms()));
    }
    if (tender.has_reason()) {
        text += context.say("  reason      {0}\n", "  理由        {0}\n", visible(tender.reason()));
    }
    return text;
}

std::string bids_table(const Context& context, const api::Tender& tender,
                       const BidDocuments& documents) {
    std::vector<std::vector<std::string>> rows = {
        {context.say("bidder", "投标方"), context.say("price", "报价"),
         context.say("documents", "投标文件"), context.say("submitted", "投标时间")}};
    for (const api::TenderBid& bid : tender.bids()) {
        const auto file = documents.find(bid.proposal());
        rows.push_back({context.directory().organisation(bid.bidder()),
                        bid.revealed() ? context.directory().money(bid.price().amount(),
                                                                   bid.price().currency())
                                       : context.say("not revealed", "未公开"),
                        visible(file == documents.end() ? bid.proposal().substr(0, kBidDigitsShown)
                                                        : file->second),
                        clock_text({bid.submitted_ms()}, context.zone)});
    }
    return rows.size() == 1 ? "" : '\n' + table(context, rows);
}

std::string tender_advice(const Context& context, const api::Tender& tender,
                          const std::string& as) {
    using enum api::TenderStage;
    const auto next = [&](const char* command, std::vector<RepeatedOption> options) {
        options.emplace_back("as", as.empty() ? std::string("MEMBER") : as);
        return context.say("\nNext:\n  {0}\n", "\n下一步：\n  {0}\n",
                           repeated_command({"tender", command, visible(tender.id())}, options,
                                            context.profile_dir));
    };
    const api::TenderStage stage = tender.stage();
    if (tender.has_own_bid()) {
        const bool is_due =
            !tender.own_bid().revealed() && (stage == kBidding || stage == kRevealing);
        return is_due ? '\n' + reveal_advice(context, tender, as) : "";
    }
    if (!tender.may_decide()) {
        return stage == kBidding ? next("bid", {{"price", "PRICE"}, {"file", "FILE"}}) : "";
    }
    if (stage == kDeciding && !tender.bids().empty() && tender.bids().front().revealed()) {
        return next("award", {{"winner", "BIDDER"}, {"reason", "REASON"}});
    }
    return stage == kDeciding || stage == kVoid ? next("cancel", {{"reason", "REASON"}}) : "";
}

Status show_tender(Context& context, const TenderQuery& query) {
    SANQUAN_TRY_ASSIGN(const auto tender, load_tender(context, query.tender, query.as));
    BidDocuments documents;
    boost::json::object answer = tender.json();
    boost::json::array matches;
    for (const std::string& file : query.files) {
        SANQUAN_TRY_ASSIGN(const std::string digest, load_file_digest(context, file));
        for (const api::TenderBid& bid : tender.bids()) {
            if (bid.proposal() == digest) {
                documents[digest] = file;
                matches.emplace_back(boost::json::object{{"file", file}, {"bidder", bid.bidder()}});
            }
        }
        if (!documents.contains(digest)) {
            context.warn(context.say("{0} belongs to no revealed bid that you may read",
                                     "{0} 与贵方可查阅的任何已公开投标均不符", visible(file)));
            context.exit = ExitCode::kRefused;
        }
    }
    answer["documents"] = std::move(matches);
    show(context, answer,
         tender_notice_text(context, tender) + bids_table(context, tender, documents) +
             tender_advice(context, tender, query.as));
    return {};
}

}  // namespace

Result<api::Tender> load_tender(Context& context, const std::string& id, const std::string& as) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    SANQUAN_TRY_ASSIGN(const auto page, api::ListTenders().id(id).get(ledger));
    if (page.tenders().empty() || page.tenders().front().id() != id) {
        return fail(Code::kNotFound, id);
    }
    return page.tenders().front();
}

std::string reveal_advice(const Context& context, const api::Tender& tender,
                          const std::string& as) {
    return context.say("Reveal your bid between {0} and {1}, or it cannot win:\n  {2}\n",
                       "请在 {0} 至 {1} 期间公开报价，否则不能中标：\n  {2}\n",
                       time_text({tender.terms().bids_close_ms()}, context.zone),
                       time_text({tender.terms().reveal_ends_ms()}, context.zone),
                       repeated_command({"tender", "reveal", visible(tender.id())}, {{"as", as}},
                                        context.profile_dir));
}

void add_tender_queries(Subcommand& app, Context& context) {
    const auto query = std::make_shared<TenderQuery>();
    const OptionRow as = {"--as", &query->as, "Ask as this organisation", "以该机构的身份查询"};
    auto* tender = app.get_subcommand("tender");
    auto* list = tender->add_command("list", "List the tenders and their winners, newest first",
                                     "列出招标项目及中标方，最新的在前", "sanquan tender list");
    list->add_options({as});
    on_call(list, context, [&context, query] { return list_tenders(context, *query); });

    auto* one =
        tender->add_command("show", "Show a tender, and compare the bids that you may read",
                            "查看招标项目，并比较本方可查阅的投标",
                            "sanquan tender show 'Operation of sector S02' --as sector-authority");
    one->add_options({
        {"tender,--tender", &query->tender, "Tender id", "招标编号", mandatory()},
        {"--file", &query->files, "Check bid documents that you received against the revealed bids",
         "核对收到的投标文件是否与已公开的投标相符", one_value_each()},
        as,
    });
    on_call(one, context, [&context, query] { return show_tender(context, *query); });
}

}  // namespace sanquan::cli
