package sanquan.proof;

/** Says why a voucher, checkpoint or trust file proves nothing. */
public final class InvalidProofException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidProofException(String reason) {
        super(reason);
    }

    static void require(boolean holds, String otherwise) throws InvalidProofException {
        if (!holds) {
            throw new InvalidProofException(otherwise);
        }
    }
}
