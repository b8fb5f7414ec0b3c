package dev.minos.kv.raft.inbound;

import dev.minos.kv.raft.storage.MembersCopy;
import dev.minos.kv.raft.storage.SnapshotDirectory;
import dev.minos.kv.store.Position;
import dev.minos.kv.store.StoreCheck;
import dev.minos.kv.support.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of one transfer of a snapshot, in a directory that no other transfer uses. Any thread. */
final class IncomingSnapshot {
    private static final Logger log = LoggerFactory.getLogger(IncomingSnapshot.class);

    private final String id = UUID.randomUUID().toString();
    private final Path home;
    private final Path files;
    private final MessageDigest digest = MD5FileUtil.newMD5();
    private int chunks;
    private boolean isDiscarded;

    IncomingSnapshot(Path temporary, TermIndexProto last) {
        this.home = temporary.resolve("snapshot-" + id);
        this.files = home.resolve(SnapshotDirectory.nameOf(new Position(last.getTerm(), last.getIndex())));
    }

    /** The request id under which Ratis finds the directory. */
    String id() {
        return id;
    }

    synchronized void write(SnapshotChunkProto chunk) throws IOException {
        requireCurrent();
        if (chunk.getRequestIndex() != chunks++) {
            throw new IOException("a chunk of the snapshot is missing");
        }
        Files.createDirectories(files);
        for (FileChunkProto part : chunk.getFileChunksList()) {
            Path file = files.resolve(Path.of(part.getFilename()).getFileName());
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                part.getData().writeTo(out);
            }
            digest.update(part.getData().asReadOnlyByteBuffer());
            if (part.getDone()) {
                if (!ByteString.copyFrom(digest.digest()).equals(part.getFileDigest())) {
                    throw new IOException(file + " differs from the file that the leader has sent");
                }
                DurableFiles.sync(file);
            }
        }
    }

    /** Verifies the files and makes the directory durable, with the members that belong to it. */
    synchronized void complete(@Nullable LogEntryProto members) throws IOException {
        requireCurrent();
        StoreCheck.verify(files);
        if (members != null) {
            MembersCopy.addToSnapshots(home, members);
        }
        DurableFiles.sync(files);
        DurableFiles.sync(home);
    }

    synchronized void requireCurrent() throws IOException {
        if (isDiscarded) {
            throw new IOException("another transfer of a snapshot has begun");
        }
    }

    /** Deletes the files, unless they have been installed. */
    synchronized void discard() {
        isDiscarded = true;
        try {
            FileUtils.deleteFully(home);
        } catch (IOException e) {
            log.warn("could not delete the chunks of a snapshot", e);
        }
    }
}
