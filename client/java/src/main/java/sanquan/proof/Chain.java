package sanquan.proof;

import com.google.protobuf.ByteString;

/** A network's identity. Every signature and digest includes it, so that none is valid on another network. */
public record Chain(ByteString id, Hash hash) {
    static ByteString prefix(String domain) {
        return ByteString.copyFromUtf8("sanquan/" + domain + "/v1\0");
    }

    /** The bytes that a signature covers. */
    public ByteString message(String domain, ByteString content) {
        return prefix(domain).concat(id).concat(content);
    }

    public ByteString digest(String domain, ByteString content) {
        return hash.of(message(domain, content));
    }
}
