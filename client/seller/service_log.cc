#include "client/seller/service_log.h"

#include <fmt/core.h>

namespace sanquan::seller {
namespace {

std::string metric_head(std::string_view name, std::string_view type, std::string_view help) {
    return fmt::format("# HELP sanquan_serve_{0} {2}\n# TYPE sanquan_serve_{0} {1}\n", name, type,
                       help);
}

std::string plain_metric(std::string_view name, std::string_view help, std::uint64_t value) {
    return metric_head(name, name.ends_with("_total") ? "counter" : "gauge", help) +
           fmt::format("sanquan_serve_{} {}\n", name, value);
}

}  // namespace

void ServiceLog::record(const LoggedRequest& request) {
    {
        const std::scoped_lock lock(mutex_);
        ++requests_[request.outcome.code];
        bytes_ += request.bytes;
        deliveries_ += request.recorded_delivery ? 1 : 0;
    }
    // A flood is counted, but it must not fill the disk.
    if (request.outcome.code == Code::kRateLimited && request.buyer.empty()) {
        return;
    }
    listener_.on_request(request);
}

void ServiceLog::record_calls(const CallReport& report) {
    {
        const std::scoped_lock lock(mutex_);
        meters_ = report.meters;
        unclaimed_calls_ = report.unclaimed;
        for (const CallSums& sums : report.sums) {
            for (const auto& [outcome, sum] : sums.by_outcome) {
                calls_[outcome] += sum.calls;
            }
        }
    }
    listener_.on_calls(report);
}

void ServiceLog::record_claim(const MeterTerms& meter, std::uint64_t calls) {
    {
        const std::scoped_lock lock(mutex_);
        claimed_calls_ += calls;
    }
    listener_.on_claim(meter, calls);
}

void ServiceLog::record_order(OrderEvent event, const std::string& order) {
    {
        const std::scoped_lock lock(mutex_);
        deliveries_ += event == OrderEvent::kKeyReleased ? 1U : 0U;
    }
    listener_.on_order(event, order);
}

void ServiceLog::record_duty(const DutyEvent& event) {
    if (event.kind == DutyEvent::Kind::kGivesWay || event.kind == DutyEvent::Kind::kForeignClaim) {
        const std::scoped_lock lock(mutex_);
        ++overlaps_;
    }
    listener_.on_duty(event);
}

std::string ServiceLog::metrics(const ServiceGauges& gauges) const {
    const std::scoped_lock lock(mutex_);
    std::string page = metric_head("requests_total", "counter", "Ended requests, by outcome.");
    for (const auto& [code, count] : requests_) {
        page += fmt::format("sanquan_serve_requests_total{{code=\"{}\"}} {}\n", text(code), count);
    }
    page += metric_head("calls_total", "counter", "Ended calls, by outcome; only OK is charged.");
    for (const auto& [outcome, count] : calls_) {
        page += fmt::format("sanquan_serve_calls_total{{code=\"{}\"}} {}\n", outcome, count);
    }
    page +=
        plain_metric("claimed_calls_total", "Calls claimed on the ledger.", claimed_calls_) +
        plain_metric("unclaimed_calls", "Charged calls that wait for a claim.", unclaimed_calls_) +
        plain_metric("meters", "Meters that are not closed.", meters_) +
        plain_metric("on_duty", "1 while this copy serves, and 0 while it stands by.",
                     gauges.is_on_duty ? 1 : 0) +
        plain_metric("overlaps_total", "Signs that another copy served at the same time.",
                     overlaps_);
    const StockTotals& stock = gauges.stock;
    if (gauges.is_on_duty) {
        page += plain_metric("stock_files", "Editions that are on sale or licensed.", stock.files) +
                plain_metric("stock_missing", "Those whose file is missing.", stock.missing) +
                plain_metric("stock_damaged", "Those whose file is damaged or unreadable.",
                             stock.damaged) +
                plain_metric("stock_checked_timestamp_seconds",
                             "Every asset was checked since then; 0 until each has been.",
                             stock.checked.value / 1'000) +
                plain_metric("disk_free_bytes", "Room in the service's folder.",
                             gauges.disk_free_bytes);
    }
    return page + plain_metric("sent_bytes_total", "Bytes of ended downloads.", bytes_) +
           plain_metric("deliveries_total", "Deliveries recorded on the ledger.", deliveries_) +
           plain_metric("downloads", "Running downloads.", gauges.downloads) +
           plain_metric("files", "Entries in the list of files.", gauges.files) +
           plain_metric("undeliverable", "Assets on sale whose file is missing or has changed.",
                        gauges.undeliverable) +
           plain_metric("ready",
                        "1 if a current ledger accepts the delivery key, and a host has room.",
                        gauges.is_ready ? 1 : 0);
}

}  // namespace sanquan::seller
