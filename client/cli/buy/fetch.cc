#include "client/cli/buy/fetch.h"

#include <algorithm>
#include <boost/json/object.hpp>
#include <cstddef>
#include <iostream>
#include <utility>

#include "client/cli/buy/purchase_text.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/crypto/random.h"
#include "ledger/display/time_text.h"

namespace sanquan::cli::buy {
namespace {

// BOUND: one request each, newest first.
constexpr std::size_t kLicencesTriedMax = 32;
constexpr std::size_t kUseReferenceBytes = 12;

// An answer of /v1/access.
struct Access {
    Code code = Code::kOk;
    client::Download what;
    Bytes content;

    [[nodiscard]] bool needs_use() const { return code == Code::kAccessUseNeeded; }
};

Result<Access> load_access(Buyer& buyer, const IncomingFile& file, const std::string& question,
                           const std::string& use = {}) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       buyer.get("/v1/access?" + question +
                                 (use.empty() ? "" : "&use=" + client::percent_encode(use))));
    Access access;
    access.code = find_code(member_text(answer, "code")).value_or(Code::kBadAnswer);
    access.what.seller = member_text(answer, "seller");
    access.what.asset = member_text(answer, "asset");
    access.what.grant = member_text(answer, "grant");
    access.what.order = access.what.grant.empty() ? member_text(answer, "order") : "";
    access.content = from_hex(member_text(answer, "fingerprint")).value_or(Bytes());
    const std::string noted = file.use_under(access.what.grant);
    if (access.code != Code::kOk && use.empty() && !noted.empty()) {
        return load_access(buyer, file, question, noted);
    }
    access.what.use = use;
    return access;
}

// Whether another licence is all that is missing.
bool lacks_licence(Code code) {
    return code == Code::kAccessNotOpen || code == Code::kGrantExpired ||
           code == Code::kGrantRevoked || code == Code::kUseCountExceeded;
}

// A licence is not the answer for an asset that is stopped, or for its owner.
Result<Code> find_deeper_refusal(Buyer& buyer, const std::string& asset, Code code) {
    SANQUAN_TRY_ASSIGN(const auto rights,
                       buyer.get("/v1/rights?asset=" + client::percent_encode(asset)));
    if (const std::string state = member_text(rights, "state"); state != "OK") {
        return find_code(state).value_or(code);
    }
    const bool is_owner = std::ranges::any_of(
        member_objects(rights, "owners"),
        [&](const auto& owner) { return member_text(owner, "organisation") == buyer.id(); });
    return is_owner ? Code::kOwnerHasNoDownload : code;
}

// Prefers a way that spends no use: the open channel, an unmetered licence, or a download that has begun.
Result<Access> find_access_to_asset(Buyer& buyer, const IncomingFile& file,
                                    const std::string& code) {
    const std::string asset = "asset=" + client::percent_encode(code);
    SANQUAN_TRY_ASSIGN(Access best, load_access(buyer, file, asset));
    if (best.code == Code::kOk) {
        return best;
    }
    SANQUAN_TRY_ASSIGN(
        const auto rights,
        buyer.get("/v1/rights?" + asset + "&holder=" + client::percent_encode(buyer.id())));
    auto grants = member_objects(rights, "grants");
    std::erase_if(grants, [](const auto& grant) {
        return member_text(member_object(grant, "grant"), "right") != "USAGE";
    });
    grants.resize(std::min(grants.size(), kLicencesTriedMax));
    for (const auto& grant : grants) {
        SANQUAN_TRY_ASSIGN(
            Access access,
            load_access(buyer, file, "grant=" + client::percent_encode(member_text(grant, "id"))));
        if (access.code == Code::kOk) {
            return access;
        }
        if (best.what.grant.empty() || (access.needs_use() && !best.needs_use())) {
            best = std::move(access);
        }
    }
    if (lacks_licence(best.code)) {
        SANQUAN_TRY_ASSIGN(best.code, find_deeper_refusal(buyer, code, best.code));
    }
    return best;
}

