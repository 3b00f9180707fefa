// Lets a test write only those members of a fake answer that matter to it.
#pragma once

#include <boost/json/value.hpp>
#include <utility>

#include "client/api/shape.h"

namespace sanquan::api {

inline boost::json::value blank_for(const ShapeMember& member) {
    if (member.count == ShapeMember::Count::kList) {
        return boost::json::array();
    }
    if (member.count == ShapeMember::Count::kMap || member.kind == ShapeMember::Kind::kObject) {
        return boost::json::object();
    }
    if (member.kind == ShapeMember::Kind::kFlag) {
        return false;
    }
    return member.kind == ShapeMember::Kind::kNumber ? "0" : "";
}

// Adds the required members that `answer` lacks, at any depth, as empty ones.
inline boost::json::object completed(const Shape& shape, boost::json::object answer) {
    for (const ShapeMember& member : shape.members) {
        if (member.required) {
            answer.emplace(member.name, blank_for(member));
        }
        auto* value = answer.if_contains(member.name);
        if (value == nullptr || member.shape == nullptr) {
            continue;
        }
        if (auto* items = value->if_array()) {
            for (auto& item : *items) {
                item = completed(*member.shape, item.as_object());
            }
        } else if (member.count == ShapeMember::Count::kMap) {
            for (auto& entry : value->as_object()) {
                entry.value() = completed(*member.shape, entry.value().as_object());
            }
        } else if (value->is_object()) {
            *value = completed(*member.shape, value->get_object());
        }
    }
    return answer;
}

template <typename Answer>
Answer fake(boost::json::object answer) {
    return Answer::read(completed(Answer::kShape, std::move(answer))).value();
}

}  // namespace sanquan::api
