#include "node/net/peer_network.h"

#include <pthread.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include "ledger/codec/canonical.h"
#include "ledger/codec/peer.pb.h"
#include "ledger/crypto/random.h"
#include "node/base/listen_advice.h"
#include "node/base/log.h"
#include "node/net/address_count.h"
#include "node/net/await.h"
#include "node/net/handler_loop.h"
#include "node/net/peer_session.h"
#include "node/net/penalty_box.h"
#include "node/net/stream_opener.h"

namespace sanquan::node {
namespace asio = boost::asio;
using asio::ip::tcp;
using namespace std::chrono_literals;

namespace {

constexpr std::chrono::milliseconds kBackoffFirst = 100ms;
// With jitter, a healed partition goes unnoticed for up to 1.5 times this long.
constexpr std::chrono::milliseconds kBackoffLast = 2s;
// A starting node tries every peer once, since their back-off has grown meanwhile. The lower name gets this head start.
constexpr auto kDialHeadStart = 200ms;
// A node that is not to dial first does so after this long without a connection: the other one may not know its address,
// or be refused because its key changed while this node was away.
constexpr auto kTurnOfTheOther = 3s;
constexpr auto kUnlistedLimit = 60s;  // then the node's other address has its turn
constexpr auto kLookAgain = 1s;       // at a node that is connected, or whose turn it is
constexpr auto kLookAtLinks = 500ms;
// Two connections of one pair that began so close together were dialled by both at once. Less than kTurnOfTheOther:
// whoever dials after it has lost the earlier connection, whatever this side believes.
constexpr auto kMeeting = 2s;
// Of keys that the ledger does not list, between handshake and hello.
constexpr std::size_t kStrangersPerAddressMax = 4;

SharedFrame make_hello(const PeerNetworkOptions& options) {
    wire::PeerFrame frame;
    wire::PeerHello& hello = *frame.mutable_hello();
    hello.set_protocol(1);
    hello.set_chain_id(options.chain.bytes());
    hello.set_name(options.name);
    hello.set_peer_class(options.follower ? wire::FOLLOWER : wire::VALIDATOR);
    hello.set_build(options.build);
    return std::make_shared<const Bytes>(make_frame(encode(frame)));
}

}  // namespace

class PeerNetwork::Core : public std::enable_shared_from_this<PeerNetwork::Core> {
  public:
    Core(PeerNetworkOptions options, std::shared_ptr<asio::ssl::context> tls, PeerEvents& events)
        : options_(std::move(options)),
          events_(events),
          opener_(std::make_shared<StreamOpener>(std::move(tls))),
          io_(opener_->io()),
          acceptor_(io_),
          hello_(make_hello(options_)) {}

    Status open() {
        return options_.listen.host.empty() || options_.listen.port == 0 ? Status{} : listen();
    }

    void start() {
        if (acceptor_.is_open()) {
            spawn(accept_loop());
        }
        for (const PinnedPeer& peer : options_.peers) {
            start_dialling(peer);
        }
        spawn(watch_links());
        thread_ = std::thread([this] { run_handlers(io_, "network_handler_failed"); });
        pthread_setname_np(thread_.native_handle(), "peers");
    }

    void stop() {
        if (!thread_.joinable()) {
            return;
        }
        // Every coroutine is brought to its end; destroying suspended ones is left to nobody.
        asio::post(io_, [this] {
            opener_->stop();
            boost::system::error_code ignored;
            acceptor_.close(ignored);
            for (const auto& session : sessions_) {
                session->close();
            }
        });
        thread_.join();
        const std::lock_guard lock(mutex_);
        by_number_.clear();
        by_key_.clear();
    }

    bool send(PeerNumber number, Lane lane, const SharedFrame& frame) {
        const auto session = find(number);
        return session != nullptr && session->send(lane, frame);
    }

    bool send(const std::string& node, Lane lane, const SharedFrame& frame) {
        for (const auto& session : all_sessions()) {
            if (session->info().pinned && session->info().name == node) {
                return session->send(lane, frame);
            }
        }
        return false;
    }

