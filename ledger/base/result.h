// Result<T>: a value or an Error; ignoring one does not compile.
//
// It has the members of tl::expected<T, Error>, and converts to and from it. It does not derive from it, because the compiler
// would then make a dozen base classes and their functions for each T in each unit.
#pragma once

#include <initializer_list>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include "ledger/base/result_base.h"
#include "ledger/base/result_chains.h"

namespace sanquan {

template <typename T>
class Result;

template <typename T>
inline constexpr bool kCanHoldError = std::is_same_v<T, PassedError>;
template <typename Fault>
inline constexpr bool kCanHoldError<tl::unexpected<Fault>> = true;
template <typename T>
inline constexpr bool kCanHoldError<Result<T>> = true;
template <typename T>
inline constexpr bool kCanHoldError<tl::expected<T, Error>> = true;

// Whether a `From` is meant as the value of a Result<T>. A failure must never become the value of a Result<bool>.
template <typename From, typename T>
concept ValueFor = std::is_same_v<std::remove_cvref_t<From>, T> ||
                   (!kCanHoldError<std::remove_cvref_t<From>> && std::is_constructible_v<T, From>);

template <typename T>
class [[nodiscard]] Result : public ResultBase {
  public:
    using value_type = T;
    using Base = tl::expected<T, Error>;

    Result()
        requires std::is_default_constructible_v<T>
        : value_() {}
    template <ValueFor<T> From = T>
    explicit(!std::is_convertible_v<From, T>) Result(From&& from)
        : value_(static_cast<T>(std::forward<From>(from))) {}
    Result(PassedError failure) noexcept : ResultBase(failure) {}
    Result(const unexpected_type& failure) noexcept : ResultBase(failure.value()) {}
    Result(const tl::unexpected<const Error>& failure) noexcept : ResultBase(failure.value()) {}

    Result(const Result& other)
        requires std::is_copy_constructible_v<T>
        : ResultBase(other) {
        if (has_value()) {
            std::construct_at(std::addressof(value_), other.value_);
        }
    }
    Result(Result&& other) noexcept : ResultBase(static_cast<ResultBase&&>(other)) {
        if (has_value()) {
            std::construct_at(std::addressof(value_), std::move(other.value_));
        }
    }
    template <typename From>
        requires(!std::is_same_v<From, T> && !std::is_same_v<Result<From>, T> &&
                 std::is_constructible_v<T, From>)
    explicit(!std::is_convertible_v<From, T>) Result(Result<From> other)
        : Result(other ? Result(tl::in_place, *std::move(other)) : Result(pass_error(other))) {}
    template <ValueFor<T> From>
    Result(tl::expected<From, Error> other)
        : Result(other ? Result(tl::in_place, *std::move(other)) : Result(pass_error(other))) {}
    template <typename... Arguments>
    Result(tl::in_place_t /*tag*/, Arguments&&... arguments)
        : value_(std::forward<Arguments>(arguments)...) {}
    template <typename Item>
    Result(tl::in_place_t /*tag*/, std::initializer_list<Item> items) : value_(items) {}
    template <typename... Arguments>
    explicit Result(tl::unexpect_t /*tag*/, Arguments&&... arguments)
        : ResultBase(Error{std::forward<Arguments>(arguments)...}) {}

    // `other` is a copy, so it may have been made from this Result's own value or error.
    Result& operator=(Result other) noexcept {
        this->~Result();
        return *std::construct_at(this, std::move(other));
    }
    ~Result() {
        if (has_value()) {
            value_.~T();
        }
    }

    T& operator*() & noexcept { return value_; }
    const T& operator*() const& noexcept { return value_; }
    T&& operator*() && noexcept { return std::move(value_); }
    T* operator->() noexcept { return std::addressof(value_); }
    const T* operator->() const noexcept { return std::addressof(value_); }

