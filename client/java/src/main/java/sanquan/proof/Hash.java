package sanquan.proof;

import static sanquan.proof.Bytes.octet;

import com.google.protobuf.ByteString;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SM3Digest;

/** The hash functions that a network can choose at genesis. */
public enum Hash {
    SHA256,
    SM3;

    static final int BYTES = 32;

    public ByteString of(ByteString... parts) {
        Digest digest = this == SM3 ? new SM3Digest() : new SHA256Digest();
        for (ByteString part : parts) {
            digest.update(part.toByteArray(), 0, part.size());
        }
        byte[] result = new byte[BYTES];
        digest.doFinal(result, 0);
        return ByteString.copyFrom(result);
    }

    /** One step up a Merkle tree whose inner nodes carry this tag. */
    ByteString parent(int tag, ByteString node, ByteString sibling, boolean siblingIsLeft) {
        return siblingIsLeft ? of(octet(tag), sibling, node) : of(octet(tag), node, sibling);
    }
}
