#include "tests/referee/players/coverage.h"

#include "tests/game/move.h"

namespace sanquan::referee::players {

Coverage::Coverage(const std::set<std::string>& unplayed) {
    want(*wire::Operation::descriptor(), unplayed);
}

void Coverage::want(const google::protobuf::Descriptor& type,
                    const std::set<std::string>& unplayed) {
    const auto add = [&](const std::string& whole, const std::string& part) {
        return !unplayed.contains(whole + ".*") && !unplayed.contains("*." + part) &&
               !unplayed.contains(whole + '.' + part) && missing_.insert(whole + '.' + part).second;
    };
    for (int i = 0; i < type.field_count(); ++i) {
        const auto& field = *type.field(i);
        if (!add(type.name(), field.name())) {
            continue;
        }
        if (&type == wire::Operation::descriptor()) {
            add("team-key", field.name());
        }
        if (field.message_type() != nullptr) {
            want(*field.message_type(), unplayed);
        }
        const auto* choices = field.enum_type();
        for (int value = 1; choices != nullptr && value < choices->value_count(); ++value) {
            add(choices->name(), choices->value(value)->name());
        }
    }
}

void Coverage::note(const Act& act, const Receipt& receipt) {
    const std::string& name = game::fields_set(act.operation).at(0)->name();
    ++answers_[name][std::string(text(receipt.code))];
    if (!receipt) {
        return;
    }
    if (!act.key.empty()) {
        missing_.erase("team-key." + name);
    }
    wire::Operation operation = act.operation;
    // Nothing says that a drafted operation will pass.
    if (operation.has_submit_draft()) {
        for (auto& drafted : *operation.mutable_submit_draft()->mutable_operations()) {
            drafted.Clear();
        }
    }
    game::walk(operation, [&](const google::protobuf::Message& message) {
        const auto& reflection = *message.GetReflection();
        for (const auto* field : game::fields_set(message)) {
            missing_.erase(field->containing_type()->name() + '.' + field->name());
            const int count = field->is_repeated() ? reflection.FieldSize(message, field) : 1;
            for (int i = 0; field->enum_type() != nullptr && i < count; ++i) {
                const auto* value = field->is_repeated()
                                        ? reflection.GetRepeatedEnum(message, field, i)
                                        : reflection.GetEnum(message, field);
                missing_.erase(field->enum_type()->name() + '.' + value->name());
            }
        }
    });
}

std::string Coverage::answers() const {
    std::string lines;
    for (const auto& [operation, answers] : answers_) {
        lines += operation + ':';
        for (const auto& [code, count] : answers) {
            lines += game::fill(" % %", {code, count});
        }
        lines += '\n';
    }
    return lines;
}

}  // namespace sanquan::referee::players
