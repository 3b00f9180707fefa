// One picture of the network for `status` and `doctor`. It starts from the ledger's register, so it includes nodes that the
// profile does not know.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/health/doctor.h"

namespace sanquan::cli {

struct Quorum {
    std::uint64_t validators = 0;
    std::uint64_t connected = 0;
    std::uint64_t voting = 0;
    std::uint64_t needed = 0;
    std::uint64_t unanswering = 0;  // counted as voting, but they did not answer this program

    // How many more failures the ledger survives; negative without a quorum.
    [[nodiscard]] std::int64_t margin() const { return static_cast<std::int64_t>(voting - needed); }
    [[nodiscard]] Bilingual text() const;
};

// A finding about one node, with its word for the table of `status`.
struct Symptom {
    Bilingual word;
    Finding finding;
};

struct Survey {
    std::vector<SeenNode> unasked;  // in the register, but not in the profile
    std::optional<Quorum> quorum;   // none if no node reports on its health
    std::vector<Symptom> symptoms;  // of each node, the gravest first
    Findings warnings;              // about the copies of pruned history

    // Whether a node only says what the line about the quorum says already.
    [[nodiscard]] bool repeats_quorum(const Finding& finding) const {
        return quorum && finding.what.english == quorum->text().english;
    }
};

// Like ask_nodes(), but gives nodes that have just started a moment to meet, and the others time to notice a partition.
std::vector<NodeState> ask_settled_nodes(const std::vector<client::NodeAddress>& nodes);

Survey make_survey(const std::vector<NodeState>& states);

// The margin in one line; empty if it is unknown.
std::string quorum_line(const Context& context, const Survey& survey);

// One symptom for each damaged file or store, and a note if no pass has ended for a long time.
void add_stored_data(const NodeState& state, const std::vector<NodeState>& states,
                     std::vector<Symptom>& symptoms);

// A line with the oldest of the nodes' last passes; empty if no node checks its data.
std::string last_pass_line(const Context& context, const std::vector<NodeState>& states);

boost::json::object data_check_json(const NodeState& state);

}  // namespace sanquan::cli
