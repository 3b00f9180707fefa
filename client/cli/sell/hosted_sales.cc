#include "client/cli/sell/hosted_sales.h"

#include <algorithm>
#include <iostream>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/serve/commands.h"
#include "client/seller/service_keys.h"
#include "client/support/aliases.h"

namespace sanquan::cli {
namespace {

Status name_host_of(trade::Ledger& ledger, const std::string& asset, const std::string& host) {
    SANQUAN_TRY_ASSIGN(const auto service, api::get_service(ledger, ledger.member().id));
    if (service.host() == host && std::ranges::count(service.hosted_assets(), asset) != 0) {
        return {};
    }
    wire::Operation operation;
    operation.mutable_host_asset()->set_asset(asset);
    operation.mutable_host_asset()->set_host(host);
    SANQUAN_TRY_ASSIGN(const auto sent,
                       ledger.send({.operations = {operation}, .wait = client::Stage::kSealed}));
    return sent.refusal == Code::kOk ? Status() : fail(sent.refusal, asset + " --host " + host);
}

}  // namespace

Result<HostedSales> choose_host(Context& context, const std::string& name) {
    if (name.empty()) {
        return HostedSales();
    }
    SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, name));
    SANQUAN_TRY_ASSIGN(const auto service,
                       seller::load_published_service(context, id, /*is_host=*/true));
    if (service.address.empty()) {
        return fail(Code::kNotAHost, "--host " + name);
    }
    return HostedSales{id};
}

Status hand_to_host(Context& context, trade::Ledger& ledger, const std::vector<trade::Sale>& sales,
                    HostedSales& hosted) {
    const std::string& seller = ledger.member().id;
    for (const trade::Sale& sale : sales) {
        const std::string& asset = sale.file.asset;
        if (hosted.host.empty() || !sale.listed || sale.is_stuck() || sale.terms.seller != seller ||
            hosted.assets.contains(asset)) {
            continue;
        }
        SANQUAN_TRY(name_host_of(ledger, asset, hosted.host));
        SANQUAN_TRY_ASSIGN(const std::string said, upload_asset(context, seller, asset));
        std::cerr << (context.json ? "" : said);
        hosted.assets.insert(asset);
    }
    return {};
}

}  // namespace sanquan::cli
