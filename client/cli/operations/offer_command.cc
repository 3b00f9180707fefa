// `sanquan offer`: a seller offers one buyer a listing for less, lists such offers, or withdraws one.
//
// The reference comes from the listing, the buyer and the price. So a repeated command finds the earlier offer, and makes
// a new one only if that has ended unused.
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/commands.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/operations/used_reference.h"
#include "client/cli/shell/record_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/reader.h"
#include "client/support/repeated_command.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kOfferDigestDigits = 24;
// BOUND: each earlier offer with the same terms costs two requests.
constexpr unsigned kEndedOffersMax = 100;

struct OfferFlags {
    std::string listing;
    std::string buyer;
    std::string price;
    std::string until = "+14d";
    std::string reference;
    std::string withdraw;
    std::string reason;
    bool list = false;
    SendOptions sending;
};

// A negotiation that the seller began, and that has an end.
struct PrivateOffer : api::NegotiationRecord {
    TimeMs until;

    [[nodiscard]] bool is_withdrawn() const {
        return state() == api::NegotiationState::kTerminated;
    }
    [[nodiscard]] bool has_ended_unused(TimeMs now) const {
        return !used() && (is_withdrawn() || until <= now);
    }
};

Result<PrivateOffer> load_private_offer(const Context& context, client::LedgerClient& ledger,
                                        const std::string& id) {
    const auto page = api::list_records(patient(ledger), "negotiation/" + id);
    if (!page && page.error().code != Code::kNotFound) {
        return tl::unexpected(page.error());
    }
    for (const auto& entry : page.value_or(api::RecordPage()).records()) {
        SANQUAN_TRY_ASSIGN(const auto record, api::NegotiationRecord::read(entry.record().json()));
        if (entry.has_offer_until_ms() && record.id() == id) {
            return PrivateOffer{record, {entry.offer_until_ms()}};
        }
    }
    return fail(Code::kNotFound,
                context.say("{0} is not a private offer of yours; see `sanquan offer --list`",
                            "{0} 不是贵方的专属报价；请查看 `sanquan offer --list`", id));
}

std::string offer_state_text(Context& context, const PrivateOffer& offer) {
    if (offer.used()) {
        return context.say("taken", "已使用");
    }
    if (offer.is_withdrawn()) {
        return context.say("withdrawn", "已撤回");
    }
    return offer.until <= context.ledger_time() ? context.say("ended", "已过期")
                                                : context.say("open", "有效");
}

Status list_private_offers(Context& context, client::LedgerClient& ledger) {
    std::vector<std::vector<std::string>> rows{
        {context.say("offer", "报价编号"), context.say("listing", "挂牌编号"),
         context.say("buyer", "买方"), context.say("price", "价格"), context.say("until", "截止"),
         context.say("state", "状态")}};
    PageWalk walk{api::ListRecords("negotiation/").target(), SIZE_MAX};
    SANQUAN_TRY(walk_pages(
        context, ledger, walk, &api::RecordPage::records, [&](const api::RecordEntry& entry) {
            const PrivateOffer offer{api::NegotiationRecord(entry.record()),
                                     {entry.offer_until_ms()}};
            if (entry.has_offer_until_ms()) {
                show(context, entry.json(), "");
                rows.push_back({visible(offer.id()), visible(offer.listing()),
                                context.directory().organisation(offer.consumer()),
                                value_text(context, "price", offer.price().json()),
                                time_text(offer.until, context.zone),
                                offer_state_text(context, offer)});
            }
        }));
    if (!context.json) {
        std::cout << (rows.size() == 1 ? context.say("no private offers\n", "没有专属报价\n")
                                       : table(context, rows));
    }
    return {};
}

