// `sanquan delist`: a seller takes a product off sale, with all its plans in one transaction.
#include <boost/json/array.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/send_transaction.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"

namespace sanquan::cli {
namespace {

struct DelistFlags {
    std::string product;
    std::string reason;
    SendOptions sending;
};

struct SellersListings {
    std::string asset;
    std::vector<std::string> standing = {};
    bool has_any = false;  // ended ones count too
};

Result<SellersListings> load_sellers_listings(Context& context, const DelistFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    const std::string seller = profile->organisation_id(flags.sending.as);
    SellersListings found{flags.product};
    const auto take = [&](const auto& listing) {
        if (listing.seller() != seller) {
            return;
        }
        found.asset = listing.terms().asset();
        found.has_any = true;
        if (listing.status_text() != "DELISTED" && listing.status_text() != "LISTING_REVOKED") {
            found.standing.push_back(listing.id());
        }
    };
    if (flags.product.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_listing(patient(ledger), flags.product));
        take(answer.listing());
    } else if (!flags.product.empty()) {  // an empty filter would match every product
        PageWalk walk{api::ListListings().asset(flags.product).target(), SIZE_MAX};
        SANQUAN_TRY(walk_pages(context, ledger, walk, &api::ListingPage::listings, take));
    }
    return found;
}

Status run_delist(Context& context, const DelistFlags& flags) {
    SANQUAN_TRY_ASSIGN(const SellersListings found, load_sellers_listings(context, flags));
    const std::string as = flag_with("as", flags.sending.as);
    const std::string name = context.directory().asset(flags.product);
    if (!found.has_any) {
        return fail(Code::kNotFound,
                    context.say("you do not sell {0}; see `sanquan market list{1}`, or for data "
                                "that you provide or entrust, `sanquan provide --help`",
                                "贵方未出售 {0}；见 `sanquan market list{1}`，"
                                "撤回已提供或委托运营的数据见 `sanquan provide --help`",
                                name, as));
    }
    if (found.standing.empty()) {
        show(context, {{"already_done", true}, {"asset", found.asset}},
             context.say("{0} is already off sale, so nothing was sent.\n",
                         "{0} 此前已下架，未发送任何内容。\n", name));
        return {};
    }
    std::vector<wire::Operation> operations;
    for (const std::string& listing : found.standing) {
        wire::ChangeListing& change = *operations.emplace_back().mutable_change_listing();
        change.set_listing(listing);
        change.set_change(wire::DELIST);
        change.set_reason(flags.reason);
    }
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& /*subject*/) {
        return Remark{
            {{"asset", found.asset},
             {"listings", boost::json::array(found.standing.begin(), found.standing.end())}},
            context.say("{0} is off sale. Paid orders and licences go on. To sell it again:\n"
                        "  sanquan sell{1} --again --price PRICE --term TERM{2}\n",
                        "{0} 已下架，已付款的订单和许可不受影响。如需重新上架：\n"
                        "  sanquan sell{1} --again --price 价格 --term 期限{2}\n",
                        name, flag_with("asset", found.asset), as)};
    };
    return send_operations(context, std::move(operations), sending);
}

}  // namespace

void add_delist_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<DelistFlags>();
    auto* command = app.add_command("delist", "Take a product off sale", "将产品下架",
                                    "sanquan delist 'Daily rainfall' --as lake-weather");
    command->add_note("It ends all your plans of the product. Paid orders and licences go on.\n",
                      "本方就该产品挂牌的全部套餐一并下架，已付款的订单和许可不受影响。\n");
    command->add_options({
        {"product", &flags->product, "The asset's code, or the listing id of one plan",
         "资产编码，或某一套餐的挂牌编号", mandatory()},
        {"--reason", &flags->reason, "Why; it goes onto the ledger", "下架理由（记入账本）"},
    });
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return run_delist(context, *flags); });
}

}  // namespace sanquan::cli
