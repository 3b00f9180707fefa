#include "client/cli/trades/earlier_sales.h"

#include <map>

#include "client/cli/shell/directory.h"
#include "client/cli/shell/patience.h"
#include "client/cli/shell/record_json.h"
#include "client/cli/trades/node_answers.h"

namespace sanquan::cli {
namespace {

void compare_with_sale(const Context& context, const boost::json::object& sale, TradeRow& trade) {
    const auto field = [&](const char* name) { return member_text(sale, name); };
    const std::string amount = field("amount").empty() ? "0" : field("amount");
    if (field("seller") == trade.seller && field("buyer") == trade.buyer &&
        amount == trade.price.amount.to_string() &&
        (amount == "0" || field("currency") == trade.price.currency)) {
        trade.id = field("id");
        trade.transaction = field("transaction");
        trade.reason = context.say("booked on {0}", "入账时间 {0}",
                                   time_text(TimeMs{member_number(sale, "time")}, context.zone));
        return;
    }
    trade.mark(TradeStatus::kRefused,
               context.say("this reference already booked a different sale: {0} → {1}, {2}",
                           "该编号已用于另一笔交易：{0} → {1}, {2}", field("seller"),
                           field("buyer"), context.directory().money(amount, field("currency"))),
               text(Code::kReferenceUsed));
}

}  // namespace

void match_earlier_sales(Context& context, client::LedgerClient& ledger, const std::string& sender,
                         std::vector<TradeRow>& trades) {
    std::map<std::string, TradeRow*> unmatched;
    for (TradeRow& trade : trades) {
        if (trade.status == TradeStatus::kAlreadyDone) {
            unmatched[trade.reference] = &trade;
        }
    }
    Progress progress(context, context.say("Finding earlier sales", "查找已入账的交易"));
    // Walks the journal while its pages match rows, and returns the height of the last match.
    const auto match = [&](const std::string& filter) -> Result<std::string> {
        std::string height;
        std::string cursor;
        for (bool more = true; more && !unmatched.empty();) {
            std::string target = "/v1/journal?kind=sale&order=asc&" + filter;
            target.append(cursor.empty() ? "" : "&cursor=").append(client::percent_encode(cursor));
            SANQUAN_TRY_ASSIGN(const auto page, ask_patiently([&] { return ledger.get(target); }));
            const auto sales = objects_at(page, "/tables/0/rows");
            const std::size_t before = unmatched.size();
            for (const auto& sale : sales) {
                const auto found = unmatched.find(member_text(sale, "reference"));
                if (found != unmatched.end() && member_text(sale, "sender") == sender) {
                    compare_with_sale(context, sale, *found->second);
                    height = member_text(sale, "height");
                    unmatched.erase(found);
                }
            }
            progress.update(std::to_string(unmatched.size()));
            cursor = member_text(page, "next_cursor");
            more = !cursor.empty() && (sales.empty() || unmatched.size() < before);
        }
        return height;
    };
    for (const TradeRow& trade : trades) {
        if (!unmatched.contains(trade.reference)) {
            continue;
        }
        // The rows of a file were booked together, so the sales after one of them are mostly the others.
        const auto height =
            match("asset=" + trade.asset + "&reference=" + client::percent_encode(trade.reference));
        if (!height || (!height->empty() && !match("party=" + sender + "&from=" + *height))) {
            return;
        }
    }
}

}  // namespace sanquan::cli
