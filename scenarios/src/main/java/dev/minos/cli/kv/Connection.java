package dev.minos.cli.kv;

import dev.minos.cli.support.OptionValues;
import dev.minos.cli.support.UnreadableInputException;
import dev.minos.cli.support.UsageException;
import dev.minos.drivers.driver.PemTls;
import dev.minos.kv.client.KvClient;
import dev.minos.testbed.local.StateFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Which cluster, and as whom: options that may stand before or after a subcommand of {@code minos kv}. */
public final class Connection {
    private static final String NOBODY_SAID = "http://127.0.0.1:8080";
    private static final String DEFAULT_TIMEOUT = "10s";

    @Option(
            names = "--endpoint",
            paramLabel = "ADDRESS,...",
            split = ",",
            hideParamSyntax = true,
            description = "Nodes to contact, such as https://kv1:8443, or n1 of 'minos cluster up'."
                    + " Default: MINOS_ENDPOINT, else all nodes of 'minos cluster up', else " + NOBODY_SAID + ".")
    private List<String> endpoints = List.of();

    @Option(
            names = "--token",
            paramLabel = "SECRET",
            description =
                    "Bearer token. Visible to other users of this machine; prefer --token-file or" + " MINOS_TOKEN.")
    private @Nullable String token;

    @Option(names = "--token-file", paramLabel = "FILE", description = "File that holds the bearer token.")
    private @Nullable Path tokenFile;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE.pem",
            description = "CA certificates to trust (PEM). Default: the JDK's.")
    private @Nullable Path authorities;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE.pem",
            description = "Client certificate (PEM), if the nodes require one.")
    private @Nullable Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE.pem", description = "Private key (PEM: PKCS#8, PKCS#1 or SEC1).")
    private @Nullable Path key;

    @Option(
            names = "--timeout",
            paramLabel = "10s",
            description = "Time limit, including retries. Default: " + DEFAULT_TIMEOUT + ".")
    private @Nullable String timeout;

    /** Takes each option that was not given here from the nearest enclosing command that has it. */
    Connection inheriting(CommandSpec command) {
        for (CommandSpec outer = command.parent(); outer != null; outer = outer.parent()) {
            for (CommandSpec mixin : outer.mixins().values()) {
                if (mixin.userObject() instanceof Connection other) {
                    inherit(other);
                }
            }
        }
        return this;
    }

    private void inherit(Connection outer) {
        endpoints = endpoints.isEmpty() ? outer.endpoints : endpoints;
        if (token == null && tokenFile == null) {
            token = outer.token;
            tokenFile = outer.tokenFile;
        }
        authorities = authorities == null ? outer.authorities : authorities;
        certificate = certificate == null ? outer.certificate : certificate;
        key = key == null ? outer.key : key;
        timeout = timeout == null ? outer.timeout : timeout;
    }

    KvClient open() throws IOException {
        try {
            KvClient.Builder builder =
                    KvClient.builder(addresses().toArray(String[]::new)).deadline(patience());
            String secret = secret();
            if (secret != null) {
                builder.token(secret);
            }
            if (authorities != null || certificate != null || key != null) {
                builder.tls(tls());
            }
            return builder.build();
        } catch (IllegalArgumentException e) {
            throw new UsageException(sentence(e));
        }
    }

    private SSLContext tls() throws IOException {
        if ((certificate == null) != (key == null)) {
            throw new UsageException("--tls-cert and --tls-key must be given together.");
        }
        try {
            return new PemTls(authorities, certificate, key).context();
        } catch (IllegalArgumentException e) {
            throw new UnreadableInputException(String.valueOf(e.getMessage()));
        }
    }

    Duration patience() {
        return duration("--timeout", timeout == null ? DEFAULT_TIMEOUT : timeout);
    }

    static Duration duration(String option, String text) {
        return OptionValues.duration(option, text, "500ms, 30s or 5m");
    }

    static String sentence(Exception e) {
        String text = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        String capital = text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
        return capital.endsWith(".") ? capital : capital + ".";
    }

    /** Returns advice for a request that reached no node; empty if the user has named the nodes, or started them. */
    String advice() throws IOException {
        boolean isGuessed = endpoints.isEmpty() && addresses().equals(List.of(NOBODY_SAID));
        return isGuessed ? " Start a cluster with 'minos cluster up --background', or name yours with --endpoint." : "";
    }

    private List<String> addresses() throws IOException {
        List<String> said = endpoints;
        String environment = System.getenv("MINOS_ENDPOINT");
        if (said.isEmpty() && environment != null && !environment.isBlank()) {
            said = List.of(environment.split(","));
        }
        Optional<StateFile.State> local = StateFile.ofUser().read();
        if (said.isEmpty()) {
            return local.map(state -> List.copyOf(state.http().values())).orElse(List.of(NOBODY_SAID));
        }
        List<String> addresses = new ArrayList<>();
        for (String name : said) {
            addresses.add(local.map(state -> state.http().get(name)).orElse(name));
        }
        for (String address : addresses) {
            if (address.matches("n\\d+")) {
                throw new UsageException("There is no node " + address
                        + (local.isPresent()
                                ? " in the cluster that 'minos cluster up' started."
                                : ": no cluster is running."));
            }
        }
        return addresses;
    }

    private @Nullable String secret() throws IOException {
        if (token != null && tokenFile != null) {
            throw new UsageException("Give either --token or --token-file.");
        }
        if (tokenFile != null) {
            try {
                return Files.readString(tokenFile, StandardCharsets.UTF_8).strip();
            } catch (IOException e) {
                throw new UnreadableInputException("The token file " + tokenFile + " cannot be read.");
            }
        }
        return token != null ? token : System.getenv("MINOS_TOKEN");
    }
}
