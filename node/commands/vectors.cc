// `sanquan-node vectors`: answers test vectors from a file or from standard input.
#include "node/vectors.h"

#include <CLI/CLI.hpp>
#include <fstream>
#include <iostream>
#include <memory>
#include <string>

#include "node/commands/command.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfVectors = R"(Example:
  sanquan-node vectors --in questions.jsonl > answers.jsonl

Reads one question per line and writes one answer per line, in the same order (docs/reference/vectors.md).
)";

int answer_vectors(const std::string& input) {
    if (input == "-") {
        return run_vectors(std::cin, std::cout, build_id());
    }
    std::ifstream file(input, std::ios::binary);
    if (!file) {
        return refuse({Code::kIo, input + ": cannot be read"});
    }
    return run_vectors(file, std::cout, build_id());
}

}  // namespace

Command add_vectors_command(CLI::App& app) {
    const auto input = std::make_shared<std::string>("-");
    CLI::App* command = app.add_subcommand("vectors", "Answer test vectors: JSON Lines in and out");
    command->footer(kHelpOfVectors);
    command->add_option("--in", *input, "File of questions; - for standard input");
    return {command, [input] { return answer_vectors(*input); }};
}

}  // namespace sanquan::node