    void cut(const PeerInfo& peer) {
        // Weakly: after stop() nobody runs what is posted, and it must not keep alive what it is posted to.
        asio::post(io_, [weak = weak_from_this(), peer] {
            const auto self = weak.lock();
            if (self == nullptr) {
                return;
            }
            // It may have left before what it sent was looked at: the key is what must stay away.
            self->punish(peer);
            if (const auto session = self->find(peer.number)) {
                session->close();
            }
        });
    }

    bool has_room(PeerNumber number, Lane lane) const {
        const auto session = find(number);
        return session != nullptr && session->has_room(lane);
    }

    void broadcast(Lane lane, const SharedFrame& frame, bool followers_too) {
        for (const auto& session : all_sessions()) {
            const PeerInfo& info = session->info();
            if (info.pinned || (followers_too && !info.is_unlisted_server)) {
                session->send(lane, frame);
            }
        }
    }

    void set_peers(std::vector<PinnedPeer> peers) {
        asio::post(io_, [weak = weak_from_this(), peers = std::move(peers)]() mutable {
            if (const auto self = weak.lock()) {
                self->replace_peers(std::move(peers));
            }
        });
    }

    std::vector<PeerInfo> connected() const {
        std::vector<PeerInfo> result;
        for (const auto& session : all_sessions()) {
            result.push_back(session->info());
            result.back().received = session->received();
            result.back().is_silent = session->is_silent();
        }
        return result;
    }

    PeerCounters counters() const {
        PeerCounters counters;
        counters.bytes_in = traffic_.bytes_in;
        counters.bytes_out = traffic_.bytes_out;
        counters.frames_in = traffic_.frames_in;
        counters.frames_out = traffic_.frames_out;
        counters.frames_dropped = traffic_.frames_dropped;
        counters.handshakes_failed = handshakes_failed_;
        counters.certificates_expired = certificates_expired_;
        return counters;
    }

  private:
    struct Current {  // connection of a key
        std::shared_ptr<PeerSession> session;
        std::chrono::steady_clock::time_point began;
    };

    Status listen() {
        boost::system::error_code error;
        tcp::resolver resolver(io_);
        const auto found =
            resolver.resolve(options_.listen.host, std::to_string(options_.listen.port), error);
        if (error || found.empty()) {
            return fail(Code::kBadConfig, "peer.listen " + options_.listen.text() +
                                              " cannot be resolved: " + error.message());
        }
        const tcp::endpoint endpoint = found.begin()->endpoint();
        acceptor_.open(endpoint.protocol(), error);
        if (!error) {
            acceptor_.set_option(tcp::acceptor::reuse_address(true), error);
            acceptor_.bind(endpoint, error);
        }
        if (!error) {
            acceptor_.listen(tcp::acceptor::max_listen_connections, error);
        }
        if (error) {
            return fail(Code::kAddressInUse, "peer.listen " + options_.listen.text() + ": " +
                                                 error.message() + "; " +
                                                 listen_advice(error, options_.listen.port));
        }
        return {};
    }

    void spawn(asio::awaitable<void> work) {
        asio::co_spawn(io_, std::move(work), [](const std::exception_ptr& failure) {
            if (failure != nullptr) {
                try {
                    std::rethrow_exception(failure);
                } catch (const std::exception& error) {
                    log(LogLevel::kError, "network_coroutine_failed", {{"what", error.what()}});
                }
            }
        });
    }

    asio::awaitable<void> watch_links() {
        while (!opener_->is_stopping()) {
            for (const auto& session : sessions_) {
                session->look_at_link();
            }
            co_await opener_->sleep(kLookAtLinks);
        }
    }

    asio::awaitable<void> accept_loop() {
        while (!opener_->is_stopping()) {
            auto [error, socket] = co_await acceptor_.async_accept(kWait);
            if (error) {
                if (error == asio::error::operation_aborted) {
                    co_return;
                }
                // Out of descriptors, most likely: wait for some to come back.
                log(LogLevel::kWarn, "accept_failed", {{"what", error.message()}});
                co_await opener_->sleep(100ms);
                continue;
            }
            spawn(serve_inbound(std::move(socket)));
        }
    }

