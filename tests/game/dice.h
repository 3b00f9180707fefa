// The game's only source of chance. It avoids the standard distributions, which differ between libraries.
// Never roll in two arguments of one call: gcc and clang evaluate them in opposite orders. A braced list is safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <random>
#include <utility>
#include <vector>

namespace sanquan::game {

class Dice {
  public:
    explicit Dice(std::uint64_t seed) : engine_(seed) {}

    template <typename Number>
    Number below(Number bound) {
        return static_cast<Number>(engine_() % static_cast<std::uint64_t>(bound));
    }
    bool one_in(int chances) { return below(chances) == 0; }

    // One of the choices, or an empty value when there are none.
    template <typename Choices>
    typename Choices::value_type pick(const Choices& choices) {
        using Choice = typename Choices::value_type;
        return std::empty(choices) ? Choice()
                                   : *std::next(choices.begin(), below(std::ssize(choices)));
    }
    template <typename Choices>
    std::vector<typename Choices::value_type> shuffled(const Choices& choices) {
        std::vector<typename Choices::value_type> order(choices.begin(), choices.end());
        for (std::size_t left = order.size(); left > 1; --left) {
            std::swap(order[left - 1], order[below(left)]);
        }
        return order;
    }
    const char* word(std::initializer_list<const char*> words) {
        return words.begin()[below(words.size())];
    }
    std::uint64_t number(std::initializer_list<std::uint64_t> numbers) { return pick(numbers); }

  private:
    std::mt19937_64 engine_;
};

}  // namespace sanquan::game
