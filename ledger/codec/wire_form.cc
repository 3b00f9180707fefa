#include "ledger/codec/wire_form.h"

#include <google/protobuf/descriptor.h>

#include <algorithm>
#include <limits>
#include <map>
#include <mutex>
#include <vector>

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
        case FieldDescriptor::TYPE_INT64:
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

struct FieldForm;
// What a descriptor says about the wire, by field number. Asking the descriptor itself takes a hash look-up for each field.
using MessageForm = std::vector<FieldForm>;

struct FieldForm {
    bool is_known = false;
    Kind kind = Kind::kUint64;
    bool is_packed = false;
    bool tag_may_repeat = false;
    bool default_is_written = false;
    std::uint64_t oneof_bit = 0;
    const MessageForm* inner = nullptr;
};

// Adds the forms of `type` and of all that it holds. A form never changes afterwards.
const MessageForm& add_form(const Descriptor& type,
                            std::map<const Descriptor*, MessageForm>& forms) {
    const auto [entry, is_new] = forms.try_emplace(&type);
    MessageForm& form = entry->second;
    if (!is_new) {
        return form;
    }
    SANQUAN_ASSERT(type.real_oneof_decl_count() <= kOneofsMax);
    for (int i = 0; i < type.field_count(); ++i) {
        const FieldDescriptor& field = *type.field(i);
        // Repeated numbers that are not packed would be written in a form of their own.
        SANQUAN_ASSERT(field.is_packable() == field.is_packed());
        const auto* oneof = field.real_containing_oneof();
        const Descriptor* inner = field.message_type();
        const auto number = static_cast<std::size_t>(field.number());
        form.resize(std::max(form.size(), number + 1));
        form[number] = {.is_known = true,
                        .kind = kind_of(field),
                        .is_packed = field.is_packed(),
                        .tag_may_repeat = field.is_repeated() && !field.is_packed(),
                        .default_is_written = field.has_presence() || field.is_repeated(),
                        .oneof_bit = oneof == nullptr ? 0 : std::uint64_t{1} << oneof->index(),
                        .inner = inner == nullptr ? nullptr : &add_form(*inner, forms)};
    }
    return form;
}

const MessageForm& form_of(const Descriptor& type) {
    static std::mutex mutex;
    // Never destroyed, like the descriptors: a thread may still decode while the program exits.
    static auto* const forms = new std::map<const Descriptor*, MessageForm>();
    const std::lock_guard lock(mutex);
    return add_form(type, *forms);
}

// One look at a message and all that it holds.
class FormCheck {
  public:
    Code message(ByteView rest, const MessageForm& form, int nesting_left) {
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
            if (tag >> 3U >= form.size() || !form[tag >> 3U].is_known) {
                return Code::kUnknownField;
            }
            const FieldForm& field = form[tag >> 3U];
            if (tag < previous || (tag == previous && !field.tag_may_repeat)) {
                return Code::kNotCanonical;
            }
            if (fields_left_-- == 0) {
                return Code::kTooLong;
            }
            if (const Code code = content(rest, field, tag & 7U, nesting_left); code != Code::kOk) {
                return code;
            }
            if ((oneofs & field.oneof_bit) != 0) {
                return Code::kNotCanonical;
            }
            oneofs |= field.oneof_bit;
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
    Code content(ByteView& rest, const FieldForm& field, std::uint64_t wire_type,
                 int nesting_left) {
        const Kind kind = field.kind;
        const bool is_number = kind != Kind::kOctets && kind != Kind::kMessage;
        const bool is_bare = is_number && !field.is_packed;
        if (wire_type != (is_bare ? kVarint : kLengthDelimited)) {
            return Code::kNotCanonical;
        }
        if (is_bare) {
            return number(rest, kind, field.default_is_written);
        }
        ByteView octets;
        if (const Code code = take_octets(rest, octets); code != Code::kOk) {
            return code;
        }
        if (kind == Kind::kMessage) {
            return nesting_left > 0 ? message(octets, *field.inner, nesting_left - 1)
                                    : Code::kTooDeep;
        }
        if (is_number) {
            return packed(kind, octets);
        }
        return !octets.empty() || field.default_is_written ? Code::kOk : Code::kNotCanonical;
    }

    std::size_t fields_left_ = kWireFieldsMax;
};

}  // namespace

Code wire_form(ByteView bytes, const Descriptor& type, int nesting_max) {
    return FormCheck().message(bytes, form_of(type), nesting_max);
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
