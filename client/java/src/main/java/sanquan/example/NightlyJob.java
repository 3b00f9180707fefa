package sanquan.example;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** Shows what a job must look at even after a command has succeeded. */
record NightlyJob(Sanquan sanquan) {
    JsonNode buy(String listing, String out, String maxPrice, String... options) throws IOException, InterruptedException {
        JsonNode purchase = sanquan.buy(listing, out, maxPrice, options);
        if (purchase.path("status").asText().equals("DELIVERED")) {
            warn("The order is still open. Repeat without --inspect to accept, or with --complain REASON. Silence pays the seller.");
        }
        return purchase;
    }

    JsonNode publish(String asset, String file, String date, String... options) throws IOException, InterruptedException {
        JsonNode publication = sanquan.publish(asset, file, date, options);
        publication.path("warnings").forEach(warning -> warn(warning.asText()));
        if (publication.has("same_period_as")) {
            warn("This period already has edition " + publication.get("same_period_as") + ". A correction needs --replaces.");
        }
        JsonNode edition = publication.path("edition");
        if (edition.path("state").asText().equals("EDITION_WAITING")) {
            warn("Buyers get this edition only after an office has approved it.");
        }
        if (edition.path("replaced_by").asInt() != 0 || edition.path("withdrawn_ms").asLong() != 0) {
            warn("This file is edition " + edition.get("number") + ", which was corrected or withdrawn. Restoring it needs --replaces.");
        }
        return publication;
    }

    private static void warn(String sentence) {
        System.err.println("Warning: " + sentence);
    }
}
