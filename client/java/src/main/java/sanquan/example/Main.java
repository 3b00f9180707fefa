package sanquan.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import sanquan.http.ApiException;
import sanquan.model.Money;
import sanquan.proof.InvalidProofException;
import sanquan.proof.Trust;
import sanquan.proof.Vouchers;

/** The example's command line. It exits with 0 on success, 1 after a refusal and 2 after any other failure. */
public final class Main {
    private static final String USAGE = """
            Usage: java -jar sanquan-example.jar COMMAND
            Through the sanquan program, with the profile's key and any further options of its command:
              buy      PROFILE ORGANISATION LISTING FILE_OR_FOLDER/ MAX_PRICE [OPTION...]
              fetch    PROFILE ORGANISATION ASSET FILE_OR_FOLDER/ [OPTION...]
              publish  PROFILE ORGANISATION ASSET FILE DATE [OPTION...]
            Through the generated client, with the profile's key unless you name a file:
              search   PROFILE ORGANISATION [KEY_FILE] WORDS
              editions PROFILE ORGANISATION [KEY_FILE] ASSET
              journal  PROFILE ORGANISATION [KEY_FILE]
              order    PROFILE ORGANISATION [KEY_FILE] LISTING MINOR_UNITS CURRENCY PURPOSE REFERENCE
            Offline:
              key      PROFILE ORGANISATION KEY_FILE    make a key if the file is missing, and print its registration
              verify   GENESIS_DIGEST FILE_OR_FOLDER    check vouchers, checkpoints and trust files""";

    private Main() {}

    public static void main(String[] words) throws InterruptedException {
        try {
            System.exit(run(words) ? 0 : 1);
        } catch (CommandException failure) {
            print(failure.answer());
            System.err.println(failure.getMessage());
            System.exit(failure.isRefusal() ? 1 : 2);
        } catch (NoSuchFileException missing) {
            System.err.println(missing.getFile() + " does not exist.");
        } catch (ApiException | IOException | GeneralSecurityException | InvalidProofException | IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
        }
        System.exit(2);
    }

    private static boolean run(String[] words)
            throws ApiException, IOException, GeneralSecurityException, InvalidProofException, InterruptedException {
        checkUsage(words.length >= 3);
        switch (words[0]) {
            case "buy" -> print(job(words, 6).buy(words[3], words[4], words[5], from(words, 6)));
            case "fetch" -> print(job(words, 5).sanquan().fetch(words[3], words[4], from(words, 5)));
            case "publish" -> print(job(words, 6).publish(words[3], words[4], words[5], from(words, 6)));
            case "key" -> printRegistration(words);
            case "verify" -> {
                checkUsage(words.length == 3);
                return verifyAll(ByteString.fromHex(words[1]), Path.of(words[2]));
            }
            default -> {
                return askNodes(words);
            }
        }
        return true;
    }

    private static NightlyJob job(String[] words, int wordsMin) {
        checkUsage(words.length >= wordsMin);
        return new NightlyJob(new Sanquan(Path.of(words[1]), words[2]));
    }

    private static boolean askNodes(String[] words)
            throws ApiException, IOException, GeneralSecurityException, InvalidProofException, InterruptedException {
        int first = words.length - switch (words[0]) {
            case "journal" -> 0;
            case "search", "editions" -> 1;
            case "order" -> 5;
            default -> throw new IllegalArgumentException(USAGE);
        };
        boolean hasKeyFile = first == 4;
        checkUsage(hasKeyFile || first == 3);
        Profile profile = Profile.load(Path.of(words[1]));
        String organisation = profile.organisationId(words[2]);
        Member member = Member.connect(profile, organisation, hasKeyFile ? List.of(Path.of(words[3])) : profile.keyFiles(organisation));
        String[] arguments = from(words, first);
        switch (words[0]) {
            case "journal" -> new Queries(member).journal(organisation, Main::print);
            case "search" -> new Queries(member).search(arguments[0], Main::print);
            case "editions" -> new Queries(member).editions(arguments[0], Main::print);
            default -> {
                Money price = new Money().amount(arguments[1]).currency(arguments[2]);
                return new Purchase(member, profile.chain()).order(arguments[0], price, arguments[3], arguments[4]);
            }
        }
        return true;
    }

    private static void printRegistration(String[] words) throws IOException, GeneralSecurityException {
        checkUsage(words.length == 4);
        Profile profile = Profile.load(Path.of(words[1]));
        String organisation = profile.organisationId(words[2]);
        Path file = Path.of(words[3]);
        if (!Files.exists(file)) {
            KeyFiles.create(file, profile);
        }
        MemberKey key = KeyFiles.load(file, profile);
        print(key.registration(profile.chain(), organisation));
        System.err.println("The key has the id " + key.id() + ". Confirm it with whoever adds the key.");
    }

    private static void checkUsage(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException(USAGE);
        }
    }

    private static String[] from(String[] words, int first) {
        return Arrays.copyOfRange(words, first, words.length);
    }

    /** One line of JSON, in UTF-8 under any locale. */
    private static void print(Object value) {
        System.out.writeBytes(Member.JSON.valueToTree(value).toString().getBytes(UTF_8));
        System.out.println();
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