Status withdraw_private_offer(Context& context, client::LedgerClient& ledger,
                              const OfferFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto offer, load_private_offer(context, ledger, flags.withdraw));
    if (offer.used()) {
        return fail(
            Code::kOfferEnded,
            context.say("the buyer has already ordered with {0}; see `sanquan trade list{1}`",
                        "买方已按报价 {0} 下单；请查看 `sanquan trade list{1}`", offer.id(),
                        flag_with("as", flags.sending.as)));
    }
    if (offer.is_withdrawn()) {
        show(context, {{"already_done", true}, {"offer", offer.id()}},
             context.say("Offer {0} was withdrawn before, so nothing was sent.\n",
                         "报价 {0} 此前已撤回，未发送任何内容。\n", visible(offer.id())));
        return {};
    }
    wire::Operation operation;
    wire::Negotiate& ending = *operation.mutable_negotiate();
    ending.set_negotiation(flags.withdraw);
    ending.set_listing(offer.listing());
    ending.set_message(wire::TERMINATE);
    ending.set_reason(flags.reason.empty() ? context.say("the offer is withdrawn", "报价已撤回")
                                           : flags.reason);
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& id) {
        return Remark{{{"offer", id}},
                      context.say("The offer is withdrawn, and the listed price applies again.\n",
                                  "报价已撤回，恢复按挂牌价购买。\n")};
    };
    return send_operation(context, operation, sending);
}

Result<wire::Operation> make_offer_operation(Context& context, const OfferFlags& flags) {
    SANQUAN_TRY_ASSIGN(const std::string buyer, organisation_named(context, flags.buyer));
    SANQUAN_TRY_ASSIGN(const TypedMoney price, context.directory().parse_money(flags.price));
    SANQUAN_TRY_ASSIGN(const std::uint64_t until_ms, parse_time_ms(context, flags.until));
    wire::Operation operation;
    wire::MakePrivateOffer& offer = *operation.mutable_make_private_offer();
    offer.set_listing(flags.listing);
    offer.set_buyer(buyer);
    offer.mutable_price()->set_currency(price.currency);
    offer.mutable_price()->set_amount(price.amount.encode());
    offer.set_valid_until_ms(until_ms);
    return operation;
}

std::string offer_reference(const wire::MakePrivateOffer& offer, unsigned attempt) {
    const Digest terms =
        hash(HashAlgorithm::kSha256, {offer.listing(), " ", offer.buyer(), " ",
                                      offer.price().currency(), offer.price().amount()});
    return fmt::format("offer-{0}-{1}", terms.hex().substr(0, kOfferDigestDigits), attempt);
}

void show_earlier_offer(Context& context, const OfferFlags& flags, const PrivateOffer& offer) {
    const std::string id = visible(offer.id());
    show(context, {{"already_done", true}, {"offer", offer.id()}, {"used", offer.used()}},
         offer.used() || offer.has_ended_unused(context.ledger_time())
             ? context.say("You made this offer before ({0}: {1}), so nothing was sent.\n"
                           "To make it again, add a new --reference.\n",
                           "该报价此前已发出（{0}：{1}），未发送任何内容。\n"
                           "如需再次报价，请用 --reference 指定新的业务编号。\n",
                           id, offer_state_text(context, offer))
             : context.say("This offer stands until {1}, so nothing was sent. To withdraw it:\n"
                           "  sanquan offer --withdraw {0}{2}\n",
                           "该报价有效至 {1}，未发送任何内容。如需撤回：\n"
                           "  sanquan offer --withdraw {0}{2}\n",
                           id, time_text(offer.until, context.zone),
                           flag_with("as", flags.sending.as)));
}

Status check_listing_stands(const Context& context, client::LedgerClient& ledger,
                            const OfferFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_listing(patient(ledger), flags.listing));
    const std::string successor = answer.about().successor();
    if (successor.empty()) {
        return {};
    }
    const std::string command = repeated_command({"offer", successor}, {{"to", flags.buyer},
                                                                        {"price", flags.price},
                                                                        {"until", flags.until},
                                                                        {"as", flags.sending.as}});
    return fail(
        Code::kListingStatus,
        context.say("another listing has taken the place of {0}; to offer that one, run\n  {1}",
                    "挂牌 {0} 已被取代；如需就新挂牌报价，请执行\n  {1}", flags.listing, command));
}

Status send_private_offer(Context& context, const OfferFlags& flags,
                          const wire::Operation& operation) {
    SendOptions sending = flags.sending;
    sending.remark = [&](const std::string& id) {
        return Remark{
            {{"offer", id}},
            context.say("{0} now sees the offer in `sanquan waiting`, and its `buy` or "
                        "`renew` pays this price once. To withdraw it:\n"
                        "  sanquan offer --withdraw {1}{2}\n",
                        "{0}可在 `sanquan waiting` 中看到该报价，其 `buy` 或 `renew` "
                        "可按此价格成交一次。如需撤回：\n  sanquan offer --withdraw {1}{2}\n",
                        context.directory().organisation(operation.make_private_offer().buyer()),
                        visible(id), flag_with("as", flags.sending.as))};
    };
    return send_operation(context, operation, sending);
}