    T& value() & {
        require_value();
        return value_;
    }
    const T& value() const& {
        require_value();
        return value_;
    }
    T&& value() && {
        require_value();
        return std::move(value_);
    }
    template <typename From = T>
    T value_or(From&& otherwise) const& {
        return has_value() ? value_ : static_cast<T>(std::forward<From>(otherwise));
    }
    template <typename From = T>
    T value_or(From&& otherwise) && {
        return has_value() ? std::move(value_) : static_cast<T>(std::forward<From>(otherwise));
    }

    template <typename... Arguments>
    void emplace(Arguments&&... arguments) {
        *this = Result(tl::in_place, std::forward<Arguments>(arguments)...);
    }
    template <typename Item>
    void emplace(std::initializer_list<Item> items) {
        *this = Result(tl::in_place, items);
    }
    void swap(Result& other) noexcept { std::swap(*this, other); }

    // As templates, these do not make the compiler instantiate tl::expected whenever it looks for a conversion.
    template <typename To>
    operator tl::expected<To, Error>() const& {
        return chains::as_expected(*this);
    }
    template <typename To>
    operator tl::expected<To, Error>() && {
        return chains::as_expected(std::move(*this));
    }

    SANQUAN_RESULT_CHAINS

  private:
    union {
        std::remove_const_t<T> value_;
    };
};

template <>
class [[nodiscard]] Result<void> : public ResultBase {
  public:
    using value_type = void;
    using Base = tl::expected<void, Error>;

    Result() = default;
    Result(PassedError failure) noexcept : ResultBase(failure) {}
    Result(const unexpected_type& failure) noexcept : ResultBase(failure.value()) {}
    Result(const tl::unexpected<const Error>& failure) noexcept : ResultBase(failure.value()) {}
    Result(Base other) : Result(other ? Result() : Result(pass_error(other))) {}
    template <typename... Arguments>
    explicit Result(tl::unexpect_t /*tag*/, Arguments&&... arguments)
        : ResultBase(Error{std::forward<Arguments>(arguments)...}) {}

    void swap(Result& other) noexcept { std::swap(*this, other); }
    operator Base() const { return has_value() ? Base() : Base(unexpected_type(error())); }

    SANQUAN_RESULT_CHAINS
};

using Status = Result<void>;

// A failure equals no value.
template <typename T, typename Value>
    requires(!kCanHoldError<Value>)
bool operator==(const Result<T>& result, const Value& value) {
    return result && *result == value;
}

}  // namespace sanquan

#define SANQUAN_CONCAT_INNER(a, b) a##b
#define SANQUAN_CONCAT(a, b) SANQUAN_CONCAT_INNER(a, b)

// Returns the error of `expression` to the caller, if there is one.
#define SANQUAN_TRY(expression)                                    \
    do {                                                           \
        if (auto sanquan_status = (expression); !sanquan_status) { \
            return ::sanquan::pass_error(sanquan_status);          \
        }                                                          \
    } while (false)

// Declares `variable` with the value of `expression`, or returns its error to the caller.
#define SANQUAN_TRY_ASSIGN(variable, expression) \
    SANQUAN_TRY_ASSIGN_INNER(variable, expression, SANQUAN_CONCAT(sanquan_result_, __LINE__))
#define SANQUAN_TRY_ASSIGN_INNER(variable, expression, result) \
    auto result = (expression);                                \
    if (!result) {                                             \
        return ::sanquan::pass_error(result);                  \
    }                                                          \
    variable = std::move(*result)

// As SANQUAN_TRY_ASSIGN, inside a coroutine that returns a Result.
#define SANQUAN_CO_TRY(variable, expression) \
    SANQUAN_CO_TRY_INNER(variable, expression, SANQUAN_CONCAT(sanquan_result_, __LINE__))
#define SANQUAN_CO_TRY_INNER(variable, expression, result) \
    auto result = (expression);                            \
    if (!result) {                                         \
        co_return ::sanquan::pass_error(result);           \
    }                                                      \
    variable = std::move(*result)
