package sanquan.example;

import static sanquan.proof.Bytes.hex;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import sanquan.api.NetworkApi;
import sanquan.api.OrganisationsApi;
import sanquan.api.TransactionsApi;
import sanquan.http.ApiClient;
import sanquan.http.ApiException;
import sanquan.model.Operation;
import sanquan.model.Outcome;
import sanquan.model.Signature;
import sanquan.model.SignedTransaction;
import sanquan.model.TransactionBody;
import sanquan.proof.Chain;
import sanquan.proof.Hash;
import sanquan.wire.Transaction;

/** Adds to the generated client what no generator can: pinned TLS, signatures and safe retries. */
final class Member {
    interface Call<T> {
        T on(ApiClient node) throws ApiException;
    }

    /** The generated client would give every API object an HttpClient of its own, with a thread and a TLS connection. */
    private static final class NodeClient extends ApiClient {
        private final HttpClient shared;

        NodeClient(HttpClient.Builder http, String address) {
            super(http, JSON, "https://" + address);
            shared = http.build();
            setReadTimeout(Duration.ofSeconds(40));
        }

        @Override
        public HttpClient getHttpClient() {
            return shared;
        }
    }

    static final ObjectMapper JSON = ApiClient.createDefaultObjectMapper();

    // The generated client reports a failed connection as status 0, and 407 comes from a web proxy.
    private static final Set<Integer> UNREACHED = Set.of(0, 407);
    private static final Set<Integer> RETRIED = Set.of(0, 407, 429, 503, 504);
    private static final int ROUNDS = 3;

    private final Chain chain;
    private final Hash bodyHash;
    private final String organisation;
    private final MemberKey key;
    private final List<ApiClient> nodes = new ArrayList<>();
    private final String proxyAdvice;
    private volatile int preferred;

