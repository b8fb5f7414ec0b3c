package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Connector;
import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.Routing;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Preflight;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.Port;
import dev.minos.system.ReadMode;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A database that speaks SQL through a JDBC driver.
 *
 * @param settings by the name of the mode
 * @param requests null if the file describes only transactions
 */
record JdbcDriver(
        Database database,
        List<Sql> setup,
        JdbcStatus.Queries status,
        List<ReadMode> modes,
        Routing routing,
        Map<String, Mode> settings,
        @Nullable KeyStatements requests,
        @Nullable TransactionStatements transactions,
        ErrorRules errors)
        implements Driver {
    @Override
    public Set<Capability> capabilities() {
        Set<Capability> capabilities = new HashSet<>();
        if (transactions != null) {
            capabilities.add(Capability.TRANSACTIONS);
        }
        if (requests == null) {
            capabilities.add(Capability.TRANSACTIONS_ONLY);
        }
        if (requests != null && !requests.cas().isEmpty()) {
            capabilities.add(Capability.CAS);
        }
        if (requests != null && !requests.delete().isEmpty()) {
            capabilities.add(Capability.DELETE);
        }
        if (requests != null && requests.range() != null) {
            capabilities.add(Capability.RANGE);
        }
        if (status.leads() != null) {
            capabilities.add(Capability.LEADER);
        }
        return capabilities;
    }

    @Override
    public Map<String, Guarantee> transactionClaims() {
        Map<String, Guarantee> claims = new HashMap<>();
        settings.forEach((name, mode) -> {
            if (transactions != null && mode.claim() != null) {
                claims.put(name, mode.claim());
            }
        });
        return claims;
    }

    @Override
    public Set<String> placeholders() {
        return database.placeholders();
    }

    @Override
    public boolean connectsTo(Port port) {
        return placeholders().contains(port.name()) || placeholders().contains(port.name() + "-port");
    }

    @Override
    public @Nullable String obstacle() {
        return database.obstacle();
    }

    @Override
    public void review(Preflight.Listener listener) {
        errors.rules().stream()
                .filter(ErrorRules.Rule::isRash)
                .map(ErrorRules.Rule::shown)
                .forEach(rule -> listener.warned(rule.location() + ": The rule " + rule.text()
                        + " says that a COMMIT certainly has no effect after a lost connection (class 08) or SQLSTATE"
                        + " 40003. It may have one, and a correct store is then reported as violating."));
    }

    @Override
    public Connector connect(Nodes nodes) {
        return new JdbcConnector(this, nodes);
    }

    /** An error on one line, without passwords, and without the connection's number, which MariaDB's driver adds. */
    String text(SQLException error) {
        String message = database.masked(String.valueOf(error.getMessage()))
                .replaceFirst("^\\(conn=\\d+\\) ", "")
                .replaceAll("\\s+", " ");
        if (error.getSQLState() == null || message.equals("timeout")) {
            return Excerpt.of(message);
        }
        String code = error.getErrorCode() > 0 ? ", code " + error.getErrorCode() : "";
        return Excerpt.of(message) + " (SQLSTATE " + error.getSQLState() + code + ")";
    }
}
