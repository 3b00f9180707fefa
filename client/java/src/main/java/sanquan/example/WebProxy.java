package sanquan.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The web proxy that the environment names. Its tunnel carries TLS unchanged, so the pins hold. */
final class WebProxy {
    private static final Pattern URL =
            Pattern.compile("(?i)(?:http://)?(?:([^/]*)@)?([\\w.-]+|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?/?");

    private final String variable = firstSet("SANQUAN_PROXY", "https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY");
    private final Matcher url = URL.matcher(valueOf(variable));
    private final boolean isOff = valueOf(variable).equalsIgnoreCase("none");
    private final boolean isUsable = !isOff && url.matches();

    WebProxy() {
        if (isOnlyWay() && !isUsable) {
            throw new IllegalArgumentException("SANQUAN_PROXY must be none or http://[USER:PASSWORD@]HOST:PORT.");
        }
        // Otherwise the JDK withholds a password from CONNECT. It reads this before its first request.
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    boolean isOnlyWay() {
        return variable.equals("SANQUAN_PROXY") && !isOff;
    }

    boolean leadsTo(String address) {
        String dotted = "." + address.toLowerCase(Locale.ROOT);
        String host = dotted.replaceAll(":\\d+$|[\\[\\]]", "");
        boolean isExempt = Stream.of(valueOf(firstSet("no_proxy", "NO_PROXY")).toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .map(entry -> entry.replaceFirst("^(\\*?\\.)?", "."))
                .anyMatch(entry -> entry.equals(".*") || host.endsWith(entry) || dotted.endsWith(entry));
        return isUsable && !isExempt && (isOnlyWay() || !host.matches("\\.(localhost|127[.\\d]+|::1)"));
    }

    ProxySelector selector() {
        return ProxySelector.of(new InetSocketAddress(url.group(2), Integer.parseInt(Objects.toString(url.group(3), "80"))));
    }

    /** The JDK sends this header only with CONNECT. An Authenticator would interfere with our own Authorization header. */
    void authorise(HttpRequest.Builder request) {
        if (url.group(1) != null) {
            String escaped = url.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
            byte[] secret = URLDecoder.decode(escaped, UTF_8).getBytes(UTF_8);
            request.setHeader("Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(secret));
        }
    }

    /** What to add to the message of a failed connection. */
    String advice(boolean wasUsed) {
        if (wasUsed) {
            return " The web proxy in " + variable + " was tried; check its address, user and password.";
        }
        String named = variable.isEmpty() ? firstSet("http_proxy", "HTTP_PROXY") : variable;
        return named.isEmpty() ? "" : " No web proxy was used, although " + named + " is set."
                + " To use one, set SANQUAN_PROXY=http://HOST:PORT and check no_proxy.";
    }

    private static String firstSet(String... names) {
        return Stream.of(names).filter(name -> !valueOf(name).isEmpty()).findFirst().orElse("");
    }

    private static String valueOf(String name) {
        return System.getenv().getOrDefault(name, "").strip();
    }
}
