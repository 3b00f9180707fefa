// Whether the files of a catalogue hold all its pages, judging by the links between them.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "client/import/catalogues/loose_json.h"

namespace sanquan::imports::forms {

class Pages {
  public:
    // A page is a JSON document or an RDF file.
    void begin_page();
    // Takes a property of a node that is not a dataset. `address` is the node's own, or empty.
    void note(const std::string& address, std::string_view property, const json::value& value);
    // The same for all members of a JSON object.
    void note_members(const std::vector<Span>& members);
    // Also looks into the members in which plain JSON keeps its links, such as "links" and "meta".
    void note_envelope(const std::vector<Span>& members, int depth = 0);

    // A page that another one names and no file holds, or "". `has_total` says that all announced datasets are here.
    [[nodiscard]] std::string missing(bool has_total) const;

  private:
    std::size_t pages_ = 0;
    std::set<std::size_t> with_next_;
    std::set<std::size_t> with_previous_;
    std::vector<std::string> named_;
    std::set<std::string> present_;  // by address, and by "page=N"
};

}  // namespace sanquan::imports::forms
