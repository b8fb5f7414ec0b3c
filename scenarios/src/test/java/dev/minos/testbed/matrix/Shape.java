package dev.minos.testbed.matrix;

/** How a {@link ShapedStore} places its keys, and what it does without its first node. */
enum Shape {
    /** Every node serves every key. */
    LEADERLESS,
    /** The first node serves all keys. */
    HUB,
    HUB_WITH_STANDBY,
    /** Each node serves some keys, and forwards the others. */
    SHARDS,
    SHARDS_WITH_REPLICAS,
    /** A node refuses the keys of the others. */
    UNROUTED_SHARDS_WITH_REPLICAS,
    /** Wrong: the replica that takes over is empty. */
    SHARDS_WITH_EMPTY_REPLICAS,
    /** Wrong: the keys that the first node had stay read-only after its return. */
    SHARDS_THAT_FREEZE;

    boolean isSharded() {
        return name().contains("SHARDS");
    }

    boolean failsOver() {
        return name().contains("_WITH_");
    }

    /** Whether every key is served without the first node. */
    boolean goesOn() {
        return failsOver() || this == LEADERLESS;
    }

    boolean isWrong() {
        return this == SHARDS_WITH_EMPTY_REPLICAS || this == SHARDS_THAT_FREEZE;
    }
}
