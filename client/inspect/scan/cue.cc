#include "client/inspect/scan/cue.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "client/inspect/scan/cell_type.h"

namespace sanquan::inspect {
namespace {

// In the order of Cues. Each word ends with a bar.
constexpr std::array<std::string_view, 4> kCueWords = {
    "身份证|身份證|身份号|证件|證件|sfz|sfzh|zjhm|idcard|id card|id_card|id number|id_number|id "
    "no|id_no|identity|",
    "手机|手機|电话|電話|联系|聯繫|致电|来电|回电|拨打|微信|phone|mobile|contact|msisdn|tel|call|"
    "sjh|sjhm|lxdh|vx|wx|weixin|wechat|",
    "银行卡|銀行卡|卡号|卡號|信用卡|借记卡|储蓄卡|银行账|card|bankcard|cardno|yhkh|",
    "额|額|价|收入|支出|产值|总值|市值|资产|资本|负债|利润|成本|预算|数量|合计|(元|（元|¥|￥|$|"
    "单号|订单|流水|条码|信用代码|时间戳|"
    "amount|price|revenue|sales|income|assets|balance|budget|profit|cost|total|volume|bytes|gdp|"
    "cny|rmb|usd|yuan|"
    "order|invoice|serial|barcode|timestamp|fips|geoid|tract|"};

using CueIndex = std::array<std::vector<std::pair<std::string_view, std::size_t>>, 256>;

// By their last byte, because free text asks once for each number.
CueIndex make_cue_index() {
    CueIndex index;
    for (std::size_t cue = 0; cue < kCueWords.size(); ++cue) {
        for (std::string_view rest = kCueWords[cue]; !rest.empty();) {
            const std::string_view word = rest.substr(0, rest.find('|'));
            index[static_cast<unsigned char>(word.back())].emplace_back(word, cue);
            rest.remove_prefix(word.size() + 1);
        }
    }
    return index;
}

Cues cues_ending_at(std::string_view words, std::size_t end) {
    static const CueIndex kIndex = make_cue_index();
    for (const auto& [word, cue] :
         kIndex[static_cast<unsigned char>(ascii_lower(words[end - 1]))]) {
        if (word.size() > end || !std::ranges::equal(words.substr(end - word.size(), word.size()),
                                                     word, {}, ascii_lower)) {
            continue;
        }
        // "hotel" holds no "tel", and "salesman" no "sales".
        const bool must_stand_alone =
            is_ascii_letter(word[0]) && (word.size() <= 4 || cue == kOtherCue);
        if (!must_stand_alone || (!is_ascii_letter(byte_at(words, end - word.size() - 1)) &&
                                  !is_ascii_letter(byte_at(words, end)))) {
            return Cues().set(cue);
        }
    }
    return {};
}

}  // namespace

Cues cues_in(std::string_view words) {
    Cues cues;
    for (std::size_t end = words.size(); end > 0; --end) {
        cues |= cues_ending_at(words, end);
    }
    return cues;
}

bool ends_with_other_cue(std::string_view words) {
    const std::size_t end = words.find_last_not_of(" :;=>)\"") + 1;
    return end > 0 && cues_ending_at(words, end)[kOtherCue];
}

}  // namespace sanquan::inspect
