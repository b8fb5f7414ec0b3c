package dev.minos.drivers.redis;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** A command as it is sent: its name and its arguments, each a separate string. */
record RedisCommand(List<String> words) {
    private static final Set<String> SCRIPTS = Set.of("EVAL", "EVALSHA", "FCALL");
    /** Any other command is assumed to change data. */
    private static final Set<String> HARMLESS = Set.of(
            "GET",
            "MGET",
            "HGET",
            "EXISTS",
            "WATCH",
            "UNWATCH",
            "MULTI",
            "PING",
            "ROLE",
            "SELECT",
            "READONLY",
            "ASKING");

    private static final String MASK = "***";

    RedisCommand {
        words = List.copyOf(words);
    }

    static RedisCommand of(String... words) {
        return new RedisCommand(List.of(words));
    }

    String name() {
        return words.get(0).toUpperCase(Locale.ROOT);
    }

    boolean is(String name) {
        return name().equals(name);
    }

    boolean isScript() {
        return SCRIPTS.contains(name());
    }

    boolean mayChangeData() {
        return !HARMLESS.contains(name());
    }

    /** For messages: on one line, and without credentials. */
    String shown() {
        List<String> secrets = secrets();
        return words.subList(0, words.size() - secrets.size()).stream()
                        .map(word -> word.matches("[^\\s\"]+") ? word : '"' + word.replaceAll("\\s+", " ") + '"')
                        .collect(Collectors.joining(" "))
                + (secrets.isEmpty() ? "" : " " + MASK);
    }

    /** A server that rejects a command may quote its arguments. */
    String masked(String response) {
        String masked = response;
        for (String secret : secrets()) {
            masked = masked.replace("'" + secret + "'", MASK).replace("`" + secret + "`", MASK);
        }
        return masked;
    }

    /** Everything after AUTH, which is a command and an option of HELLO, or after a password setting. */
    private List<String> secrets() {
        for (int i = 0; i < words.size(); i++) {
            if (words.get(i).matches("(?i)auth|requirepass|masterauth|primaryauth|auth-pass")) {
                return words.subList(i + 1, words.size());
            }
        }
        return List.of();
    }
}
