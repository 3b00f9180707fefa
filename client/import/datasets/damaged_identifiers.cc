#include "client/import/datasets/damaged_identifiers.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>

#include "client/import/datasets/normalise.h"
#include "client/import/sheets/cell_values.h"
#include "client/import/trades/damaged_references.h"
#include "client/support/visible.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kLongNumberDigitsMin = 12;
constexpr int kShownDecimalsMax = 14;
constexpr std::size_t kNamedDoubtsMax = 10;
// BOUND: the records that are looked at under one key, which may be that of a whole column.
constexpr std::size_t kRecordsPerKeyMax = 64;

// A key begins with its side, so that two identifiers do not meet merely because they would be damaged alike.
std::vector<std::string> damage_keys(const std::string& identifier, char as_original,
                                     char as_damaged) {
    if (identifier.find_first_of(kCellDigits) == std::string::npos) {
        return {};
    }
    const ReferenceForms forms = reference_forms(identifier);
    std::vector<std::string> keys{as_original + forms.value, as_damaged + forms.value};
    for (const std::string& form : forms.damaged) {
        keys.push_back(as_original + form);
    }
    if (forms.damaged.empty() ||
        identifier.find_first_not_of("0123456789.E+") != std::string::npos) {
        return keys;
    }
    // Scientific notation shows as many digits as the column has room for.
    const bool is_scientific = identifier.find('E') != std::string::npos;
    if (is_scientific) {
        keys.push_back(fmt::format("{}E{}", as_damaged, forms.value));
    }
    if (is_scientific || identifier.size() >= kLongNumberDigitsMin) {
        const double number = std::strtod(identifier.c_str(), nullptr);
        for (int decimals = 0; decimals <= kShownDecimalsMax; ++decimals) {
            const std::string shown = fmt::format("{:.{}E}", number, decimals);
            keys.push_back(fmt::format("{}E{}", as_original, reference_forms(shown).value));
        }
    }
    return keys;
}

// 3-1, 1-3 and 3-1-2 could be one date, but they are rather numbers of one scheme.
bool differ_by_damage(const std::string& one, const std::string& other) {
    const auto is_numbering = [](const std::string& text) {
        return text.find('-') != std::string::npos &&
               text.find_first_not_of("0123456789-") == std::string::npos;
    };
    if (!is_numbering(one) || !is_numbering(other)) {
        return one != other;
    }
    return one.size() != other.size() &&
           (looks_damaged(one) || looks_damaged(other) ||
            std::ranges::count(one, '-') == std::ranges::count(other, '-'));
}

// Finds the records whose identifier may be a damaged form of a dataset's, or the other way round.
class DamageIndex {
  public:
    void add(CatalogueRecord& record, const std::string& scope) {
        for (const std::string& key : damage_keys(record.identifier, '<', '>')) {
            auto& records = records_[key + scope];
            if (records.size() < kRecordsPerKeyMax &&
                (records.empty() || records.back() != &record)) {
                records.push_back(&record);
            }
        }
    }

    // In the order of the file.
    [[nodiscard]] std::vector<CatalogueRecord*> find(const HeldDataset& held,
                                                     const std::string& scope) const {
        std::vector<CatalogueRecord*> found;
        for (const std::string& key : damage_keys(held.identifier, '>', '<')) {
            if (const auto records = records_.find(key + scope); records != records_.end()) {
                found.insert(found.end(), records->second.begin(), records->second.end());
            }
        }
        std::ranges::sort(found, {}, &CatalogueRecord::number);
        found.erase(std::ranges::unique(found).begin(), found.end());
        std::erase_if(found, [&](const CatalogueRecord* record) {
            return !differ_by_damage(record->identifier, held.identifier);
        });
        return found;
    }

  private:
    std::unordered_map<std::string, std::vector<CatalogueRecord*>> records_;
};

Result<std::string> held_title(Holdings& ledger, const HeldDataset& held) {
    SANQUAN_TRY_ASSIGN(const auto fields, ledger.load_fields(held.code));
    const auto& title = fields.dataset().title();
    return title.zh().empty() ? title.en() : title.zh();
}

