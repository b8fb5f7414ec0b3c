package dev.minos.kv.internal.server;

import dev.minos.kv.security.Tls;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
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
        SslContext boringSsl = Boolean.getBoolean("minos.tls.jdk") ? null : boringSsl(tls.keys());
        log.info("HTTPS uses {}", boringSsl == null ? "the JDK's TLS" : "BoringSSL");
        if (boringSsl != null) {
            return () -> boringSsl.newEngine(ByteBufAllocator.DEFAULT);
        }
        SSLContext jdk = tls.server();
        return () -> {
            SSLEngine engine = jdk.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(PROTOCOLS);
            return engine;
        };
    }

    private static @Nullable SslContext boringSsl(X509KeyManager keys) {
        String alias = keys.chooseClientAlias(new String[] {"EC", "RSA"}, null, null);
        if (alias == null || !OpenSsl.isAvailable()) {
            return null;
        }
        try {
            return SslContextBuilder.forServer(keys.getPrivateKey(alias), keys.getCertificateChain(alias))
                    .sslProvider(SslProvider.OPENSSL)
                    // No client is asked for a certificate, but the default would load all of the JDK's authorities.
                    .trustManager(keys.getCertificateChain(alias))
                    .protocols(PROTOCOLS)
                    .build();
        } catch (SSLException e) {
            log.warn("BoringSSL cannot use the certificate: {}", e.getMessage());
            return null;
        }
    }
}
