#include "client/trade/open_data.h"

#include <chrono>
#include <cstddef>

#include "client/api/requests.h"
#include "client/api/services.h"
#include "client/lib/transaction_builder.h"
#include "client/seller/delivery/download_counts.h"
#include "client/seller/delivery/open_request.h"
#include "client/support/site_address.h"
#include "client/trade/download.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kDownloadReportBytesMax = 16U << 20U;
constexpr std::chrono::seconds kDownloadReportWait{10};

Result<std::string> ask_for_report(const Member& member, SellerLink& link, const Service& service) {
    const auto deadline = std::chrono::steady_clock::now() + kDownloadReportWait;
    std::string body;
    const TransferHooks hooks{[](unsigned, const HeaderOf&) { return Status(); },
                              [&](ByteView piece) {
                                  return body.append(piece).size() <= kDownloadReportBytesMax
                                             ? Status()
                                             : fail(Code::kSellerAnswerInvalid,
                                                    "its answer is too long");
                              },
                              [&] {
                                  return std::chrono::steady_clock::now() < deadline
                                             ? Status()
                                             : fail(Code::kSellerUnreachable, service.address);
                              }};
    const auto ask = [&](TimeMs time) -> Result<client::HttpResponse> {
        client::HttpRequest request;
        request.target = std::string(seller::kDownloadsPath) + member.id;
        SANQUAN_TRY_ASSIGN(const auto signature,
                           client::sign_download(member.chain.id, {member.id, request.target, {}},
                                                 *member.key, time));
        request.headers.emplace_back("Authorization", signature);
        return link.transfer(service, request, hooks);
    };
    SANQUAN_TRY_ASSIGN(auto response, ask(client::now_ms()));
    if (const auto time = client::time_of_stale_refusal(response)) {
        SANQUAN_TRY_ASSIGN(response, ask(*time));
    }
    return body.empty() ? tl::unexpected(service_refusal(service, response))
                        : Result<std::string>(body);
}

}  // namespace

Result<std::string> load_open_address(const Session& session, Ledger& ledger,
                                      const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto file, api::OpenFileAnswer::read(
                                            ledger.get(seller::OpenRequest{asset}.node_target())));
    const std::string site = file.portal().empty() ? load_site_address(session) : file.portal();
    return site.empty() || file.path().empty() ? file.url() : site + file.path();
}

Result<std::map<std::string, ReportedDownloads>> load_reported_downloads(Ledger& ledger,
                                                                         SellerLink& link) {
    const Member& member = ledger.member();
    SANQUAN_TRY_ASSIGN(const auto published, api::get_service(ledger, member.id));
    if (published.service().empty()) {
        return fail(Code::kNoService, member.id);
    }
    SANQUAN_TRY_ASSIGN(const auto body,
                       ask_for_report(member, link, read_service(member.id, published.service())));
    const auto parsed = parse_strict_json(body, kDownloadReportBytesMax);
    if (!parsed || !parsed->is_object()) {
        return fail(Code::kSellerAnswerInvalid);
    }
    SANQUAN_TRY_ASSIGN(const auto page, api::ReportedDownloadPage::read(parsed->get_object()));
    std::map<std::string, ReportedDownloads> reported;
    for (const auto& row : page.assets()) {
        ReportedDownloads& counted =
            reported[row.asset()] = {row.downloads(), TimeMs{row.last_ms()}};
        for (const auto& holder : row.holders()) {
            counted.by_holder[holder.organisation()] = holder.downloads();
        }
    }
    return reported;
}

}  // namespace sanquan::trade
