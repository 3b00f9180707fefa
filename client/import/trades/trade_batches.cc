#include "client/import/trades/trade_batches.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "client/api/requests.h"
#include "client/import/trades/booking_order.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "ledger/base/limits.h"

namespace sanquan::imports {
namespace {

wire::Operation sale_operation(const TradeRow& trade) {
    wire::Operation operation;
    wire::TradeOwnership& sale = *operation.mutable_trade_ownership();
    sale.set_asset(trade.asset);
    sale.set_seller(trade.seller);
    sale.set_buyer(trade.buyer);
    sale.mutable_price()->set_currency(trade.price.currency);
    sale.mutable_price()->set_amount(trade.price.amount.encode());
    sale.set_client_reference(trade.reference);
    return operation;
}

// Hands the chosen rows to `deliver` batch by batch, each in its turn, and stops at its first failure.
template <typename Chosen, typename Deliver>
Status deliver_rows(std::vector<TradeRow>& trades, Progress& progress, const Chosen& chosen,
                    const Deliver& deliver) {
    std::size_t passed = 0;
    Batcher<TradeRow*> batcher(
        limits::kOperationsPerTransactionMax, [&](const TradeBatches::Batch& batch) {
            progress.update(fmt::format("{0} / {1}", passed - batch.items.size(), trades.size()));
            return deliver(batch);
        });
    for (const std::size_t i : in_booking_order(trades)) {
        ++passed;
        if (TradeRow& trade = trades[i]; chosen(trade)) {
            SANQUAN_TRY(batcher.add(sale_operation(trade), &trade));
        }
    }
    return batcher.flush();
}

// The ledger's sentence. Of its facts, only those that name an organisation or an asset add to what the row says.
std::string refusal_sentence(const Session& session, const api::OperationResult& result) {
    std::string sentence = session.chinese ? result.zh() : result.en();
    for (const bool would_pass : {false, true}) {
        for (const auto& fact : would_pass ? result.would_pass() : result.facts()) {
            const std::string name = fact.name();
            const std::string value = fact.value();
            if (would_pass && name == "seller") {
                return session.say("{0} Owner: {1}", "{0}所有权人：{1}", sentence, value);
            }
            if (name.ends_with("signature_of")) {
                return session.say("{0} If its key is on this machine, add --also {1}",
                                   "{0}如本机持有其密钥，可加 --also {1}", sentence, value);
            }
            if (!would_pass && name == "used_by") {
                return session.say("{0} It sold the asset {1}", "{0}该编号已用于资产 {1}", sentence,
                                   value);
            }
        }
    }
    return sentence;
}

bool was_booked_before(const api::OperationResult& result, const TradeRow& trade) {
    for (const auto& fact : result.facts()) {
        if (fact.name() == "used_by") {
            return fact.value() == trade.asset;
        }
    }
    return false;
}

}  // namespace

Result<client::UnsignedTransaction> TradeBatches::build(const Batch& batch) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session_.profile());
    client::TransactionBuilder builder(profile->chain, signers_.front());
    builder.ledger_time(session_.ledger_time());
    for (const std::string& signer : signers_) {
        builder.cosigner(signer);
    }
    for (const wire::Operation& operation : batch.operations) {
        builder.add(operation);
    }
    return builder.build();
}

Result<SigningKeys> TradeBatches::keys(bool with_sender) {
    SigningKeys all;
    for (const std::string& signer : std::set(signers_.begin(), signers_.end())) {
        if (with_sender || signer != signers_.front()) {
            SANQUAN_TRY_ASSIGN(const auto held, keys_of_(signer));
            all.insert(all.end(), held.begin(), held.end());
        }
    }
    return all;
}

Status TradeBatches::read_receipt(const api::Receipt& receipt, const std::vector<TradeRow*>& rows,
                                  TradeStatus accepted) {
    const auto results = receipt.results();
    if (results.size() != rows.size()) {
        return fail(Code::kBadAnswer, "the receipt does not have one result per row");
    }
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const std::string code = results[i].code();
        if (code == "OK") {
            rows[i]->mark(accepted);
        } else if (code == text(Code::kReferenceUsed) && was_booked_before(results[i], *rows[i])) {
            rows[i]->mark(
                TradeStatus::kAlreadyDone,
                session_.say(
                    "this reference already sold this asset; parties and price were not compared",
                    "该编号已用于出售此资产；未核对买卖双方及价格"));
            rows[i]->transaction.clear();
        } else {
            rows[i]->mark(TradeStatus::kRefused, refusal_sentence(session_, results[i]), code);
        }
    }
    return {};
}

Status TradeBatches::dry_run(const Batch& batch) {
    SANQUAN_TRY_ASSIGN(const auto transaction, build(batch));
    // SECURITY: without the sender's signature, the node cannot submit what was only tried.
    SANQUAN_TRY_ASSIGN(const auto cosigning, keys(/*with_sender=*/false));
    boost::json::array signatures;
    for (const SigningKey* key : cosigning) {
        SANQUAN_TRY_ASSIGN(const Bytes signature, key->try_sign(transaction.message));
        signatures.push_back({{"key_id", key->id().hex()}, {"signature", to_hex(signature)}});
    }
    const boost::json::object request{{"body", to_hex(transaction.body)},
                                      {"signatures", std::move(signatures)}};
    const auto ask = [&] { return ledger_.post(api::DryRunTransaction::kPath, request); };
    SANQUAN_TRY_ASSIGN(const auto answer, api::DryRun::read(ask_patiently(ask)));
    return read_receipt(answer.receipt(), batch.items, TradeStatus::kReady);
}