    asio::awaitable<void> serve_inbound(tcp::socket socket) {
        if (opener_->is_stopping()) {
            co_return;  // accepted just before: nobody would end its handshake
        }
        tune_socket(socket);
        boost::system::error_code unknown;
        const std::string address = counted_address(socket.remote_endpoint(unknown).address());
        const auto stream = opener_->make_stream(std::move(socket));
        const auto certificate = co_await opener_->answer(stream, address);
        if (!certificate) {
            // Counted, not logged at info: anybody may cause it, as often as he likes.
            handshakes_failed_.fetch_add(1);
            log(LogLevel::kDebug, "handshake_failed", {{"why", to_string(certificate.error())}});
            co_return;
        }
        const PinnedPeer* pin = find_pin(certificate->key);
        if (pin != nullptr) {
            const PinnedPeer known = *pin;  // the list may change while this waits
            co_await serve_pinned(std::move(*stream), *certificate, known, /*is_dialled=*/false);
        } else if (followers() >= options_.followers_max) {
            log(LogLevel::kDebug, "follower_refused", {{"why", "limits.sync_sessions is reached"}});
        } else if (const auto silent = strangers_.find(address);
                   silent != strangers_.end() && silent->second >= kStrangersPerAddressMax) {
            log(LogLevel::kDebug, "follower_refused",
                {{"why", "its address has enough connections that say nothing"}});
        } else {
            co_await serve_stranger(std::move(*stream), *certificate, address);
        }
    }

    // BOUND: one connection that a key dialled between handshake and hello, and one after it (enter()).
    asio::awaitable<void> serve_pinned(TlsStream stream, PeerCertificate certificate,
                                       PinnedPeer pin, bool is_dialled) {
        if (penalties_.remaining(pin.key, std::chrono::steady_clock::now()) > 0s) {
            log(LogLevel::kDebug, "peer_kept_out", {{"peer", pin.name}});
            co_return;
        }
        if (certificate.expired) {
            certificates_expired_.fetch_add(1);
            log(LogLevel::kWarn, "peer_certificate_expired",
                {{"peer", pin.name}, {"action", "the pin decides; replace the certificate"}});
        }
        PeerInfo info{PeerNumber{next_number_++}, pin.name, pin.key, true, pin.validator};
        info.is_dialled = is_dialled;
        auto session = std::make_shared<PeerSession>(std::move(stream), info, traffic_);
        if (!is_dialled) {
            if (const auto earlier = std::exchange(greeting_[pin.key], session)) {
                earlier->close();
            }
        }
        std::function<void()> on_hello = [this, session] { greeted(session); };
        co_await serve(session, on_hello);
        greeted(session);
    }

    void greeted(const std::shared_ptr<PeerSession>& session) {
        const auto found = greeting_.find(session->info().key);
        if (found != greeting_.end() && found->second == session) {
            greeting_.erase(found);
        }
    }

    asio::awaitable<void> serve_stranger(TlsStream stream, PeerCertificate certificate,
                                         std::string address) {
        const PeerInfo info{PeerNumber{next_number_++}, "", certificate.key};
        auto session = std::make_shared<PeerSession>(std::move(stream), info, traffic_);
        ++strangers_[address];
        const auto is_silent = std::make_shared<bool>(true);
        std::function<void()> on_hello = [this, address, is_silent] {
            if (std::exchange(*is_silent, false) && --strangers_[address] == 0) {
                strangers_.erase(address);
            }
        };
        co_await serve(session, on_hello);
        on_hello();
    }

    asio::awaitable<void> serve(std::shared_ptr<PeerSession> session,
                                std::function<void()> on_hello) {
        // Named, not passed as temporaries: gcc 12 destroys temporaries of a co_await twice.
        std::function<void(const PeerInfo&)> on_ready = [this, session,
                                                         on_hello](const PeerInfo& peer) {
            on_hello();
            enter(session, peer);
        };
        PeerSession::OnFrame on_frame = [this](const PeerInfo& peer, Bytes body) {
            return events_.on_frame(peer, std::move(body));
        };
        sessions_.insert(session);
        const Status ended = co_await session->run(hello_, options_.chain, on_ready, on_frame);
        sessions_.erase(session);
        leave(session, ended);
    }

