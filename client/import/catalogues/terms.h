// Looks into a record whose values may each be a text, a number, a list, a language map or a node with a label.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "client/import/catalogues/loose_json.h"
#include "client/import/catalogues/text.h"

namespace sanquan::imports::forms {

// The items of a list. Null has none, and any other value is its own only item.
std::span<const json::value> each(const json::value& value);

// The first of the members that is not blank, or null. A list stands for its first item.
const json::value& term(const json::value& node, Words names);

struct Literal {
    std::string text;
    std::string language;
};

// A node yields its label, or otherwise its address.
std::vector<Literal> literals_of(const json::value& value);

// The first literal, or the English one.
std::string label_of(const json::value& value);

// As label_of, but a node's address comes before its label.
std::string address_of(const json::value& value);

}  // namespace sanquan::imports::forms
