package dev.minos.cli.kv;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.RequestRefusedException;
import dev.minos.kv.client.TxnResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code minos kv txn}. */
@Command(
        name = "txn",
        description = "Run an atomic transaction: the compares, then the success or the failure list.",
        footer = {
            "",
            "FILE holds the body of POST /txn, for example:",
            "  {\"compare\": [{\"key\": \"a\", \"value\": \"1\"}, {\"key\": \"b\", \"absent\": true}],",
            "   \"success\": [{\"op\": \"delete\", \"key\": \"a\"},",
            "               {\"op\": \"put\", \"key\": \"b\", \"value\": \"1\"}],",
            "   \"failure\": [{\"op\": \"get\", \"key\": \"a\"}]}",
            "Exit code 1: a compare did not hold, and the failure list ran."
        })
public final class TxnCommand extends KvSubcommand {
    /** More than any node accepts. */
    private static final int MAX_BYTES = 4 << 20;

    private static final Pattern WITH_LINE = Pattern.compile("line (\\d+): (.*)", Pattern.DOTALL);

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The transaction as JSON. Default: standard input.")
    private String file = "-";

    @Override
    int with(KvClient client) {
        TxnResult result = run(client);
        if (json()) {
            print(object(result));
        } else {
            out().println((result.succeeded() ? "succeeded" : "failed") + ", version " + result.version());
            result.results().forEach(one -> out().println(line(one)));
        }
        if (result.resultsDropped()) {
            note("The transaction ran, but the cluster had dropped its results before it could send them.");
        }
        return result.succeeded() ? ExitCode.AS_EXPECTED : NO;
    }

    private TxnResult run(KvClient client) {
        String name = file.equals("-") ? "standard input" : file;
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            byte[] body = in.readNBytes(MAX_BYTES + 1);
            if (body.length > MAX_BYTES) {
                throw new UnreadableInputException(name + ": the transaction is too large; the limit is a few MiB.");
            }
            return client.txnFromJson(Bytes.of(body));
        } catch (IOException e) {
            throw new UnreadableInputException("The file " + name + " cannot be read.");
        } catch (RequestRefusedException e) {
            if (!e.error().equals("bad_request") && !e.error().equals("too_large")) {
                throw e;
            }
            Matcher located = WITH_LINE.matcher(String.valueOf(e.getMessage()));
            throw new UnreadableInputException(name
                    + (located.matches() ? ":" + located.group(1) + ": " + located.group(2) : ": " + e.getMessage()));
        }
    }

    private static String line(TxnResult.OpResult result) {
        Entry entry = result.entry();
        String outcome = switch (result.kind()) {
            case GET -> entry == null ? "absent" : "version " + entry.version() + "\t" + shown(entry.value());
            case DELETE -> result.existed() ? "removed" : "was absent";
            case PUT, APPEND -> result.existed() ? "changed" : "created";
        };
        return word(result) + "\t" + shown(result.key()) + "\t" + outcome;
    }

    private static ObjectNode object(TxnResult result) {
        ObjectNode object = object().put("succeeded", result.succeeded()).put("version", result.version());
        ArrayNode results = object.putArray("results");
        for (TxnResult.OpResult one : result.results()) {
            ObjectNode item = results.addObject().put("op", word(one));
            put(item, "key", one.key());
            item.put("existed", one.existed());
            if (one.entry() != null) {
                item.setAll(object(one.entry()));
            }
        }
        return result.resultsDropped() ? object.put("resultsDropped", true) : object;
    }

    private static String word(TxnResult.OpResult result) {
        return result.kind().name().toLowerCase(Locale.ROOT);
    }
}
