#include "client/cli/sell/later_choices.h"

#include <algorithm>
#include <iostream>

#include "client/cli/sell/moves.h"
#include "client/cli/sell/sale_text.h"
#include "client/cli/shell/command.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/pages.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/model/asset_code.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

bool states_other(const Sale& sale, const std::string& option, const std::string& registered) {
    return sale.stated.contains(option) && sale.choice(option) != registered;
}

// Whether --OPTION or --OPTION-zh differs from a text in two languages.
bool states_other_text(const Sale& sale, const std::string& option, const json::object& text) {
    return states_other(sale, option + "-zh", member_text(text, "zh")) ||
           (states_other(sale, option, member_text(text, "en")) &&
            states_other(sale, option, member_text(text, "zh")));
}

Status check_content(const Context& context, const Sale& sale) {
    const std::string content = member_text(member_object(sale.way, "asset"), "content");
    // An API has no file that could differ.
    if (sale.is_api() || content.empty() || content == to_hex(sale.fingerprint)) {
        return {};
    }
    return fail(
        Code::kNotAsRegistered,
        context.say("the file is not the one that was registered as {0}, so it is not delivered.\n"
                    "  Restore it, or sell it as a new dataset: add --identifier NEW-NAME.\n"
                    "  For a processed or salted file, add --asset {0} or --salt HEX.",
                    "该文件与登记为 {0} 的文件不同，不会交付。\n"
                    "  请恢复原文件；或加 --identifier 新标识，作为新数据集出售。\n"
                    "  文件经过处理或加盐的，请加 --asset {0} 或 --salt 盐值。",
                    sale.file.asset));
}

Status check_still_owned(const Context& context, const SellingParty& party, const Sale& sale) {
    const auto owners = owners_of(sale);
    const bool was_own = sale.choices.contains("identifier") && !sale.stated.contains("asset") &&
                         std::ranges::count(sale.registration.owners(), party.id,
                                            &wire::OwnershipShare::organisation) > 0;
    if (!was_own || owners.empty() || owners.contains(party.id)) {
        return {};
    }
    return fail(
        Code::kAssetSold,
        context.say("{0} now belongs to {1}. Leave this file out, or add --asset {0} if "
                    "the new owners let you operate it.",
                    "{0} 现归 {1} 所有。请不再出售该文件；新所有权人授权贵方经营的，请加 "
                    "--asset {0}。",
                    sale.file.asset, context.directory().organisation(owners.begin()->first)));
}

Status check_declarations(const Context& context, const SellingParty& party,
                          client::LedgerClient& ledger, const Sale& sale) {
    const std::string& code = sale.file.asset;
    const json::object& asset = member_object(sale.way, "asset");
    json::object entry;
    if (sale.stated.contains("description") || sale.stated.contains("description-zh") ||
        sale.stated.contains("identifier")) {
        SANQUAN_TRY_ASSIGN(entry, get_page(ledger, "/v1/assets/" + client::percent_encode(code)));
    }
    const auto revise = [&](const std::string& flag) {
        return "sanquan asset revise --asset " + code + " --" + flag + " --reason TEXT" +
               flag_with("as", party.as);
    };
    const std::string anew = sale.command() + " --identifier NEW-NAME" + flag_with("as", party.as);
    const std::string level = member_text(asset, "level");
    // An authority may have raised the level, and the line that registered the file must still work then.
    if (level != "GENERAL" && states_other(sale, "level", level)) {
        std::cerr << context.say("{0}: its level stays {1}; only an authority can lower it\n",
                                 "{0}：级别仍为 {1}，只有主管部门可以调低\n", visible(sale.name),
                                 visible(level));
    }
    const auto& details = member_object(entry, "details");
    const auto& dataset = member_object(member_object(entry, "dataset"), "dataset");
    const std::vector<std::tuple<const char*, bool, std::string>> declarations{
        {"title", states_other_text(sale, "title", member_object(sale.way, "title")),
         revise("title-en TEXT --title-zh TEXT")},
        {"description",
         states_other_text(sale, "description", member_object(details, "description")),
         revise("description-en TEXT --description-zh TEXT")},
        {"source", states_other(sale, "source", member_text(asset, "source_class")),
         revise("source-class " + sale.choice("source"))},
        {"access", states_other(sale, "access", member_text(asset, "access")),
         revise("access " + sale.choice("access"))},
        {"level", level == "GENERAL" && states_other(sale, "level", level),
         "sanquan asset grade --asset " + code + " --level IMPORTANT --evidence DIGEST --as " +
             context.say("AUTHORITY", "主管部门")},
        {"owner", sale.stated.contains("owner") && named_owners(sale) != owners_of(sale),
         "sanquan trade shares --help"},
        {"sector", states_other(sale, "sector", std::string(sector_of(code))), anew},
        {"identifier", states_other(sale, "identifier", member_text(dataset, "identifier")), anew}};
    for (const auto& [option, differs, remedy] : declarations) {
        if (differs) {
            return fail(Code::kNotAsRegistered,
                        context.say("{0} is registered with another --{1}. Leave the option out, "
                                    "or change it:\n  {2}",
                                    "{0} 登记的 --{1} 与此不同。请去掉该选项，或先行变更：\n  {2}",
                                    code, option, remedy));
        }
    }
    return {};
}

