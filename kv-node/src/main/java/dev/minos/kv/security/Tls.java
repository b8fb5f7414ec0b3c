package dev.minos.kv.security;

import dev.minos.kv.pem.LoadedKeys;
import dev.minos.kv.pem.PemManagers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.codec.http2.Http2SecurityUtil;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;

/**
 * A node's certificate and its trusted authority, as PEM files. One pair serves all of it: HTTP towards clients, and
 * both ends of Raft's connections, where each side must present a certificate of the authority. Any holder of such a
 * certificate is trusted as a node: the authority should sign nothing else.
 *
 * @param certificate the chain, this node's own first; it names the addresses by which the node is reached
 * @param key PKCS#8, PKCS#1 or SEC1, not encrypted
 * @param authority whose certificates are trusted
 */
public record Tls(Path certificate, Path key, Path authority) {
    /**
     * Reads the files; later changes of them have no effect.
     *
     * @throws IllegalArgumentException in one sentence, when a file is invalid
     */
    public Tls(Path certificate, Path key, Path authority) {
        this.certificate = certificate;
        this.key = key;
        this.authority = authority;
        LoadedKeys.load(this, certificate, key, authority);
    }

    /** For serving HTTP. */
    public SSLContext server() {
        LoadedKeys loaded = LoadedKeys.of(this);
        return PemManagers.context(loaded.keys(), loaded.trust());
    }

    /** For requests to other nodes. */
    public SSLContext client() {
        return server();
    }

    /** For Raft: both sides present a certificate. */
    public GrpcTlsConfig mutual() {
        GrpcTlsConfig.Builder config = GrpcTlsConfig.newBuilder();
        if (System.getProperty("java.vm.info", "").contains("emulated-client")) {
            // Only the optimizing compiler uses the processor's AES instructions. Without it, ChaCha20 is five times as
            // fast.
            config.setCipherSuites(
                            Stream.concat(Stream.of("TLS_CHACHA20_POLY1305_SHA256"), Http2SecurityUtil.CIPHERS.stream())
                                    .distinct()
                                    .toList())
                    .setCipherSuiteFilter(SupportedCipherSuiteFilter.INSTANCE);
        }
        return config.setKeyManager(LoadedKeys.of(this).keys())
                .setTrustManager(LoadedKeys.of(this).trust())
                .setMutualTls(true)
                // Ratis' default, Netty's BoringSSL, completes no handshake with an Ed25519 certificate.
                .setSslProvider(SslProvider.JDK)
                .build();
    }

    /** The earliest expiry of the certificate and its issuers. */
    public Instant expiry() {
        return LoadedKeys.of(this).chain().expiry();
    }
}
