#include "client/cli/books/books_query.h"

#include <chrono>
#include <utility>

#include "client/books/invoice_values.h"
#include "client/support/aliases.h"
#include "client/support/patience.h"
#include "client/trade/sell/listing/listing_vat.h"

namespace sanquan::cli {
namespace {

// BOUND: these pages hold more rows than a worksheet.
constexpr int kBooksPagesMax = 60;
constexpr auto kBooksStalledMax = std::chrono::seconds(60);

Result<std::string> books_target(Context& context, const char* route, const BooksQuery& query) {
    SANQUAN_TRY_ASSIGN(const std::string month, month_named(context, query.month));
    std::string target =
        fmt::format("/v1/books/{}?month={}&lang={}", route, month, context.say("en", "zh"));
    if (query.months > 0) {
        target += "&months=" + std::to_string(query.months);
    }
    if (!query.part.empty()) {
        target += "&part=" + client::percent_encode(query.part);
    }
    if (!query.party.empty()) {
        SANQUAN_TRY_ASSIGN(const std::string party, organisation_named(context, query.party));
        target += "&party=" + client::percent_encode(party);
    }
    if (!query.vat.empty()) {
        SANQUAN_TRY_ASSIGN(const auto vat, trade::parse_vat(context, query.vat));
        if (vat.exempt()) {
            return fail(Code::kBadVat,
                        context.say("an exemption cannot be assumed; use --vat 0% for past income, "
                                    "and `sanquan invoices vat exempt` for the future",
                                    "免税不能事后指定；既往收入请用 --vat 0%，今后的收入请执行 "
                                    "`sanquan invoices vat 免税`"));
        }
        if (vat.not_included()) {
            return fail(Code::kBadVat, "--vat " + query.vat);
        }
        target += "&vat=" + std::to_string(vat.rate_basis_points());
    }
    return target;
}

}  // namespace

void add_books_options(Subcommand& command, BooksQuery& query) {
    command.add_options({
        {"--as", &query.as, "Your organisation (alias or id)", "本方机构（别名或编号）"},
        {"--party", &query.party, "Another organisation's books (for supervisors)",
         "其他机构的账目（限监管方）"},
        {"--vat", &query.vat, "The rate to assume for income that had none, such as 6%",
         "未注明税率的收入按此税率计算，如 6%"},
    });
}

Result<std::string> month_named(Context& context, const std::string& typed) {
    // The books keep Beijing time, whatever --zone says.
    std::string running = date_text(context.ledger_time(), Zone()).substr(0, 7);
    if (typed.empty() || typed == "this" || typed == "本月") {
        return running;
    }
    if (typed == "last" || typed == "上月") {
        return books::month_before(running);
    }
    auto month = books::read_month(typed, context);
    if (month && *month > running) {
        return fail(Code::kBadRequest, context.say("{0} has not begun; this month is {1}",
                                                   "{0} 尚未开始；本月为 {1}", *month, running));
    }
    return month;
}

Result<api::Tables> load_books(Context& context, client::LedgerClient& ledger, const char* route,
                               const BooksQuery& query) {
    SANQUAN_TRY_ASSIGN(const std::string plain, books_target(context, route, query));
    std::string target = plain + "&as_issued=true";
    Progress progress(context, context.say("reading the books", "正在读取账目"));
    std::vector<api::Tables> pages;
    std::string asked = target;
    while (std::ssize(pages) < kBooksPagesMax) {
        auto loaded =
            ask_patiently([&] { return ledger.get(asked); }, Patience(progress, kBooksStalledMax));
        // An older node does not know the parameter.
        if (!loaded && loaded.error().code == Code::kBadRequest && pages.empty() &&
            target != plain) {
            asked = target = plain;
            continue;
        }
        if (!loaded && loaded.error().code == Code::kNoSuchResource) {
            return fail(
                Code::kUnsupported,
                context.say(
                    "this node's program is too old for that; choose another with --node, or use "
                    "`sanquan statement`",
                    "该节点的程序版本过旧；请用 --node 改问其他节点，或使用 `sanquan statement`"));
        }
        SANQUAN_TRY_ASSIGN(const auto page, api::Tables::read(std::move(loaded)));
        if (page.tables().empty()) {
            return fail(Code::kBadAnswer, "the answer holds no table");
        }
        pages.push_back(page);
        const std::string cursor = page.next_cursor();
        if (cursor.empty()) {
            return books::join_pages(pages);
        }
        asked = target + "&cursor=" + client::percent_encode(cursor);
        progress.update(context.say("page {0}", "第 {0} 页", pages.size()));
    }
    return fail(Code::kTooLong,
                context.say("the books have too many rows; use `sanquan statement --csv`",
                            "账目行数过多；请改用 `sanquan statement --csv`"));
}

}  // namespace sanquan::cli
