package dev.minos.kv.client.internal.call;

import java.security.SecureRandom;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** TLS contexts for the JDK's HTTP client, with only the operations that it uses. */
final class ClientTls extends SSLContextSpi {
    private final @Nullable SSLContext real;
    private final String name;

    private ClientTls(@Nullable SSLContext real, String name) {
        this.real = real;
        this.name = name;
    }

    /**
     * For plain HTTP. The JDK's client insists on a context, and the default one loads every trusted certificate, which
     * takes longer than a command's request.
     */
    static SSLContext none() {
        return new SSLContext(new ClientTls(null, ""), null, "none") {};
    }

    /** Verifies certificates against this name, whichever address a request goes to. */
    static SSLContext verifying(String name, SSLContext real) {
        return new SSLContext(new ClientTls(real, name), real.getProvider(), real.getProtocol()) {};
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw unused();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        throw unused();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        throw unused();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        throw unused();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        if (real == null) {
            throw unused();
        }
        return real.createSSLEngine(name, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        throw unused();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        throw unused();
    }

    /** The client of Java 27 reads the parameters when it is built. */
    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return real == null ? new SSLParameters(new String[0], new String[0]) : real.getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return engineGetDefaultSSLParameters();
    }

    private static IllegalStateException unused() {
        return new IllegalStateException("this TLS context serves only the https endpoints of an HTTP client");
    }
}
