#include "ledger/codec/wire_form.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <limits>

#include "ledger/base/assert.h"

namespace sanquan {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

constexpr std::uint64_t kVarint = 0;  // wire types
constexpr std::uint64_t kLengthDelimited = 2;
constexpr int kOneofsMax = 64;

enum class Kind : std::uint8_t { kUint32, kUint64, kBool, kEnum, kOctets, kMessage };

Kind kind_of(const FieldDescriptor& field) {
    switch (field.type()) {
        case FieldDescriptor::TYPE_UINT32:
            return Kind::kUint32;
        case FieldDescriptor::TYPE_UINT64:
        case FieldDescriptor::TYPE_INT64:  // the same 64 bits
            return Kind::kUint64;
        case FieldDescriptor::TYPE_BOOL:
            return Kind::kBool;
        case FieldDescriptor::TYPE_ENUM:
            return Kind::kEnum;
        case FieldDescriptor::TYPE_STRING:
        case FieldDescriptor::TYPE_BYTES:
            return Kind::kOctets;
        case FieldDescriptor::TYPE_MESSAGE:
            SANQUAN_ASSERT(!field.is_map());  // a map's order is not the wire's
            return Kind::kMessage;
        case FieldDescriptor::TYPE_DOUBLE:
        case FieldDescriptor::TYPE_FLOAT:
        case FieldDescriptor::TYPE_INT32:
        case FieldDescriptor::TYPE_FIXED64:
        case FieldDescriptor::TYPE_FIXED32:
        case FieldDescriptor::TYPE_GROUP:
        case FieldDescriptor::TYPE_SFIXED32:
        case FieldDescriptor::TYPE_SFIXED64:
        case FieldDescriptor::TYPE_SINT32:
        case FieldDescriptor::TYPE_SINT64:
            break;
    }
    SANQUAN_ASSERT(field.type() == FieldDescriptor::TYPE_UINT64);  // no message of ours has these
    return Kind::kUint64;
}

// Takes the varint at the front of `rest`.
Code take_varint(ByteView& rest, std::uint64_t& value) {
    value = 0;
    for (std::size_t i = 0; i < rest.size() && i < 10; ++i) {
        const auto octet = static_cast<std::uint8_t>(rest[i]);
        value |= std::uint64_t{octet & 0x7FU} << (7 * i);
        if (octet < 0x80) {
            if (octet == 0 && i > 0) {
                return Code::kNotCanonical;  // longer than needed
            }
            rest.remove_prefix(i + 1);
            return i == 9 && octet > 1 ? Code::kBadEncoding : Code::kOk;
        }
    }
    return Code::kBadEncoding;
}

Code take_octets(ByteView& rest, ByteView& octets) {
    std::uint64_t length = 0;
    if (const Code code = take_varint(rest, length); code != Code::kOk) {
        return code;
    }
    if (length > rest.size()) {
        return Code::kBadEncoding;
    }
    octets = rest.substr(0, length);
    rest.remove_prefix(length);
    return Code::kOk;
}

struct WireField {
    int number = 0;
    ByteView octets;  // empty for a number
};

// Takes the first field of a message whose form has been checked.
WireField take_field(ByteView& rest) {
    std::uint64_t tag = 0;
    std::uint64_t value = 0;
    ByteView octets;
    SANQUAN_ASSERT(take_varint(rest, tag) == Code::kOk);
    SANQUAN_ASSERT(((tag & 7U) == kVarint ? take_varint(rest, value) : take_octets(rest, octets)) ==
                   Code::kOk);
    return {static_cast<int>(tag >> 3U), octets};
}

// Whether an encoder of this kind can have written the number.
bool is_in_range(Kind kind, std::uint64_t value) {
    switch (kind) {
        case Kind::kUint32:
            return value <= 0xFFFF'FFFFU;
        case Kind::kBool:
            return value <= 1;
        case Kind::kEnum:  // 32 bits, written with their sign extended to 64
            return value <= 0x7FFF'FFFFU || value >= 0xFFFF'FFFF'8000'0000U;
        case Kind::kUint64:
        case Kind::kOctets:
        case Kind::kMessage:
            break;
    }
    return true;
}

// One look at a message and all that it holds.
class FormCheck {
  public:
    Code message(ByteView rest, const Descriptor& type, int nesting_left) {
        SANQUAN_ASSERT(type.real_oneof_decl_count() <= kOneofsMax);
        std::uint64_t previous = 0;
        std::uint64_t oneofs = 0;
        while (!rest.empty()) {
            std::uint64_t tag = 0;
            if (const Code code = take_varint(rest, tag); code != Code::kOk) {
                return code;
            }
            if (tag < 8 || (tag & 7U) > 5 || tag > std::numeric_limits<std::uint32_t>::max()) {
                return Code::kBadEncoding;
            }
            const FieldDescriptor* field = type.FindFieldByNumber(static_cast<int>(tag >> 3U));
            if (field == nullptr) {
                return Code::kUnknownField;
            }
            if (tag < previous ||
                (tag == previous && (!field->is_repeated() || field->is_packed()))) {
                return Code::kNotCanonical;
            }
            if (fields_left_-- == 0) {
                return Code::kTooLong;
            }
            if (const Code code = content(rest, *field, tag & 7U, nesting_left);
                code != Code::kOk) {
                return code;
            }
            if (const auto* oneof = field->real_containing_oneof(); oneof != nullptr) {
                const std::uint64_t bit = std::uint64_t{1} << static_cast<unsigned>(oneof->index());
                if ((oneofs & bit) != 0) {
                    return Code::kNotCanonical;
                }
                oneofs |= bit;
            }
            previous = tag;
        }
        return Code::kOk;
    }