    // Whether a connection that has just said hello takes the place of `held`. A peer that restarted comes back before its
    // old connection is dead, so the newer one counts; but of two that both sides dialled at once, both keep the one that
    // the lower name dialled: else each side would close the other's.
    [[nodiscard]] bool replaces(const PeerInfo& peer, const Current& held) const {
        const bool meet = peer.is_dialled != held.session->info().is_dialled &&
                          std::chrono::steady_clock::now() < held.began + kMeeting;
        return !meet || peer.is_dialled == (options_.name < peer.name);
    }

    void enter(const std::shared_ptr<PeerSession>& session, const PeerInfo& peer) {
        std::shared_ptr<PeerSession> other;
        {
            const std::lock_guard lock(mutex_);
            auto& slot = by_key_[peer.key];
            other = slot.session;
            if (other == nullptr || replaces(peer, slot)) {
                slot = {session, std::chrono::steady_clock::now()};
                by_number_[peer.number] = session;
            } else {
                other = session;
            }
        }
        if (other != nullptr) {
            other->close();
        }
        if (other == session) {
            return;
        }
        log(LogLevel::kInfo, "peer_connected",
            {{"peer", peer.name}, {"class", peer.pinned ? "pinned" : "follower"}});
        events_.on_connected(peer);
    }

    void leave(const std::shared_ptr<PeerSession>& session, const Status& ended) {
        const PeerInfo& peer = session->info();
        bool entered = false;
        {
            const std::lock_guard lock(mutex_);
            entered = by_number_.erase(peer.number) > 0;
            const auto found = by_key_.find(peer.key);
            if (found != by_key_.end() && found->second.session == session) {
                by_key_.erase(found);
            }
        }
        if (!ended && (ended.error().code == Code::kPeerProtocol ||
                       ended.error().code == Code::kFrameTooLarge)) {
            punish(peer);
        }
        const std::string why = ended ? "closed" : to_string(ended.error());
        log(!ended && ended.error().code == Code::kWrongChain ? LogLevel::kError : LogLevel::kInfo,
            "peer_disconnected", {{"peer", peer.name}, {"why", why}});
        if (entered) {
            events_.on_disconnected(peer);
        }
    }

    void punish(const PeerInfo& peer) {
        if (!peer.pinned || find_pin(peer.key) == nullptr) {
            return;
        }
        const auto away = penalties_.punish(peer.key, std::chrono::steady_clock::now());
        log(LogLevel::kWarn, "peer_punished",
            {{"peer", peer.name},
             {"away_ms",
              static_cast<std::uint64_t>(
                  std::chrono::duration_cast<std::chrono::milliseconds>(away).count())}});
    }

    void start_dialling(const PinnedPeer& peer) {
        if (!peer.address.host.empty() && dialled_.insert(peer.name).second) {
            spawn(dial_loop(peer.name));
        }
    }

    // One for a node, until it is not to be dialled any more: it dials what the list says by then.
    asio::awaitable<void> dial_loop(std::string name) {
        const bool is_first = options_.follower || options_.name < name;
        auto backoff = kBackoffFirst;
        auto alone_since = std::chrono::steady_clock::now();
        bool is_other_turn = false;
        bool is_starting = true;
        if (!is_first) {
            co_await opener_->sleep(kDialHeadStart);
        }
        for (const PinnedPeer* pin = find_pin(name);
             !opener_->is_stopping() && pin != nullptr && !pin->address.host.empty();
             pin = find_pin(name)) {
            PinnedPeer peer = *pin;  // the list may change while this waits
            const auto began = std::chrono::steady_clock::now();
            const bool is_here = is_connected(name);
            alone_since = is_here ? began : alone_since;
            const bool may_dial = std::exchange(is_starting, false) || is_first;
            if (is_here || (!may_dial && began < alone_since + kTurnOfTheOther)) {
                co_await opener_->sleep(kLookAgain);
                continue;
            }
            const auto away = penalties_.remaining(peer.key, began);
            if (away > 0s) {
                co_await opener_->sleep(std::chrono::ceil<std::chrono::milliseconds>(away));
                continue;
            }
            if (is_other_turn && !peer.other_address.host.empty()) {
                peer.address = peer.other_address;
            }
            is_other_turn = !is_other_turn;
            try {
                co_await dial(peer);
            } catch (const std::exception& error) {
                log(LogLevel::kError, "dial_failed", {{"peer", peer.name}, {"what", error.what()}});
            }
            if (std::chrono::steady_clock::now() - began > 10s) {
                backoff = kBackoffFirst;  // it was a working connection
            }
            const auto jitter = std::chrono::milliseconds(
                random_number() % static_cast<std::uint64_t>(backoff.count()));
            co_await opener_->sleep(backoff / 2 + jitter);
            backoff = std::min(backoff * 2, kBackoffLast);
        }
        dialled_.erase(name);
    }

