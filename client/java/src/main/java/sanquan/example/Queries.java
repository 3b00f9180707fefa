package sanquan.example;

import java.util.function.Consumer;
import sanquan.api.AssetsApi;
import sanquan.api.MarketApi;
import sanquan.api.ReportsApi;
import sanquan.http.ApiException;
import sanquan.model.Edition;
import sanquan.model.Listing;

/** Reads lists page by page through the generated client. Named parameters keep compiling when a route gains another one. */
record Queries(Member member) {
    /** The listings that can be ordered now, and whose entries have all these words. */
    void search(String words, Consumer<Listing> each) throws ApiException, InterruptedException {
        String cursor = null;
        do {
            var request = MarketApi.APIListListingsRequest.newBuilder().q(words).open(true).cursor(cursor).build();
            var page = member.ask(node -> new MarketApi(node).listListings(request));
            page.getListings().forEach(each);
            cursor = page.getNextCursor();
        } while (cursor != null);
    }

    void editions(String asset, Consumer<Edition> each) throws ApiException, InterruptedException {
        Integer after = null;
        do {
            var request = AssetsApi.APIListEditionsRequest.newBuilder().code(asset).after(after).build();
            var page = member.ask(node -> new AssetsApi(node).listEditions(request));
            page.getEditions().forEach(each);
            after = page.getNextAfter();
        } while (after != null);
    }

    void journal(String party, Consumer<Object> each) throws ApiException, InterruptedException {
        String cursor = null;
        do {
            var request = ReportsApi.APIGetJournalRequest.newBuilder().party(party).cursor(cursor).build();
            var page = member.ask(node -> new ReportsApi(node).getJournal(request));
            page.getTables().get(0).getRows().forEach(each);
            cursor = page.getNextCursor();
        } while (cursor != null);
    }
}
