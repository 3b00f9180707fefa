#include "client/import/trades/joined_units.h"

#include <unicode/ucurr.h>

#include <array>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "client/import/trades/cell_words.h"

namespace sanquan::imports {
namespace {

// Spellings, and the word of unit_words.cc that each stands for.
constexpr auto kJoinedSpellings =
    std::to_array<std::pair<std::string_view, const char*>>({{"wan|wanyuan|10k", "万"},
                                                             {"yi|yiyuan", "亿"},
                                                             {"qian|qianyuan", "千"},
                                                             {"fen", "分"},
                                                             {"rmb|yuan|renminbi", "CNY"},
                                                             {"dollar|dollars", "$"},
                                                             {"euro|euros", "EUR"},
                                                             {"yen", "JPY"},
                                                             {"ether|ethereum", "ETH"},
                                                             {"bitcoin", "BTC"}});
// Money that ISO 4217 does not list.
constexpr std::string_view kTokenCodes =
    "eth|weth|btc|xbt|usdt|usdc|dai|sol|bnb|xrp|ada|ltc|doge|matic|trx|fil|xtz";
constexpr std::string_view kDoubtfulUnits =
    "k|m|w|mm|mn|mil|mio|mln|bn|wei|gwei|sat|sats|satoshi|jiao|pence|paise|micros|won|points|"
    "credits|tokens|coins";
// These say which price it is. ALL and TOP are currencies too, but hardly in a heading.
constexpr std::string_view kPriceAdjectives =
    "all|top|in|amt|value|cost|sum|fee|net|gross|final|actual|agreed|paid|payment|payable|sold|"
    "sell|selling|sales|buy|purchase|closing|settled|settlement|consideration|incl|excl|with|tax|"
    "vat|grand|subtotal|thousand|thousands|million|millions";

// Runs of ASCII letters and digits, and runs of other characters. "ethprice" has two words.
std::vector<std::string> price_heading_words(std::string_view heading) {
    std::string text = heading_words(heading);
    text.erase(std::min(text.find_first_of("([/"), text.size()));
    for (const std::string word : {"prices", "price", "amounts", "amount"}) {
        if (const auto at = text.find(word); at != std::string::npos) {
            text.replace(at, word.size(), word.front() == 'p' ? " price " : " amount ");
        }
    }
    std::vector<std::string> words(1);
    bool was_wide = false;
    for (const char c : text) {
        const bool is_wide = static_cast<unsigned char>(c) >= 0x80;
        const bool is_gap = !is_wide && (c < 'a' || c > 'z') && (c < '0' || c > '9');
        if (std::exchange(was_wide, is_wide) != is_wide || is_gap) {
            words.emplace_back();
        }
        words.back().append(is_gap ? 0 : 1, c);
    }
    std::erase(words, "");
    return words;
}

// As PriceUnit::add takes it; empty if the word is no known unit.
std::string joined_meaning(const std::string& word) {
    for (const auto& [spellings, meaning] : kJoinedSpellings) {
        if (is_one_of(word, spellings)) {
            return meaning;
        }
    }
    const std::string code = upper_cell(word);
    const bool is_iso = code.size() == 3 && word.front() >= 'a' && word.front() <= 'z' &&
                        !is_one_of(word, kPriceAdjectives) &&
                        ucurr_getNumericCode(std::u16string(code.begin(), code.end()).c_str()) != 0;
    return is_iso || is_one_of(word, kTokenCodes) ? code : "";
}

// Also "x1000", "keur" and 以太币.
bool is_doubtful_unit(const std::string& word) {
    return is_one_of(word, kDoubtfulUnits) || word.starts_with("100") || word.starts_with("x10") ||
           (word.size() == 4 && is_one_of(word.substr(0, 1), "k|m|t") &&
            is_one_of(word.substr(1), "cny|rmb|usd|eur|gbp")) ||
           mentions(without_words(word, "人民币|港币|台币|货币|本位币|本币|原币|币种"),
                    "币|以太|积分|点数");
}

}  // namespace

JoinedUnit joined_unit(std::string_view heading) {
    JoinedUnit joined;
    for (const std::string& word : price_heading_words(heading)) {
        const std::string meaning = joined_meaning(word);
        const bool is_unit = !meaning.empty() || is_doubtful_unit(word);
        std::string& list = is_unit ? joined.words : joined.rest;
        list.append(list.empty() ? "" : " ").append(word);
        if (is_unit) {
            joined.is_clear &= !meaning.empty() && joined.unit.add(meaning);
        } else if (joined.strange.empty() && word.front() >= 'a' && word.front() <= 'z' &&
                   !is_one_of(word, kPriceAdjectives) && parts_of(word).has_unknown) {
            joined.strange = word;
        }
    }
    if (joined.strange == joined.rest) {
        joined.strange.clear();  // the only word is the name of the price
    }
    return joined;
}

}  // namespace sanquan::imports
