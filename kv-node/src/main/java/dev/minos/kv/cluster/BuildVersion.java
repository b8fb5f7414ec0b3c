package dev.minos.kv.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** The version of this build, and the format of data and log commands that it writes. */
public final class BuildVersion {
    /**
     * Format 2 adds the cluster's identity, transactions and leases; format 3 flags, sessions and locks; format 4 log entries
     * that transactions and renewals share; format 5 entries that grants, revocations and Consul's other writes share.
     */
    public static final int FORMAT = 5;

    /** Maven's version of the node's jar; "unpackaged" when the classes are not in a jar. */
    public static final String NAME = read();

    private BuildVersion() {}

    private static String read() {
        Properties jar = new Properties();
        try (InputStream in =
                BuildVersion.class.getResourceAsStream("/META-INF/maven/dev.minos/kv-node/pom.properties")) {
            if (in != null) {
                jar.load(in);
            }
        } catch (IOException e) {
            return "unknown";
        }
        return jar.getProperty("version", "unpackaged");
    }
}
