// What a schema demands of an answer, as constant tables that the generator writes. Any thread.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <optional>
#include <span>

#include "ledger/base/result.h"

namespace sanquan::api {

struct Shape;

struct ShapeMember {
    enum class Kind : std::uint8_t { kAny, kText, kNumber, kFlag, kObject };
    enum class Count : std::uint8_t { kOne, kList, kMap };

    const char* name;
    const Shape* shape;  // of an object whose members are known
    Kind kind;
    Count count;
    bool required;
};

struct Shape {
    const char* name;
    std::span<const ShapeMember> members;
};

// Fails, naming the member, if a required one is missing or a known one has another type. Null counts as missing.
Status check_shape(const Shape& shape, const boost::json::object& object);

// A whole number that is not negative. The API writes those of 64 bits as texts.
std::optional<std::uint64_t> number_in(const boost::json::value& value);

}  // namespace sanquan::api
