package dev.minos.kv.cluster;

/** The effect of a request to remove a member, from the least to the greatest. */
public enum Removal {
    NOT_A_MEMBER,
    JOIN_CANCELLED,
    REMOVED
}
