// The path of a route, which may have parameters: /stations/{id}/days/{day}.csv. Stateless; any thread.
//
// A buyer never sends a path. It sends the route's name and a value for each parameter, as in days/17/2026-03-01.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::client {

using PathValues = std::vector<std::string>;

// A % that no two hexadecimal digits follow stays as it is.
std::string decode_escapes(std::string_view text);
// Percent-encodes control characters, all beyond ASCII, and the characters of `also`.
std::string escape_invisible(std::string_view text, std::string_view also);

// Decodes "/VALUE/VALUE". It refuses each value that some server could read as more than data. kBadRequest.
Result<PathValues> parse_path_values(std::string_view text);
// The reverse. Only letters, digits and -._~ stay as they are.
std::string path_values_text(std::span<const std::string> values);

class RoutePath {
  public:
    // Letters beyond ASCII are percent-encoded. kBadApi, whose text does not quote the path.
    static Result<RoutePath> parse(std::string_view text);

    // Of the parameters, in the order in which a buyer gives their values.
    [[nodiscard]] const std::vector<std::string>& names() const { return names_; }
    // The encoded path. There must be one decoded value for each name.
    [[nodiscard]] std::string fill(std::span<const std::string> values) const;
    // The decoded values that would give this encoded path. A final slash makes no difference.
    [[nodiscard]] std::optional<PathValues> match(std::string_view path) const;
    // Whether a lenient server might take `path` for this one, by ignoring case or an ending such as .json.
    [[nodiscard]] bool resembles(std::string_view path) const;
    // Whether some values might make this path resemble `other`, while not all do.
    [[nodiscard]] bool may_stray_to(const RoutePath& other) const;

  private:
    std::vector<std::string> names_;
    std::vector<std::string> fixed_ = {""};  // before each parameter, and after the last one
};

}  // namespace sanquan::client
