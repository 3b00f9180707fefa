#include "client/cli/proofs/edition_proof.h"

#include <chrono>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/visible.h"
#include "client/trade/voucher.h"
#include "ledger/display/time_text.h"
#include "ledger/model/edition_keys.h"

namespace sanquan::cli {
namespace {

// Only the next block makes a new record provable, and it usually follows within milliseconds.
constexpr auto kNewEditionPatience = std::chrono::seconds(2);

// The node does not say which licences include a stopped edition, so the first order stands for them.
Result<std::string> find_including_order(const Context& context, client::LedgerClient& ledger,
                                         const EditionWish& wish) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::ListHoldings().asset(wish.asset).get(patient(ledger)));
    for (const auto& holding : answer.holdings()) {
        for (const auto& licence : holding.licences()) {
            std::string order = licence.order();
            if (order.empty()) {
                continue;
            }
            SANQUAN_TRY_ASSIGN(
                const auto asked,
                api::GetEdition(wish.asset, wish.number).order(order).get(patient(ledger)));
            if (find_code(asked.edition().included()) != Code::kEditionNotIncluded) {
                return order;
            }
        }
    }
    return fail(
        Code::kEditionNotIncluded,
        context.say("none of your orders includes edition {0}; a seller names one with --order",
                    "本方没有包含第 {0} 版的订单；卖方请用 --order 指定订单", wish.number));
}

Result<Bytes> fetch_edition_record(const Context& context, client::LedgerClient& ledger,
                                   const ChainId& chain, const EditionWish& wish) {
    const Bytes key = keys::edition(wish.asset, wish.number);
    for (const Poll poll(kNewEditionPatience);;) {
        SANQUAN_TRY_ASSIGN(Bytes file, ledger.get_file(api::ProveState(key).target()));
        SANQUAN_TRY_ASSIGN(const VerifiedFact fact, verify_voucher(chain, file));
        if (fact.kind != FactKind::kAbsent) {
            return file;
        }
        if (!poll.again()) {
            return fail(
                Code::kEditionUnknown,
                context.say("this edition has no record of its own yet; use `sanquan prove trade`",
                            "该版次尚无单独的记录；请改用 `sanquan prove trade`"));
        }
    }
}

}  // namespace

Result<ProvenEdition> fetch_edition_voucher(const Context& context, client::LedgerClient& ledger,
                                            const ChainId& chain, const EditionWish& wish) {
    SANQUAN_TRY_ASSIGN(const auto listed,
                       api::get_edition(patient(ledger), wish.asset, wish.number));
    if (listed.edition().published_ms() == 0) {
        return fail(
            find_code(listed.edition().state()).value_or(Code::kBadAnswer),
            context.say("edition {0} was never published", "第 {0} 版从未发布", wish.number));
    }
    SANQUAN_TRY_ASSIGN(const std::string order, wish.order.empty()
                                                    ? find_including_order(context, ledger, wish)
                                                    : Result<std::string>(wish.order));
    SANQUAN_TRY_ASSIGN(const auto bought, trade::fetch_trade_voucher(ledger, chain, order));
    if (bought.trade.asset != wish.asset) {
        return fail(Code::kBadRequest,
                    context.say("order {0} is for another asset; leave out --order",
                                "订单 {0} 属于另一资产；请去掉 --order", order));
    }
    SANQUAN_TRY_ASSIGN(const Bytes record, fetch_edition_record(context, ledger, chain, wish));
    ProvenEdition proven{trade::make_edition_voucher(bought.file, record), {}};
    SANQUAN_TRY_ASSIGN(proven.verified,
                       trade::verify_edition_voucher(proven.file, [&](ByteView part) {
                           return verify_voucher(chain, part);
                       }));
    if (proven.verified.edition.number() != wish.number) {
        return fail(Code::kProofInvalid, "the node's voucher shows another edition");
    }
    return proven;
}

std::string edition_details(const Context& context, const wire::EditionRecord& edition) {
    std::string text =
        context.say("  Edition {0} was published on {1}, with the fingerprint\n    {2}\n",
                    "  第 {0} 版发布于 {1}，指纹为\n    {2}\n", edition.number(),
                    time_text({edition.published_ms()}, context.zone), to_hex(edition.content()));
    if (!edition.date().empty()) {
        text += context.say("  Its data is about {0}.\n", "  数据日期为 {0}。\n",
                            visible(edition.date()));
    }
    if (edition.replaces() != 0) {
        text += context.say("  It corrects edition {0}.\n", "  该版更正第 {0} 版。\n",
                            edition.replaces());
    }
    if (edition.replaced_by() != 0) {
        text += context.say("  Edition {0} has corrected it.\n", "  该版已由第 {0} 版更正。\n",
                            edition.replaced_by());
    }
    if (edition.status() == wire::EDITION_STOPPED) {
        text += context.say("  An office has stopped it.\n", "  该版已被主管部门叫停。\n");
    }
    return text +
           context.say("  The voucher does not prove that the licence includes this edition.\n",
                       "  本凭证不证明该许可包含此版次。\n");
}

boost::json::object proven_edition_json(const wire::EditionRecord& edition) {
    return {{"number", edition.number()},
            {"date", edition.date()},
            {"content", to_hex(edition.content())},
            {"size", std::to_string(edition.size())},
            {"name", edition.name()},
            {"note", edition.note()},
            {"replaces", edition.replaces()},
            {"status", wire::EditionStatus_Name(edition.status())},
            {"published_ms", std::to_string(edition.published_ms())}};
}

}  // namespace sanquan::cli
