// Goal: every operation is delivered once, in order, in a transaction that is within the limits.
// Method: numbered operations go through a Batcher whose deliveries are recorded.
#include "client/support/batcher.h"

#include <string>
#include <vector>

#include "client/support/quota_dry_run.h"
#include "tests/support/catch.h"

namespace sanquan::cli {
namespace {

std::vector<std::size_t> batch_sizes(const wire::Operation& operation, std::size_t count,
                                     std::size_t count_max) {
    std::vector<std::size_t> sizes;
    std::size_t next = 0;
    Batcher<std::size_t> batcher(count_max, [&](const OperationBatch<std::size_t>& batch) {
        sizes.push_back(batch.operations.size());
        for (const std::size_t number : batch.items) {
            CHECK(number == next++);
        }
        return Status();
    });
    for (std::size_t number = 0; number < count; ++number) {
        REQUIRE(batcher.add(operation, number).has_value());
    }
    REQUIRE(batcher.flush().has_value());
    REQUIRE(batcher.flush().has_value());
    CHECK(next == count);
    return sizes;
}

TEST_CASE("a batch ends at the limit of operations, bytes or weight", "[cli]") {
    using Sizes = std::vector<std::size_t>;
    wire::Operation operation;
    operation.mutable_trade_ownership()->set_client_reference("r");
    CHECK(batch_sizes(operation, 1'001, 1'000) == Sizes{1'000, 1});
    operation.mutable_trade_ownership()->set_client_reference(
        std::string(limits::kTransactionBytesMax / 5, 'r'));
    CHECK(batch_sizes(operation, 5, 1'000) == Sizes{2, 2, 1});
    operation.mutable_revise_dataset()->set_reason("r");
    const std::size_t fitting = limits::kWeightPerTransactionMax / weight_of(operation);
    CHECK(batch_sizes(operation, fitting + 1, 1'000) == Sizes{fitting, 1});
}

TEST_CASE("a batch that failed is not delivered again", "[cli]") {
    int deliveries = 0;
    Batcher<int> batcher(1, [&](const OperationBatch<int>& /*batch*/) -> Status {
        ++deliveries;
        return fail(Code::kTimeout);
    });
    CHECK(batcher.add({}, 1).has_value());
    CHECK_FALSE(batcher.add({}, 2).has_value());
    CHECK(batcher.flush().has_value());
    CHECK(deliveries == 1);
}

TEST_CASE("a dry run holds the start of a batch, without a gap", "[cli]") {
    wire::Operation light;
    light.mutable_certify_asset();
    wire::Operation large;
    large.mutable_certify_asset()->set_asset(std::string(limits::kTransactionBytesMax, 'a'));
    DryRun dry_run;
    CHECK(dry_run.add(light));
    CHECK_FALSE(dry_run.add(large));
    CHECK_FALSE(dry_run.add(light));
    CHECK(dry_run.size() == 1);
}

}  // namespace
}  // namespace sanquan::cli
