package dev.minos.kv.server;

import dev.minos.kv.pem.LoadedKeys;
import dev.minos.kv.security.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the TLS implementation of the HTTP port. The BoringSSL in Ratis' jar needs a fifth of the JDK's time for a
 * handshake, and encrypts quickly without the optimizing compiler. The JDK serves other keys and platforms.
 */
final class TlsEngines {
    private static final Logger log = LoggerFactory.getLogger(TlsEngines.class);
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private TlsEngines() {}

    /** Any thread may call the result. */
    static Supplier<SSLEngine> of(Tls tls) {
        SSLContext jdk = tls.server();
        SslContext boringSsl = boringSsl(LoadedKeys.of(tls).keys(), jdk.createSSLEngine());
        if (boringSsl != null) {
            log.info("HTTPS uses BoringSSL");
            return () -> boringSsl.newEngine(ByteBufAllocator.DEFAULT);
        }
        return () -> {
            SSLEngine engine = jdk.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(PROTOCOLS);
            return engine;
        };
    }

    /** @param jdk has the protocols and cipher suites that the JVM's security settings allow */
    private static @Nullable SslContext boringSsl(X509KeyManager keys, SSLEngine jdk) {
        String alias = keys.chooseClientAlias(new String[] {"EC", "RSA"}, null, null);
        String obstacle = obstacle(alias);
        if (obstacle != null) {
            log.info("HTTPS uses the JDK's TLS, because {}", obstacle);
            return null;
        }
        try {
            return SslContextBuilder.forServer(keys.getPrivateKey(alias), keys.getCertificateChain(alias))
                    .sslProvider(SslProvider.OPENSSL)
                    // No client is asked for a certificate, but the default would load all of the JDK's authorities.
                    .trustManager(keys.getCertificateChain(alias))
                    .protocols(Stream.of(PROTOCOLS)
                            .filter(List.of(jdk.getEnabledProtocols())::contains)
                            .toList())
                    .ciphers(List.of(jdk.getEnabledCipherSuites()), SupportedCipherSuiteFilter.INSTANCE)
                    .build();
        } catch (SSLException e) {
            log.warn("HTTPS uses the JDK's TLS, because BoringSSL cannot use the certificate: {}", e.getMessage());
            return null;
        }
    }

    /** Why BoringSSL cannot be used, or null. Only the last check loads it. */
    private static @Nullable String obstacle(@Nullable String alias) {
        if (Boolean.getBoolean("minos.tls.jdk")) {
            return "minos.tls.jdk is set";
        }
        // Loading it crashes the JVM on Alpine for arm64: https://github.com/netty/netty-tcnative/pull/997
        if (isMusl(Path.of("/proc/self/maps"))) {
            return "BoringSSL is not built for musl, the C library of this system";
        }
        if (alias == null) {
            return "the key is neither RSA nor EC";
        }
        return OpenSsl.isAvailable() ? null : "BoringSSL cannot be loaded: " + OpenSsl.unavailabilityCause();
    }

    /** @param maps lists the files that this process has mapped, since musl may be installed beside glibc */
    static boolean isMusl(Path maps) {
        try (Stream<String> lines = Files.lines(maps, StandardCharsets.ISO_8859_1)) {
            return lines.anyMatch(line -> line.contains("/ld-musl-") || line.contains("musl/libc.so"));
        } catch (IOException | UncheckedIOException notLinux) {
            return false;
        }
    }
}
