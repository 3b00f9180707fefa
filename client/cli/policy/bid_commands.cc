// `sanquan tender bid` and `tender reveal`. Between the two, a bid file keeps the price and the salt.
// It is the JSON of a BidOpening, which the console saves and reads too.
#include <algorithm>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <string>
#include <utility>

#include "client/cli/operations/operation_file.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/policy/commands.h"
#include "client/cli/policy/tender_queries.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/file_digest.h"
#include "client/support/read_file.h"
#include "client/support/typed_yuan.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/crypto/random.h"
#include "ledger/model/bid_commitment.h"

namespace sanquan::cli {
namespace {

namespace fs = std::filesystem;
namespace json = boost::json;

constexpr std::size_t kBidFileBytesMax = 16'384;
constexpr std::size_t kBidNameBytes = 8;

struct SealedBidFlags {
    std::string tender;
    std::string price;
    std::string file;
    std::string commitment;
    std::string proposal;
    std::string salt;
    fs::path from;
    bool yes = false;
    SendOptions sending;
};

// The name comes from the commitment, so a second attempt never replaces the salt of one that reached the ledger.
fs::path bid_file_of(const Context& context, ByteView commitment) {
    std::error_code ignored;
    const fs::path& profile = context.profile_dir;
    return (fs::is_directory(profile, ignored) ? profile : profile.parent_path()) / "bids" /
           ("bid-" + to_hex(commitment.substr(0, kBidNameBytes)) + ".json");
}

Result<wire::Operation> bid_operation(const char* name, json::object fields) {
    wire::Operation operation;
    SANQUAN_TRY(from_json(json::object{{name, std::move(fields)}}, operation));
    SANQUAN_TRY(check_field_forms(operation));
    return operation;
}

Result<wire::Operation> reveal_of(const SealedBidFlags& flags, const TypedMoney& price) {
    return bid_operation(
        "reveal_bid",
        {{"tender", flags.tender},
         {"price", {{"currency", price.currency}, {"amount", price.amount.to_string()}}},
         {"proposal", flags.proposal},
         {"salt", flags.salt}});
}

Status require_tender_stage(const Context& context, const api::Tender& tender,
                            api::TenderStage wanted) {
    using enum api::TenderStage;
    if (tender.stage() == wanted) {
        return {};
    }
    if (tender.stage() == kAwarded || tender.stage() == kCancelled) {
        return fail(Code::kTenderClosed, context.say("see `sanquan tender show {0}`",
                                                     "见 `sanquan tender show {0}`", tender.id()));
    }
    const auto terms = tender.terms();
    const bool bids = wanted == kBidding;
    return fail(
        bids ? Code::kBiddingNotOpen : Code::kRevealNotOpen,
        context.say(
            "the time for this is {0} to {1}; nothing was sent",
            "办理时间为 {0} 至 {1}；本次未发送任何内容",
            time_text({bids ? terms.bids_open_ms() : terms.bids_close_ms()}, context.zone),
            time_text({bids ? terms.bids_close_ms() : terms.reveal_ends_ms()}, context.zone)));
}

// The ledger sees the price only when it can no longer be changed, so it is checked here.
Result<TypedMoney> parse_bid_price(const Context& context, const std::string& typed) {
    SANQUAN_TRY_ASSIGN(auto price, context.directory().parse_money(typed));
    SANQUAN_TRY_ASSIGN(const unsigned decimals, context.directory().exponent(price.currency));
    if (price.amount == Amount()) {
        return fail(Code::kBadAmount, context.say("a bid must be above zero", "报价须大于零"));
    }
    if (decimals > 0 && with_currency_code(typed).find('.') == std::string::npos) {
        return fail(
            Code::kBadAmount,
            context.say("'{0}' would seal {1}, and a bid cannot be changed; write the price with "
                        "its decimal point, such as 900,000.00:CNY",
                        "“{0}”将密封为 {1}，且投标不能更改；请带小数点书写报价，如 900,000.00:CNY",
                        typed,
                        context.directory().money(price.amount.to_string(), price.currency)));
    }
    return price;
}

Status confirm_bid(const Context& context, const SealedBidFlags& flags, const api::Tender& tender,
                   const TypedMoney& price) {
    std::cerr << context.say(
        "You bid {0} in “{1}”, with the documents {2}. A bid cannot be changed or withdrawn.\n",
        "贵方就“{1}”报价 {0}，投标文件为 {2}。投标后不能更改或撤回。\n",
        context.directory().money(price.amount.to_string(), price.currency),
        value_text(context, "title", tender.terms().title().json()), visible(flags.file));
    if (flags.yes || !can_ask(context) ||
        ask_yes(context.say("Sign this bid?", "是否签署该投标？"))) {
        return {};
    }
    return fail(Code::kNotConfirmed, context.say("no bid was sent", "未提交投标"));
}

// Saves the bid file, and gives the flags its commitment and the advice that follows the receipt.
Status seal_bid(Context& context, SealedBidFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto price, parse_bid_price(context, flags.price));
    SANQUAN_TRY_ASSIGN(flags.proposal, load_file_digest(context, flags.file));
    SANQUAN_TRY_ASSIGN(const auto tender, load_tender(context, flags.tender, flags.sending.as));
    SANQUAN_TRY(require_tender_stage(context, tender, api::TenderStage::kBidding));
    const std::string advice = reveal_advice(context, tender, flags.sending.as);
    if (tender.has_own_bid()) {
        return fail(Code::kBidExists, advice);
    }
    SANQUAN_TRY(confirm_bid(context, flags, tender, price));

