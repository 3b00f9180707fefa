// Goal: API files are read as editors and earlier releases write them, and a paid answer stays until it has arrived.
// Method: small files in a temporary folder.
#include "client/seller/apis/served_apis.h"
#include "client/support/write_file.h"
#include "ledger/crypto/digest.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::seller {
namespace {

TEST_CASE("An API file that is silent on cut answers allows them, with a warning", "[relay]") {
    const TemporaryFolder folder;
    ApiText text;
    text.url = "http://127.0.0.1:1";
    text.unsold_paths = {"/a", "/b/{c}"};
    const bool is_silent = GENERATE(false, true);
    if (is_silent) {
        text.allow_cut_answers.reset();
    }
    REQUIRE(save_api_text(folder.path, "A1", text));
    CHECK(load_api_text(folder.path, "A1").value() == text);
    CHECK(open_api(folder.path, text).value().allows_cut_answers == is_silent);
    CHECK(find_api_warnings(folder.path).contains("A1") == is_silent);

    REQUIRE(replace_file(folder.path / "apis/A1.toml", "timeout\u00A0= '1s'\n"));
    CHECK_THAT(load_api_text(folder.path, "A1").error().context, Catch::Contains("no-break"));
}

TEST_CASE("A header file may come from Notepad", "[relay]") {
    const TemporaryFolder folder;
    ApiText text;
    text.url = "http://a";
    text.header_file = folder.path / "secret";
    const auto lines = [&](const std::string& content) {
        REQUIRE(replace_file(text.header_file, content));
        std::filesystem::permissions(text.header_file, std::filesystem::perms::owner_read);
        const auto api = open_api(folder.path, text);
        return api ? api->header_lines : api.error().context;
    };
    CHECK(lines("\uFEFFToken: t \r\n \r\nB:\tc") == "Host: a\r\nToken: t\r\nB:\tc\r\n");
    CHECK_THAT(lines("Token:\u00A0t\n"), Catch::Contains("no-break"));
}

TEST_CASE("Newer answers do not displace one that may not have arrived", "[relay]") {
    const TemporaryFolder folder;
    const auto id = [](std::uint64_t number) {
        return hash(HashAlgorithm::kSha256, {std::to_string(number)});
    };
    const HeaderList headers{{"ETag", "\"1\""}, {"Link", "</a>"}};
    auto log = CallLog::open(folder.path, 2).value();
    TimeMs now{1'800'000'000'000};
    std::uint64_t number = 0;
    const auto answer = [&](std::uint64_t connection, int times) {
        for (; times > 0; --times) {
            ++number;
            REQUIRE(
                log.append({id(number), {}, "MT-1", {200, "", "a", headers}}, {number, 99}, now));
            log.note_sending(connection, id(number), now);
        }
    };
    answer(1, 1);
    answer(2, 20);
    const auto reopened = CallLog::open(folder.path, 2).value();
    CHECK(reopened.find(id(1)).value().value().answer.headers == headers);
    CHECK_FALSE(reopened.find(id(2)).value());
    CHECK(reopened.count("MT-1").answered == 21);
    now.value += CallLog::kKeptMs;
    answer(2, 10);
    CHECK_FALSE(log.find(id(1)).value());
}

}  // namespace
}  // namespace sanquan::seller
