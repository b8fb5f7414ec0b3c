package dev.minos.history;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Random history files, mostly in the usual shape, with rare spellings and with damage. Everything follows from the seed. */
final class HistoryTexts {
    private static final List<String> COMMON = words("nil|1|2|-7|\"a\"|\"x 1 2 y\"|\"\"|[1 2]|123456789012345678");
    private static final List<String> RARE = words(
            "true|false|007|-0|+1|1.5|1N|0x1f|1/2|9223372036854775808|:timed-out|:a/b"
                    + "|:|nile|\"käse\"|\"a\\\"b\"|\"}{:type :ok}\"|\"a\tb\"|(1,2)|[1\t2]|[[1 nil] :k]|[[[[[[[[[1]]]]]]]]]|#{1}|#{2 1 2}|#{}|#{[1] #{:a}}|#{1]|# {1}|[]"
                    + "|{:type :ok}|{}|{1}|{1 2, 1 3}|{nil [1], :a {2 #{3}}}|{1 2]|#_1 2|3-41|:a-keyword-of-some-length|:another-keyword-of-some-length|:kä|\\}");
    private static final List<String> RARE_JSON = words("true|-0|1.5|1e3|9223372036854775808|\"käse\"|\"a\\\"b\"|[]|[1]"
            + "|[ 1 , null ]|[[1],2]|[1,]|[,1]|[1 2]|{}|{1:2}|{\"a\":1,}|{\"a\":1,\"a\":2}|[[[[[[[[[1]]]]]]]]]"
            + "|[[\"poll\",{\"k\":[[0,1],[1,\"\"]]}]]|[[\"r\",1,2],[3]]|{\"type\":1}|\"2026-03-04T10:11:12Z\"");
    private static final List<String> LOGGERS = words("INFO  jepsen.util - |12:00{GMT}\tINFO\t[worker 0] jepsen.util: "
            + "|INFO [12:00] jepsen worker 1 - jepsen.print |jepsen.util\t|jepsen.core - |xjepsen.util - |a.jepsen.util - "
            + "|[n1 stderr] |1 :ok :read jepsen.util - |ä jepsen.util - |jepsen.util -|");
    private static final List<String> DAMAGE = words("{|}|[|]|(|)|\"|\\|:|,|;|#|#_|-|0|n| |\t|\n|\r\n|\r|\f|\0|\u007f"
            + "|\u00A0|\uFEFF|\u2003|ä|.| :ok |:type |:time |:valid? ");

    private final Random random;
    private final Format format;
    private final ReadOptions.Keys keys;
    private final int rarePercent;

    HistoryTexts(long seed, Format format, ReadOptions.Keys keys) {
        random = new Random(seed);
        this.format = format;
        this.keys = keys;
        rarePercent = List.of(0, 2, 20).get(random.nextInt(3));
    }

    byte[] file() {
        boolean edn = format == Format.JEPSEN_EDN || format == Format.PORCUPINE_KV;
        boolean wrapped = edn && random.nextBoolean();
        String separator = any(edn ? words("\n|\r\n| ||\n\n |; }{:f 1}\n") : words("\n|\n|\r\n|\n\n|\n\uFEFF"));
        String text = String.join(separator, events()) + (random.nextBoolean() ? separator : "");
        byte[] bytes = (wrapped ? "[" + text + "]" : text).getBytes(StandardCharsets.UTF_8);
        for (int i = random.nextInt(4) - 1; i > 0 && bytes.length > 0; i--) {
            bytes = damaged(bytes);
        }
        return bytes;
    }

    private List<String> events() {
        List<String> events = new ArrayList<>();
        int[] processes = {0, 1, 2};
        List<List<String>> open = new ArrayList<>(Collections.nCopies(3, List.of()));
        for (int i = random.nextInt(30); i > 0; i--) {
            int p = random.nextInt(3);
            List<String> call = open.get(p);
            if (isRare()) {
                events.add(event(":nemesis", "info", List.of("start", "nil", value())));
            } else if (call.isEmpty()) {
                String f = any(words(format == Format.PORCUPINE_KV ? "get|put|append" : "read|write|cas|add"));
                String value = f.equals("cas") ? "[" + value() + " " + value() + "]" : value();
                open.set(p, List.of(f, any(words("1|\"k\"|\"other\"")), f.equals("read") ? "nil" : value));
                events.add(event("" + processes[p], "invoke", open.get(p)));
            } else {
                String type = any(words("ok|ok|ok|fail|info"));
                String value = call.get(0).equals("read") ? value() : call.get(2);
                events.add(event("" + processes[p], type, List.of(call.get(0), call.get(1), value)));
                processes[p] += type.equals("info") ? 3 : 0;
                open.set(p, List.of());
            }
        }
        return events;
    }

    /** The call is a function, a key and a value. */
    private String event(String process, String type, List<String> call) {
        boolean paired = keys == ReadOptions.Keys.INDEPENDENT && format != Format.JSONL;
        String value = paired ? "[" + call.get(1) + " " + call.get(2) + "]" : call.get(2);
        if (format == Format.JEPSEN_LOG || format == Format.JEPSEN_TXT) {
            String prefix = format == Format.JEPSEN_TXT ? "" : any(isRare() ? LOGGERS : LOGGERS.subList(0, 3));
            String error = isRare() ? any(words("\t|\ttimeout\n  at line 2| :unavailable| ")) : "";
            return prefix + String.join(isRare() ? "  " : "\t", process, ":" + type, ":" + call.get(0), value) + error;
        }
        List<String> fields = new ArrayList<>(List.of(
                field("process", process),
                field("type", ":" + type),
                field("f", ":" + call.get(0)),
                field("value", value)));
        if (!paired) {
            fields.add(field("key", call.get(1)));
        }
        for (String name : words("time|index|version|mode|node|error|actual|processes|x")) {
            String usual = name.endsWith("ode") ? any(words(":n1|\"stale\"")) : "" + random.nextInt(1000);
            for (int i = random.nextInt(8) - 5; i > 0; i--) {
                fields.add(field(name, isRare() && random.nextInt(10) == 0 ? value() : usual));
            }
        }
        Collections.shuffle(fields, random);
        return "{" + String.join(isRare() && format != Format.JSONL ? "\n " : any(words(",|, ")), fields) + "}";
    }

    private String field(String name, String edn) {
        if (format != Format.JSONL) {
            return ":" + name + " " + edn;
        }
        String json = edn.startsWith(":") ? '"' + edn.substring(1) + '"' : edn;
        return '"' + name + "\":" + json.replace("nil", "null").replaceAll("(?<![\\[,]) (?![,\\]])", ",");
    }

    private String value() {
        return any(!isRare() ? COMMON : format == Format.JSONL ? RARE_JSON : RARE);
    }

    private byte[] damaged(byte[] bytes) {
        int at = random.nextInt(bytes.length);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, at);
        int kind = random.nextInt(10);
        if (kind == 0) {
            return out.toByteArray();
        }
        if (kind < 3) {
            out.write(random.nextInt(256));
        } else if (kind < 8) {
            out.writeBytes(any(DAMAGE).getBytes(StandardCharsets.UTF_8));
        }
        int from = at + random.nextInt(2);
        out.write(bytes, from, bytes.length - from);
        return out.toByteArray();
    }

    private boolean isRare() {
        return random.nextInt(100) < rarePercent;
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> words(String separated) {
        return List.of(separated.split("\\|", -1));
    }
}
