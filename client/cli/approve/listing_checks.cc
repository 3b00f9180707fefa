#include "client/cli/approve/listing_checks.h"

#include <chrono>
#include <map>
#include <set>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/lib/host_port.h"
#include "client/support/directory.h"
#include "client/support/progress.h"
#include "client/support/visible.h"
#include "client/trade/download.h"
#include "client/trade/sell/listing/tariff.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::seconds kOneServiceWait{4};
constexpr std::chrono::seconds kAllServicesWait{15};

// Asks each seller's service for its files, as a buyer does before it pays.
class ServiceProbes {
  public:
    ServiceProbes(client::LedgerClient& ledger, trade::SellerLink& link, Progress& progress)
        : ledger_(ledger), link_(link), progress_(progress) {}

    void probe(const wire::ListingRecord& listing, ListingChecks& checks) {
        const std::string& seller = listing.seller();
        if (!services_.contains(seller)) {
            services_[seller] = api::get_service(ledger_, seller);
        }
        const auto& published = services_[seller];
        if (!published) {
            return;
        }
        const auto service = trade::read_service(seller, published->service());
        checks.address = service.address;
        checks.host = published->host();
        if (service.address.empty()) {
            checks.reach = Code::kNoService;
        } else if (silent_.contains(service.address)) {
            checks.reach = Code::kSellerUnreachable;
        } else if (std::chrono::steady_clock::now() < deadline_) {
            checks.reach = ask(service, listing.terms());
        }
    }

  private:
    // A service finds the edition of a series, and the description of an API, by itself.
    std::string ready_target(const wire::CreateListing& terms) {
        const std::string asset = client::percent_encode(terms.asset());
        const auto found = api::get_asset(ledger_, terms.asset()).value_or(api::Asset());
        const bool is_one_file = !terms.has_calls() && !found.dataset().dataset().real_time();
        return "/readyz?asset=" + asset +
               "&content=" + (is_one_file ? client::percent_encode(found.asset().content()) : "");
    }

    std::optional<Code> ask(const trade::Service& service, const wire::CreateListing& terms) {
        client::HttpRequest request;
        request.target = ready_target(terms);
        const auto until = std::chrono::steady_clock::now() + kOneServiceWait;
        const auto in_time = [&]() -> Status {
            progress_.update(visible(service.address));
            return std::chrono::steady_clock::now() < until ? Status()
                                                            : fail(Code::kSellerUnreachable);
        };
        trade::TransferHooks hooks;
        hooks.on_head = [](unsigned /*status*/, const trade::HeaderOf& /*header*/) {
            return Status();
        };
        hooks.on_data = [&](ByteView /*piece*/) { return in_time(); };
        hooks.on_tick = in_time;
        const auto response = link_.transfer(service, request, hooks);
        if (!response) {
            if (response.error().code == Code::kSellerUnreachable) {
                silent_.insert(service.address);
            }
            return response.error().code;
        }
        const Code code =
            response->status == 200 ? Code::kOk : trade::service_refusal(service, *response).code;
        const bool is_busy = code == Code::kRateLimited || code == Code::kFileNotReady;
        return is_busy ? std::nullopt : std::optional(code);
    }

    client::LedgerClient& ledger_;
    trade::SellerLink& link_;
    Progress& progress_;
    std::chrono::steady_clock::time_point deadline_ =
        std::chrono::steady_clock::now() + kAllServicesWait;
    std::map<std::string, Result<api::ServiceAnswer>> services_;  // by seller
    std::set<std::string> silent_;                                // addresses
};

std::string reach_text(const Context& context, const ListingChecks& checks) {
    const std::string address = visible(checks.address);
    if (!checks.reach) {
        return context.say("not checked; name this case alone to try again",
                           "未能检查；可单独指明该事项重试");
    }
    if (checks.reach == Code::kOk) {
        return context.say("ready at {0}", "可从 {0} 获取", address);
    }
    if (checks.reach == Code::kNoService) {
        return context.say("CANNOT BE DOWNLOADED: the seller has no delivery service or host",
                           "【无法下载】卖方既未开通交付服务，也未委托代存");
    }
    if (checks.reach == Code::kSellerUnreachable) {
        return context.say("CANNOT BE REACHED: {0} does not answer", "【无法获取】{0} 没有应答",
                           address);
    }
    return context.say("CANNOT BE REACHED at {0}; see sanquan explain {1}",
                       "【无法获取】{0} 未能提供该数据；见 sanquan explain {1}", address,
                       std::string(text(*checks.reach)));
}

}  // namespace

bool ListingChecks::is_loopback() const {
    const auto parsed = client::parse_host_port(address);
    return parsed && client::is_loopback(parsed->host);
}

std::vector<ListingChecks> load_listing_checks(
    const Context& context, client::LedgerClient& ledger, trade::SellerLink& link,
    const std::vector<const wire::ListingRecord*>& listings) {
    std::vector<ListingChecks> all;
    if (listings.empty()) {
        return all;
    }
    const auto get = [&](const std::string& target) { return ledger.get(target); };
    const auto tariffs = trade::load_tariffs(get).value_or(trade::Tariffs());
    Progress progress(context,
                      context.say("asking the sellers' services", "正在检查卖方的交付服务"));
    ServiceProbes probes(ledger, link, progress);
    for (const wire::ListingRecord* listing : listings) {
        ListingChecks& checks = all.emplace_back();
        checks.fee = trade::fee_of(listing->terms());
        checks.tariff = trade::asked_fee(tariffs, listing->terms());
        probes.probe(*listing, checks);
    }
    return all;
}

void add_check_lines(const Context& context, const ListingChecks& checks, LabelledLines& lines) {
    if (checks.tariff) {
        const std::string fee = trade::share_text(checks.fee);
        const std::string asked = trade::share_text(*checks.tariff);
        lines.add("fee", "服务费",
                  checks.is_below_tariff()
                      ? context.say("{0}, BELOW THE TARIFF of {1}",
                                    "【低于收费标准】{0}，标准为 {1}", fee, asked)
                      : context.say("{0}; the tariff is {1}", "{0}，收费标准为 {1}", fee, asked));
    }
    lines.add("host", "代存方",
              checks.host.empty() ? "" : context.directory().organisation(checks.host));
    lines.add("data", "数据", reach_text(context, checks));
    if (checks.is_loopback()) {
        lines.add("", "",
                  context.say("LOOPBACK ADDRESS: buyers on other machines cannot connect to it",
                              "【本机地址】其他计算机上的买方无法连接该地址"));
    }
}

boost::json::object checks_json(const ListingChecks& checks) {
    boost::json::object shown{{"fee", checks.fee},
                              {"below_tariff", checks.is_below_tariff()},
                              {"address", checks.address},
                              {"loopback", checks.is_loopback()}};
    if (checks.tariff) {
        shown["tariff"] = *checks.tariff;
    }
    if (checks.reach) {
        shown["reach"] = text(*checks.reach);
    }
    return shown;
}

}  // namespace sanquan::cli
