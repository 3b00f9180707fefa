// The keys of the history index. Numbers are big-endian.
//
// grammar: "c" -> chain id(32) version(1)
//          "h" -> height(8)                       the last block in the index
//          "f", "g" -> height(8)                  the first block with a history, and with rows
//          "j" height(8) -> rows                  for every block from "g" on, so that a gap shows
//          "n" height(8) -> size(8)               of the ledger up to that block, see index_walk.h
//          list(1) subject 0x00 height(8) transaction(4) operation(4)   in the narrowest HistoryList only
//          ("P" party | "A" asset | "S" sector | "K" kind | "D" deal | "R" reference) 0x00 span(8)   blocks that have such a row
//              -> a bit for each block of the span that has none(2); "R" leaves it empty
//          ("o" owner or officer | "y" payee | "u" source or its sector) 0x00 asset   see interests.h
//          "s" -> key of the state                the interests after it are still to be recovered
//          "b" party 0x00 currency                a balance that has moved
//          "m" asset                              an asset whose price is or was shared
#pragma once

#include <cstdint>

#include "ledger/base/bytes.h"

namespace sanquan::node::index_keys {

// Raise it whenever keys, rows or their derivation change.
constexpr ByteView kVersion = "9";

constexpr ByteView kChain = "c";
constexpr ByteView kHeight = "h";
constexpr ByteView kHistoryFrom = "f";
constexpr ByteView kRowsFrom = "g";
constexpr ByteView kRecovered = "s";
constexpr char kRows = 'j';
constexpr char kSize = 'n';
constexpr char kParty = 'P';
constexpr char kAsset = 'A';
constexpr char kSector = 'S';
constexpr char kKind = 'K';
constexpr char kReference = 'R';
constexpr char kDeal = 'D';
constexpr char kOwned = 'o';
constexpr char kPaying = 'y';
constexpr char kProduct = 'u';
constexpr char kAccount = 'b';
constexpr char kShared = 'm';

// A span is a run of this many blocks.
constexpr std::uint64_t kSpanBlocks = 16;

inline Bytes with_number(Bytes bytes, std::uint64_t number, unsigned octets = 8) {
    for (unsigned i = octets; i-- > 0;) {
        bytes.push_back(static_cast<char>((number >> (8 * i)) & 0xffU));
    }
    return bytes;
}

inline std::uint64_t number_in(ByteView bytes) {
    std::uint64_t number = 0;
    for (const char c : bytes) {
        number = number << 8U | static_cast<unsigned char>(c);
    }
    return number;
}

inline Bytes& append_term(Bytes& key, char list, ByteView name) {
    key.push_back(list);
    key.append(name).push_back('\0');
    return key;
}

inline Bytes term(char list, ByteView name) {
    Bytes key;
    key.reserve(name.size() + 18);
    append_term(key, list, name);
    return key;
}

// A reference may be longer than a term, so it is filed under its start.
inline ByteView reference_start(ByteView reference) {
    constexpr std::size_t kStartBytes = 64;
    return reference.substr(0, kStartBytes);
}

inline Bytes rows(std::uint64_t height) { return with_number(Bytes(1, kRows), height); }
inline Bytes size(std::uint64_t height) { return with_number(Bytes(1, kSize), height); }

}  // namespace sanquan::node::index_keys
