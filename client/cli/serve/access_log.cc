#include "client/cli/serve/access_log.h"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <iostream>

#include "client/lib/host_port.h"
#include "client/lib/ledger_client.h"
#include "client/support/error_text.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "ledger/base/rfc3339.h"
#include "ledger/base/text.h"

namespace sanquan::cli {
namespace {

// SECURITY: anybody can choose these words, so they must not pass for further fields of the line.
std::string log_word(const std::string& word) {
    return word.empty() ? "-" : client::encode_segment(word);
}

const char* order_event_word(seller::OrderEvent event) {
    switch (event) {
        case seller::OrderEvent::kKeyReleased:
            return "released";
        case seller::OrderEvent::kPayable:
            return "payable";
        case seller::OrderEvent::kDepositSettled:
            return "deposit-settled";
        case seller::OrderEvent::kMonthsReleased:
            return "months-released";
    }
    return "";
}

// Its word for programs, and its sentence for people.
std::pair<const char*, std::string> duty_event_words(const Context& context,
                                                     const seller::DutyEvent& event) {
    using enum seller::DutyEvent::Kind;
    switch (event.kind) {
        case kStandsBy:
            return {"standby",
                    context.say("another copy serves at {0}; this one takes over when that is gone",
                                "另一实例正在 {0} 提供服务；本实例待命，待其停止后接替",
                                event.address)};
        case kGivesWay:
            return {"gave-way", context.say("another copy was serving too, so this one now stands "
                                            "by; some calls of that time may stay unpaid",
                                            "另一实例也在提供服务，本实例转为待命；两者同时运行期间"
                                            "的部分调用可能收不到费用")};
        case kTakesOver:
            return {
                "takeover",
                context.say(
                    "no other copy answers at {0}; calls that it had not claimed may stay unpaid",
                    "{0} 处已无其他实例应答；其尚未结算的调用可能收不到费用", event.address)};
        case kIsBlind:
            return {
                "unwatched",
                context.say(
                    "this machine cannot reach {0}; check that buyers can, and give --watch "
                    "HOST:PORT if you run a spare",
                    "本机无法访问 {0}；请确认买方可以访问，如有备用实例，请指定 --watch 主机:端口",
                    event.address)};
        case kForeignClaim:
            break;
    }
    return {"foreign-claim",
            context.say(
                "another process has claimed calls of {0} ({1}). Two copies at once give calls "
                "away: stop one, or let them see each other with --watch HOST:PORT",
                "另一进程结算了 {0} 的 {1} 次调用。两个实例同时服务会漏收调用费：请停止其一，或用 "
                "--watch 主机:端口 使其互相可见",
                log_word(event.meter), event.calls)};
}

}  // namespace

void AccessLog::print(boost::json::object line, const std::string& text) {
    // SECURITY: visitors choose some of these bytes, and JSON must be UTF-8 (RFC 8259, section 8.1).
    for (auto& member : line) {
        if (auto* value = member.value().if_string();
            value != nullptr && !check_utf8(value->subview())) {
            *value = client::encode_segment(value->subview());
        }
    }
    const std::scoped_lock lock(output_mutex_);
    show(context_, line, visible(text) + '\n');
    std::cout.flush();
    // A full disk must not end the log for good.
    std::cout.clear();
}

void AccessLog::on_duty(const seller::DutyEvent& event) {
    const auto [word, sentence] = duty_event_words(context_, event);
    const std::string time = format_rfc3339(std::time(nullptr));
    print({{"event", word},
           {"time", time},
           {"address", event.address},
           {"meter", event.meter},
           {"calls", event.calls},
           {"detail", sentence}},
          fmt::format("{} {}: {}", time, word, sentence));
}

void AccessLog::on_listening(const seller::ServedCounts& counts) {
    const auto [files, apis] = counts;
    std::string text =
        context_.say("Serving the files of {0} at {1} (listed files: {2}). Press Ctrl-C to stop.\n",
                     "正在 {1} 交付 {0} 的文件（清单中共 {2} 个）。按 Ctrl-C 停止。\n",
                     visible(service_.seller), visible(service_.address), files);
    if (service_.offer) {
        text = context_.say("{0} delivers its sellers' files at {1}. Press Ctrl-C to stop.\n",
                            "{0} 正在 {1} 代卖方交付文件。按 Ctrl-C 停止。\n",
                            visible(service_.seller), visible(service_.address));
    } else if (apis > 0) {
        text += context_.say("It also takes paid calls (APIs: {0}).\n",
                             "同时受理按次付费的调用（共 {0} 个接口）。\n", apis);
    } else if (files == 0) {
        text += context_.say("Files appear here as soon as `sanquan sell` has registered them.\n",
                             "文件经 `sanquan sell` 登记后即可交付。\n");
    }
    const auto place = client::parse_host_port(service_.address);
    if (place && client::is_loopback(place->host)) {
        text +=
            context_.say("Only buyers on this machine can connect. To publish a real address:\n",
                         "目前只有本机的买方可以连接。如需公布对外地址：\n");
        text += fmt::format("  sanquan serve{} --address HOST:PORT{}\n",
                            service_.offer ? " --host" : "", flag_with("as", as_));
    }
    show(context_,
         {{"event", "serving"},
          {"seller", service_.seller},
          {"address", service_.address},
          {"tls_pin", service_.tls_pin},
          {"files", files},
          {"apis", apis}},
         text);
    std::cout.flush();
}

void AccessLog::on_request(const seller::LoggedRequest& request) {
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
           {"edition", download.edition},
           {"status", request.status},
           {"code", text(code)},
           {"detail", detail},
           {"bytes", request.bytes},
           {"recorded_delivery", request.recorded_delivery},
           {"ms", took.count()}},
          fmt::format("{} {} {} {} {} {} {} {} B {} ms{}{}{}", time, request.peer,
                      log_word(request.buyer), log_word(download.asset),
                      log_word(download.order + download.grant), request.status, text(code),
                      request.bytes, took.count(),
                      download.edition == 0 ? "" : fmt::format(" #{}", download.edition),
                      detail.empty() ? "" : ": ", detail));
}

