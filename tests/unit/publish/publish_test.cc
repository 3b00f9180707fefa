// Goal: `publish` keeps its copy first and never publishes twice, and `serve clean` deletes nothing that somebody can claim.
// `serve rebuild` finds what the ledger names.
// Method: a real folder beside a ledger whose answers the test scripts.
#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <chrono>
#include <fstream>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/seller/storage/kept_editions.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/trade/publish/cleaning.h"
#include "client/trade/publish/publishing.h"
#include "client/trade/publish/rebuilding.h"
#include "client/trade/sell/files/packed_folder.h"
#include "client/trade/sell/sale_note.h"
#include "ledger/codec/json_format.h"
#include "tests/support/catch.h"
#include "tests/support/fake_answer.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::trade {
namespace {

namespace fs = std::filesystem;
using Object = boost::json::object;

std::string digest_of_text(const std::string& text, const Bytes& salt = {}) {
    return hash(HashAlgorithm::kSha256, {salt, text}).hex();
}

boost::json::array array_of(const std::vector<Object>& objects) {
    boost::json::array array;
    array.insert(array.end(), objects.begin(), objects.end());
    return array;
}

// It knows one asset, A-1, whose edition 1 is "first".
class EditionLedger final : public Ledger {
  public:
    Object series{{"live", true}};
    Object asset{{"content", digest_of_text("first")}, {"source_class", "ENTERPRISE_DATA"}};
    Object undeliverable;
    std::vector<Object> editions{
        {{"number", 1}, {"content", digest_of_text("first")}, {"state", "OK"}}};
    std::map<std::string, Object> answers;  // to other targets, by their beginning
    Code dry_run = Code::kOk;
    Code verdict = Code::kOk;
    bool loses_receipt = false;
    std::size_t hidden = 0;  // so many editions are too old for a page of the newest
    std::function<void()> before_sending = [] {};
    std::vector<wire::Operation> sent;

    [[nodiscard]] const Member& member() const override { return member_; }
    TimeMs time() override { return {}; }
    Result<ProvenTrade> prove_trade(const std::string& /*id*/) override {
        return fail(Code::kNotFound);
    }

    Result<Object> get(const std::string& target) override {
        SANQUAN_TRY_ASSIGN(const auto answer, look_up(target));
        return boost::json::parse(boost::json::serialize(api::completed(shape_at(target), answer)))
            .as_object();
    }

    Result<Object> post(const std::string& /*target*/, const Object& /*body*/) override {
        return api::completed(api::DryRun::kShape, receipt(dry_run, 1));
    }

    Result<Sent> send(const Submission& submission) override {
        before_sending();
        const wire::Operation& operation = sent.emplace_back(submission.operations.front());
        if (verdict != Code::kOk) {
            return Sent{receipt(verdict, 1), verdict, {}};
        }
        const bool adds = operation.has_record_collection();
        Object& edition = editions.emplace_back(to_json(
            adds ? operation.record_collection().edition() : operation.process_asset().edition()));
        edition["number"] = editions.size();
        edition["content"] = to_hex(adds ? operation.record_collection().content()
                                         : operation.process_asset().steps(0).output());
        edition["state"] = adds ? "OK" : "EDITION_WAITING";
        return std::exchange(loses_receipt, false)
                   ? fail(Code::kTimeout)
                   : Result<Sent>(Sent{receipt(Code::kOk, editions.size()), Code::kOk, {}});
    }

  private:
    static Object receipt(Code code, std::size_t edition) {
        const Object fact{{"name", "edition"}, {"value", std::to_string(edition)}};
        const Object result{{"code", text(code)}, {"facts", array_of({fact})}};
        return api::completed(api::Outcome::kShape,
                              {{"receipt", Object{{"results", array_of({result})}}}});
    }

