#include "ledger/codec/canonical.h"

#include <google/protobuf/message.h>

#include "ledger/base/assert.h"
#include "ledger/codec/wire_form.h"

namespace sanquan {
namespace {

constexpr int kNestingMax = 16;

}  // namespace

Bytes encode(const google::protobuf::MessageLite& message) {
    // Protobuf's deterministic mode only sorts maps, and check_nondet.py bans those.
    Bytes bytes;
    SANQUAN_ASSERT(message.AppendPartialToString(&bytes));
    return bytes;
}

Status decode_canonical(ByteView bytes, std::size_t bytes_max,
                        google::protobuf::MessageLite& message) {
    if (bytes.size() > bytes_max) {
        return fail(Code::kTooLong, std::to_string(bytes.size()) + " bytes, at most " +
                                        std::to_string(bytes_max) + " are accepted");
    }
    const auto* full = dynamic_cast<const google::protobuf::Message*>(&message);
    SANQUAN_ASSERT(full != nullptr);
    const Code form = wire_form(bytes, *full->GetDescriptor(), kNestingMax);
    if (form != Code::kOk) {
        return fail(form, message.GetTypeName());
    }
    // What has the form parses, unless a text in it is no UTF-8.
    return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))
               ? Status()
               : fail(Code::kBadUtf8, message.GetTypeName());
}

}  // namespace sanquan
