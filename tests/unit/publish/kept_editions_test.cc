// Goal: the service finds and keeps what was sold, and calls an offer undeliverable only when that lasts.
// Method: real files in a folder, and chosen times.
#include "client/seller/storage/kept_editions.h"

#include <chrono>
#include <fstream>
#include <string>
#include <thread>
#include <vector>

#include "client/seller/health/offer_health.h"
#include "client/seller/storage/edition_keeper.h"
#include "client/seller/storage/file_locator.h"
#include "client/support/read_file.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/publish/deaf_listener.h"

namespace sanquan::seller {
namespace {

using std::chrono::seconds;

struct LocatorFixture {
    TemporaryFolder home;
    DeafListener listener;
    ServiceLog log{listener};
    FileLocator locator{home.path, HashAlgorithm::kSha256, log};

    std::filesystem::path write(const std::string& name, const std::string& content) const {
        std::ofstream(home.path / name) << content;
        return home.path / name;
    }

    static std::string fingerprint(const std::string& content, const Bytes& salt = {}) {
        return hash(HashAlgorithm::kSha256, {salt, content}).hex();
    }

    Code find(const std::string& wanted) {
        const auto file = locator.open("A-1", wanted);
        return file ? Code::kOk : file.error().code;
    }
};

TEST_CASE_METHOD(LocatorFixture, "a sold file outlasts its original, with its salt", "[serve]") {
    const Bytes salt(kDigestBytes, 's');
    const std::string sold = fingerprint("sold", salt);
    REQUIRE(add_served_files(home.path,
                             {{.asset = "A-1", .path = write("a.csv", "sold"), .salt = salt}}));
    EditionKeeper(home.path, HashAlgorithm::kSha256, locator, log)
        .keep("A-1", sold, locator.open("A-1", sold).value());
    write("a.csv", "overwritten");
    CHECK(locator.open("A-1", sold).value().salt == salt);
    CHECK(read_whole_file(find_kept_edition(home.path, "A-1", sold).value().path, 99) == "sold");

    write("editions/A-1/" + sold, "damaged");
    CHECK(find(sold) == Code::kFileChanged);
    REQUIRE(remove_kept_edition(home.path, "A-1", sold));
    CHECK(std::filesystem::is_empty(home.path / "editions/A-1"));
}

TEST_CASE_METHOD(LocatorFixture, "a copy that fails leaves nothing behind", "[serve]") {
    const auto refusal = [this](const FileToKeep& wanted, bool goes_on) {
        return keep_edition(home.path, HashAlgorithm::kSha256, wanted,
                            [=](std::uint64_t) { return goes_on; })
            .error()
            .code;
    };
    const auto file = write("a.csv", "new");
    CHECK(refusal({"A-1", file, {}, fingerprint("old")}, true) == Code::kFileChanged);
    CHECK(refusal({"A-1", file}, false) == Code::kFileNotReady);
    CHECK(refusal({"..", file}, true) == Code::kBadRequest);
    CHECK(load_kept_assets(home.path).empty());
    CHECK(std::filesystem::is_empty(home.path / "editions/.unfinished"));
    CHECK_FALSE(find_kept_edition(home.path, "A-1", "../../a.csv"));
}

TEST_CASE_METHOD(LocatorFixture, "an old edition is found among many listed files", "[serve]") {
    std::vector<ServedFile> files;
    files.reserve(30);
    for (int day = 0; day < 30; ++day) {
        files.push_back({.asset = "A-1", .path = write(std::to_string(day), std::to_string(day))});
    }
    REQUIRE(add_served_files(home.path, files));
    CHECK(find(fingerprint("29")) == Code::kOk);
    const auto deadline = std::chrono::steady_clock::now() + seconds(60);
    while (locator.places_of("A-1").is_being_hashed &&
           std::chrono::steady_clock::now() < deadline) {
        std::this_thread::yield();
    }
    CHECK(find(fingerprint("0")) == Code::kOk);
    CHECK(find(fingerprint("30")) == Code::kFileChanged);
}

TEST_CASE("a fault counts once it lasts, and a relapse must stay mended for longer", "[serve]") {
    OfferHealth health;
    SteadyTime now;
    const auto turns_after = [&](Code found, seconds pause) {
        return health.observe(found, now += pause);
    };
    CHECK_FALSE(turns_after(Code::kFileNotReady, seconds(99)));
    CHECK_FALSE(health.is_failing().has_value());
    CHECK(turns_after(Code::kOk, seconds(1)));

    CHECK_FALSE(turns_after(Code::kFileChanged, seconds(1)));
    CHECK_FALSE(turns_after(Code::kOk, seconds(9)));
    CHECK_FALSE(turns_after(Code::kStoreUnavailable, seconds(1)));
    CHECK_FALSE(turns_after(Code::kStoreUnavailable, seconds(60)));
    CHECK(turns_after(Code::kStoreUnavailable, OfferHealth::kStoreGrace));
    CHECK(health.is_failing() == true);
    CHECK(turns_after(Code::kOk, seconds(1)));

    CHECK_FALSE(turns_after(Code::kFileNotServed, seconds(1)));
    CHECK(turns_after(Code::kFileNotServed, OfferHealth::kFaultGrace));
    CHECK_FALSE(turns_after(Code::kOk, seconds(1)));
    CHECK(health.is_in_doubt());
    CHECK(turns_after(Code::kOk, OfferHealth::kFirstProbation));
    CHECK(health.is_failing() == false);
}

}  // namespace
}  // namespace sanquan::seller
