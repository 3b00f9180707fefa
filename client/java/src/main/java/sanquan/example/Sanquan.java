package sanquan.example;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs `sanquan --json`, so that a Java job gets every check of the command line. docs/reference/json-output.md describes the answers.
 * Copy it together with CommandException; both need only Jackson. Any thread may call it, and interrupting the thread ends the command.
 */
record Sanquan(String program, Path profile, String organisation) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ANSWER_BYTES_MAX = 64 << 20;

    Sanquan(Path profile, String organisation) {
        this(System.getenv().getOrDefault("SANQUAN_PROGRAM", "sanquan"), profile, organisation);
    }

    /** Orders, downloads, checks and accepts. `out` is a String, because a Path would drop the slash that marks a folder. */
    JsonNode buy(String listing, String out, String maxPrice, String... options) throws IOException, InterruptedException {
        return run("buy", options, "--out", out, "--max-price", require("price limit", maxPrice), "--", listing);
    }

    /** Downloads a file, or the editions that a folder lacks. */
    JsonNode fetch(String asset, String out, String... options) throws IOException, InterruptedException {
        if (List.of(options).contains("--follow")) {
            throw new IllegalArgumentException("--follow gives no single answer. Call fetch from a timer instead.");
        }
        return run("fetch", options, "--out", out, "--", asset);
    }

    /** Inspects, stores and records an edition. The date is required, so that a job that is repeated after midnight means the same day. */
    JsonNode publish(String asset, String file, String date, String... options) throws IOException, InterruptedException {
        return run("publish", options, "--date", require("date", date), "--", asset, file);
    }

    // The program takes an empty value for an absent one.
    private static String require(String name, String value) {
        if (value.isBlank() || value.startsWith("-")) {
            throw new IllegalArgumentException("The " + name + " is missing. Give it before any option.");
        }
        return value;
    }

    private JsonNode run(String verb, String[] options, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program, "--json", "--profile", profile.toString(), verb, "--as", organisation));
        command.addAll(List.of(options));
        command.addAll(List.of(arguments));
        command.forEach(Sanquan::checkEncoding);
        // A thread that reads from a pipe cannot be interrupted.
        Path output = Files.createTempFile("sanquan-", ".json");
        try {
            int exitCode = execute(command, output);
            JsonNode answer = loadAnswer(output);
            if (!answer.isObject()) {
                throw new IOException(program + " exited with " + exitCode + " and gave no answer. Repeat the command, which continues.");
            }
            if (exitCode != 0) {
                throw new CommandException(exitCode, answer);
            }
            return answer;
        } finally {
            Files.deleteIfExists(output);
        }
    }

    // Under cron's default locale, Java would pass Chinese text as question marks, and a note stays on the ledger for ever.
    private static void checkEncoding(String word) {
        boolean isUtf8 = "UTF-8".equals(Charset.defaultCharset().name()) && "UTF-8".equals(System.getProperty("native.encoding"));
        if (!isUtf8 && word.chars().anyMatch(character -> character > 127)) {
            throw new IllegalArgumentException("This locale would garble text that is not ASCII. Start Java with LC_ALL=C.UTF-8.");
        }
    }

    private int execute(List<String> command, Path output) throws IOException, InterruptedException {
        Process process;
        try {
            process = new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        } catch (IOException cause) {
            throw new IOException(cause.getMessage() + ". Install sanquan, or set SANQUAN_PROGRAM to its path.", cause);
        }
        try {
            process.getOutputStream().close();
            return process.waitFor();
        } finally {
            process.destroy();
        }
    }

    private static JsonNode loadAnswer(Path output) throws IOException {
        try (var stream = Files.newInputStream(output)) {
            return JSON.readTree(stream.readNBytes(ANSWER_BYTES_MAX));
        } catch (JsonProcessingException unreadable) {
            return JSON.missingNode();
        }
    }
}
