#include "client/cli/approve/decisions.h"

#include <utility>

#include "client/api/answers.h"
#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/fact_text.h"
#include "client/support/answer.h"
#include "client/support/batcher.h"
#include "client/support/patience.h"
#include "client/support/visible.h"
#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "ledger/model/api_route.h"
#include "ledger/model/asset_as_seen.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kDecisionOperationsMax = 500;
constexpr std::size_t kRefusalIndent = 4;

bool is_open_registration(const OfficeCase& one) {
    return (one.needs_grading || one.needs_certificate) && one.asset.certificate().empty();
}

std::vector<wire::Operation> asset_operations(const Chain& chain, const OfficeCase& one,
                                              const OfficerAnswer& answer, TimeMs until,
                                              bool names_seen) {
    std::vector<wire::Operation> operations;
    wire::AssetRecord asset = one.asset;
    const auto seen = [&](const std::vector<std::string>& routes = {}) {
        const Digest digest = asset_as_seen(chain, asset, one.dataset, one.description);
        return names_seen ? Bytes(routes_as_seen(chain, digest, routes).view()) : Bytes();
    };
    const bool approves = answer.choice == Choice::kApprove;
    // The grading goes first, because raising the level ends earlier reviews. The rest then names the new level.
    if (approves && (one.needs_grading || answer.level != wire::LEVEL_UNSPECIFIED)) {
        auto& grading = *operations.emplace_back().mutable_review_grading();
        grading.set_asset(one.code);
        grading.set_level(answer.level == wire::LEVEL_UNSPECIFIED ? asset.level() : answer.level);
        grading.set_reason(answer.reason);
        grading.set_seen(seen());
        asset.set_level(grading.level());
    }
    if (approves && one.needs_certificate) {
        auto& certificate = *operations.emplace_back().mutable_certify_asset();
        certificate.set_asset(one.code);
        certificate.set_seen(seen());
    }
    for (const wire::RecordReview& owed : one.reviews) {
        auto& review = *operations.emplace_back().mutable_record_review();
        review = owed;
        review.set_asset(one.code);
        review.set_passed(approves);
        review.set_valid_until_ms(approves ? until.value : 0);
        review.set_reason(answer.reason);
        review.set_seen(seen(one.route_statements()));
    }
    if (one.needs_channel && one.provision) {
        operations.push_back(make_provision_answer(one.code, *one.provision, answer));
    }
    return operations;
}

Status send_decision_batch(Context& context, client::LedgerClient& ledger,
                           const std::string& office, OperationBatch<Decision*> batch) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    client::TransactionBuilder builder(profile->chain, office);
    builder.ledger_time(context.ledger_time());
    const bool is_atomic = batch.items.front()->is_atomic;
    if (is_atomic) {
        builder.mode(wire::ATOMIC);
    }
    for (wire::Operation& operation : batch.operations) {
        builder.add(std::move(operation));
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    SANQUAN_TRY_ASSIGN(const auto whole, sign_whole(context, built, {office}));
    for (Decision* decision : batch.items) {
        decision->transaction = whole.id.hex();
    }
    SANQUAN_TRY_ASSIGN(const auto answer,
                       ask_patiently([&] { return ledger.submit(whole, client::Stage::kSealed); }));
    SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(answer.body));
    const api::Receipt receipt = outcome.receipt();
    const auto results = receipt.results();
    if (is_atomic && !results.empty() && results[results.size() - 1].code() != "OK") {
        batch.items.front()->refusal = results[results.size() - 1].json();
        return {};
    }
    for (std::size_t i = 0; i < batch.items.size(); ++i) {
        // A transaction that is refused as a whole has no results.
        const bool has_result = results.size() == batch.items.size();
        Decision& decision = *batch.items[i];
        if ((has_result ? results[i].code() : receipt.code()) == "OK") {
            ++decision.accepted;
        } else if (decision.refusal.empty()) {
            decision.refusal = has_result ? results[i].json() : receipt.json();
        }
    }
    return {};
}

}  // namespace

Status check_answer_fits(const Context& context, const OfficeCase& one,
                         const OfficerAnswer& answer) {
    const bool refuses = answer.choice == Choice::kRefuse;
    const bool regrades = answer.level != wire::LEVEL_UNSPECIFIED;
    const char* problem = nullptr;
    if (one.extension && (refuses || regrades)) {
        problem = context.say("a renewal can only be approved; to let the term run out, skip it",
                              "续期事项只能批准；如不再续期，请跳过");
    } else if (regrades && one.is_listing()) {
        problem = context.say("a listing has no level of its own", "挂牌没有单独的级别");
    } else if (regrades && one.application) {
        problem = context.say("an application has no level", "申请没有级别");
    } else if (regrades && one.is_providers()) {
        problem = context.say("a provider sets no level", "第三方机构不能定级");
    } else if (regrades && one.is_edition()) {
        problem = context.say("an edition has no level of its own", "版次没有单独的级别");
    } else if (refuses && one.subject == one.code && !is_open_registration(one) &&
               one.reviews.empty() && !one.needs_channel && !one.is_providers()) {
        problem = context.say(
            "a certified asset cannot be refused; skip it, or see `sanquan asset change-status "
            "--help`",
            "已确权的资产不能不予登记；请跳过，或见 `sanquan asset change-status --help`");
    } else if (refuses && answer.reason.empty()) {
        problem = context.say("a refusal needs a reason", "拒绝须说明理由");
    } else if (regrades && answer.level < one.asset.level() && answer.reason.empty()) {
        problem = context.say("a lower level needs a reason", "降级须说明理由");
    } else if (answer.reason.size() > limits::kNameBytesMax) {
        problem = context.say("a reason has at most 512 bytes; put the rest into --evidence",
                              "理由不得超过 512 字节；其余内容请用 --evidence 提供");
    } else if (visible(answer.reason) != answer.reason || !check_utf8(answer.reason)) {
        problem = context.say("the reason is not plain text in UTF-8", "理由须为 UTF-8 纯文本");
    }
    return problem == nullptr ? Status() : fail(Code::kBadRequest, one.subject + ": " + problem);
}

