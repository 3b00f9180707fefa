// The standard templates that nearly every unit uses. instances.cc compiles them once, with optimisation.
//
// Only the precompiled headers of a quick build include this file (cmake/SanquanQuickBuild.cmake). An unoptimised unit would
// otherwise emit its own slow copy of each function, and libstdc++ 12 does not use its compiled std::string under C++20.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#ifndef SANQUAN_INSTANCE
#define SANQUAN_INSTANCE extern template
#endif

// A vector grows through a member template, which an instance of the class does not include.
#define SANQUAN_VECTOR_INSTANCE(...)                 \
    SANQUAN_INSTANCE class std::vector<__VA_ARGS__>; \
    SANQUAN_INSTANCE __VA_ARGS__& std::vector<__VA_ARGS__>::emplace_back(__VA_ARGS__&&)

// NOLINTBEGIN(bugprone-std-namespace-modification): only a quick build with gcc reads this, and libstdc++ allows it.
SANQUAN_INSTANCE class std::basic_string<char>;
SANQUAN_INSTANCE class std::basic_string_view<char>;
SANQUAN_INSTANCE std::string::basic_string(const char*, const std::allocator<char>&);
SANQUAN_INSTANCE std::string::basic_string(const std::string_view&, const std::allocator<char>&);
SANQUAN_INSTANCE std::string std::operator+(const std::string&, const std::string&);
SANQUAN_INSTANCE std::string std::operator+(const std::string&, const char*);
SANQUAN_INSTANCE std::string std::operator+(const char*, const std::string&);
SANQUAN_INSTANCE std::string std::operator+(std::string&&, std::string&&);

SANQUAN_VECTOR_INSTANCE(std::string);
SANQUAN_VECTOR_INSTANCE(std::string_view);
SANQUAN_VECTOR_INSTANCE(std::uint64_t);
SANQUAN_VECTOR_INSTANCE(std::vector<std::string>);
SANQUAN_VECTOR_INSTANCE(std::pair<std::string, std::string>);

SANQUAN_INSTANCE class std::set<std::string>;
SANQUAN_INSTANCE class std::map<std::string, std::string>;
SANQUAN_INSTANCE class std::map<std::string, std::uint64_t>;
SANQUAN_INSTANCE class std::optional<std::string>;
SANQUAN_INSTANCE class std::optional<std::uint64_t>;
// NOLINTEND(bugprone-std-namespace-modification)
