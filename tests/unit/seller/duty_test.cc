// Goal: one copy of a service serves at a time, another copy's claims are noticed, and each listener is where it belongs.
// Method: scripted answers of the published address and of the ledger, under a clock that only pauses move.
#include "client/seller/duty.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/seller/apis/claim_witness.h"
#include "client/seller/service_places.h"
#include "tests/support/catch.h"

namespace sanquan::seller {
namespace {

using namespace std::chrono_literals;

// The copy under test is called "b", and is stopped after two minutes.
struct WatchedAddress final : TimeSource {
    std::chrono::steady_clock::duration passed{};
    std::function<Sighting()> answer = [] { return Sighting(); };
    bool drops_packets = false;
    int looks = 0;
    int blind = 0;
    Duty duty{[this](std::chrono::milliseconds timeout) {
                  ++looks;
                  passed += drops_packets ? timeout : 0ms;
                  return answer();
              },
              *this, [this] { return passed > 2min; }};

    [[nodiscard]] SteadyTime steady() const override { return SteadyTime(passed); }
    [[nodiscard]] TimeMs wall() const override { return {}; }
    void let_pass(std::chrono::steady_clock::duration pause) override { passed += pause; }
    bool gives_way() {
        return duty.watch("b", [this] { ++blind; });
    }
};

TEST_CASE("a start waits for nobody, but finds a copy behind a balancer") {
    WatchedAddress address;
    CHECK_FALSE(address.duty.is_taken());
    CHECK(address.passed == 0s);
    address.drops_packets = true;
    CHECK_FALSE(address.duty.is_taken());
    CHECK(address.passed == 1s);

    WatchedAddress balancer;
    balancer.answer = [&] { return balancer.looks == 2 ? Sighting("a") : Sighting(); };
    CHECK(balancer.duty.is_taken());
}

TEST_CASE("a spare sits out a restart, and takes over after a longer silence") {
    WatchedAddress address;
    address.answer = [&] {
        const auto now = address.passed;
        return now < 10s || (now > 13s && now < 30s) ? Sighting("a") : Sighting();
    };
    address.duty.stand_by();
    CHECK(address.passed > 34s);
    CHECK(address.passed < 38s);
}

TEST_CASE("of two copies that serve, one gives way") {
    CHECK(make_copy_name({0xff}) < make_copy_name({0x100}));
    WatchedAddress address;
    SECTION("at once to an older one, and to an earlier release") {
        const std::string older = GENERATE("a", "");
        address.answer = [&] { return Sighting(address.looks == 1 ? "b" : older); };
        CHECK(address.gives_way());
        CHECK(address.looks == 2);
    }
    SECTION("not to a younger one that leaves") {
        address.answer = [&] { return Sighting(address.passed < 2s ? "c" : "b"); };
        CHECK_FALSE(address.gives_way());
        CHECK(address.blind == 0);
    }
    SECTION("to a younger one that keeps the address") {
        address.answer = [] { return Sighting("c"); };
        CHECK(address.gives_way());
        CHECK(address.passed < 4s);
    }
    SECTION("a copy that sees nobody goes on, and says so once") {
        CHECK_FALSE(address.gives_way());
        CHECK(address.blind == 1);
    }
}

struct WitnessedMeter final : MeterLedger {
    MeterTerms terms;
    Code outcome = Code::kOk;  // the ledger has the claimed count afterwards, whatever this is

    Result<MeterPermit> ask(const std::string& /*meter*/) override {
        MeterPermit permit;
        permit.terms = terms;
        return permit;
    }
    Result<MeterPage> list(const std::string& /*cursor*/) override {
        return MeterPage{{terms}, {}};
    }
    Result<MeterTerms> claim(const MeterTerms& /*meter*/, const MeterCount& count,
                             bool /*closes*/) override {
        terms.claimed = std::max(terms.claimed, count.answered);
        return outcome == Code::kOk ? Result<MeterTerms>(terms) : fail(outcome);
    }
};

TEST_CASE("only the claims of another process are reported") {
    auto made = std::make_unique<WitnessedMeter>();
    WitnessedMeter& meter = *made;
    meter.terms.id = "M-1";
    meter.terms.claimed = 10;
    std::vector<ForeignClaim> found;
    const auto witness =
        make_claim_witness(std::move(made), [&](const ForeignClaim& one) { found.push_back(one); });
    const auto claim = [&](std::uint64_t calls, Code outcome) {
        meter.outcome = outcome;
        CHECK(witness->claim(meter.terms, {calls}, false).has_value() == (outcome == Code::kOk));
        CHECK(witness->list(""));
    };
    claim(12, Code::kOk);
    claim(15, Code::kLedgerUnavailable);
    CHECK(found.empty());

    // Both copies counted to 20, and the other one was a little or much faster.
    claim(20, Code::kMeterClaimed);
    meter.terms.claimed = 23;
    claim(23, Code::kOk);
    REQUIRE(found.size() == 2);
    CHECK((found[0].calls == 5 && found[1].calls == 3 && !found[1].is_lasting));
    meter.terms.claimed = 24;
    CHECK(witness->ask("M-1"));
    CHECK(found.back().is_lasting);
}

TEST_CASE("a published name is served on both address families") {
    const auto host_for = [](const std::string& host) {
        return ServicePlaces{{host, 443}}.listening().host;
    };
    CHECK(host_for("data.example.org").empty());
    CHECK(host_for("2001:db8::1").empty());
    CHECK(host_for("192.0.2.1") == "0.0.0.0");
    CHECK(host_for("127.0.0.1") == "127.0.0.1");
    CHECK(ServicePlaces{{"127.0.0.1", 443}}.holds_watched());
    CHECK_FALSE(ServicePlaces{{"192.0.2.1", 443}}.holds_watched());
}

TEST_CASE("the buyers' port has metrics only for a local scrape, until they get a listener") {
    ServicePlaces places{{"data.example.org", 443}};
    const auto shows = [&](const std::string& peer, const std::string& host) {
        return places.shows_metrics_to({peer, "GET", "/metrics", {{"Host", host}}});
    };
    CHECK(shows("127.0.0.1", "data.example.org"));
    CHECK_FALSE(shows("192.0.2.1", "127.0.0.1"));
    places.listen = {"127.0.0.1", 8443};
    CHECK(shows("127.0.0.1", "127.0.0.1:8443"));
    CHECK_FALSE(shows("127.0.0.1", "data.example.org"));
    places.metrics = {"127.0.0.1", 9443};
    CHECK_FALSE(shows("127.0.0.1", "127.0.0.1:8443"));
}

}  // namespace
}  // namespace sanquan::seller
