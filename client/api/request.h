// The base of the generated requests in client/api/requests.h. Its work is out of line, so that a hundred routes compile quickly.
#pragma once

#include <boost/json/object.hpp>
#include <concepts>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

namespace sanquan::api {

template <typename Client>
concept HasGet = requires(Client& client, const std::string& target) { client.get(target); };

// Refers to whatever sends a GET: an object with get(target), or a function of the target. Use it only as a parameter.
class Transport {
  public:
    template <HasGet Client>
    Transport(Client& client)
        : client_(&client), get_([](const Transport& self, const std::string& target) {
              return static_cast<Client*>(self.client_)->get(target);
          }) {}

    template <std::invocable<const std::string&> Function>
    Transport(const Function& function)
        : function_(&function), get_([](const Transport& self, const std::string& target) {
              return (*static_cast<const Function*>(self.function_))(target);
          }) {}

    [[nodiscard]] Result<boost::json::object> load(const std::string& target) const {
        return get_(*this, target);
    }

  private:
    void* client_ = nullptr;
    const void* function_ = nullptr;
    Result<boost::json::object> (*get_)(const Transport&, const std::string&);
};

// A path and its query. Parameters are sent in the order in which they were first set, and the route's defaults follow them.
// A default is a flag, such as `net`, without which a node gives the figures of an earlier release.
class Request {
  public:
    // For commands that choose the route at run time. `path` is encoded already, and has no query.
    explicit Request(std::string_view path);
    Request(const Request& other);
    Request(Request&& other) noexcept;
    Request& operator=(const Request& other);
    Request& operator=(Request&& other) noexcept;
    ~Request();

    // Such as "/v1/assets?limit=500", for paging, batched reads and other transports.
    [[nodiscard]] std::string target() const;

    // Replaces the parameter's value or default. An empty value leaves the parameter out.
    void set(std::string_view name, std::string_view value);
    // The same, but it sends an empty value too.
    void require(std::string_view name, std::string_view value);

    // For a caller whose own output must keep the earlier figures.
    void omit_defaults() { defaults_.clear(); }

    // Asks again for as long as fall_back() allows, so later pages are asked for without the defaults that the node refused.
    Result<boost::json::object> get_json(Transport transport);

    // An earlier node refuses a parameter that it does not know with kBadRequest. After that error, this gives up the newest
    // default and returns true: ask again. A request with a cursor keeps its defaults, so that all pages count alike.
    bool fall_back(const Error& error);

    // The defaults that fall_back() gave up, newest first.
    [[nodiscard]] const std::vector<std::string>& dropped() const { return dropped_; }

  protected:
    // Fills the next {placeholder} of the path.
    void fill(std::string_view segment);

  private:
    std::string path_;
    std::vector<std::string> query_;     // each is name=value, encoded
    std::vector<std::string> defaults_;  // oldest first
    std::vector<std::string> dropped_;
};

// `target` with one more parameter, unless `value` is empty. The target may have a query already, and may end with ? or &.
std::string with_parameter(std::string target, std::string_view name, std::string_view value);

// The defaults of the route with this path in the API document, oldest first. Its definition is generated.
std::vector<std::string> defaults_of(std::string_view path);

}  // namespace sanquan::api
