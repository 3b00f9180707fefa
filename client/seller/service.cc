#include "client/seller/service.h"

#include <atomic>
#include <chrono>
#include <csignal>
#include <ctime>
#include <memory>
#include <mutex>
#include <stop_token>
#include <thread>
#include <tuple>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/call_protocol.h"
#include "client/seller/apis/claim_witness.h"
#include "client/seller/apis/node_meter_ledger.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/calls/running_calls.h"
#include "client/seller/delivery/delivery_service.h"
#include "client/seller/duty.h"
#include "client/seller/service_problem.h"
#include "client/seller/storage/served_files.h"
#include "client/support/http/plain_server.h"
#include "client/support/http/server.h"
#include "client/support/read_file.h"
#include "ledger/crypto/key_device.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/genesis.h"

namespace sanquan::seller {
namespace {

// Buyers trust the key that the ledger names, and read nothing else in the certificate.
constexpr std::int64_t kCertificateSeconds = std::int64_t{10} * 365 * 86'400;

std::atomic<bool>& stop_signal() {
    static constinit std::atomic<bool> has_come = false;
    return has_come;
}

extern "C" void note_stop_signal(int /*number*/) { stop_signal() = true; }

struct ServiceIdentity {
    Bytes certificate;
    TlsKey key;
    Bytes pin;
};

// One copy of the service, which serves and stands by in turns.
class ServiceCopy {
  public:
    ServiceCopy(const HeldFolder& folder, const ServiceSettings& settings, ServiceIdentity identity,
                ServiceListener& listener)
        : folder_(folder),
          settings_(settings),
          identity_(std::move(identity)),
          listener_(listener) {}

    Status run() {
        bool must_wait = make_duty({}).is_taken();
        if (must_wait) {
            tell(DutyEvent::Kind::kStandsBy);
        }
        for (; !stop_signal(); must_wait = true) {
            SANQUAN_TRY(must_wait ? stand_by() : Status());
            SANQUAN_TRY(stop_signal() ? Status() : serve());
        }
        return {};
    }

    // Any thread.
    Result<ServerResponse> answer_monitor(const ServerRequest& request) {
        if (request.method != "GET" && request.method != "HEAD") {
            return fail(Code::kMethodNotAllowed, "use GET");
        }
        if (request.path() == "/healthz") {
            return plain_response("ok\n");
        }
        const std::scoped_lock lock(service_mutex_);
        if (request.path() == "/metrics") {
            return plain_response(log_.metrics(service_ ? service_->gauges() : ServiceGauges()));
        }
        if (request.target != "/readyz") {
            return fail(Code::kNoSuchResource, "this port has /metrics, /healthz and /readyz");
        }
        SANQUAN_TRY(service_ ? service_->check_ready()
                             : fail(Code::kSellerUnreachable, "this copy stands by"));
        return plain_response("ready\n");
    }

  private:
    [[nodiscard]] Duty make_duty(const std::stop_token& stop) const {
        return {[this](std::chrono::milliseconds timeout) {
                    return look_for_copy(places_.watched(), identity_.pin, timeout);
                },
                machine_time(), [stop] { return stop_signal() || stop.stop_requested(); }};
    }

    void tell(DutyEvent::Kind kind) { log_.record_duty({kind, places_.watched()}); }

    void give_way() {
        if (!gives_way_.exchange(true)) {
            tell(DutyEvent::Kind::kGivesWay);
        }
    }

    Status stand_by() {
        Duty duty = make_duty({});
        do {
            duty.stand_by();
            if (stop_signal()) {
                return {};
            }
            SANQUAN_TRY(settings_.refresh(places_.published));
        } while (duty.is_taken());
        tell(DutyEvent::Kind::kTakesOver);
        return {};
    }

    void watch(const std::stop_token& stop, const std::string& name) {
        // The operator may have named a spare's address, where nobody should answer.
        const auto on_blind = [this] {
            if (!places_.watch && !gives_way_) {
                tell(DutyEvent::Kind::kIsBlind);
            }
        };
        if (!places_.holds_watched() && make_duty(stop).watch(name, on_blind)) {
            give_way();
        }
    }

    std::unique_ptr<AsyncHandler> make_calls(NetworkThread& network) {
        CallLinks links = service_->make_call_links();
        links.ledger =
            make_claim_witness(std::move(links.ledger), [this](const ForeignClaim& claim) {
                log_.record_duty(
                    {DutyEvent::Kind::kForeignClaim, places_.watched(), claim.meter, claim.calls});
                if (claim.is_lasting) {
                    give_way();
                }
            });
        return make_call_handler({folder_.path / kCallsFolder, settings_.ledger.chain.id,
                                  identity_.pin, settings_.claims},
                                 std::move(links), network);
    }

