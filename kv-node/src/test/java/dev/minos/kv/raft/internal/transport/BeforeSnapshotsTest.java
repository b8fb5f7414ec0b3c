package dev.minos.kv.raft.internal.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.raft.NoCall;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageOrBuilder;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BeforeSnapshotsTest {
    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    @TempDir
    Path temporary;

    private boolean isLoading;
    private final BeforeSnapshots guard = new BeforeSnapshots(group -> temporary, group -> isLoading);

    @Test
    void aConfigurationIsThenPrintedWithoutLoadingAnything() throws Exception {
        try (FreshClasses classes = FreshClasses.create()) {
            Object entry = classes.loadClass(LogEntryProto.class.getName())
                    .getMethod("parseFrom", byte[].class)
                    .invoke(null, (Object) configuration().toByteArray());
            var print = classes.loadClass(ProtoUtils.class.getName())
                    .getMethod("shortDebugString", classes.loadClass(MessageOrBuilder.class.getName()));
            var load = classes.loadClass(BeforeSnapshots.class.getName()).getDeclaredMethod("loadPrinter");
            load.setAccessible(true);
            classes.loaded.clear();
            load.invoke(null);
            assertFalse(classes.loaded.isEmpty());
            classes.loaded.clear();
            print.invoke(null, entry);
            assertEquals(List.of(), classes.loaded);
        }
    }

    @Test
    void whatOthersHadBegunToSendIsDeleted() throws IOException {
        Path begun = Files.createDirectories(temporary.resolve("snapshot-old/sm"));
        Files.writeString(begun.resolve("000007.sst"), "half");
        Path now = Files.createDirectories(temporary.resolve("snapshot-new"));
        Path other = Files.writeString(temporary.resolve("other"), "of somebody else");

        receive(GROUP, "new", 1);
        receive(GROUP, "refused", 0);
        assertTrue(Files.exists(begun));
        receive(GROUP, "new", 0);
        assertFalse(Files.exists(temporary.resolve("snapshot-old")));
        assertTrue(Files.exists(now) && Files.exists(other));
    }

    @Test
    void aSnapshotIsRefusedWhileTheOneBeforeIsLoaded() {
        isLoading = true;
        assertEquals(List.of("ABORTED"), receive(GROUP, "next", 0));
        isLoading = false;
        assertEquals(List.of("delivered"), receive(GROUP, "next", 0));
    }

    @Test
    void aTransferEndsWhenAnotherBeginsInItsGroup() {
        receive(GROUP, "old", 0);
        receive(RaftGroupId.randomId(), "elsewhere", 0);
        assertEquals(List.of("delivered"), receive(GROUP, "old", 1));
        receive(GROUP, "new", 0);
        assertEquals(List.of("ABORTED"), receive(GROUP, "old", 2));
        assertEquals(List.of("delivered"), receive(GROUP, "new", 1));
    }

    /** What became of the piece. */
    private List<String> receive(RaftGroupId group, String requestId, int piece) {
        List<String> events = new ArrayList<>();
        InstallSnapshotRequestProto message = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder().setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                        .setRequestId(requestId)
                        .setRequestIndex(piece))
                .build();
        NoCall<Object, Object> call = new NoCall<>() {
            @Override
            public void close(Status status, Metadata trailers) {
                events.add(status.getCode().name());
            }

            @Override
            @SuppressWarnings("unchecked")
            public MethodDescriptor<Object, Object> getMethodDescriptor() {
                return (MethodDescriptor<Object, Object>)
                        (MethodDescriptor<?, ?>) RaftServerProtocolServiceGrpc.getInstallSnapshotMethod();
            }
        };
        guard.interceptCall(
                        call,
                        new Metadata(),
                        (ServerCall<Object, Object> same, Metadata headers) -> new ServerCall.Listener<Object>() {
                            @Override
                            public void onMessage(Object delivered) {
                                events.add("delivered");
                            }
                        })
                .onMessage(message);
        return events;
    }

    /** As a leader sends it. */
    private static LogEntryProto configuration() {
        RaftConfigurationProto.Builder members = RaftConfigurationProto.newBuilder();
        for (int i = 1; i <= 3; i++) {
            members.addPeers(RaftPeerProto.newBuilder()
                    .setId(ByteString.copyFromUtf8("n" + i))
                    .setAddress("127.0.0.1:700" + i));
        }
        return LogEntryProto.newBuilder()
                .setTerm(2)
                .setIndex(7)
                .setConfigurationEntry(members)
                .build();
    }

    /** This test's class path as in a process that has just begun. */
    private static final class FreshClasses extends URLClassLoader {
        private final List<String> loaded = new ArrayList<>();

        private FreshClasses(URL[] path) {
            super(path, ClassLoader.getPlatformClassLoader());
        }

        static FreshClasses create() throws IOException {
            List<URL> path = new ArrayList<>();
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
                path.add(Path.of(entry).toUri().toURL());
            }
            return new FreshClasses(path.toArray(URL[]::new));
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            loaded.add(name);
            return super.findClass(name);
        }
    }
}
