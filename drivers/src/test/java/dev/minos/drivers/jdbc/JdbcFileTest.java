package dev.minos.drivers.jdbc;

import static dev.minos.drivers.jdbc.FakeDatabase.FILE;
import static dev.minos.drivers.jdbc.FakeDatabase.driver;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.drivers.driver.Driver;
import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JdbcFileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            jdbc:fake:               # fake:                             # 1: 'url' must start with 'jdbc:'
            {sql}                    # {http}                            # 1: The placeholder '{http}' is not available
            {sql}                    # a:1,b:2                           # 1: 'url' turns on the JDBC driver's failover
            fake://                  # mariadb:sequential://             # 1: 'url' turns on
            fake://                  # mariadb:load-balance-read://      # 1: 'url' turns on
            fake://                  # mysql+srv://                      # 1: 'url' turns on
            /db                      # /db?load-balance=true             # 1: 'url' turns on
            /db                      # /db?a=b&load-balance=prefer-rr    # 1: 'url' turns on
            user: me                 # load-balance: any                 # 2: 'load-balance' turns on
            /db                      # /db?autoReconnect=true&a=b        # 1: 'url' turns on
            user: me                 # transactionReplay: true           # 2: 'transactionReplay' turns on
            , isolation: read-committed # ``                             # 5: 'isolation' is missing
            isolation: read-committed # isolation: read-commited         # 5: 'read-commited' is not a valid value
            guarantee: serializable, # ``                                # 4: The read mode 'serializable' needs a 'guarantee'
            SET a                    # ''                                # 4: The statement is empty
            UPSERT {key}             # UPSERT '{key}'                    # 11: {key} is a bound parameter
            UPSERT {key}             # UPSERT {key|url}                  # 11: The placeholder '{key|url}' is not available
            UPSERT {key}             # UPSERT {kye}                      # 11: The placeholder '{kye}' is not available
            {key} {expected}         # {key} /* {expected} */            # 12: The statement must use {expected}
            write: [                 # append: [                         # 7: 'write' is missing
            requests:                # `errors: [{means: fail}]\\nrequests:` # 9: A rule needs a condition
            requests:                # `errors: [{state: 400, means: fail}]\\nrequests:` # 9: 'state' is '400'
            """)
    void aMistakeIsToldWithItsLine(String right, String wrong, String message) {
        String text = FILE.replace(right, wrong.replace("\\n", "\n"));
        String told = String.valueOf(
                assertThrows(FileMistakeException.class, () -> driver(text)).getMessage());
        assertTrue(told.startsWith("f.yaml:" + message), told);
    }

    @Test
    void loadBalancingThatIsTurnedOffIsAccepted() {
        String off = FILE.replace("fake://{sql}/db", "postgresql://{sql}/db?load-balance=false&a=b")
                .replace("user: me", "load-balance: false");
        assertNull(driver(off).obstacle());
    }

    @Test
    void bracesInQuotesAndCommentsStayAsTheyAre() {
        YamlMap yaml =
                YamlMap.parse("f.yaml", "s: |\n  -- don't\n  SELECT '{a}', '$1', {fn now()} WHERE {key} = {key}");
        Sql sql = Sql.one(yaml, "s", List.of("key"));
        assertEquals("-- don't\nSELECT '{a}', '$1', {fn now()} WHERE ? = ?", sql.text());
        assertEquals(List.of("key", "key"), sql.parameters());
    }

    @Test
    void theFirstModeIsTheStrongestUnlessAnotherIs() {
        assertEquals(List.of("serializable", "strongest"), first(driver(FILE)));
        assertEquals(List.of("weak", "strongest"), first(driver(FILE.replace("weak: {", "weak: {role: strongest, "))));
    }

    private static List<String> first(Driver driver) {
        ReadMode mode = driver.modes().get(0);
        return List.of(mode.name(), mode.role().text());
    }

    @Test
    void aModeCanBeSentToThePrimary() {
        Driver routed = driver(FILE.replace("weak: {", "weak: {at: primary, "));
        assertEquals(Set.of("weak"), routed.routing().modes());
    }

    @Test
    void theCapabilitiesFollowTheStatements() {
        assertEquals(
                Set.of(Capability.TRANSACTIONS, Capability.CAS), driver(FILE).capabilities());
        assertEquals(
                Set.of(Capability.TRANSACTIONS, Capability.TRANSACTIONS_ONLY, Capability.LEADER),
                driver(FILE.substring(0, FILE.indexOf("requests:")) + "status: {leads: SELECT 1}")
                        .capabilities());
    }

    @Test
    void aMissingJdbcDriverIsNamedWithoutPasswords() {
        for (String url : List.of("x://me:s3cret@h/db", "x://h/db?password=s3cret&a=b", "x:thin:me/s3cret@h")) {
            assertEquals(
                    "No JDBC driver accepts the URL 'jdbc:" + url.replace("s3cret", "***")
                            + "' (f.yaml:1). Check it, or add the driver's jar to MINOS_CLASSPATH.",
                    driver(FILE.replace("fake://{sql}/db", url)).obstacle());
        }
        assertNull(driver(FILE.replace("fake", "postgresql")).obstacle());
        assertNull(driver(FILE.replace("fake", "mariadb")).obstacle());
    }

    @Test
    void aRuleThatCallsALostCommitFailedGetsAWarning() throws IOException {
        List<String> warnings = new ArrayList<>();
        driver(
                        FILE
                                + "errors:\n- {state: 40001, means: fail}\n- {state: 40, means: conflict}\n- {state: '08', means: fail}")
                .review(warnings::add);
        assertEquals(
                List.of("f.yaml:15", "f.yaml:16"),
                warnings.stream().map(text -> text.substring(0, 9)).toList());
    }

    @Test
    void listsAndNumbersAreReadInEveryUsualForm() {
        for (List<String> rows : List.of(List.of("1", "20"), List.of(",1,20"), List.of("{1,20}"), List.of("[1, 20]"))) {
            assertEquals(List.of(1L, 20L), TransactionStatements.list(rows));
        }
        assertEquals(List.of(1L, 20L), TransactionStatements.list(List.of("{\"1\",\"20\"}")));
        assertEquals(List.of(1L, "2x"), TransactionStatements.list(List.of("1 2x")));
        assertEquals(-7L, TransactionStatements.number(List.of("-7.00")));
        assertEquals("7,7", TransactionStatements.number(List.of("7", "7")));
        assertNull(TransactionStatements.number(List.of()));
    }

    @Test
    void theSchemaNamesWhatTheReaderReads() throws IOException {
        List<String> keys = new ArrayList<>();
        new ObjectMapper()
                .readTree(new File("../systems/system.schema.json"))
                .at("/$defs/jdbc/properties")
                .fieldNames()
                .forEachRemaining(keys::add);
        assertEquals(JdbcKind.KIND.keys(), keys);
    }
}
