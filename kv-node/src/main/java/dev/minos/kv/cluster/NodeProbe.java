package dev.minos.kv.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.minos.kv.security.Tls;
import dev.minos.kv.support.Reasons;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC method beside Ratis' own that returns a {@link NodeDescription}. The caller opens its own connection: Ratis
 * keeps the first address that it is given for an id, so a mistyped one would stay until the next restart. Any thread.
 */
public final class NodeProbe {
    static final String SERVICE = "minos.Node";

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final MethodDescriptor<String, String> DESCRIBE = MethodDescriptor.newBuilder(new Text(), new Text())
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(SERVICE + "/describe")
            .build();

    private NodeProbe() {}

    public static ServerServiceDefinition service(ClusterIdentity identity) {
        return ServerServiceDefinition.builder(SERVICE)
                .addMethod(DESCRIBE, ServerCalls.asyncUnaryCall((request, reply) -> {
                    reply.onNext(identity.describe().encode());
                    reply.onCompleted();
                }))
                .build();
    }

    /**
     * Asks the node at a Raft address, and blocks for up to three seconds.
     *
     * @return empty when a gRPC server without this method answers, as a format 1 build does
     * @throws IOException when nothing answers
     */
    public static Optional<NodeDescription> ask(InetSocketAddress address, @Nullable Tls tls) throws IOException {
        ManagedChannel channel = null;
        try {
            NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.getHostString(), address.getPort())
                    .proxyDetector(target -> null)
                    .disableRetry();
            channel = (tls == null
                            ? builder.usePlaintext()
                            : builder.sslContext(GrpcUtil.buildSslContextForClient(tls.mutual())))
                    .build();
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Optional.of(NodeDescription.decode(ClientCalls.blockingUnaryCall(channel, DESCRIBE, options, "")));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw new IOException(reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            if (channel != null) {
                channel.shutdownNow();
            }
        }
    }

    private static String reason(StatusRuntimeException failure) {
        if (failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "request timed out";
        }
        return Reasons.ofRootCause(failure).lines().findFirst().orElse("no response");
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
