package dev.minos.checker;

import dev.minos.checker.internal.CounterEngines;
import dev.minos.checker.internal.invariant.FinalSet;
import dev.minos.checker.internal.jepsen.FinalCounter;
import dev.minos.checker.internal.jepsen.FullSet;
import dev.minos.checker.internal.jepsen.IdModel;
import dev.minos.checker.internal.jepsen.KafkaLogs;
import dev.minos.checker.internal.jepsen.LogModel;
import dev.minos.checker.internal.jepsen.TotalQueue;
import dev.minos.checker.internal.jepsen.UniqueIds;
import dev.minos.checker.internal.model.AppendModel;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.model.CounterModel;
import dev.minos.checker.internal.model.InvariantModel;
import dev.minos.checker.internal.model.MultiRegisterModel;
import dev.minos.checker.internal.model.MutableSetModel;
import dev.minos.checker.internal.model.MutexModel;
import dev.minos.checker.internal.model.QueueModel;
import dev.minos.checker.internal.model.RegisterModel;
import dev.minos.checker.internal.model.ReturningCounter;
import dev.minos.checker.internal.model.SetModel;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The models that come with Minos. */
public final class Models {
    /** The default model, a key-value store with read, write, delete and cas. */
    public static final Model<?> KV = new RegisterModel("kv");

    private static final List<Model<?>> ALL = List.of(
            KV,
            new RegisterModel("register"),
            new RegisterModel("cas-register"),
            new AppendModel(),
            new MutexModel(),
            new CounterModel(),
            new ReturningCounter(true),
            new ReturningCounter(false),
            new SetModel(),
            new MutableSetModel(),
            new QueueModel(),
            new MultiRegisterModel());

    private static final List<Model<?>> INVARIANTS = List.of(
            new CounterEngines().bounds(),
            new InvariantModel<>("set-final", new SetModel(), new FinalSet()),
            new InvariantModel<>("total-queue", new QueueModel(), new TotalQueue()),
            new InvariantModel<>("set-full", new SetModel(), new FullSet()),
            new InvariantModel<>("counter-final", new CounterModel(), new FinalCounter()),
            new InvariantModel<>("unique-ids", new IdModel(), new UniqueIds()),
            new InvariantModel<>("kafka", new LogModel(), new KafkaLogs()));

    private Models() {}

    /** Returns the initial value that {@link #beginningWith} gave the model, or null if it has none. */
    public static @Nullable Object beginning(Model<?> model) {
        return ConfiguredModel.of(model).values().common();
    }

    /**
     * Returns true for models of one register per key, which the fast engines decide; other models use the generic
     * search.
     */
    public static boolean register(Model<?> model) {
        return ConfiguredModel.of(model).base() instanceof RegisterModel;
    }

    /**
     * Returns true for the models of {@link Invariants}, which check less than linearizability: for them
     * {@link Verdict.Linearizable} means that the invariant holds, and comes without a witness.
     */
    public static boolean invariant(Model<?> model) {
        return ConfiguredModel.of(model).base() instanceof InvariantModel;
    }

    /**
     * Returns a copy of the model with an initial value for every key: a register's value, a counter's number, the
     * elements of a set or a queue, a text to append to, whether a mutex is held. For {@code multi-register} it is the
     * value of every register. A null value stands for the model's own initial state.
     *
     * @throws IllegalArgumentException if the value is no state of the model, or a history cannot hold it
     */
    public static Model<?> beginningWith(@Nullable Object value, Model<?> model) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        return configured.with(configured.values().withCommon(value), configured.nilRead());
    }

    /**
     * Returns a copy of the model with initial values for some keys, or for some registers of a {@code multi-register};
     * the others begin as before. A key may be given by its text: "3" also names the key 3, and "a" the keyword :a.
     *
     * @throws IllegalArgumentException if a value is no state of the model, or a history cannot hold it
     */
    public static Model<?> beginningByKey(Map<?, ?> values, Model<?> model) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        return configured.with(configured.values().withKeys(values), configured.nilRead());
    }

    /** Returns a copy of the model with another meaning of a read that returned nil. */
    public static Model<?> withNilRead(NilRead nilRead, Model<?> model) {
        ConfiguredModel<?> configured = ConfiguredModel.of(model);
        return configured.with(configured.values(), nilRead);
    }

    /**
     * Returns a copy of the model with one object for each key, even if it is a single object by itself
     * ({@code multi-register}).
     */
    public static Model<?> independent(Model<?> model) {
        return ConfiguredModel.of(model).independent();
    }

    /**
     * Returns the models of linearizability, the default first. {@link #named} also knows the invariants. The list is
     * unmodifiable.
     */
    public static List<Model<?>> all() {
        return ALL;
    }

    /**
     * Returns the model of that name.
     *
     * @throws IllegalArgumentException if there is none, naming those that exist
     */
    public static Model<?> named(String name) {
        List<Model<?>> known = Stream.concat(ALL.stream(), INVARIANTS.stream()).toList();
        return known.stream()
                .filter(model -> model.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no model \"" + name + "\"; the models are "
                        + String.join(", ", known.stream().map(Model::name).toList())));
    }
}