Status make_private_offer(Context& context, client::LedgerClient& ledger, const OfferFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const std::string seller = profile->organisation_id(flags.sending.as);
    SANQUAN_TRY_ASSIGN(wire::Operation operation, make_offer_operation(context, flags));
    SANQUAN_TRY(check_listing_stands(context, ledger, flags));
    wire::MakePrivateOffer& offer = *operation.mutable_make_private_offer();
    for (unsigned attempt = 1; attempt <= kEndedOffersMax; ++attempt) {
        offer.set_reference(flags.reference.empty() ? offer_reference(offer, attempt)
                                                    : flags.reference);
        SANQUAN_TRY_ASSIGN(const std::string used_by,
                           load_reference_use(ledger, seller, operation));
        if (used_by.empty()) {
            return send_private_offer(context, flags, operation);
        }
        SANQUAN_TRY_ASSIGN(const auto earlier, load_private_offer(context, ledger, used_by));
        // The seller's own reference may belong to other terms, and the ledger says so.
        if (earlier.listing() != offer.listing() || earlier.consumer() != offer.buyer() ||
            earlier.price().amount() !=
                Amount::decode(offer.price().amount()).value_or(Amount()).to_string()) {
            return send_private_offer(context, flags, operation);
        }
        if (!flags.reference.empty() || !earlier.has_ended_unused(context.ledger_time())) {
            show_earlier_offer(context, flags, earlier);
            return {};
        }
    }
    return fail(Code::kReferenceUsed,
                context.say("you have made this offer too often; add a new --reference",
                            "相同报价的次数过多；请用 --reference 指定新的业务编号"));
}

Status run_offer(Context& context, const OfferFlags& flags) {
    if (!flags.list && flags.withdraw.empty() &&
        (flags.listing.empty() || flags.buyer.empty() || flags.price.empty())) {
        return fail(
            Code::kBadRequest,
            context.say("give LISTING, --to and --price, or --withdraw OFFER, or --list; "
                        "see `sanquan offer --help`",
                        "请给出挂牌编号、--to 和 --price，或 --withdraw 报价编号，或 --list；"
                        "见 `sanquan offer --help`"));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.sending.as));
    if (flags.list) {
        return list_private_offers(context, ledger);
    }
    return flags.withdraw.empty() ? make_private_offer(context, ledger, flags)
                                  : withdraw_private_offer(context, ledger, flags);
}

}  // namespace

void add_offer_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<OfferFlags>();
    auto* command = app.add_command("offer", "Offer one buyer a listing at a lower price",
                                    "就某挂牌向单个买方发出专属优惠报价",
                                    "sanquan offer LISTING --to informatisation-authority --price "
                                    "90.00:CNY --as platform-company");
    command->add_note(
        "The buyer can use the price once. It lapses when the listing is replaced or delisted.\n"
        "Repeating the command makes no second offer, unless the first has ended unused.\n",
        "买方可按该价格成交一次；挂牌被取代或下架后，报价随之失效。\n"
        "重复执行同一命令不会再次报价，除非前一报价未经使用即已失效。\n");
    command->add_options({
        {"listing", &flags->listing, "Listing id", "挂牌编号"},
        {"--to", &flags->buyer, "The buyer (alias or id)", "买方（别名或编号）"},
        {"--price", &flags->price, "Less than the listed price, such as 250.00:CNY",
         "须低于挂牌价，如 250.00:CNY"},
        {"--until", &flags->until, "When the offer ends", "报价截止时间"},
        {"--reference", &flags->reference, "Your own reference, to make the same offer again",
         "业务编号；再次发出相同报价时须指定"},
        {"--withdraw", &flags->withdraw, "Withdraw this offer instead", "撤回该报价",
         not_with("listing")},
        {"--reason", &flags->reason, "Why you withdraw it", "撤回的理由", only_with("--withdraw")},
        {"--list", &flags->list, "List the private offers that you made or got",
         "列出本方发出或收到的专属报价", not_with("listing"), not_with("--withdraw")},
    });
    add_send_flags(command, flags->sending);
    on_call(command, context, [&context, flags] { return run_offer(context, *flags); });
}

}  // namespace sanquan::cli
