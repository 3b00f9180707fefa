// What `sanquan serve` prints: its announcement, and then one line for each event. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <mutex>
#include <string>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/seller/service_keys.h"
#include "client/seller/service_listener.h"

namespace sanquan::cli {

class AccessLog final : public seller::ServiceListener {
  public:
    // `as` is the seller as the user typed it.
    AccessLog(const Context& context, std::string as, const seller::PublishedService& service)
        : context_(context), as_(std::move(as)), service_(service) {}

    void on_duty(const seller::DutyEvent& event) override;
    void on_listening(const seller::ServedCounts& counts) override;
    void on_request(const seller::LoggedRequest& request) override;
    void on_calls(const seller::CallReport& report) override;
    void on_claim(const seller::MeterTerms& meter, std::uint64_t calls) override;
    void on_order(seller::OrderEvent event, const std::string& order) override;
    void on_offer(const seller::OfferEvent& event) override;
    void on_stock(const seller::StockEvent& event) override;
    void on_warning(const std::string& subject, const Error& error) override;

  private:
    void print(boost::json::object line, const std::string& text);

    const Context& context_;
    std::string as_;
    const seller::PublishedService& service_;
    std::mutex output_mutex_;
};

}  // namespace sanquan::cli
