// Goal: an overlay reads its own writes, and nested savepoints undo exactly what was written inside
// them. Method: small stories, then seeded random operations against a stack of plain maps.
#include "ledger/state/overlay.h"

#include <random>
#include <set>

#include "ledger/state/read_cache.h"
#include "ledger/state/spread.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

class MapView final : public ReadView {
  public:
    explicit MapView(std::map<Bytes, Bytes> values) : values_(std::move(values)) {}
    std::optional<Bytes> get(ByteView key) const override {
        const auto found = values_.find(Bytes(key));
        return found == values_.end() ? std::nullopt : std::optional(found->second);
    }

  private:
    std::map<Bytes, Bytes> values_;
};

std::set<Bytes> touched(const Overlay& overlay) {
    std::set<Bytes> keys;
    for (const KeyChange& change : overlay.changes()) {
        keys.emplace(change.key);
    }
    return keys;
}

TEST_CASE("an overlay reads through and hides", "[state][overlay]") {
    const MapView parent(std::map<Bytes, Bytes>{{"a", "1"}, {"b", "2"}});
    Overlay overlay(parent);
    overlay.put("a", "9");
    overlay.erase("b");
    overlay.put("c", "");
    CHECK(overlay.get("a") == "9");
    CHECK(overlay.get("b") == std::nullopt);
    CHECK(overlay.get("c") == "");
    CHECK(bytes_in(overlay.changes().at(0).before) == "1");
    CHECK(overlay.writes() == StateWrites{{"a", "9"}, {"b", std::nullopt}, {"c", ""}});
}

TEST_CASE("a rollback keeps the outer savepoint's writes", "[state][overlay]") {
    const MapView parent(std::map<Bytes, Bytes>{{"a", "1"}});
    Overlay overlay(parent);
    overlay.begin();
    overlay.put("a", "2");
    overlay.begin();
    overlay.put("a", "3");
    overlay.put("d", "4");
    CHECK(touched(overlay) == std::set<Bytes>{"a", "d"});
    CHECK(bytes_in(overlay.changes().at(0).before) == "2");
    CHECK(overlay.changes().at(1).before == nullptr);
    overlay.rollback();
    CHECK(overlay.get("a") == "2");
    CHECK(overlay.get("d") == std::nullopt);
    CHECK(touched(overlay) == std::set<Bytes>{"a"});
    overlay.rollback();
    CHECK(overlay.writes().empty());
}

TEST_CASE("a committed inner savepoint is undone by the outer rollback", "[state][overlay]") {
    const MapView parent(std::map<Bytes, Bytes>{});
    Overlay overlay(parent);
    overlay.begin();
    overlay.begin();
    overlay.put("k", "v");
    overlay.commit();
    CHECK(touched(overlay) == std::set<Bytes>{"k"});
    overlay.rollback();
    CHECK(overlay.writes().empty());
    CHECK(overlay.depth() == 0);
}

TEST_CASE("random operations agree with copies of maps", "[state][overlay]") {
    std::mt19937_64 random(7);
    const MapView parent(std::map<Bytes, Bytes>{{"a", "A"}, {"b", "B"}, {"c", "C"}});
    Overlay overlay(parent);
    std::vector<StateWrites> model{{}};
    for (int i = 0; i < 20'000; ++i) {
        const Bytes key(1, static_cast<char>('a' + random() % 6));
        switch (random() % 6) {
            case 0:
                overlay.begin();
                model.push_back(model.back());
                break;
            case 1:
                if (overlay.depth() > 0) {
                    overlay.commit();
                    model.erase(model.end() - 2);
                }
                break;
            case 2:
                if (overlay.depth() > 0) {
                    overlay.rollback();
                    model.pop_back();
                }
                break;
            case 3:
                overlay.erase(key);
                model.back()[key] = std::nullopt;
                break;
            default: {
                const Bytes value = std::to_string(random() % 100);
                overlay.put(key, value);
                model.back()[key] = value;
            }
        }
        REQUIRE(overlay.writes() == model.back());
        REQUIRE(overlay.depth() + 1 == model.size());
        const auto in = [&](const StateWrites& writes, ByteView name) {
            const auto found = writes.find(name);
            return found == writes.end() ? parent.get(name) : found->second;
        };
        const StateWrites at_begin = model.size() > 1 ? model[model.size() - 2] : StateWrites();
        for (const KeyChange& change : overlay.changes()) {
            REQUIRE(bytes_in(change.before) == in(at_begin, change.key));
            REQUIRE(bytes_in(change.after) == in(model.back(), change.key));
        }
        REQUIRE(bytes_in(overlay.share(key)) == in(model.back(), key));
        REQUIRE((touched(overlay).contains(key) || overlay.get(key) == in(at_begin, key)));
    }
}

TEST_CASE("keys keep their numbers when their hashes collide", "[state][overlay]") {
    KeyNumbers numbers;
    std::vector<Bytes> keys;
    for (int i = 0; keys.size() < 600; ++i) {
        if (const Bytes key = "reference/" + std::to_string(i); spread(key) % 1'024 == 0) {
            REQUIRE(numbers.find(key) == KeyNumbers::kAbsent);
            REQUIRE(numbers.add(key) == keys.size());
            keys.push_back(key);
            REQUIRE(numbers.add(keys[keys.size() / 2]) == keys.size() / 2);
        }
    }
    for (std::size_t i = 0; i < keys.size(); ++i) {
        REQUIRE(numbers.find(keys[i]) == i);
    }
}

TEST_CASE("a cache answers rightly beyond its bound", "[state][overlay]") {
    const MapView parent(std::map<Bytes, Bytes>{{"a", "A"}});
    const ReadCache cache(parent);
    const SharedValue first = cache.share("a");
    CHECK(cache.share("a") == first);
    for (int i = 0; i < 40'000; ++i) {
        REQUIRE(!cache.get(std::to_string(i)));
        REQUIRE(cache.get("a") == first->bytes());
    }
}

}  // namespace
}  // namespace sanquan
