package dev.minos.history.internal.format;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.minos.history.Format;
import dev.minos.history.internal.column.EdnText;
import dev.minos.history.internal.edn.EdnReader;
import dev.minos.history.internal.rows.CsvTable;
import dev.minos.history.internal.text.Lookalikes;
import java.io.IOException;
import java.io.StringReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells the format of a file from its start, and names the files that are often mistaken for a history. */
public final class FormatDetection {
    private static final String COMMENTS = "(?:\\s++|//[^\\n]*+)*+";
    private static final Pattern JSON_OBJECT = Pattern.compile("\\s*+\\{\\s*+(\"|}|\\z)");
    /** Also what is meant to be JSON, so that the mistake is explained as one of JSON. */
    private static final Pattern JSON_DOCUMENT = Pattern.compile(
            COMMENTS + "(\\[" + COMMENTS + ")?\\{[\\s\\u00A0]*+(//|[\"'\\u201C]|\\w++:)|\\s*+\\[\\s*+(\\[|\\u00A0)");

    private static final Pattern EDN = Pattern.compile(
            "(?:[\\s,]++|;[^\\n]*+)*+(?:[\\[(](?:[\\s,]++|;[^\\n]*+)*+)?(?:[{(\\])]|#[\\w.:/-]++\\s*+\\{|#_|\\z)");
    private static final Pattern PORCUPINE_F = Pattern.compile(":f :(get|put|append)\\b");
    private static final Pattern EDN_EVENT = Pattern.compile(":type[\\s,]++:(?i:invoke|ok|fail|info)\\b");
    private static final int LONGEST_FIRST_MAP = 1 << 16;

    private final String sample;
    /** The fields of the first JSON object, as far as they could be read. */
    private final Map<String, @Nullable Object> first = new HashMap<>();

    private boolean firstSpansLines;
    private boolean firstIsMalformed;
    private boolean wrapped;

    public FormatDetection(String sample) {
        this.sample = sample;
        if (JSON_OBJECT.matcher(sample).lookingAt()
                || JSON_DOCUMENT.matcher(sample).lookingAt()) {
            readFirstObject();
        }
    }

    /** The first line that is not blank; empty if there is none. */
    String firstLine() {
        return sample.strip().lines().findFirst().orElse("");
    }

    /** Null if the file is in none of the formats. */
    public @Nullable Format format() {
        if (sample.isBlank()) {
            return Format.JSONL;
        }
        if (isPorcupineOperation() || isBinary()) {
            return null;
        }
        if (JSON_OBJECT.matcher(sample).lookingAt()) {
            boolean abbreviated = AbbreviatedEvents.startsWith(
                    first.get("type"), first.get("process"), first.get("f"), first.get("value"));
            return abbreviated || firstSpansLines || wrapped || JsonHistoryReader.isRow(first)
                    ? Format.JSON
                    : Format.JSONL;
        }
        if (JSON_DOCUMENT.matcher(sample).lookingAt()) {
            return Format.JSON;
        }
        if (PlumeReader.recognizes(sample)) {
            return Format.PLUME;
        }
        Matcher edn = EDN.matcher(sample);
        // With semicolons and an empty first column, every line of a table looks like a comment of EDN.
        if (edn.lookingAt() && !(edn.end() == sample.length() && CsvTable.hasOperations(sample))) {
            return isPorcupineLog() ? Format.PORCUPINE_KV : Format.JEPSEN_EDN;
        }
        if (sample.startsWith("```") || sample.startsWith("JEPSEN")) {
            return CsvTable.layout(sample) == null ? null : Format.CSV;
        }
        if (JepsenLineReader.isText(sample)) {
            return Format.JEPSEN_TXT;
        }
        // A log may start with anything, so all of the sample is searched, unless its first line is the header of a
        // table.
        if (!CsvTable.startsWithHeader(sample) && JepsenLineReader.isLog(sample)) {
            return Format.JEPSEN_LOG;
        }
        return CsvTable.layout(sample) == null ? null : Format.CSV;
    }

    /** Whether the file is a history, and not just some JSON, EDN or table. */
    public boolean hasOperations() {
        Format format = format();
        if (format == null) {
            return false;
        }
        return switch (format) {
            case JSONL, JSON ->
                (first.containsKey("process") && first.containsKey("type"))
                        || JsonHistoryReader.isWholeRow(first)
                        || isDamagedOperation();
            case JEPSEN_EDN, PORCUPINE_KV ->
                EDN_EVENT.matcher(sample).find() && (!sample.contains(":valid?") || startsWithEdnEvent());
            case JEPSEN_TXT, JEPSEN_LOG, PLUME -> true;
            case CSV -> CsvTable.hasOperations(sample);
        };
    }

