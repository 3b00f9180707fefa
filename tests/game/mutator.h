// Bends operations and invents new ones for the hostile players.
//
// It works from the schema, so a new operation or field joins the game by itself.
#pragma once

#include "tests/game/board.h"
#include "tests/game/dice.h"

namespace sanquan::game {

class Mutator {
  public:
    Mutator(const Board& board, Dice& dice) : board_(board), dice_(dice) {}

    // Remembers the texts of an accepted operation, to recombine them later.
    void learn(wire::Operation operation);
    // Changes one field, or moves basis points from one share to another.
    void mutate(wire::Operation& operation);
    wire::Operation invent();

  private:
    using Message = google::protobuf::Message;
    using Field = google::protobuf::FieldDescriptor;

    void fill_in(Message& message);
    void change(Message& message, const Field* field);
    void shift_shares(const std::vector<Message*>& shares);
    std::string text_for(const Field& field);
    std::uint64_t number_for(const Field& field);

    const Board& board_;
    Dice& dice_;
    std::map<std::string, std::set<std::string>> seen_;  // by the name of the field
};

// Gives the operation references and dataset names that end in `number`, so that it can be sent again.
void renumber(wire::Operation& operation, std::uint64_t number);

}  // namespace sanquan::game
