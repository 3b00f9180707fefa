// The load generator of call_bench.py: metered calls over kept TLS connections to a port on loopback.
//
// It sends the same requests to `sanquan serve` and to nginx, and signs totals as a busy buyer does. Each connection has
// one call under way, and one thread reads their answers in turn.
#include <openssl/ssl.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

#include "client/lib/call_protocol.h"
#include "ledger/crypto/random.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/meter_messages.h"
#include "tests/bench/clocks.h"
#include "tests/bench/options.h"

namespace sanquan::bench {
namespace {

struct LoadOptions {
    std::uint32_t port = 0;
    std::string chain;
    std::string meter;
    std::string seed;
    std::string pass;
    std::uint64_t received = 0;
    std::uint64_t window = 1;
    std::uint32_t connections = 1;
    std::uint32_t milliseconds = 1'000;
};

class Caller {
  public:
    Caller(SSL_CTX* tls, std::uint32_t port) : link_(BIO_new_ssl_connect(tls), &BIO_free_all) {
        std::string place = "127.0.0.1:" + std::to_string(port);
        BIO_ctrl(link_.get(), BIO_C_SET_CONNECT, 0, place.data());
        BIO_ctrl(link_.get(), BIO_C_SET_CONNECT_MODE, BIO_SOCK_NODELAY, nullptr);
        if (BIO_ctrl(link_.get(), BIO_C_DO_STATE_MACHINE, 0, nullptr) != 1) {
            throw std::runtime_error("cannot connect to " + place);
        }
    }

    void send(const std::string& request) {
        sent_ = Clock::now();
        if (BIO_write(link_.get(), request.data(), static_cast<int>(request.size())) <= 0) {
            throw std::runtime_error("cannot send");
        }
    }

    // Returns how long the call took. The service's answer is a JSON object without any inside it.
    Clock::duration receive() {
        answer_.clear();
        while (!answer_.ends_with('}')) {
            const int count = BIO_read(link_.get(), piece_.data(), static_cast<int>(piece_.size()));
            if (count <= 0) {
                throw std::runtime_error("the connection ended: " + answer_);
            }
            answer_.append(piece_.data(), static_cast<std::size_t>(count));
        }
        if (!answer_.starts_with("HTTP/1.1 200")) {
            throw std::runtime_error(answer_);
        }
        return Clock::now() - sent_;
    }

  private:
    std::unique_ptr<BIO, decltype(&BIO_free_all)> link_;
    std::array<char, 4'096> piece_{};
    std::string answer_;
    Clock::time_point sent_;
};

void run_load(const LoadOptions& options) {
    const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> tls(SSL_CTX_new(TLS_client_method()),
                                                                &SSL_CTX_free);
    const auto key = SigningKey::from_seed(from_hex(options.seed).value()).value();
    const auto chain = ChainId::from_bytes(from_hex(options.chain).value()).value();
    const std::string run = to_hex(random_bytes(8));
    std::vector<Clock::duration> times;
    std::uint64_t total = 0;
    std::uint64_t sent = 0;
    std::string head;
    const auto next_request = [&] {
        const std::uint64_t received = options.received + times.size();
        if (total <= received + (options.window / 2)) {
            total = received + options.window;
            head =
                "GET /v1/calls/" + options.meter +
                "/rain?city=kunming HTTP/1.1\r\nHost: seller\r\nAuthorization: " +
                client::call_authorization(from_hex(options.pass).value(), total,
                                           key.sign(total_message(chain, options.meter, total))) +
                "\r\nX-Sanquan-Call: " + run;
        }
        return head + std::to_string(++sent) + "\r\n\r\n";
    };
    std::vector<Caller> callers;
    callers.reserve(options.connections);
    while (callers.size() < options.connections) {
        callers.emplace_back(tls.get(), options.port);
    }
    const auto began = Clock::now();
    for (Caller& caller : callers) {
        caller.send(next_request());
    }
    const auto end = began + std::chrono::milliseconds(options.milliseconds);
    while (times.size() < sent) {
        Caller& caller = callers[times.size() % callers.size()];
        times.push_back(caller.receive());
        if (Clock::now() < end) {
            caller.send(next_request());
        }
    }
    const std::chrono::duration<double> seconds = Clock::now() - began;
    std::ranges::sort(times);
    const std::chrono::duration<double, std::milli> median = times[times.size() / 2];
    std::printf("{\"calls\": %zu, \"per_second\": %.0f, \"median_ms\": %.4f}\n", times.size(),
                static_cast<double>(times.size()) / seconds.count(), median.count());
}

}  // namespace
}  // namespace sanquan::bench

int measure_call_load(int argc, char** argv) {
    sanquan::bench::LoadOptions options;
    sanquan::bench::parse_options(
        argc, argv, "Sends metered calls to a port on loopback; call_bench.py runs it",
        {{"--port", &options.port, "of the TLS server", true},
         {"--chain", &options.chain, "the chain's id", true},
         {"--meter", &options.meter, "the meter's id", true},
         {"--seed", &options.seed, "of the meter key", true},
         {"--pass", &options.pass, "the meter's pass", true},
         {"--received", &options.received, "answers of earlier runs"},
         {"--window", &options.window, "at least twice the connections"},
         {"--connections", &options.connections, "calls at once"},
         {"--milliseconds", &options.milliseconds, "how long to call"}});
    try {
        sanquan::bench::run_load(options);
    } catch (const std::exception& error) {
        std::fprintf(stderr, "%s\n", error.what());
        return 1;
    }
    return 0;
}
