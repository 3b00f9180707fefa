#include "contracts/rights/content/trivial_content.h"

#include <functional>
#include <set>

#include "ledger/crypto/digest.h"

namespace sanquan::contracts {
namespace {

// Receipts depend on this list, so a longer one needs a new rules version.
std::set<Bytes, std::less<>> make_trivial_digests() {
    std::set<Bytes, std::less<>> digests;
    for (const ByteView text : {"", " ", "[]", "[ ]", "[\n]", "{}", "{ }", "{\n}", "[{}]", "[[]]",
                                "null", "\"\"", "0", "-", "N/A", "none", "无", "无数据"}) {
        for (const ByteView order_mark : {"", "\xEF\xBB\xBF"}) {
            for (const ByteView line_end : {"", "\n", "\r\n"}) {
                digests.emplace(hash(HashAlgorithm::kSha256, {order_mark, text, line_end}).view());
                digests.emplace(hash(HashAlgorithm::kSm3, {order_mark, text, line_end}).view());
            }
        }
    }
    return digests;
}

}  // namespace

bool is_trivial_content(const Context& context, ByteView digest) {
    static const auto kDigests = make_trivial_digests();
    return context.has(Change::kTrivialContentUnclaimed) && kDigests.contains(digest);
}

}  // namespace sanquan::contracts
