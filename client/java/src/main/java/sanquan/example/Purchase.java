package sanquan.example;

import static sanquan.proof.Bytes.hex;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import sanquan.api.MarketApi;
import sanquan.api.TransactionsApi;
import sanquan.http.ApiException;
import sanquan.model.Listing;
import sanquan.model.Money;
import sanquan.model.Operation;
import sanquan.model.OrderRecord;
import sanquan.model.Outcome;
import sanquan.model.PlaceOrder;
import sanquan.proof.Chain;
import sanquan.proof.Claim;
import sanquan.proof.InvalidProofException;
import sanquan.proof.Vouchers;

/** Orders a licence, reads the order back and keeps a verified voucher. It shows how to sign without the sanquan program. */
record Purchase(Member member, Chain chain) {
    /** Returns whether the ledger accepted the order. It refuses a reference that the member has already used. */
    boolean order(String listingId, Money price, String purpose, String reference)
            throws ApiException, InterruptedException, IOException, InvalidProofException {
        Listing listing = member.ask(node -> new MarketApi(node).getListing(listingId)).getListing();
        System.out.println("listing     " + listing.getTerms().getAsset() + " from " + listing.getSeller());

        var transaction = member.sign(new Operation().placeOrder(new PlaceOrder()
                .clientReference(reference)
                .listing(listingId)
                .price(price)
                .purpose(purpose)
                .deliveryDeadlineMs(Member.fromNow(Duration.ofDays(1)))
                .acceptanceDeadlineMs(Member.fromNow(Duration.ofDays(2)))));
        // The id is known before sending, so the outcome can be looked up after any failure.
        ByteString id = chain.digest("transaction", ByteString.fromHex(transaction.getBody()));
        System.out.println("transaction " + hex(id));

        var receipt = member.submit(transaction).getReceipt();
        if (!receipt.getDone()) {
            System.out.println("refused     " + receipt.getCode());
            for (var result : receipt.getResults()) {
                System.out.println("            " + result.getEn());
                result.getWouldPass().forEach(fact -> System.out.println("would pass  " + fact.getName() + " = " + fact.getValue()));
            }
            return false;
        }
        String orderId = receipt.getResults().get(0).getSubject();
        OrderRecord order = member.ask(node -> new MarketApi(node).getOrder(orderId)).getOrder();
        System.out.println("order       " + order.getId() + " " + order.getStatus());
        System.out.println("voucher     " + saveVoucher(id, orderId));
        return true;
    }

    private Path saveVoucher(ByteString id, String orderId) throws ApiException, InterruptedException, IOException, InvalidProofException {
        Outcome outcome = member.ask(node -> new TransactionsApi(node).getTransaction(hex(id), "1"));
        ByteString voucher = ByteString.fromHex(outcome.getVoucher());
        // A genuine voucher may be about something else, or about a refusal.
        if (Vouchers.verify(chain.id(), voucher) instanceof Claim.Executed proven
                && proven.receipt().getTransactionId().equals(id)
                && proven.receipt().getCode() == 0
                && proven.receipt().getResults(0).getSubject().equals(orderId)) {
            return Files.write(Path.of(orderId + ".voucher"), voucher.toByteArray());
        }
        throw new IOException("The node's voucher does not prove this order. Ask another node for transaction " + hex(id) + ".");
    }
}