    /** A history whose first object is malformed must be reported, not passed over. */
    private boolean isDamagedOperation() {
        String start = sample.substring(0, Math.min(sample.length(), LONGEST_FIRST_MAP));
        return firstIsMalformed && start.contains("\"process\"") && start.contains("\"f\"");
    }

    /** The results of an analysis quote events, too, but only inside other maps. */
    private boolean startsWithEdnEvent() {
        try {
            EdnReader edn = new EdnReader(sample);
            if ("[(".indexOf(edn.skipToForm()) >= 0) {
                edn.enter();
            }
            return edn.next() instanceof Map<?, ?> map && map.containsKey(new EdnText(":process"));
        } catch (IOException | IllegalArgumentException longerThanTheSample) {
            return false;
        }
    }

    /** Why the file cannot be read, when {@link #format} is null. */
    public String problem() {
        if (isPorcupineOperation()) {
            return first.get("Input") instanceof Map<?, ?> input
                            && input.containsKey("Type")
                            && !input.containsKey("Key")
                    ? "this is operations.json of etcd's robustness tests: one client's transactions, revisions and"
                            + " leases, for which Minos has no model; check the whole report with etcd's own validator"
                    : "these are Porcupine operations, whose Input and Output only their Go model understands;"
                            + " say what their fields mean with --field";
        }
        if (sample.startsWith("JEPSEN")) {
            return "this is Jepsen's binary test.jepsen; check the history.edn that Jepsen writes beside it";
        }
        if (sample.startsWith("PK\u0003\u0004")) {
            return "this is a zip archive or a spreadsheet workbook; unpack it, or save the sheet as CSV";
        }
        if (sample.startsWith("```")) {
            return "the file starts with a Markdown code fence (```); remove both fences";
        }
        String unknown = "unrecognized history format; expected one of " + labels();
        if (sample.indexOf('\0') >= 0) {
            return unknown + "; it is binary, or UTF-16 without a byte order mark, which 'iconv -f UTF-16"
                    + (sample.charAt(0) == 0 ? "BE" : "LE") + " -t UTF-8 FILE > NEW' converts";
        }
        return Lookalikes.orElse(sample.lines().findFirst().orElse(""), unknown);
    }

    /** The format in which {@code --field} reads the file. */
    public Format closestFormat() {
        return Objects.requireNonNullElse(format(), isPorcupineOperation() ? Format.JSON : Format.CSV);
    }

    /** No format has a zero this early. A later one may be what a power loss left. */
    private boolean isBinary() {
        return sample.length() > 2 && sample.charAt(1) == 0 && sample.charAt(2) != 0;
    }

    private boolean isPorcupineOperation() {
        return first.keySet().containsAll(Set.of("Input", "Call"));
    }

    private boolean isPorcupineLog() {
        int end = sample.indexOf('}');
        String map = sample.substring(0, Math.min(LONGEST_FIRST_MAP, Math.max(0, end)));
        var f = PORCUPINE_F.matcher(map);
        return map.stripLeading().startsWith("{") && f.find() && map.indexOf(":key ", f.end()) >= 0;
    }

    private void readFirstObject() {
        try (JsonParser parser = Json.lenientParser(new StringReader(sample))) {
            if (parser.nextToken() == JsonToken.START_ARRAY) {
                parser.nextToken();
            }
            int line = parser.currentTokenLocation().getLineNr();
            Json values = new Json(parser);
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                firstSpansLines |= parser.currentTokenLocation().getLineNr() > line;
                if (parser.nextToken() == JsonToken.START_ARRAY
                        && JsonHistoryReader.WRAPPERS.contains(name)
                        && !first.containsKey("f")) {
                    wrapped = true;
                    first.clear();
                    parser.nextToken();
                } else {
                    first.put(name, values.value());
                }
            }
            firstSpansLines |= parser.currentTokenLocation().getLineNr() > line;
        } catch (IOException | IllegalArgumentException malformed) {
            // The reader of the format reports it, with its line. A late error may just be the end of the sample.
            firstIsMalformed = malformed instanceof JsonProcessingException json
                    && json.getLocation() != null
                    && json.getLocation().getCharOffset() < LONGEST_FIRST_MAP;
            firstSpansLines |= first.isEmpty()
                    && sample.lines().findFirst().orElse("").strip().equals("{");
        }
    }

    /** The names of all formats, for messages. */
    public static String labels() {
        return Arrays.stream(Format.values()).map(Format::label).collect(Collectors.joining(", "));
    }
}
