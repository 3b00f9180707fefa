// What the delivery services of this profile have found in their stock. It needs no key.
#include <algorithm>
#include <filesystem>
#include <set>
#include <string>
#include <tuple>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/api/services.h"
#include "client/cli/health/doctor.h"
#include "client/lib/ledger_client.h"
#include "client/seller/health/stock_settings.h"
#include "client/seller/service_keys.h"
#include "client/seller/storage/kept_editions.h"
#include "client/support/http/curl.h"
#include "client/support/read_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kStockReportBytesMax = 64U << 20U;
// A running service rewrites its report far more often. An older one may be from before the service moved.
constexpr std::uint64_t kStockReportAgeMsMax = 86'400'000;
constexpr std::chrono::seconds kStockQuestionTimeout{5};

Result<api::StockReport> load_stock_report(const std::filesystem::path& folder) {
    SANQUAN_TRY_ASSIGN(const auto text,
                       read_whole_file(folder / seller::kStockReportName, kStockReportBytesMax));
    SANQUAN_TRY_ASSIGN(const auto value, parse_strict_json(text, kStockReportBytesMax));
    return api::StockReport::read(value.is_object() ? value.get_object() : boost::json::object());
}

Finding explain_stock_gap(const api::StockGap& gap, const std::string& organisation) {
    std::string editions = gap.editions().size() < gap.missing() + gap.damaged() ? "…" : "";
    for (const std::uint64_t number : gap.editions()) {
        editions += (editions.empty() ? "" : ", ") + std::to_string(number);
    }
    return {
        true, gap.asset(),
        bilingual(
            "These editions cannot be delivered: {0} (missing: {1}, damaged or unreadable: {2}).",
            "以下版次无法交付：{0}（缺失 {1} 个，损坏或无法读取 {2} 个）。", editions,
            gap.missing(), gap.damaged()),
        gap.seller().empty()
            ? bilingual("Find the files again: sanquan serve rebuild DATA_FOLDER --as {0}",
                        "请找回这些文件：sanquan serve rebuild 数据目录 --as {0}", organisation)
            : bilingual("Ask the seller to upload them again: sanquan serve upload {0} --as {1}",
                        "请通知卖方重新上传：sanquan serve upload {0} --as {1}", gap.asset(),
                        gap.seller())};
}

// A service that runs from another profile leaves no report here. A seller may switch its own off, but a host serves others.
void ask_about_stock(Context& context, const std::string& organisation, bool is_host,
                     bool has_report, Findings& findings) {
    const auto service = seller::load_published_service(context, organisation, is_host);
    if (!service || service->address.empty() || !service->host.empty()) {
        return;
    }
    Curl curl;
    if (!curl.perform({.url = "https://" + service->address + "/healthz",
                       .pinned_key = from_hex(service->tls_pin).value_or(Bytes()),
                       .timeout = kStockQuestionTimeout})) {
        findings.push_back(
            {is_host, service->address,
             bilingual("The delivery service of {0} does not answer at its published address.",
                       "{0} 的交付服务在其公布的地址上没有应答。", organisation),
             bilingual("Check the firewall, and start its unit, or run on its server: sanquan "
                       "serve{0} --as {1}",
                       "请检查防火墙，并启动其 systemd 服务，或在其服务器上运行：sanquan serve{0} "
                       "--as {1}",
                       is_host ? " --host" : "", organisation)});
    } else if (!has_report && curl.header(seller::kStockHeader)) {
        findings.push_back({true,
                            service->address,
                            {"Files of this delivery service are missing or damaged.",
                             "该交付服务有文件缺失或已损坏。"},
                            bilingual("Run `sanquan doctor` in the server's profile, or see your "
                                      "inbox: sanquan waiting --as {0}",
                                      "请在服务器的配置目录中运行 `sanquan "
                                      "doctor`，或查看待办：sanquan waiting --as {0}",
                                      organisation)});
    }
}

// `serve prepare` leaves nothing of a host in the office's profile, so the office's keys tell whose host it is.
Status add_own_hosts(Context& context, std::set<std::string>& organisations) {
    SANQUAN_TRY_ASSIGN(const auto* keys, context.keys());
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(const auto nodes, context.nodes());
    SANQUAN_TRY_ASSIGN(
        const auto page,
        api::HostPage::read(client::LedgerClient(chain, nodes)
                                .get(api::ListHosts().limit(500).target(), kStockQuestionTimeout)));
    SANQUAN_TRY_ASSIGN(const auto own, keys->organisations());
    for (const auto& host : page.hosts()) {
        if (std::ranges::count(own, host.organisation()) > 0) {
            organisations.insert(host.organisation());
        }
    }
    return {};
}

}  // namespace

void check_stock(Context& context, const std::string& only, TimeMs now, bool may_ask,
                 Findings& findings) {
    const std::filesystem::path services = seller::services_folder(context);
    const auto names = seller::sorted_names_in(services);
    std::set<std::string> organisations(names.begin(), names.end());
    // A node that fails to answer is another finding.
    std::ignore = may_ask ? add_own_hosts(context, organisations) : Status();
    for (const std::string& organisation :
         only.empty() ? organisations : std::set<std::string>{only}) {
        for (const bool is_host : {false, true}) {
            const auto report =
                load_stock_report(services / organisation / (is_host ? "host" : ""));
            const bool has_report = report && report->time_ms() + kStockReportAgeMsMax > now.value;
            if (has_report) {
                for (const auto& gap : report->gaps()) {
                    findings.push_back(explain_stock_gap(gap, organisation));
                }
            }
            if (may_ask) {
                ask_about_stock(context, organisation, is_host, has_report, findings);
            }
        }
    }
}

}  // namespace sanquan::cli
