#include "client/support/quota_dry_run.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <utility>

#include "client/api/requests.h"
#include "client/support/patience.h"
#include "ledger/base/limits.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/weight.h"

namespace sanquan::inline support {

bool DryRun::add(const wire::Operation& operation) {
    boost::json::object written = to_json(operation);
    bytes_ += boost::json::serialize(written).size() + 1;
    weight_ += weight_of(operation);
    if (weight_ >= limits::kWeightPerTransactionMax || bytes_ >= limits::kTransactionBytesMax ||
        operations_.size() == limits::kOperationsPerTransactionMax) {
        return false;
    }
    operations_.emplace_back(std::move(written));
    return true;
}

boost::json::object DryRun::request(const std::string& sender) const {
    return {{"sender", sender}, {"operations", operations_}};
}

api::ListOfOperationResult DryRun::run(client::LedgerClient& ledger,
                                       const std::string& sender) const {
    if (operations_.empty()) {
        return {};
    }
    const boost::json::object body = request(sender);
    const auto answer =
        ask_patiently([&] { return ledger.post(api::DryRunTransaction::kPath, body); });
    auto results = api::DryRun::read(answer).value_or({}).receipt().results();
    return results.size() == size() ? results : api::ListOfOperationResult();
}

std::optional<Code> refusing_quota(const api::OperationResult& result) {
    const std::string name = result.code();
    for (const Code code : {Code::kDailyQuota, Code::kTooManyOpen}) {
        if (name == text(code)) {
            return code;
        }
    }
    return std::nullopt;
}

// An authority has an office's quota only in its own sector, and only a negotiation's first message takes a place.
std::string quota_need(const wire::Operation& operation) {
    return fmt::format("{0}/{1}/{2}", static_cast<int>(operation.kind_case()),
                       operation.register_asset().sector(),
                       operation.negotiate().negotiation().empty());
}

std::string quota_advice(const Language& language, const api::OperationResult& result) {
    if (refusing_quota(result) == Code::kDailyQuota) {
        return language.say(
            "Today's quota of new records is used up; send the rest after 00:00 UTC.",
            "今日新增记录的额度已用完，其余请在北京时间 8:00 之后提交。");
    }
    const auto facts = result.facts();
    const bool is_about_assets = std::ranges::any_of(facts, [](const api::Fact& fact) {
        return fact.name() == "kind" && fact.value() == "asset";
    });
    return is_about_assets
               ? language.say(
                     "You may have only so many uncertified assets; send the rest once the sector "
                     "authority has certified some.",
                     "待确权资产已达上限，其余请在行业主管部门确权一部分之后提交。")
               : language.say(
                     "You may have only so many open negotiations and drafts; send the rest once "
                     "some have ended.",
                     "未结的协商或待签文件已达上限，其余请在办结一部分之后提交。");
}

}  // namespace sanquan::inline support
