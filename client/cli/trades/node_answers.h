// Asks a node many questions in a row, as a large import must, and reads the lists in its answers.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <chrono>
#include <string_view>
#include <thread>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::cli {

// Repeats `ask` for up to a minute while the node says that it is busy.
template <typename Ask>
auto ask_patiently(const Ask& ask) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (true) {
        auto answer = ask();
        const bool is_busy = !answer && (answer.error().code == Code::kRateLimited ||
                                         answer.error().code == Code::kPoolFull);
        if (!is_busy || std::chrono::steady_clock::now() > deadline) {
            return answer;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(250));
    }
}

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
