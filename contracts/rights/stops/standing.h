// Computes an asset's effective status, which can differ from the stored one in two ways. A
// suspension expires without a write, so the record may still say SUSPENDED. And an appeal against
// a dismissed objection makes the asset OBJECTED, but stops only trade and not use. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// When the asset's latest suspension ends. One that began under rules version 1 has no end.
TimeMs suspension_end(const ReadView& view, std::string_view code);

// Whether the record says SUSPENDED although the suspension is over.
bool has_lapsed(const ReadView& view, TimeMs now, std::string_view code,
                const wire::AssetRecord& asset);

// Returns a suspended asset to the status that it would have otherwise.
void resume(wire::AssetRecord& asset);

// The asset, resumed if its suspension has lapsed.
wire::AssetRecord load_asset_now(const ReadView& view, const Context& context,
                                 std::string_view code);

// Whether a certified asset is OBJECTED only because dismissed objectors have appealed.
bool use_goes_on(const ReadView& view, std::string_view code, const wire::AssetRecord& asset);

// Keeps a buyer from paying for an asset that an appeal could still cancel: kAppealPossible.
Verdict require_no_appeal_possible(const ReadView& view, const Context& context,
                                   std::string_view code);

// Shows the state as it applies to a licence's holder, so that the rules about uses need no special
// cases. An asset for which use_goes_on holds does not appear as OBJECTED. For a licence from an
// order, the view also hides verdicts on other assets with the same content, which would not give
// its paid time back.
class LicenseeView final : public ReadView {
  public:
    LicenseeView(const ReadView& state, const Context& context, const wire::GrantRecord& licence)
        : state_(state), context_(context), is_delivered_(!licence.order().empty()) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override;
    [[nodiscard]] bool lacks(StateTable table) const override { return state_.lacks(table); }

  private:
    const ReadView& state_;
    const Context& context_;
    bool is_delivered_;
};

}  // namespace sanquan::contracts