    flags.salt = to_hex(random_bytes(kDigestBytes));
    SANQUAN_TRY_ASSIGN(const auto reveal, reveal_of(flags, price));
    wire::BidOpening opening;
    opening.set_bidder(profile->organisation_id(flags.sending.as));
    *opening.mutable_reveal() = reveal.reveal_bid();
    const Digest commitment = bid_commitment(profile->chain, opening.bidder(), opening.reveal());
    const fs::path file = bid_file_of(context, commitment.view());
    std::error_code ignored;
    fs::create_directories(file.parent_path(), ignored);
    // ORDER: the salt is on disk before the signature, because a bid without it can never win.
    SANQUAN_TRY(write_file(file, json::serialize(to_json(opening)) + '\n', /*owner_only=*/true));

    const std::string kept =
        context.say(
            "Your price and its salt are in {0}. Keep that file secret, and make a copy.\n"
            "The ledger does not take your documents; give them to the organiser as its notice "
            "says.\n",
            "报价及其盐值已保存在 "
            "{0}，请保密并备份。\n账本不接收投标文件，请按招标公告的要求交给招标方。\n",
            visible(file.string())) +
        advice;
    if (!flags.sending.out.empty() || flags.sending.wait == "admitted") {
        std::cerr << kept;
    }
    flags.commitment = commitment.hex();
    flags.sending.remark = [kept, file](const std::string& /*subject*/) {
        return Remark{{{"bid_file", file.string()}}, kept};
    };
    return {};
}

Status send_bid(Context& context, SealedBidFlags flags) {
    if (flags.commitment.empty()) {
        if (flags.price.empty() || flags.file.empty()) {
            return fail(Code::kBadRequest,
                        context.say("give your --price, and the --file of your bid documents",
                                    "请用 --price 指定报价，并用 --file 指定投标文件"));
        }
        SANQUAN_TRY(seal_bid(context, flags));
    }
    SANQUAN_TRY_ASSIGN(
        auto operation,
        bid_operation("submit_bid", {{"tender", flags.tender}, {"commitment", flags.commitment}}));
    return send_operation(context, std::move(operation), flags.sending);
}

Result<wire::BidOpening> load_bid_file(const Context& context, const fs::path& file) {
    if (std::error_code ignored; !fs::exists(file, ignored)) {
        return fail(
            Code::kNotFound,
            context.say(
                "{0} is missing. If you bid on another computer or in the console, give that bid "
                "file with --from. "
                "If you used --commitment, give --price, --proposal and --salt",
                "{0} 不存在。在其他计算机或控制台投标的，请用 --from 指定当时保存的报价密封文件；"
                "用 --commitment 投标的，请提供 --price、--proposal 和 --salt",
                file.string()));
    }
    // An editor may have put a byte order mark before the object.
    const Bytes text = read_whole_file(file, kBidFileBytesMax).value_or(Bytes());
    const auto document = parse_strict_json(text.substr(std::min(text.find('{'), text.size())));
    wire::BidOpening opening;
    if (!document || !from_json(*document, opening)) {
        return fail(Code::kBadRequest,
                    context.say("{0} cannot be read as a bid file; give the file bid-….json that "
                                "was saved when you bid",
                                "{0} 无法作为报价密封文件读取；请指定投标时保存的 bid-….json 文件",
                                file.string()));
    }
    return opening;
}

// SECURITY: a refused reveal stays in its block, so an early one, or one for another tender, would give the price away.
Result<wire::Operation> kept_reveal(Context& context, const SealedBidFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(const auto tender, load_tender(context, flags.tender, flags.sending.as));
    const std::string bidder = profile->organisation_id(flags.sending.as);
    if (!tender.has_own_bid() || tender.own_bid().revealed()) {
        return fail(tender.has_own_bid() ? Code::kBidRevealed : Code::kBidUnknown, bidder);
    }
    SANQUAN_TRY(require_tender_stage(context, tender, api::TenderStage::kRevealing));
    const Bytes commitment = from_hex(tender.own_bid().commitment()).value_or(Bytes());
    const fs::path usual = bid_file_of(context, commitment);
    SANQUAN_TRY_ASSIGN(const auto opening,
                       load_bid_file(context, flags.from.empty() ? usual : flags.from));
    if (opening.reveal().tender() != flags.tender ||
        bid_commitment(profile->chain, bidder, opening.reveal()).view() != commitment) {
        return fail(
            Code::kBidMismatch,
            context.say("this bid was saved as {0}; give that file with --from",
                        "该投标保存为 {0}；请用 --from 指定该文件", usual.filename().string()));
    }
    wire::Operation operation;
    *operation.mutable_reveal_bid() = opening.reveal();
    return operation;
}

Status send_reveal(Context& context, const SealedBidFlags& flags) {
    const auto typed = [&](const TypedMoney& price) { return reveal_of(flags, price); };
    SANQUAN_TRY_ASSIGN(auto operation,
                       flags.salt.empty()
                           ? kept_reveal(context, flags)
                           : context.directory().parse_money(flags.price).and_then(typed));
    return send_operation(context, std::move(operation), flags.sending);
}

}  // namespace

