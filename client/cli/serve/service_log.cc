#include "client/cli/serve/service_log.h"

#include <ctime>
#include <iostream>

#include "client/cli/shell/record_json.h"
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
    return page + plain_metric("sent_bytes_total", "Bytes of ended downloads.", bytes_) +
           plain_metric("deliveries_total", "Deliveries recorded on the ledger.", deliveries_) +
           plain_metric("downloads", "Running downloads.", gauges.downloads) +
           plain_metric("files", "Entries in the list of files.", gauges.files) +
           plain_metric("ready", "1 if a current ledger accepts the delivery key.",
                        gauges.is_ready ? 1 : 0);
}

}  // namespace sanquan::cli
