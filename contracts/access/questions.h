// The smaller questions into which access.cc divides a request. Only this folder asks them. Pure.
#pragma once

#include "contracts/access/access.h"
#include "contracts/core/contract.h"
#include "contracts/gate/licensee.h"
#include "contracts/odrl/odrl.h"
#include "contracts/parties/powers.h"

namespace sanquan::contracts::questions {

// terms.cc: Who gives which bytes to whom, and on what terms?
std::optional<AccessTerms> terms_of_licence(const ReadView& view, const Context& now,
                                            const AccessQuestion& question);
AccessTerms terms_of_open_channel(const ReadView& view, const std::string& code);

// askers.cc: Who may ask?
bool asks_for(const ReadView& view, const AccessQuestion& question, const std::string& seller,
              const std::string& asset);
bool may_ask_about(const ReadView& view, const AccessQuestion& question, const AccessTerms& terms);
Powers powers_to_download(const AccessQuestion& question);
Verdict check_asking_host(const ReadView& view, const Context& now, const AccessQuestion& question,
                          AccessTerms& terms);

// edition.cc: Which edition is meant, and may anybody have it?
Verdict choose_edition(const ReadView& view, const Context& now, std::uint32_t number,
                       AccessTerms& terms);

// dry_runs.cc: Would the rules accept the delivery and a use now?
Verdict try_out(const wire::Operation& operation, const std::string& sender, const Context& now,
                Overlay& scratch);
Verdict require_time_permits(const Constraints& constraints, const Context& now);
Verdict try_use(const std::string& grant, Taking taking, const Context& now, Overlay& scratch);
Verdict check_new_owner(const ReadView& view, const Context& now, const AccessTerms& terms);
Verdict try_order(const AccessTerms& terms, const Taking& taking, const Context& now,
                  Overlay& scratch);

// licensed_file.cc: May a buyer or a holder download the file?
Verdict require_servable(const ReadView& view, const Context& now, const AccessTerms& terms);
Verdict check_licensed_file(const ReadView& view, const Context& now, const AccessTerms& terms,
                            const std::string& use);

// operated_file.cc: May an operator download the data that it is to work on?
bool asks_as_operator(const ReadView& view, const Context& now, const AccessTerms& terms);
Verdict check_operated_file(const ReadView& view, const Context& now, AccessTerms& terms);

// calls.cc: May a buyer make a call?
Verdict check_calls(const ReadView& view, const Context& now, const AccessTerms& terms);

// unlicensed_file.cc: May somebody without a licence have a sample, an open file or its own asset?
Verdict judge_sample(const ReadView& view, const Context& now, const AccessQuestion& question,
                     Access& access);
Verdict judge_open_file(const ReadView& view, const Context& now, const AccessQuestion& question,
                        Access& access);
Verdict judge_owners_file(const ReadView& view, const Context& now, const AccessQuestion& question,
                          Access& access);

}  // namespace sanquan::contracts::questions
