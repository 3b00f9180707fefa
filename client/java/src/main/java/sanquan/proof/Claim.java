package sanquan.proof;

import com.google.protobuf.ByteString;
import sanquan.wire.BlockOuterClass.Receipt;

/** What a verified voucher proves. */
public sealed interface Claim {
    /** A transaction has this receipt. Refused transactions have receipts too, so read its codes. */
    record Executed(Receipt receipt) implements Claim {}

    /** The key held this encoded record after the block at this height. */
    record Held(String key, long height, ByteString value) implements Claim {}

    /** The key held nothing after the block at this height. */
    record Absent(String key, long height) implements Claim {}

    /** This block is final. */
    record Checkpoint(long height, ByteString digest) implements Claim {}
}
