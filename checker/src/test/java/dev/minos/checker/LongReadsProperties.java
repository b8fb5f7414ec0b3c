package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.internal.column.LazySet;
import dev.minos.history.internal.column.Members;
import dev.minos.history.internal.column.ValueTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

/** Long collections are stored as numbers. They behave like the short ones that are compared with brute force. */
class LongReadsProperties {
    @Property(tries = 100)
    void storedCollectionsAgreeWithJavas(@ForAll long seed) {
        Random random = new Random(seed);
        ValueTable table = new ValueTable();
        Map<Object, Integer> ids = new HashMap<>();
        List<@Nullable Object> list = new ArrayList<>();
        Set<@Nullable Object> earlier = new HashSet<>();
        Members before = Members.NONE;
        for (int step = 0; step < 40; step++) {
            for (int more = random.nextInt(8); more > 0; more--) {
                long n = random.nextInt(200);
                list.add(n == 0 ? null : n < 20 ? List.of(n) : n < 60 ? "e" + n : (Object) n);
            }
            if (random.nextInt(4) == 0 && !list.isEmpty()) {
                Collections.shuffle(list, random);
                list.remove(0);
            }
            Set<@Nullable Object> set = new HashSet<>(list);
            assertEquals(table.intern(set), table.intern(new LazySet(list)));
            Object value = random.nextBoolean() ? set : new ArrayList<>(list);
            int id = table.intern(value);
            assertEquals(ids.computeIfAbsent(value, unused -> id), id);
            assertEquals(value, table.frozen().get(id));
            assertEquals(table.get(id), value);
            assertEquals(id, table.find(value));
            Members now = new Members(table.get(id));
            assertEquals(set.size(), now.size());
            assertEquals(
                    value instanceof Set ? 0 : list.size() - set.size(),
                    now.duplicates().size());
            Set<@Nullable Object> gone = new HashSet<>(earlier);
            gone.removeAll(set);
            assertEquals(gone, new HashSet<>(before.minus(now)));
            before = now;
            earlier = set;
        }
    }

    @Property(tries = 400)
    void elementsThatEveryReadHasChangeNoVerdict(@ForAll long seed) {
        for (String model : List.of("set", "set-full", "set-final")) {
            CheckOptions options = CheckOptions.defaults().ignoringDoubts().withModel(Models.named(model));
            String searched = Linearizability.check(history(seed, 1), options.withEngine(Engine.SEARCH))
                    .word();
            assertEquals(
                    searched, Linearizability.check(history(seed, 30), options).word(), model);
            assertEquals(
                    searched, Linearizability.check(history(seed, 70), options).word(), model);
        }
    }

    private static History history(long seed, int common) {
        Random random = new Random(seed);
        HistoryBuilder to = History.builder();
        List<Long> set = new ArrayList<>();
        for (long i = -common; i < 0; i++) {
            to.invoke(0, "add", null, i).ok(0);
            set.add(i);
        }
        Map<Integer, Object> open = new HashMap<>();
        for (long i = 0; i < 24; i++) {
            int process = random.nextInt(3);
            if (open.containsKey(process)) {
                to.ok(process, open.remove(process));
            } else if (random.nextBoolean()) {
                to.invoke(process, "add", null, i);
                set.add(i);
                open.put(process, i);
            } else {
                List<Long> read = new ArrayList<>(set);
                Long wrong = (long) random.nextInt(24);
                if (!read.remove(wrong) && random.nextInt(10) == 0) {
                    read.add(wrong);
                }
                Collections.shuffle(read, new Random(i));
                to.invoke(process, "read", null);
                open.put(process, random.nextBoolean() ? read : new HashSet<>(read));
            }
        }
        return to.build();
    }
}
