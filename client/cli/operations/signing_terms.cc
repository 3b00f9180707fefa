#include "client/cli/operations/signing_terms.h"

#include <algorithm>
#include <cstdint>
#include <iostream>
#include <string_view>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/operations/operation_fields.h"
#include "client/cli/operations/transaction_file.h"
#include "client/cli/queries/answer_text.h"
#include "client/cli/queries/call_price.h"
#include "client/cli/shell/record_text.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "ledger/base/amount.h"
#include "ledger/base/assert.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/transaction.h"
#include "ledger/model/visit_message.h"

namespace sanquan::cli {
namespace {

// BOUND: one request per asset, within a node's rate limit.
constexpr std::size_t kSaleLookUpsMax = 32;
// A longer batch would only scroll past.
constexpr int kOperationsShownMax = 20;
// The least that admission.validity_window_ms can be.
constexpr std::uint64_t kShortestWindowMs = 600'000;

std::string term_line(std::string_view label, std::string_view value = {}) {
    return std::string("      ").append(label).append(value).append("\n");
}

std::string total_line(const Context& context, const wire::Money& money,
                       const char* english = "total: ", const char* chinese = "总额：") {
    const auto amount = Amount::decode(money.amount());
    if (!amount || money.currency().empty()) {
        return {};
    }
    std::string text = context.directory().money(amount->to_string(), money.currency());
    if (const auto exponent = context.directory().exponent(money.currency())) {
        text.append(" (")
            .append(amount_in_words(*amount, money.currency(), *exponent, context.chinese))
            .append(")");
    }
    return term_line(context.say(english, chinese), paint(context, 'b', text));
}

// The signer of these reads only their fields. Any other operation needs sum_lines, or SigningTerms::text_of to ask a node.
using WithoutTerms = Messages<
    wire::RegisterOrganisation, wire::ClaimOrganisation, wire::ConfirmOrganisation, wire::AddKey,
    wire::RevokeKey, wire::AddDeliveryKey, wire::AddTeamKey, wire::ChangeTeamKey,
    wire::SetThreshold, wire::GrantRole, wire::RevokeRole, wire::ApprovePilotSector,
    wire::RevokeMandate, wire::BookLine, wire::ResolveLine, wire::RegisterAccount,
    wire::FilePayouts, wire::EndPayout, wire::CloseBankDay, wire::SetVat, wire::RecordInvoice,
    wire::VoidInvoice, wire::OpenTender, wire::SubmitBid, wire::AwardTender, wire::CancelTender,
    wire::SubmitProposal, wire::AddNodeKey, wire::RevokeNodeKey, wire::ReplaceVoteKey,
    wire::RestartLedger, wire::ReportReadiness, wire::ChangeNodeAddress, wire::RevokeRight,
    wire::RegisterAsset, wire::ObjectToAsset, wire::ResolveObjection, wire::AppealObjection,
    wire::CertifyAsset, wire::ReviewGrading, wire::ChangeAssetStatus, wire::AmendAsset,
    wire::ReviseDataset, wire::SeparateAsset, wire::RecordReview, wire::Freeze, wire::RatifyFreeze,
    wire::AppealStop, wire::DecideStop, wire::LicenseAsset, wire::AggregateAssets,
    wire::ProcessAsset, wire::DeclareStageNotNeeded, wire::ChangeListing, wire::RecordCollection,
    wire::PublishService, wire::Deliver, wire::AcceptDelivery, wire::Complain,
    wire::ResolveComplaint, wire::WithdrawComplaint, wire::ReferComplaint, wire::SettleDeposit,
    wire::CancelOrder, wire::SettleOrder, wire::RecordApplication, wire::IssueVoucher,
    wire::SetChannel, wire::OfferHosting, wire::HostAsset, wire::EndHosting, wire::ChangeEdition,
    wire::ChangeSeries, wire::ReportDelivery, wire::OpenMeter, wire::ClaimMeter, wire::CloseMeter,
    wire::ConfirmCopy, wire::ReleaseKey, wire::ProveBadChunk, wire::MakeStatement,
    wire::EndStatement, wire::ProposeAgreement, wire::ChangeAgreement, wire::ShareRevenue,
    wire::CancelDraft, wire::KeepCommitments, wire::RenameOrganisation, wire::SettleDebt>;

template <typename Message>
    requires requires(const Message& message) { message.money(); }
std::string sum_lines(const Context& context, const Message& payment) {
    return total_line(context, payment.money());
}

template <typename Message>
    requires requires(const Message& message) { message.price(); }
std::string sum_lines(const Context& context, const Message& offer) {
    return total_line(context, offer.price(), "price: ", "价格：");
}

std::string sum_lines(const Context& context, const wire::OpenCustody& custody) {
    if (custody.opening() == 0) {
        return {};
    }
    return term_line(
        context.say("opening balance: ", "期初余额："),
        context.directory().money(std::to_string(custody.opening()), custody.currency()));
}

std::string sum_lines(const Context& context, const wire::GrantMandate& mandate) {
    std::string text = total_line(context, mandate.total());
    for (const std::string& warning : mandate_warnings(context, mandate)) {
        text += term_line(paint(context, 'y', warning));
    }
    return text;
}

std::string sum_lines(const Context& context, const wire::RecordUse& use) {
    if (!use.has_paid()) {
        return {};
    }
    return total_line(context, use.paid()) +
           term_line(
               context.say("(rules version 1 charges this once per grantor that asks for payment)",
                           "（在规则版本 1 下，每个收费的授权方各收取一次）"));
}

std::string minimum_price_lines(const Context& context, const wire::GrantRight& grant) {
    std::string text;
    if (grant.has_call_price_min()) {
        wire::CallOffer least;
        *least.mutable_price() = grant.call_price_min();
        least.set_per_calls(std::max(grant.per_calls(), 1U));
        text +=
            term_line(context.say("minimum price: ", "最低价："), per_call_words(context, least));
    }
    return text + total_line(context, grant.price_min(), "minimum price: ", "最低价：");
}

// The owners receive a share of whatever price the holder sets, however low.
bool leaves_price_open(const wire::GrantRight& grant, const std::string& sender) {
    return grant.right() == wire::OPERATION_MANAGEMENT && grant.parent().empty() &&
           grant.holder() != sender && !grant.has_price_min();
}

std::string unchecked_sale_line(const Context& context, const std::string& asset) {
    return term_line(context.say("content and grants not checked; run sanquan asset sale {0}",
                                 "未核对内容与授权；请执行 sanquan asset sale {0}",
                                 visible(asset)));
}

std::string sealed_line(const Context& context) {
    return term_line(
        paint(context, 'y',
              context.say(
                  "sealed: if nobody decides a complaint, even about quality, the seller is paid, "
                  "unless the buyer has taken it to a stand-in (rules version 4)",
                  "密封交付：投诉（含质量投诉）逾期无人裁定的，价款归卖方；买方已提请监管方处理的除"
                  "外（第 4 版规则）")));
}

std::string ending_grants_text(const api::SaleTerms& sale) {
    return sale.has_grants_ending() ? std::to_string(sale.grants_ending()) : "";
}

std::string burden_lines(const Context& context, const api::SaleTerms& sale) {
    const char* label = context.say("stays on the asset: ", "出售后仍然有效：");
    std::string text;
    for (const std::string& sentence : burden_sentences(context, sale)) {
        text += term_line(label, sentence);
    }
    if (text.empty()) {
        text = term_line(label, context.say("nothing", "无"));
    }
    for (const std::string& sentence : income_sentences(context, sale)) {
        text += term_line(context.say("income: ", "收益归属："), sentence);
    }
    return text;
}

}  // namespace

SigningTerms::SigningTerms(Context& context, wire::TransactionBody body)
    : context_(context), body_(std::move(body)) {}

SigningTerms::SigningTerms(Context& context, const client::UnsignedTransaction& built)
    : context_(context) {
    SANQUAN_ASSERT(body_.ParseFromString(built.body));
}

client::LedgerClient* SigningTerms::ledger() {
    if (asking_ && !ledger_) {
        for (const std::string& signer : signers_of(body_)) {
            if (auto opened = open_ledger(context_, signer)) {
                return &ledger_.emplace(std::move(*opened));
            }
        }
        asking_ = false;
    }
    return asking_ ? &*ledger_ : nullptr;
}

Result<boost::json::object> SigningTerms::look_up(const std::string& target) {
    if (auto* client = ledger();
        client != nullptr && !answers_.contains(target) && answers_.size() < kSaleLookUpsMax) {
        const auto answer = client->get(target);
        asking_ = answer || info(answer.error().code).group != CodeGroup::kOperating;
        answers_.emplace(target, answer);
    }
    const auto found = answers_.find(target);
    return found == answers_.end() ? fail(Code::kUnreachable) : found->second;
}

template <typename Sale>
void SigningTerms::name_sale(Sale& sale, bool even_if_unchanged) {
    if (!sale.grants().empty()) {
        return;
    }
    const auto now = api::get_sale_terms(cached(), sale.asset());
    if (now && now->binding() && (even_if_unchanged || now->revised())) {
        sale.set_grants(from_hex(now->grants()).value_or(Bytes()));
        if (sale.content().empty()) {
            sale.set_content(from_hex(now->content()).value_or(Bytes()));
        }
    }
}

void SigningTerms::name_sales(Operations& operations, bool in_draft) {
    for (wire::Operation& operation : operations) {
        if (operation.has_submit_draft()) {
            name_sales(*operation.mutable_submit_draft()->mutable_operations(), /*in_draft=*/true);
            continue;
        }
        if (!operation.transfer_shares().asset().empty()) {
            wire::TransferShares& transfer = *operation.mutable_transfer_shares();
            if (transfer.grants().empty()) {
                const auto now = api::get_sale_terms(cached(), transfer.asset());
                transfer.set_grants(from_hex(now ? now->grants() : "").value_or(Bytes()));
            }
            continue;
        }
        if (operation.has_order_ownership()) {
            name_sale(*operation.mutable_order_ownership(), /*even_if_unchanged=*/true);
            continue;
        }
        if (!operation.has_trade_ownership()) {
            return;  // it may change the asset, and today's terms would then be wrong
        }
        // An asset that never changed is as safe unnamed, and old programs can then cosign the file.
        name_sale(*operation.mutable_trade_ownership(), in_draft);
    }
}

Result<client::UnsignedTransaction> SigningTerms::name_sales() {
    SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
    name_sales(*body_.mutable_operations(), /*in_draft=*/false);
    return client::unsigned_transaction(profile->chain, encode(body_));
}

template <typename Sale>
std::string SigningTerms::sold_asset_text(const Sale& sale) {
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
    const auto now = api::get_sale_terms(cached(), sale.asset());
    if (!now) {
        return text + unchecked_sale_line(context_, sale.asset());
    }
    text += term_line(context_.say("content: ", "内容指纹："), visible(now->content()));
    text += burden_lines(context_, *now);
    text += term_line(context_.say("owners' own grants that end with the sale: ",
                                   "随出售终止的所有权人自有授权数："),
                      ending_grants_text(*now));
    const auto differs = [](const Bytes& named, const std::string& present) {
        return !named.empty() && to_hex(named) != present;
    };
    if (!now->binding()) {
        warn("warning: under rules version 1 the seller can still change the asset",
             "警告：在规则版本 1 下，卖方仍可变更资产");
    } else if (differs(sale.content(), now->content()) || differs(sale.grants(), now->grants())) {
        warn(
            "warning: the sale names other content or grants than those shown; do not sign or pass "
            "it on",
            "警告：该出售指明的内容或授权与以上所示不符，请勿签名或转交");
    }
    return text;
}

std::string SigningTerms::text_of(const wire::TradeOwnership& sale) {
    const auto now = api::get_sale_terms(cached(), sale.asset());
    const std::string warning = no_data_warning(context_, now.value_or(api::SaleTerms()));
    return sold_asset_text(sale) + term_line(paint(context_, 'y', warning));
}

std::string SigningTerms::text_of(const wire::OrderOwnership& sale) {
    return sold_asset_text(sale) + (sale.sealed() ? sealed_line(context_) : "") +
           term_line(context_.say(
               "The price waits in escrow. The buyer gets the file and the ownership with: sanquan "
               "buy ORDER -o FILE",
               "价款进入托管。买方取得文件和所有权的命令：sanquan buy 订单编号 -o 文件名"));
}

std::string SigningTerms::text_of(const wire::TransferShares& transfer) {
    std::string text = total_line(context_, transfer.price());
    if (transfer.asset().empty()) {
        return text;
    }
    // An older node knows only the sale of the whole asset.
    const auto exact = api::GetSaleTerms(transfer.asset())
                           .seller(transfer.seller())
                           .buyer(transfer.buyer())
                           .basis_points(transfer.basis_points())
                           .get(cached());
    const auto now = exact ? exact : api::get_sale_terms(cached(), transfer.asset());
    if (!now || to_hex(transfer.grants()) != now->grants()) {
        return text + unchecked_sale_line(context_, transfer.asset());
    }
    text += term_line(context_.say("content: ", "内容指纹："), visible(now->content()));
    const char* own_grants =
        exact ? context_.say("the seller's own grants that end with the sale: ",
                             "随出售终止的卖方自有授权数：")
              : context_.say("besides, owners' own grants, which stay while they own a share: ",
                             "另有所有权人自有授权（持有份额期间继续有效）：");
    return text + burden_lines(context_, *now) + term_line(own_grants, ending_grants_text(*now));
}

std::string SigningTerms::text_of(const wire::SignAgreement& signature) {
    const auto page = api::list_records(cached(), "agreement/" + signature.agreement());
    if (!page) {
        return term_line(context_.say("legs not checked; run sanquan agreement show {0}",
                                      "未核对各项给付；请执行 sanquan agreement show {0}",
                                      visible(signature.agreement())));
    }
    std::string text;
    for (const api::RecordEntry& item : page->records()) {
        text += record_text(context_, item.record().json(), 6);
    }
    return text;
}

std::string SigningTerms::text_of(const wire::CastVote& vote) {
    const auto page = api::list_records(cached(), "proposal/" + vote.proposal());
    if (!page || vote.proposal().empty()) {
        return term_line(context_.say("proposal not checked; run sanquan govern show {0}",
                                      "未核对提案；请执行 sanquan govern show {0}",
                                      visible(vote.proposal())));
    }
    std::string text =
        term_line(vote.approve() ? context_.say("a vote FOR this proposal:", "赞成以下提案：")
                                 : context_.say("a vote AGAINST this proposal:", "反对以下提案："));
    for (const api::RecordEntry& entry : page->records()) {
        text += proposal_text(context_, entry, 6);
    }
    return text;
}

std::string SigningTerms::text_of(const wire::SignDraft& signature) {
    const auto answer = api::get_draft(cached(), signature.draft());
    wire::Operation drafted;
    // The digest keeps a node from showing other terms than those that are signed.
    const auto chain = context_.chain();
    if (!answer || !chain ||
        !from_json(answer->draft().draft().json(), *drafted.mutable_submit_draft()) ||
        hash(chain->content_hash(), {encode(drafted.submit_draft())}).view() !=
            signature.content()) {
        return term_line(context_.say("draft not checked; run sanquan draft show {0}",
                                      "未核对待签文件；请执行 sanquan draft show {0}",
                                      visible(signature.draft())));
    }
    return record_text(context_, to_json(drafted.submit_draft()), 6) + text_of(drafted);
}

std::string SigningTerms::text_of(const wire::PlaceOrder& order) {
    std::string text;
    if (const auto answer = api::get_listing(cached(), order.listing())) {
        const api::CreateListing terms = answer->listing().terms();
        const boost::json::object bought{
            {"seller", answer->listing().seller()},
            {"asset", terms.asset()},
            {"exclusive", terms.exclusive()},
            {"licence_term_ms", std::to_string(terms.licence_term_ms())},
            {"constraints", terms.constraints().json()}};
        text = record_text(context_, bought, 6);
    }
    if (!order.sealed_content().empty()) {
        text += sealed_line(context_);
    }
    return text + total_line(context_, order.price());
}

std::string SigningTerms::text_of(const wire::LiftFreeze& lifting) {
    if (const auto answer = api::list_records(cached(), "freeze/" + lifting.subject())) {
        const auto freeze = api::FreezeRecord::read(answer->records().front().record().json());
        if (freeze && freeze->ratified()) {
            return {};
        }
    }
    return term_line(
        paint(context_, 'y',
              context_.say(
                  "warning: once you lift an unratified freeze, you can freeze this subject again "
                  "only with new evidence and after a pause as long as the ratification period",
                  "警告：解除未经追认的冻结后，须有新证据且间隔满一个追认期，方可再次冻结该对象")));
}

std::string SigningTerms::text_of(const wire::GrantRight& grant) {
    std::string text = minimum_price_lines(context_, grant);
    if (grant.lowers_terms()) {
        text += term_line(paint(
            context_, 'y',
            context_.say("warning: this lowers the share or minimum price of an earlier grant, "
                         "and the holder can make every sale on the lower terms",
                         "警告：本授权降低了先前授权的分成或最低价，获得方此后的每笔销售均可"
                         "按较低条件进行")));
    }
    if (leaves_price_open(grant, body_.sender())) {
        text += term_line(
            paint(context_, 'y',
                  context_.say("warning: without --price-min (rules version 2), the holder can "
                               "sell licences and products of your data for next to nothing",
                               "警告：未指定 --price-min（需规则版本 "
                               "2），获得方可以极低价格出售本方数据的许可及衍生产品")));
    }
    return text;
}

std::string SigningTerms::text_of(const wire::SubmitDraft& draft) {
    std::string text;
    for (const wire::Operation& drafted : draft.operations()) {
        text += text_of(drafted);
    }
    return text;
}

template <typename Message>
std::string SigningTerms::text_of(const Message& message) {
    return sum_lines(context_, message);
}

std::string SigningTerms::text_of(const wire::Operation& operation) {
    return visit_message<WithoutTerms>(operation, std::string(),
                                       [this](const auto& message) { return text_of(message); });
}

std::string SigningTerms::text() {
    ledger();  // so that the directory asks for titles as a signer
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
    if (context_.json) {
        return;
    }
    const std::string terms = text();
    const int shown = std::min(body_.operations_size(), kOperationsShownMax);
    std::cerr << context_.say("signing as {0}\n", "签名方 {0}\n",
                              context_.directory().organisation(body_.sender()));
    for (int i = 0; i < shown; ++i) {
        std::cerr << operation_text(context_, body_.operations(i), i);
    }
    if (shown < body_.operations_size()) {
        std::cerr << context_.say("  further operations: {0}\n", "  其余操作数：{0}\n",
                                  body_.operations_size() - shown);
    }
    std::cerr << terms;
}

}  // namespace sanquan::cli
