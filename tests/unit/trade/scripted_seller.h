// A seller's service in memory. It is honest until a test says otherwise.
#pragma once

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/lib/call_protocol.h"
#include "client/support/problem_document.h"
#include "client/trade/seller_link.h"
#include "tests/unit/trade/scripted_ledger.h"

namespace sanquan::trade {

inline client::HttpResponse refusing(unsigned status, Code code) {
    return {status, "application/problem+json", problem_document({code, {}}, status, false), "",
            ""};
}

class ScriptedSeller final : public SellerLink {
  public:
    explicit ScriptedSeller(ScriptedLedger& ledger) : ledger_(ledger) {}

    bool is_down = false;
    bool records_delivery = true;
    Bytes bytes;                              // the file, or the sealed copy
    std::map<std::uint32_t, Bytes> editions;  // one that is asked for replaces `bytes`
    Bytes sample;
    std::size_t bytes_per_answer = SIZE_MAX;  // then the line is cut
    std::size_t bytes_left = SIZE_MAX;        // over all answers
    std::chrono::milliseconds pause_per_byte{};
    std::map<std::string, std::string> wrong_headers;
    std::vector<client::HttpResponse> refusals;  // of the next downloads
    std::vector<std::uint64_t> starts;           // of the downloads so far

    std::function<CallAttempt(const std::string& meter)> lie;  // replaces the answer to each call
    bool cuts_answers = false;
    std::map<std::string, std::set<std::uint64_t>> totals;  // signed, by meter

    [[nodiscard]] std::uint64_t signed_for(const std::string& meter = "M-1") const {
        return *totals.at(meter).rbegin();
    }

    Result<client::HttpResponse> transfer(const Service& service,
                                          const client::HttpRequest& request,
                                          const TransferHooks& hooks) override {
        if (is_down) {
            return fail(Code::kSellerUnreachable);
        }
        client::HttpResponse response;
        response.status = 200;
        if (request.target.starts_with("/readyz")) {
            return response;
        }
        if (request.target.starts_with("/v1/samples/")) {
            SANQUAN_TRY(hooks.on_data(sample));
            return response;
        }
        if (!refusals.empty()) {
            response = refusals.front();
            refusals.erase(refusals.begin());
            return response;
        }
        SANQUAN_TRY_ASSIGN(const auto asked, client::parse_download({service.seller, request.target,
                                                                     header_of(request, "Range")}));
        if (asked.edition != 0) {
            if (!editions.contains(asked.edition)) {
                return refusing(404, Code::kEditionNotServed);
            }
            bytes = editions.at(asked.edition);
        }
        if (records_delivery && !asked.order.empty() && asked.sealed.empty() &&
            ledger_.order().status() == wire::FUNDED) {
            ledger_.order().record.set_status(wire::DELIVERED);
            ledger_.order().record.set_delivered(ledger_.content);
        }
        SANQUAN_TRY(asked.calls.empty()
                        ? send_range(asked.range.value_or(client::ByteRange()), hooks)
                        : Status());
        return response;
    }

    CallAttempt call(const Service& /*service*/, const client::HttpRequest& request) override {
        if (is_down) {
            return {fail(Code::kSellerUnreachable), 0};
        }
        const auto asked =
            client::parse_call(request.target, header_of(request, "Authorization")).value();
        const std::string meter(asked.meter);
        const std::string id(header_of(request, client::kCallHeader));
        totals[meter].insert(asked.total);
        if (lie) {
            return lie(meter);
        }
        const bool is_new = !payers_.contains(id);
        if (ScriptedMeter& state = ledger_.meters.at(meter); is_new) {
            if (state.status != "OPEN") {
                return refuse(403, Code::kMeterClosed);
            }
            if (state.claimed >= signed_for(meter)) {
                return refuse(402, Code::kCallTotalNeeded);
            }
            ++state.claimed;
            payers_[id] = meter;
        }
        if (cuts_answers) {
            return {fail(Code::kSellerUnreachable), 1};
        }
        return {
            CallReply{
                {200, "text/plain", "rain", "", ""}, is_new ? "charged" : "repeated", payers_[id]},
            1};
    }

    static CallAttempt refuse(unsigned status, Code code) {
        return {CallReply{refusing(status, code), "", ""}, 1};
    }

  private:
    static std::string_view header_of(const client::HttpRequest& request, std::string_view name) {
        for (const auto& [key, value] : request.headers) {
            if (key == name) {
                return value;
            }
        }
        return {};
    }

    Status send_range(const client::ByteRange& range, const TransferHooks& hooks) {
        const std::uint64_t length = (range.last ? *range.last + 1 : bytes.size()) - range.first;
        starts.push_back(range.first);
        auto headers = wrong_headers;
        headers.insert({{"X-Sanquan-Size", std::to_string(bytes.size())},
                        {"Content-Length", std::to_string(length)},
                        {"Content-Range", fmt::format("bytes {0}-{1}/{2}", range.first,
                                                      range.first + length - 1, bytes.size())}});
        SANQUAN_TRY(hooks.on_head(length == bytes.size() ? 200 : 206, [&](std::string_view name) {
            const auto found = headers.find(std::string(name));
            return found == headers.end() ? std::nullopt : std::optional(found->second);
        }));
        const std::size_t count = std::min({length, bytes_per_answer, bytes_left});
        const std::size_t piece = pause_per_byte.count() > 0 ? 1 : count;
        bytes_left -= count;
        for (std::size_t sent = 0; sent < count; sent += piece) {
            ledger_.clock.let_pass(pause_per_byte);
            SANQUAN_TRY(hooks.on_tick());
            SANQUAN_TRY(hooks.on_data(ByteView(bytes).substr(range.first + sent, piece)));
        }
        return count == length ? Status() : fail(Code::kSellerUnreachable);
    }

    ScriptedLedger& ledger_;
    std::map<std::string, std::string> payers_;  // meters, by the call's id
};

}  // namespace sanquan::trade
