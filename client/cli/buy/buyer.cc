#include "client/cli/buy/buyer.h"

#include <algorithm>
#include <iostream>
#include <thread>
#include <utility>

#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/receipt_text.h"
#include "client/lib/submit_doubt.h"
#include "client/support/answer.h"
#include "client/support/directory.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli::buy {

wire::Operation cancellation(const Order& order) {
    wire::Operation operation;
    operation.mutable_cancel_order()->set_order(order.record.id());
    operation.mutable_cancel_order()->set_reason("not delivered in time");
    return operation;
}

Result<Buyer> Buyer::open(Context& context, const std::string& as,
                          std::chrono::milliseconds patience) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, as));
    Buyer buyer(context, std::move(ledger));
    buyer.chain_ = profile->chain;
    buyer.id_ = profile->organisation_id(as);
    buyer.patience_ = patience;
    SANQUAN_TRY_ASSIGN(const auto keys, signing_keys(context)(buyer.id_));
    buyer.key_ = keys.front();
    return buyer;
}

// A network that has not answered yet is reported at once, because nothing has begun.
template <typename Ask>
auto Buyer::ask_until_answered(const Ask& ask) {
    Progress progress(*context_, context_->say("waiting for the ledger", "正在等待账本应答"));
    const auto end = std::chrono::steady_clock::now() + patience_;
    while (true) {
        auto answer = ask_patiently(ask);
        if (answer || info(answer.error().code).group != CodeGroup::kOperating) {
            has_answered_ = true;
            return answer;
        }
        if (!has_answered_ || std::chrono::steady_clock::now() >= end) {
            return answer;
        }
        progress.update(std::string(text(answer.error().code)));
        std::this_thread::sleep_for(kRetryPause);
    }
}

Result<boost::json::object> Buyer::get(const std::string& target) {
    return ask_until_answered([&]() -> Result<boost::json::object> {
        SANQUAN_TRY_ASSIGN(auto answer, ledger_.get(target));
        if (member_number(member_object(answer, "stamp"), "height") < height_) {
            return fail(Code::kTimeout, "the node has not reached your last transaction");
        }
        return answer;
    });
}

Result<Order> Buyer::load_order(const std::string& id) {
    SANQUAN_TRY_ASSIGN(const auto answer, get("/v1/market/orders/" + client::percent_encode(id)));
    Order order;
    SANQUAN_TRY(from_json(member_object(answer, "order"), order.record));
    SANQUAN_TRY_ASSIGN(order.content, from_hex(member_text(answer, "ordered_content")));
    order.complaint_deadline = {std::max(member_number(answer, "complaint_deadline_ms"),
                                         order.record.acceptance_deadline_ms())};
    boost::json::object seal = member_object(answer, "sealed");
    seal.erase("step");
    SANQUAN_TRY(from_json(seal, order.seal));
    order.time = {member_number(member_object(answer, "stamp"), "time_ms")};
    return order;
}

Result<std::string> Buyer::find_by_reference(const std::string& kind,
                                             const std::string& reference) {
    const auto answer = get("/v1/records?key=" + client::percent_encode("reference/" + id_ + '/' +
                                                                        kind + '/' + reference));
    if (!answer) {
        return answer.error().code == Code::kNotFound ? Result<std::string>(std::string())
                                                      : tl::unexpected(answer.error());
    }
    const auto records = member_objects(*answer, "records");
    return records.empty() ? std::string()
                           : member_text(member_object(records.front(), "record"), "subject");
}

Result<DownloadPlan> Buyer::plan_download(const client::Download& what) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       get("/v1/services/" + client::percent_encode(what.seller)));
    const boost::json::object& service = member_object(answer, "service");
    if (service.empty()) {
        return fail(Code::kNoService,
                    context_->say("{0} must run `sanquan serve`", "须由 {0} 运行 `sanquan serve`",
                                  context_->directory().organisation(what.seller)));
    }
    DownloadPlan plan;
    plan.service = read_service(what.seller, service);
    plan.chain = chain_.id;
    plan.what = what;
    plan.key = key_;
    plan.patience = patience_;
    return plan;
}

Result<Sent> Buyer::send(const std::vector<wire::Operation>& operations, wire::Mode mode) {
    client::TransactionBuilder builder(chain_, id_);
    builder.mode(mode).ledger_time(context_->ledger_time());
    for (const wire::Operation& operation : operations) {
        builder.add(operation);
    }
    SANQUAN_TRY_ASSIGN(const auto built, builder.build());
    SANQUAN_TRY_ASSIGN(const auto transaction, sign_whole(*context_, built, {id_}));
    constexpr std::chrono::milliseconds kWait{2'000};  // short, so that a longer wait is shown
    client::SubmitDoubt doubt;
    const auto submit = [&]() -> Result<client::SubmitAnswer> {
        auto one = ledger_.submit(transaction, client::Stage::kFinal, kWait);
        if (one && one->stage == "admitted") {
            one = fail(Code::kTimeout, "transaction " + one->id.hex());
        }
        if (!one) {
            doubt.note(one.error());
        }
        return one;
    };
    auto submitted = ask_until_answered(submit);
    if (!submitted) {
        return tl::unexpected(doubt.settle(submitted.error()));
    }
    const client::SubmitAnswer& answer = *submitted;
    height_ = std::max(height_, answer.height);
    const boost::json::object& receipt = member_object(answer.body, "receipt");
    const auto results = member_objects(receipt, "results");
    Sent sent;
    sent.subject = results.empty() ? "" : member_text(results.front(), "subject");
    if (!answer.accepted) {
        const auto refused = std::ranges::find_if(
            results, [](const auto& result) { return member_text(result, "code") != "OK"; });
        sent.refusal = find_code(member_text(refused == results.end() ? receipt : *refused, "code"))
                           .value_or(Code::kBadAnswer);
    }
    sent.answer = answer.body;
    return sent;
}

Error Buyer::refusal_of(const Sent& sent) const {
    if (!context_->json) {
        std::cerr << receipt_text(*context_, sent.answer);
    }
    return {sent.refusal, context_->say("the ledger refused; see `sanquan explain {0} --as {1}`",
                                        "账本已拒绝；参见 `sanquan explain {0} --as {1}`",
                                        member_text(sent.answer, "id"), id_)};
}

}  // namespace sanquan::cli::buy
