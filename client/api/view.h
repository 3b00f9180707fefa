// The base of the generated views: a part of a checked answer, which it keeps alive. Immutable, so any thread.
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <string>
#include <vector>

#include "client/api/shape.h"
#include "ledger/base/result.h"

namespace sanquan::api {

// Any JSON value, or none. All its work is out of line, so that hundreds of views cost the compiler little.
class Part {
  public:
    Part() noexcept;
    Part(const Part& other) noexcept;
    Part(Part&& other) noexcept;
    Part& operator=(const Part& other) noexcept;
    Part& operator=(Part&& other) noexcept;
    ~Part();

    // Whether there are no members or items, as in a part that is absent.
    bool empty() const;

    // For code that only shows what there is: api::Series(api::Part::unchecked(object)). What is missing reads as empty.
    static Part unchecked(boost::json::object object);

  protected:
    static Result<Part> checked(Result<boost::json::object>& answer, const Shape& shape);
    static Result<Part> checked_rows(const Part& rows, const Shape& shape);

    const boost::json::value& get_value() const;
    Part get_part(const char* name) const;
    Part get_item(std::size_t index) const;
    bool get_presence(const char* name) const;
    std::string get_text(const char* name) const;
    std::uint64_t get_number(const char* name) const;
    bool get_flag(const char* name) const;
    // The place of the member's text among `words`, which end with a null pointer; 0 if it is not there.
    std::uint8_t get_choice(const char* name, const char* const* words) const;
    std::vector<std::string> get_texts(const char* name) const;
    std::vector<std::uint64_t> get_numbers(const char* name) const;

  private:
    const boost::json::value& get_member(const char* name) const;
    Part sharing(const boost::json::value& inner) const;

    std::shared_ptr<const boost::json::value> value_;
};

// An object. A generated view adds an accessor for each member.
class View : public Part {
  public:
    View() = default;
    explicit View(const Part& part) : Part(part) {}

    // For printing, and for read_record. The reference lasts as long as any view of the same answer.
    const boost::json::object& json() const;
};

// An object whose keys are data, such as currencies. A generated map adds of(key).
class Map : public View {
  public:
    using View::View;

    std::vector<std::string> keys() const;
    bool contains(const std::string& key) const { return get_presence(key.c_str()); }
};

// A generated list adds its items and iterators. An item beyond the end is empty.
class List : public Part {
  public:
    List() = default;
    explicit List(const Part& part) : Part(part) {}

    std::size_t size() const;
    const boost::json::array& json() const;
};

// The base of the lists' iterators. It keeps the answer alive too.
class ListPlace : private Part {
  public:
    using difference_type = std::ptrdiff_t;
    using iterator_category = std::input_iterator_tag;
    using iterator_concept = std::forward_iterator_tag;

    ListPlace() = default;
    ListPlace(const List& list, std::size_t index) : Part(list), index_(index) {}

    bool operator==(const ListPlace& other) const { return index_ == other.index_; }

  protected:
    Part item() const { return get_item(index_); }
    void advance() { ++index_; }

  private:
    std::size_t index_ = 0;
};

}  // namespace sanquan::api
