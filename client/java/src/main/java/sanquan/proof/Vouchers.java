package sanquan.proof;

import static sanquan.proof.Bytes.octet;
import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import sanquan.wire.BlockOuterClass.BlockHeader;
import sanquan.wire.BlockOuterClass.Receipt;
import sanquan.wire.Proof.CheckpointClaim;
import sanquan.wire.Proof.ReceiptClaim;
import sanquan.wire.Proof.Voucher;

/** Verifies vouchers and checkpoints offline. It keeps no state, so any thread may call it. */
public final class Vouchers {
    public static final int BYTES_MAX = 16 << 20;

    // Controls, unusual spaces and invisible characters, as ledger/base/text.cc lists them.
    private static final Pattern NOT_IN_NAMES = Pattern.compile("^ | $|[\\p{IsNoncharacter_Code_Point}"
            + "\\x{0}-\\x{1f}\\x{7f}-\\x{a0}\\x{ad}\\x{34f}\\x{61c}\\x{115f}-\\x{1160}"
            + "\\x{1680}\\x{17b4}-\\x{17b5}\\x{180b}-\\x{180f}\\x{2000}-\\x{200f}\\x{2028}-\\x{202f}\\x{205f}-\\x{206f}"
            + "\\x{2800}\\x{3000}\\x{3164}\\x{e000}-\\x{f8ff}\\x{fdd0}-\\x{fdef}\\x{fe00}-\\x{fe0f}"
            + "\\x{feff}\\x{ffa0}\\x{fff0}-\\x{fffd}\\x{13430}-\\x{1345f}\\x{1bca0}-\\x{1bca3}\\x{1d159}"
            + "\\x{1d173}-\\x{1d17a}\\x{e0000}-\\x{e0fff}\\x{f0000}-\\x{10ffff}]");

    private Vouchers() {}

    /** Returns what the voucher proves on the network with this genesis digest. */
    public static Claim verify(ByteString genesis, ByteString bytes) throws InvalidProofException {
        checkFormat(bytes);
        Voucher voucher = Bytes.decode(Voucher.parser(), bytes, BYTES_MAX);
        require(voucher.getFormat() == 1, "the voucher has an unknown format");
        ByteString bare = voucher.toBuilder().clearChecksum().build().toByteString();
        require(Hash.SHA256.of(Chain.prefix("voucher"), bare).equals(voucher.getChecksum()), "the file was changed after it was made");
        Trust trust = Trust.verify(genesis, voucher.getTrust());
        Chain chain = trust.chain();
        List<Header> headers = linkedHeaders(chain, voucher);
        trust.verifyFinal(headers.get(headers.size() - 1), voucher.getCertificate());
        long height = headers.get(0).fields().getHeight();
        // A header carries the results of the block before it.
        BlockHeader next = headers.get(1).fields();
        return switch (voucher.getClaimCase()) {
            case RECEIPT -> verifyReceipt(chain.hash(), next.getReceiptsRoot(), height, voucher.getReceipt());
            case STATE -> StateProof.verify(chain.hash(), next.getStateRoot(), height, voucher.getState());
            case CHECKPOINT -> verifyCheckpoint(chain, headers.get(0), voucher.getCheckpoint());
            case CLAIM_NOT_SET -> throw new InvalidProofException("the voucher makes no claim");
        };
    }

    // Every format begins with its number. Decoding first would report a newer format's fields as if they were forged.
    private static void checkFormat(ByteString bytes) throws InvalidProofException {
        int format;
        try {
            var input = bytes.newCodedInput();
            format = input.readTag() == Voucher.FORMAT_FIELD_NUMBER << 3 ? input.readUInt32() : 0;
        } catch (IOException cause) {
            throw new InvalidProofException("the file is damaged, or it is not a proof");
        }
        String program = format <= 3 ? "`sanquan verify`" : "`sanquan verify` of a later release";
        require(format <= 1, "UNSUPPORTED: the voucher has a newer format (" + format
                + ") than this verifier reads, so it was not checked. Check it with " + program + ".");
    }

    private static List<Header> linkedHeaders(Chain chain, Voucher voucher) throws InvalidProofException {
        require(voucher.getHeadersCount() >= 2 && voucher.getHeadersCount() <= 130, "a voucher has 2 to 130 headers");
        List<Header> headers = new ArrayList<>();
        for (ByteString bytes : voucher.getHeadersList()) {
            Header header = Header.decode(chain, bytes);
            require(headers.isEmpty() || header.follows(headers.get(headers.size() - 1)), "the headers do not form a chain");
            headers.add(header);
        }
        return headers;
    }

    private static Claim verifyReceipt(Hash hash, ByteString root, long height, ReceiptClaim claim) throws InvalidProofException {
        var path = claim.getPath();
        require(path.getSiblingsCount() <= 64 && path.getSides().size() == path.getSiblingsCount(), "the path is malformed");
        ByteString node = hash.of(octet(0), claim.getReceipt());
        for (int level = 0; level < path.getSiblingsCount(); level++) {
            byte side = path.getSides().byteAt(level);
            require((side == 0 || side == 1) && path.getSiblings(level).size() == Hash.BYTES, "the path is malformed");
            node = hash.parent(1, node, path.getSiblings(level), side == 1);
        }
        require(node.equals(root), "the block does not hold the receipt");
        Receipt receipt = Bytes.decode(Receipt.parser(), claim.getReceipt(), BYTES_MAX);
        require(receipt.getHeight() == height, "the receipt belongs to another block");
        return new Claim.Executed(receipt);
    }

    private static Claim verifyCheckpoint(Chain chain, Header header, CheckpointClaim claim) throws InvalidProofException {
        long keys = claim.getAuditsList().stream().map(audit -> audit.getKey()).distinct().count();
        require(keys == claim.getAuditsCount() && keys <= 64, "a checkpoint has at most 64 audit keys, each once");
        long height = header.fields().getHeight();
        ByteString message = chain.message("checkpoint", Bytes.bigEndian(height).concat(header.digest()));
        ByteString previous = ByteString.EMPTY;
        for (var audit : claim.getAuditsList()) {
            ByteString name = audit.getNodeBytes();
            require(name.size() <= 64 && !NOT_IN_NAMES.matcher(audit.getNode()).find() && Bytes.ORDER.compare(previous, name) < 0,
                    "the names of the audit nodes are malformed or out of order");
            require(PublicKeys.verify(audit.getKey(), message, audit.getSignature()), "an audit node's signature is wrong");
            previous = name;
        }
        return new Claim.Checkpoint(height, header.digest());
    }
}
