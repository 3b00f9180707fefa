#include "client/api/request.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"

namespace sanquan::api {
namespace {

auto find_parameter(std::vector<std::string>& query, std::string_view name) {
    const std::string start = std::string(name) + '=';
    return std::ranges::find_if(query,
                                [&](const std::string& one) { return one.starts_with(start); });
}

std::string encoded_parameter(std::string_view name, std::string_view value) {
    return std::string(name) + '=' + client::percent_encode(value);
}

void append_parameter(std::string& target, const std::string& parameter) {
    if (!target.ends_with('?') && !target.ends_with('&')) {
        target += target.find('?') == std::string::npos ? '?' : '&';
    }
    target += parameter;
}

}  // namespace

Request::Request(std::string_view path) : path_(path), defaults_(defaults_of(path)) {}
Request::Request(const Request& other) = default;
Request::Request(Request&& other) noexcept = default;
Request& Request::operator=(const Request& other) = default;
Request& Request::operator=(Request&& other) noexcept = default;
Request::~Request() = default;

std::string Request::target() const {
    std::string text = path_;
    for (const std::string& parameter : query_) {
        append_parameter(text, parameter);
    }
    for (const std::string& name : defaults_) {
        append_parameter(text, name + "=true");
    }
    return text;
}

void Request::set(std::string_view name, std::string_view value) {
    std::erase(defaults_, name);
    auto place = find_parameter(query_, name);
    if (place != query_.end()) {
        place = query_.erase(place);
    }
    if (!value.empty()) {
        query_.insert(place, encoded_parameter(name, value));
    }
}

Result<boost::json::object> Request::get_json(Transport transport) {
    auto answer = transport.load(target());
    while (!answer && fall_back(answer.error())) {
        answer = transport.load(target());
    }
    return answer;
}

bool Request::fall_back(const Error& error) {
    if (error.code != Code::kBadRequest || defaults_.empty() ||
        find_parameter(query_, "cursor") != query_.end()) {
        return false;
    }
    dropped_.push_back(std::move(defaults_.back()));
    defaults_.pop_back();
    return true;
}

void Request::fill(std::string_view segment) {
    const std::size_t start = path_.find('{');
    path_.replace(start, path_.find('}') + 1 - start, client::encode_segment(segment));
}

void Request::require(std::string_view name, std::string_view value) {
    set(name, value);
    if (value.empty()) {
        query_.push_back(encoded_parameter(name, value));
    }
}

std::string with_parameter(std::string target, std::string_view name, std::string_view value) {
    if (!value.empty()) {
        append_parameter(target, encoded_parameter(name, value));
    }
    return target;
}

}  // namespace sanquan::api
