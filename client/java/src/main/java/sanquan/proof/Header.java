package sanquan.proof;

import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import sanquan.wire.BlockOuterClass.BlockHeader;

/** A block's header, with the digest of the bytes that it was read from. */
record Header(BlockHeader fields, ByteString digest) {
    static Header decode(Chain chain, ByteString bytes) throws InvalidProofException {
        BlockHeader fields = Bytes.decode(BlockHeader.parser(), bytes, 1024);
        require(fields.getChainId().equals(chain.id()), "a header belongs to another network");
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
                && fields.getTimeMs() > before.getTimeMs()
                && fields.getValidatorSet().equals(before.getNextValidatorSet())
                && fields.getEpoch() == before.getEpoch() + (parent.endsEpoch() ? 1 : 0)
                && fields.getView() > (parent.endsEpoch() ? 0 : before.getView());
    }
}
