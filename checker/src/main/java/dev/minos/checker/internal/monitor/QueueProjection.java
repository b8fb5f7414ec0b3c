package dev.minos.checker.internal.monitor;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a queue history to some of its elements and empty dequeues. An element keeps its enqueue and its dequeue,
 * and drains lose the other elements.
 */
final class QueueProjection {
    private final Subject subject;
    private final Map<@Nullable Object, QueueItem> byValue;
    private final List<QueueItem> elements;
    private final @Nullable QueueItem[] moved;
    private final Function<Integer, @Nullable Collection<?>> drained;
    private final Set<QueueItem> keptElements = new HashSet<>();
    private final BitSet kept = new BitSet();

    QueueProjection(
            Subject subject,
            Map<@Nullable Object, QueueItem> byValue,
            List<QueueItem> elements,
            @Nullable QueueItem[] moved,
            Function<Integer, @Nullable Collection<?>> drained) {
        this.subject = subject;
        this.byValue = byValue;
        this.elements = elements;
        this.moved = moved;
        this.drained = drained;
    }

    Monitor.Part of(int[] seeds) {
        BitSet isSeed = new BitSet();
        for (int op : seeds) {
            isSeed.set(op);
            seed(op);
        }
        List<@Nullable Object> initial = new ArrayList<>();
        for (QueueItem element : elements.subList(0, ((Collection<?>) subject.initial()).size())) {
            boolean isNeeded = element.isMissing || (element.dequeue != QueueItem.NONE && isSeed.get(element.dequeue));
            if (keptElements.contains(element) || (isNeeded && keep(element))) {
                initial.add(element.value);
            }
        }
        return new Monitor.Part(initial, kept.stream().mapToObj(this::projected).toList());
    }

    private void seed(int op) {
        Operation operation = subject.operation(op);
        QueueItem element = moved[op] != null
                ? moved[op]
                : operation.f().equals("dequeue") ? byValue.get(operation.result()) : null;
        boolean isDequeue = operation.f().equals("dequeue");
        if (isDequeue && operation.outcome() == Outcome.INFO) {
            return;
        }
        if (element != null ? keep(element) : isDequeue || drained.apply(op) != null) {
            kept.set(op);
        }
    }

    /** False for an element that cannot be told from another one. */
    private boolean keep(QueueItem element) {
        if (!element.isMissing && Objects.requireNonNull(byValue.get(element.value)).isRepeated) {
            return false;
        }
        keptElements.add(element);
        IntStream.of(element.enqueue, element.dequeue).filter(op -> op >= 0).forEach(kept::set);
        return true;
    }

    private Operation projected(int op) {
        Collection<?> result = drained.apply(op);
        if (result == null) {
            return subject.operation(op);
        }
        Collection<@Nullable Object> rest = result instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
        for (Object value : result) {
            QueueItem element = byValue.get(value);
            if (element == null || keptElements.contains(element)) {
                rest.add(value);
            }
        }
        return Subject.with(subject.operation(op), null, rest);
    }
}