// Keeps the pairs whose dataset, and whose record within the dataset's catalogue, are in no other.
std::vector<Pairing> unambiguous(std::vector<Pairing> pairs) {
    std::map<const HeldDataset*, std::size_t> datasets;
    std::map<std::pair<std::string_view, const CatalogueRecord*>, std::size_t> records;
    for (const Pairing& pair : pairs) {
        ++datasets[pair.held];
        ++records[{pair.held->catalogue, pair.record}];
    }
    std::erase_if(pairs, [&](const Pairing& pair) {
        return datasets[pair.held] > 1 || records[{pair.held->catalogue, pair.record}] > 1;
    });
    return pairs;
}

// The records without a dataset, each beside the catalogue's datasets without a record that it may be.
std::vector<Pairing> find_damage_doubts(const CatalogueImport& job,
                                        const std::function<bool(const Pairing&)>& is_credible) {
    Catalogue& catalogue = job.catalogue;
    std::set<std::string_view> listed;
    for (const CatalogueRecord& record : catalogue.records) {
        listed.insert(record.held != nullptr ? record.held->identifier : record.identifier);
    }
    DamageIndex index;
    bool is_indexed = false;
    std::vector<Pairing> doubts;
    for (const HeldDataset& held : job.ledger.datasets) {
        if (held.has_ended || held.is_gone || listed.contains(held.identifier) ||
            (held.catalogue != catalogue.name &&
             !catalogue.earlier_names.contains(held.catalogue))) {
            continue;
        }
        if (!std::exchange(is_indexed, true)) {
            for (CatalogueRecord& record : catalogue.records) {
                if (record.held == nullptr) {
                    index.add(record, "");
                }
            }
        }
        for (CatalogueRecord* record : index.find(held, "")) {
            // A record that is left out has no publisher, and its lost zeros keep its dataset from being gone anyway.
            if (record->publisher == nullptr
                    ? alias_key(record->identifier) != alias_key(held.identifier)
                    : is_credible({record, &held})) {
                doubts.push_back({record, &held});
            }
        }
    }
    return doubts;
}

std::string identifier_place(const CatalogueRecord& record) {
    const std::string& cell = record.aliases.cell;
    return visible(cell.empty() ? record.place : fmt::format("{} ({})", record.place, cell));
}

void stop_for_doubt(const CatalogueImport& job, const Pairing& doubt, const std::string& title) {
    job.catalogue.obstacles.insert(job.session.say(
        "{0}: the identifier {1} may be the ledger's {2} ({3}), because spreadsheets round long "
        "numbers and turn others into dates. If it is, format the column as text and enter {2}; "
        "if only the title has changed, add --refresh. If it is another dataset, first run "
        "--update without this row.",
        "{0}: 编号 {1} 可能就是账本上的 {2}（{3}），因为表格软件会舍入长数字或把编号改成日期。"
        "如是，请将此列设为文本格式并填写 {2}；如只是名称有变，请加 --refresh。"
        "如为另一数据集，请先去掉此行并运行 --update。",
        identifier_place(*doubt.record), visible(doubt.record->identifier),
        visible(doubt.held->identifier), visible(title)));
}

