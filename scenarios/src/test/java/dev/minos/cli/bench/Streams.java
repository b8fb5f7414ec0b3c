package dev.minos.cli.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.SimpleChannelInboundHandler;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Thousands of long requests to the first node, each on its own connection with a full handshake. One thread with native
 * TLS serves them, so that the server's work dominates.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure closes the channel, which completes the status.
final class Streams implements AutoCloseable {
    private final EventLoopGroup thread = new NioEventLoopGroup(1);
    private final BenchCluster cluster;
    private final InetSocketAddress node;
    private final @Nullable SslContext tls;

    /** @param status 0 if the connection ended without a response */
    record Stream(Channel channel, CompletableFuture<Integer> status) {}

    Streams(BenchCluster cluster) throws IOException {
        this.cluster = cluster;
        this.node = cluster.httpOf("n1");
        Path authority = cluster.credentials().authority();
        this.tls = authority == null
                ? null
                : SslContextBuilder.forClient().trustManager(authority.toFile()).build();
    }

    /** Watches the keys below {@code name/}. Only Minos gets the further parameters. */
    Stream watch(String name, String parameters, Consumer<String> received) {
        if (!(cluster instanceof EtcdCluster)) {
            return send("GET", "/watch?prefix=" + name + "/" + parameters, "", received);
        }
        String range =
                "{'create_request':{'key':'%s','range_end':'%s'}}".formatted(base64(name + "/"), base64(name + "0"));
        return send("POST", "/v3/watch", range.replace('\'', '"'), received);
    }

    static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Returns at once. The response must be ASCII. */
    Stream send(String method, String path, String body, Consumer<String> received) {
        byte[] request = cluster.credentials().authorize(Wire.request(method, path, node, "", body.getBytes(UTF_8)));
        CompletableFuture<Integer> status = new CompletableFuture<>();
        Channel channel = new Bootstrap()
                .group(thread)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.SO_LINGER, 0)
                .handler(new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        if (tls != null) {
                            SslHandler handler = tls.newHandler(context.alloc());
                            handler.setHandshakeTimeoutMillis(0);
                            context.pipeline().addFirst(handler);
                        }
                        context.writeAndFlush(Unpooled.wrappedBuffer(request));
                    }

                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                        String text = bytes.toString(UTF_8);
                        if (!status.isDone()) {
                            status.complete(Integer.parseInt(text, 9, 12, 10));
                        }
                        received.accept(text);
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        context.close();
                    }
                })
                .connect(node)
                .channel();
        channel.closeFuture().addListener(closed -> status.complete(0));
        return new Stream(channel, status.orTimeout(BenchCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
