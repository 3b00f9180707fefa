// Goal: an answer shows one state and names it, and each caller finds the records that are its business and no others.
// Method: a ledger that changes every record while it is read; then records of several parties, asked for by each.
#include <boost/json/array.hpp>
#include <set>

#include "ledger/base/amount.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_record.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

using testing::key_of;

constexpr std::uint64_t kAssets = 1'100;  // several ranges

std::string asset_code(std::uint64_t serial, const char* sector = "S01") {
    return format(AssetCode{"530000", sector, serial});
}
std::string given(char letter, std::uint64_t number) {
    return std::string(1, letter) + "-" + std::string(23, 'a') + std::to_string(number);
}

// Every record says the height of the state that it stands in.
void stamp_records(MapView& view, Height height) {
    wire::AssetRecord asset;
    asset.set_access(wire::PUBLIC);
    asset.set_certificate(std::to_string(height.value));
    for (std::uint64_t i = 1; i <= kAssets; ++i) {
        asset.clear_owners();
        asset.add_owners()->set_organisation(i % 2 == 0 ? "X-EVEN" : "X-ODD");
        view.entries[keys::asset(asset_code(i))] = encode(asset);
    }
    wire::OrganisationRecord organisation;
    organisation.set_registered_ms(height.value);
    view.entries[keys::organisation("X-BANK")] = encode(organisation);
    wire::RoleRecord role;
    role.set_granted_ms(height.value);
    view.entries[keys::role("X-BANK", wire::SETTLEMENT_BANK)] = encode(role);
    wire::BalanceRecord balance;
    balance.set_amount(Amount(height.value).encode());
    view.entries[keys::balance("X-BANK", "CNY")] = encode(balance);
    wire::SupplyRecord supply;
    supply.set_issued(Amount(height.value).encode());
    view.entries[keys::supply("CNY")] = encode(supply);
}

std::string stamp_of(const boost::json::object& answer) {
    return std::string(answer.at("stamp").at("height").as_string());
}

