// Reads the lists in a node's answers.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <string_view>
#include <vector>

namespace sanquan::cli {

// The objects at a JSON pointer (RFC 6901): those of a list, a single one, or none.
inline std::vector<boost::json::object> objects_at(const boost::json::value& answer,
                                                   std::string_view pointer) {
    boost::json::error_code absent;
    const auto* found = answer.find_pointer(pointer, absent);
    std::vector<boost::json::object> objects;
    if (found != nullptr && found->is_object()) {
        objects.push_back(found->get_object());
    } else if (found != nullptr && found->is_array()) {
        for (const auto& entry : found->get_array()) {
            if (entry.is_object()) {
                objects.push_back(entry.get_object());
            }
        }
    }
    return objects;
}

}  // namespace sanquan::cli
