// An OpenAPI 3 or Swagger 2 document, in JSON or YAML, and the references inside it. Any thread.
//
// SECURITY: a reference never opens another file or an address.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::trade {

// kBadEncoding, kBadUtf8, kTooLong, kBadRequest. The second one adds kIo, and names the file.
Result<boost::json::object> parse_openapi(const Language& language, std::string_view text);
Result<boost::json::object> load_openapi(const Language& language,
                                         const std::filesystem::path& file);

// A text as it is, and a number or a truth value as people write it. Anything else is empty.
std::string scalar_text(const boost::json::value& value);

// An object of the document, together with what it takes over by $ref, allOf, or the first choice of oneOf and anyOf.
// The document must outlive it. What is missing or mistyped counts as empty.
class OpenApiNode {
  public:
    explicit OpenApiNode(const boost::json::object& document)
        : document_(&document), layers_{&document} {}

    // `value` lies in the same document.
    [[nodiscard]] OpenApiNode at(const boost::json::value& value) const;
    [[nodiscard]] OpenApiNode child(std::string_view key) const { return at(value(key)); }
    [[nodiscard]] const boost::json::value& value(std::string_view key) const;
    [[nodiscard]] std::string text(std::string_view key) const { return scalar_text(value(key)); }
    [[nodiscard]] bool is(std::string_view key) const { return text(key) == "true"; }
    // The first few hundred items or members under `key`, from all layers.
    [[nodiscard]] std::vector<const boost::json::value*> items(std::string_view key) const;
    [[nodiscard]] std::vector<const boost::json::key_value_pair*> members(
        std::string_view key) const;

    [[nodiscard]] bool exists() const { return !layers_.empty(); }
    // A reference that leads to another file, or to nothing.
    [[nodiscard]] const std::string& lost_reference() const { return lost_reference_; }

  private:
    void add_layer(const boost::json::value& value);

    const boost::json::object* document_;
    std::vector<const boost::json::object*> layers_;
    std::string lost_reference_;
};

}  // namespace sanquan::trade
