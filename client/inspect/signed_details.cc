#include "client/inspect/signed_details.h"

#include <boost/json/parse.hpp>

#include "client/support/answer.h"

namespace sanquan::inspect {
namespace {

Column unpacked_column(const boost::json::value& packed) {
    boost::json::object named;
    for (const char* name : {"name", "type", "empty", "kinds", "sheet"}) {
        if (packed.is_array() && named.size() < packed.get_array().size()) {
            named.emplace(name, packed.get_array()[named.size()]);
        }
    }
    Column column;
    column.name = member_text(named, "name");
    column.type = member_text(named, "type");
    column.empty = member_number(named, "empty");
    column.sheet = member_text(named, "sheet");
    for (const auto& count : member_list(named, "kinds")) {
        column.identifiers += count.is_int64() ? static_cast<std::uint64_t>(count.get_int64()) : 0;
    }
    return column;
}

}  // namespace

SignedDetails unpack_details(std::string_view packed) {
    boost::json::error_code ignored;
    const auto parsed = boost::json::parse(packed, ignored);
    const auto members = parsed.is_object() ? parsed.get_object() : boost::json::object();
    SignedDetails details;
    details.omitted_columns = member_number(members, "omitted_columns");
    details.result.version = member_number(members, "version");
    details.result.layout = layout_from_json(member_object(members, "layout"));
    details.result.bytes = member_number(members, "bytes");
    details.result.repeated_rows = member_number(members, "repeated_rows");
    for (const auto& column : member_list(members, "columns")) {
        details.result.columns.push_back(unpacked_column(column));
    }
    return details;
}

}  // namespace sanquan::inspect
