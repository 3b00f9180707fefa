// A dataset in linked data: its parts may stand elsewhere in the file, and its keys carry namespaces.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {

class Graph {
  public:
    // The JSON text of the node with an @id, or "".
    using FindNode = std::function<std::string(const std::string& id)>;

    // RDF's values are sets. They are sorted, so that the order of statements does not matter.
    Graph(Reading& reading, FindNode find, bool has_sets);

    // Takes the prefixes and aliases that a JSON-LD context spells out. A remote context is never fetched.
    void add_context(const json::value& context);
    // Takes the default language of a context that stands above the datasets.
    void set_language(const json::value& context);
    // The name of a key or type without its namespace, if that is one of DCAT's; otherwise the whole address.
    [[nodiscard]] std::string plain_name(std::string_view key) const;
    // Puts the dataset's parts in place of the references to them, and returns it in DCAT's terms.
    json::value translate(json::value& dataset, HarvestedDataset& record);
    // Warns if a page (Hydra) says that there are more datasets.
    void note_page(const json::value& page);

  private:
    [[nodiscard]] std::string expanded(std::string_view name) const;
    [[nodiscard]] std::string reference_of(const json::value& value) const;
    void embed(json::value& value, bool is_part, int depth);
    [[nodiscard]] json::value plain_terms(const json::value& value,
                                          const std::string& outer_language) const;

    Reading& reading_;
    FindNode find_;
    bool has_sets_;
    std::map<std::string, std::string, std::less<>> context_;
    std::map<std::string, std::string, std::less<>> term_languages_;
    std::string language_;
    std::vector<std::string> open_;  // the nodes being embedded, to end a cycle
    std::size_t embedded_bytes_ = 0;
};

}  // namespace sanquan::imports::forms
