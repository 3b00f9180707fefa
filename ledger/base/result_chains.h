// The members of Result that go on with a function: and_then, map, transform, map_error and or_else. Only result.h includes this.
//
// They return what those of tl::expected return. Each is written once here, for every value category and for Result<void> too.
#pragma once

#include <functional>
#include <type_traits>
#include <utility>

#include "ledger/base/result_base.h"

namespace sanquan::chains {

template <typename Source>
using ValueOf = typename std::remove_cvref_t<Source>::value_type;

// Calls `function` with the value of `source`, or with nothing if that is a Status.
template <typename Source, typename Function>
auto call_with_value(Source&& source, Function&& function) {
    if constexpr (std::is_void_v<ValueOf<Source>>) {
        return std::invoke(std::forward<Function>(function));
    } else {
        return std::invoke(std::forward<Function>(function), *std::forward<Source>(source));
    }
}

template <typename Source, typename Function>
using Returned = decltype(call_with_value(std::declval<Source>(), std::declval<Function>()));

template <typename Source, typename Function>
Returned<Source, Function> and_then(Source&& source, Function&& function) {
    if (!source) {
        return tl::unexpected<Error>(source.error());
    }
    return call_with_value(std::forward<Source>(source), std::forward<Function>(function));
}

template <typename Source, typename Function>
tl::expected<Returned<Source, Function>, Error> map(Source&& source, Function&& function) {
    if (!source) {
        return tl::unexpected<Error>(source.error());
    }
    if constexpr (std::is_void_v<Returned<Source, Function>>) {
        call_with_value(std::forward<Source>(source), std::forward<Function>(function));
        return {};
    } else {
        return call_with_value(std::forward<Source>(source), std::forward<Function>(function));
    }
}

template <typename Source>
tl::expected<ValueOf<Source>, Error> as_expected(Source&& source) {
    return map(std::forward<Source>(source), []<typename... Value>(Value&&... value) {
        return ValueOf<Source>(std::forward<Value>(value)...);
    });
}

template <typename Source, typename Function>
auto or_else(Source&& source, Function&& function) {
    return as_expected(std::forward<Source>(source)).or_else(std::forward<Function>(function));
}

template <typename Source, typename Function>
auto map_error(Source&& source, Function&& function) {
    return as_expected(std::forward<Source>(source)).map_error(std::forward<Function>(function));
}

}  // namespace sanquan::chains

#define SANQUAN_RESULT_CHAIN(member, chain)                                       \
    template <typename Function>                                                  \
    auto member(Function&& function)& {                                           \
        return chains::chain(*this, std::forward<Function>(function));            \
    }                                                                             \
    template <typename Function>                                                  \
    auto member(Function&& function) const& {                                     \
        return chains::chain(*this, std::forward<Function>(function));            \
    }                                                                             \
    template <typename Function>                                                  \
    auto member(Function&& function)&& {                                          \
        return chains::chain(std::move(*this), std::forward<Function>(function)); \
    }

#define SANQUAN_RESULT_CHAINS                  \
    SANQUAN_RESULT_CHAIN(and_then, and_then)   \
    SANQUAN_RESULT_CHAIN(map, map)             \
    SANQUAN_RESULT_CHAIN(transform, map)       \
    SANQUAN_RESULT_CHAIN(map_error, map_error) \
    SANQUAN_RESULT_CHAIN(or_else, or_else)
