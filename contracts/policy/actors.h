// Who may sign, answer and read a statement: the meaning of the words in ledger/model/actors.def.
//
// These functions ignore the sender and the signers of the context, so views can call them too.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

using Actors = google::protobuf::RepeatedPtrField<std::string>;

template <typename Words>
bool has_word(const Words& words, std::string_view word) {
    return std::find(words.begin(), words.end(), word) != words.end();
}

struct ActorWord {
    std::string_view word;  // with its colon, if it takes an argument
    std::string_view argument;
};

// The parts of an actor such as "office+holder:monitoring-delegation".
std::vector<ActorWord> actor_words(std::string_view actor);
// The arguments of "provider:".
std::vector<std::string_view> provider_words();

// Whether `organisation` is one of `actors` with regard to a statement and its subject.
bool is_actor(const ReadView& view, const Context& context, const wire::StatementRecord& statement,
              const Actors& actors, std::string_view organisation);

// Whether `organisation` is a party to the subject, owns, operates or answers for its asset, or is tied by a stake.
bool has_interest(const ReadView& view, const Context& context,
                  const wire::StatementRecord& statement, std::string_view organisation);

enum class AnswerDuty : std::uint8_t { kNone, kMustAnswer, kStandsIn };

// Whether a question waits for `organisation` now.
AnswerDuty answer_duty(const ReadView& view, const Context& context,
                       const wire::StatementRecord& question, std::string_view organisation);

// Whether the form lets `organisation` read the statement; empty stands for a reader without an account. The gateway
// adds the supervisors.
bool may_read_statement(const ReadView& view, const Context& context,
                        const wire::StatementRecord& statement, std::string_view organisation);

// "owner, provider:valuation", for refusals.
std::string word_list(const Actors& words);

}  // namespace sanquan::contracts
