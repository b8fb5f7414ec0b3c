package dev.minos.kv.client;

/**
 * A backup that was received completely and verified.
 *
 * @param node the node that sent it
 * @param sha256 the checksum at its end, in hexadecimal
 * @param possiblyStale whether it was taken at {@link Level#STALE}, and may lack acknowledged writes
 */
public record Backup(String node, long bytes, String sha256, boolean possiblyStale) {
    /** An ordinary backup. */
    public Backup(String node, long bytes, String sha256) {
        this(node, bytes, sha256, false);
    }
}
