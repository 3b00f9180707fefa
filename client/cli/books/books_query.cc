#include "client/cli/books/books_query.h"

#include <chrono>
#include <utility>

#include "client/api/request.h"
#include "client/books/invoice_values.h"
#include "client/support/aliases.h"
#include "client/support/patience.h"
#include "client/trade/sell/listing/listing_vat.h"

namespace sanquan::cli {
namespace {

// BOUND: these pages hold more rows than a worksheet.
constexpr int kBooksPagesMax = 60;
constexpr auto kBooksStalledMax = std::chrono::seconds(60);

Status set_books_parameters(Context& context, const BooksQuery& query, api::Request& request) {
    SANQUAN_TRY_ASSIGN(const std::string month, month_named(context, query.month));
    request.set("month", month);
    request.set("lang", context.say("en", "zh"));
    if (query.months > 0) {
        request.set("months", std::to_string(query.months));
    }
    request.set("part", query.part);
    if (!query.party.empty()) {
        SANQUAN_TRY_ASSIGN(const std::string party, organisation_named(context, query.party));
        request.set("party", party);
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
        request.set("vat", std::to_string(vat.rate_basis_points()));
    }
    return {};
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

Result<api::Tables> load_books(Context& context, client::LedgerClient& ledger, api::Request request,
                               const BooksQuery& query) {
    SANQUAN_TRY(set_books_parameters(context, query, request));
    Progress progress(context, context.say("reading the books", "正在读取账目"));
    std::vector<api::Tables> pages;
    while (std::ssize(pages) < kBooksPagesMax) {
        auto loaded = request.get_json([&](const std::string& target) {
            return ask_patiently([&] { return ledger.get(target); },
                                 Patience(progress, kBooksStalledMax));
        });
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
        request.set("cursor", cursor);
        progress.update(context.say("page {0}", "第 {0} 页", pages.size()));
    }
    return fail(Code::kTooLong,
                context.say("the books have too many rows; use `sanquan statement --csv`",
                            "账目行数过多；请改用 `sanquan statement --csv`"));
}

}  // namespace sanquan::cli
