#include "tests/support/assertions.h"

#include <ostream>

namespace sanquan::assertions {
namespace {

class Expression final : public Catch::ITransientExpression {
  public:
    explicit Expression(const Outcome& outcome)
        : ITransientExpression(outcome.relation != nullptr, outcome.holds), outcome_(outcome) {}

    void streamReconstructedExpression(std::ostream& out) const override {
        const std::string left = outcome_.left.show(outcome_.left.value);
        if (outcome_.relation == nullptr) {
            out << left;
            return;
        }
        Catch::formatReconstructedExpression(out, left, outcome_.relation,
                                             outcome_.right.show(outcome_.right.value));
    }

  private:
    const Outcome& outcome_;
};

}  // namespace

std::string show_characters(const void* characters) {
    return Catch::StringMaker<const char*>::convert(static_cast<const char*>(characters));
}

void report(const Outcome& outcome, const char* macro, int disposition, const char* expression,
            const char* file, std::size_t line) {
    Catch::AssertionHandler handler(macro, {file, line}, expression,
                                    static_cast<Catch::ResultDisposition::Flags>(disposition));
    handler.handleExpr(Expression(outcome));
    handler.complete();
}

}  // namespace sanquan::assertions