// Of the rows that were damaged alike, the first gets the dataset of that identifier, and need not be it.
Status check_damaged_rows(const CatalogueImport& job) {
    std::map<std::string_view, std::size_t> uses;
    for (const CatalogueRecord& record : job.catalogue.records) {
        ++uses[record.identifier];
    }
    const CatalogueRecord* first = nullptr;
    for (const CatalogueRecord& record : job.catalogue.records) {
        if (record.aliases.cell.empty() || record.identifier.empty() ||
            !looks_damaged(record.identifier)) {
            continue;
        }
        if (record.held == nullptr && first == nullptr) {
            first = &record;
        }
        if (record.held == nullptr) {
            ++job.catalogue.findings[job.session.say(
                "a spreadsheet may have rounded the identifier or made it a date, as with {1} in "
                "{0}; if so, format the column as text and enter it again",
                "编号可能被表格软件舍入或改成了日期，如 {0} 的 {1}；"
                "如是，请将此列设为文本格式后重新填写",
                identifier_place(*first), visible(first->identifier))];
        } else if (uses[record.identifier] > 1 && job.catalogue.obstacles.empty()) {
            SANQUAN_TRY_ASSIGN(const auto title, held_title(job.ledger, *record.held));
            if (fold_name(title) != fold_name(record.title)) {
                job.catalogue.obstacles.insert(job.session.say(
                    "{0}: several rows have the identifier {1}, which a spreadsheet may have "
                    "damaged, and the ledger has it for {2}. Format the column as text, and enter "
                    "the whole identifiers again.",
                    "{0}: 多行的编号均为 {1}，可能已被表格软件改动，而账本上该编号属于 {2}。"
                    "请将此列设为文本格式，并重新填写完整编号。",
                    identifier_place(record), visible(record.identifier), visible(title)));
            }
        }
    }
    return {};
}

}  // namespace

Result<std::vector<Pairing>> pair_by_damage(
    const CatalogueImport& job, const std::vector<Pairing>& paired,
    const std::function<bool(const Pairing&)>& is_credible) {
    std::set<const HeldDataset*> taken;
    std::set<std::pair<std::string_view, const CatalogueRecord*>> taken_records;
    for (const Pairing& pair : paired) {
        taken.insert(pair.held);
        taken_records.emplace(pair.held->catalogue, pair.record);
    }
    std::map<std::string_view, std::vector<const HeldDataset*>> free;  // by publisher
    for (const HeldDataset& held : job.ledger.datasets) {
        if (!held.has_ended && !taken.contains(&held)) {
            free[held.publisher].push_back(&held);
        }
    }
    // A title costs a request, so it is loaded only for a dataset that has a candidate.
    DamageIndex by_publisher;
    DamageIndex by_title;
    const auto scope = [](const std::string& publisher, const std::string& title) {
        return fmt::format("\n{}\n{}", publisher, fold_name(title));
    };
    for (CatalogueRecord& record : job.catalogue.records) {
        if (record.publisher != nullptr && !record.is_exported &&
            free.contains(record.publisher->released_name)) {
            by_publisher.add(record, scope(record.publisher->released_name, ""));
            by_title.add(record, scope(record.publisher->released_name, record.title));
        }
    }
    std::vector<Pairing> pairs;
    for (const auto& [publisher, datasets] : free) {
        for (const HeldDataset* held : datasets) {
            if (by_publisher.find(*held, scope(held->publisher, "")).empty()) {
                continue;
            }
            SANQUAN_TRY_ASSIGN(const auto title, held_title(job.ledger, *held));
            for (CatalogueRecord* record : by_title.find(*held, scope(held->publisher, title))) {
                if (!taken_records.contains({held->catalogue, record}) &&
                    is_credible({record, held})) {
                    pairs.push_back({record, held});
                }
            }
        }
    }
    return unambiguous(std::move(pairs));
}

Status settle_damage(const CatalogueImport& job,
                     const std::function<bool(const Pairing&)>& is_credible) {
    auto doubts = find_damage_doubts(job, is_credible);
    if (job.flags.refresh) {
        for (const Pairing& pair : unambiguous(doubts)) {
            if (pair.record->publisher != nullptr) {
                pair.record->held = pair.held;
            }
        }
    }
    std::set<const CatalogueRecord*> named;
    for (const Pairing& doubt : doubts) {
        if (doubt.record->held == nullptr && named.size() < kNamedDoubtsMax &&
            !named.contains(doubt.record)) {
            named.insert(doubt.record);
            SANQUAN_TRY_ASSIGN(const auto title, held_title(job.ledger, *doubt.held));
            stop_for_doubt(job, doubt, title);
        }
    }
    return check_damaged_rows(job);
}

}  // namespace sanquan::imports
