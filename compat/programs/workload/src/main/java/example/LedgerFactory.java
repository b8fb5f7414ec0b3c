package example;

import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Rig;
import dev.minos.system.SystemFactory;
import dev.minos.system.SystemUnderTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Declares the {@link Ledger} to Minos: {@code minos run --system example.LedgerFactory}. */
public final class LedgerFactory implements SystemFactory {
    @Override
    public List<ReadMode> readModes() {
        return List.of(
                new ReadMode(Ledger.SNAPSHOT, Guarantee.STRICT_SERIALIZABLE, ReadMode.Role.STRONGEST),
                new ReadMode(Ledger.SCAN, Guarantee.READ_COMMITTED, ReadMode.Role.OTHER));
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of(Requests.TRANSFERS);
    }

    @Override
    public SystemUnderTest make(int nodes, Path directory, Map<String, String> nodeOptions, long seed, Rig rig) {
        return new Ledger(nodes);
    }
}