    static const api::Shape& shape_at(const std::string& target) {
        for (const auto& [part, shape] : {std::pair{"/editions/", &api::EditionAnswer::kShape},
                                          {"/editions?", &api::EditionPage::kShape},
                                          {"/customers", &api::CustomerPage::kShape},
                                          {"/v1/assets?", &api::AssetPage::kShape},
                                          {"/assets?", &api::ServedAssetPage::kShape},
                                          {"/services/", &api::ServiceAnswer::kShape},
                                          {"/orders/", &api::OrderAnswer::kShape},
                                          {"/orders?", &api::OrderPage::kShape},
                                          {"/access", &api::AccessAnswer::kShape},
                                          {"/meters", &api::MeterPage::kShape}}) {
            if (target.find(part) != std::string::npos) {
                return *shape;
            }
        }
        return api::Asset::kShape;
    }

    Result<Object> look_up(const std::string& target) {
        for (const auto& [beginning, answer] : answers) {
            if (target.starts_with(beginning)) {
                return answer;
            }
        }
        const std::string path = "/v1/assets/A-1";
        if (target.starts_with(path + "/editions/")) {
            return Object{
                {"edition", editions.at(std::stoul(target.substr(path.size() + 10)) - 1)}};
        }
        if (target.starts_with(path + "/editions?")) {
            std::vector<Object> page = editions;
            if (target.find("newest=true") != std::string::npos) {
                std::ranges::reverse(page);
                page.resize(page.size() - hidden);
            }
            return Object{
                {"series", series}, {"editions", array_of(page)}, {"undeliverable", undeliverable}};
        }
        if (target.starts_with("/v1/assets/") && !target.starts_with(path)) {
            return fail(Code::kNotFound);
        }
        return target == path ? Object{{"asset", asset}} : Object();
    }

    Member member_{{}, "X-SELLER"};
};

struct Publisher {
    TemporaryFolder home;
    Session session;
    SellerLedger seller{std::make_unique<EditionLedger>(), home.path / "serve"};
    EditionLedger& ledger = dynamic_cast<EditionLedger&>(*seller.ledger);

    Publisher() {
        client::Profile profile;
        profile.chain = sanquan::testing::decoded_sample().chain;
        profile.nodes = {{"unused", "127.0.0.1", "1", std::string(64, '0'), ""}};
        profile.keys_dir = profile.passphrase_file = profile.genesis = "absent";
        session.profile_dir = write("client.toml", client::profile_toml(profile));
    }

    std::string write(const std::string& name, const std::string& content) const {
        std::ofstream(home.path / name) << content;
        return home.path / name;
    }

    Result<Publication> try_publish(const std::string& name, const std::string& content,
                                    PublishRequest request = {}) const {
        request.asset = request.asset.empty() ? "A-1" : request.asset;
        request.file = write(name, content);
        return publish_edition(session, seller, request);
    }

    PublishOutcome publish(const std::string& name, const std::string& content,
                           const PublishRequest& request = {}) const {
        const auto done = try_publish(name, content, request);
        if (!done) {
            FAIL(to_string(done.error()));
        }
        return done->outcome;
    }

    [[nodiscard]] bool has_copy(const std::string& content, const Bytes& salt = {}) const {
        return seller::find_kept_edition(seller.folder, "A-1", digest_of_text(content, salt))
            .has_value();
    }

    void lose_copies() const { fs::remove_all(seller.folder / seller::kEditionsFolder); }

