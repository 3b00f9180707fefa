package sanquan.example;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A command of sanquan did not succeed. Programs test `code()`, because the wording may change. */
final class CommandException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final JsonNode answer;

    CommandException(int exitCode, JsonNode answer) {
        this.exitCode = exitCode;
        this.answer = answer;
    }

    /** A name from docs/reference/codes.md, such as PRICE_ABOVE_LIMIT. */
    String code() {
        return (answer.has("error") ? answer.get("error") : answer).path("code").asText();
    }

    /** Whether a rule or a check said no, so that somebody must decide what happens next. */
    boolean isRefusal() {
        return exitCode == 3;
    }

    JsonNode answer() {
        return answer;
    }

    @Override
    public String getMessage() {
        List<String> lines = new ArrayList<>(List.of(code(), answer.at("/error/en").asText(), answer.at("/error/detail").asText()));
        answer.at("/receipt/results").forEach(result -> lines.add(result.path("en").asText()));
        answer.path("warnings").forEach(warning -> lines.add(warning.asText()));
        lines.removeIf(String::isEmpty);
        if (!answer.has("error")) {
            lines.add("To learn more, run: sanquan explain " + code());
        }
        return String.join("\n  ", lines);
    }
}
