#include "node/gateway/access/past_access.h"

#include <memory>
#include <utility>

#include "ledger/model/state_keys.h"
#include "node/gateway/access/record_access.h"

namespace sanquan::node {
namespace {

// The present state, in which one record has its old value.
class WithOldRecord final : public ReadView {
  public:
    WithOldRecord(const ReadView& now, Bytes key, Bytes value)
        : now_(now), key_(std::move(key)), value_(std::move(value)) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return key == key_ ? std::optional(value_) : now_.get(key);
    }

  private:
    const ReadView& now_;
    Bytes key_;
    Bytes value_;
};

}  // namespace

Result<bool> may_read_past(const LedgerService& ledger, const StateSnapshot& now, const Bytes& key,
                           Height at, const MaybeViewer& viewer) {
    const KeyShape shape = shape_of(key);
    if (reads_any_value(now, shape, viewer)) {
        return true;
    }
    if (!may_read(now, key, viewer)) {
        return false;
    }
    Bytes deciding = is_catalogue_entry(shape) ? keys::asset(shape.asset) : key;
    SANQUAN_TRY_ASSIGN(const PastState past, ledger.state_at(at));
    auto value = past.state.view->get(deciding);
    SANQUAN_TRY(past.complete());
    if (!value) {
        return true;
    }
    StateSnapshot judged = now;
    judged.view =
        std::make_shared<WithOldRecord>(*now.view, std::move(deciding), *std::move(value));
    return may_read(judged, key, viewer).has_value();
}

}  // namespace sanquan::node
