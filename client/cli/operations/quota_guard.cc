#include "client/cli/operations/quota_guard.h"

#include <algorithm>
#include <set>

#include "client/api/requests.h"
#include "client/cli/shell/confirm.h"
#include "client/support/reader.h"

namespace sanquan::cli {
namespace {

constexpr auto kSpentQuotaTrusted = std::chrono::seconds(2);
// A dry run is a courtesy, so a silent node must not delay the sending for long.
constexpr auto kDryRunNodeWait = std::chrono::seconds(2);

bool is_refused_by_quota(const api::OperationResult& result) {
    return refusing_quota(result).has_value();
}

// Only a bank books money, and its quota is far beyond what a dry run can hold.
bool is_bank_booking(const wire::Operation& operation) {
    return operation.has_issue_money() || operation.has_redeem_money();
}

wire::TransactionBody parsed_body(const Bytes& bytes) {
    wire::TransactionBody body;
    return body.ParseFromString(bytes) ? body : wire::TransactionBody();
}

DryRun dry_run_of(const wire::TransactionBody& body) {
    DryRun dry_run;
    for (const wire::Operation& operation : body.operations()) {
        dry_run.add(operation);
    }
    return dry_run;
}

std::string needs_of(const wire::TransactionBody& body) {
    std::set<std::string> needs;
    for (const wire::Operation& operation : body.operations()) {
        needs.insert(quota_need(operation));
    }
    std::string all = body.sender();
    for (const std::string& need : needs) {
        all.append(" ").append(need);
    }
    return all;
}

}  // namespace

api::ListOfOperationResult QuotaGuard::try_as(const std::string& sender, const DryRun& dry_run) {
    auto ledger = open_ledger(context_, sender);
    if (!ledger) {
        return {};
    }
    const auto status = ledger->get(api::GetStatus().target(), kDryRunNodeWait);
    return status || status.error().code == Code::kRateLimited ? dry_run.run(*ledger, sender)
                                                               : api::ListOfOperationResult();
}

bool QuotaGuard::admits(const BuiltTransaction& built) {
    const wire::TransactionBody body = parsed_body(built.transaction.body);
    if (body.operations_size() < 2 || std::ranges::all_of(body.operations(), is_bank_booking)) {
        return true;
    }
    const auto results = try_as(built.sender, dry_run_of(body));
    const auto first = std::ranges::find_if(results, is_refused_by_quota);
    if (first == results.end()) {
        return true;
    }
    context_.warn(context_.say("warning: a quota would refuse {0} of these {1} operations. {2}",
                               "警告：这 {1} 项操作中有 {0} 项将因超出额度被拒绝。{2}",
                               std::ranges::count_if(results, is_refused_by_quota),
                               body.operations_size(), quota_advice(context_, *first)));
    return !can_ask(context_) || ask_yes(context_.say("Send them anyway?", "仍要发送吗？"));
}

void QuotaGuard::foresee(std::istream& input, OperationFile& source) {
    const auto start = input.tellg();
    if (start < 0) {
        return;
    }
    DryRun dry_run;
    std::string sender;
    std::vector<std::uint64_t> line_of_operation;
    std::uint64_t line = 0;
    bool goes_on = true;
    for (std::string text; goes_on && std::getline(input, text);) {
        ++line;
        if (text.find_first_not_of(" \t\r") == std::string::npos) {
            continue;
        }
        // A dry run has one sender, and another one's line might free a place.
        const auto built = source.build_line(text);
        if (!built || (!sender.empty() && built->sender != sender)) {
            break;
        }
        sender = built->sender;
        const wire::TransactionBody body = parsed_body(built->transaction.body);
        for (const wire::Operation& operation : body.operations()) {
            goes_on = goes_on && !is_bank_booking(operation) && dry_run.add(operation);
            line_of_operation.resize(dry_run.size(), line);
        }
    }
    input.clear();
    input.seekg(start);
    const auto results =
        dry_run.size() < 2 ? api::ListOfOperationResult() : try_as(sender, dry_run);
    if (const auto first = std::ranges::find_if(results, is_refused_by_quota);
        first != results.end()) {
        first_doubtful_line_ = line_of_operation.at(
            static_cast<std::size_t>(std::ranges::distance(results.begin(), first)));
        context_.warn(context_.say(
            "warning: line {0} would pass a quota. Lines of which nothing fits are not sent. {1}",
            "警告：第 {0} 行将超出额度，完全超出额度的行不予发送。{1}", first_doubtful_line_,
            quota_advice(context_, *first)));
    }
}

std::optional<Error> QuotaGuard::hold(const client::SubmitTask& task) {
    wire::SignedTransaction envelope;
    if (task.number < first_doubtful_line_ || !envelope.ParseFromString(task.transaction.raw)) {
        return std::nullopt;
    }
    if (std::chrono::steady_clock::now() > spent_until_) {
        spent_.clear();
    }
    const wire::TransactionBody body = parsed_body(envelope.body());
    const std::string needs = needs_of(body);
    if (const auto known = spent_.find(needs); known != spent_.end()) {
        return known->second;
    }
    const auto results = try_as(body.sender(), dry_run_of(body));
    const auto first = std::ranges::find_if(results, is_refused_by_quota);
    const bool is_all_refused = std::ranges::all_of(results, is_refused_by_quota);
    if (first == results.end() || (!is_all_refused && body.mode() != wire::ATOMIC)) {
        return std::nullopt;
    }
    Error refusal =
        fail(refusing_quota(*first).value_or(Code::kDailyQuota),
             context_.say("not sent. {0}", "未发送。{0}", quota_advice(context_, *first)))
            .value();
    if (is_all_refused) {
        if (spent_.empty()) {
            spent_until_ = std::chrono::steady_clock::now() + kSpentQuotaTrusted;
        }
        spent_.emplace(needs, refusal);
    }
    return refusal;
}

void QuotaGuard::note(const boost::json::object& line) {
    // The line has no stamp, and no outcome at all if it could not be sent.
    const api::Outcome answer(api::Part::unchecked(line));
    if (answer.accepted()) {
        spent_.clear();
    } else if (std::ranges::any_of(answer.receipt().results(), is_refused_by_quota)) {
        first_doubtful_line_ = 0;
    }
}

}  // namespace sanquan::cli
