// Goal: a folder is one reproducible file, and many files stop at a quota. Method: real folders, and a ledger in memory.
#include <algorithm>
#include <chrono>
#include <filesystem>

#include "client/seller/storage/served_files.h"
#include "client/support/read_file.h"
#include "client/trade/sell/files/packed_folder.h"
#include "client/trade/sell/sale_quotas.h"
#include "tests/support/catch.h"
#include "tests/unit/trade/sale_world.h"

namespace sanquan::trade {
namespace {

class FolderWorld : public SaleWorld {
  public:
    void add_files(int count) {
        for (int day = 0; day < count; ++day) {
            files.push_back(write_file(fmt::format("day-{}.csv", day), std::to_string(day)));
        }
    }

    Result<std::filesystem::path> pack(const std::string& name) {
        return pack_folder(session(), folder.path / "service",
                           load_folder_contents(session(), folder.path / name).value());
    }

    Result<Sent> send(const Submission& submission) override {
        auto sent = SaleWorld::send(submission);
        refused_operations += sent.value().refusal == Code::kOk ? 0 : submission.operations.size();
        return sent;
    }

    std::size_t refused_operations = 0;
};

TEST_CASE_METHOD(FolderWorld, "a packed folder depends on names and bytes alone", "[sell]") {
    for (const std::string name : {"one", "two"}) {
        std::filesystem::create_directories(folder.path / name / "maps");
        write_file(name + "/maps/north.shp", "north");
        write_file(name + "/empty.txt", "");
    }
    for (const std::string name : {"THUMBS.DB", "~$notes.xlsx", ".env"}) {
        write_file("two/" + name, "litter");
    }
    std::filesystem::create_symlink(folder.path / "rain.csv", folder.path / "two/link");
    const auto north = folder.path / "two/maps/north.shp";
    std::filesystem::permissions(north, std::filesystem::perms::owner_all);
    std::filesystem::last_write_time(
        north, std::filesystem::last_write_time(north) - std::chrono::hours(50));
    const auto first = pack("one/").value();
    const auto bytes = read_whole_file(first, 4'096).value();
    CHECK(first.filename().string() == "one.zip");
    CHECK(read_whole_file(pack("two").value(), 4'096).value() == bytes);
    write_file("one/maps/north.shp", "corrected");
    CHECK(read_whole_file(pack("one").value(), 4'096).value() != bytes);
    CHECK(read_whole_file(first, 4'096).value() == bytes);
}

TEST_CASE_METHOD(FolderWorld, "an empty folder and the profile are not packed", "[sell]") {
    std::filesystem::create_directory(folder.path / "empty");
    CHECK_FALSE(pack("empty").has_value());
    CHECK_FALSE(pack(".").has_value());
}

TEST_CASE_METHOD(FolderWorld, "files past the quota wait unsent for certificates", "[sell]") {
    world.parameter("quota.uncertified_assets_max", 3);
    add_files(4);
    CHECK(std::ranges::count_if(try_sell(first_terms()).value().sales, waits_for_quota) == 2);
    CHECK_THAT(preview, Catch::Contains("2 of 5"));
    CHECK(std::ranges::count_if(try_sell({}).value().sales, waits_for_quota) == 2);
    decide();
    CHECK(std::ranges::count_if(try_sell({}).value().sales, waits_for_quota) == 0);
    CHECK(seller::load_served_files(request.party.folder).value().files.size() == 5);
    CHECK(refused_operations == 0);
}

TEST_CASE_METHOD(FolderWorld, "a waiting run sends the other files as places come free", "[sell]") {
    world.parameter("quota.uncertified_assets_max", 2);
    add_files(4);
    request.waits = true;
    const auto sales = try_sell(first_terms()).value().sales;
    CHECK(std::ranges::all_of(sales, [](const Sale& sale) { return sale.way.on_sale; }));
    CHECK_THAT(preview, Catch::Contains("day-3.csv") && Catch::Contains("3 of 5"));
    CHECK(refused_operations == 0);
}

TEST_CASE_METHOD(FolderWorld, "drafts past the quota are not sent", "[sell]") {
    world.parameter("quota.open_drafts_max", 1);
    add_files(1);
    const auto sales = try_sell(first_terms({{"owner", "OW1:7000,OW2:3000"}})).value().sales;
    CHECK_FALSE(sales[0].draft.empty());
    CHECK(sales[1].conflict.value().kind == SaleConflict::Kind::kTooManyDrafts);
    CHECK(refused_operations == 0);
}

TEST_CASE_METHOD(FolderWorld, "a quota that nobody foresaw costs one refused batch", "[sell]") {
    add_files(19);
    while_asked = [&] { world.parameter("quota.uncertified_assets_max", 3); };
    CHECK(std::ranges::count_if(try_sell(first_terms()).value().sales, waits_for_quota) == 17);
    CHECK(refused_operations == 16);
}

}  // namespace
}  // namespace sanquan::trade
