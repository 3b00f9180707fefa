// The canonical wire form, checked on the bytes themselves: one pass, no allocation, no encoding.
//
// Our protobuf encoder writes one byte string for each message: fields in ascending number, at most one member of a
// oneof, each varint as short as it can be and within its type, no default value of a field without presence, repeated
// numbers packed. The bytes have this form and parse exactly when encoding the parsed message gives them back; the test
// of this folder compares the two. Called by canonical.h. Thread-safe.
#pragma once

#include <span>

#include "ledger/base/bytes.h"
#include "ledger/base/error.h"

namespace google::protobuf {
class Descriptor;
class FieldDescriptor;
}  // namespace google::protobuf

namespace sanquan {

// BOUND: fields in a message and all that it holds, each of which costs the parser memory: a frame has room for two million
// empty ones, a transaction of the largest size for no more than this of any use.
constexpr std::size_t kWireFieldsMax = 1U << 18U;

// kOk when `bytes` have the form that the encoder gives to a message of this type; else the first thing that is wrong:
// kBadEncoding (no message at all), kUnknownField, kNotCanonical, kTooDeep (more than `nesting_max` below the outermost),
// kTooLong (more than kWireFieldsMax). Text is not looked at: whether it is UTF-8 the parser says.
Code wire_form(ByteView bytes, const google::protobuf::Descriptor& type, int nesting_max);

// The first field of the message, at any depth, that is one of `wanted`; nullptr when none is. The message has that form.
const google::protobuf::FieldDescriptor* find_field(
    ByteView bytes, const google::protobuf::Descriptor& type,
    std::span<const google::protobuf::FieldDescriptor* const> wanted);

// The message, which has that form, without one of its fields: for records of which a reader wants little.
Bytes without_field(ByteView bytes, int number);

}  // namespace sanquan
