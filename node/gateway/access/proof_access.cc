#include "node/gateway/access/proof_access.h"

#include <algorithm>
#include <vector>

#include "ledger/codec/canonical.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/model/block.h"
#include "ledger/proof/state_proof.h"
#include "ledger/proof/voucher.h"
#include "node/gateway/access/key_shape.h"
#include "node/gateway/access/past_access.h"
#include "node/gateway/access/record_access.h"

namespace sanquan::node {
namespace {

// The keys in a proof.
struct ShownKeys {
    Bytes entry;             // comes with its value or the value's digest; empty for the sentinel
    std::vector<Bytes> all;  // that key and the next one; for a past height, the later next one too
    std::optional<Height> replaced =
        {};  // when the entry got its next value, whose digest is shown too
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
        if (later.kind == EntryKind::kValue && later.since != head.since) {
            shown.replaced = later.since;
        }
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

// Whether the proof holds a value of its entry, or a digest that betrays one, from a time when the viewer could not read it.
Result<bool> past_leaks(const LedgerService& ledger, const StateSnapshot& now,
                        const ShownKeys& shown, bool shows_value, std::optional<Height> at,
                        const MaybeViewer& viewer) {
    const bool digest_tells = !shown.entry.empty() && shape_of(shown.entry).secret_digest;
    for (const auto& height : {shows_value || digest_tells ? at : std::nullopt,
                               digest_tells ? shown.replaced : std::nullopt}) {
        if (height) {
            SANQUAN_TRY_ASSIGN(const bool is_readable,
                               may_read_past(ledger, now, shown.entry, *height, viewer));
            if (!is_readable) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace

Status check_state_voucher(const LedgerService& ledger, ByteView voucher, std::optional<Height> at,
                           const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto decoded, decode<wire::Voucher>(voucher, kVoucherBytesMax));
    if (!decoded.has_state()) {
        return {};
    }
    // SECURITY: even a proof of the present is one block old, and the newest block may have opened the record.
    if (!at && decoded.headers_size() > 0) {
        SANQUAN_TRY_ASSIGN(const BlockHeader header, decode_header(decoded.headers(0)));
        at = header.height;
    }
    const StateSnapshot state = ledger.state();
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
    SANQUAN_TRY_ASSIGN(const bool leaks, past_leaks(ledger, state, shown, present, at, viewer));
    if (leaks) {
        return fail(viewer ? Code::kForbidden : Code::kAuthenticationRequired,
                    "this proof would expose a record from a time when it was closed to you; ask "
                    "for a later height, or retry "
                    "after the next block");
    }
    return {};
}

}  // namespace sanquan::node
