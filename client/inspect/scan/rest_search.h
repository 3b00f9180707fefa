// Counts people's identifiers in whatever no counted table holds, and lists the parts that stay unread. One thread for each object.
//
// As a RowSink, it takes the tables that are searched but not counted, such as those of a tar file.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/inspect/rows/byte_window.h"
#include "client/inspect/rows/row_source.h"
#include "client/inspect/scan/identifiers.h"

namespace sanquan::inspect {

// Among the unread parts, it stands for the inspected file itself.
inline constexpr std::string_view kWholeFile = "#file";

class RestSearch final : public RowSink {
  public:
    // Each part is judged alone, so that the numbers of one cannot outvote the people of another.
    void add_text(PieceSource utf8);
    void add_binary(ByteWindow& bytes);
    // Adds what `whole` found beyond `counted`, for a format in which the two cannot be told apart.
    void add_excess(const RestSearch& whole, const RestSearch& counted);
    void add_name(std::string_view name);
    void note_unread(const std::string& name);

    // In the order of Identifier.
    [[nodiscard]] const std::array<std::uint64_t, 4>& found() const { return found_; }
    [[nodiscard]] std::uint64_t unread_count() const { return unread_count_; }
    // The first of them. A name that holds an identifier gives way to a number.
    [[nodiscard]] const std::vector<std::string>& unread_parts() const { return unread_parts_; }

    RestSearch* rest_search() override { return this; }
    void begin_table(const std::string& name) override { add_name(name); }
    void add_column(const std::string& name) override;
    void add_row(Cells cells) override;
    void add_margin(Cells cells) override { margins_.add_line(cells); }
    void end_table() override;
    void skip_file(const std::string& /*name*/, const Error& /*reason*/) override {}

  private:
    void add_tally(const IdentifierTally& tally, std::string_view heading = {});

    std::vector<std::pair<std::string, IdentifierTally>> columns_;
    IdentifierTally margins_;
    std::array<std::uint64_t, 4> found_{};
    std::uint64_t unread_count_ = 0;
    std::string last_unread_;
    std::vector<std::string> unread_parts_;
};

}  // namespace sanquan::inspect
