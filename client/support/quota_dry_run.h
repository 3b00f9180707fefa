// Finds out what a quota would refuse before anything is sent, because every refusal stays in the journal.
//
// A dry run on a node decides, so the rules about roles and expired places are not repeated here. `sell`, `import` and
// `submit` call this in the command's thread.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <string>

#include "client/api/answers.h"
#include "client/lib/ledger_client.h"
#include "client/support/language.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::inline support {

// The first operations of a batch, as far as one transaction holds them. A dry run has no cosigners.
class DryRun {
  public:
    // False if the operation does not fit. No later one is taken then.
    bool add(const wire::Operation& operation);
    [[nodiscard]] std::size_t size() const { return operations_.size(); }

    // The body to post to api::DryRunTransaction::kPath.
    [[nodiscard]] boost::json::object request(const std::string& sender) const;
    // One result for each operation. It is empty if the node declines, which must not keep the caller from sending.
    api::ListOfOperationResult run(client::LedgerClient& ledger, const std::string& sender) const;

  private:
    boost::json::array operations_;
    std::size_t bytes_ = 0;
    std::size_t weight_ = 0;
};

// kDailyQuota or kTooManyOpen, if a quota refused the operation with this result.
std::optional<Code> refusing_quota(const api::OperationResult& result);

// Operations of one sender that have the same name here draw on the same quota.
std::string quota_need(const wire::Operation& operation);

// What is used up, and what frees it.
std::string quota_advice(const Language& language, const api::OperationResult& result);

}  // namespace sanquan::inline support
