package dev.minos.kv.startup;

import dev.minos.kv.cluster.BuildVersion;
import dev.minos.kv.startup.DataDirectory.UnusableException;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.UUID;

/** Creates, checks and migrates the file that says whose {@link DataDirectory} this is. */
final class NodeProperties {
    static final String FORMAT = String.valueOf(BuildVersion.FORMAT);

    static final String FILE = "node.properties";
    static final String CREATED = "created";
    static final String OTHERS = "hadOthers";
    static final String GROUPS = "groups";
    static final String INCARNATION = "incarnation";
    static final String ADMITTED = "admitted";
    static final String JOINED = "joined";
    static final String JOINING = "joining";
    static final String FOUNDERS = "founders";
    static final String CLUSTER = "cluster";
    static final String CLUSTER_FORMAT = "clusterFormat";
    static final String FOUNDING = "founding";
    static final String BACKUP = "backup";
    static final String RESTORE_INDEX = "restoreIndex";

    private NodeProperties() {}

    static Properties fresh(String id, int groups) {
        Properties mark = new Properties();
        mark.setProperty("format", FORMAT);
        mark.setProperty(FOUNDING, "true");
        mark.setProperty("id", id);
        mark.setProperty(GROUPS, String.valueOf(Math.max(1, groups)));
        mark.setProperty(INCARNATION, UUID.randomUUID().toString());
        return mark;
    }

    static Properties claim(Path root, String id, int groups) throws IOException, UnusableException {
        Path file = root.resolve(FILE);
        if (!Files.exists(file)) {
            Properties created = fresh(id, groups);
            write(file, created);
            return created;
        }
        Properties properties = DurableFiles.readProperties(file);
        String format = properties.getProperty("format", "?");
        String owner = properties.getProperty("id", "?");
        if (!List.of("1", "2", "3", "4", FORMAT).contains(format)) {
            throw new UnusableException("the data directory " + root + " has format " + format
                    + ", and this release supports format " + FORMAT);
        }
        if (!owner.equals(id)) {
            throw new UnusableException("the data directory " + root + " belongs to node " + owner + ", not to " + id
                    + ": is the right volume mounted?");
        }
        String number = properties.getProperty(GROUPS, "1");
        if (!number.matches("[1-9]\\d{0,3}")) {
            throw new UnusableException(
                    "the data directory " + root + " has an invalid number of groups: '" + number + "'");
        }
        String cluster = properties.getProperty(CLUSTER);
        if (cluster != null && !cluster.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw new UnusableException("the data directory " + root + " has a malformed cluster identity in " + FILE);
        }
        if (!properties.getProperty(RESTORE_INDEX, "0").matches("\\d{1,15}")) {
            throw new UnusableException("the data directory " + root + " has a malformed restore index in " + FILE);
        }
        boolean hasTakenPart = properties.containsKey(BACKUP)
                || !properties.containsKey(INCARNATION)
                || Boolean.parseBoolean(properties.getProperty(ADMITTED));
        if (!hasTakenPart) {
            properties.setProperty(GROUPS, String.valueOf(Math.max(1, groups)));
            write(file, properties);
        } else if (groups != 0 && groups != Integer.parseInt(number)) {
            throw new UnusableException("the data directory " + root + " has --groups " + number + ", not " + groups
                    + ": the number is fixed when a cluster starts for the first time");
        }
        if (!properties.containsKey(INCARNATION)) {
            // Written by a release that knew no incarnations: it took part already.
            properties.setProperty(INCARNATION, UUID.randomUUID().toString());
            properties.setProperty(ADMITTED, "true");
            properties.setProperty(JOINED, "true");
            write(file, properties);
        }
        if (!format.equals(FORMAT)) {
            properties.setProperty("format", FORMAT);
            properties.setProperty(FOUNDING, "false");
            write(file, properties);
        }
        return properties;
    }

    /** If the file were not durable, a power failure could make this node start as a new one. */
    static void write(Path mark, Properties properties) throws IOException {
        DurableFiles.replace(mark, "lock.mark", properties);
    }
}
