#include "client/api/view.h"

#include <boost/json/value.hpp>
#include <utility>

namespace sanquan::api {
namespace {

const boost::json::value& no_value() {
    static const boost::json::value none;
    return none;
}

const boost::json::object& members_in(const boost::json::value& value) {
    static const boost::json::object none;
    return value.is_object() ? value.get_object() : none;
}

const boost::json::array& items_in(const boost::json::value& value) {
    static const boost::json::array none;
    return value.is_array() ? value.get_array() : none;
}

std::string_view text_in(const boost::json::value& value) {
    return value.is_string() ? std::string_view(value.get_string()) : std::string_view();
}

}  // namespace

Part::Part() noexcept = default;
Part::Part(const Part& other) noexcept = default;
Part::Part(Part&& other) noexcept = default;
Part& Part::operator=(const Part& other) noexcept = default;
Part& Part::operator=(Part&& other) noexcept = default;
Part::~Part() = default;

bool Part::empty() const {
    return members_in(get_value()).empty() && items_in(get_value()).empty();
}

Result<Part> Part::checked(Result<boost::json::object>& answer, const Shape& shape) {
    if (!answer) {
        return pass_error(answer);
    }
    SANQUAN_TRY(check_shape(shape, *answer));
    return unchecked(std::move(*answer));
}

Part Part::unchecked(boost::json::object object) {
    Part whole;
    whole.value_ = std::make_shared<const boost::json::value>(std::move(object));
    return whole;
}

Result<Part> Part::checked_rows(const Part& rows, const Shape& shape) {
    for (const auto& row : items_in(rows.get_value())) {
        SANQUAN_TRY(check_shape(shape, members_in(row)));
    }
    return rows;
}

const boost::json::value& Part::get_value() const { return value_ ? *value_ : no_value(); }

const boost::json::value& Part::get_member(const char* name) const {
    const auto* member = members_in(get_value()).if_contains(name);
    return member != nullptr ? *member : no_value();
}

Part Part::sharing(const boost::json::value& inner) const {
    Part part;
    part.value_ = {value_, &inner};
    return part;
}

Part Part::get_part(const char* name) const { return sharing(get_member(name)); }

Part Part::get_item(std::size_t index) const {
    const auto* item = items_in(get_value()).if_contains(index);
    return item != nullptr ? sharing(*item) : Part();
}

bool Part::get_presence(const char* name) const { return !get_member(name).is_null(); }

std::string Part::get_text(const char* name) const {
    return std::string(text_in(get_member(name)));
}

std::uint64_t Part::get_number(const char* name) const {
    return number_in(get_member(name)).value_or(0);
}

bool Part::get_flag(const char* name) const {
    const bool* flag = get_member(name).if_bool();
    return flag != nullptr && *flag;
}

std::uint8_t Part::get_choice(const char* name, const char* const* words) const {
    const std::string_view word = text_in(get_member(name));
    for (std::uint8_t place = 1; words[place] != nullptr; ++place) {
        if (word == words[place]) {
            return place;
        }
    }
    return 0;
}

std::vector<std::string> Part::get_texts(const char* name) const {
    std::vector<std::string> texts;
    for (const auto& item : items_in(get_member(name))) {
        if (item.is_string()) {
            texts.emplace_back(text_in(item));
        }
    }
    return texts;
}

std::vector<std::uint64_t> Part::get_numbers(const char* name) const {
    std::vector<std::uint64_t> numbers;
    for (const auto& item : items_in(get_member(name))) {
        numbers.push_back(number_in(item).value_or(0));
    }
    return numbers;
}

const boost::json::object& View::json() const { return members_in(get_value()); }

std::vector<std::string> Map::keys() const {
    std::vector<std::string> keys;
    for (const auto& entry : json()) {
        keys.emplace_back(entry.key());
    }
    return keys;
}

std::size_t List::size() const { return json().size(); }

const boost::json::array& List::json() const { return items_in(get_value()); }

}  // namespace sanquan::api
