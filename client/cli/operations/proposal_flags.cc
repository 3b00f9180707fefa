#include "client/cli/operations/proposal_flags.h"

#include <utility>

#include "client/cli/operations/operation_fields.h"
#include "ledger/crypto/random.h"

namespace sanquan::cli {

void add_proposal_flags(Subcommand* command, const Context& context, ProposalOptions& flags) {
    command
        ->add_option(
            "--at-height", flags.height,
            context.say("Activation height (default: as soon after the vote as the rules allow)",
                        "生效高度（默认：表决通过后尽早生效）"))
        ->not_negative();
    command->add_options({
        {"--voting-ends", &flags.voting_ends,
         "End of voting (default: +7d, or +30m on a demo network)",
         "表决截止时间（默认 +7d，演示网络为 +30m）"},
        {"--reason", &flags.reason, "Reason for the proposal", "提案理由"},
        {"--reference", &flags.reference, "Your own unique reference (default: generated)",
         "本机构内唯一的编号（默认自动生成）"},
    });
    add_send_flags(command, flags.sending);
}

Status propose_action(Context& context, const ProposalOptions& flags,
                      const std::string& usual_reason, wire::Operation operation) {
    constexpr std::size_t kProposalReferenceBytes = 8;
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    const char* usual_end = profile->chain.profile == ChainProfile::kDemo ? "+30m" : "+7d";
    SANQUAN_TRY_ASSIGN(
        const auto ends_ms,
        parse_time_ms(context, flags.voting_ends.empty() ? usual_end : flags.voting_ends));
    auto& proposal = *operation.mutable_submit_proposal();
    proposal.set_reference(flags.reference.empty()
                               ? "rule-" + to_hex(random_bytes(kProposalReferenceBytes))
                               : flags.reference);
    proposal.set_reason(flags.reason.empty() ? usual_reason : flags.reason);
    proposal.set_voting_ends_ms(ends_ms);
    return send_operation(context, std::move(operation), flags.sending);
}

}  // namespace sanquan::cli
