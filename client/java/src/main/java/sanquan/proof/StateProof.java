package sanquan.proof;

import static sanquan.proof.Bytes.octet;
import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import java.math.BigInteger;
import sanquan.wire.Proof.StateClaim;

/** Reads a state proof and follows it to the root. ledger/proof/state_proof.h and state_entry.h define the bytes. */
final class StateProof {
    private static final int HELD = 1, HELD_AT = 3, ABSENT_AT = 4;
    private static final int LEAF_TAG = 0, NODE_TAG = 1, TWIG_TAG = 2, UPPER_TAG = 3, ROOT_TAG = 4, VALUE_TAG = 5;
    private static final int TWIG_DEPTH = 11;
    private static final int TWIG_ENTRIES = 1 << TWIG_DEPTH;

    private record Entry(long position, boolean isValue, long height, long previous, ByteString key, ByteString nextKey,
            ByteString value, boolean isCurrent) {
        boolean skips(ByteString other) {
            return Bytes.ORDER.compare(key, other) < 0 && (nextKey.isEmpty() || Bytes.ORDER.compare(other, nextKey) < 0);
        }
    }

    private final Hash hash;
    private final ByteString root;
    private final int kind;
    private final long entries;
    private final long floor;
    private ByteString rest;

    private StateProof(Hash hash, ByteString root, ByteString bytes) throws InvalidProofException {
        this.hash = hash;
        this.root = root;
        rest = bytes;
        require(number(1) == 1, "the state proof has an unknown version");
        kind = (int) number(1);
        entries = number(8);
        floor = number(8);
        require(kind >= HELD && kind <= ABSENT_AT && entries > 0 && entries <= 1L << 48, "the state proof is malformed");
    }

    static Claim verify(Hash hash, ByteString root, long rootHeight, StateClaim claim) throws InvalidProofException {
        String key = claim.getKey().toStringUtf8();
        require(key.matches("[!-~]{1,255}"), "a state key has 1 to 255 visible ASCII characters");
        StateProof proof = new StateProof(hash, root, claim.getProof());
        boolean isHeld = proof.kind == HELD || proof.kind == HELD_AT;
        boolean isPast = proof.kind >= HELD_AT;
        require(isPast || claim.getAt() == 0, "a claim about the present names a height");
        long at = isPast ? claim.getAt() : rootHeight;

        Entry entry = proof.entry(isHeld);
        require(entry.isValue && (isHeld ? entry.key.equals(claim.getKey()) : entry.skips(claim.getKey())),
                "the proof is about another key");
        require(entry.height <= at && at <= rootHeight, "the proof is about another height");
        long followers = isPast ? proof.number(1) : 0;
        if (followers == 1) {
            Entry follower = proof.entry(false);
            require(follower.previous == entry.position && follower.key.equals(entry.key) && follower.height > at,
                    "the entry was not in force at that height");
        } else {
            require(followers == 0 && entry.isCurrent, "the entry is no longer current");
        }
        require(proof.rest.isEmpty(), "bytes follow the state proof");
        return isHeld ? new Claim.Held(key, at, entry.value) : new Claim.Absent(key, at);
    }

    private Entry entry(boolean showsValue) throws InvalidProofException {
        long position = number(8);
        require(position >= 0 && position < entries, "the entry lies outside the state");
        ByteString atHead = rest;
        boolean isValue = number(1) == 1;
        long height = number(8);
        take(8); // the height at which the value was set
        long previous = number(8);
        ByteString key = take(number(1));
        ByteString nextKey = take(number(1));
        ByteString head = atHead.substring(0, atHead.size() - rest.size());
        ByteString value = showsValue ? take(number(4)) : ByteString.EMPTY;
        ByteString leaf = hash.of(octet(LEAF_TAG), head, showsValue ? hash.of(octet(VALUE_TAG), value) : take(Hash.BYTES));
        ByteString bitmap = take(TWIG_ENTRIES / 8);
        ByteString twig = hash.of(octet(TWIG_TAG), climb(NODE_TAG, leaf, position, TWIG_DEPTH), bitmap);
        int upperDepth = Long.SIZE - Long.numberOfLeadingZeros((entries - 1) >> TWIG_DEPTH);
        ByteString top = climb(UPPER_TAG, twig, position >> TWIG_DEPTH, upperDepth);
        require(hash.of(octet(ROOT_TAG), Bytes.bigEndian(entries), Bytes.bigEndian(floor), top).equals(root),
                "the proof does not lead to the state root");
        int slot = (int) (position % TWIG_ENTRIES);
        boolean isCurrent = ((bitmap.byteAt(slot / 8) >> (slot % 8)) & 1) == 1;
        return new Entry(position, isValue, height, previous, key, nextKey, value, isCurrent);
    }

    private ByteString climb(int tag, ByteString start, long index, int levels) throws InvalidProofException {
        ByteString node = start;
        for (int level = 0; level < levels; level++) {
            node = hash.parent(tag, node, take(Hash.BYTES), ((index >> level) & 1) == 1);
        }
        return node;
    }

    private long number(int size) throws InvalidProofException {
        return new BigInteger(1, take(size).toByteArray()).longValue();
    }

    private ByteString take(long size) throws InvalidProofException {
        require(size <= rest.size(), "the state proof ends early");
        ByteString taken = rest.substring(0, (int) size);
        rest = rest.substring((int) size);
        return taken;
    }
}
