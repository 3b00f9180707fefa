#include "client/cli/serve/service_log.h"

#include <ctime>
#include <iostream>

#include "client/support/visible.h"
#include "ledger/base/rfc3339.h"

namespace sanquan::cli {
namespace {

std::string metric_head(std::string_view name, std::string_view type, std::string_view help) {
    return fmt::format("# HELP sanquan_serve_{0} {2}\n# TYPE sanquan_serve_{0} {1}\n", name, type,
                       help);
}

std::string plain_metric(std::string_view name, std::string_view help, std::uint64_t value) {
    return metric_head(name, name.ends_with("_total") ? "counter" : "gauge", help) +
           fmt::format("sanquan_serve_{} {}\n", name, value);
}

// SECURITY: anybody can choose these words, so they must not pass for further fields of the line.
std::string log_word(const std::string& word) {
    return word.empty() ? "-" : client::encode_segment(word);
}

}  // namespace

void ServiceLog::print(const boost::json::object& line, const std::string& text) {
    const std::scoped_lock lock(output_mutex_);
    show(context_, line, visible(text) + '\n');
    std::cout.flush();
    // A full disk must not end the log for good.
    std::cout.clear();
}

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
    const client::Download& download = request.download;
    const std::string time = format_rfc3339(std::time(nullptr));
    const auto took = std::chrono::duration_cast<std::chrono::milliseconds>(
        std::chrono::steady_clock::now() - request.received);
    const auto& [code, detail] = request.outcome;
    print({{"event", "request"},
           {"time", time},
           {"peer", request.peer},
           {"buyer", request.buyer},
           {"asset", download.asset},
           {"order", download.order},
           {"grant", download.grant},
           {"use", download.use},
           {"status", request.status},
           {"code", text(code)},
           {"detail", detail},
           {"bytes", request.bytes},
           {"recorded_delivery", request.recorded_delivery},
           {"ms", took.count()}},
          fmt::format("{} {} {} {} {} {} {} {} B {} ms{}{}", time, request.peer,
                      log_word(request.buyer), log_word(download.asset),
                      log_word(download.order + download.grant), request.status, text(code),
                      request.bytes, took.count(), detail.empty() ? "" : ": ", detail));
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
    const std::string time = format_rfc3339(std::time(nullptr));
    for (const CallSums& sums : report.sums) {
        for (const auto& [outcome, sum] : sums.by_outcome) {
            print({{"event", "calls"},
                   {"time", time},
                   {"buyer", sums.buyer},
                   {"asset", sums.asset},
                   {"meter", sums.meter},
                   {"code", outcome},
                   {"detail", sum.last_detail},
                   {"calls", sum.calls}},
                  context_.say("{0} {1} {2} {3} {4} calls: {5}{6}{7}",
                               "{0} {1} {2} {3} {4} 调用 {5} 次{6}{7}", time, log_word(sums.buyer),
                               log_word(sums.asset), log_word(sums.meter), outcome, sum.calls,
                               sum.last_detail.empty() ? "" : "; ", sum.last_detail));
        }
    }
}

void ServiceLog::record_claim(const MeterTerms& meter, std::uint64_t calls) {
    {
        const std::scoped_lock lock(mutex_);
        claimed_calls_ += calls;
    }
    const std::string time = format_rfc3339(std::time(nullptr));
    const bool is_closed = meter.stage == MeterStage::kClosed;
    print({{"event", "claim"},
           {"time", time},
           {"buyer", meter.buyer},
           {"asset", meter.asset},
           {"meter", meter.id},
           {"calls", meter.claimed},
           {"closed", is_closed}},
          context_.say("{0} {1} {2} {3} calls claimed: {4}, in all {5}{6}",
                       "{0} {1} {2} {3} 结算调用 {4} 次，累计 {5} 次{6}", time,
                       log_word(meter.buyer), log_word(meter.asset), log_word(meter.id), calls,
                       meter.claimed, is_closed ? context_.say("; closed", "；已关闭") : ""));
}

void ServiceLog::record_order(const std::string& event, const std::string& order) {
    {
        const std::scoped_lock lock(mutex_);
        deliveries_ += event == "released" ? 1U : 0U;
    }
    const std::string time = format_rfc3339(std::time(nullptr));
    print({{"event", event}, {"time", time}, {"order", order}},
          fmt::format("{} {} {}", time, log_word(order), event));
}

void ServiceLog::warn(const std::string& subject, const Error& error) {
    const std::string time = format_rfc3339(std::time(nullptr));
    const CodeInfo& code = info(error.code);
    print({{"event", "warning"},
           {"time", time},
           {"asset", subject},
           {"code", code.text},
           {"detail", error.context}},
          fmt::format("{} {} {} {} ({})", time, log_word(subject), code.text,
                      context_.chinese ? code.chinese : code.english, error.context));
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
        plain_metric("meters", "Meters that are not closed.", meters_);
    return page + plain_metric("sent_bytes_total", "Bytes of ended downloads.", bytes_) +
           plain_metric("deliveries_total", "Deliveries recorded on the ledger.", deliveries_) +
           plain_metric("downloads", "Running downloads.", gauges.downloads) +
           plain_metric("files", "Entries in the list of files.", gauges.files) +
           plain_metric("ready", "1 if a current ledger accepts the delivery key.",
                        gauges.is_ready ? 1 : 0);
}

}  // namespace sanquan::cli