  private:
    static Code packed(Kind kind, ByteView numbers) {
        if (numbers.empty()) {
            return Code::kNotCanonical;
        }
        while (!numbers.empty()) {
            if (const Code code = number(numbers, kind, /*zero_too=*/true); code != Code::kOk) {
                return code;
            }
        }
        return Code::kOk;
    }

    static Code number(ByteView& rest, Kind kind, bool zero_too) {
        std::uint64_t value = 0;
        if (const Code code = take_varint(rest, value); code != Code::kOk) {
            return code;
        }
        return is_in_range(kind, value) && (value != 0 || zero_too) ? Code::kOk
                                                                    : Code::kNotCanonical;
    }

    // Takes the content of a field whose tag said `wire_type`.
    Code content(ByteView& rest, const FieldDescriptor& field, std::uint64_t wire_type,
                 int nesting_left) {
        const Kind kind = kind_of(field);
        const bool is_number = kind != Kind::kOctets && kind != Kind::kMessage;
        // Repeated numbers that are not packed would be written in a form of their own.
        SANQUAN_ASSERT(!is_number || field.is_repeated() == field.is_packed());
        const bool default_is_written = field.has_presence() || field.is_repeated();
        const bool is_bare = is_number && !field.is_packed();
        if (wire_type != (is_bare ? kVarint : kLengthDelimited)) {
            return Code::kNotCanonical;
        }
        if (is_bare) {
            return number(rest, kind, default_is_written);
        }
        ByteView octets;
        if (const Code code = take_octets(rest, octets); code != Code::kOk) {
            return code;
        }
        if (kind == Kind::kMessage) {
            return nesting_left > 0 ? message(octets, *field.message_type(), nesting_left - 1)
                                    : Code::kTooDeep;
        }
        if (is_number) {
            return packed(kind, octets);
        }
        return !octets.empty() || default_is_written ? Code::kOk : Code::kNotCanonical;
    }

    std::size_t fields_left_ = kWireFieldsMax;
};

}  // namespace

Code wire_form(ByteView bytes, const Descriptor& type, int nesting_max) {
    return FormCheck().message(bytes, type, nesting_max);
}

const FieldDescriptor* find_field(ByteView bytes, const Descriptor& type,
                                  std::span<const FieldDescriptor* const> wanted) {
    while (!bytes.empty()) {
        const WireField taken = take_field(bytes);
        const FieldDescriptor* field = type.FindFieldByNumber(taken.number);
        SANQUAN_ASSERT(field != nullptr);
        if (std::find(wanted.begin(), wanted.end(), field) != wanted.end()) {
            return field;
        }
        if (const Descriptor* inner = field->message_type()) {
            if (const auto* found = find_field(taken.octets, *inner, wanted)) {
                return found;
            }
        }
    }
    return nullptr;
}

Bytes without_field(ByteView bytes, int number) {
    Bytes kept;
    ByteView rest = bytes;
    while (!rest.empty()) {
        const ByteView from_here = rest;
        if (take_field(rest).number != number) {
            kept.append(from_here.substr(0, from_here.size() - rest.size()));
        }
    }
    return kept;
}

}  // namespace sanquan
