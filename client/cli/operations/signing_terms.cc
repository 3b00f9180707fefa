#include "client/cli/operations/signing_terms.h"

#include <cstdint>
#include <iostream>
#include <string_view>
#include <utility>

#include "client/cli/operations/mandate_prompt.h"
#include "client/cli/operations/transaction_file.h"
#include "client/cli/shell/reader.h"
#include "client/cli/shell/record_json.h"
#include "ledger/base/amount.h"
#include "ledger/base/assert.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/transaction.h"

namespace sanquan::cli {
namespace {

// BOUND: one request per asset, within a node's rate limit.
constexpr std::size_t kSaleLookUpsMax = 32;
// The least that admission.validity_window_ms can be.
constexpr std::uint64_t kShortestWindowMs = 600'000;

std::string sale_target(const wire::TradeOwnership& sale) {
    return "/v1/assets/" + client::percent_encode(sale.asset()) + "/sale";
}

bool member_is_true(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_bool() && value->get_bool();
}

std::string term_line(std::string_view label, std::string_view value = {}) {
    return std::string("      ").append(label).append(value).append("\n");
}

std::string total_line(const Context& context, const wire::Money& money) {
    const auto amount = Amount::decode(money.amount());
    if (!amount || money.currency().empty()) {
        return {};
    }
    return term_line(context.say("total, in minor units: ", "总额（最小货币单位）："),
                     amount->to_string() + ' ' + visible(money.currency()));
}

std::string burden_lines(const Context& context, const boost::json::object& sale) {
    const char* label = context.say("stays on the asset: ", "出售后仍然有效：");
    std::string text;
    const auto add = [&](const char* name, const char* english, const char* chinese) {
        if (const std::uint64_t until = member_number(sale, name); until != 0) {
            text += term_line(label, context.say(english, chinese) + utc_text(until));
        }
    };
    add("operation_until_ms", "operation rights until ", "经营管理权，至 ");
    add("usage_until_ms", "usage rights until ", "使用权，至 ");
    add("exclusive_until_ms", "EXCLUSIVE rights until ", "独占授权，至 ");
    add("sold_until_ms", "paid licences that the buyer cannot revoke, until ",
        "买方不得撤销的已付费许可，至 ");
    if (member_is_true(sale, "open_exclusive_deliveries")) {
        text += term_line(label, context.say("a delivery that will become an EXCLUSIVE licence",
                                             "已交付的订单，结算后成为独占许可"));
    } else if (member_is_true(sale, "open_deliveries")) {
        text += term_line(label, context.say("deliveries that will become licences",
                                             "已交付的订单，结算后成为许可"));
    }
    return text.empty() ? term_line(label, context.say("nothing", "无")) : text;
}

}  // namespace

SigningTerms::SigningTerms(Context& context, wire::TransactionBody body)
    : context_(context), body_(std::move(body)) {}

SigningTerms::SigningTerms(Context& context, const client::UnsignedTransaction& built)
    : context_(context) {
    SANQUAN_ASSERT(body_.ParseFromString(built.body));
}

const boost::json::object* SigningTerms::look_up(const std::string& target) {
    if (asking_ && !answers_.contains(target) && answers_.size() < kSaleLookUpsMax) {
        asking_ = false;
        for (const std::string& signer : signers_of(body_)) {
            if (auto ledger = open_ledger(context_, signer)) {
                const auto answer = ledger->get(target);
                asking_ = answer || info(answer.error().code).group != CodeGroup::kOperating;
                answers_[target] = answer ? *answer : boost::json::object();
                break;
            }
        }
    }
    const auto found = answers_.find(target);
    return found == answers_.end() || found->second.empty() ? nullptr : &found->second;
}

void SigningTerms::name_sales(Operations& operations, bool in_draft) {
    for (wire::Operation& operation : operations) {
        if (operation.has_submit_draft()) {
            name_sales(*operation.mutable_submit_draft()->mutable_operations(), /*in_draft=*/true);
            continue;
        }
        if (!operation.has_trade_ownership()) {
            return;  // it may change the asset, and today's terms would then be wrong
        }
        wire::TradeOwnership& sale = *operation.mutable_trade_ownership();
        const auto* now = sale.grants().empty() ? look_up(sale_target(sale)) : nullptr;
        // An asset that never changed is as safe unnamed, and old programs can then cosign the file.
        if (now != nullptr && member_is_true(*now, "binding") &&
            (in_draft || member_is_true(*now, "revised"))) {
            sale.set_grants(from_hex(member_text(*now, "grants")).value_or(Bytes()));
            if (sale.content().empty()) {
                sale.set_content(from_hex(member_text(*now, "content")).value_or(Bytes()));
            }
        }
    }
}

Result<client::UnsignedTransaction> SigningTerms::name_sales() {
    SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
    name_sales(*body_.mutable_operations(), /*in_draft=*/false);
    return client::unsigned_transaction(profile->chain, encode(body_));
}

std::string SigningTerms::text_of(const wire::TradeOwnership& sale) {
    std::string text = total_line(context_, sale.price());
    const auto warn = [&](const char* english, const char* chinese) {
        text += term_line(paint(context_, 'y', context_.say(english, chinese)));
    };
    if (sale.grants().empty() &&
        body_.valid_until_ms() > context_.ledger_time().value + kShortestWindowMs) {
        warn(
            "warning: this sale is dated ahead and does not name its grants, so the seller may "
            "still change the asset",
            "警告：该出售的有效期过远且未指明授权状况，卖方仍可能变更资产");
    }
    const auto* now = look_up(sale_target(sale));
    if (now == nullptr) {
        return text +
               term_line(context_.say("content and grants not checked; run sanquan asset sale ",
                                      "未核对内容与授权；请执行 sanquan asset sale "),
                         visible(sale.asset()));
    }
    text +=
        term_line(context_.say("content: ", "内容指纹："), visible(member_text(*now, "content")));
    text += burden_lines(context_, *now);
    text += term_line(context_.say("owners' own grants that end with the sale: ",
                                   "随出售终止的所有权人自有授权数："),
                      visible(member_text(*now, "grants_ending")));
    const auto differs = [&](const Bytes& named, const char* name) {
        return !named.empty() && to_hex(named) != member_text(*now, name);
    };
    if (!member_is_true(*now, "binding")) {
        warn("warning: under rules version 1 the seller can still change the asset",
             "警告：在规则版本 1 下，卖方仍可变更资产");
    } else if (differs(sale.content(), "content") || differs(sale.grants(), "grants")) {
        warn(
            "warning: the sale names other content or grants than those shown; do not sign or pass "
            "it on",
            "警告：该出售指明的内容或授权与以上所示不符，请勿签名或转交");
    }
    return text;
}

std::string SigningTerms::text_of(const wire::SignDraft& signature) {
    const auto* answer = look_up("/v1/drafts/" + client::percent_encode(signature.draft()));
    const auto* record = answer == nullptr ? nullptr : answer->if_contains("draft");
    const auto* terms = record != nullptr && record->is_object()
                            ? record->get_object().if_contains("draft")
                            : nullptr;
    wire::Operation drafted;
    // The digest keeps a node from showing other terms than those that are signed.
    if (terms == nullptr || !from_json(*terms, *drafted.mutable_submit_draft()) ||
        hash(HashAlgorithm::kSha256, {encode(drafted.submit_draft())}).view() !=
            signature.content()) {
        return term_line(context_.say("draft not checked; run sanquan draft show ",
                                      "未核对待签文件；请执行 sanquan draft show "),
                         visible(signature.draft()));
    }
    return text_of(drafted);
}

std::string SigningTerms::text_of(const wire::Operation& operation) {
    if (operation.has_sign_draft()) {
        return text_of(operation.sign_draft());
    }
    if (operation.has_trade_ownership()) {
        return text_of(operation.trade_ownership());
    }
    if (operation.has_place_order()) {
        return total_line(context_, operation.place_order().price());
    }
    std::string text;
    if (operation.has_grant_mandate()) {
        text = total_line(context_, operation.grant_mandate().total());
        for (const std::string& warning : mandate_warnings(context_, operation.grant_mandate())) {
            text += term_line(paint(context_, 'y', warning));
        }
    }
    if (operation.record_use().has_paid()) {
        text = total_line(context_, operation.record_use().paid()) +
               term_line(context_.say(
                   "(rules version 1 charges this once per grantor that asks for payment)",
                   "（在规则版本 1 下，每个收费的授权方各收取一次）"));
    }
    for (const wire::Operation& drafted : operation.submit_draft().operations()) {
        text += text_of(drafted);
    }
    return text;
}

std::string SigningTerms::text() {
    std::string text;
    for (int i = 0; i < body_.operations_size(); ++i) {
        if (const std::string terms = text_of(body_.operations(i)); !terms.empty()) {
            text.append("  [").append(std::to_string(i)).append("]\n").append(terms);
        }
    }
    return text.empty() ? text
                        : context_.say("what a signature agrees to\n", "签名即表示同意\n") + text;
}

void SigningTerms::print() {
    if (!context_.json) {
        std::cerr << text();
    }
}

}  // namespace sanquan::cli
