#include "client/trade/ledger.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "client/api/answers.h"
#include "client/api/stamped.h"
#include "client/lib/ledger_client.h"
#include "client/lib/submit_doubt.h"
#include "client/support/answer.h"
#include "client/support/pages.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/reader.h"
#include "client/support/signing_keys.h"

namespace sanquan::trade {
namespace {

// Short, so that a longer wait is shown.
constexpr std::chrono::milliseconds kSubmitWait{2'000};

Result<Sent> read_sent(const client::SubmitAnswer& answer) {
    SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(answer.body));
    const auto results = outcome.receipt().results();
    Sent sent{answer.body, Code::kOk, results.front().subject()};
    if (!answer.accepted) {
        const auto refused =
            std::ranges::find_if(results, [](const auto& result) { return result.code() != "OK"; });
        sent.refusal =
            find_code(refused == results.end() ? outcome.receipt().code() : refused->code())
                .value_or(Code::kBadAnswer);
    }
    return sent;
}

class NodeLedger final : public Ledger {
  public:
    NodeLedger(Session& session, client::LedgerClient nodes, Member member,
               std::chrono::milliseconds patience, std::unique_ptr<SigningKey> only_key = nullptr)
        : session_(session),
          only_key_(std::move(only_key)),
          nodes_(std::move(nodes)),
          member_(std::move(member)),
          patience_(patience) {}

    [[nodiscard]] const Member& member() const override { return member_; }
    TimeMs time() override { return session_.ledger_time(); }

    Result<boost::json::object> get(const std::string& target) override {
        return ask_until_answered([&]() -> Result<boost::json::object> {
            SANQUAN_TRY_ASSIGN(auto answer, get_when_indexed(target));
            SANQUAN_TRY_ASSIGN(const auto any, api::AnyAnswer::read(answer));
            if (any.has_stamp() && any.stamp().height() < height_) {
                return fail(Code::kTimeout, "the node has not reached your last transaction");
            }
            return answer;
        });
    }

    Result<boost::json::object> post(const std::string& target,
                                     const boost::json::object& body) override {
        return ask_until_answered([&] { return nodes_.post(target, body); });
    }

    // After a failure it sends the same bytes again, which the ledger executes once.
    Result<Sent> send(const Submission& submission) override {
        SANQUAN_TRY_ASSIGN(const auto transaction, sign(submission));
        client::SubmitDoubt doubt;
        const auto answer = ask_until_answered([&] {
            auto one = nodes_.submit(transaction, submission.wait, kSubmitWait);
            if (one && one->stage == "admitted") {
                one = fail(Code::kTimeout, "transaction " + one->id.hex());
            }
            if (!one) {
                doubt.note(one.error());
            }
            return one;
        });
        if (!answer) {
            return tl::unexpected(doubt.settle(answer.error()));
        }
        height_ = std::max(height_, answer->height);
        return read_sent(*answer);
    }

    Result<ProvenTrade> prove_trade(const std::string& id) override {
        return fetch_trade_voucher(nodes_, member_.chain.id, id);
    }

  private:
    // A node that builds an index is waited for as long as it advances, which may be far longer than `patience_`.
    // ask_patiently itself waits for the index of tasks.
    Result<boost::json::object> get_when_indexed(const std::string& target) {
        auto answer = nodes_.get(target);
        if (!answer && answer.error().code == Code::kTimeout &&
            !awaits_task_index(answer.error()) &&
            answer.error().context.find("; ask again") != std::string::npos) {
            return get_indexed_page(session_, nodes_, target);
        }
        return answer;
    }

    Result<SigningKeys> keys_of(const std::string& signer) {
        return only_key_ && signer == member_.id ? SigningKeys{only_key_.get()}
                                                 : signing_keys(session_)(signer);
    }

    Result<client::SignedTransaction> sign(const Submission& submission) {
        client::TransactionBuilder builder(member_.chain, member_.id);
        builder.mode(submission.mode).ledger_time(time());
        for (const wire::Operation& operation : submission.operations) {
            builder.add(operation);
        }
        std::set<std::string> signers(submission.cosigners.begin(), submission.cosigners.end());
        signers.insert(member_.id);
        SigningKeys keys;
        for (const std::string& signer : signers) {
            builder.cosigner(signer);
            SANQUAN_TRY_ASSIGN(const SigningKeys own, keys_of(signer));
            keys.insert(keys.end(), own.begin(), own.end());
        }
        SANQUAN_TRY_ASSIGN(const auto built, builder.build());
        return client::sign_transaction(built, keys);
    }

    // A network that has not answered yet is reported at once, because nothing has begun.
    template <typename Ask>
    auto ask_until_answered(const Ask& ask) -> decltype(ask()) {
        Progress progress(session_, session_.say("waiting for the ledger", "正在等待账本应答"));
        for (const Poll poll(patience_);;) {
            auto answer = ask_patiently(ask);
            if (answer || info(answer.error().code).group != CodeGroup::kOperating) {
                has_answered_ = true;
                return answer;
            }
            if (!has_answered_ || !poll.again()) {
                return answer;
            }
            progress.update(std::string(text(answer.error().code)));
        }
    }

    Session& session_;
    std::unique_ptr<SigningKey> only_key_;  // null if the profile's keys sign
    client::LedgerClient nodes_;
    Member member_;
    std::chrono::milliseconds patience_;
    bool has_answered_ = false;
    std::uint64_t height_ = 0;  // of its last transaction
};

}  // namespace

Result<std::unique_ptr<Ledger>> connect_ledger(Session& session, const std::string& as,
                                               std::chrono::milliseconds patience) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, open_ledger(session, as));
    const std::string id = profile->organisation_id(as);
    SANQUAN_TRY_ASSIGN(const auto keys, signing_keys(session)(id));
    return std::make_unique<NodeLedger>(session, std::move(nodes),
                                        Member{profile->chain, id, keys.front()}, patience);
}

Result<std::unique_ptr<Ledger>> connect_ledger(Session& session, const std::string& as,
                                               std::chrono::milliseconds patience, SigningKey key) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, open_ledger(session, ""));
    auto own = std::make_unique<SigningKey>(std::move(key));
    nodes.authenticate_with(own.get());
    Member member{profile->chain, profile->organisation_id(as), own.get()};
    return std::make_unique<NodeLedger>(session, std::move(nodes), std::move(member), patience,
                                        std::move(own));
}

Result<std::unique_ptr<Ledger>> visit_ledger(Session& session, std::chrono::milliseconds patience) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, open_ledger(session, ""));
    return std::make_unique<NodeLedger>(session, std::move(nodes), Member{profile->chain, {}},
                                        patience);
}

}  // namespace sanquan::trade
