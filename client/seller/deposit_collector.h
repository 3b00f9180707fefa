// Settles the deposits that the ledger owes the seller, when the service starts and then every minute.
// That includes the months that a subscription has run. It has a thread of its own.
#pragma once

#include <map>
#include <stop_token>
#include <string>
#include <thread>

#include "client/seller/ledger_link.h"
#include "client/seller/service_log.h"

namespace sanquan::seller {

class DepositCollector {
  public:
    DepositCollector(LedgerLink& ledger, ServiceLog& log);

  private:
    void run(const std::stop_token& stop);
    Status collect(const std::stop_token& stop);
    Status settle(const std::string& order, OrderEvent event);

    LedgerLink& ledger_;
    ServiceLog& log_;
    std::map<std::string, SteadyTime> refused_;  // by order
    std::jthread thread_;
};

}  // namespace sanquan::seller
