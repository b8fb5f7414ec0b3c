package dev.minos.checker.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Model;
import dev.minos.checker.Models;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WorkloadTest {
    @Test
    void everyBuiltInModelHasAWorkload() {
        List<String> covered = Workload.ALL.stream().map(Workload::model).toList();
        assertEquals(
                List.of(),
                Models.all().stream()
                        .map(Model::name)
                        .filter(name -> !covered.contains(name))
                        .toList());
    }
}
