// Goal: the portal refuses what strangers may not ask, logs it through its hook, and cannot be made to mail strangers at will.
// Method: a portal without nodes serves this test on loopback, with a silent session. Subscribers ask at chosen times.
#include "client/portal/portal.h"

#include <future>

#include "client/portal/mail_subscribers.h"
#include "client/support/http/curl.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::portal {
namespace {

TEST_CASE("a portal serves its page, and logs each refusal without the query", "[portal]") {
    const TemporaryFolder folder;
    PortalSettings settings;
    settings.url = "http://127.0.0.1";
    settings.state = folder.path;
    std::string log;
    PortalHooks hooks;
    hooks.on_log = [&](const std::string& line) { log += line; };
    Session session;
    Portal portal(session, hooks, {}, settings, {});
    REQUIRE(portal.open({{"/", {"text/html", "", "page"}}}, folder.path));

    std::promise<std::uint16_t> listening;
    const auto tell_port = [&](std::uint16_t port) {
        listening.set_value(port);
        return Status();
    };
    std::jthread server([&](const std::stop_token& stop) {
        return serve_public({{"127.0.0.1", 0}},
                            {tell_port, [&](LocalConnection& browser) { portal.serve(browser); },
                             [&] { return stop.stop_requested(); }});
    });
    const std::string site = settings.url + ':' + std::to_string(listening.get_future().get());
    const auto status_of = [&](const char* target, const char* header = "Accept:") {
        return Curl().perform({.url = site + target, .headers = {header}}).value();
    };
    CHECK(status_of("/") == 200);
    CHECK(status_of("/", "Host: other.invalid") == 403);
    CHECK(status_of("/", "Origin: https://other.invalid") == 403);
    CHECK(status_of("/portal/applications?token=secret") == 401);
    CHECK(status_of("/sellers/X-A/metrics") == 400);
    CHECK(status_of("/delivery/X-A/start") == 404);
    CHECK(status_of("/bank/waiting") == 404);
    CHECK_THAT(portal.metrics(), !Catch::Contains("disk_free_bytes 0"));
    std::filesystem::remove_all(folder.path);
    CHECK(status_of("/readyz") == 503);

    server = {};
    CHECK_THAT(log, Catch::Contains("is full or read-only"));
    CHECK_THAT(log, Catch::Contains("AUTHENTICATION_REQUIRED") && !Catch::Contains("secret"));
    CHECK_THAT(portal.metrics(), Catch::Contains("status=\"403\"} 2"));
}

TEST_CASE("confirmations are limited across restarts, and expire", "[portal]") {
    const auto file = std::filesystem::temp_directory_path() / to_hex(random_bytes(8));
    MailSubscribers first(file);
    for (const char* address : {"li@x.invalid", "L.i@X.invalid", "li+2@x.invalid"}) {
        REQUIRE(first.end(first.ask({"k", "X-A", address}, {}).value(), {}));
    }
    MailSubscribers book(file);
    REQUIRE(book.load());
    CHECK_FALSE(book.ask({"other", "X-B", "li@x.invalid"}, {}));
    std::vector<std::string> tokens;
    for (int number = 0; number < 30; ++number) {
        if (const auto token = book.ask({"k", "X-A", std::to_string(number) + "@x.invalid"}, {})) {
            tokens.push_back(*token);
        }
    }
    REQUIRE(tokens.size() == 17);
    CHECK_FALSE(book.confirm(tokens.front(), {}));
    CHECK_FALSE(book.confirm("", {}));
    CHECK(book.confirmed().empty());
    CHECK(book.confirm(tokens.back(), {}));

    const TimeMs tomorrow{86'400'000};
    CHECK_FALSE(book.confirm(book.ask({"slow", "X-B", "b@x.invalid"}, {}).value(), tomorrow));
    CHECK(book.ask({"other", "X-A", "li@x.invalid"}, tomorrow));
    CHECK_FALSE(book.find("slow"));
    CHECK(book.confirmed().size() == 1);
    std::filesystem::remove(file);
}

}  // namespace
}  // namespace sanquan::portal
