package dev.minos.cli.kv;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.cli.support.ExitCode;
import dev.minos.cli.support.UsageException;
import dev.minos.kv.client.Bytes;
import dev.minos.kv.client.Entry;
import dev.minos.kv.client.KvClient;
import dev.minos.kv.client.KvException;
import dev.minos.kv.client.RequestRefusedException;
import dev.minos.kv.client.UnknownOutcomeException;
import dev.minos.kv.client.WriteResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the commands have in common: the connection, the two ways to print, and what a failure becomes. */
@CommandLine.Command(mixinStandardHelpOptions = true, sortOptions = false)
public abstract class KvSubcommand implements Callable<Integer> {
    /** The key is absent, a condition did not hold: an answer, and not the one that was hoped for. */
    static final int NO = 1;

    /** Held here, because java.util.logging forgets the level of a logger that is not referenced. */
    private static final java.util.logging.Logger CLIENT_LOG =
            java.util.logging.Logger.getLogger("dev.minos.kv.client");

    private static final char NO_TEXT = '\uFFFD';

    @Mixin
    private Connection connection = new Connection();

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    private PrintWriter out = new PrintWriter(Writer.nullWriter());
    private PrintWriter err = out;
    private List<String> words = List.of();

    /** Does it; the exit code. */
    abstract int with(KvClient client) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        connection.inheriting(spec);
        out = line.getOut();
        err = line.getErr();
        words = line.getParseResult().originalArgs();
        // Java has put this character in place of each byte that is no UTF-8: another key would be written than was
        // meant.
        if (words().stream().anyMatch(word -> word.indexOf(NO_TEXT) >= 0)) {
            throw new UsageException(
                    "An argument is not valid UTF-8; pass binary values with --file or on standard input.");
        }
        // A command reports failures in its own words.
        CLIENT_LOG.setLevel(java.util.logging.Level.OFF);
        try (KvClient client = connection.open()) {
            int code = with(client);
            // What was asked for has happened: to say that it has not would make people ask again.
            return outputFailed()
                    ? fail(new IOException("The output could not be written completely."), ExitCode.UNKNOWN)
                    : code;
        } catch (RequestRefusedException e) {
            if (e.error().equals("lease_not_found")) {
                return fail(e, NO);
            }
            if (e.status() == 401 || e.status() == 403 || e.status() == 507) {
                return fail(e, ExitCode.TESTBED);
            }
            throw new UsageException(Connection.sentence(e));
        } catch (UnknownOutcomeException e) {
            return fail(e, ExitCode.UNKNOWN);
        } catch (KvException e) {
            note(Connection.sentence(e) + connection.advice());
            return ExitCode.TESTBED;
        } catch (IllegalArgumentException e) {
            throw new UsageException(Connection.sentence(e));
        }
    }

    /** What names keys and values on the command line. */
    List<String> words() {
        return words;
    }

    boolean json() {
        return json;
    }

    PrintWriter out() {
        return out;
    }

    /** Streams for people keep their errors to themselves: a full disk, or a pipe that nobody reads any more. */
    boolean outputFailed() {
        return out().checkError() || System.out.checkError();
    }

    int fail(Exception e, int code) {
        note(Connection.sentence(e));
        return code;
    }

    int no(String sentence) {
        note(sentence);
        return NO;
    }

    void note(String sentence) {
        err.println("minos: " + sentence);
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode(); // an ObjectMapper would cost every command 0.3 s
    }

    void print(ObjectNode object) {
        out().println(object);
        out().flush();
    }

    /** Text as it is, anything else in Base64, which says so. */
    static String shown(Bytes bytes) {
        return bytes.isText() ? bytes.text() : "base64:" + Base64.getEncoder().encodeToString(bytes.toArray());
    }

    /** Text under its name, anything else in Base64. */
    static void put(ObjectNode object, String name, @Nullable Bytes bytes) {
        if (bytes == null) {
            object.putNull(name);
        } else if (bytes.isText()) {
            object.put(name, bytes.text());
        } else {
            object.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toArray()));
        }
    }

    static ObjectNode object(Entry entry) {
        ObjectNode object = object();
        put(object, "key", entry.key());
        put(object, "value", entry.value());
        object.put("version", entry.version());
        if (entry.expires() != null) {
            object.put("expires", entry.expires().toString());
        }
        if (entry.lease() != 0) {
            object.put("lease", entry.lease());
        }
        if (entry.flags() != 0) {
            object.put("flags", Long.toUnsignedString(entry.flags()));
        }
        return object;
    }

    /** Says what became of a write; the exit code. */
    int told(WriteResult result) {
        if (result instanceof WriteResult.Done done) {
            if (json) {
                print(object().put("done", true).put("version", done.version()).put("existed", done.existed()));
            } else {
                out().println("version " + done.version());
            }
            return ExitCode.AS_EXPECTED;
        }
        WriteResult.Refused refused = (WriteResult.Refused) result;
        Entry actual = refused.actual();
        if (json) {
            ObjectNode object = object().put("done", false);
            if (actual != null) {
                object.set("actual", object(actual));
            } else if (!refused.repeated()) {
                object.putNull("actual");
            }
            print(object);
            return NO;
        }
        if (refused.repeated()) {
            return no("Not applied: the condition did not hold.");
        }
        return no(
                actual == null
                        ? "Not applied: the key is absent."
                        : "Not applied: the key holds '" + shown(actual.value()) + "', version " + actual.version()
                                + ".");
    }
}
