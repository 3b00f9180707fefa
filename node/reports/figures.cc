#include "node/reports/figures.h"

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

constexpr std::size_t kLowDigits = 38;
constexpr std::uint64_t kRootOfUnit = 10'000'000'000'000'000'000U;

Amount total_unit() { return *Amount(kRootOfUnit).times(kRootOfUnit); }

}  // namespace

void Total::add(Amount amount) {
    static const Amount unit = total_unit();
    for (Amount room = *unit.minus(low_); amount >= room; room = unit) {
        amount = *amount.minus(room);
        low_ = Amount();
        ++high_;
    }
    low_ = *low_.plus(amount);
}

void Total::subtract(Amount amount) {
    Total taken;
    taken.add(amount);
    high_ -= taken.high_ + 1;
    add(*total_unit().minus(taken.low_));
}

std::string Total::to_string() const {
    if (high_ < 0) {
        Total opposite;
        opposite.high_ = -high_;
        opposite.subtract(low_);
        return '-' + opposite.to_string();
    }
    std::string low = low_.to_string();
    if (high_ == 0) {
        return low;
    }
    return std::to_string(high_).append(kLowDigits - low.size(), '0').append(low);
}

Cell hundredths(std::uint64_t value) {
    return std::to_string(value / 100)
        .append(value % 100 < 10 ? ".0" : ".")
        .append(std::to_string(value % 100));
}

Cell yes_or_no(bool value) { return value ? Cell("yes", "是") : Cell("no", "否"); }

Cell text_cell(const wire::Text& text) {
    return text.en().empty() ? Cell(text.zh()) : Cell(text.en(), text.zh());
}

Cell sector_name(const ReadView& state, const std::string& sector) {
    const auto record = contracts::load<wire::SectorRecord>(state, keys::sector(sector));
    return record ? text_cell(record->name()) : Cell();
}

Table scope_note() {
    Table table{"scope", "统计范围", {{"note", "说明"}}};
    table.rows.push_back({Cell("These figures cover only the trades and payments that you may see.",
                               "本报表仅统计贵机构有权查看的交易和款项。")});
    return table;
}

}  // namespace sanquan::reports
