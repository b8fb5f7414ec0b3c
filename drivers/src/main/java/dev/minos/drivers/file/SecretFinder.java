package dev.minos.drivers.file;

import dev.minos.system.internal.spi.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Finds the secrets that are written in a system file: in keys such as headers and variables, in arguments, and within
 * texts such as URLs and config files. Unlike a Compose project, such a file is full of the keys of the store itself.
 */
final class SecretFinder {
    private static final String VALUE = "(?<value>\"[^\"\\n]*\"|'[^'\\n]*'|\\S*[^\\s\"';,}]}?)";
    private static final Pattern SETTING = Pattern.compile(
            "(?<![\\w.@-])(?<name>" + Secrets.NAME + "|(?i:^auth|hello \\d auth)(?: +\\S+(?= +\\S))?"
                    + "|(?i:authorization: *\\w+))[\"']?[ \\t]*[=: ][ \\t]*" + VALUE + "(?<code> (or|if|and|\\+) )?",
            Pattern.MULTILINE);
    private static final Pattern INLINE = Pattern.compile(Secrets.INLINE);

    /** The option also names ports and directories, which are short, or have no letter, or a slash. */
    private static final Pattern AFTER_P = Pattern.compile(
            "(?<!\\S)-p(?: +['\"]?(?=[^\\s'\"]{8})|(?=\\w{8})(?=\\w*\\d))(?=[^\\s'\"]*[a-zA-Z])([^\\s'\"/;]++)(?!/)");

    private static final Pattern NAME =
            Pattern.compile("(?:" + Secrets.NAME + "|(?i:(proxy-)?authorization|digest|keyfile|pwfile))=");
    private static final Pattern PREFIXED = Pattern.compile("(?i)(?:(bearer|basic|token|apikey) |\\w+[:=])([^=].*)");

    /** A placeholder, a variable, code, an option, a path, a way to log in, or a word of the shipped files. */
    private static final Pattern NO_SECRET =
            Pattern.compile(".*\\{[a-z][\\w|:-]*}.*|\\$[{(A-Z\\d].*|[\\w.]+[(\\[].*[])]"
                    + "|--?[a-z-]+(=.*)?|(~|\\.{0,2})/[\\w./-]*|trust|reject|peer|simple|scram-sha-256|admin|minos");

    private final List<String> found = new ArrayList<>();
    /** Aliases may repeat a node very often. */
    private final Set<Node> seen = new HashSet<>();

    private SecretFinder() {}

    /** @param text valid YAML */
    static List<String> in(String text) {
        SecretFinder finder = new SecretFinder();
        // A comment may have a secret too, but mostly has prose.
        finder.inText(text);
        finder.found.removeIf(word -> !word.matches("(?=.*\\d)[\\w+/=.-]{8,}"));
        LoadSettings settings =
                LoadSettings.builder().setBufferSize(text.length() + 2).build();
        new Compose(settings).composeString(text).ifPresent(finder::inNode);
        return finder.found;
    }

    private void inNode(Node node) {
        if (!seen.add(node)) {
            return;
        }
        inText(textOf(node));
        if (node instanceof MappingNode map) {
            for (NodeTuple entry : map.getValue()) {
                inPair(textOf(entry.getKeyNode()), textOf(entry.getValueNode()));
                inNode(entry.getValueNode());
            }
        } else if (node instanceof SequenceNode list) {
            String before = "";
            for (Node word : list.getValue()) {
                inPair(before.matches("--?[\\w.-]+") ? before : "", textOf(word));
                inNode(word);
                before = textOf(word);
            }
        }
    }

    private static String textOf(Node node) {
        return node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    private void inPair(String name, String value) {
        if (NAME.matcher(name + "=").matches()) {
            add(name, value);
        } else if (name.startsWith("-")) {
            inText(" " + name + " '" + value + "'");
        }
    }

    private void inText(String text) {
        INLINE.matcher(text).results().forEach(match -> add("password", match.group(1)));
        AFTER_P.matcher(text).results().forEach(match -> add("password", match.group(1)));
        for (Matcher setting = SETTING.matcher(text); setting.find(); ) {
            String value = setting.group("value").replaceFirst("^([\"'])(.*)\\1$", "$2");
            if (setting.group("code") == null) {
                // In a URL, the next parameter may follow.
                add(setting.group("name"), value.replaceFirst("[&;]\\w+=.*", ""));
            }
        }
    }

    private void add(String name, String value) {
        boolean isOfStore =
                name.matches("(?i)(keys?|.*key[-_.].*)") && !name.matches("(?i).*(pass|secret|token|access).*");
        boolean isAmount = value.matches("[\\d.]{1,7}[a-zA-Z]{0,3}") && !name.matches("(?i).*(pass|secret|auth).*");
        if (isOfStore || isAmount) {
            return;
        }
        Matcher prefixed = PREFIXED.matcher(value);
        Stream<String> parts = !prefixed.matches()
                ? value.lines()
                : Stream.of(prefixed.group(2), prefixed.group(1) == null ? value : password(prefixed.group(2)));
        parts.filter(part -> !NO_SECRET.matcher(part.strip()).matches()).forEach(found::add);
    }

    /** That of HTTP's basic authentication; empty for other credentials. */
    private static String password(String credentials) {
        try {
            String decoded = new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8);
            return decoded.matches("[\\w.@-]+:\\P{Cntrl}+") ? decoded.split(":", 2)[1] : "";
        } catch (IllegalArgumentException notBase64) {
            return "";
        }
    }
}
