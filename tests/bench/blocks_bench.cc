// sanquan_measure blocks: how long the costliest block of each step of a licence takes, beside the costliest block of sales. A sale
// weighs 1 under every rules version, so no ratio may exceed 1. Every record is parsed anew, as if each operation of the block
// concerned another asset. Figures are medians of the processor time of `apply_block`.
#include <algorithm>
#include <ctime>
#include <string>
#include <vector>

#include "contracts/apply_block.h"
#include "contracts/market/ownership/sale_terms.h"
#include "tests/bench/bench_report.h"
#include "tests/bench/options.h"
#include "tests/unit/contracts/deep_asset.h"

namespace sanquan::bench {
namespace {

using contracts::testing::CountingView;
using contracts::testing::Deep;
using contracts::testing::kDepth;

constexpr std::size_t kBlockRounds = 101;

struct Step {
    std::string sender;
    std::string text;
    std::set<std::string> cosigners = {};
};

// The milliseconds of a block that is full of such steps. The step is then carried out.
double block_ms(Deep& deep, const Step& step) {
    Transaction transaction;
    transaction.body.set_sender(step.sender);
    transaction.body.mutable_cosigners()->Add(step.cosigners.begin(), step.cosigners.end());
    wire::Operation& operation = *transaction.body.add_operations();
    SANQUAN_ASSERT(google::protobuf::TextFormat::ParseFromString(step.text, &operation));
    const contracts::BlockContext block{deep.world().chain(), Height{2}, deep.world().time(),
                                        kNewestRules};
    std::vector<std::clock_t> took;
    for (std::size_t round = 0; round < kBlockRounds; ++round) {
        const std::clock_t start = std::clock();
        const auto result =
            contracts::apply_block(block, {&transaction}, CountingView(deep.state()));
        took.push_back(std::clock() - start);
        SANQUAN_ASSERT(result.alarms.empty());
    }
    std::ranges::sort(took);
    const auto done = deep.run(step.sender, step.text, step.cosigners);
    if (done.code != "OK") {
        std::fprintf(stderr, "%s: %s\n", done.code.c_str(), step.text.c_str());
        std::abort();
    }
    const std::size_t steps = limits::kWeightPerBlockMax / done.weight;
    return static_cast<double>(took[kBlockRounds / 2]) * static_cast<double>(steps) * 1e3 /
           CLOCKS_PER_SEC;
}

// Through a broker with all its mandates: of a product with the most sources, or of an asset with the most owners.
double sales_ms() {
    const std::string sale = "trade_ownership { asset: '" + Deep::code(0) +
                             "' seller: 'OW1' buyer: 'OW2' price { currency: 'CNY' amount: 'd' } "
                             "client_reference: 's' }";
    Deep product(16, 1);
    product.mandates("OW1", /*sells=*/true);
    product.mandates("OW2", /*sells=*/false);
    Deep shared(1, 1);
    const auto owners = shared.owners(limits::kOwnersMax);
    shared.mandates("OW2", /*sells=*/false);
    shared.underived();
    return std::max(block_ms(product, {"EX", sale}), block_ms(shared, {"EX", sale, owners}));
}

class Comparison {
  public:
    explicit Comparison(bool json) : json_(json) {}

    // The split names as many payees as it may.
    void licence() {
        constexpr std::size_t kOwnersPaid = 31;
        Deep deep(contracts::kSourcesMax, kDepth);
        std::string split = "split { part: OPERATOR organisation: 'PC' basis_points: 1000 } ";
        for (const std::string& owner : deep.owners(kOwnersPaid)) {
            split += "split { part: OWNER organisation: '" + owner +
                     "' basis_points: " + (owner == "OW1" ? "6300" : "90") + " } ";
        }
        const std::string grant = deep.chain(0, kDepth, wire::OPERATION_MANAGEMENT, "PC");
        block_ms(deep, {"PC", "create_listing { reference: 'l' " + asset_ + "grant: '" + grant +
                                  "' " + price_ + split +
                                  "mode: TRADE_MODE actions: USE licence_term_ms: 1000 "
                                  "valid_until_ms: 1800000900000 exchange: 'EX' }"});
        const std::string listing = "listing: '" + deep.subject() + "' ";
        block_ms(deep, {"EX", "change_listing { " + listing + "change: APPROVE }"});
        report("orders of licences", deep,
               {"OW2",
                "place_order { client_reference: 'o' " + listing + price_ +
                    "delivery_deadline_ms: 1800000001000 acceptance_deadline_ms: 1800000002000 }"});
        complete(deep, "PC", "licences");
    }

    // An order of a whole asset ends with the same three operations. The more sources a product has, the fewer owners may sell it.
    void ownership(const std::string& goods, std::size_t sources, std::size_t owners) {
        Deep deep(sources, 1);
        auto product = contracts::load_asset(deep.state(), Deep::code(0));
        product.set_derived(sources > 0);
        product.set_content(Bytes(32, 'd'));
        contracts::store(deep.state(), keys::asset(Deep::code(0)), product);
        auto signers = deep.owners(owners);
        signers.insert("OW2");
        signers.erase("OW1");
        wire::Operation order;
        SANQUAN_ASSERT(google::protobuf::TextFormat::ParseFromString(
            "order_ownership { seller: 'OW1' buyer: 'OW2' client_reference: 'o' exchange: 'EX' " +
                asset_ + price_ + "}",
            &order));
        const auto terms = contracts::sale_terms(deep.state(), deep.world().chain(), Deep::code(0));
        order.mutable_order_ownership()->set_content(terms.content);
        order.mutable_order_ownership()->set_grants(terms.grants);
        block_ms(deep, {"OW1", order.ShortDebugString(), signers});
        complete(deep, "OW1", goods);
    }

  private:
    void complete(Deep& deep, const std::string& seller, const std::string& goods) const {
        const std::string order = "order: '" + deep.subject() + "' ";
        const std::string digest = "'" + Bytes(32, 'd') + "' }";
        report("deliveries of " + goods, deep,
               {seller, "deliver { " + order + "delivered: " + digest});
        report("acceptances of " + goods, deep,
               {"OW2", "accept_delivery { " + order + "received: " + digest});
        report("settlements of " + goods, deep, {"EX", "settle_order { " + order + "}"});
    }

    // The sales are measured anew for each figure, because the machine's speed drifts.
    void report(const std::string& name, Deep& deep, const Step& step) const {
        print_figure({name, block_ms(deep, step), "ms", sales_ms(), "sales"}, json_);
    }

    bool json_;
    std::string asset_ = "asset: '" + Deep::code(0) + "' ";
    std::string price_ = "price { currency: 'CNY' amount: 'zz' } ";
};

}  // namespace
}  // namespace sanquan::bench

int measure_blocks(int argc, char** argv) {
    bool json = false;
    sanquan::bench::parse_options(
        argc, argv, "Executes the costliest steps of a licence, and the costliest sale.",
        {{"--json", &json, "One JSON object per line"}});
    sanquan::bench::Comparison comparison(json);
    comparison.licence();
    comparison.ownership("whole products", 12, 12);
    comparison.ownership("whole assets", 0, sanquan::limits::kOwnersMax - 1);
    return 0;
}
