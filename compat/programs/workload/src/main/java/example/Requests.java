package example;

import dev.minos.system.Capability;
import dev.minos.system.Request;
import java.util.List;
import java.util.Map;

/** The requests that the workload and the system agree on. */
public final class Requests {
    /** A system that understands these requests declares this. */
    public static final Capability TRANSFERS = new Capability("transfers");

    private Requests() {}

    /** Moves an amount from one account to another atomically. Fails if the first account holds less. */
    public record Transfer(String from, String to, long amount) implements Request.MultiKey {
        @Override
        public String f() {
            return "transfer";
        }

        @Override
        public List<String> keys() {
            return List.of(from, to);
        }

        @Override
        public Object argument() {
            return Map.of("from", from, "to", to, "amount", amount);
        }
    }

    /** Reads several accounts. The reply's data maps each account to its balance. */
    public record ReadAll(List<String> keys, String mode) implements Request.MultiKey {
        @Override
        public String f() {
            return "read";
        }

        @Override
        public boolean changes() {
            return false;
        }
    }
}
