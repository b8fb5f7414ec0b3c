package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.Template;
import dev.minos.yaml.YamlMap;
import java.net.ConnectException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How to connect: {@code url}, {@code properties} and {@code session}. Thread-safe. */
final class Database {
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)pass|pwd|secret|token");
    private static final List<Pattern> SECRETS_IN_URL = List.of(
            Pattern.compile("(?i)(?:pass|pwd|secret|token)\\w*=([^&;]+)"),
            Pattern.compile("//[^/:@]*:([^/@]+)@"),
            Pattern.compile(":\\w+/([^/@]+)@"));
    private static final Pattern FAILOVER = Pattern.compile(
            "(?i)^jdbc:(mariadb|mysql):(sequential|replication|load-?balance[\\w-]*|failover|aurora):"
                    + "|^jdbc:mysql\\+srv:|(^|[?&])load-balance=(?!false(&|$))"
                    + "|^jdbc:\\w+://[^/?;]*,|\\b(autoReconnect|transactionReplay)(=(true|1|yes))?(&|$)|failoverPartner=");

    /** A refused connection costs a JDBC driver about a millisecond, so the clients of a node share one for this long. */
    private static final long REFUSAL_NANOS = Duration.ofMillis(20).toNanos();

    private record Refused(SQLException error, long nanos) {}

    private final Map<Map<String, String>, Refused> refusals = new ConcurrentHashMap<>();
    private final String location;
    private final Template url;
    private final Map<String, Template> properties;
    private final List<Sql> session;
    private final List<String> secrets = new ArrayList<>();
    private final TimeZoneFallback timeZone = new TimeZoneFallback();

    Database(YamlMap file, List<String> placeholders) {
        location = file.location("url");
        url = Fields.template(file, "url", placeholders);
        properties =
                Fields.named(file, "properties", name -> Fields.template(file.map("properties"), name, placeholders));
        session = Sql.optional(file, "session");
        if (!url.text().startsWith("jdbc:")) {
            throw file.mistake("url", "'url' must start with 'jdbc:', as in 'jdbc:postgresql://{sql}/postgres'.");
        }
        requireNoFailover(file, "url", url.text());
        properties.forEach((name, value) -> {
            requireNoFailover(file.map("properties"), name, name + "=" + value.text());
            if (SECRET_NAME.matcher(name).find()) {
                secrets.add(value.text());
            }
        });
        SECRETS_IN_URL.forEach(
                pattern -> pattern.matcher(url.text()).results().forEach(match -> secrets.add(match.group(1))));
        secrets.removeIf(String::isEmpty);
        secrets.sort(Comparator.comparingInt(String::length).reversed());
    }

    private static void requireNoFailover(YamlMap yaml, String key, String text) {
        if (FAILOVER.matcher(text).find()) {
            throw yaml.mistake(
                    key,
                    "'" + key + "' turns on the JDBC driver's failover, load balancing or retries, which can apply a"
                            + " write twice or send it to another node. Connect to one node, without them.");
        }
    }

    /** File and line of the URL. */
    String location() {
        return location;
    }

    Set<String> placeholders() {
        return Template.names(Stream.concat(Stream.of(url), properties.values().stream()));
    }

    /** The statements for every new connection. */
    List<Sql> session() {
        return session;
    }

    /** Null if a JDBC driver accepts the URL. */
    @Nullable
    String obstacle() {
        Map<String, String> samples = new HashMap<>();
        url.names().forEach(name -> samples.put(name, name.endsWith("-port") ? "1" : "localhost"));
        try {
            DriverManager.getDriver(url.fill(samples));
            return null;
        } catch (SQLException e) {
            return "No JDBC driver accepts the URL '" + masked(url.text()) + "' (" + location
                    + "). Check it, or add the driver's jar to MINOS_CLASSPATH.";
        }
    }

    Connection connect(Map<String, String> node) throws SQLException {
        Refused last = refusals.get(node);
        if (last != null && System.nanoTime() - last.nanos < REFUSAL_NANOS) {
            throw last.error;
        }
        try {
            return open(node);
        } catch (SQLException e) {
            if (e.getCause() instanceof ConnectException) {
                refusals.put(node, new Refused(e, System.nanoTime()));
            }
            throw e;
        }
    }

    private Connection open(Map<String, String> node) throws SQLException {
        String filled = url(node);
        Properties all = new Properties();
        properties.forEach((name, value) -> all.setProperty(name, value.fill(node)));
        Stream.ofNullable(node.get("login.user")).forEach(user -> all.setProperty("user", user));
        Stream.ofNullable(node.get("login.password")).forEach(password -> all.setProperty("password", password));
        java.sql.Driver driver = DriverManager.getDriver(filled);
        return timeZone.connect(() -> driver.connect(filled, all));
    }

    private String url(Map<String, String> node) {
        String database = Matcher.quoteReplacement(node.getOrDefault("login.database", ""));
        return url.fill(node).replaceFirst("(//[^/]*/)[^?;]*", database.isEmpty() ? "$0" : "$1" + database);
    }

    String shown(Map<String, String> node) {
        return masked(url(node));
    }

    /** The text without the file's passwords. */
    String masked(String text) {
        String masked = text;
        for (String secret : secrets) {
            masked = masked.replace(secret, "***");
        }
        return masked;
    }
}