    asio::awaitable<void> dial(PinnedPeer peer) {
        const auto resolved = co_await opener_->resolve(peer.address);
        if (opener_->is_stopping()) {
            co_return;
        }
        if (!resolved) {
            log(LogLevel::kWarn, "peer_unresolved",
                {{"peer", peer.name}, {"why", to_string(resolved.error())}});
            co_return;
        }
        const auto stream = co_await opener_->connect(peer.name, *resolved);
        if (stream == nullptr) {
            co_return;
        }
        const auto certificate = co_await opener_->greet(stream);
        if (!certificate) {
            handshakes_failed_.fetch_add(1);
            log(LogLevel::kWarn, "peer_refused",
                {{"peer", peer.name}, {"why", to_string(certificate.error())}});
            co_return;
        }
        // The list may have changed since this was dialled.
        const PinnedPeer* pin = find_pin(certificate->key);
        if (pin != nullptr && pin->name == peer.name) {
            const PinnedPeer known = *pin;
            co_await serve_pinned(std::move(*stream), *certificate, known, /*is_dialled=*/true);
        } else if (pin == nullptr) {
            log(LogLevel::kWarn, "peer_key_unknown",
                {{"peer", peer.name},
                 {"key", certificate->key.hex()},
                 {"action",
                  "only proven blocks are taken from it until the ledger here lists it"}});
            co_await serve_unlisted_server(std::move(*stream), *certificate, peer);
        } else {
            log(LogLevel::kWarn, "peer_refused",
                {{"peer", peer.name}, {"why", "its TLS key is that of " + pin->name}});
        }
    }

    asio::awaitable<void> end_later(std::weak_ptr<PeerSession> weak) {
        co_await opener_->sleep(kUnlistedLimit);
        if (const auto session = weak.lock()) {
            session->close();
        }
    }

    asio::awaitable<void> serve_unlisted_server(TlsStream stream, PeerCertificate certificate,
                                                PinnedPeer peer) {
        PeerInfo info{PeerNumber{next_number_++}, std::move(peer.name), certificate.key};
        info.is_unlisted_server = true;
        info.is_dialled = true;
        auto session = std::make_shared<PeerSession>(std::move(stream), info, traffic_);
        if (!peer.other_address.host.empty()) {
            spawn(end_later(
                session));  // a stranger at an old address must not keep us from the new one
        }
        std::function<void()> on_hello = [] {};
        co_await serve(session, on_hello);
    }

    void replace_peers(std::vector<PinnedPeer> peers) {
        options_.peers = std::move(peers);
        for (const auto& session : sessions_) {
            const PeerInfo& info = session->info();
            const PinnedPeer* pin = find_pin(info.key);
            if (info.pinned && pin == nullptr) {
                penalties_.forget(info.key);
            }
            // What a connection may say was settled when it began: whose class is another one now connects anew.
            if (info.pinned != (pin != nullptr) ||
                (pin != nullptr && info.validator != pin->validator)) {
                session->close();
            }
        }
        for (const PinnedPeer& peer : options_.peers) {
            start_dialling(peer);
        }
    }

    const PinnedPeer* find_pin(const std::string& name) const {
        for (const PinnedPeer& peer : options_.peers) {
            if (peer.name == name) {
                return &peer;
            }
        }
        return nullptr;
    }

