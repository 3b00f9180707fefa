package sanquan.proof;

import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;

/** Small operations on byte strings. */
public final class Bytes {
    public static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private Bytes() {}

    public static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    public static ByteString octet(int value) {
        return ByteString.copyFrom(new byte[] {(byte) value});
    }

    static ByteString bigEndian(long value) {
        return ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    /** Accepts only the canonical encoding, so that no two byte strings mean the same message. */
    static <T extends Message> T decode(Parser<T> parser, ByteString bytes, int bytesMax) throws InvalidProofException {
        require(bytes.size() <= bytesMax, "a part of the file is too long");
        try {
            T message = DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes);
            require(message.toByteString().equals(bytes), "the encoding is not canonical");
            return message;
        } catch (InvalidProtocolBufferException cause) {
            throw new InvalidProofException("the file is damaged, or it is not a proof");
        }
    }
}
