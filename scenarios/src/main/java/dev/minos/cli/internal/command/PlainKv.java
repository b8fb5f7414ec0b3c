package dev.minos.cli.internal.command;

import dev.minos.cli.internal.support.PlainArguments;
import dev.minos.cli.internal.support.PlainCommand;
import dev.minos.cli.kv.internal.CasCommand;
import dev.minos.cli.kv.internal.Connection;
import dev.minos.cli.kv.internal.DeleteCommand;
import dev.minos.cli.kv.internal.GetCommand;
import dev.minos.cli.kv.internal.KvSubcommand;
import dev.minos.cli.kv.internal.PutCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of {@code minos kv} that start without picocli: those for one key. */
public final class PlainKv {
    private PlainKv() {}

    /** Null if picocli must read these arguments. */
    public static @Nullable PlainCommand of(String... words) {
        KvSubcommand command = read(new PlainArguments(words));
        if (command == null) {
            return null;
        }
        return (out, err) -> {
            openJars();
            return command.call(out, err, List.of(words));
        };
    }

    /** The JDK's HTTP client searches every jar for a logging service. Another core can open them in the meantime. */
    private static void openJars() {
        Thread thread = new Thread(
                () -> ClassLoader.getSystemResource("META-INF/services/" + System.LoggerFinder.class.getName()),
                "minos-open-jars");
        thread.setDaemon(true);
        thread.start();
    }

    static @Nullable KvSubcommand read(PlainArguments arguments) {
        if (!arguments.command("kv")) {
            return null;
        }
        Connection connection = Connection.of(arguments);
        if (connection == null) {
            return null;
        }
        KvSubcommand command;
        if (arguments.command("get")) {
            command = new GetCommand();
        } else if (arguments.command("put")) {
            command = new PutCommand();
        } else if (arguments.command("delete")) {
            command = new DeleteCommand();
        } else if (arguments.command("cas")) {
            command = new CasCommand();
        } else {
            return null;
        }
        return command.read(connection, arguments) ? command : null;
    }
}
