package sanquan.proof;

import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import java.util.stream.Stream;
import sanquan.wire.BlockOuterClass.BlockHeader;

/** A block's header, with the digest of the bytes that it was read from. */
record Header(BlockHeader fields, ByteString digest) {
    static Header decode(Chain chain, ByteString bytes) throws InvalidProofException {
        BlockHeader fields = Bytes.decode(BlockHeader.parser(), bytes, 1024);
        require(fields.getChainId().equals(chain.id()), "a header belongs to another network");
        var digests = Stream.of(fields.getParent(), fields.getTransactionsRoot(), fields.getValidatorSet(), fields.getNextValidatorSet(),
                fields.getHistoryRoot(), fields.getStateRoot(), fields.getReceiptsRoot());
        require(digests.allMatch(digest -> digest.size() == Hash.BYTES)
                && Integer.toUnsignedLong(fields.getProposer()) < Trust.VALIDATORS_MAX, "a header is malformed");
        return new Header(fields, chain.digest("block", bytes));
    }

    boolean endsEpoch() {
        return !fields.getValidatorSet().equals(fields.getNextValidatorSet());
    }

    boolean follows(Header parent) {
        BlockHeader before = parent.fields;
        return fields.getParent().equals(parent.digest)
                && fields.getHeight() == before.getHeight() + 1
                && fields.getHistorySize() == before.getHistorySize() + 1
                && Long.compareUnsigned(fields.getTimeMs(), before.getTimeMs()) > 0
                && fields.getValidatorSet().equals(before.getNextValidatorSet())
                && fields.getEpoch() == before.getEpoch() + (parent.endsEpoch() ? 1 : 0)
                && Long.compareUnsigned(fields.getView(), parent.endsEpoch() ? 0 : before.getView()) > 0;
    }
}
