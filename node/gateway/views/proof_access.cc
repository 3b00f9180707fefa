#include "node/gateway/views/proof_access.h"

#include <algorithm>
#include <vector>

#include "ledger/codec/canonical.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/proof/state_proof.h"
#include "ledger/proof/voucher.h"
#include "node/gateway/views/key_shape.h"
#include "node/gateway/views/record_access.h"

namespace sanquan::node {
namespace {

// The keys in a proof.
struct ShownKeys {
    Bytes entry;             // comes with its value or the value's digest; empty for the sentinel
    std::vector<Bytes> all;  // that key and the next one; for a past height, the later next one too
};

Result<ShownKeys> shown_keys(ByteView encoded) {
    SANQUAN_TRY_ASSIGN(const StateProof proof, decode_state_proof(encoded));
    ByteView bytes = proof.place.head;
    SANQUAN_TRY_ASSIGN(const EntryHead head, take_head(bytes));
    ShownKeys shown{Bytes(head.key), {Bytes(head.key), Bytes(head.next_key)}};
    if (proof.follower) {
        bytes = proof.follower->head;
        SANQUAN_TRY_ASSIGN(const EntryHead later, take_head(bytes));
        shown.all.emplace_back(later.next_key);
    }
    std::erase(shown.all, Bytes());
    return shown;
}

// The caller cannot choose the neighbour of a record that exists, and parties must be able to prove their
// records. Only bids are withheld: the name of a single rival is enough for collusion.
bool presence_leaks(const StateSnapshot& state, const KeyShape& asked, const ShownKeys& shown,
                    const MaybeViewer& viewer) {
    return asked.type == "bid" && std::ranges::any_of(shown.all, [&](const Bytes& key) {
               return shape_of(key).id == asked.id && !may_read(state, key, viewer);
           });
}

bool absence_leaks(const StateSnapshot& state, const KeyShape& asked, const ShownKeys& shown,
                   const MaybeViewer& viewer) {
    if (!shown.entry.empty() && shape_of(shown.entry).secret_digest &&
        !may_read(state, shown.entry, viewer)) {
        return true;
    }
    // An owner must be able to prove "never granted". Whichever key of its range it asks for, it learns
    // only the same two keys that border the range.
    if (viewer && oversees(state, asked, *viewer)) {
        return false;
    }
    return std::ranges::any_of(shown.all, [&](const Bytes& key) {
        return shape_of(key).secret_key && !may_read(state, key, viewer);
    });
}

}  // namespace

Status check_neighbours(const StateSnapshot& state, ByteView voucher, const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto decoded, decode<wire::Voucher>(voucher, kVoucherBytesMax));
    if (!decoded.has_state()) {
        return {};
    }
    const Bytes& key = decoded.state().key();
    const KeyShape asked = shape_of(key);
    SANQUAN_TRY_ASSIGN(const ShownKeys shown, shown_keys(decoded.state().proof()));
    const bool present = shown.entry == key;
    if (present && presence_leaks(state, asked, shown, viewer)) {
        return fail(Code::kForbidden,
                    "this proof would name another bidder; prove your bid with "
                    "`sanquan prove receipt TRANSACTION`");
    }
    if (!present && absence_leaks(state, asked, shown, viewer)) {
        return fail(viewer ? Code::kForbidden : Code::kAuthenticationRequired,
                    "there is no such record, but the proof would expose a neighbouring record "
                    "that you may not read; ask an auditor to run `sanquan prove state KEY`");
    }
    return {};
}

}  // namespace sanquan::node
