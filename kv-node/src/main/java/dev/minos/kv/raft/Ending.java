package dev.minos.kv.raft;

/** Notified, once or more, when this member cannot continue and its process should exit. Any thread. */
public interface Ending {
    /** A fatal error, described in one sentence. */
    void broken(String why);

    /** This node's data does not belong where it runs, so a restart would not help. The reason names the way out. */
    default void wrong(String why) {
        broken(why);
    }

    /** No error: this member was removed from the cluster. */
    default void removed() {
        broken("this member was removed from its cluster");
    }
}
