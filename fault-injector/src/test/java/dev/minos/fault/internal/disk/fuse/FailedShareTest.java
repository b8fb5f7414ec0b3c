package dev.minos.fault.internal.disk.fuse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.DiskTrouble.Operation;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The seed decides which calls fail when only a share of them does. */
class FailedShareTest {
    @Test
    void readsThatTheKernelRepeatsDoNotChangeWhichWritesAndFsyncsFail() {
        for (Operation call : List.of(Operation.WRITE, Operation.FSYNC)) {
            assertEquals(failed(call, disk -> {}), failed(call, disk -> disk.fails(Operation.READ, "a")));
        }
    }

    @Test
    void probesDoNotChangeWhichCallsFail() {
        for (Operation call : Operation.values()) {
            assertEquals(failed(call, disk -> {}), failed(call, disk -> disk.fails(call, null)));
        }
    }

    private static BitSet failed(Operation call, Consumer<Troubles> between) {
        Troubles disk = new Troubles(1);
        disk.add(DiskTrouble.parse("disk-error", List.of("30%")));
        BitSet failed = new BitSet();
        for (int i = 0; i < 100; i++) {
            between.accept(disk);
            failed.set(i, disk.fails(call, "a"));
        }
        assertTrue(failed.cardinality() > 10 && failed.cardinality() < 50, failed::toString);
        return failed;
    }
}
