#include "node/gateway/routes/bundle.h"

#include <atomic>
#include <memory>
#include <string>
#include <utility>

#include "ledger/proof/big_endian.h"
#include "node/gateway/routes/submit_answers.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kBundleTransactionsMax = 64;
constexpr std::size_t kBundleBytesMax = 256U << 10U;
constexpr std::size_t kBundleLengthBytes = 4;
// BOUND: a receipt can be far longer than its transaction.
constexpr std::size_t kBundleAnswerBytesMax = 8U << 20U;

// The node's threads each fill their own slot, and the one that fills the last replies.
struct PendingBundle {
    struct Slot {
        std::optional<TransactionId> id;
        bool holds_token = false;
        Result<TransactionOutcome> outcome;
    };
    RouteContextPtr context;
    std::string remote;
    Language language = Language::kEnglish;
    Reply reply;
    std::vector<Slot> slots;
    std::atomic<std::size_t> unfilled = 0;
};

Answer bundle_answer(PendingBundle& bundle) {
    const Answer stamped = json_answer(stamp_of(bundle.context->ledger.state()), {});
    Answer answer;
    answer.content_type = "application/x-ndjson";
    answer.headers = stamped.headers;
    double refund = 0;
    for (auto& slot : bundle.slots) {
        // A duplicate was read from the store, even if the response has no room for it.
        const bool is_duplicate = slot.outcome && slot.outcome->duplicate;
        if (slot.outcome && answer.body.size() > kBundleAnswerBytesMax) {
            slot.outcome =
                fail(Code::kTimeout, "the response is full; ask for this outcome by its id");
        }
        const Answer line = submit_answer(bundle.language, stamped, slot.outcome, slot.id);
        answer.body.append(line.body).push_back('\n');
        refund += slot.holds_token && !line.charge && !is_duplicate ? 1 : 0;
    }
    bundle.context->gate.charge(bundle.remote, -refund, AdmissionGate::Clock::now());
    return answer;
}

void fill_slot(const std::shared_ptr<PendingBundle>& bundle, std::size_t index,
               Result<TransactionOutcome> outcome) {
    bundle->slots[index].outcome = std::move(outcome);
    if (--bundle->unfilled == 0) {
        Answer answer;
        answer.later = [bundle] { return bundle_answer(*bundle); };
        bundle->reply(std::move(answer));
    }
}

}  // namespace

Result<std::vector<BundledTransaction>> read_bundle(const Call& call) {
    if (!is_media_type(call.content_type, "application/vnd.sanquan.bundle")) {
        return fail(Code::kUnsupportedMediaType, "Content-Type: " + call.content_type);
    }
    std::vector<BundledTransaction> transactions;
    ByteView rest = call.body;
    while (transactions.empty() || !rest.empty()) {
        if (transactions.size() == kBundleTransactionsMax || rest.size() > kBundleBytesMax) {
            return fail(Code::kTooLong, "a bundle has at most 64 transactions and 256 KiB");
        }
        if (rest.size() < kBundleLengthBytes || load_u32(rest) > rest.size() - kBundleLengthBytes) {
            return fail(Code::kBadLength,
                        "each transaction must follow its length in four bytes, big-endian");
        }
        const std::size_t size = load_u32(rest);
        transactions.push_back({Bytes(rest.substr(kBundleLengthBytes, size))});
        rest.remove_prefix(kBundleLengthBytes + size);
    }
    return transactions;
}

void submit_each(const RouteContextPtr& context, const Call& call,
                 std::vector<BundledTransaction> transactions, WaitFor wait,
                 std::chrono::milliseconds timeout, const Reply& reply) {
    const auto bundle = std::make_shared<PendingBundle>();
    bundle->context = context;
    bundle->remote = call.remote;
    bundle->language = call.language;
    bundle->reply = reply;
    bundle->slots.resize(transactions.size());
    bundle->unfilled = transactions.size();
    for (std::size_t i = 0; i < transactions.size(); ++i) {
        auto& slot = bundle->slots[i];
        slot.id = transactions[i].id;
        // SECURITY: the token is taken first and refunded later. Otherwise a stranger's last token would buy 64 signature
        // checks on each of its connections.
        slot.holds_token = context->gate.spend(call.remote, AdmissionGate::Clock::now());
        if (!slot.holds_token) {
            fill_slot(bundle, i, fail(Code::kRateLimited, "too many requests from " + call.remote));
            continue;
        }
        context->ledger.submit(std::move(transactions[i].raw), wait, timeout,
                               [bundle, i](Result<TransactionOutcome> outcome) {
                                   fill_slot(bundle, i, std::move(outcome));
                               });
    }
}

}  // namespace sanquan::node
