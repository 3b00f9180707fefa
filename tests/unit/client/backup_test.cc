// Goal: a backup brings back what was there, never a vote log or a damaged file, and never costs a newer file.
// Method: small trees in a temporary folder, saved at chosen times.
#include <fstream>

#include "client/backup/losses.h"
#include "client/backup/saving.h"
#include "client/cli/processes/background.h"
#include "client/portal/application_store.h"
#include "client/support/read_file.h"
#include "ledger/crypto/digest.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::backup {
namespace {

struct BackupSite {
    TemporaryFolder folder;
    fs::path top = real_path(folder.path);
    Session session;
    BackupOptions options{{top / "own"}, top / "backups"};
    TimeMs now{1'800'000'000'000};

    void put(const fs::path& name, const char* text = "x") const {
        fs::create_directories((top / name).parent_path());
        std::ofstream(top / name) << text;
    }
    [[nodiscard]] Bytes text_of(const char* name) const {
        return read_whole_file(top / name, 100).value_or("missing");
    }
    Saved save() {
        ++now.value;
        return save_backup(session, options, now).value();
    }
    [[nodiscard]] Result<Restored> restore(const fs::path& to = {},
                                           const fs::path& only = {}) const {
        SANQUAN_TRY_ASSIGN(const auto plan, plan_restore(session, options.to, only, to));
        return restore_backup(session, plan, now);
    }
};

TEST_CASE("a backup keeps names and modes, and takes no votes or linked files", "[backup]") {
    BackupSite site;
    for (const char* name : {"own/\xd3\xea\n.csv", "own/n/node.toml", "own/n/old/identity",
                             "own/n/old/votes/HALTED", "own/passphrase", "other/secret"}) {
        site.put(name);
    }
    fs::permissions(site.top / "own/n/node.toml", fs::perms::owner_read);
    fs::create_symlink(site.top / "other", site.top / "own/link");
    site.options.without = {site.top / "own/passphrase"};
    site.options.to = site.top / "own/backups";
    site.save();
    const Saved saved = site.save();
    CHECK(saved.files == 2);
    CHECK(saved.ledgers == Paths{site.top / "own/n/old"});
    CHECK(saved.contents.left_out == Paths{site.top / "own/passphrase", site.top / "other"});
    REQUIRE(site.restore(site.top / "new"));
    CHECK(site.text_of("new/\xd3\xea\n.csv") == "x");
    CHECK(fs::status(site.top / "new/n/node.toml").permissions() == fs::perms::owner_read);
    CHECK(fs::is_symlink(site.top / "new/link"));
}

TEST_CASE("damage in a backup is named, and reaches no later backup", "[backup]") {
    BackupSite site;
    site.put("own/a", "one");
    site.put("own/b", "three");
    site.save();
    const Saved second = site.save();
    CHECK(second.copied_bytes == 0);
    site.put(second.contents.copy_of(second.contents.entries[1]), "0ne");
    CHECK(find_damaged_copies(second.contents) == Paths{site.top / "own/a"});
    CHECK(site.restore(site.top / "new").value().damaged == Paths{site.top / "own/a"});
    CHECK(site.text_of("new/a") == "missing");
    CHECK(site.text_of("new/b") == "three");
    const Saved third = site.save();
    CHECK(third.copied_bytes == 3);
    REQUIRE(site.restore(site.top / "new/a", site.top / "own/a"));
    CHECK(site.text_of("new/a") == "one");
    const fs::path list = third.contents.folder / kContentsFile;
    fs::resize_file(list, fs::file_size(list) - 10);
    CHECK(site.restore(site.top / "newer").error().code == Code::kCorrupt);
}

TEST_CASE("neither a restore nor --keep removes the only copy", "[backup]") {
    BackupSite site;
    site.put("own/a", "old");
    site.put("lost/b");
    site.options.keep = 1;
    site.options.roots.push_back(site.top / "lost");
    const fs::path whole = site.save().contents.folder;
    site.put("own/a", "newer");
    fs::remove_all(site.top / "lost");
    CHECK(site.restore().error().code == Code::kBadRequest);
    CHECK(site.text_of("own/a") == "newer");
    site.options.roots.pop_back();
    site.save();
    const fs::path newest = site.save().contents.folder;
    CHECK(load_backups(site.options.to) == Paths{whole, newest});
}

TEST_CASE("the services' folders come back behind systemd's links, each with advice", "[backup]") {
    BackupSite site;
    for (const char* name :
         {"var/lib/private/sanquan-portal/portal.lock", "var/lib/sanquan/bank/X-B/memos/m",
          "var/lib/sanquan/evidence/e", "var/lib/sanquan/nodes/n/node.toml",
          "var/lib/sanquan/serve/X-E/host/serve.lock", "var/lib/other/file",
          "etc/default/sanquan"}) {
        site.put(name);
    }
    site.put("var/lib/private/sanquan-portal/applications/k.json", R"({"status":"waiting"})");
    fs::create_symlink("private/sanquan-portal", site.top / "var/lib/sanquan-portal");
    site.options.roots = load_service_roots(site.top).value();
    CHECK(site.save().files == 7);
    fs::remove_all(site.top / "var");
    fs::create_directories(site.top / "var/lib/sanquan/nodes/empty");
    site.put("var/lib/sanquan/.restoring/interrupted");
    CHECK(site.restore().value().kept == Paths{site.top / "etc/default/sanquan"});
    std::string kinds;
    for (const Loss& loss :
         load_losses(site.session, plan_restore({}, site.options.to, {}, {}).value())) {
        kinds += loss.kind + ' ';
    }
    CHECK(kinds == "node portal bank evidence host ");

    const fs::path state = site.top / "var/lib/sanquan-portal";
    portal::ApplicationStore store(state / "applications", 1);
    REQUIRE(store.load(portal::load_lost_time(state)));
    CHECK(store.find("k").value().contains("restored"));
    CHECK_THAT(store.find("lost").error().context, Catch::Contains("send it again"));
}

TEST_CASE("a source that lost its data fails each run, and keeps its last good backup",
          "[backup]") {
    BackupSite site;
    const fs::path edition =
        fs::path("own/editions/530000S0100000001S") / hash(HashAlgorithm::kSm3, {"x"}).hex();
    for (const char* name :
         {"own/paper", "own/spent", "own/a.log", "disk/a", "sanquan-portal/a", edition.c_str()}) {
        site.put(name);
    }
    site.options.keep = 1;
    site.options.has_services = true;
    site.options.roots = {site.top / "own", site.top / "disk", site.top / "sanquan-portal"};
    const fs::path good = site.save().contents.folder;
    fs::remove(site.top / "own/spent");
    site.put("own/a.log", "");
    std::string kind = kEmptiedSource;
    bool can_be_meant = true;
    SECTION("an emptied file") { site.put("own/paper", ""); }
    SECTION("an emptied folder") { fs::remove(site.top / "disk/a"); }
    SECTION("a service that is no longer found") {
        fs::remove_all(site.options.roots.back());
        site.options.roots.pop_back();
        kind = kMissingSource;
    }
    SECTION("a listed folder") {
        fs::remove_all(site.top / "disk");
        kind = kMissingSource;
        can_be_meant = false;
    }
    SECTION("a changed edition") {
        site.put(edition, "yy");
        kind = kDamagedSource;
        can_be_meant = false;
    }
    for (int night = 0; night < 3; ++night) {
        const Saved saved = site.save();
        REQUIRE(saved.contents.faults.size() == 1);
        CHECK(saved.contents.faults[0].kind == kind);
        CHECK(saved.contents.faults[0].last_good == good.filename().string());
    }
    REQUIRE(site.restore(site.top / "new"));
    CHECK(fs::exists(site.top / "new" / edition) == (kind != kDamagedSource));
    fs::rename(good, good.string() + ".kept");
    CHECK(site.save().is_complete() == can_be_meant);
}

TEST_CASE("passphrases are saved only encrypted, and copies are shared only under the same keys",
          "[backup]") {
    BackupSite site;
    site.put("own/keys/passphrase", "first");
    site.put("own/a-word", "second");
    site.put("own/node.toml", "[keys]\npassphrase_file = 'a-word'");
    site.put("own/empty", "");
    site.options.omits_plain_passphrases = true;
    const Saved plain = site.save();
    CHECK(plain.passphrases.size() == 2);
    for (const fs::path& path : plain.passphrases) {
        CHECK_FALSE(fs::exists(plain.contents.folder / "files" / path.relative_path()));
    }

    const std::string identity = site.top / "identity";
    REQUIRE(cli::run_to_end({"age-keygen", "-o", identity}));
    const std::string key = cli::run_to_end({"age-keygen", "-y", identity}).value();
    site.put("list", ("\xEF\xBB\xBF# ours\r\n " + key.substr(0, key.size() - 1) + " \r\n").c_str());
    for (const std::string& wrong :
         {identity, std::string("age1typo"), (site.top / "own/empty").string()}) {
        CHECK(load_recipients({}, {wrong}).error().code == Code::kBadRequest);
    }
    site.options.recipients = load_recipients({}, {site.top / "list"}).value();
    const Saved first = site.save();
    CHECK(first.copied_bytes == first.bytes);
    CHECK(site.save().copied_bytes == 0);
    site.put(first.contents.copy_of(first.contents.entries[1]), "rot");
    Restore plan = plan_restore({}, site.options.to, {}, site.top / "new").value();
    REQUIRE(unlock_backup({}, identity, plan));
    CHECK(restore_backup(site.session, plan, site.now).value().damaged ==
          Paths{site.top / "own/a-word"});
    CHECK(site.text_of("new/keys/passphrase") == "first");
    CHECK(site.text_of("new/empty").empty());
}

}  // namespace
}  // namespace sanquan::backup
