// A move of the game: one block, which holds one operation or only lets time pass. The whole game is single-threaded.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/codec/transaction.pb.h"

namespace sanquan::game {

using Parties = std::set<std::string>;

constexpr std::uint64_t kSecondMs = 1'000;
constexpr std::uint64_t kHourMs = 3'600 * kSecondMs;
constexpr std::uint64_t kDayMs = 24 * kHourMs;
constexpr std::uint64_t kYearMs = 365 * kDayMs;

struct Move {
    std::string sender;  // empty: time passes
    Parties signers;     // including the sender
    wire::Operation operation;
    std::uint64_t wait_ms = 0;
    bool upgrades = false;  // the next rules version begins with this wait

    // The ids that the move made when it was played. A replay makes other ids, and renames them in later moves.
    std::string subject;
    std::string licence;
};

using Line = std::vector<Move>;

// Text or a number for fill().
struct Word {
    Word(std::string word) : text(std::move(word)) {}
    Word(const char* word) : text(word) {}
    Word(std::uint64_t number) : text(std::to_string(number)) {}
    std::string text;
};

// Replaces each % with the next word, and #x with a quoted digest of 32 times x.
std::string fill(std::string_view pattern, const std::vector<Word>& words);

// Makes a move from "SENDER+SIGNER: operation { … }", after fill().
Move make_move(std::string_view pattern, const std::vector<Word>& words);
Move make_wait(std::uint64_t wait_ms);

// Bytes in protobuf's text format, with their quotes. Nothing in the result has a meaning in a table.
std::string literal(std::string_view bytes);
// A wire::Money in protobuf's text format.
std::string cny(std::uint64_t amount_fen);
// Decodes an amount. The game's amounts stay far below 2^64.
std::uint64_t fen(std::string_view amount);

// Calls `visit` for the message and for every message inside it.
void walk(google::protobuf::Message& message,
          const std::function<void(google::protobuf::Message&)>& visit);
std::vector<const google::protobuf::FieldDescriptor*> fields_set(
    const google::protobuf::Message& message);

}  // namespace sanquan::game
