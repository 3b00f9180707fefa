#include "ledger/base/result_base.h"

#include <memory>
#include <utility>

#include "ledger/base/assert.h"

namespace sanquan {

Error& ResultBase::held_error() const noexcept {
    SANQUAN_ASSERT(error_ != nullptr);
    return *error_;
}

ResultBase& ResultBase::operator=(const ResultBase& other) noexcept {
    if (this != &other) {
        *this = ResultBase(other);
    }
    return *this;
}

ResultBase& ResultBase::operator=(ResultBase&& other) noexcept {
    ResultBase taken(std::move(other));
    std::swap(error_, taken.error_);
    return *this;
}

void ResultBase::throw_error() const { throw tl::bad_expected_access<Error>(held_error()); }

Error& ResultBase::copy(const Error& error) noexcept {
    return *std::make_unique<Error>(error).release();
}

Error& ResultBase::take(Error& error) noexcept {
    return *std::make_unique<Error>(std::move(error)).release();
}

void ResultBase::drop(Error* error) noexcept { const std::unique_ptr<Error> owner(error); }

tl::unexpected<Error> fail(Code code, std::string context) noexcept {
    return tl::unexpected<Error>(Error{code, std::move(context)});
}

tl::unexpected<Error> fail(Code code, const char* context) noexcept {
    // A caller that writes `{}` for no context arrives here with a null pointer.
    return fail(code, std::string(context == nullptr ? "" : context));
}

PassedError pass_error(ResultBase& failed) noexcept { return {failed.error()}; }

}  // namespace sanquan
