// Goal: whoever is party to one trade of a batch learns nothing of the others, by any route. Method: a batch of three sales
// under an exchange's signature, looked at by everybody who may ask; then the same through a gateway.
#include "node/gateway/views/transaction_view.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include "ledger/base/amount.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/asset_code.h"
#include "tests/support/catch.h"
#include "tests/support/mentions.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

struct Sale {
    std::string asset;
    const char* seller;
    const char* buyer;
    std::uint64_t price;
};

std::string traded_asset(const char* sector, std::uint64_t serial) {
    return format(AssetCode{"530000", sector, serial});
}

const std::vector<Sale>& sales() {
    static const std::vector<Sale> kSales = {{traded_asset("S01", 1), "X-S1", "X-B1", 7'111},
                                             {traded_asset("S01", 2), "X-S2", "X-B2", 7'222},
                                             {traded_asset("S02", 3), "X-S3", "X-B3", 7'333}};
    return kSales;
}

wire::Operation operation_of(const Sale& sale) {
    wire::Operation operation;
    auto& trade = *operation.mutable_trade_ownership();
    trade.set_asset(sale.asset);
    trade.set_seller(sale.seller);
    trade.set_buyer(sale.buyer);
    trade.mutable_price()->set_currency("CNY");
    trade.mutable_price()->set_amount(Amount(sale.price).encode());
    return operation;
}

// The assets stand in the state as they are after the sales.
void add_assets(MapView& view) {
    for (const Sale& sale : sales()) {
        wire::AssetRecord asset;
        auto& share = *asset.add_owners();
        share.set_organisation(sale.buyer);
        share.set_basis_points(10'000);
        view.entries[keys::asset(sale.asset)] = encode(asset);
    }
    view.entries[keys::role("X-SA1", wire::SECTOR_AUTHORITY, "S01")] = encode(wire::RoleRecord());
}

struct Batch {
    Batch() {
        auto view = std::make_shared<MapView>();
        add_assets(*view);
        state.view = std::move(view);
        body.set_sender("X-EX");
        body.set_nonce("0123456789abcdef");
        body.add_cosigners("X-COSIGNER");
        for (const Sale& sale : sales()) {
            *body.add_operations() = operation_of(sale);
            auto& result = *receipt.add_results();
            result.set_rule("trade.ownership");
            result.set_subject(sale.asset);
            auto& fact = *result.add_facts();
            fact.set_name("price");
            fact.set_value(std::to_string(sale.price));
        }
    }
    [[nodiscard]] TransactionView seen_by(const std::optional<Viewer>& viewer) const {
        return {state, body, receipt, viewer};
    }

    StateSnapshot state;
    wire::TransactionBody body;
    wire::Receipt receipt;
};

bool says(const boost::json::object& object, const std::string& text) {
    return sanquan::testing::mentions(boost::json::serialize(object), text);
}

TEST_CASE("each viewer sees its own operations of a batch, at their places", "[gateway]") {
    const Batch batch;
    struct Row {
        const char* viewer;
        std::vector<bool> sees;
    };
    const std::vector<Row> rows = {{"X-S1", {true, false, false}},
                                   {"X-B2", {false, true, false}},
                                   {"X-SA1", {true, true, false}},
                                   {"X-EX", {true, true, true}},
                                   {"X-COSIGNER", {true, true, true}}};
    for (const Row& row : rows) {
        INFO(row.viewer);
        const auto view = batch.seen_by(Viewer{row.viewer});
        const auto transaction = view.transaction();
        const auto receipt = view.receipt();
        const auto& operations = transaction.at("operations").as_array();
        REQUIRE(operations.size() == sales().size());
        for (std::size_t i = 0; i < row.sees.size(); ++i) {
            INFO(i);
            const Sale& sale = sales()[i];
            CHECK(operations[i].at("trade_ownership").is_null() != row.sees[i]);
            for (const std::string& secret :
                 {std::to_string(sale.price), std::string(sale.seller), std::string(sale.buyer)}) {
                CHECK((says(transaction, secret) || says(receipt, secret)) == row.sees[i]);
            }
            CHECK(receipt.at("results").as_array()[i].at("code").as_string() == "OK");
        }
        const bool all = row.sees == std::vector<bool>(3, true);
        CHECK(view.sees_all() == all);
        CHECK(view.check_provable().has_value() == all);
        // With the nonce, guesses at the others' prices could be tried against the id.
        CHECK(transaction.contains("nonce") == all);
        CHECK(says(transaction, "X-COSIGNER") == all);
    }
    CHECK(batch.seen_by(Viewer{"X-AUDITOR", true}).sees_all());
    for (const auto& stranger : {std::optional<Viewer>(), std::optional(Viewer{"X-OTHER"})}) {
        const auto view = batch.seen_by(stranger);
        CHECK_FALSE(view.sees_any());
        CHECK_FALSE(says(view.receipt(), "7111"));
    }
}

TEST_CASE("a draft is seen by those whom it names, not by all whose asset it is about",
          "[gateway]") {
    Batch batch;
    wire::TransactionBody drafted;
    drafted.set_sender("X-S1");
    auto& draft = *drafted.add_operations()->mutable_submit_draft();
    draft.add_signers("X-LAWYER");
    auto& trade = *draft.add_operations()->mutable_trade_ownership();
    trade.set_asset(sales()[0].asset);
    trade.set_buyer("X-NEXT");
    wire::Receipt receipt;
    receipt.add_results()->set_subject("D-1");
    // X-B1 owns the asset, X-SA1 regulates it.
    for (const auto& [viewer, sees] : std::map<std::string, bool>{{"X-S1", true},
                                                                  {"X-LAWYER", true},
                                                                  {"X-NEXT", true},
                                                                  {"X-B1", false},
                                                                  {"X-SA1", false}}) {
        INFO(viewer);
        CHECK(TransactionView(batch.state, drafted, receipt, Viewer{viewer}).sees_any() == sees);
    }
}

TEST_CASE("no route tells one party of a batch of the others", "[gateway]") {
    Server server;
    const auto exchange = SigningKey::generate();
    const auto buyer = SigningKey::generate();
    server.ledger.add_member("X-EX", exchange);
    server.ledger.add_member("X-B1", buyer);
    add_assets(server.ledger.view());
    client::TransactionBuilder builder(server.ledger.chain(), "X-EX");
    for (const Sale& sale : sales()) {
        builder.add(operation_of(sale));
    }
    const auto sent = client::sign_transaction(builder.build().value(), {&exchange}).value();
    auto client = server.client();
    REQUIRE(client.submit(sent, client::Stage::kFinal));
    const std::string id = sent.id.hex();
    const std::string transaction = "/v1/transactions/" + id;

    client.authenticate_with(&buyer);
    for (const std::string& target :
         {transaction, std::string("/v1/blocks/1"), "/v1/assets/" + sales()[0].asset + "/history",
          "/v1/assets/" + sales()[1].asset + "/history"}) {
        INFO(target);
        const auto answer = client.get(target);
        REQUIRE(answer);
        CHECK_FALSE(says(*answer, "X-B2"));
        CHECK_FALSE(says(*answer, "7222"));
        CHECK(says(*answer, "7111") == (target.find(sales()[1].asset) == std::string::npos));
    }
    const auto refused = client.get_file("/v1/proofs/receipt/" + id);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kForbidden);
    CHECK(refused.error().context.find("sanquan prove trade ") != std::string::npos);
    CHECK(client.get(transaction + "?proof=1").error().code == Code::kForbidden);
    CHECK(client.get_file("/v1/proofs/state?key=asset/" + sales()[0].asset).value() ==
          kBlankVoucher);

    client.authenticate_with(&exchange);
    CHECK(says(client.get(transaction).value(), "7222"));
    CHECK(client.get_file("/v1/proofs/receipt/" + id).value() == "voucher");
}

}  // namespace
}  // namespace sanquan::node