Result<Access> find_access(Buyer& buyer, const IncomingFile& file, std::string what) {
    if (what.starts_with("L-")) {
        SANQUAN_TRY_ASSIGN(const Offer offer, load_offer(buyer, what));
        SANQUAN_TRY_ASSIGN(const OwnPurchase own, load_own_purchase(buyer, what));
        what = own.order.empty() ? offer.terms.asset() : own.order;
    }
    if (what.starts_with("O-") || what.starts_with("G-")) {
        return load_access(
            buyer, file,
            (what.starts_with("O-") ? "order=" : "grant=") + client::percent_encode(what));
    }
    return find_access_to_asset(buyer, file, what);
}

// The least price that the constraint lets one use have.
Result<wire::Money> price_of_use(const wire::Constraint& constraint) {
    SANQUAN_TRY_ASSIGN(Amount amount, Amount::parse(constraint.right_operand(0)));
    if (constraint.operator_() == "gt") {
        SANQUAN_TRY_ASSIGN(amount, amount.plus(Amount(1)));
    }
    wire::Money price;
    price.set_currency(constraint.unit());
    price.set_amount(amount.encode());
    return price;
}

// What the flags leave out comes from the licence and its order.
Result<wire::RecordUse> make_use(Buyer& buyer, const FetchFlags& flags, const std::string& grant) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       buyer.get("/v1/records?key=" + client::percent_encode("grant/" + grant)));
    wire::GrantRecord licence;
    for (const auto& found : member_objects(answer, "records")) {
        SANQUAN_TRY(from_json(member_object(found, "record"), licence));
    }
    wire::RecordUse use;
    use.set_grant(grant);
    use.set_action(wire::USE);
    use.set_count(1);
    use.set_purpose(flags.purpose);
    use.set_recipient(flags.recipient);
    use.set_spatial(flags.spatial);
    if (use.purpose().empty() && !licence.order().empty()) {
        SANQUAN_TRY_ASSIGN(const Order order, buyer.load_order(licence.order()));
        use.set_purpose(order.record.purpose());
    }
    for (const wire::Constraint& constraint : licence.constraints()) {
        if (constraint.left_operand() == "payAmount" && !use.has_paid()) {
            SANQUAN_TRY_ASSIGN(*use.mutable_paid(), price_of_use(constraint));
        }
        if (constraint.left_operand() == "purpose" && constraint.operator_() == "eq" &&
            use.purpose().empty()) {
            use.set_purpose(constraint.right_operand(0));
        }
    }
    if (!flags.pay.empty()) {
        SANQUAN_TRY_ASSIGN(const TypedMoney pay,
                           buyer.context().directory().parse_money(flags.pay));
        use.mutable_paid()->set_currency(pay.currency);
        use.mutable_paid()->set_amount(pay.amount.encode());
    }
    return use;
}

// The reference reaches the disk first, so that a command that is killed here finds its use again.
Status spend_use(Buyer& buyer, const FetchFlags& flags, IncomingFile& file, Access& access) {
    client::Download& what = access.what;
    const Context& context = buyer.context();
    wire::Operation operation;
    wire::RecordUse& use = *operation.mutable_record_use();
    SANQUAN_TRY_ASSIGN(use, make_use(buyer, flags, what.grant));
    SANQUAN_TRY(check_max_price(context, flags, use.paid()));
    SANQUAN_TRY(check_seller(buyer, what, access.content));
    if (!context.json) {
        std::cerr << context.say("This download spends one use of licence {0} ({1}).\n",
                                 "本次下载消耗许可 {0} 的一次使用次数（{1}）。\n",
                                 visible(what.grant), price_words(context, use.paid()));
    }
    SANQUAN_TRY(confirm(context, flags, context.say("Go on?", "是否继续？")));
    if (what.use.empty()) {
        what.use = "fetch-" + to_hex(random_bytes(kUseReferenceBytes));
        SANQUAN_TRY(file.note_use(what.grant, what.use));
    }
    use.set_reference(what.use);
    SANQUAN_TRY_ASSIGN(const Sent sent, buyer.send({operation}));
    return sent.refusal == Code::kOk || sent.refusal == Code::kReferenceUsed
               ? Status()
               : tl::unexpected(buyer.refusal_of(sent));
}