TEST_CASE("an answer is of the state that its stamp names", "[gateway][listing]") {
    Server server;
    const auto bank = SigningKey::generate();
    server.ledger.add_member("X-BANK", bank);
    stamp_records(server.ledger.view(), Height{1});
    // Two: the rest of a page is found gone, and left to the next one.
    server.ledger.change_while_read(GENERATE(2U, 1'000U), &stamp_records);
    auto client = server.client();
    client.authenticate_with(&bank);

    const auto organisation = client.get("/v1/organisations/X-BANK").value();
    CHECK(organisation.at("organisation").at("registered_ms").as_string() ==
          stamp_of(organisation));
    CHECK(organisation.at("roles").at(0).at("granted_ms").as_string() == stamp_of(organisation));
    const auto balances = client.get("/v1/balances/X-BANK").value();
    CHECK(balances.at("balances").at("CNY").as_string() == stamp_of(balances));
    const auto supply = client.get("/v1/supply").value();
    CHECK(supply.at("supply").at("CNY").at("issued").as_string() == stamp_of(supply));

    std::set<std::string> codes;
    std::string cursor;
    do {
        const auto page = client
                              .get("/v1/assets?owner=X-ODD&limit=500" +
                                   (cursor.empty() ? "" : "&cursor=" + cursor))
                              .value();
        for (const auto& item : page.at("assets").as_array()) {
            REQUIRE(item.at("asset").at("certificate").as_string() == stamp_of(page));
            CHECK(codes.insert(std::string(item.at("code").as_string())).second);
        }
        const auto* next = page.if_contains("next_cursor");
        cursor = next == nullptr ? "" : std::string(next->as_string());
    } while (!cursor.empty());
    CHECK(codes.size() == kAssets / 2);
}

// Members with a key of their own name, an open and a closed asset, and what was made of them.
struct Market {
    Market() {
        server.ledger.begin_with(testing::decoded_sample());
        auto& entries = server.ledger.view().entries;
        for (const auto& [code, access] :
             {std::pair(open, wire::PUBLIC), std::pair(closed, wire::RESTRICTED_PUBLIC)}) {
            wire::AssetRecord asset;
            asset.set_access(access);
            asset.add_owners()->set_organisation("X-OW");
            entries[keys::asset(code)] = encode(asset);
        }
        add_listing(1, open);
        add_listing(2, closed);
        wire::OrderRecord order;
        order.set_id(given('O', 1));
        order.set_asset(closed);
        order.set_buyer("X-US");
        order.set_seller("X-PC1");
        entries[keys::order(order.id())] = encode(order);
    }
    void add_listing(std::uint64_t number, const std::string& code) {
        wire::ListingRecord listing;
        listing.set_id(given('L', number));
        listing.set_seller("X-PC1");
        listing.mutable_terms()->set_asset(code);
        listing.mutable_terms()->add_split()->set_organisation("X-OW");
        server.ledger.view().entries[keys::listing(listing.id())] = encode(listing);
    }
    // As the organisation whose key has that name; as a stranger without one.
    Result<boost::json::object> get(const std::string& who, const std::string& target) {
        auto client = server.client();
        const auto key = key_of(who);
        client.authenticate_with(who.empty() ? nullptr : &key);
        return client.get(target);
    }

    Server server;
    const std::string open = asset_code(1);
    const std::string closed = asset_code(2);
};

TEST_CASE("a listing is shown to whoever may know of its asset", "[gateway]") {
    Market market;
    struct Row {
        const char* who;
        std::size_t listings;
        bool sees_split;
    };
    for (const Row& row : {Row{"", 1, false}, Row{"X-PC2", 2, false}, Row{"X-PC1", 2, true},
                           Row{"X-OW", 2, true}, Row{"X-SA1", 2, true}, Row{"X-SA2", 2, false}}) {
        INFO(row.who);
        const auto answer = market.get(row.who, "/v1/market/listings").value();
        const auto& listings = answer.at("listings").as_array();
        REQUIRE(listings.size() == row.listings);
        CHECK(listings[0].at("terms").at("asset").as_string() == market.open);
        CHECK(!listings[0].at("terms").at("split").as_array().empty() == row.sees_split);
        CHECK(listings[0].as_object().contains("split_hidden") != row.sees_split);
        CHECK(listings[0].at("effective_status").as_string() == "LISTING_EXPIRED");
        const auto one = market.get(row.who, "/v1/market/listings/" + given('L', 2));
        CHECK(one.has_value() == (row.listings == 2));
        CHECK((one || one.error().code == Code::kAuthenticationRequired));
    }
    CHECK(market.get("", "/v1/market/listings?status=LSITED").error().code == Code::kBadRequest);
    CHECK(market.get("", "/v1/assets?status=LISTED").error().code == Code::kBadRequest);
}

TEST_CASE("the list of orders holds those that the caller may open one by one", "[gateway]") {
    Market market;
    for (const char* who : {"X-US", "X-PC1", "X-OW", "X-SA1", "X-IA", "X-SA2", "X-PC2", "X-BANK"}) {
        INFO(who);
        const auto listed = market.get(who, "/v1/market/orders").value();
        const auto one = market.get(who, "/v1/market/orders/" + given('O', 1));
        const std::set<std::string> entitled = {"X-US", "X-PC1", "X-OW", "X-SA1", "X-IA"};
        CHECK(one.has_value() == entitled.contains(who));
        CHECK(listed.at("orders").as_array().size() == (one ? 1U : 0U));
    }
}

// Of each kind one record that X-PC1 made or that concerns X-OW's closed asset.
void add_records(Market& market) {
    auto& entries = market.server.ledger.view().entries;
    wire::NegotiationRecord negotiation;
    negotiation.set_listing(given('L', 2));
    negotiation.set_consumer("X-US");
    negotiation.set_provider("X-PC1");
    entries[keys::negotiation("N-1")] = encode(negotiation);
    wire::ProposalRecord proposal;
    proposal.set_proposer("X-LG1");
    entries[keys::proposal("GP-1")] = encode(proposal);
    wire::TenderRecord tender;
    tender.set_organiser("X-SA2");
    entries[keys::tender("T-1")] = encode(tender);
    entries[keys::bid("T-1", "X-PC2")] = encode(wire::BidRecord());
    wire::FreezeRecord freeze;
    freeze.set_by("X-IA");
    entries[keys::freeze(keys::asset(market.closed))] = encode(freeze);
    wire::ObjectionRecord objection;
    entries[keys::objection(market.closed, "X-CA")] = encode(objection);
    wire::BalanceRecord balance;
    balance.set_amount(Amount(3).encode());
    entries[keys::balance("X-US", "CNY")] = encode(balance);
}

TEST_CASE("a record is read by those whose business it is, in lists and alone", "[gateway]") {
    Market market;
    add_records(market);
    const std::map<std::string, std::set<std::string>> readers = {
        {"network",
         {"", "X-US", "X-PC1", "X-PC2", "X-OW", "X-SA1", "X-SA2", "X-LG2", "X-CA", "X-BANK"}},
        {"tender/T-1",
         {"", "X-US", "X-PC1", "X-PC2", "X-OW", "X-SA1", "X-SA2", "X-LG2", "X-CA", "X-BANK"}},
        {"negotiation/N-1", {"X-US", "X-PC1", "X-OW", "X-SA1"}},
        {"proposal/GP-1", {"X-LG2"}},
        {"bid/T-1/X-PC2", {"X-PC2", "X-SA2"}},
        {"freeze/asset/" + market.closed, {"X-OW", "X-SA1"}},
        {"objection/" + market.closed + "/X-CA", {"X-CA", "X-OW", "X-SA1"}},
        {"balance/X-US/CNY", {"X-US", "X-BANK"}}};
    for (const auto& [key, allowed] : readers) {
        for (const std::string who :
             {"", "X-US", "X-PC1", "X-PC2", "X-OW", "X-SA1", "X-SA2", "X-LG2", "X-CA", "X-BANK"}) {
            INFO(key << " for " << who);
            const auto one = market.get(who, "/v1/records?key=" + key);
            REQUIRE(one.has_value() == allowed.contains(who));
            CHECK((one || one.error().code ==
                              (who.empty() ? Code::kAuthenticationRequired : Code::kForbidden)));
            auto client = market.server.client();
            const auto secret = key_of(who);
            client.authenticate_with(who.empty() ? nullptr : &secret);
            CHECK(client.get_file("/v1/proofs/state?key=" + key).has_value() == one.has_value());
            if (key == "network") {
                continue;
            }
            const auto list =
                market.get(who, "/v1/records?key=" + key.substr(0, key.find('/') + 1));
            if (list) {
                CHECK(list->at("records").as_array().size() == (one ? 1U : 0U));
            } else {
                CHECK(who.empty());
            }
        }
    }
    CHECK(market.get("", "/v1/records?key=tender/T-2").error().code == Code::kNotFound);
    CHECK(market.get("", "/v1/records").error().code == Code::kBadRequest);
}

TEST_CASE("every record that genesis makes is one that the API can show", "[gateway]") {
    Market market;
    for (const auto& [key, value] : market.server.ledger.view().entries) {
        INFO(key);
        CHECK(decode_record(key, value) != nullptr);
    }
}

TEST_CASE("rights of the past cost one look at each record, and a gap is no answer", "[gateway]") {
    Market market;
    auto& entries = market.server.ledger.view().entries;
    wire::GrantRecord grant;
    grant.set_asset(market.open);
    grant.set_right(wire::USAGE);
    wire::GrantIndexRecord index;
    for (std::uint64_t i = 1; i <= 3; ++i) {
        entries[keys::grant(given('G', i))] = encode(grant);
        index.add_grants(given('G', i));
        grant.set_parent(given('G', i));
    }
    entries[keys::grants(market.open)] = encode(index);
    const std::string target = "/v1/rights?asset=" + market.open + "&at=1";
    const auto rights = market.get("X-OW", target);
    REQUIRE(rights);
    CHECK(rights->at("grants").as_array().size() == 3);
    market.server.ledger.lose_past(Code::kTooLong);
    CHECK(market.get("X-OW", target).error().code == Code::kTooLong);  // not "no such asset"
    CHECK(market.get("X-OW", target + "&holder=X-US").error().code == Code::kTooLong);
}

TEST_CASE("nodes and epochs say who validates now and who will", "[gateway]") {
    Market market;
    auto& entries = market.server.ledger.view().entries;
    // From height 9 on node-3 gives way.
    auto set = genesis_validators(testing::decoded_sample());
    set.epoch = Epoch{1};
    set.validators.pop_back();
    wire::EpochRecord epoch;
    epoch.set_validator_set(encode_validator_set(set));
    epoch.set_first_height(9);
    epoch.set_decided_by("GP-1");
    entries[keys::epoch(Epoch{1})] = encode(epoch);
    wire::EpochsRecord epochs;
    epochs.set_count(2);
    entries[keys::epochs()] = encode(epochs);

    const auto nodes = market.get("", "/v1/nodes").value();
    std::set<std::string> now;
    std::set<std::string> next;
    for (const auto& node : nodes.at("nodes").as_array()) {
        const std::string name(node.at("name").as_string());
        CHECK_FALSE(node.at("node").at("organisation").as_string().empty());
        if (node.at("validator_now").as_bool()) {
            now.insert(name);
        }
        if (node.at("validator_next").as_bool()) {
            next.insert(name);
        }
    }
    CHECK(nodes.at("nodes").as_array().size() == 5);
    CHECK(now == std::set<std::string>{"node-0", "node-1", "node-2", "node-3"});
    CHECK(next == std::set<std::string>{"node-0", "node-1", "node-2"});

    const auto first = market.get("", "/v1/epochs?limit=1").value();
    const auto& newest = first.at("epochs").as_array().at(0);
    CHECK(newest.at("number").as_string() == "1");
    CHECK(newest.at("first_height").as_string() == "9");
    CHECK(newest.at("validators").as_array().size() == 3);
    const std::string cursor(first.at("next_cursor").as_string());
    const auto second = market.get("", "/v1/epochs?cursor=" + cursor).value();
    CHECK(second.at("epochs").as_array().at(0).at("number").as_string() == "0");
    CHECK_FALSE(second.contains("next_cursor"));
    for (const char* wrong : {"2", "-1", "x", ""}) {
        CHECK(market.get("", std::string("/v1/epochs?cursor=") + wrong).error().code ==
              Code::kBadRequest);
    }
}

TEST_CASE("a draft is read by those who are to sign it", "[gateway]") {
    Market market;
    wire::SubmitDraft terms;
    terms.set_reference("joint sale");
    terms.add_signers("X-US");
    terms.add_operations()->mutable_settle_order()->set_order("O-1");
    wire::DraftRecord draft;
    draft.set_submitter("X-PC1");
    draft.set_draft(encode(terms));
    draft.set_status(wire::DRAFT_OPEN);
    auto& entries = market.server.ledger.view().entries;
    entries[keys::draft("D-1")] = encode(draft);
    draft.set_status(wire::DRAFT_DONE);
    entries[keys::draft("D-2")] = encode(draft);
    for (const char* who : {"X-PC1", "X-US", "X-IA"}) {
        INFO(who);
        const auto list = market.get(who, "/v1/drafts").value();
        REQUIRE(list.at("drafts").as_array().size() == 1);
        const auto one = market.get(who, "/v1/drafts/D-1").value();
        CHECK(one.at("draft") == list.at("drafts").at(0));
        CHECK(one.at("draft").at("content").as_string() ==
              hash(HashAlgorithm::kSha256, {draft.draft()}).hex());
        CHECK(one.at("draft").at("draft").at("operations").at(0).at("settle_order").at("order") ==
              "O-1");
        CHECK(market.get(who, "/v1/drafts/D-2"));
        CHECK(market.get(who, "/v1/drafts/D-3").error().code == Code::kNotFound);
    }
    CHECK(market.get("X-PC2", "/v1/drafts").value().at("drafts").as_array().empty());
    CHECK(market.get("X-PC2", "/v1/drafts/D-1").error().code == Code::kForbidden);
    CHECK(market.get("", "/v1/drafts").error().code == Code::kAuthenticationRequired);
}

}  // namespace
}  // namespace sanquan::node
