// Goal: names give the keys and ids that existing ledgers hold, and sector mappings are read or refused with their line.
// Method: small inputs. tests/e2e/catalogue_import_cases.py covers the import itself.
#include <fstream>

#include "client/import/datasets/normalise.h"
#include "client/import/datasets/sector_mapping.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::imports {
namespace {

TEST_CASE("names and owner ids are those of release 0.1", "[client][import]") {
    CHECK(released_name(" a\n\tb  c\u200b ") == "a b c");
    CHECK(released_name(std::string(508, 'x') + "数据") == std::string(508, 'x') + "数");
    CHECK(unclaimed_id(fold_name("Education  Bureau ")) == "X-U16C8DD4359B69F643BC6F99A");
    CHECK(path_key({"A", "b  C"}) == path_key({"a ", "B c"}));
    CHECK(path_key({"a", "b c"}) != path_key({"a b", "c"}));
}

TEST_CASE("a spreadsheet maps by the first known subject", "[client][import]") {
    const TemporaryFolder folder;
    const auto file = folder.path / "mapping.csv";
    std::ofstream(file) << "Subject;Sector\nEconomics;S16\n*;S20\n";
    const auto mapping = load_sector_mapping(file);
    REQUIRE(mapping);
    CHECK(mapping->sector_of({"dragons", "economics"}).first == "S16");
    CHECK(mapping->sector_of({"dragons"}).first == "S20");
    std::ofstream(file) << "farms,S18\nwater,12\n";
    const auto wrong = load_sector_mapping(file);
    REQUIRE_FALSE(wrong);
    CHECK(wrong.error().context.starts_with(file.string() + ":2: "));
}

TEST_CASE("an error in a mapping names its file and line", "[client][import]") {
    const TemporaryFolder folder;
    const auto file = folder.path / "mapping.json";
    const auto error_of = [&](const std::string& text) {
        std::ofstream(file) << text;
        const auto mapping = load_sector_mapping(file);
        REQUIRE_FALSE(mapping);
        CHECK(mapping.error().code == Code::kBadConfig);
        return mapping.error().context;
    };
    const auto is_at = [&](const std::string& error, int line) {
        INFO(error);
        return error.find(file.string() + ":" + std::to_string(line) + ": ") != std::string::npos;
    };
    CHECK(is_at(error_of("{\n\"unmapped\": \"P01\",\n\"subjects\": {\n\"a\" \"S01\"}}"), 4));
    CHECK(is_at(error_of("{\n\"unmapped\": \"P01\",\n\"unmapped\": \"P01\"}"), 3));
    CHECK(is_at(error_of("{\n\"unmapped\": \"P01\",\n\"subjects\": {\n\n\"a\": \"S9\"}}"), 5));
    CHECK(is_at(error_of("{\n\n\"unmapped\": \"P1\",\n\"subjects\": {}}"), 3));
    CHECK(is_at(error_of("{}"), 1));
}

TEST_CASE("the reviewed mappings of the repository are well-formed", "[client][import]") {
    for (const char* name : {"us-energy.json", "firstdata.json"}) {
        const auto file = std::filesystem::path(path_in_tree("network-config")) / "mapping" / name;
        const auto mapping = load_sector_mapping(file);
        REQUIRE(mapping);
        CHECK(mapping->unmapped == "P01");
        CHECK(mapping->subjects.size() > 5);
    }
}

}  // namespace
}  // namespace sanquan::imports
