// The records of an .xls workbook's stream ([MS-XLS] 2.1.4). A long record goes on in Continue records, which this joins.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sanquan::imports {

// A read beyond a record's end gives zeros and marks the stream as damaged, so a caller checks once for each record.
class BiffRecords {
  public:
    explicit BiffRecords(std::string_view stream) : stream_(stream) {}

    // Moves to the next record and returns its type. Nothing at the end, or after damage.
    std::optional<std::uint16_t> next();

    // A little-endian number of up to eight bytes.
    std::uint64_t number(std::size_t bytes);
    void skip(std::size_t bytes);
    // A text as UTF-8. Its length takes `length_bytes`.
    std::string text(std::size_t length_bytes);

    // Before Excel 97, texts are bytes in a Windows code page. 0 stands for one that the file does not name.
    void use_code_page(unsigned code_page) { code_page_ = code_page; }
    [[nodiscard]] bool has_code_page() const { return code_page_.has_value(); }

    [[nodiscard]] std::size_t offset() const { return offset_; }  // of the present record
    [[nodiscard]] std::size_t left() const { return part_.size(); }
    // Whether the record has unread bytes, here or in a continuation.
    bool has_more();
    [[nodiscard]] bool is_damaged() const { return is_damaged_; }

  private:
    std::string coded_text(std::size_t length, unsigned code_page);

    std::string_view stream_;
    std::string_view part_;
    std::size_t offset_ = 0;
    std::size_t next_offset_ = 0;
    std::optional<unsigned> code_page_;
    bool is_damaged_ = false;
};

}  // namespace sanquan::imports