    // Returns after a signal, or once this copy has given way.
    Status serve() {
        gives_way_ = false;
        std::jthread watcher;
        // The service's threads report at once, so it is made only after the listener's event.
        const auto begin = [&] {
            const TimeMs start = client::now_ms();
            const std::string name = make_copy_name(start);
            const std::scoped_lock lock(service_mutex_);
            listener_.on_listening(folder_.counts);
            for (const auto& [asset, warning] : find_api_warnings(folder_.path)) {
                log_.warn(asset, warning);
            }
            service_ = std::make_unique<DeliveryService>(
                DeliverySettings{folder_.path, settings_.ledger, settings_.downloads_per_buyer,
                                 start, settings_.keeps_copies, name, places_, settings_.host,
                                 settings_.stock},
                settings_.keys.delivery, log_);
            watcher =
                std::jthread([this, name](const std::stop_token& stop) { watch(stop, name); });
        };
        Status served = run_https_server(
            {places_.listening(),
             identity_.certificate,
             identity_.key,
             [this](const ServerRequest& request) { return service_->answer(request); },
             begin,
             {client::kCallsPath, client::kCallBodyBytesMax, client::kCallAnswerBytesMax,
              [this](NetworkThread& network) { return make_calls(network); }},
             [this] { return stop_signal() || gives_way_; },
             settings_.host ? kUploadPieceBytesMax : 0});
        const std::scoped_lock lock(service_mutex_);
        service_.reset();
        return served;
    }

    const HeldFolder& folder_;
    const ServiceSettings& settings_;
    ServiceIdentity identity_;
    ServiceListener& listener_;
    ServicePlaces places_ = settings_.places;
    ServiceLog log_{listener_};
    std::atomic<bool> gives_way_ = false;
    std::mutex service_mutex_;  // for the monitor, whose thread outlives each turn on duty
    std::unique_ptr<DeliveryService> service_;
};

}  // namespace

Result<HeldFolder> hold_folder(const std::filesystem::path& folder) {
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY_ASSIGN(auto lock, lock_file(folder / "serve.lock", /*wait=*/false));
    SANQUAN_TRY_ASSIGN(const auto list, load_served_files(folder));
    return HeldFolder{folder, std::move(lock), {list.files.size(), count_served_apis(folder)}};
}

Result<LedgerLinkSettings> load_ledger_link_settings(Session& session, const std::string& seller) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    SANQUAN_TRY_ASSIGN(auto nodes, session.nodes());
    auto file = read_whole_file(profile->genesis, kGenesisBytesMax);
    if (!file) {
        file = client::LedgerClient(profile->chain, nodes)
                   .get_file(api::GetGenesis().format("binary").target());
    }
    SANQUAN_TRY(file);
    SANQUAN_TRY_ASSIGN(const auto genesis, decode_genesis(*file));
    if (genesis.chain.id != profile->chain.id) {
        return fail(Code::kBadProfile, session.say("the genesis file belongs to another chain",
                                                   "创世文件属于另一条链"));
    }
    return LedgerLinkSettings{profile->chain, std::move(nodes), seller,
                              std::chrono::milliseconds(genesis.message.heartbeat_ms())};
}

Status run_service(const HeldFolder& folder, const ServiceSettings& settings,
                   ServiceListener& listener) {
    const ServiceKeys& keys = settings.keys;
    const std::int64_t now = std::time(nullptr);
    SANQUAN_TRY_ASSIGN(const Bytes certificate,
                       make_self_signed_certificate(keys.tls, "sanquan-serve", now - 86'400,
                                                    now + kCertificateSeconds));
    SANQUAN_TRY_ASSIGN(const TlsKey tls_key, tls_key_of(keys.tls));
    SANQUAN_TRY(keys.delivery.device() ? keys.delivery.device()->check() : Status());
    SANQUAN_TRY_ASSIGN(const auto tls_pin, spki_hash(keys.tls));
    std::ignore = std::signal(SIGTERM, note_stop_signal);
    std::ignore = std::signal(SIGINT, note_stop_signal);
    // A copy that stands by has no server yet that would do this.
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    ServiceCopy copy(folder, settings, {certificate, tls_key, Bytes(tls_pin.bytes())}, listener);
    if (!settings.places.metrics) {
        return copy.run();
    }
    const auto monitor =
        start_plain_server(*settings.places.metrics, [&copy](const ServerRequest& request) {
            const auto response = copy.answer_monitor(request);
            return response ? *response : delivery_problem(request, response.error());
        });
    return monitor ? copy.run()
                   : fail(monitor.error().code, "--metrics " + monitor.error().context);
}

}  // namespace sanquan::seller