    const PinnedPeer* find_pin(const SpkiHash& key) const {
        for (const PinnedPeer& peer : options_.peers) {
            if (peer.key == key) {
                return &peer;
            }
        }
        return nullptr;
    }

    std::shared_ptr<PeerSession> find(PeerNumber number) const {
        const std::lock_guard lock(mutex_);
        const auto found = by_number_.find(number);
        return found == by_number_.end() ? nullptr : found->second;
    }

    // Whether that node is heard, whoever dialled.
    bool is_connected(const std::string& name) const {
        const std::lock_guard lock(mutex_);
        return std::any_of(by_number_.begin(), by_number_.end(), [&](const auto& one) {
            const PeerInfo& info = one.second->info();
            return (info.pinned || info.is_unlisted_server) && info.name == name;
        });
    }

    std::vector<std::shared_ptr<PeerSession>> all_sessions() const {
        const std::lock_guard lock(mutex_);
        std::vector<std::shared_ptr<PeerSession>> sessions;
        sessions.reserve(by_number_.size());
        for (const auto& [number, session] : by_number_) {
            sessions.push_back(session);
        }
        return sessions;
    }

    // BOUND: those that have not said hello yet count as well.
    std::size_t followers() const {
        return static_cast<std::size_t>(
            std::count_if(sessions_.begin(), sessions_.end(),
                          [](const auto& session) { return !session->info().pinned; }));
    }

    PeerNetworkOptions options_;
    PeerEvents& events_;
    std::shared_ptr<StreamOpener> opener_;
    asio::io_context& io_;
    tcp::acceptor acceptor_;
    SharedFrame hello_;
    PeerTraffic traffic_;
    std::atomic<std::uint64_t> handshakes_failed_{0};
    std::atomic<std::uint64_t> certificates_expired_{0};
    std::set<std::shared_ptr<PeerSession>> sessions_;            // hellos not yet exchanged too
    std::map<SpkiHash, std::shared_ptr<PeerSession>> greeting_;  // pinned, dialled us, before hello
    std::map<std::string, std::size_t>
        strangers_;                  // not pinned, before their hello; counted_address()
    std::set<std::string> dialled_;  // nodes whose dial_loop() runs
    PenaltyBox penalties_;
    std::uint32_t next_number_ = 1;
    std::thread thread_;

    mutable std::mutex mutex_;  // guards the two maps
    std::map<PeerNumber, std::shared_ptr<PeerSession>> by_number_;
    std::map<SpkiHash, Current> by_key_;
};

Result<std::unique_ptr<PeerNetwork>> PeerNetwork::make(PeerNetworkOptions options,
                                                       PeerEvents& events) {
    SANQUAN_TRY_ASSIGN(auto tls, make_peer_tls_context(options.certificate_pem, options.key));
    auto core = std::make_shared<Core>(std::move(options), std::move(tls), events);
    SANQUAN_TRY(core->open());
    return std::unique_ptr<PeerNetwork>(new PeerNetwork(std::move(core)));
}

PeerNetwork::PeerNetwork(std::shared_ptr<Core> core) : core_(std::move(core)) {}
PeerNetwork::~PeerNetwork() { core_->stop(); }
void PeerNetwork::start() { core_->start(); }
void PeerNetwork::stop() { core_->stop(); }
bool PeerNetwork::send(PeerNumber peer, Lane lane, const SharedFrame& frame) {
    return core_->send(peer, lane, frame);
}
bool PeerNetwork::send(const std::string& node, Lane lane, const SharedFrame& frame) {
    return core_->send(node, lane, frame);
}
bool PeerNetwork::has_room(PeerNumber peer, Lane lane) const { return core_->has_room(peer, lane); }
void PeerNetwork::cut(const PeerInfo& peer) { core_->cut(peer); }
void PeerNetwork::broadcast(Lane lane, const SharedFrame& frame, bool followers_too) {
    core_->broadcast(lane, frame, followers_too);
}
void PeerNetwork::set_peers(std::vector<PinnedPeer> peers) { core_->set_peers(std::move(peers)); }
std::vector<PeerInfo> PeerNetwork::connected() const { return core_->connected(); }
PeerCounters PeerNetwork::counters() const { return core_->counters(); }

}  // namespace sanquan::node
