package dev.minos.search.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.DiskTroubleFault;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.FaultKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FaultTemplateTest {
    @Test
    void anErrorKnowsWhichRequestItFails() {
        for (FaultTemplate error : FaultTemplate.of(FaultKind.DISK_ERROR)) {

            DiskTroubleFault parsed = (DiskTroubleFault) error.sample("n1", "n2");
            assertEquals(
                    ((DiskTrouble.Faulty) parsed.trouble()).operations(),
                    Stream.of(DiskTrouble.Operation.values())
                            .filter(error::fails)
                            .toList());
        }
    }
}
