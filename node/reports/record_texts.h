// The texts of a record, in whatever field they stand. Pure.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <vector>

namespace sanquan::reports {

// Whether `fits` is true of a text in `message`, or in a message within it.
template <typename Fits>
bool any_text(const google::protobuf::Message& message, const Fits& fits) {
    using google::protobuf::FieldDescriptor;
    const auto& reflection = *message.GetReflection();
    std::vector<const FieldDescriptor*> fields;
    reflection.ListFields(message, &fields);
    const auto fits_at = [&](const FieldDescriptor* field, int i) {
        if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
            return any_text(field->is_repeated() ? reflection.GetRepeatedMessage(message, field, i)
                                                 : reflection.GetMessage(message, field),
                            fits);
        }
        return field->type() == FieldDescriptor::TYPE_STRING &&
               fits(field->is_repeated() ? reflection.GetRepeatedString(message, field, i)
                                         : reflection.GetString(message, field));
    };
    for (const FieldDescriptor* field : fields) {
        const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
        for (int i = 0; i < count; ++i) {
            if (fits_at(field, i)) {
                return true;
            }
        }
    }
    return false;
}

}  // namespace sanquan::reports
