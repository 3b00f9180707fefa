// What the command line says when a step of buying or calling cannot go on.
#pragma once

#include <string>
#include <utility>

#include "client/cli/shell/command.h"
#include "client/trade/buy/adviser.h"

namespace sanquan::cli::buy {

class CommandAdviser final : public trade::Adviser {
  public:
    // `as` is what the user typed for the organisation `id`.
    CommandAdviser(const Context& context, std::string as, std::string id)
        : context_(context), as_(std::move(as)), id_(std::move(id)) {}

    [[nodiscard]] std::string advise(trade::BuyObstacle obstacle,
                                     const trade::ObstacleFacts& facts) const override;
    [[nodiscard]] std::string advise(trade::CallObstacle obstacle,
                                     const trade::ObstacleFacts& facts) const override;
    [[nodiscard]] std::string explain(const trade::Sent& refused) const override;

  private:
    const Context& context_;
    std::string as_;
    std::string id_;
};

// `sanquan meters close WHAT --as …`, on a line of its own.
std::string close_command(const Context& context, const std::string& what, const std::string& as);

}  // namespace sanquan::cli::buy