    // The editions of the copies that would be deleted.
    [[nodiscard]] std::vector<std::uint64_t> spare(const CleaningScope& scope = {}) const {
        std::vector<std::uint64_t> numbers;
        const auto plan = plan_cleaning(session, seller, scope);
        for (const SpareCopy& one : plan.value().spare) {
            numbers.push_back(one.edition);
        }
        return numbers;
    }
};

PublishRequest dated(const std::string& date) { return {.asset = {}, .file = {}, .date = date}; }
PublishRequest replacing(std::uint32_t number) {
    return {.asset = {}, .file = {}, .replaces = number};
}

constexpr auto kRecorded = PublishOutcome::kRecorded;
constexpr auto kRepeated = PublishOutcome::kRepeated;
using Numbers = std::vector<std::uint64_t>;

TEST_CASE_METHOD(Publisher, "without signed inspections, the last kept table is compared",
                 "[publish]") {
    publish("rain.csv", "day,rain_mm\n2026-01-01,3\n");
    for (const char* page : {"<html>502</html>", "<html>503</html>"}) {
        const Publication done = try_publish("rain.csv", page).value();
        CHECK(
            (done.outcome == PublishOutcome::kRecorded && done.check.value().findings.size() == 1));
    }
    const std::string phones = "shop,phone\nNorth,13887214509\n";
    CHECK(publish("rain.csv", phones) == PublishOutcome::kRefused);
    CHECK((!has_copy(phones) && ledger.sent.size() == 3));
}

TEST_CASE_METHOD(Publisher, "the copy exists before the edition is signed", "[publish]") {
    ledger.before_sending = [this] { CHECK(has_copy(ledger.sent.empty() ? "12 mm" : "13 mm")); };
    CHECK(publish("rain-2026-12-28.csv", "12 mm") == kRecorded);
    const wire::EditionNote& note = ledger.sent.at(0).record_collection().edition();
    CHECK(note.date() == "2026-12-28");
    CHECK(note.name() == "rain-2026-12-28.csv");
    CHECK(note.size() == 5);

    CHECK(publish("fixed-2027-01-05.csv", "13 mm", replacing(2)) == kRecorded);
    CHECK(ledger.sent.at(1).record_collection().edition().date().empty());
}

TEST_CASE_METHOD(Publisher, "a job that runs again publishes nothing", "[publish]") {
    ledger.loses_receipt = true;
    CHECK_FALSE(try_publish("rain-2026-12-28.csv", "0 mm"));
    CHECK(has_copy("0 mm"));
    CHECK(publish("rain-2026-12-28.csv", "0 mm") == kRepeated);
    CHECK(publish("today.csv", "0 mm") == kRepeated);

    // The same bytes may be the data of another day, and the earlier day is still known.
    CHECK(publish("rain-2026-12-29.csv", "0 mm") == kRecorded);
    CHECK(publish("today.csv", "0 mm", dated("2026-12-30")) == kRecorded);
    CHECK(publish("rain-2026-12-28.csv", "0 mm") == kRepeated);

    ledger.editions.back()["withdrawn_ms"] = "5";
    CHECK(publish("rain-2026-12-30.csv", "0 mm") == kRepeated);
    CHECK(publish("fixed.csv", "1 mm", replacing(2)) == kRecorded);
    CHECK(publish("better.csv", "2 mm", replacing(5)) == kRecorded);
    CHECK(publish("fixed.csv", "1 mm", replacing(2)) == kRepeated);
    CHECK(ledger.sent.size() == 5);
}

TEST_CASE_METHOD(Publisher, "a repeat puts a missing or damaged copy back", "[publish]") {
    CHECK(publish("rain-2026-12-28.csv", "12 mm", dated("2026-12-27")) == kRecorded);
    std::ofstream(
        seller::find_kept_edition(seller.folder, "A-1", digest_of_text("12 mm")).value().path)
        << "x";
    CHECK(try_publish("today.csv", "12 mm").value().is_copy_new);
    CHECK_FALSE(try_publish("today.csv", "12 mm").value().is_copy_new);

    // The advice for an undeliverable offer names no date.
    lose_copies();
    ledger.undeliverable["edition"] = 2;
    CHECK(publish("rain-2026-12-28.csv", "12 mm") == kRepeated);
    CHECK(has_copy("12 mm"));

    ledger.hidden = 1;
    ledger.dry_run = Code::kEditionExists;
    CHECK(publish("old.csv", "first") == kRepeated);
    CHECK(has_copy("first"));
    CHECK(ledger.sent.size() == 1);
}

TEST_CASE_METHOD(Publisher, "a stopped edition gets no copy again", "[publish]") {
    ledger.editions.front()["state"] = GENERATE("EDITION_STOPPED", "CONTENT_WITHDRAWN");
    CHECK(publish("old.csv", "first") == kRepeated);
    CHECK_FALSE(has_copy("first"));
}

TEST_CASE_METHOD(Publisher, "a refusal, a dry run and bad input leave no copy", "[publish]") {
    PublishRequest request;
    request.is_dry_run = true;
    CHECK(publish("a.csv", "a", request) == PublishOutcome::kNotSigned);
    CHECK(publish("a.csv", "first", request) == kRepeated);
    ledger.dry_run = Code::kSeriesNotApproved;
    CHECK(try_publish("a.csv", "a").value().refusal == Code::kSeriesNotApproved);
    CHECK(try_publish("a.csv", "").error().code == Code::kBadRequest);
    CHECK(try_publish("a.csv", "a", dated("2026-02-30")).error().code == Code::kBadRequest);
    CHECK(try_publish("a.csv", "a", {"../keys", {}}).error().code == Code::kBadAssetCode);
    CHECK(try_publish("a.csv", "a", {"A-2", {}}).error().code == Code::kNotFound);
    for (const char* file : {"absent.csv", "s3://lake", "s3://lake/a.csv"}) {
        CHECK(publish_edition(session, seller, {"A-1", file}).error().code == Code::kBadRequest);
    }
    CHECK(ledger.sent.empty());
    CHECK(seller::load_kept_assets(seller.folder).empty());

    ledger.dry_run = Code::kOk;
    ledger.verdict = Code::kSeriesNotApproved;
    CHECK(publish("a.csv", "a") == PublishOutcome::kRefused);
    CHECK_FALSE(has_copy("a"));
}

TEST_CASE_METHOD(Publisher, "editions keep the asset's salt, and personal data gets one",
                 "[publish]") {
    SECTION("from the list of files, and then from the copies") {
        const Bytes salt(kDigestBytes, 's');
        REQUIRE(seller::add_served_files(
            seller.folder, {{.asset = "A-1", .path = write("1.csv", "first"), .salt = salt}}));
        CHECK(publish("a.csv", "a") == kRecorded);
        fs::remove(seller.folder / seller::kFileListName);
        CHECK(publish("b.csv", "b") == kRecorded);
        CHECK(has_copy("a", salt));
        CHECK(has_copy("b", salt));
    }
    SECTION("on a machine that has none") {
        ledger.asset["source_class"] = "PERSONAL_DATA";
        CHECK(publish("a.csv", "a") == kRecorded);
        CHECK(member_text(ledger.editions.back(), "content") != digest_of_text("a"));
        CHECK(publish("a.csv", "a") == kRepeated);
    }
}

TEST_CASE_METHOD(Publisher, "a one-off file is corrected by a processing step, after a question",
                 "[publish]") {
    ledger.series["live"] = false;
    PublishRequest request;
    request.agrees_to_correct = [] { return false; };
    CHECK(publish("a-2026-12-28.csv", "first", request) == kRepeated);
    CHECK(publish("a.csv", "second", request) == PublishOutcome::kNotSigned);
    CHECK_FALSE(has_copy("second"));
    CHECK(publish("a.csv", "second") == kRecorded);
    CHECK(publish("a.csv", "second") == kRepeated);
    const wire::ProcessAsset& correction = ledger.sent.at(0).process_asset();
    CHECK(correction.has_edition());
    CHECK(correction.steps(0).standard() == "GBT-36344-2018");
    CHECK(to_hex(correction.steps(0).input()) == digest_of_text("first"));
    CHECK(correction.steps(0).operator_() == "X-SELLER");
}

TEST_CASE_METHOD(Publisher, "a server stores any edition, but publishes only if it is allowed",
                 "[publish]") {
    seller.is_server = true;
    CHECK(publish("old.csv", "first") == kRepeated);
    CHECK(has_copy("first"));
    ledger.series["publishers"] = array_of({{{"organisation", "X-SELLER"}, {"by_server", false}},
                                            {{"organisation", "X-OTHER"}, {"by_server", true}}});
    CHECK_THAT(try_publish("a.csv", "a").error().context,
               Catch::Contains("edition allow A-1 X-SELLER --server"));
    ledger.series["publishers"] = array_of({{{"organisation", "X-SELLER"}, {"by_server", true}}});
    CHECK(publish("a.csv", "a") == kRecorded);
    ledger.series["live"] = false;
    CHECK(try_publish("b.csv", "b").error().code == Code::kDeliveryKeyOnly);
}

TEST_CASE_METHOD(Publisher, "a folder is published as a ZIP file, of which only the copy stays",
                 "[publish]") {
    fs::create_directory(home.path / "2026-12-28");
    write("2026-12-28/a.csv", "a");
    for (const PublishOutcome outcome : {kRecorded, kRepeated}) {
        CHECK(
            publish_edition(session, seller, {"A-1", home.path / "2026-12-28/"}).value().outcome ==
            outcome);
    }
    CHECK(member_text(ledger.editions.back(), "name") == "2026-12-28.zip");
    CHECK(member_text(ledger.editions.back(), "date") == "2026-12-28");
    CHECK(seller::load_kept_copies(seller.folder, "A-1").size() == 1);
    for (const auto& entry : fs::recursive_directory_iterator(seller.folder)) {
        CHECK(entry.path().extension() != ".zip");
    }
}

TEST_CASE_METHOD(Publisher, "cleaning takes barred copies, except during an appeal", "[clean]") {
    for (const char* content : {"first", "b", "c", "d"}) {
        publish("a.csv", content);
    }
    CHECK(spare().empty());
    ledger.editions[1]["state"] = "EDITION_STOPPED";
    ledger.editions[2]["state"] = "CONTENT_WITHDRAWN";
    ledger.editions[3]["state"] = "SUBJECT_FROZEN";
    ledger.answers["/v1/assets/A-1/customers"] = {{"customers", array_of({{{"order", ""}}})}};
    CHECK(spare() == Numbers{2, 3});
    CHECK(spare({.asset = "A-2"}).empty());
    ledger.editions[1]["stop"] = Object{{"appealed_ms", "7"}};
    CHECK(spare() == Numbers{3});
    ledger.editions[1]["stop"] = Object{{"appealed_ms", "7"}, {"upheld_by", "X-GROUP"}};
    CHECK(spare() == Numbers{2, 3});
}

TEST_CASE_METHOD(Publisher, "cleaning keeps what is off sale while a licence includes it",
                 "[clean]") {
    for (const char* content : {"first", "b", "c"}) {
        publish("a.csv", content);
    }
    ledger.editions[0]["replaced_by"] = 3;
    ledger.editions[1]["withdrawn_ms"] = "5";
    CHECK(spare() == Numbers{1, 2});

    std::vector<Object> included = ledger.editions;
    included[0]["included"] = "EDITION_NOT_INCLUDED";
    included[1]["included"] = "SUBSCRIPTION_DISPUTED";
    ledger.answers["/v1/assets/A-1/editions?limit=500&order=O-1"] = {
        {"editions", array_of(included)}};
    Object order{{"id", "O-1"},
                 {"asset", "A-1"},
                 {"seller", "X-SELLER"},
                 {"status", "SETTLED"},
                 {"usage_grant", "G-1"}};
    const auto spare_with = [&](const char* access) {
        ledger.answers["/v1/market/orders"] = {{"orders", array_of({order})}};
        ledger.answers["/v1/access?order=O-1"] = {{"code", access}};
        return spare();
    };
    CHECK(spare_with("OK") == Numbers{1});
    CHECK(spare_with("SUBJECT_FROZEN") == Numbers{1});
    CHECK(spare_with("GRANT_EXPIRED") == Numbers{1, 2});
    order["usage_grant"] = "";
    CHECK(spare_with("OK").empty());
    order["status"] = "REFUNDED";
    CHECK(spare_with("ORDER_STATUS") == Numbers{1, 2});

    ledger.answers["/v1/services/"] = {{"assets", array_of({{{"listed", false}}})}};
    CHECK(spare() == Numbers{1, 2});
    CHECK(spare({.asset = {}, .has_unlisted = true}) == Numbers{1, 2, 3});
    ledger.answers["/v1/assets/A-1/customers"] = {{"customers", array_of({{{"order", ""}}})}};
    CHECK(spare().empty());
}

TEST_CASE_METHOD(Publisher, "a copy that no edition names stays while it is new or on sale",
                 "[clean]") {
    const auto copy =
        seller::keep_edition(session, seller.folder, {"A-1", write("a.csv", "a")}).value();
    REQUIRE(seller::keep_edition(session, seller.folder, {"NOTES", write("a.csv", "a")}));
    CHECK(spare().empty());
    fs::last_write_time(copy.path, fs::file_time_type::clock::now() - std::chrono::hours(2));
    CHECK(spare() == Numbers{0});
    ledger.answers["/v1/services/"] = {
        {"assets", array_of({{{"listed", true}, {"content", copy.fingerprint}}})}};
    CHECK(spare().empty());
}

TEST_CASE("a rebuild copies the editions that it finds, except a stopped one") {
    Publisher publisher;
    auto& ledger = publisher.ledger;
    const Bytes salt(kDigestBytes, 's');
    ledger.editions.push_back({{"number", 2}, {"content", digest_of_text("second", salt)}});
    ledger.editions.push_back(
        {{"number", 3}, {"content", digest_of_text("third")}, {"state", "EDITION_STOPPED"}});
    ledger.answers["/v1/services/"]["assets"] =
        array_of({Object{{"asset", "A-1"}, {"listed", true}}});
    ledger.answers["/v1/market/orders?"]["orders"] =
        array_of({Object{{"id", "O-1"}, {"seller", "X-SELLER"}},
                  Object{{"id", "O-2"}, {"seller", "X-OTHER"}}});
    ledger.answers["/v1/market/orders/"]["sealed"] = Object{{"step", "CONFIRMED"}};
    publisher.write("\xb0\xa1.csv", "first");
    publisher.write("2.csv", "second");
    publisher.write("3.csv", "third");
    fs::create_directory_symlink(publisher.home.path, publisher.home.path / "circle");
    const auto count_missing = [&](const FileSearch& search) {
        auto stock = load_stock(publisher.session, publisher.seller);
        REQUIRE(stock);
        CHECK(stock->keyless_orders == std::vector<std::string>{"O-1"});
        REQUIRE(restore_files(publisher.session, publisher.seller, search, stock->files));
        return std::ranges::count(stock->files, std::string(), &StockFile::found_at);
    };
    CHECK(count_missing({}) == 2);
    CHECK(count_missing({{publisher.home.path.string()}}) == 1);
    CHECK(count_missing({{publisher.home.path.string()}, {salt}}) == 0);
    publisher.write("2.csv", "overwritten");
    CHECK(count_missing({}) == 0);
    CHECK(seller::load_kept_copies(publisher.seller.folder, "A-1").size() == 2);
}

TEST_CASE("a rebuild packs a sold folder again, and tells twins apart by their names") {
    const Publisher publisher;
    const fs::path& home = publisher.home.path;
    fs::create_directory(home / "maps");
    publisher.write("maps/a.csv", "same");
    const fs::path twin = publisher.write("maps/b.csv", "same");
    const auto packed = pack_folder(publisher.session, publisher.seller.folder,
                                    load_folder_contents(publisher.session, home / "maps").value());
    std::vector<StockFile> files{
        {"A-1", digest_of_text("same"), 1, "a.csv"},
        {"A-2", digest_of_text("same"), 1, "b.csv"},
        {"A-3", digest_of_text(read_whole_file(packed.value(), 4096).value()), 1, "maps.zip"}};
    fs::remove_all(publisher.seller.folder);

    REQUIRE(restore_files(publisher.session, publisher.seller, {{home.string()}}, files));
    SellingParty party;
    party.folder = publisher.seller.folder;
    CHECK((fs::exists(files[2].found_at) && was_sold_packed(party, home / "maps")));
    Sale sale{"b.csv", {.asset = {}, .path = twin}, {}};
    REQUIRE(recall_choices(publisher.session, party, {}, sale));
    CHECK(sale.options.asset.text == "A-2");
    for (const std::string place : {"absent", "s3://unknown/object"}) {
        CHECK_FALSE(restore_files(publisher.session, publisher.seller, {{place}}, files));
    }
}

}  // namespace
}  // namespace sanquan::trade
