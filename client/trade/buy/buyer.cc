#include "client/trade/buy/buyer.h"

#include <utility>

#include "client/api/requests.h"
#include "client/lib/ledger_client.h"
#include "client/support/directory.h"

namespace sanquan::trade {

tl::unexpected<Error> Buyer::stop(Code code, BuyObstacle obstacle,
                                  const ObstacleFacts& facts) const {
    return fail(code, adviser.advise(obstacle, facts));
}

tl::unexpected<Error> Buyer::stop(Code code, CallObstacle obstacle,
                                  const ObstacleFacts& facts) const {
    return fail(code, adviser.advise(obstacle, facts));
}

Error Buyer::refusal_of(const Sent& sent) const { return {sent.refusal, adviser.explain(sent)}; }

Result<std::string> find_by_reference(Buyer& buyer, const std::string& kind,
                                      const std::string& reference) {
    const std::string key = "reference/" + buyer.id() + '/' + kind + '/' + reference;
    const auto answer = api::list_records(buyer.ledger, key);
    if (!answer) {
        return answer.error().code == Code::kNotFound ? Result<std::string>(std::string())
                                                      : tl::unexpected(answer.error());
    }
    if (answer->records().empty()) {
        return std::string();
    }
    SANQUAN_TRY_ASSIGN(const auto found,
                       api::ReferenceRecord::read(answer->records().front().record().json()));
    return found.subject();
}

Result<Service> load_service(Buyer& buyer, const std::string& seller) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_service(buyer.ledger, seller));
    if (answer.service().empty()) {
        return buyer.stop(Code::kNoService, BuyObstacle::kNoService, {seller});
    }
    return read_service(seller, answer.service());
}

Result<DownloadPlan> plan_download(Buyer& buyer, const client::Download& what) {
    DownloadPlan plan;
    plan.link = &buyer.link;
    plan.time = &buyer.time;
    SANQUAN_TRY_ASSIGN(plan.service, load_service(buyer, what.seller));
    plan.chain = buyer.chain().id;
    plan.what = what;
    plan.key = buyer.ledger.member().key;
    plan.patience = buyer.patience;
    return plan;
}

tl::unexpected<Error> with_advice(Error error, const std::string& advice) {
    error.context.append(error.context.empty() ? "" : "\n  ").append(advice);
    return tl::unexpected(std::move(error));
}

Amount amount_of(const wire::Money& money) {
    return Amount::decode(money.amount()).value_or(Amount());
}

std::string price_words(const Session& session, const wire::Money& price) {
    const Amount amount = amount_of(price);
    return amount.is_zero() ? session.say("free", "免费")
                            : session.directory().money(amount.to_string(), price.currency());
}

}  // namespace sanquan::trade
