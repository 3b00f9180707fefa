package sanquan.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigInteger;
import java.util.Set;

/** Encodes the API's JSON as protobuf, so that a member signs bytes of its own making and never bytes from a node. */
final class WireJson {
    private static final Set<String> AMOUNTS = Set.of("amount", "issued", "redeemed");

    private WireJson() {}

    static Message toMessage(JsonNode json, Message.Builder builder) {
        for (var member : json.properties()) {
            FieldDescriptor field = builder.getDescriptorForType().findFieldByName(member.getKey());
            if (field.getContainingOneof() != null && builder.hasOneof(field.getContainingOneof())) {
                throw new IllegalArgumentException(member.getKey() + " needs an Operation of its own");
            }
            if (field.isRepeated()) {
                member.getValue().forEach(item -> builder.addRepeatedField(field, toValue(item, field, builder)));
            } else {
                builder.setField(field, toValue(member.getValue(), field, builder));
            }
        }
        return builder.build();
    }

    private static Object toValue(JsonNode json, FieldDescriptor field, Message.Builder parent) {
        String text = json.asText();
        return switch (field.getType()) {
            case MESSAGE -> toMessage(json, parent.newBuilderForField(field));
            case ENUM -> field.getEnumType().findValueByName(text);
            case BYTES -> AMOUNTS.contains(field.getName()) ? toAmount(text) : ByteString.fromHex(text);
            case UINT64 -> Long.parseUnsignedLong(text);
            case UINT32 -> Integer.parseUnsignedInt(text);
            case BOOL -> json.asBoolean();
            case STRING -> text;
            default -> throw new IllegalArgumentException(field.getFullName() + " has an unsupported type");
        };
    }

    private static ByteString toAmount(String minorUnits) {
        if (!minorUnits.matches("[0-9]+")) {
            throw new IllegalArgumentException("An amount is a whole number of minor units, not " + minorUnits);
        }
        ByteString bytes = ByteString.copyFrom(new BigInteger(minorUnits).toByteArray());
        return bytes.byteAt(0) == 0 ? bytes.substring(1) : bytes;
    }
}
