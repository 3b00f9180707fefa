#include "client/seller/service.h"

#include <chrono>
#include <ctime>
#include <optional>
#include <utility>

#include "client/lib/call_protocol.h"
#include "client/seller/calls/running_calls.h"
#include "client/seller/delivery_service.h"
#include "client/seller/node_meter_ledger.h"
#include "client/seller/served_apis.h"
#include "client/seller/served_files.h"
#include "client/support/http/server.h"
#include "client/support/read_file.h"
#include "ledger/crypto/key_device.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/model/genesis.h"

namespace sanquan::seller {
namespace {

// Buyers trust the key that the ledger names, and read nothing else in the certificate.
constexpr std::int64_t kCertificateSeconds = std::int64_t{10} * 365 * 86'400;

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
        file = client::LedgerClient(profile->chain, nodes).get_file("/v1/genesis?format=binary");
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
    const CallSettings calls{folder.path / kCallsFolder, settings.ledger.chain.id,
                             Bytes(tls_pin.bytes()), settings.claims};
    ServiceLog log(listener);
    // Its threads report at once, so it is made only after the listener's first event.
    std::optional<DeliveryService> service;
    return run_https_server(
        {settings.listen,
         certificate,
         tls_key,
         [&service](const ServerRequest& request) { return service.value().answer(request); },
         [&] {
             const TimeMs start = client::now_ms();
             listener.on_listening(folder.counts);
             service.emplace(
                 DeliverySettings{folder.path, settings.ledger, settings.downloads_per_buyer, start,
                                  settings.keeps_copies},
                 keys.delivery, log);
         },
         {client::kCallsPath, client::kCallBodyBytesMax, client::kCallAnswerBytesMax,
          [&](NetworkThread& network) {
              return make_call_handler(calls, service.value().make_call_links(), network);
          }}});
}

}  // namespace sanquan::seller
