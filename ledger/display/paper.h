// The A4 template of the proof of a right, the case file and the year's report. Pure; any thread.
//
// Its style and words are in words/paper_style.tsv and words/paper.tsv, which the console's paper.ts reads too.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/display/sheet.h"

namespace sanquan {

using PaperFacts = std::vector<std::pair<std::string, std::string>>;

// Only `body` is HTML. All else is text, which the template escapes.
struct Paper {
    std::string title;
    std::string issuer = {};  // empty: nobody has signed
    std::string date = {};
    std::vector<std::string> conclusion = {};  // the first sentence stands out
    std::string body = {};
    std::vector<std::string> checks = {};  // the steps of verifying it
    PaperFacts facts = {};                 // what those steps compare
};

// The page has no closing tag, so that hidden proofs can follow it.
std::string paper_html(const Paper& paper, bool chinese);

// A row of words/paper.tsv, which must exist.
std::string paper_word(std::string_view name, bool chinese);

// `text` is escaped, and `style` names a class.
std::string html_element(std::string_view tag, std::string_view text, std::string_view style = "");

// Parts of a body. Without lines or rows they are empty.
std::string paper_list(std::string_view title, const std::vector<std::string>& lines);
// Leaves out empty columns. `drawings` is HTML for the first rows, and follows their first cell.
std::string paper_table(const books::ReportSheet& sheet,
                        const std::vector<std::string>& drawings = {});

}  // namespace sanquan
