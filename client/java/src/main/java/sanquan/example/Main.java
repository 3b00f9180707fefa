package sanquan.example;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import sanquan.api.ReportsApi;
import sanquan.http.ApiException;
import sanquan.model.Money;
import sanquan.proof.InvalidProofException;
import sanquan.proof.Trust;
import sanquan.proof.Vouchers;

/** The example's command line. It exits with 0 on success, 1 after a refusal and 2 after any other failure. */
public final class Main {
    private static final String USAGE = """
            Usage: java -jar sanquan-example.jar COMMAND
              key     PROFILE ORGANISATION KEY_FILE    make a key if the file is missing, and print its registration
              order   PROFILE ORGANISATION KEY_FILE LISTING MINOR_UNITS CURRENCY PURPOSE REFERENCE
              journal PROFILE ORGANISATION KEY_FILE    print the organisation's journal as JSON lines
              verify  GENESIS_DIGEST FILE_OR_FOLDER    check vouchers, checkpoints and trust files offline""";
    private static final Map<String, Integer> ARGUMENTS = Map.of("key", 3, "order", 8, "journal", 3, "verify", 2);

    private Main() {}

    public static void main(String[] words) throws InterruptedException {
        try {
            System.exit(run(words) ? 0 : 1);
        } catch (NoSuchFileException missing) {
            System.err.println(missing.getFile() + " does not exist.");
        } catch (ApiException | IOException | GeneralSecurityException | InvalidProofException | IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
        }
        System.exit(2);
    }

    private static boolean run(String[] words)
            throws ApiException, IOException, GeneralSecurityException, InvalidProofException, InterruptedException {
        if (words.length == 0 || ARGUMENTS.getOrDefault(words[0], -1) != words.length - 1) {
            throw new IllegalArgumentException(USAGE);
        }
        if (words[0].equals("verify")) {
            return verifyAll(ByteString.fromHex(words[1]), Path.of(words[2]));
        }
        Profile profile = Profile.load(Path.of(words[1]));
        String organisation = words[2];
        Path keyFile = Path.of(words[3]);
        if (words[0].equals("key")) {
            MemberKey key = Files.exists(keyFile) ? MemberKey.load(keyFile) : MemberKey.create(keyFile);
            System.out.println(Member.JSON.writeValueAsString(key.registration(profile.chain(), organisation)));
            return true;
        }
        Member member = new Member(profile, organisation, MemberKey.load(keyFile));
        if (words[0].equals("journal")) {
            printJournal(member, organisation);
            return true;
        }
        return new Purchase(member, profile.chain()).order(words[4], new Money().amount(words[5]).currency(words[6]), words[7], words[8]);
    }

    private static void printJournal(Member member, String party) throws ApiException, IOException, InterruptedException {
        String next = null;
        do {
            String cursor = next;
            var page = member.ask(node -> new ReportsApi(node).getJournal(
                    null, null, null, null, null, null, null, cursor, null, party, null, null, null, null, null, null, null));
            for (var row : page.getTables().get(0).getRows()) {
                System.out.writeBytes(Member.JSON.writeValueAsBytes(row));
                System.out.println();
            }
            next = page.getNextCursor();
        } while (next != null);
    }

    private static boolean verifyAll(ByteString genesis, Path path) throws IOException {
        List<Path> files;
        try (var found = Files.walk(path.toRealPath(), 1)) {
            files = found.filter(Files::isRegularFile).sorted().toList();
        }
        if (files.isEmpty()) {
            throw new IOException(path + " holds no files.");
        }
        boolean allHold = true;
        for (Path file : files) {
            boolean holds = verify(genesis, file);
            System.out.println(file.getFileName() + (holds ? " ok" : " refused"));
            allHold &= holds;
        }
        return allHold;
    }

    private static boolean verify(ByteString genesis, Path file) throws IOException {
        try (var stream = Files.newInputStream(file)) {
            ByteString bytes = ByteString.copyFrom(stream.readNBytes(Vouchers.BYTES_MAX + 1));
            if (Trust.isTrustFile(bytes)) {
                Trust.verify(genesis, bytes);
            } else {
                Vouchers.verify(genesis, bytes);
            }
            return true;
        } catch (InvalidProofException refusal) {
            System.err.println(file.getFileName() + ": " + refusal.getMessage());
            return false;
        }
    }
}
