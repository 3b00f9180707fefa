package sanquan.proof;

import static sanquan.proof.Bytes.octet;
import static sanquan.proof.InvalidProofException.require;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import sanquan.wire.BlockOuterClass.LeadingGroup;
import sanquan.wire.Transaction.SignedTransaction;
import sanquan.wire.Transaction.TransactionBody;

/** The transaction with which the leading group restarts a halted ledger. It takes the place of a certificate. */
final class RestartOrder {
    private static final int BYTES_MAX = 1 << 20;

    private RestartOrder() {}

    static void verify(Chain chain, LeadingGroup group, Header header, ByteString bytes) throws InvalidProofException {
        SignedTransaction order = Bytes.decode(SignedTransaction.parser(), bytes, BYTES_MAX);
        TransactionBody body = Bytes.decode(TransactionBody.parser(), order.getBody(), BYTES_MAX);
        require(body.getChainId().equals(chain.id()) && body.getOperationsCount() == 1, "a restart order is malformed");
        var restart = body.getOperations(0).getRestartLedger();
        boolean isInBlock = chain.hash().of(octet(0), bytes).equals(header.fields().getTransactionsRoot())
                && restart.getParent().equals(header.fields().getParent())
                && restart.getNextValidatorSet().equals(header.fields().getNextValidatorSet());
        require(isInBlock || restart.getParent().equals(header.digest()), "a restart order names another block");

        Map<ByteString, ByteString> signatures = signaturesByKey(order);
        ByteString message = chain.message("transaction", order.getBody());
        int members = 0;
        for (var member : group.getMembersList()) {
            long good = member.getKeysList().stream()
                    .filter(key -> PublicKeys.verify(key, message, signatures.getOrDefault(PublicKeys.id(key), ByteString.EMPTY)))
                    .count();
            members += reaches(good, member.getThreshold()) ? 1 : 0;
        }
        require(reaches(members, group.getQuorum()), "too few members of the leading group have signed a restart");
    }

    private static boolean reaches(long count, int threshold) {
        return count > 0 && count >= Integer.toUnsignedLong(threshold);
    }

    private static Map<ByteString, ByteString> signaturesByKey(SignedTransaction order) throws InvalidProofException {
        require(order.getSignaturesCount() <= 64, "a restart order has too many signatures");
        Map<ByteString, ByteString> signatures = new HashMap<>();
        ByteString previous = ByteString.EMPTY;
        for (var entry : order.getSignaturesList()) {
            ByteString id = entry.getKeyId();
            int size = entry.getSignature().size();
            require(id.size() == 16 && Bytes.ORDER.compare(previous, id) < 0 && size >= 1 && size <= 128,
                    "the signatures of a restart order are malformed");
            signatures.put(id, entry.getSignature());
            previous = id;
        }
        return signatures;
    }
}