Status receive_by(Buyer& buyer, const FetchFlags& flags, IncomingFile& file, Access& access) {
    const Context& context = buyer.context();
    if (access.needs_use()) {
        SANQUAN_TRY(spend_use(buyer, flags, file, access));
    }
    Status received = receive_file(buyer, flags, file, access.what, access.content);
    if (received || access.what.use.empty()) {
        return received;
    }
    return with_advice(
        received.error(),
        received.error().code == Code::kUseSpent
            ? context.say("To spend another use, delete {0} and run the command again.",
                          "如需再消耗一次使用次数，请删除 {0} 后重新运行本命令。",
                          file.beside(".part.json"))
            : context.say("The same command resumes without spending another use.",
                          "再次运行本命令可续传，不再消耗使用次数。"));
}

// A download under an open order starts the time to complain.
std::string open_order_advice(Buyer& buyer, const FetchFlags& flags, const std::string& id) {
    Context& context = buyer.context();
    const auto order = buyer.load_order(id);
    if (!order || order->record.status() != wire::DELIVERED) {
        return {};
    }
    if (!can_complain(context, *order)) {
        return too_late_advice(context, flags, *order);
    }
    return context.say(
        "Accept or complain about order {0} by {1}; silence pays the seller:\n    sanquan "
        "waiting{2}",
        "请在 {1} 前对订单 {0} 验收或投诉，逾期将向卖方付款：\n    sanquan waiting{2}", visible(id),
        time_text(order->complaint_deadline, context.zone), flag_with("as", flags.as));
}

}  // namespace

Status fetch(Context& context, const FetchFlags& flags) {
    SANQUAN_TRY_ASSIGN(Buyer buyer, Buyer::open(context, flags.as, flags.patience));
    SANQUAN_TRY_ASSIGN(const auto file, IncomingFile::open(context, flags.out, flags.size_max));
    SANQUAN_TRY_ASSIGN(Access access, find_access(buyer, *file, flags.what));
    if (access.code != Code::kOk && !access.needs_use()) {
        return fail(access.code,
                    context.say("{0} cannot be downloaded", "无法下载 {0}", flags.what) +
                        (lacks_licence(access.code)
                             ? context.say("; `sanquan market search` finds a licence to buy",
                                           "；可用 `sanquan market search` 查找在售的许可")
                             : ""));
    }
    client::Download& what = access.what;
    if (!flags.from.empty()) {
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        what.seller = profile->organisation_id(flags.from);
    }
    bool is_funded = false;
    if (!what.order.empty()) {
        SANQUAN_TRY_ASSIGN(const Order order, buyer.load_order(what.order));
        access.content = order.content;  // not the digest that the seller claims to have delivered
        is_funded = order.record.status() == wire::FUNDED;
    }
    SANQUAN_TRY_ASSIGN(const bool is_present, check_output(context, flags, *file, access.content));
    const Status received =
        is_present && !is_funded ? file->keep() : receive_by(buyer, flags, *file, access);
    const std::string advice =
        what.order.empty() ? "" : open_order_advice(buyer, flags, what.order);
    if (!received) {
        return advice.empty() ? received : with_advice(received.error(), advice);
    }
    show(context,
         {{"asset", what.asset},
          {"seller", what.seller},
          {"order", what.order},
          {"grant", what.grant},
          {"use", what.use},
          {"file", flags.out.string()},
          {"bytes", output_size(flags)},
          {"content", to_hex(access.content)}},
         output_line(context, flags) + advice);
    return {};
}

}  // namespace sanquan::cli::buy
