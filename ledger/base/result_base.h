// ResultBase: the part of a Result that does not depend on its value. It is one pointer, which is null unless there is an error.
//
// Everything that handles the error is compiled once, in result_base.cc, and not again for each type of value in each unit.
#pragma once

#include <string>
#include <tl/expected.hpp>
#include <utility>

#include "ledger/base/error.h"

namespace sanquan {

// An error on its way from one Result into another, which takes its text. Only the macros of result.h should make one.
struct PassedError {
    Error& error;

    template <typename T>
    operator tl::expected<T, Error>() const {
        return tl::unexpected<Error>(error);
    }
};

// The functions that are marked as cold let the compiler spend neither time nor space on the paths that lead to them.
class ResultBase {
  public:
    using error_type = Error;
    using unexpected_type = tl::unexpected<Error>;

    [[nodiscard]] bool has_value() const noexcept { return error_ == nullptr; }
    explicit operator bool() const noexcept { return error_ == nullptr; }

    // These assert that there is an error.
    [[nodiscard]] Error& error() & noexcept { return held_error(); }
    [[nodiscard]] const Error& error() const& noexcept { return held_error(); }
    [[nodiscard]] Error&& error() && noexcept { return std::move(held_error()); }

  protected:
    ResultBase() = default;
    ResultBase(const ResultBase& other) noexcept : error_(other ? nullptr : &copy(*other.error_)) {}
    // `other` stays a failure, because its Result would otherwise destroy a value that it never had.
    ResultBase(ResultBase&& other) noexcept : error_(other ? nullptr : &take(*other.error_)) {}
    explicit ResultBase(PassedError failure) noexcept : error_(&take(failure.error)) {}
    explicit ResultBase(const Error& error) noexcept : error_(&copy(error)) {}
    ResultBase& operator=(const ResultBase& other) noexcept;
    ResultBase& operator=(ResultBase&& other) noexcept;
    ~ResultBase() {
        if (error_ != nullptr) {
            drop(error_);
        }
    }

    // Throws tl::bad_expected_access<Error> if there is an error.
    void require_value() const {
        if (error_ != nullptr) {
            throw_error();
        }
    }

  private:
    [[noreturn]] void throw_error() const;
    [[nodiscard]] Error& held_error() const noexcept;
    [[gnu::cold]] static Error& copy(const Error& error) noexcept;
    [[gnu::cold]] static Error& take(Error& error) noexcept;
    [[gnu::cold]] static void drop(Error* error) noexcept;

    Error* error_ = nullptr;
};

[[gnu::cold]] tl::unexpected<Error> fail(Code code, std::string context = {}) noexcept;
// Spares each caller the code that makes and destroys a string.
[[gnu::cold]] tl::unexpected<Error> fail(Code code, const char* context) noexcept;

// What a function returns to hand the error of `failed` to its caller.
[[gnu::cold]] PassedError pass_error(ResultBase& failed) noexcept;
template <typename T, typename Fault>
tl::unexpected<Fault> pass_error(tl::expected<T, Fault>& failed) {
    return tl::unexpected<Fault>(std::move(failed.error()));
}

}  // namespace sanquan