void AccessLog::on_calls(const seller::CallReport& report) {
    const std::string time = format_rfc3339(std::time(nullptr));
    for (const seller::CallSums& sums : report.sums) {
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

void AccessLog::on_claim(const seller::MeterTerms& meter, std::uint64_t calls) {
    const std::string time = format_rfc3339(std::time(nullptr));
    const bool is_closed = meter.stage == seller::MeterStage::kClosed;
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

void AccessLog::on_order(seller::OrderEvent event, const std::string& order) {
    const char* word = order_event_word(event);
    const std::string time = format_rfc3339(std::time(nullptr));
    print({{"event", word}, {"time", time}, {"order", order}},
          fmt::format("{} {} {}", time, log_word(order), word));
}

void AccessLog::on_offer(const seller::OfferEvent& event) {
    const std::string time = format_rfc3339(std::time(nullptr));
    const bool fails = event.cause != Code::kOk;
    const char* word = fails ? "undeliverable" : "deliverable";
    const std::string command =
        fails && !service_.offer
            ? "sanquan publish " + shell_word(event.asset) + " FILE" + flag_with("as", as_)
            : "";
    std::string sentence = context_.say("the offer can be delivered again", "该挂牌已恢复交付");
    if (event.cause == Code::kStoreUnavailable) {
        sentence = context_.say("the file on sale cannot be read; check its store and permissions",
                                "在售文件无法读取；请检查其存储位置和访问权限");
    } else if (fails && service_.offer) {
        sentence = context_.say("the file on sale is missing or damaged; its seller must upload it",
                                "在售文件缺失或已损坏，须由卖方上传");
    } else if (fails) {
        sentence = context_.say(
            "edition {0} is on sale, but its file is missing or has changed; put it back, or "
            "publish the new one, with `{1}`",
            "在售的第 {0} 版文件丢失或已被改动；请用 `{1}` 放回原文件，或发布新文件",
            std::max(event.edition, 1U), command);
    }
    if (event.cause == Code::kFileNotServed && !service_.offer) {
        sentence += context_.say(
            ". If files were moved or their list was lost, run `sanquan serve rebuild "
            "DATA_FOLDER{0}`",
            "。如文件已移动或清单已丢失，请运行 `sanquan serve rebuild 数据目录{0}`",
            flag_with("as", as_));
    }
    print({{"event", word},
           {"time", time},
           {"asset", event.asset},
           {"edition", event.edition},
           {"code", text(event.cause)},
           {"next", command}},
          fmt::format("{} {} {} {}: {}", time, log_word(event.asset), word, text(event.cause),
                      sentence));
}

void AccessLog::on_stock(const seller::StockEvent& event) {
    const std::string time = format_rfc3339(std::time(nullptr));
    const seller::StockCount& count = event.count;
    const char* word = count.faults() > 0 ? "stock-incomplete" : "stock-complete";
    const std::string sentence =
        count.faults() > 0
            ? context_.say(
                  "editions missing: {0}, damaged or unreadable: {1}; `sanquan doctor` lists them",
                  "版次缺失 {0} 个，损坏或无法读取 {1} 个；`sanquan doctor` 可列出明细",
                  count.missing, count.damaged)
            : context_.say("every edition can be delivered again", "各版次均已恢复交付");
    print({{"event", word},
           {"time", time},
           {"asset", event.asset},
           {"seller", event.seller},
           {"missing", count.missing},
           {"damaged", count.damaged}},
          fmt::format("{} {} {}: {}", time, log_word(event.asset), word, sentence));
}

void AccessLog::on_warning(const std::string& subject, const Error& error) {
    const std::string time = format_rfc3339(std::time(nullptr));
    const CodeInfo& code = info(error.code);
    print({{"event", "warning"},
           {"time", time},
           {"asset", subject},
           {"code", code.text},
           {"detail", error.context}},
          fmt::format("{} {} {} {} ({})", time, log_word(subject), code.text,
                      context_.chinese ? code.chinese : code.english,
                      translated(context_, error.context)));
}

}  // namespace sanquan::cli
