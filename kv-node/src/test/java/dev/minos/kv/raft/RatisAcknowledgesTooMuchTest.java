package dev.minos.kv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;

/** Why {@code RatisKeys} does not let Ratis compose appends. Should this fail with a newer Ratis, it may. */
final class RatisAcknowledgesTooMuchTest {
    /** What a follower asks before it appends, and whose answer it acknowledges. Package-private in Ratis. */
    private static final String APPENDS = "org.apache.ratis.server.impl.ServerImplUtils$NavigableIndices";

    @Test
    void aFollowerAcknowledgesEntriesThatItHasNotAppended() throws Exception {
        Constructor<?> constructor = Class.forName(APPENDS).getDeclaredConstructor();
        constructor.setAccessible(true);
        Object appends = constructor.newInstance();
        CompletableFuture<Void> disk = new CompletableFuture<>();
        List<LogEntryProto> appended = new ArrayList<>();
        Function<List<LogEntryProto>, CompletableFuture<Void>> log = entries -> {
            appended.addAll(entries);
            return disk;
        };
        // The leader sends entries 14 and 15, hears nothing in time, and sends what it has by now.
        CompletableFuture<?> first = append(appends, entries(14, 15), log);
        CompletableFuture<?> second = append(appends, entries(14, 16), log);
        disk.complete(null);
        first.get(30, TimeUnit.SECONDS);
        second.get(30, TimeUnit.SECONDS);
        assertEquals(entries(14, 15), appended);
    }

    private static List<LogEntryProto> entries(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index ->
                        LogEntryProto.newBuilder().setTerm(5).setIndex(index).build())
                .toList();
    }

    private static CompletableFuture<?> append(Object appends, List<LogEntryProto> entries, Function<?, ?> log)
            throws ReflectiveOperationException {
        Method append = appends.getClass().getDeclaredMethod("append", List.class, Function.class);
        append.setAccessible(true);
        return (CompletableFuture<?>) append.invoke(appends, entries, log);
    }
}
