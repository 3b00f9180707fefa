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

#include "client/trade/call/call_request.h"
#include "client/trade/call/meter_supply.h"
#include "client/trade/seller_link.h"

namespace sanquan::trade {

struct CallAnswer : CallReply {
    std::string id;
    std::string order;
};

// The headers that the user gets with an answer, with `link_base` before the links to routes. Some values may be empty.
std::map<std::string, std::string> answer_headers(const CallAnswer& answer,
                                                  const std::string& link_base = {});

class Caller {
  public:
    // It uses the answer. After an error the call counts as cut, so that a retry gets the same answer.
    using Take = std::function<Status(const CallAnswer&)>;

    // Buys the licence and opens a meter, if that is still to do. The arguments must outlive the caller.
    static Result<std::unique_ptr<Caller>> open(Buyer& buyer, const CallOptions& options,
                                                const Offer& offer, CallListener& listener);
    Caller(Buyer& buyer, const CallOptions& options, const Offer& offer, CallListener& listener,
           std::unique_ptr<CallWindow> window, const std::filesystem::path& folder);

    // `request` must have passed check_request.
    Status call(const CallRequest& request, const Take& take);
    std::shared_ptr<const MeterAccess> meter();

  private:
    class Call;
    // Lets one thread at a time at the supply, unless another has changed the meter meanwhile.
    Status change_meter(const std::shared_ptr<const MeterAccess>& seen, bool must_replace);
    std::string authorization(const MeterAccess& meter, std::uint64_t total);

    const Buyer& buyer_;
    const Offer& offer_;
    std::unique_ptr<CallWindow> window_;
    std::atomic<std::uint64_t> answers_ = 0;

    std::mutex supply_mutex_;
    MeterSupply supply_;
    std::atomic<std::uint64_t> failures_ = 0;
    Error failure_;  // the supply's latest

    std::mutex mutex_;  // for what follows
    std::shared_ptr<const MeterAccess> meter_;
    Bytes signed_pass_;
    std::uint64_t signed_total_ = 0;
    std::string authorization_;
};

}  // namespace sanquan::trade