Status TradeBatches::check(std::vector<TradeRow>& trades) {
    Progress progress(session_, session_.say("Checking rows", "逐行检查"));
    // A dry run sees the rows of its own batch, but not these sales of earlier ones.
    std::set<std::string> unseen;
    return deliver_rows(
        trades, progress, std::mem_fn(&TradeRow::is_unchecked), [&](const Batch& batch) -> Status {
            SANQUAN_TRY(dry_run(batch));
            for (TradeRow* trade : batch.items) {
                const bool is_settled = trade->status == TradeStatus::kAlreadyDone ||
                                        trade->code == text(Code::kReferenceUsed);
                const bool may_be_paid =
                    !unseen.empty() && trade->code == text(Code::kInsufficientFunds);
                if (!is_settled && (may_be_paid || unseen.contains(trade->asset))) {
                    trade->mark(
                        TradeStatus::kDepends,
                        session_.say(
                            "it depends on an earlier batch, so the ledger decides when it is sent",
                            "取决于之前批次的结果，发送时由账本判定"));
                    unseen.insert(trade->asset);
                }
            }
            for (const TradeRow* trade : batch.items) {
                if (trade->is_to_send()) {
                    unseen.insert(trade->asset);
                }
            }
            return {};
        });
}

Status TradeBatches::find_booked(std::vector<TradeRow>& trades) {
    Progress progress(session_, session_.say("Finding earlier sales", "查找已入账的交易"));
    return deliver_rows(trades, progress, std::mem_fn(&TradeRow::is_unchecked),
                        [&](const Batch& batch) -> Status {
                            SANQUAN_TRY(dry_run(batch));
                            for (TradeRow* trade : batch.items) {
                                if (trade->status != TradeStatus::kAlreadyDone) {
                                    trade->mark(TradeStatus::kNotSent);
                                }
                            }
                            return {};
                        });
}

Status TradeBatches::hold_overtaken(std::vector<TradeRow>& trades) {
    const auto order = in_booking_order(trades);
    std::map<std::string, const TradeRow*> last_booked;  // by asset
    for (const std::size_t i : order) {
        if (const TradeRow& trade = trades[i]; trade.status == TradeStatus::kAlreadyDone) {
            last_booked[trade.asset] = &trade;
        }
    }
    bool held_any = false;
    for (const std::size_t i : order) {
        TradeRow& trade = trades[i];
        const TradeRow* booked = last_booked[trade.asset];
        const bool is_overtaken = booked != nullptr && booked->turn > trade.turn;
        if (is_overtaken && trade.is_to_send()) {
            trade.mark(TradeStatus::kHeld,
                       session_.say("a later sale of this asset is already booked (row {0}); to "
                                    "send this one anyway, give --out-of-order",
                                    "该资产排在其后的交易（第 {0} 行）已入账；"
                                    "如仍要发送本行，请加 --out-of-order",
                                    booked->number));
            held_any = true;
        } else if (!is_overtaken && held_any &&
                   (trade.is_to_send() || trade.status == TradeStatus::kRefused)) {
            trade.mark(TradeStatus::kNotSent);
        }
    }
    for (TradeRow& trade : trades) {
        if (held_any && trade.is_to_send()) {  // the rows below need these in their dry run
            trade.mark(TradeStatus::kNotSent);
        }
    }
    return check(trades);
}

Status TradeBatches::submit(const Batch& batch) {
    SANQUAN_TRY_ASSIGN(const auto built, build(batch));
    SANQUAN_TRY_ASSIGN(const auto signing, keys(/*with_sender=*/true));
    SANQUAN_TRY_ASSIGN(const auto transaction, client::sign_transaction(built, signing));
    const auto answer =
        ask_patiently([&] { return ledger_.submit(transaction, client::Stage::kFinal); });
    if (answer || info(answer.error().code).group == CodeGroup::kOperating) {
        for (TradeRow* trade : batch.items) {
            trade->mark(TradeStatus::kUnknown,
                        session_.say("no receipt arrived; run the same command again",
                                     "未收到回执；请重新执行同一命令"));
            trade->transaction = transaction.id.hex();
        }
    }
    if (!answer) {
        return tl::unexpected(answer.error());
    }
    const std::vector<TradeRow*>& rows = batch.items;
    SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(answer->body));
    SANQUAN_TRY(read_receipt(outcome.receipt(), rows, TradeStatus::kDone));
    for (std::size_t i = 0; i < rows.size() && outcome.has_index(); ++i) {
        if (rows[i]->status == TradeStatus::kDone) {
            rows[i]->id = std::to_string(answer->height) + "." + std::to_string(outcome.index()) +
                          "." + std::to_string(i) + ".0";
        }
    }
    return {};
}

Status TradeBatches::send(std::vector<TradeRow>& trades) {
    Progress progress(session_, session_.say("Sending rows", "发送中"));
    const TradeRow* spent = nullptr;
    return deliver_rows(
        trades, progress, [](const TradeRow& trade) { return trade.is_to_send(); },
        [&](const Batch& batch) -> Status {
            // Each dry run saw only its own batch, so the quota may run out all the same.
            if (spent != nullptr) {
                for (TradeRow* trade : batch.items) {
                    trade->mark(TradeStatus::kRefused,
                                session_.say("not sent, because today's quota ran out at row {0}; "
                                             "run the same command after 00:00 UTC",
                                             "今日额度在第 {0} 行用完，本行未发送；请在北京时间 "
                                             "8:00 之后重新执行同一命令",
                                             spent->number),
                                spent->code);
                }
                return {};
            }
            SANQUAN_TRY(submit(batch));
            const auto first = std::ranges::find(batch.items, std::string(text(Code::kDailyQuota)),
                                                 &TradeRow::code);
            spent = first == batch.items.end() ? nullptr : *first;
            return {};
        });
}

}  // namespace sanquan::imports
