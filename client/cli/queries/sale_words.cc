// What burdens an asset, in words for somebody who is about to buy it.

#include <boost/json/array.hpp>
#include <cstdint>
#include <string_view>

#include "client/api/answers.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"

namespace sanquan::cli {
namespace {

using BurdenList = std::vector<std::string>;

std::string burden_percent(std::uint64_t basis_points) {
    return decimal_text(std::to_string(basis_points), 2) + "%";
}

void add_dated_burdens(const Context& context, const api::SaleTerms& sale, BurdenList& list) {
    using Sentence = fmt::format_string<const std::string&>;
    const auto add = [&](std::uint64_t until_ms, Sentence english, Sentence chinese) {
        if (until_ms != 0) {
            const std::string until = time_text({until_ms}, context.zone);
            list.push_back(context.say(english, chinese, until));
        }
    };
    add(sale.operation_until_ms(), "operation rights until {0}", "经营管理权，至 {0}");
    add(sale.usage_until_ms(), "usage rights until {0}", "使用权，至 {0}");
    add(sale.exclusive_until_ms(), "EXCLUSIVE rights until {0}", "独占授权，至 {0}");
    add(sale.sold_until_ms(), "paid licences that the buyer cannot revoke, until {0}",
        "买方不得撤销的已付费许可，至 {0}");
    if (sale.irrevocable_until_ms() > sale.sold_until_ms()) {
        add(sale.irrevocable_until_ms(), "further licences that the buyer cannot revoke, until {0}",
            "买方不得撤销的其他许可，至 {0}");
    }
    add(sale.agreements_until_ms(), "agreements that run until {0}", "履行中的协议，至 {0}");
    add(sale.offered_until_ms(), "offers and open orders of operators, until {0} at the latest",
        "运营方的挂牌和未结订单，最迟至 {0}");
    add(sale.pledged_until_ms(),
        "sold products rest on this asset, so its owners cannot cancel it before {0}",
        "已售出的产品以该资产为来源，所有权人在 {0} 之前不得注销");
}

// The dates above cover the rights of strangers that shut nobody out.
void add_right_burdens(const Context& context, const api::SaleTerms& sale, BurdenList& list) {
    for (const auto& right : sale.rights()) {
        const bool exclusive = right.exclusive();
        const bool of_owner = right.held_by_owner();
        if (!exclusive && !of_owner) {
            continue;
        }
        const auto actions = right.actions();
        list.push_back(context.say(
            "{0} holds {1} right ({2}) from {3} until {4}; {5}",
            "{0}持有{1}授权（{2}），自 {3} 至 {4}；{5}",
            of_owner ? context.say("a present owner", "一名现所有权人")
                     : context.say("another member", "其他成员"),
            exclusive ? context.say("an EXCLUSIVE", "独占") : context.say("an operation", "经营"),
            value_text(context, "actions", boost::json::array(actions.begin(), actions.end())),
            time_text({right.valid_from_ms()}, context.zone),
            time_text({right.valid_until_ms()}, context.zone),
            right.revocable() ? context.say("it lasts until owners with a blocking share revoke it",
                                            "持有否决份额的所有权人撤销前一直有效")
                              : context.say("the owners cannot revoke it", "所有权人不得撤销")));
    }
    if (sale.open_exclusive_deliveries()) {
        list.emplace_back(context.say("a delivery that will become an EXCLUSIVE licence",
                                      "已交付的订单，结算后成为独占许可"));
    } else if (sale.open_deliveries()) {
        list.emplace_back(
            context.say("deliveries that will become licences", "已交付的订单，结算后成为许可"));
    }
    if (sale.subscribers_follow()) {
        list.emplace_back(context.say("the seller's subscribers, whom the new owner must serve",
                                      "卖方的订阅客户：由新所有权人继续交付"));
    }
}

void add_source_burdens(const Context& context, const api::SaleTerms& sale, BurdenList& list) {
    if (sale.sources_basis_points() != 0) {
        list.push_back(context.say("the owners of its sources take {0} of every price",
                                   "每笔价款的 {0} 归各来源的所有权人",
                                   burden_percent(sale.sources_basis_points())));
    }
    for (const auto& source : sale.sources()) {
        std::string text = context.say(
            "source {0} takes {1} and is licensed until {2}", "来源 {0} 分得 {1}，授权至 {2}",
            context.directory().asset(source.asset()), burden_percent(source.owners_basis_points()),
            time_text({source.valid_until_ms()}, context.zone));
        if (source.has_price_min()) {
            text += context.say("; no price may be below {0}", "；任何价格不得低于 {0}",
                                value_text(context, "price_min", source.price_min().json()));
        }
        if (source.revocable()) {
            text += context.say("; it CAN BE REVOKED at any time, which ends trade in the product",
                                "；该授权可随时被撤销，产品随之不能交易");
        }
        list.push_back(std::move(text));
    }
    for (const auto& constraint : sale.constraints()) {
        list.push_back(context.say("every licence must keep to: {0}", "每项许可均须遵守：{0}",
                                   value_text(context, "constraints", constraint.json())));
    }
}

}  // namespace

std::vector<std::string> burden_sentences(const Context& context, const api::SaleTerms& sale) {
    BurdenList list;
    add_dated_burdens(context, sale, list);
    add_right_burdens(context, sale, list);
    add_source_burdens(context, sale, list);
    if (sale.reserved()) {
        list.emplace_back(context.say(
            "a buyer has ordered the asset, so nobody else can buy it until that order ends",
            "该资产已被订购，订单了结前他人不得购买"));
    }
    if (sale.shares_content()) {
        list.emplace_back(
            context.say("other assets may sell the same content", "其他资产也可出售相同内容"));
    }
    if (sale.former_owner_may_object()) {
        list.emplace_back(context.say(
            "an authority moved the asset from an owner without keys, which may still object",
            "该资产由主管部门从尚无密钥的所有权人名下转出，原所有权人仍可提出异议"));
    }
    return list;
}

std::vector<std::string> income_sentences(const Context& context, const api::SaleTerms& sale) {
    std::vector<std::string> list;
    list.emplace_back(context.say(
        "The buyer earns the owners' part of later orders, also for products made from this data, "
        "and of later fees for single uses or calls.",
        "买方取得此后订单（含以该数据加工的产品）及此后按次使用、调用费用中的所有权人分成。"));
    if (sale.subscribers_follow()) {
        list.emplace_back(
            context.say("If control passes, it also earns the owners' part of the later periods of "
                        "running subscriptions to this series.",
                        "控制权转移的，买方还取得本系列现有订阅此后各期的所有权人分成。"));
    }
    list.emplace_back(context.say(
        "It gets nothing else from earlier orders. Prepaid calls, and running subscriptions to "
        "products made from this data, pay the former owners to their end.",
        "此前订单的其他价款不归买方：预付的调用费，以及以该数据加工的产品的现有订阅，直至期满仍向原"
        "所有权人分成。"));
    return list;
}

std::string no_data_warning(const Context& context, const api::SaleTerms& sale) {
    return sale.delivery_possible()
               ? context.say(
                     "An immediate sale carries no data: it pays at once, with no escrow or "
                     "complaint. "
                     "To pay only for the delivered file, use `sanquan trade order-ownership`.",
                     "即时出售不含数据交付：价款立即支付，不经托管，也不能投诉。"
                     "如需验收文件后再付款，请用 `sanquan trade order-ownership`。")
               : context.say(
                     "The sale carries no data: it pays at once, with no escrow or complaint.",
                     "该出售不含数据交付：价款立即支付，不经托管，也不能投诉。");
}

std::string sale_text(const Context& context, const api::SaleTerms& sale) {
    boost::json::object terms;
    for (const char* name : {"code", "content", "grants", "grants_ending", "binding", "revised",
                             "owners_operation_until_ms", "owners_exclusive_until_ms", "stamp"}) {
        if (const auto* value = sale.json().if_contains(name)) {
            terms[name] = *value;
        }
    }
    const BurdenList burdens = burden_sentences(context, sale);
    std::string text =
        record_text(context, terms, 0) + context.say("stays on the asset:\n", "出售后仍然有效：\n");
    for (const std::string& burden : burdens) {
        text.append("  - ").append(burden).append("\n");
    }
    text += burdens.empty() ? context.say("  nothing\n", "  无\n") : "";
    text += context.say("income:\n", "收益归属：\n");
    for (const std::string& sentence : income_sentences(context, sale)) {
        text.append("  - ").append(sentence).append("\n");
    }
    return text + paint(context, 'y', no_data_warning(context, sale)) + '\n';
}

}  // namespace sanquan::cli
