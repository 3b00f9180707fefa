// Goal: a LevelDB database opens after any power cut and without what was never confirmed; damage of what was is refused.
// Method: a log that LevelDB wrote, cut off at every byte and with every sector zeroed; then LevelDB itself on some of them.
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "ledger/state/record_format.h"
#include "ledger/store/kv_store.h"
#include "ledger/store/leveldb_losses.h"
#include "ledger/store/leveldb_remains.h"
#include "ledger/store/leveldb_tail.h"
#include "ledger/store/storage_faults.h"
#include "ledger/store/vote_log.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kSector = 512;

class Database {
  public:
    Database() { fs::remove_all(path_); }
    ~Database() { fs::remove_all(path_); }
    Database(const Database&) = delete;
    Database& operator=(const Database&) = delete;

    [[nodiscard]] Result<std::unique_ptr<KvStore>> open() const {
        return open_leveldb(path_.string());
    }
    [[nodiscard]] Bytes salt() const { return read_salt(posix_env(), path_.string()).value(); }
    [[nodiscard]] fs::path file(const std::string& name) const { return path_ / name; }
    [[nodiscard]] fs::path log() const { return find(".log"); }
    // As if the power had failed before the last sync returned.
    void forget_syncs() const { fs::remove(file("SYNCED")); }
    [[nodiscard]] fs::path find(const std::string& extension) const {
        for (const auto& entry : fs::directory_iterator(path_)) {
            if (entry.path().extension() == extension) {
                return entry.path();
            }
        }
        FAIL("no such file");
        return {};
    }

  private:
    fs::path path_ =
        fs::temp_directory_path() / ("sanquan block disk " + std::to_string(::getpid()));
};

Bytes read(const fs::path& path) {
    std::ifstream in(path, std::ios::binary);
    return Bytes(std::istreambuf_iterator<char>(in), {});
}

void write(const fs::path& path, ByteView bytes) {
    std::ofstream(path, std::ios::binary)
        .write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
}

// Bytes without a zero among them, each time others.
Bytes value_of(std::size_t size) {
    static std::uint32_t state = 1;
    Bytes value(size, '\0');
    for (char& octet : value) {
        state = state * 1'664'525U + 1'013'904'223U;
        octet = static_cast<char>(1U + (state >> 24U) % 255U);
    }
    return value;
}

// Writes a batch for each value, the first `synced` confirmed before the next, and answers where they end in the log.
std::vector<std::size_t> fill_with(const Database& database, const std::vector<Bytes>& values,
                                   std::size_t synced = SIZE_MAX) {
    const auto store = database.open().value();
    std::vector<std::size_t> ends{0};
    for (const Bytes& value : values) {
        KvBatch batch;
        batch.put(std::to_string(ends.size()), value);
        REQUIRE(store->write(batch, /*sync=*/ends.size() <= synced));
        ends.push_back(fs::file_size(database.log()));
    }
    return ends;
}

std::vector<std::size_t> fill(const Database& database, const std::vector<std::size_t>& sizes) {
    std::vector<Bytes> values;
    for (const std::size_t size : sizes) {
        values.push_back(value_of(size));
    }
    return fill_with(database, values);
}

Bytes log_of_another_database() {
    const Database other;
    fill(other, {100});
    return read(other.log());
}

Bytes without_sector(Bytes log, std::size_t sector) {
    const auto begin = log.begin() + static_cast<std::ptrdiff_t>(sector * kSector);
    std::fill(begin,
              begin + static_cast<std::ptrdiff_t>(std::min(kSector, log.size() - sector * kSector)),
              '\0');
    return log;
}

TEST_CASE("of a cut log only what is not whole goes", "[store][leveldb]") {
    const Database database;
    const auto ends = fill(database, {100, 3'000, 40'000, 10});
    const Bytes log = read(database.log());
    const Bytes salt = database.salt();
    REQUIRE(ends.back() == log.size());
    for (std::size_t size = 0; size <= log.size(); ++size) {
        const auto whole = before_torn_tail(ByteView(log).substr(0, size), salt);
        // LevelDB itself bears an end that is cut off, so that nothing needs to be done.
        CHECK((!whole || *whole == *std::prev(std::upper_bound(ends.begin(), ends.end(), size))));
    }
}

