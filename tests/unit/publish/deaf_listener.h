// A listener for tests that do not look at the service's events.
#pragma once

#include "client/seller/service_listener.h"

namespace sanquan::seller {

struct DeafListener final : ServiceListener {
    void on_listening(const ServedCounts& /*counts*/) override {}
    void on_request(const LoggedRequest& /*request*/) override {}
    void on_calls(const CallReport& /*report*/) override {}
    void on_claim(const MeterTerms& /*meter*/, std::uint64_t /*calls*/) override {}
    void on_order(OrderEvent /*event*/, const std::string& /*order*/) override {}
    void on_offer(const OfferEvent& /*event*/) override {}
    void on_warning(const std::string& /*subject*/, const Error& /*error*/) override {}
};

}  // namespace sanquan::seller
