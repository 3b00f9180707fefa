#include "tests/referee/players/playbook.h"

#include <filesystem>
#include <fstream>
#include <stdexcept>

namespace sanquan::referee::players {
namespace {

constexpr std::size_t kIndent = 2;

// Returns where the lines below the heading belong.
Texts* read_heading(std::string line, const std::string& topic, Playbook& book) {
    const std::string kind = take(line);
    if (kind == "unplayed") {
        for (const std::string& name : parts_of(line)) {
            book.unplayed.insert(name);
        }
        return nullptr;
    }
    const std::string name = take(line);
    if (kind == "move") {
        book.topics[topic][name] = std::stoull(line);
    } else if (kind == "harm") {
        book.harms[name] = line;
    } else if (kind != "step") {
        throw std::runtime_error(topic + " has the unknown heading " + kind);
    }
    if (book.plays.contains(name)) {
        throw std::runtime_error("two plays have the name " + name);
    }
    return &book.plays[name];
}

void load_plays(const std::filesystem::path& path, Playbook& book) {
    std::ifstream file(path);
    Texts* lines = nullptr;
    for (std::string line; std::getline(file, line);) {
        const std::size_t indent = line.find_first_not_of(' ');
        if (indent == std::string::npos || line.compare(indent, 2, "//") == 0) {
            continue;
        }
        if (indent == 0) {
            lines = read_heading(line, path.filename(), book);
        } else if (lines == nullptr) {
            throw std::runtime_error("this line belongs to no play: " + line);
        } else if (indent > kIndent && !lines->empty()) {
            lines->back() += line.substr(indent - 1);
        } else {
            lines->push_back(line.substr(indent));
        }
    }
}

}  // namespace

Playbook load_playbook(const std::string& folder) {
    Playbook book;
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
        if (entry.path().extension() == ".play") {
            load_plays(entry.path(), book);
        }
    }
    if (book.topics.empty()) {
        throw std::runtime_error(folder + " has no moves");
    }
    return book;
}

std::string take(std::string& text, std::string_view separator) {
    const std::size_t end = text.find(separator);
    std::string first = text.substr(0, end);
    text.erase(0, end == std::string::npos ? end : end + separator.size());
    return first;
}

Texts parts_of(std::string text, std::string_view separator) {
    Texts parts;
    while (!text.empty()) {
        if (std::string part = take(text, separator); !part.empty()) {
            parts.push_back(std::move(part));
        }
    }
    return parts;
}

}  // namespace sanquan::referee::players
