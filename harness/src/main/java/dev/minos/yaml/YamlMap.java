package dev.minos.yaml;

import dev.minos.fault.internal.support.Durations;
import dev.minos.yaml.internal.Suggestion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** A map of a YAML file that keeps source positions, so that each error is reported with its line. */
public final class YamlMap {
    private static final char REPLACEMENT = '\uFFFD';

    private static final int MOST_BYTES = 1 << 20;
    private static final int MOST_LEVELS = 100;

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[a-z-]+(\\|[a-z0-9]+)?}");
    private static final String QUOTE = "Text with braces or brackets must be quoted, as in '{value}'.";

    private final String file;
    private final MappingNode node;
    private final Map<String, Node> entries = new LinkedHashMap<>();

    private final UnaryOperator<String> expansion;

    private YamlMap(String file, MappingNode node, UnaryOperator<String> expansion) {
        this.expansion = expansion;
        this.file = file;
        this.node = node;
        for (NodeTuple tuple : node.getValue()) {
            String key = scalar(tuple.getKeyNode());
            if (entries.put(key, tuple.getValueNode()) != null) {
                throw mistake(tuple.getKeyNode(), "'" + key + "' is given twice.");
            }
        }
    }

    /** The text of a file in UTF-8, or in UTF-16 with a byte order mark. It may have 1 MiB. */
    public static String textOf(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MOST_BYTES + 1);
        }
        if (bytes.length > MOST_BYTES) {
            int line =
                    (int) new String(bytes, StandardCharsets.ISO_8859_1).lines().count();
            throw new FileMistakeException(file.toString(), line, "The file is larger than the limit of 1 MiB.");
        }
        try (Reader reader = new YamlUnicodeReader(new ByteArrayInputStream(bytes))) {
            StringWriter text = new StringWriter();
            reader.transferTo(text);
            return text.toString();
        } catch (CharacterCodingException e) {
            throw new FileMistakeException(
                    file.toString(),
                    lineOfBadCharacter(bytes),
                    "This line is not UTF-8: convert the file, for example with 'iconv -f WINDOWS-1252 -t UTF-8 FILE > NEW'.");
        }
    }

    private static int lineOfBadCharacter(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return 1
                + (int) text.substring(0, Math.max(0, text.indexOf(REPLACEMENT)))
                        .chars()
                        .filter(character -> character == '\n')
                        .count();
    }

    /** The one map that a text consists of. */
    public static YamlMap parse(String file, String text) {
        Node root;
        try {
            // With a smaller buffer, the library reads a long line in quadratic time.
            LoadSettings settings = LoadSettings.builder()
                    .setLabel(file)
                    .setUseMarks(true)
                    // The only schema with the merge key, <<.
                    .setSchema(new CoreSchema())
                    .setBufferSize(text.length() + 2)
                    .build();
            requireShallow(file, new Parse(settings).parseString(text));
            root = new Compose(settings)
                    .composeString(text)
                    .orElseThrow(() -> new FileMistakeException(file, 1, "The file is empty."));
        } catch (MarkedYamlEngineException e) {
            int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            throw new FileMistakeException(file, line, "Invalid YAML: " + e.getProblem() + "." + hint(text, line));
        } catch (ReaderException e) {
            int line = 1
                    + (int) text.codePoints()
                            .limit(e.getPosition())
                            .filter(character -> character == '\n')
                            .count();
            String character = "U+%04X".formatted(e.getCodePoint());
            throw new FileMistakeException(file, line, "The character " + character + " is not allowed in YAML.");
        } catch (YamlEngineException e) {
            throw new FileMistakeException(file, 1, "Invalid YAML: " + e.getMessage() + ".");
        }
        if (!(root instanceof MappingNode map)) {
            throw new FileMistakeException(file, 1, "Expected a map of keys and values, such as 'name: …'.");
        }
        return new YamlMap(file, map, UnaryOperator.identity());
    }

    /** The library builds its tree by recursion, and an alias inside its own anchor makes that tree endless. */
    private static void requireShallow(String file, Iterable<Event> events) {
        List<Optional<Anchor>> open = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof CollectionStartEvent start) {
                open.add(start.getAnchor());
            } else if (event instanceof CollectionEndEvent) {
                open.remove(open.size() - 1);
            }
            if (open.size() > MOST_LEVELS || (event instanceof AliasEvent alias && open.contains(alias.getAnchor()))) {
                int line = event.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
                throw new FileMistakeException(
                        file, line, "Lists and maps are nested deeper than the limit of " + MOST_LEVELS + " levels.");
            }
        }
    }

    /** YAML takes an unquoted {@code {key}} for a map, which breaks the line in many ways. */
    private static String hint(String text, int line) {
        String unquoted = text.lines().skip(line - 1L).findFirst().orElse("").replaceAll("'[^']*'|\"[^\"]*\"", "");
        return PLACEHOLDER.matcher(unquoted).find() ? " " + QUOTE : "";
    }

    /** File and line of a key, or of the start of the map when the key is absent: {@code mine.yaml:12}. */
    public String location(String key) {
        return file + ":" + line(keyNode(key));
    }

    private Node keyNode(String key) {
        return node.getValue().stream()
                .map(NodeTuple::getKeyNode)
                .filter(name -> scalar(name).equals(key))
                .findFirst()
                .orElse(node);
    }

    public Set<String> keys() {
        return entries.keySet();
    }

    public boolean has(String key) {
        return entries.containsKey(key);
    }

    /**
     * This map with the entries of another map of the same file. Maps are merged, a plain {@code null} removes its key,
     * and any other value is replaced.
     */
    public YamlMap mergedWith(YamlMap changes) {
        Map<String, NodeTuple> merged = new LinkedHashMap<>();
        node.getValue().forEach(tuple -> merged.put(scalar(tuple.getKeyNode()), tuple));
        for (NodeTuple tuple : changes.node.getValue()) {
            String key = scalar(tuple.getKeyNode());
            Node value = tuple.getValueNode();
            if (value instanceof MappingNode && entries.get(key) instanceof MappingNode) {
                value = map(key).mergedWith(changes.map(key)).node;
            }
            if (value instanceof ScalarNode word
                    && word.isPlain()
                    && word.getValue().equals("null")) {
                merged.remove(key);
            } else {
                merged.put(key, new NodeTuple(tuple.getKeyNode(), value));
            }
        }
        MappingNode at = changes.node;
        return new YamlMap(
                file,
                new MappingNode(
                        at.getTag(),
                        true,
                        new ArrayList<>(merged.values()),
                        at.getFlowStyle(),
                        at.getStartMark(),
                        at.getEndMark()),
                expansion);
    }

    /** Not API: the same map, whose texts pass through a function. Its {@link IllegalArgumentException} is a mistake. */
    public YamlMap expanding(UnaryOperator<String> function) {
        return new YamlMap(file, node, function);
    }

    /** Rejects every key that is not one of these. */
    public YamlMap allowing(List<String> known) {
        for (NodeTuple tuple : node.getValue()) {
            String key = scalar(tuple.getKeyNode());
            if (!known.contains(key)) {
                throw mistake(tuple.getKeyNode(), "Unknown key '" + key + "'." + Suggestion.of(key, known));
            }
        }
        return this;
    }

    public String text(String key) {
        return scalar(need(key));
    }

    public @Nullable String textOrNull(String key) {
        return has(key) ? text(key) : null;
    }

    public int number(String key, int least) {
        String text = text(key);
        try {
            int number = Integer.parseInt(text);
            if (number >= least) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw mistake(need(key), "'" + key + "' is '" + text + "', expected a whole number.");
        }
        throw mistake(need(key), "'" + key + "' is " + text + ", expected at least " + least + ".");
    }

    public int number(String key, int least, int otherwise) {
        return has(key) ? number(key, least) : otherwise;
    }

    /** {@code true} or {@code false}; the latter where there is no such key. */
    public boolean truth(String key) {
        if (!has(key)) {
            return false;
        }
        String text = text(key);
        if (!text.equals("true") && !text.equals("false")) {
            throw mistake(need(key), "'" + key + "' is '" + text + "', expected true or false.");
        }
        return text.equals("true");
    }

    public Duration duration(String key) {
        String text = text(key);
        Duration duration = parseDuration(text);
        if (duration == null) {
            throw mistake(need(key), "'" + key + "' is '" + text + "', expected a time such as 500ms, 30s or 5m.");
        }
        return duration;
    }

    public Duration duration(String key, Duration otherwise) {
        return has(key) ? duration(key) : otherwise;
    }

    public YamlMap map(String key) {
        return asMap(need(key), key);
    }

    public List<YamlMap> maps(String key) {
        List<YamlMap> maps = new ArrayList<>();
        for (Node element : sequence(key)) {
            if (!(element instanceof MappingNode map)) {
                throw mistake(element, "Every entry of '" + key + "' must be a map.");
            }
            maps.add(new YamlMap(file, map, expansion));
        }
        return maps;
    }

    /** The keys of each entry of a list: only "" for an entry that is no map. Empty if there is no such list. */
    public List<Set<String>> keysOfEntries(String key) {
        return entries.get(key) instanceof SequenceNode list
                ? list.getValue().stream()
                        .map(entry -> entry instanceof MappingNode map
                                ? new YamlMap(file, map, expansion).keys()
                                : Set.of(""))
                        .toList()
                : List.of();
    }

    /** A list of words; a single word is a list of one. */
    public List<String> texts(String key) {
        if (need(key) instanceof ScalarNode) {
            return List.of(text(key));
        }
        return sequence(key).stream().map(this::scalar).toList();
    }

    /** An error at a key, or at the start of the map when the key is absent. */
    public FileMistakeException mistake(String key, String sentence) {
        return mistake(keyNode(key), sentence);
    }

    /** An error at an entry of a list, counted from 0; a single word is a list of one. */
    public FileMistakeException mistake(String key, int entry, String sentence) {
        Node value = need(key);
        return mistake(value instanceof SequenceNode list ? list.getValue().get(entry) : value, sentence);
    }

    /** {@code 500ms}, {@code 1.5s}, {@code 5m}, {@code 2h}; null where the text is none of these. */
    public static @Nullable Duration parseDuration(String text) {
        try {
            return Durations.parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private Node need(String key) {
        Node value = entries.get(key);
        if (value == null) {
            throw mistake(node, "'" + key + "' is missing.");
        }
        return value;
    }

    private List<Node> sequence(String key) {
        Node value = need(key);
        if (value instanceof SequenceNode sequence) {
            return sequence.getValue();
        }
        throw mistake(value, "'" + key + "' must be a list.");
    }

    private YamlMap asMap(Node value, String what) {
        if (value instanceof MappingNode map) {
            return new YamlMap(file, map, expansion);
        }
        throw mistake(value, "'" + what + "' must be a map.");
    }

    private String scalar(Node value) {
        if (value instanceof ScalarNode scalar) {
            try {
                return expansion.apply(scalar.getValue());
            } catch (IllegalArgumentException e) {
                throw mistake(value, String.valueOf(e.getMessage()));
            }
        }
        boolean isInline = value instanceof CollectionNode<?> collection && collection.getFlowStyle() == FlowStyle.FLOW;
        throw mistake(value, "Expected a single word or number." + (isInline ? " " + QUOTE : ""));
    }

    private FileMistakeException mistake(Node at, String sentence) {
        return new FileMistakeException(file, line(at), sentence);
    }

    private static int line(Node at) {
        return at.getStartMark().map(mark -> mark.getLine() + 1).orElse(1);
    }
}
