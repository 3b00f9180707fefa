#include "client/portal/portal_log.h"

#include <fmt/core.h>

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "client/api/requests.h"
#include "client/lib/transaction_builder.h"
#include "ledger/display/time_text.h"

namespace sanquan::portal {
namespace {

constexpr std::size_t kLoggedTextBytesMax = 256;

std::string_view part_of_portal(std::string_view path) {
    if (path.starts_with("/sellers/") || path.starts_with("/open/")) {
        return "services";
    }
    if (path.starts_with("/portal/")) {
        return "portal";
    }
    return path.starts_with("/v1/") ? "nodes" : "pages";
}

std::string loggable(const std::string& text) {
    std::string start = text.substr(0, kLoggedTextBytesMax);
    std::ranges::replace_if(start, [](char one) { return one < ' ' || one > '~'; }, '?');
    return start;
}

// SECURITY: the ids in a node's routes would show the portal's operator whom a regulator investigates.
std::string without_ids(std::string_view path) {
    std::string route = "/v1";
    for (path.remove_prefix(route.size()); !path.empty();) {
        const std::string_view part = path.substr(0, path.find('/', 1));
        const bool is_word =
            part.find_first_not_of("/abcdefghijklmnopqrstuvwxyz-:") == std::string_view::npos;
        route += is_word ? part : "/{id}";
        path.remove_prefix(part.size());
    }
    return route;
}

std::string portal_metric_head(const char* name, const char* type, const char* help) {
    return fmt::format("# HELP sanquan_portal_{0} {2}\n# TYPE sanquan_portal_{0} {1}\n", name, type,
                       help);
}

}  // namespace

void PortalLog::write(boost::json::object line) {
    line["time"] = rfc3339_text(client::now_ms(), Zone());
    const std::string text = boost::json::serialize(line);
    const std::scoped_lock lock(mutex_);
    on_line_(text);
}

void PortalLog::record_failure(const Error& error) {
    if (refusal_lines_.take(std::string(info(error.code).text))) {
        write({{"event", "failure"}, {"error", to_string(error)}});
    }
}

void PortalLog::record(const ServerRequest& request, const PortalCaller& caller,
                       const RequestTally& tally, std::chrono::steady_clock::duration taken) {
    // SECURITY: the query stays out, because it holds search words and the tokens of e-mail links.
    const std::string path = request.path();
    const std::string_view part = part_of_portal(path);
    {
        const std::scoped_lock lock(mutex_);
        ++requests_[{part, tally.status}];
        received_bytes_ += tally.received_bytes;
        sent_bytes_ += tally.sent_bytes;
    }
    const bool is_routine =
        tally.status == 200 && (part == "pages" || path == api::GetStatus::kPath);
    if (is_routine || (tally.refusal != Code::kOk && !refusal_lines_.take(caller.visitor))) {
        return;
    }
    write({{"event", "request"},
           {"visitor", caller.visitor},
           {"member", caller.member},
           {"method", loggable(request.method)},
           {"path", loggable(part == "nodes" ? without_ids(path) : path)},
           {"status", tally.status},
           {"refusal", tally.refusal == Code::kOk ? "" : info(tally.refusal).text},
           {"received_bytes", tally.received_bytes},
           {"sent_bytes", tally.sent_bytes},
           {"ms", taken / std::chrono::milliseconds(1)}});
}

std::string PortalLog::metrics(const PortalGauges& gauges) const {
    const std::scoped_lock lock(mutex_);
    std::string text = portal_metric_head("requests_total", "counter", "Answered requests.");
    for (const auto& [labels, count] : requests_) {
        text += fmt::format("sanquan_portal_requests_total{{part=\"{}\",status=\"{}\"}} {}\n",
                            labels.first, labels.second, count);
    }
    const auto add = [&](const char* name, const char* type, const char* help,
                         std::uint64_t value) {
        text += portal_metric_head(name, type, help) +
                fmt::format("sanquan_portal_{} {}\n", name, value);
    };
    add("received_bytes_total", "counter", "Bytes of requests' bodies.", received_bytes_);
    add("sent_bytes_total", "counter", "Bytes of answers.", sent_bytes_);
    add("connections", "gauge", "Open connections of visitors.", gauges.connections);
    add("transfers", "gauge", "Running downloads and uploads.", gauges.transfers);
    add("applications", "gauge", "Applications that wait for an office.", gauges.applications);
    add("disk_free_bytes", "gauge", "Room for the portal's state; 0 if it is read-only.",
        gauges.disk_free_bytes);
    add("ready", "gauge", "1 if the disk has room, and a node answered at the last check.",
        gauges.is_ready ? 1 : 0);
    return text;
}

}  // namespace sanquan::portal