// Every licence must end within the seller's grant.
Status check_term(const Context& context, const Sale& sale) {
    const std::uint64_t now_ms = way_time_ms(sale);
    const std::uint64_t end_ms = member_number(sale.way, "grant_until_ms");
    if (end_ms <= now_ms) {
        return {};
    }
    const bool is_too_long =
        std::ranges::any_of(member_objects(sale.way, "steps"), [](const json::object& step) {
            return member_text(step, "step") == "grant" &&
                   member_text(member_object(step, "refusal"), "code") == "TERM_WIDENED";
        });
    const bool is_too_late =
        sale.stated.contains("until") && sale.terms.until_ms + sale.terms.term_ms > end_ms;
    if (!is_too_long && !is_too_late) {
        return {};
    }
    return fail(Code::kTermWidened,
                context.say("every licence of {0} must end before {1}; give a shorter --term or "
                            "an earlier --until",
                            "{0} 的各份许可均须在 {1} 之前届满；请缩短 --term 或提前 --until",
                            sale.file.asset, time_text({end_ms}, context.zone)));
}

// The owners fix the least price and their share in the grant. The rest of the listing is the operator's.
Status check_operators_terms(const Context& context, const SellingParty& party, const Sale& sale) {
    const SaleTerms& terms = sale.terms;
    if (sale.granted &&
        ((sale.stated.contains("price") &&
          terms.price.SerializeAsString() != sale.granted->price_min().SerializeAsString()) ||
         (sale.stated.contains("owners-share") &&
          terms.owners_share != sale.granted->owners_basis_points()))) {
        return fail(
            Code::kTermsFixed,
            context.say("the operator's grant has another --price or --owners-share. Revoke it, "
                        "which also ends what was derived from it, and run this again:\n  {0}",
                        "经营方所持授权的 --price 或 --owners-share 与此不同。"
                        "请先撤销该授权（其派生的授权随之终止），再重新执行：\n  {0}",
                        "sanquan right revoke" + flag_with("grant", binding_grant(party, sale)) +
                            " --reason TEXT" + flag_with("as", party.as)));
    }
    if (!sale.listed || !sale.way.contains("grant")) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(auto planned, planned_listing(context, sale));
    *planned.mutable_price() = sale.listed->price();
    if (!sale.listed->has_price()) {
        planned.clear_price();
    }
    if (planned.SerializeAsString() == sale.listed->SerializeAsString()) {
        return {};
    }
    return fail(Code::kTermsFixed,
                context.say("only the operator can change its listing, with:\n  {0}",
                            "挂牌条件只能由经营方变更，命令为：\n  {0}",
                            operators_command(sale) + flag_with("as", terms.seller)));
}

// An operator cannot give itself the longer grant that a longer term needs.
Status check_own_grant(const Context& context, const SellingParty& party, const Sale& sale) {
    if (!sale.listed || sale.way.contains("grant") || !sale.stated.contains("term") ||
        owners_of(sale).contains(party.id)) {
        return {};
    }
    return fail(
        Code::kTermsFixed,
        context.say("your grant ends too early for this --term. Choose a shorter one, or "
                    "ask the owners to run:\n  {0}",
                    "贵方所持授权不足以覆盖该 --term。请缩短期限，或请所有权人执行：\n  {0}",
                    "sanquan sell FILE" + flag_with("operator", party.id) +
                        flag_with("term", sale.choice("term"))));
}

}  // namespace

Status check_later_choices(const Context& context, const SellingParty& party,
                           client::LedgerClient& ledger, const Sale& sale) {
    SANQUAN_TRY(check_still_owned(context, party, sale));
    SANQUAN_TRY(check_content(context, sale));
    SANQUAN_TRY(check_term(context, sale));
    if (!sale.signed_steps.empty()) {
        return {};  // the rest was checked before the first signature
    }
    SANQUAN_TRY(check_declarations(context, party, ledger, sale));
    return sale.terms.seller == party.id ? check_own_grant(context, party, sale)
                                         : check_operators_terms(context, party, sale);
}

Status check_open_draft(const Context& context, const SellingParty& party, const std::string& id,
                        const json::object& record, const wire::Operation& wanted) {
    const auto without_times = [](wire::Operation operation) {
        if (operation.has_grant_right()) {
            operation.mutable_grant_right()->clear_valid_from_ms();
            operation.mutable_grant_right()->clear_valid_until_ms();
        }
        return operation.SerializeAsString();
    };
    wire::SubmitDraft open;
    if (open.ParseFromString(from_hex(member_text(record, "draft")).value_or(Bytes())) &&
        open.operations_size() > 0 && without_times(open.operations(0)) == without_times(wanted)) {
        return {};
    }
    return fail(Code::kTermsFixed,
                context.say("the other owners are asked to sign other terms. Cancel that draft, "
                            "and run this again with --again:\n  {0}",
                            "其他所有权人待签的条件与此不同。请先撤回该待签文件，再加 --again "
                            "重新执行：\n  {0}",
                            "sanquan draft cancel" + flag_with("draft", id) + " --reason TEXT" +
                                flag_with("as", party.as)));
}

}  // namespace sanquan::cli
