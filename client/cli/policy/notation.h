// Translates between what people type or read and the text that statements hold.
#pragma once

#include <string>

#include "client/cli/shell/command.h"
#include "ledger/codec/operations_policy.pb.h"

namespace sanquan::cli {

// The state key for a key, an id, an asset code, an alias or a sector's name; kBadRequest.
Result<std::string> subject_key(Context& context, const std::string& typed,
                                const wire::Form& form = {});
// A state key with the name of what it stands for.
std::string subject_text(const Context& context, const std::string& key);

// The field of that name, or nullptr.
const wire::FormField* field_named(const wire::Form& form, const std::string& name);
// "12500 CNY" for "125.00:CNY", and likewise for dates, aliases and names.
Result<std::string> ledger_value(Context& context, const wire::FormField& field,
                                 const std::string& typed);
std::string shown_value(const Context& context, const wire::FormField& field,
                        const std::string& value);

// The digest given in hexadecimal after `flag`, or empty; kBadHex.
Result<Bytes> typed_digest(const Context& context, const std::string& flag, const std::string& hex);

}  // namespace sanquan::cli