    Member(Profile profile, String organisation, MemberKey key) throws GeneralSecurityException {
        this.chain = profile.chain();
        // This follows the suite. A network that has chosen SM3 only for its blocks keeps SHA-256 here.
        this.bodyHash = profile.isSmSuite() ? Hash.SM3 : Hash.SHA256;
        this.organisation = organisation;
        this.key = key;
        var proxy = new WebProxy();
        proxyAdvice = proxy.advice(profile.nodes().stream().anyMatch(node -> proxy.leadsTo(node.address())));
        for (Profile.Node node : profile.nodes()) {
            var http = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(3))
                    .sslContext(PinnedTls.context(node.pin()));
            // Each way to a node counts as a node, so `ask` finds and remembers the one that works.
            if (!proxy.isOnlyWay() || !proxy.leadsTo(node.address())) {
                nodes.add(new NodeClient(http, node.address()).setRequestInterceptor(this::signRead));
            }
            if (proxy.leadsTo(node.address())) {
                http.proxy(proxy.selector()).connectTimeout(Duration.ofSeconds(10));
                nodes.add(new NodeClient(http, node.address()).setRequestInterceptor(request -> {
                    signRead(request);
                    proxy.authorise(request);
                }));
            }
        }
    }

    /** Signs with the first of these keys that is in force. While a key is being replaced, a profile also holds one that is not. */
    static Member connect(Profile profile, String organisation, List<Path> keyFiles)
            throws IOException, GeneralSecurityException, ApiException, InterruptedException {
        for (Path file : keyFiles) {
            var member = new Member(profile, organisation, KeyFiles.load(file, profile));
            if (keyFiles.size() == 1 || member.isKeyInForce()) {
                return member;
            }
        }
        throw new IOException("The profile has no key of " + organisation + " that is in force. Run `sanquan team join " + organisation
                + "`, and have an administrator add the key.");
    }

    private boolean isKeyInForce() throws ApiException, InterruptedException {
        try {
            return ask(node -> new OrganisationsApi(node).getKey(key.id())).getLive();
        } catch (ApiException failure) {
            if (failure.getCode() == 401) {
                return false;
            }
            throw failure;
        }
    }

    /** Makes a call, and moves on to the next node when one is unreachable, is busy or has pruned the answer. */
    <T> T ask(Call<T> call) throws ApiException, InterruptedException {
        int first = preferred;
        long neededHeight = 0;
        for (int attempt = 0; ; attempt++) {
            int index = (first + attempt) % nodes.size();
            try {
                checkHeight(nodes.get(index), neededHeight);
                T answer = call.on(nodes.get(index));
                if (neededHeight == 0) {
                    preferred = index;
                }
                return answer;
            } catch (ApiException failure) {
                boolean sealIsPending = failure.getCode() == 409 && failure.getResponseBody().contains("\"NOT_SEALED\"");
                if (!(sealIsPending || RETRIED.contains(failure.getCode())) || attempt + 1 == ROUNDS * nodes.size()) {
                    throw UNREACHED.contains(failure.getCode()) && !proxyAdvice.isEmpty()
                            ? new ApiException(failure.getMessage() + "." + proxyAdvice, failure.getCause(), 0, null) : failure;
                }
                if (String.valueOf(failure.getResponseBody()).contains("\"HISTORY_PRUNED\"")) {
                    neededHeight = Math.max(neededHeight, loadHeight(nodes.get(index)));
                }
                Thread.sleep(250L << (attempt / nodes.size()));
            }
        }
    }

    /** Builds and signs a transaction without asking any node. */
    SignedTransaction sign(Operation... operations) {
        byte[] nonce = new byte[16];
        new SecureRandom().nextBytes(nonce);
        TransactionBody body = new TransactionBody()
                .chainId(hex(chain.id()))
                .sender(organisation)
                .nonce(HexFormat.of().formatHex(nonce))
                .validUntilMs(fromNow(Duration.ofMinutes(5)))
                .mode(TransactionBody.ModeEnum.ATOMIC)
                .operations(List.of(operations));
        ByteString bytes = WireJson.toMessage(JSON.valueToTree(body), Transaction.TransactionBody.newBuilder()).toByteString();
        Signature signature = new Signature().keyId(key.id()).signature(key.sign(chain.message("transaction", bytes)));
        return new SignedTransaction().body(hex(bytes)).addSignaturesItem(signature);
    }

    /** Every attempt sends the same bytes, which the ledger executes at most once. Only OutcomeUnknownException leaves that open. */
    Outcome submit(SignedTransaction transaction) throws ApiException, InterruptedException {
        var inDoubt = new AtomicBoolean();
        try {
            return ask(node -> {
                try {
                    return new TransactionsApi(node).submitTransaction(transaction, "sealed", 30_000);
                } catch (ApiException failure) {
                    inDoubt.compareAndSet(false, OutcomeUnknownException.leavesDoubt(failure));
                    throw failure;
                }
            });
        } catch (ApiException last) {
            // A late refusal says nothing about an earlier attempt whose answer was lost.
            if (inDoubt.get()) {
                throw new OutcomeUnknownException(hex(chain.digest("transaction", ByteString.fromHex(transaction.getBody()))), last);
            }
            throw last;
        }
    }

    static String fromNow(Duration duration) {
        return Long.toString(System.currentTimeMillis() + duration.toMillis());
    }

    /** An archive that is behind the node that sent us there would give a short journal, or deny a payment. */
    private static void checkHeight(ApiClient node, long neededHeight) throws ApiException {
        if (neededHeight > 0 && loadHeight(node) < neededHeight) {
            throw new ApiException(503, "HISTORY_PRUNED: " + node.getBaseUri() + " has not reached block " + neededHeight
                    + ", and other nodes have pruned the answer. Run `sanquan doctor`.");
        }
    }

    private static long loadHeight(ApiClient node) throws ApiException {
        return Long.parseLong(new NetworkApi(node).getStatus().getHeight());
    }

    private void signRead(HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        if (!request.method().equals("GET")) {
            return; // a submission carries its own signatures
        }
        String query = request.uri().getRawQuery();
        String target = request.uri().getRawPath() + (query == null ? "" : "?" + query);
        String now = fromNow(Duration.ZERO);
        String text = String.join("\n", "GET", target, now, hex(bodyHash.of()));
        String signature = key.sign(chain.message("api-request", ByteString.copyFromUtf8(text)));
        builder.setHeader("Authorization", "Sanquan key=" + key.id() + ", ts=" + now + ", signature=" + signature);
    }
}
