package dev.minos.kv.raft.storage;

import dev.minos.kv.cluster.ClusterRecord;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Creates the storage of a node's groups, once, and records that outside their directories. Ratis would format any
 * directory without files, and take the members from its caller: a node that had lost its files would then lead a second
 * cluster. So Ratis gets no members, and {@link LogCheck} requires the files that are written here.
 */
public final class GroupCreation {
    private GroupCreation() {}

    /**
     * Does nothing if the record shows that the groups exist. Ratis has not started before that, so a call that a crash cut
     * short can be repeated.
     *
     * @param members the founders; none for a node that a cluster is to add
     * @throws IOException in one sentence, when a restore or an older build left incomplete data
     */
    public static void runOnce(List<Path> groups, List<RaftPeer> members, ClusterRecord record) throws IOException {
        if (record.hasGroups()) {
            return;
        }
        for (Path group : groups) {
            boolean keepsMembers = GroupMigration.run(group, record);
            Path current = Files.createDirectories(group.resolve("current"));
            if (!Files.exists(current.resolve(VoteFile.NAME))) {
                VoteFile.write(current, RaftStorageMetadata.getDefault());
            }
            if (!keepsMembers) {
                MembersCopy.create(current, members);
            }
            AppliedMark.create(group);
            DurableFiles.sync(group.resolveSibling("."));
        }
        record.recordGroups();
    }
}
