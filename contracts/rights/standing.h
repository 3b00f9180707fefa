// An asset's status as the rules read it. The stored status can say more than is true: a suspension lapses
// without a write, and an appeal against a dismissed objection stops trade but not use. Pure.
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

// The state as it applies to the holder of a licence: an asset whose use goes on is not OBJECTED.
// A delivered licence also ignores stops under other names, because those would not give its paid time back.
// Every rule about a use, its payment and its sources can then be asked unchanged.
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
