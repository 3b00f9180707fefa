// Makes paid calls to one listing: it takes a place in the window, signs, sends, and repeats what may be repeated.
//
// A seller's refusal may make it try again or change the meter. Only a received answer lets it sign further. Any thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "client/cli/call/account.h"
#include "client/cli/call/seller_link.h"

namespace sanquan::cli::call {

struct Answer : Reply {
    std::string id;
    std::string order;
};

// The headers that the user gets with an answer. Some values may be empty.
std::map<std::string, std::string> answer_headers(const Answer& answer);

class Caller {
  public:
    // It uses the answer. After an error the call counts as cut, so that a retry gets the same answer.
    using Take = std::function<Status(const Answer&)>;

    // Buys the licence and opens a meter, if that is still to do. The arguments must outlive the caller.
    static Result<std::unique_ptr<Caller>> open(buy::Buyer& buyer, const CallFlags& flags,
                                                const CallListing& listing);
    Caller(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing,
           std::unique_ptr<Tally> tally, const std::filesystem::path& folder);

    // `request` must have passed check_request.
    Status call(const CallRequest& request, const Take& take);
    std::shared_ptr<const CallMeter> meter();

  private:
    class Call;
    // Lets one thread at a time at the account, unless another has changed the meter meanwhile.
    Status change_meter(const std::shared_ptr<const CallMeter>& seen, bool must_replace);
    std::string authorization(const CallMeter& meter, std::uint64_t total);
    std::unique_ptr<SellerLink> take_link();

    const Context& context_;
    const CallFlags& flags_;
    const CallListing& listing_;
    std::unique_ptr<Tally> tally_;
    std::atomic<std::uint64_t> answers_ = 0;

    std::mutex account_mutex_;
    Account account_;
    std::atomic<std::uint64_t> failures_ = 0;
    Error failure_;  // the account's latest

    std::mutex mutex_;  // for what follows
    std::shared_ptr<const CallMeter> meter_;
    std::vector<std::unique_ptr<SellerLink>> idle_links_;
    Bytes signed_pass_;
    std::uint64_t signed_total_ = 0;
    std::string authorization_;
};

}  // namespace sanquan::cli::call
