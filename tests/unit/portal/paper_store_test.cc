// Goal: papers are erased when their time is up, one sender cannot take another's room, and no name starts a program.
// Method: a store in a temporary folder is swept at chosen times.
#include "client/portal/paper_store.h"

#include "client/portal/paper_file.h"
#include "client/support/answer.h"
#include "client/support/write_file.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::portal {
namespace {

Result<StoredPaper> put_paper(const PaperStore& store, const PaperKey& key, const char* status) {
    return store.change(key, [&](StoredPaper& paper) {
        paper = make_paper(key, Bytes(1'000, '\n'), {100});
        paper.entry["status"] = status;
    });
}

TEST_CASE("of expired papers only the bank's receipt stays", "[portal]") {
    const TemporaryFolder folder;
    const PaperStore store(folder.path, 10'000);
    const PaperKey taken{"account", "B", "A", "1"};
    REQUIRE(put_paper(store, taken, "taken"));
    REQUIRE(put_paper(store, {"account", "B", "C", "2"}, "waiting"));
    const auto torn = folder.path / "A/account.B/3.paper.tmp";
    REQUIRE(replace_file(torn, "{\"name\":\"3\"}\n"));
    CHECK(store.list({"account", "B"}).size() == 2);

    store.erase_expired({99});
    CHECK(!std::filesystem::exists(torn));
    CHECK(store.change(taken, [](StoredPaper&) {})->content == Bytes(1'000, '\n'));

    store.erase_expired({100});
    const auto left = store.list({"account", "B"});
    REQUIRE(left.size() == 1);
    CHECK(member_text(left[0], "status") == "taken");
    CHECK(!member_is_true(left[0], "kept"));
    CHECK(store.change(taken, [](StoredPaper&) {})->content.empty());
}

TEST_CASE("each sender has one quota for all its tasks", "[portal]") {
    const TemporaryFolder folder;
    const PaperStore store(folder.path, 1'500);
    CHECK(put_paper(store, {"order", "1", "A", "x"}, "waiting"));
    CHECK(put_paper(store, {"order", "1", "A", "x"}, "waiting"));
    CHECK(put_paper(store, {"order", "2", "A", "x"}, "waiting").error().code ==
          Code::kQuotaExceeded);
    CHECK(put_paper(store, {"order", "2", "B", "x"}, "waiting"));
}

TEST_CASE("a paper's name is safe to save and open", "[portal]") {
    CHECK(describe_paper_file("scan.exe", "%PDF-1").name == "scan.pdf");
    CHECK(describe_paper_file("scan.pdf", "MZ").name == "scan.pdf.bin");
    CHECK(describe_paper_file("page.html", "<p>").name == "page.html.bin");
    CHECK(describe_paper_file("../a\\b.CSV", "1").name == "paper.._a_b.CSV");
    CHECK(describe_paper_file("", "1").name == "paper.bin");
}

}  // namespace
}  // namespace sanquan::portal
