// CHECK and REQUIRE in a form that is cheap to compile; catch.h puts them in the place of Catch2's.
//
// Catch2's own read their expression three times, make a class with virtual functions for each pair of types and each length of a
// literal, and leave two objects to destroy. These make one function for each comparison, and hand the outcome to Catch2.
// An exception inside an assertion is reported with the line of the assertion before it.
#pragma once

#include <catch2/catch.hpp>
#include <cstddef>
#include <string>

namespace sanquan::assertions {

// It points at a temporary of the assertion, which lives until `report` has returned.
struct Operand {
    const void* value;
    std::string (*show)(const void*);
};

struct Outcome {
    bool holds;
    Operand left;
    const char* relation;  // null if nothing is compared
    Operand right;
};

template <typename Value>
std::string show(const void* value) {
    return Catch::StringMaker<Value>::convert(*static_cast<const Value*>(value));
}

std::string show_characters(const void* characters);

// A literal such as the 3 of `size() == 3` arrives here as an int.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wsign-compare"
#pragma GCC diagnostic ignored "-Wsign-conversion"
#pragma GCC diagnostic ignored "-Wconversion"

// The operators are not const, so that they win against those that take anything, such as std::optional's.
template <typename Value>
struct Left {
    const Value& left;

#define SANQUAN_RELATION(relation)                                \
    template <typename Right>                                     \
    Outcome operator relation(const Right& right) {               \
        return {static_cast<bool>(left relation right),           \
                {static_cast<const void*>(&left), show<Value>},   \
                #relation,                                        \
                {static_cast<const void*>(&right), show<Right>}}; \
    }
    SANQUAN_RELATION(==)
    SANQUAN_RELATION(!=)
    SANQUAN_RELATION(<)
    SANQUAN_RELATION(<=)
    SANQUAN_RELATION(>)
    SANQUAN_RELATION(>=)
#undef SANQUAN_RELATION

    // One function for literals of every length.
    Outcome operator==(const char* right) {
        return {left == right,
                {static_cast<const void*>(&left), show<Value>},
                "==",
                {right, show_characters}};
    }
    Outcome operator!=(const char* right) {
        return {left != right,
                {static_cast<const void*>(&left), show<Value>},
                "!=",
                {right, show_characters}};
    }

    operator Outcome() {
        return {
            static_cast<bool>(left), {static_cast<const void*>(&left), show<Value>}, nullptr, {}};
    }
};

#pragma GCC diagnostic pop

// `Start() <= a == b` takes `a` first.
struct Start {
    template <typename Value>
    Left<Value> operator<=(const Value& left) {
        return {left};
    }
};

// Counts the assertion, and throws if a REQUIRE has failed. `disposition` holds Catch::ResultDisposition flags.
void report(const Outcome& outcome, const char* macro, int disposition, const char* expression,
            const char* file, std::size_t line);

}  // namespace sanquan::assertions

#pragma GCC diagnostic ignored "-Wparentheses"  // as Catch2 does, for `Start() <= a == b`

// CHECK, REQUIRE and their _FALSE forms all expand to this macro.
#undef INTERNAL_CATCH_TEST
#define INTERNAL_CATCH_TEST(macro, disposition, ...)                                    \
    ::sanquan::assertions::report(::sanquan::assertions::Start() <= __VA_ARGS__, macro, \
                                  static_cast<int>(disposition), #__VA_ARGS__, __FILE__, __LINE__)
