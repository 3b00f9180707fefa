// Reads one table of plan.toml. The first mistake is kept with its line, and reading goes on with harmless values.
#pragma once

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "ledger/base/text.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::cli {

class PlanTable {
  public:
    using Words = std::vector<std::string>;

    PlanTable(const toml::table& table, const Words& keys, std::string& mistake)
        : table_(table), mistake_(mistake) {
        for (const auto& entry : table) {
            const std::string key(entry.first.str());
            static_cast<void>(choose(key, key, keys));
        }
    }

    // Points at `value` if the key's list holds it, otherwise at the key, otherwise at the table.
    void require(bool holds, const std::string& key, const std::string& remedy,
                 const std::string& value = {}) const {
        if (holds || !mistake_.empty()) {
            return;
        }
        const toml::node* place = has(key) ? table_.get(key) : &table_;
        if (const auto* list = place->as_array()) {
            for (const toml::node& item : *list) {
                place = item.value<std::string>() == value ? &item : place;
            }
        }
        mistake_ = std::to_string(std::max(place->source().begin.line, 1U)) + ": " + key + ": " +
                   (value.empty() || value == key ? "" : "'" + value + "': ") + remedy;
    }

    // The position of `word` among `choices`.
    [[nodiscard]] std::size_t choose(const std::string& key, const std::string& word,
                                     const Words& choices) const {
        const auto found = std::ranges::find(choices, word);
        if (found != choices.end()) {
            return static_cast<std::size_t>(found - choices.begin());
        }
        std::string remedy = "unknown; use one of:";
        for (const std::string& choice : choices) {
            remedy.append(" ").append(choice);
        }
        require(false, key, remedy, word);
        return 0;
    }

    // One of `choices`; the first is the default.
    [[nodiscard]] std::string choice(const std::string& key, const Words& choices) const {
        return choices[choose(key, text(key, choices.front()), choices)];
    }

    [[nodiscard]] bool has(const std::string& key) const { return table_.contains(key); }

    [[nodiscard]] bool is_text(const std::string& key) const { return table_[key].is_string(); }

    [[nodiscard]] std::string text(const std::string& key) const {
        require(has(key), key, fmt::format("missing; add {} = \"...\"", key));
        return text(key, "");
    }

    [[nodiscard]] std::string text(const std::string& key, const std::string& otherwise) const {
        if (!has(key)) {
            return otherwise;
        }
        std::string value = table_[key].value_or(std::string());
        require(!value.empty() && check_name(value).has_value(), key,
                "write one short line of text in quotes");
        return value;
    }

    [[nodiscard]] std::uint16_t number(const std::string& key, int least, int most,
                                       int otherwise) const {
        const std::int64_t value =
            has(key) ? table_[key].value_exact<std::int64_t>().value_or(-1) : otherwise;
        require(!has(key) || (value >= least && value <= most), key,
                fmt::format("write a number from {} to {}", least, most));
        return static_cast<std::uint16_t>(value);
    }

    [[nodiscard]] bool is_on(const std::string& key) const {
        require(!has(key) || table_[key].is_boolean(), key, "write true or false, without quotes");
        return table_[key].value_or(true);
    }

    [[nodiscard]] Words texts(const std::string& key) const {
        Words values;
        for (const toml::node* item : items(key, toml::node_type::string, R"(["...", "..."])")) {
            const std::string& value = item->as_string()->get();
            require(std::ranges::find(values, value) == values.end(), key,
                    "listed twice; remove one", value);
            values.push_back(value);
        }
        return values;
    }

    [[nodiscard]] std::vector<PlanTable> tables(const std::string& key, const Words& keys) const {
        std::vector<PlanTable> found;
        for (const toml::node* item : items(key, toml::node_type::table, "[[" + key + "]]")) {
            found.emplace_back(*item->as_table(), keys, mistake_);
        }
        return found;
    }

    [[nodiscard]] std::optional<PlanTable> table(const std::string& key, const Words& keys) const {
        const auto* inner = table_[key].as_table();
        require(inner != nullptr || !has(key), key, "write it as one table");
        return inner == nullptr ? std::nullopt : std::optional(PlanTable(*inner, keys, mistake_));
    }

  private:
    static constexpr std::size_t kItemsMax = 10'000;

    [[nodiscard]] std::vector<const toml::node*> items(const std::string& key, toml::node_type type,
                                                       const std::string& shape) const {
        std::vector<const toml::node*> found;
        const auto* list = table_[key].as_array();
        if (list == nullptr || !(list->empty() || list->is_homogeneous(type))) {
            require(!has(key), key, "write it as " + shape);
            return found;
        }
        require(list->size() <= kItemsMax, key, "list at most 10,000 entries");
        for (std::size_t i = 0; i < list->size() && mistake_.empty(); ++i) {
            found.push_back(list->get(i));
        }
        return found;
    }

    const toml::table& table_;
    std::string& mistake_;
};

}  // namespace sanquan::cli