void add_bid_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<SealedBidFlags>();
    const OptionRow which = {"tender,--tender", &flags->tender, "Tender id", "招标编号",
                             mandatory()};
    auto* tender = app.get_subcommand("tender");
    auto* bid = tender->add_command(
        "bid", "Submit a sealed bid, and keep its salt", "提交密封投标，并保存其盐值",
        "sanquan tender bid 'Operation of sector S02' --price 900,000.00:CNY --file bid.pdf \\\n"
        "    --as platform-company");
    bid->add_options({
        which,
        {"--price", &flags->price, "Your price, with its decimal point, such as 900,000.00:CNY",
         "报价，须带小数点，如 900,000.00:CNY"},
        {"--file", &flags->file, "Your bid documents; only their fingerprint is sealed",
         "投标文件；仅密封其指纹"},
        {"--yes", &flags->yes, "Sign without a question", "不经询问直接签署"},
        {"--commitment", &flags->commitment, "A bid that you sealed with `sanquan bid-commitment`",
         "用 `sanquan bid-commitment` 自行计算的承诺值", not_with("--price"), not_with("--file")},
    });
    add_send_flags(bid, flags->sending);
    on_call(bid, context, [&context, flags] { return send_bid(context, *flags); });

    auto* reveal = tender->add_command(
        "reveal", "Reveal your sealed bid, once bidding has closed", "投标截止后公开报价（开标）",
        "sanquan tender reveal 'Operation of sector S02' --as platform-company");
    reveal->add_options({
        which,
        {"--from", &flags->from, "The bid file, if you bid on another computer or in the console",
         "在其他计算机或控制台投标时保存的报价密封文件"},
        {"--salt", &flags->salt, "After `bid --commitment`: its salt, 64 hexadecimal digits",
         "用 `bid --commitment` 投标时的盐值，64 位十六进制", not_with("--from")},
        {"--price", &flags->price, "The price that was sealed with that salt", "用该盐值密封的报价",
         only_with("--salt")},
        {"--proposal", &flags->proposal,
         "SHA-256 (SM suite: SM3) of the bid documents, hexadecimal",
         "投标文件的 SHA-256（国密套件为 SM3），十六进制", only_with("--salt")},
    });
    reveal->get_option("--salt")->needs("--price")->needs("--proposal");
    add_send_flags(reveal, flags->sending);
    on_call(reveal, context, [&context, flags] { return send_reveal(context, *flags); });
}

}  // namespace sanquan::cli
