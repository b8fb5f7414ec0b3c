package dev.minos.cli.kv.internal;

import dev.minos.cli.internal.support.PlainArguments;
import dev.minos.cli.internal.support.PlainCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands of {@code minos kv} that start without picocli: those for one key. */
public final class PlainKv {
    private PlainKv() {}

    /** Null if picocli must read these arguments. */
    public static @Nullable PlainCommand of(String... words) {
        KvSubcommand command = read(new PlainArguments(words));
        return command == null ? null : (out, err) -> command.call(out, err, List.of(words));
    }

    static @Nullable KvSubcommand read(PlainArguments arguments) {
        if (!arguments.command("kv")) {
            return null;
        }
        Connection connection = Connection.of(arguments);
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
