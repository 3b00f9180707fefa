// A refusal as problem details (RFC 9457), in the form that nodes use. For the commands that answer HTTP. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <cstdint>
#include <string>

#include "ledger/base/error.h"

namespace sanquan::inline support {

// `members` go into the document too.
inline std::string problem_document(const Error& error, unsigned status, bool chinese,
                                    boost::json::object members = {}) {
    const CodeInfo& code = info(error.code);
    members.insert({{"type", std::string("urn:sanquan:code:").append(code.text)},
                    {"title", chinese ? code.chinese : code.english},
                    {"status", status},
                    {"code", code.text},
                    {"number", static_cast<std::uint32_t>(error.code)},
                    {"detail", error.context}});
    return boost::json::serialize(members);
}

}  // namespace sanquan::inline support
