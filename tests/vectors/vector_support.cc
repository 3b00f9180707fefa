#include "tests/vectors/vector_support.h"

#include <fstream>
#include <sstream>

#include "node/vectors.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"

namespace sanquan::vectors_test {
namespace {

const std::filesystem::path kRoot = path_in_tree("tests/vectors");

}  // namespace

Bytes read_file(const std::filesystem::path& path) {
    std::ifstream stream(kRoot / path, std::ios::binary);
    INFO(path.string());
    REQUIRE(stream.good());
    std::ostringstream content;
    content << stream.rdbuf();
    return content.str();
}

std::vector<json::object> ask_all(const std::vector<json::object>& questions) {
    std::stringstream in;
    for (std::size_t i = 0; i < questions.size(); ++i) {
        json::object question = questions[i];
        question["id"] = i;
        in << json::serialize(question) << '\n';
    }
    std::stringstream out;
    REQUIRE(run_vectors(in, out, "test") == 0);
    std::vector<json::object> answers;
    std::string line;
    std::getline(out, line);
    REQUIRE(json::parse(line).at("build") == "test");
    while (std::getline(out, line)) {
        answers.push_back(json::parse(line).as_object());
        REQUIRE(answers.back().at("id").to_number<std::size_t>() == answers.size() - 1);
    }
    REQUIRE(answers.size() == questions.size());
    return answers;
}

json::object ask(const json::object& question) { return ask_all({question}).front(); }

std::string text_of(const json::object& object, const std::string& member) {
    const json::value* value = object.if_contains(member);
    return value != nullptr && value->is_string() ? std::string(value->as_string()) : std::string();
}

bool is_ok(const json::object& answer) { return answer.at("ok").as_bool(); }

}  // namespace sanquan::vectors_test
