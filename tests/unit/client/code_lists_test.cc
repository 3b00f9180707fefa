// Goal: a folder of code lists is taken as a spreadsheet saves it, and refused with file and line where it is wrong.
// Method: a table of lists, each read from a folder beside sound ones; and the lists that are built in.
#include "client/cli/founding/code_lists.h"

#include <fstream>
#include <map>

#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

const std::string kSectors = "code,kind,name_zh,name_en\n";
const std::string kRegions = "code,level,name_zh\n";
const std::string kCurrencies = "code,numeric,exponent,name_en\n";

void write(const std::filesystem::path& file, const std::string& text) {
    std::ofstream(file, std::ios::binary) << text;
}

// A folder of lists that are in order.
struct Lists : TemporaryFolder {
    Lists() {
        write(path / "sectors.csv", kSectors + "S01,industry,旅游,Tourism\n");
        write(path / "regions.csv", kRegions + "110000,province,北京市\n");
        write(path / "currencies.csv", kCurrencies + "CNY,156,2,Yuan Renminbi\n");
    }
};

TEST_CASE("a code list is read as it was meant", "[client][codes]") {
    const std::string text =
        GENERATE(kSectors + "S02,field,林业,Forestry, and timber\nS01,industry,旅游,Tourism\n",
                 kSectors + "S02,field,林业,Forestry, and timber\nS01,industry,旅游,Tourism",
                 "\xef\xbb\xbf"
                 "code,kind,name_zh,name_en\r\nS01,industry,旅游,Tourism\r\n"
                 "S02,field,林业,Forestry, and timber\r\n");
    INFO(text);
    const Lists lists;
    write(lists.path / "sectors.csv", text);
    wire::Genesis genesis;
    const Status status = load_code_lists(lists.path, genesis);
    INFO((status ? "" : to_string(status.error())));
    REQUIRE(status);
    REQUIRE(genesis.sectors_size() == 2);
    CHECK(genesis.sectors(0).code() == "S01");
    CHECK(genesis.sectors(0).kind() == "industry");
    CHECK(genesis.sectors(0).name().zh() == "旅游");
    CHECK(genesis.sectors(0).name().en() == "Tourism");
    CHECK(genesis.sectors(1).code() == "S02");
    CHECK(genesis.sectors(1).name().en() == "Forestry, and timber");
    REQUIRE(genesis.regions_size() == 1);
    CHECK(genesis.regions(0).name_zh() == "北京市");
    REQUIRE(genesis.currencies_size() == 1);
    CHECK(genesis.currencies(0).exponent() == 2);
    CHECK(genesis.currencies(0).name() == "Yuan Renminbi");
}

TEST_CASE("a wrong code list is refused with file and line", "[client][codes]") {
    struct Row {
        const char* what;
        const char* file;
        std::string text;
        int line;
    };
    const std::string sound = "S01,industry,旅游,Tourism\n";
    const std::vector<Row> rows = {
        {"empty", "sectors.csv", "", 1},
        {"no entry", "sectors.csv", kSectors, 2},
        {"other columns", "sectors.csv", "code,name\n" + sound, 1},
        {"columns of another list", "regions.csv", kSectors + sound, 1},
        {"last column missing", "sectors.csv", kSectors + sound + "S02,industry,林业\n", 3},
        {"two columns missing", "sectors.csv", kSectors + sound + "S02,industry\n", 3},
        {"a comma too few in currencies", "currencies.csv", kCurrencies + "CNY,156,2\n", 2},
        {"no code", "sectors.csv", kSectors + sound + ",industry,林业,Forestry\n", 3},
        {"a line between", "sectors.csv", kSectors + "\n" + sound, 2},
        {"a code twice", "sectors.csv",
         kSectors + sound + "S00,field,a,b\nS01,field,信息,Information\n", 4},
        {"quotes", "sectors.csv", kSectors + sound + "S02,field,林业,\"Forestry, timber\"\n", 3},
        {"a long name", "sectors.csv",
         kSectors + sound + "S02,field,林业," + std::string(513, 'F') + "\n", 3},
        {"not UTF-8", "regions.csv", kRegions + "110000,province,\xb1\xb1\xbe\xa9\n", 2},
        {"a space in front", "sectors.csv", kSectors + "S01, industry,旅游,Tourism\n", 2},
        {"an exponent in words", "currencies.csv",
         kCurrencies + "USD,840,2,US Dollar\nCNY,156,two,Yuan Renminbi\n", 3},
    };
    for (const Row& row : rows) {
        INFO(row.what);
        const Lists lists;
        write(lists.path / row.file, row.text);
        wire::Genesis genesis;
        const Status status = load_code_lists(lists.path, genesis);
        REQUIRE_FALSE(status);
        INFO(to_string(status.error()));
        CHECK(status.error().code == Code::kBadConfig);
        const std::string place =
            (lists.path / row.file).string() + ":" + std::to_string(row.line) + ": ";
        CHECK(status.error().context.starts_with(place));
    }
}

TEST_CASE("a code list that is missing or endless is refused by name", "[client][codes]") {
    const Lists lists;
    wire::Genesis genesis;
    const auto error = [&] {
        const Status status = load_code_lists(lists.path, genesis);
        REQUIRE_FALSE(status);
        CHECK(status.error().context.find("regions.csv") != std::string::npos);
        return status.error().code;
    };
    write(lists.path / "regions.csv", std::string((1U << 20U) + 1, 'x'));
    CHECK(error() == Code::kTooLong);
    std::filesystem::remove(lists.path / "regions.csv");
    CHECK(error() == Code::kIo);
}

TEST_CASE("the built-in code lists are in order", "[client][codes]") {
    wire::Genesis genesis;
    const Status status = load_code_lists({}, genesis);
    INFO((status ? "" : to_string(status.error())));
    REQUIRE(status);
    CHECK(genesis.sectors_size() == 20);
    CHECK(genesis.regions_size() > 0);
    std::map<std::string, std::uint32_t> exponents;
    for (const auto& currency : genesis.currencies()) {
        exponents[currency.code()] = currency.exponent();
    }
    CHECK(exponents["CNY"] == 2);
    CHECK(exponents["XTS"] == 18);
    CHECK_FALSE(exponents.contains("XAU"));
}

}  // namespace
}  // namespace sanquan::cli
