// Goal: a node that cannot agree with a certified block notices, names the block and what is wrong with it, and says so.
// Method: the linker puts the functions below in front of contracts::apply_block and of admission in this
// program alone. One alters what one execution of one block writes; with the other all validators collude and let in what
// they should refuse. The programs that ship have no such seam.
#include <atomic>
#include <mutex>
#include <optional>

#include "contracts/admission.h"
#include "contracts/apply_block.h"
#include "ledger/base/assert.h"
#include "tests/support/catch.h"
#include "tests/support/logged_errors.h"
#include "tests/support/test_network.h"

#define APPLY_BLOCK                                                             \
    "_ZN7sanquan9contracts11apply_blockERKNS0_12BlockContextERKSt6vectorIPKNS_" \
    "11TransactionESaIS7_"                                                      \
    "EERKNS_8ReadViewERKNS0_9BlockAidsE"
#define CHECK_ADMISSION "_ZN7sanquan9contracts15check_admission" ADMISSION_PARAMETERS
#define ADMIT "_ZN7sanquan9contracts5admit" ADMISSION_PARAMETERS
#define ADMISSION_PARAMETERS                                                               \
    "ERKNS_11TransactionERKNS0_12BlockContextERKNS_"                                       \
    "8ReadViewERKSt8functionIFbRKNS_9PublicKeyESt17basic_string_viewIcSt11char_traitsIcEE" \
    "SH_EE"

namespace sanquan::testing {
namespace {

using contracts::BlockContext;
using contracts::BlockResult;

struct Alteration {
    Height height;
    Bytes key;
    Bytes value;
};

std::mutex alteration_mutex;
std::optional<Alteration> alteration;  // of the next execution of its block, whichever node's
std::atomic<bool> collusion = false;

}  // namespace

Status honest_check_admission(
    const Transaction& transaction, const BlockContext& block, const ReadView& parent,
    const contracts::SignatureCheck& signature_check) __asm__("__real_" CHECK_ADMISSION);
Status lenient_check_admission(
    const Transaction& transaction, const BlockContext& block, const ReadView& parent,
    const contracts::SignatureCheck& signature_check) __asm__("__wrap_" CHECK_ADMISSION);

Status lenient_check_admission(const Transaction& transaction, const BlockContext& block,
                               const ReadView& parent,
                               const contracts::SignatureCheck& signature_check) {
    return collusion ? Status()
                     : honest_check_admission(transaction, block, parent, signature_check);
}

Result<contracts::LiveSpan> honest_admit(
    const Transaction& transaction, const BlockContext& block, const ReadView& parent,
    const contracts::SignatureCheck& signature_check) __asm__("__real_" ADMIT);
Result<contracts::LiveSpan> lenient_admit(
    const Transaction& transaction, const BlockContext& block, const ReadView& parent,
    const contracts::SignatureCheck& signature_check) __asm__("__wrap_" ADMIT);

Result<contracts::LiveSpan> lenient_admit(const Transaction& transaction, const BlockContext& block,
                                          const ReadView& parent,
                                          const contracts::SignatureCheck& signature_check) {
    return collusion ? contracts::LiveSpan()
                     : honest_admit(transaction, block, parent, signature_check);
}

BlockResult honest_apply_block(const BlockContext& context,
                               const std::vector<const Transaction*>& transactions,
                               const ReadView& parent,
                               const contracts::BlockAids& aids) __asm__("__real_" APPLY_BLOCK);
BlockResult altered_apply_block(const BlockContext& context,
                                const std::vector<const Transaction*>& transactions,
                                const ReadView& parent,
                                const contracts::BlockAids& aids) __asm__("__wrap_" APPLY_BLOCK);

BlockResult altered_apply_block(const BlockContext& context,
                                const std::vector<const Transaction*>& transactions,
                                const ReadView& parent, const contracts::BlockAids& aids) {
    SANQUAN_ASSERT(!aids.meanwhile);  // it would see the result before it is altered
    BlockResult result = honest_apply_block(context, transactions, parent, aids);
    const std::lock_guard lock(alteration_mutex);
    if (alteration && alteration->height == context.height) {
        result.writes[alteration->key] = alteration->value;
        alteration.reset();
    }
    return result;
}

}  // namespace sanquan::testing

using namespace sanquan;
using namespace sanquan::testing;
using node::WaitFor;

TEST_CASE("an audit node that computes another state says at which block and key",
          "[node][network]") {
    logged_errors();
    TestNetwork network;
    network.start_validators();
    const auto first = network.submit(0, network.issue("X-EX", 5, "a"));
    REQUIRE(first);
    REQUIRE(network.all_agree(first->height));  // only the audit node still has to execute it
    {
        const std::lock_guard lock(alteration_mutex);
        alteration = {first->height, "balance/X-EX/CNY", "not what the bank issued"};
    }
    REQUIRE(network.start(TestNetwork::kAudit));
    REQUIRE(network.submit(1, network.issue("X-EX", 6, "b"), WaitFor::kSealed));
    auto& audit = network.node(TestNetwork::kAudit).service();
    CHECK(wait_until([&] {
        const auto status = audit.status();
        return status.diverged && status.divergence.find("balance/X-EX/CNY") != std::string::npos;
    }));
    const std::string text = audit.status().divergence;
    INFO(text);
    CHECK(text.find("block " + std::to_string(first->height.value) + ": state_root") == 0);
    CHECK(audit.metrics().find("sanquan_diverged 1") != std::string::npos);
    std::string log;
    CHECK(wait_until([&] {
        log += logged_errors();
        return log.find(" diverged_key ") != std::string::npos;
    }));
    INFO(log);
    CHECK(log.find(" diverged height=" + std::to_string(first->height.value)) != std::string::npos);
}

TEST_CASE("an audit node raises the alarm over a forged transfer that a quorum made final",
          "[node][network]") {
    TestNetwork network;
    network.start_validators();
    Bytes forged = network.issue("X-EX", 1'000'000, "never signed like this");
    forged.back() = static_cast<char>(forged.back() ^ 1);
    collusion = true;
    const auto outcome = network.submit(0, forged, WaitFor::kSealed);
    REQUIRE(outcome);
    REQUIRE(network.all_agree(outcome->height));
    collusion = false;
    REQUIRE(network.start(TestNetwork::kAudit));
    auto& audit = network.node(TestNetwork::kAudit).service();
    REQUIRE(wait_until([&] { return audit.status().diverged; }));
    const std::string text = audit.status().divergence;
    INFO(text);
    CHECK(text.find("block " + std::to_string(outcome->height.value) + ": ") == 0);
    CHECK(text.find("SIG_INVALID") != std::string::npos);
    CHECK(audit.metrics().find("sanquan_diverged 1") != std::string::npos);
    CHECK(audit.status().height < outcome->height);
}
