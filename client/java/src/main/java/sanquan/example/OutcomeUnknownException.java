package sanquan.example;

import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Objects;
import javax.net.ssl.SSLHandshakeException;
import sanquan.http.ApiException;

/** The transaction may or may not take effect. Submit the same bytes again, because a new transaction could pay twice. */
final class OutcomeUnknownException extends ApiException {
    private static final long serialVersionUID = 1L;

    OutcomeUnknownException(String transactionId, ApiException last) {
        super("The outcome is unknown. Read /v1/transactions/" + transactionId + " before you build this transaction again. "
                + "Last failure: " + last.getMessage(), last, last.getCode(), last.getResponseHeaders(), last.getResponseBody());
    }

    /** Whether the node may have admitted the transaction despite this failure. */
    static boolean leavesDoubt(ApiException failure) {
        if (failure.getCode() == 0) {
            Throwable cause = failure.getCause();
            return !(cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException
                    || cause instanceof SSLHandshakeException);
        }
        String body = Objects.toString(failure.getResponseBody(), "");
        if (body.contains("\"RATE_LIMITED\"")) {
            // Released nodes also answer so when they have no room for a receipt. Only this sentence precedes admission.
            return !body.contains("requests from ");
        }
        return failure.getCode() >= 500 || !body.contains("urn:sanquan:code:")
                || body.contains("\"DUPLICATE\"") || body.contains("\"NOT_FOUND\"");
    }
}