std::vector<wire::Operation> decision_operations(const Chain& chain, const OfficeCase& one,
                                                 const OfficerAnswer& answer, TimeMs until,
                                                 bool names_seen) {
    if (one.extension) {
        return {one.extension->operation_until(until)};
    }
    if (one.application) {
        return make_application_answer(*one.application, answer, until);
    }
    if (one.work && one.work->is_owed) {
        return make_providers_answer(chain, *one.work, answer);
    }
    wire::Operation operation;
    const bool approves = answer.choice == Choice::kApprove;
    if (one.is_listing()) {
        auto& change = *operation.mutable_change_listing();
        change.set_listing(one.subject);
        change.set_change(approves ? wire::APPROVE : wire::DELIST);
        change.set_reason(answer.reason);
        if (names_seen) {
            change.set_seen(
                Bytes(asset_as_seen(chain, one.asset, one.dataset, one.description).view()));
        }
    } else if (one.is_edition()) {
        auto& change = *operation.mutable_change_edition();
        change.set_asset(one.code);
        change.set_edition(one.edition.number());
        change.set_change(approves ? wire::APPROVE_EDITION : wire::STOP_EDITION);
        change.set_reason(answer.reason);
    } else if (!approves && is_open_registration(one)) {
        auto& ruling = *operation.mutable_change_asset_status();
        ruling.set_asset(one.code);
        ruling.set_change(wire::REFUSE);
        ruling.set_reason(answer.reason);
    } else {
        return asset_operations(chain, one, answer, until, names_seen);
    }
    return {operation};
}

std::string* evidence_field(wire::Operation& operation) {
    if (operation.has_review_grading()) {
        return operation.mutable_review_grading()->mutable_evidence();
    }
    if (operation.has_record_review()) {
        return operation.mutable_record_review()->mutable_evidence();
    }
    if (operation.has_confirm_organisation()) {
        return operation.mutable_confirm_organisation()->mutable_evidence();
    }
    return operation.has_change_asset_status()
               ? operation.mutable_change_asset_status()->mutable_evidence()
               : nullptr;
}

void Decision::fail_with(Code code) {
    operations.clear();
    refusal = {{"code", text(code)}, {"facts", boost::json::array()}};
}

Status send_decisions(Context& context, client::LedgerClient& ledger, const std::string& office,
                      std::vector<Decision>& decisions) {
    Progress progress(context, context.say("signing", "正在签名"));
    Batcher<Decision*> batcher(kDecisionOperationsMax, [&](OperationBatch<Decision*> batch) {
        return send_decision_batch(context, ledger, office, std::move(batch));
    });
    std::size_t count = 0;
    for (Decision& decision : decisions) {
        SANQUAN_TRY(decision.is_atomic ? batcher.flush() : Status());
        for (const wire::Operation& operation : decision.operations) {
            SANQUAN_TRY(batcher.add(operation, &decision));
        }
        SANQUAN_TRY(decision.is_atomic ? batcher.flush() : Status());
        progress.update(fmt::format("{0}/{1}", ++count, decisions.size()));
    }
    return batcher.flush();
}

std::string decision_text(const Context& context, const Decision& decision) {
    const auto line = [&](char colour, const std::string& word) {
        return context.say("{0}: {1}\n", "{0}：{1}\n", paint(context, colour, word),
                           decision.heading);
    };
    if (decision.is_done()) {
        return line(decision.word == "refused" ? 'y' : 'g', decision.done);
    }
    if (decision.refusal.empty()) {
        return line('r', decision.transaction.empty() ? context.say("Not sent", "未发送")
                                                      : context.say("Outcome unknown", "结果未知"));
    }
    const std::string name = api::OperationResult(api::Part::unchecked(decision.refusal)).code();
    std::string all = line('r', decision.accepted == 0 ? context.say("Not done", "未执行")
                                                       : context.say("Partly done", "部分执行")) +
                      "  " + visible(name);
    const auto code = find_code(name);
    if (code) {
        all.append(": ").append(context.chinese ? info(*code).chinese : info(*code).english);
    }
    all += '\n' + fact_lines(context, decision.refusal, "facts", kRefusalIndent);
    if (const auto lines = fact_lines(context, decision.refusal, "would_pass", kRefusalIndent);
        !lines.empty()) {
        all += context.say("  what would pass:\n", "  满足以下条件即可通过：\n") + lines;
    }
    return code ? all + refusal_advice(context, *code, decision.refusal) : all;
}

boost::json::array decisions_json(const std::vector<Decision>& decisions) {
    boost::json::array all;
    for (const Decision& decision : decisions) {
        boost::json::object shown{{"subject", decision.subject},
                                  {"decision", decision.word},
                                  {"done", decision.is_done()}};
        if (!decision.transaction.empty()) {
            shown["transaction"] = decision.transaction;
        }
        if (!decision.evidence.empty()) {
            shown["evidence"] = decision.evidence;
        }
        if (!decision.refusal.empty()) {
            shown["refusal"] = decision.refusal;
        }
        all.push_back(std::move(shown));
    }
    return all;
}

}  // namespace sanquan::cli