TEST_CASE("a zeroed sector is torn in the last record and damage in any other",
          "[store][leveldb]") {
    const Database database;
    const auto sizes = GENERATE(std::vector<std::size_t>{900, 100, 100, 2'000, 70'000},
                                std::vector<std::size_t>{70'000, 100, 2'000},
                                std::vector<std::size_t>{40'000, 25'400, 2'000},
                                std::vector<std::size_t>{40'000, 25'415, 2'000});
    const auto ends = fill(database, sizes);
    const Bytes log = read(database.log());
    const Bytes salt = database.salt();
    const std::size_t last = ends[ends.size() - 2];
    if (sizes[1] == 25'415) {
        REQUIRE(last == 65'536 - 28);  // the last record's mark stands in two blocks
    }
    for (std::size_t sector = 0; sector * kSector < log.size(); ++sector) {
        const auto whole = before_torn_tail(without_sector(log, sector), salt);
        if ((sector + 1) * kSector <= last) {
            CHECK_FALSE(whole.has_value());
        } else if (sector * kSector >= last) {
            CHECK(whole == last);
        }
        // Of all that is written later nothing may have arrived either.
        const auto rest = before_torn_tail(
            ByteView(without_sector(log, sector)).substr(0, (sector + 1) * kSector), salt);
        if (sector * kSector >= last) {
            CHECK(rest == last);
        }
    }
}

TEST_CASE("a database opens without a write that a power cut tore", "[store][leveldb]") {
    const Database database;
    const auto ends = fill(database, {900, 100, 70'000});
    database.forget_syncs();
    const Bytes log = read(database.log());
    const auto has = [&](const std::string& key) {
        const auto store = database.open();
        INFO((store ? "" : to_string(store.error())));
        REQUIRE(store.has_value());
        return (*store)->get(key).value().has_value();
    };
    SECTION("a page of it came back as zeros") {
        const std::size_t sector = GENERATE(3U, 60U, 100U);
        write(database.log(), without_sector(log, sector));
        CHECK(has("2"));
        CHECK_FALSE(has("3"));
    }
    SECTION("its end is missing") {
        const std::size_t size = GENERATE(1'100U, 32'768U, 70'000U);
        REQUIRE(size > ends[2]);
        write(database.log(), log.substr(0, size));
        CHECK(has("2"));
        CHECK_FALSE(has("3"));
    }
    SECTION("but not when one was damaged that had been confirmed") {
        if (GENERATE(false, true)) {
            fs::remove(database.file("SALT"));  // as of a database that was made without one
        }
        const Bytes damaged = without_sector(log, 1);
        const fs::path file = database.log();
        write(file, damaged);
        for (int start = 0; start < 2; ++start) {
            CHECK(database.open().error().code == Code::kCorrupt);
        }
        CHECK(read(file) == damaged);
    }
}

TEST_CASE("a database opens though a power cut tore its list of files", "[store][leveldb]") {
    const Database database;
    fill(database, {3'000});
    const Bytes record = read(database.log());  // framed as those of the list are
    Bytes name = read(database.file("CURRENT"));
    name.pop_back();
    const Bytes list = read(database.file(name));
    write(database.file(name), without_sector(list + record, list.size() / kSector + 3));
    const auto store = database.open();
    INFO((store ? "" : to_string(store.error())));
    REQUIRE(store.has_value());
    CHECK((*store)->get("1").value().has_value());
}

// A member may put into a transaction what a log of LevelDB looks like.
TEST_CASE("a torn write that holds bytes like a later one is torn all the same",
          "[store][leveldb]") {
    const Bytes empty_record("\x05\x2b\x28\x43\x00\x00\x01", 7);
    const Bytes forged = GENERATE(false, true) ? log_of_another_database() : empty_record;
    Bytes value;
    while (value.size() < 70'000) {
        value += forged;
    }
    const Database database;
    fill_with(database, {value_of(900), value_of(100), value});
    database.forget_syncs();
    const std::size_t sector = GENERATE(3U, 60U, 100U);
    write(database.log(), without_sector(read(database.log()), sector));
    const auto store = database.open();
    INFO((store ? "" : to_string(store.error())));
    REQUIRE(store.has_value());
    CHECK((*store)->get("2").value().has_value());
    CHECK_FALSE((*store)->get("3").value().has_value());
}

TEST_CASE("a hole takes the unsynced writes behind it along, and no synced one",
          "[store][leveldb]") {
    const Database database;
    const std::vector<Bytes> values{value_of(2'000), value_of(2'000), value_of(2'000),
                                    value_of(2'000)};
    const auto ends = fill_with(database, values, /*synced=*/1);
    const Bytes log = read(database.log());
    SECTION("in an unsynced one") {
        write(database.log(), without_sector(log, ends[2] / kSector + 1));
        const auto store = database.open();
        INFO((store ? "" : to_string(store.error())));
        REQUIRE(store.has_value());
        CHECK((*store)->get("2").value().has_value());
        CHECK_FALSE((*store)->get("3").value().has_value());
        CHECK_FALSE((*store)->get("4").value().has_value());
    }
    SECTION("in the synced one") {
        write(database.log(), without_sector(log, 1));
        CHECK(database.open().error().code == Code::kCorrupt);
    }
}

TEST_CASE("a damaged salt is refused and a missing one made anew", "[store][leveldb]") {
    const Database database;
    fill(database, {100});
    const Bytes salt = database.salt();
    CHECK(salt.size() == 16);
    Bytes file = read(database.file("SALT"));
    file[3] ^= '\1';
    write(database.file("SALT"), file);
    CHECK(database.open().error().code == Code::kCorrupt);
    fs::remove(database.file("SALT"));
    CHECK(database.open().value()->get("1").value().has_value());
    CHECK(database.salt().size() == 16);
    CHECK(database.salt() != salt);
}

TEST_CASE("a database that lost CURRENT is refused and stays as it is", "[store][leveldb]") {
    const Database database;
    fill(database, {100});
    fill(database, {100});  // the first one stands in a table now
    const Bytes current = read(database.file("CURRENT"));
    fs::remove(database.file("CURRENT"));
    for (int start = 0; start < 2; ++start) {
        const auto store = database.open();
        REQUIRE_FALSE(store.has_value());
        CHECK(store.error().code == Code::kCorrupt);
    }
    write(database.file("CURRENT"), current);
    CHECK(database.open().value()->get("1").value().has_value());
}

TEST_CASE("a database that was being made is made again", "[store][leveldb]") {
    const Database database;
    fs::create_directory(database.file(""));
    write(database.file("LOCK"), "");
    write(database.file("MANIFEST-000001"), "half");
    write(database.file("000001.dbtmp"), "");
    CHECK(database.open().has_value());
}

TEST_CASE("a log that lost confirmed writes is refused", "[store][leveldb]") {
    const Database database;
    fill(database, {900, 900, 900});
    fs::path file = database.log();
    if (GENERATE(false, true)) {
        file = database.file("MANIFEST-000002");
    }
    const Bytes log = read(file);
    REQUIRE_FALSE(log.empty());
    SECTION("all zeros") { write(file, Bytes(log.size(), '\0')); }
    SECTION("a byte short") { fs::resize_file(file, log.size() - 1); }
    SECTION("empty") { write(file, ""); }
    SECTION("missing") { fs::remove(file); }
    SECTION("a zeroed first sector, even without a witness") {
        database.forget_syncs();
        write(file, without_sector(log, 0));
    }
    for (int start = 0; start < 2; ++start) {
        const auto store = database.open();
        REQUIRE_FALSE(store.has_value());
        CHECK(store.error().code == Code::kCorrupt);
    }
    write(file, log);
    CHECK(database.open().value()->get("3").value().has_value());
}

TEST_CASE("a witness that a power cut left behind refuses nothing", "[store][leveldb]") {
    const Database database;
    fill(database, {9'000});
    const Bytes stale = read(database.file("SYNCED"));
    fill(database, {100});
    const std::vector<Bytes> leftovers{stale, Bytes(), Bytes(stale.size(), '\0')};
    write(database.file("SYNCED"), leftovers[GENERATE(0U, 1U, 2U)]);
    CHECK(database.open().has_value());
}

TEST_CASE("a table that cannot be read is a counted error that names it", "[store][leveldb]") {
    const Database database;
    fill(database, {9'000, 9'000});
    REQUIRE(database.open());  // makes a table of the log
    const auto store = database.open().value();
    const fs::path table = database.find(".ldb");
    SECTION("it vanished") { fs::remove(table); }
    SECTION("it shrank while it was open") {
        REQUIRE(store->get("1"));
        fs::resize_file(table, 0);
    }
    const std::string name = table.parent_path().filename();
    const auto before = storage_faults()[name];
    const auto value = store->get("2");
    REQUIRE_FALSE(value.has_value());
    CHECK(value.error().code == Code::kCorrupt);
    CHECK(value.error().context.find(table.string()) != std::string::npos);
    CHECK_FALSE(store->scan({{}, {}, 9}).has_value());
    CHECK(storage_faults()[name] == before + 2);
}

TEST_CASE("a compaction over a damaged table costs neither writes nor readable records",
          "[store][leveldb]") {
    const Database database;
    fill(database, std::vector<std::size_t>(5, 9'000));
    REQUIRE(database.open());
    const fs::path table = database.find(".ldb");
    Bytes damaged = read(table);
    std::string lost;
    SECTION("a record") {
        damaged = without_sector(damaged, 22'000 / kSector);
        lost = "3";
    }
    SECTION("the footer") { damaged.replace(damaged.size() - 48, 48, 48, '\0'); }
    SECTION("the last records and the index") {
        damaged.resize(30'000);
        lost = "45";
    }
    write(table, damaged);
    for (int start = 0; start < 2; ++start) {
        const auto store = open_salvaging_leveldb(table.parent_path()).value();
        store->compact("0", "9");
        KvBatch batch;
        batch.put("31", "new");
        REQUIRE(store->write(batch, /*sync=*/true));
        CHECK(store->is_damaged());
        CHECK(store->get("31").value() == "new");
        for (const std::string key : {"1", "2", "3", "4", "5"}) {
            const auto value = store->get(key);
            CHECK(value.has_value() == (lost.find(key) == std::string::npos));
            CHECK((value ? value->has_value() : value.error().code == Code::kCorrupt));
        }
    }
    CHECK(read(database.find(".damaged")) == damaged);
    REQUIRE(forget_loss(table.parent_path(), table.filename()));
    CHECK_FALSE(open_salvaging_leveldb(table.parent_path()).value()->is_damaged());
}

TEST_CASE("after a damaged note any key may be lost", "[store][leveldb]") {
    LostSpans lost;
    lost.add_note("x62 x63\nx74 -\n");
    CHECK((lost.touch("b1") && lost.touch("z") && !lost.touch("d")));
    lost.add_note(Bytes(8, '\0'));
    CHECK(lost.touch("d"));
}

TEST_CASE("the writes on both sides of a hole in a log can be read", "[store][leveldb]") {
    const Database database;
    const auto ends = fill(database, {100, 70'000, 100, 70'000});
    write(database.log(), without_sector(read(database.log()), (ends[1] + 40'000) / kSector));
    std::string keys;
    REQUIRE(visit_remains(database.log(), [&](ByteView key, ByteView) { keys.append(key); }));
    CHECK(keys == "134");
}

Status write_without_room(KvStore& store, const KvBatch& batch) {
    ::rlimit old{};
    ::getrlimit(RLIMIT_FSIZE, &old);
    const ::rlimit tight{1'000, old.rlim_max};
    const auto handler = std::signal(SIGXFSZ, SIG_IGN);
    ::setrlimit(RLIMIT_FSIZE, &tight);
    Status status = store.write(batch, /*sync=*/true);
    ::setrlimit(RLIMIT_FSIZE, &old);
    std::signal(SIGXFSZ, handler);
    return status;
}

TEST_CASE("writes that follow a failed one last", "[store][leveldb]") {
    const Database database;
    auto store = database.open().value();
    KvBatch batch;
    batch.put("key", value_of(50'000));
    const Status failed = write_without_room(*store, batch);
    REQUIRE_FALSE(failed);
    CHECK(failed.error().code == Code::kIo);  // although the path contains "lock "
    REQUIRE(store->write(batch, /*sync=*/true));
    store.reset();
    CHECK(database.open().value()->get("key").value() == batch.items()[0].value);
}

TEST_CASE("a database compacts in the background and closes", "[store][leveldb]") {
    const Database database;
    for (int start = 0; start < 12; ++start) {
        fill(database, {100, 100});
    }
    auto store = database.open().value();
    KvBatch batch;
    batch.put("large", Bytes(17U << 20U, 'x'));
    for (int turn = 0; turn < 3; ++turn) {  // the third waits until the first is in a table
        REQUIRE(store->write(batch, /*sync=*/false));
    }
    store.reset();
    CHECK(database.open().value()->scan({{}, {}, 9}).value().size() == 3);
}

TEST_CASE("a vote log that lost confirmed votes is refused", "[store][witness]") {
    const Database folder;
    const std::string votes = folder.file("votes");
    REQUIRE(VoteLog::create(posix_env(), votes));
    const auto log = VoteLog::open(posix_env(), votes).value();
    const auto empty = log->size_bytes();
    REQUIRE(log->append({{1, "a vote"}}));
    REQUIRE(log->sync());
    const Bytes witness = read(votes + "/SYNCED");
    fs::resize_file(votes + "/votes.log", empty);
    CHECK_FALSE(VoteLog::read(posix_env(), votes).has_value());
    REQUIRE(log->rewrite({}));  // shorter by right, even if the witness lags
    write(votes + "/SYNCED", witness);
    CHECK(VoteLog::read(posix_env(), votes).has_value());
}

TEST_CASE("a vote log that 1e4ed69 pruned has lost nothing", "[store][witness]") {
    const Database folder;
    const std::string votes = folder.file("votes");
    const std::string path = votes + "/votes.log";
    REQUIRE(VoteLog::create(posix_env(), votes));
    const Bytes empty = read(path);
    auto log = VoteLog::open(posix_env(), votes).value();
    REQUIRE(log->append({{1, "a vote"}}));
    REQUIRE(log->sync());
    SECTION("a new log") {}
    SECTION("a reopened log") { log = VoteLog::open(posix_env(), votes).value(); }
    SECTION("a rewritten log") { REQUIRE(log->rewrite({{1, "a kept vote"}})); }
    const Bytes shorter = read(path);
    REQUIRE(log->append({{1, "another vote"}}));
    REQUIRE(log->sync());
    write(path, shorter);
    CHECK_FALSE(VoteLog::read(posix_env(), votes).has_value());

    // That release keeps the salt and leaves the witness alone.
    Bytes kept = Bytes(kRecordHeaderBytes, '\0') + Bytes("\1\0\0\0\5floor", 10);
    seal_record(kept, 1, parse_record_header(shorter).value().salt);
    write(path, shorter.substr(0, empty.size()) + kept);
    CHECK(VoteLog::open(posix_env(), votes).has_value());
}

TEST_CASE("a file that cannot be looked up is not absent", "[store]") {
    const Database folder;
    fs::create_directory(folder.file(""));
    fs::create_symlink("loop", folder.file("loop"));
    CHECK_FALSE(is_present(posix_env(), folder.file("loop")).has_value());
    CHECK_FALSE(is_present(posix_env(), folder.file("none")).value());
}

}  // namespace
}  // namespace sanquan
