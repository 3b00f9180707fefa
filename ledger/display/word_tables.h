// The tables in words/, which the build copies into the programs. The console reads the same files. Pure; any thread.
#pragma once

#include <map>
#include <string_view>
#include <vector>

namespace sanquan {

// The text of every table, by its file name without ".tsv".
const std::map<std::string_view, std::string_view>& word_files();

// The cells of one line. They point into the program, so they never dangle.
using WordRow = std::vector<std::string_view>;

// The rows of a table, which must exist. This parses the text, so keep the result.
std::vector<WordRow> word_rows(std::string_view table);

// A table of two columns, for looking up the second by the first.
class WordList {
  public:
    explicit WordList(std::string_view table);

    // Empty for a word that the table lacks.
    [[nodiscard]] std::string_view find(std::string_view word) const;

  private:
    std::map<std::string_view, std::string_view> words_;
};

}  // namespace sanquan
