package dev.minos.drivers.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.ComposedSystem;
import dev.minos.drivers.ShippedSystems;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.SystemFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RolesTest {
    @TempDir
    Path directory;

    private String system = "";

    private ProjectLayout recognize(String services) throws IOException {
        Roles roles = Projects.roles(directory, "services:\n" + services.indent(2));
        system = roles.system(List.of());
        return new ProjectLayout(
                roles,
                ShippedSystems.named(system)
                        .map(shipped -> ComposedSystem.store(shipped, List.of()))
                        .orElse(ProjectLayout.Store.UNKNOWN));
    }

    @Test
    void oneImageMayHoldTheStoreItsCoordinatorAndItsProxy() throws IOException {
        Files.writeString(directory.resolve("p.yml"), """
                postgresql:
                  authentication:
                    replication: {username: copier, password: other}
                    superuser:
                      password: 'se cret'
                      username: boss
                  listen: 0.0.0.0:5433
                """);
        ProjectLayout layout = recognize("""
                dcs: {image: my/patroni, command: etcd --name dcs, deploy: {replicas: 3}}
                lb: {image: my/patroni, command: haproxy}
                pg1: &pg {image: my/patroni, environment: {PATRONI_SCOPE: shop}, volumes: ['./p.yml:/etc/p.yml']}
                pg2: *pg
                """);

        assertEquals("patroni", system);
        assertEquals(List.of("pg1:5433", "pg2:5433"), layout.entries(layout.nodes()));
        assertEquals("coordinator", layout.role("service.dcs-1"));
        assertEquals("proxy", layout.role("service.lb"));
        assertEquals(Map.of("user", "boss", "password", "se cret"), layout.login(system, "sql"));
    }

    @Test
    void aVoterIsANodeWhateverItsName() throws IOException {
        ProjectLayout layout = recognize("""
                bootstrap: {image: consul, command: agent -server -bootstrap}
                seed: {image: consul, command: agent -server -retry-join bootstrap}
                server: {image: consul, command: agent -retry-join bootstrap}
                """);

        assertEquals("n1 is bootstrap:8500, n2 is seed:8500; beside them service.server (client)", layout.toString());
        assertEquals(List.of(), layout.doubtful());
    }

    @Test
    void aScriptShowsTheJobAndTheArbiter() throws IOException {
        Files.writeString(directory.resolve("form.sh"), "mongosh --host a --eval 'rs.addArb(\"c:27017\")'\n");
        ProjectLayout layout = recognize("""
                a: &member {image: 'mongo:7', command: --replSet rs}
                b: *member
                c: *member
                d: {image: 'mongo:7', entrypoint: [bash, /go.sh], volumes: ['./form.sh:/go.sh']}
                """);

        assertEquals(
                "n1 is a:27017, n2 is b:27017; beside them service.c (arbiter), service.d (job)", layout.toString());
    }

    @Test
    void sentinelsHaveTheirOwnPortAndPassword() throws IOException {
        Files.writeString(directory.resolve("s.conf"), "port 5000\nrequirepass watch\nsentinel monitor m one 6379 1\n");
        ProjectLayout layout = recognize("""
                one: {image: valkey/valkey, command: valkey-server --requirepass $WORD, environment: {WORD: 'a;b c'}}
                two: {image: valkey/valkey, command: valkey-server --port 7000 --replicaof one 6379, expose: [6379]}
                three: {image: valkey/valkey, command: valkey-server /s.conf --sentinel, volumes: ['./s.conf:/s.conf']}
                """);

        assertEquals("redis-sentinel", system);
        assertEquals(List.of("one:6379", "two:7000"), layout.entries(layout.nodes()));
        assertEquals(5000, layout.port("n2", "sentinel"));
        assertEquals("a;b c", layout.login(system, "redis").get("password"));
        assertEquals("watch", layout.login(system, "sentinel").get("password"));
    }

    @Test
    void thePrimarysSecretIsTheLoginAndIsMasked() throws IOException {
        Files.writeString(directory.resolve("word"), "hunter2\n");
        ProjectLayout layout = recognize("""
                copy: {image: postgres, environment: {POSTGRES_USER: copier, SOURCE: main}}
                main:
                  image: postgres
                  environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD_FILE: /run/secrets/pw}
                  volumes: ['./word:/run/secrets/pw']
                """);

        assertEquals("postgres-replica", system);
        assertEquals(
                Map.of("user", "shop", "password", "hunter2", "database", "postgres"), layout.login(system, "sql"));
        assertEquals("pw=*** ***2", layout.roles.masked("pw=hunter2 hunter22"));
    }

    @Test
    void thePasswordsOfAllServicesAreMasked() throws IOException {
        Files.writeString(directory.resolve("n.conf"), "authorization {\n  token: \"t0ken\"\n}\n");
        Roles roles = Projects.roles(directory, """
                services:
                  a: {image: mariadb, environment: {MARIADB_PASSWORD: word-two, MARIADB_ROOT_PASSWORD: word}}
                  b: {image: nats, volumes: ['./n.conf:/n.conf']}
                  c: {image: shop, environment: {QUEUE: 'amqp://shop:in-url@queue', ASK_PASSWORD: 'true'}}
                """);

        assertEquals(
                "mariadb -p*** *** *** shop:***@ true password",
                roles.masked("mariadb -pword word-two t0ken shop:in-url@ true password"));
        assertEquals(
                "a b", Projects.roles(directory, "services: {a: {image: x}}").masked("a b"));
    }

    @Test
    void aSecretIsKnownByItsNameOrItsPlace() throws IOException {
        Files.writeString(directory.resolve("key"), "#line-one\nline-two\n");
        Files.writeString(directory.resolve("r.conf"), "sentinel auth-pass m conf1\nuser app on ~* >conf2\n");
        Files.writeString(directory.resolve("i.sql"), "CREATE USER u PASSWORD 'sql1'; PRIMARY KEY (name)");
        Roles roles = Projects.roles(directory, """
                services:
                  a:
                    image: shop
                    command: shop --api-key flag1
                    secrets: [key]
                    volumes: ['./r.conf:/r.conf', './i.sql:/i.sql']
                    environment: {HTTP_TOKEN: env1, DB_PASSWD: $ENV2, AWS_SECRET_ACCESS_KEY: /long/and+odd, apiKey: "env3\\nenv4",
                                  TOKEN_TTL: 3600, TLS_KEY_FILE: /tls/pem, KEYSPACE: orders, AUTH_METHOD: trust}
                secrets: {key: {file: key}}
                """);

        assertEquals(
                "*** ".repeat(11) + "x***x",
                roles.masked(
                        "#line-one line-two conf1 conf2 sql1 flag1 env1 $ENV2 env3 env4 %2Flong%2Fand%2Bodd x/long/and+oddx"));
        String plain = "3600 /tls/pem orders trust (name)";
        assertEquals(plain, roles.masked(plain));
    }

    @Test
    void loginsAreMaskedButTheWordsOfACrashAreNot() throws IOException {
        Roles roles = Projects.roles(directory, """
                services:
                  a:
                    image: spilo
                    command: etcdctl --user root:second; curl -H 'Authorization:Bearer third'
                    environment: {PGPASSWORD_SUPERUSER: first, AUTH_LOG_LEVEL: error, ON_BAD_TOKEN: panic}
                """);

        assertEquals("fatal error: panic: *** *** ***", roles.masked("fatal error: panic: first second third"));
    }

    @Test
    void anImageBuiltFromMariadbMayBeCalledMysql() throws IOException {
        recognize("a: {image: shop-mysql, build: {context: ., dockerfile_inline: FROM mariadb}}");

        assertEquals("mariadb", system);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | 1 | a: {image: redis}
            true | 1 | a: {image: redis, command: --appendonly yes --appendfsync always}
            false | 3 | a: {image: redis, scale: 3} ~s: {image: redis-sentinel}
            false | 2 | a: {image: redis, scale: 3} ~s: {image: redis-sentinel, scale: 3}
            true | 1 | a: {image: postgres, tmpfs: /tmp}
            false | 1 | a: {image: postgres, tmpfs: /var/lib/postgresql/data}
            false | 1 | a: {image: postgres, command: -c synchronous_commit=off}
            false | 1 | a: {image: consul}
            true | 2 | a: {image: consul, command: agent -server, scale: 3}
            true | 2 | a: {image: nats, command: -js, scale: 2}
            """)
    void aProjectPromisesOnlyWhatItsSettingsKeep(boolean survivesCrash, int quorum, String services)
            throws IOException {
        ProjectLayout layout = recognize(services.replace('~', '\n'));

        Promises promises = layout.restricted(
                        ShippedSystems.named(system).orElseThrow().traits().store(), line -> {})
                .promises();

        assertEquals(survivesCrash, promises.survives().contains(Promises.Hazard.CRASH));
        assertEquals(quorum, promises.quorum(layout.nodes().size()));
    }

    @Test
    void aBrokerIsReachedWhereItAdvertisesItsName() throws IOException {
        ProjectLayout layout = recognize("""
                a: {image: apache/kafka, ports: [9092], environment: {KAFKA_ADVERTISED_LISTENERS: 'OUT://localhost:9092,IN://a:19092'}}
                b: {image: apache/kafka, environment: {KAFKA_PROCESS_ROLES: controller}}
                c: {image: apache/kafka, command: kafka-topics.sh --create}
                """);

        assertEquals("kafka", system);
        assertEquals("n1 is a:19092; beside them service.b (coordinator), service.c (job)", layout.toString());
    }

    @Test
    void aLoneCoordinatorIsNotTheStoreBesideSeveralServers() throws IOException {
        ProjectLayout layout = recognize("a: {image: zookeeper}\nb: {image: ledger, scale: 2, expose: [7000]}");

        assertEquals(List.of("b:7000"), layout.entries(layout.nodes()));
    }

    @Test
    void theJobThatCreatesARedisClusterIsNoNode() throws IOException {
        ProjectLayout layout = recognize("""
                a: {image: redis, command: redis-server --cluster-enabled yes --port 7000 --requirepass word}
                b: {image: redis, command: redis-server --cluster-enabled yes --port 7001 --requirepass word}
                create: {image: redis, command: 'redis-cli --cluster create a:7000 b:7001 --cluster-yes'}
                """);

        assertEquals("redis-cluster", system);
        assertEquals(List.of("a:7000", "b:7001"), layout.entries(layout.nodes()));
        assertEquals(List.of(), layout.doubtful());
        assertEquals("word", layout.login(system, "redis").get("password"));
    }

    @Test
    void whatTheFileLeavesOpenIsDoubted() throws IOException {
        ProjectLayout layout = recognize("""
                a: {image: redis}
                b: {image: redis, command: redis-server --replicaof a 6379}
                cache: {image: redis}
                odd: {image: redis, command: /opt/mystery a}
                """);

        assertEquals(List.of("cache:6379", "odd:6379"), layout.doubtful());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec docker-entrypoint.sh \"$@\"",
                "docker-entrypoint.sh -c hot_standby=on",
                "pg_basebackup -h main -D /data -PR; $SERVER"
            })
    void aReplicaThatWaitsWithAClientIsNoJob(String start) throws IOException {
        Files.writeString(directory.resolve("copy.sh"), "until pg_isready -h main; do sleep 1; done\n" + start);
        ProjectLayout layout = recognize("""
                copy: {image: postgres, entrypoint: /copy.sh, command: %s, volumes: ['./copy.sh:/copy.sh']}
                main: {image: postgres}
                """.formatted(start.contains("$@") ? "postgres" : "[]"));

        assertEquals("postgres-replica", system);
        assertEquals("n1 is copy:5432, n2 is main:5432", layout.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            router | a: {image: nats, command: -js --cluster_name c} ~b: {image: nats, command: --cluster_name c}
            client | a: {image: bitnami/consul} ~b: {image: bitnami/consul, environment: [CONSUL_AGENT_MODE=client]}
            """)
    void aServerWithoutDataIsNoNode(String role, String services) throws IOException {
        ProjectLayout layout = recognize(services.replace('~', '\n'));

        assertEquals(List.of("n1"), layout.nodes());
        assertEquals(role, layout.role("service.b"));
    }

    @Test
    void anApplicationThatMountsTheStoresSettingsIsDoubted() throws IOException {
        Files.writeString(directory.resolve("g.cnf"), "wsrep_cluster_name=g\nwsrep_cluster_address=gcomm://a,b\n");
        ProjectLayout layout = recognize("""
                a: &member {image: mariadb, volumes: ['./g.cnf:/etc/mysql/conf.d/g.cnf']}
                b: *member
                web: {image: node, command: npm start, ports: ['80:80'], volumes: ['.:/app']}
                """);

        assertEquals(List.of("web:3306"), layout.doubtful());
    }

    @Test
    void aDockerfileMayCopyTheConfigurationIntoAnyDirectory() throws IOException {
        Files.writeString(directory.resolve("Dockerfile"), "FROM patroni\nCOPY p.yml /home/db\n");
        Files.writeString(directory.resolve("p.yml"), "superuser: {username: boss, password: word }\n");

        assertEquals(
                Map.of("user", "boss", "password", "word"),
                recognize("a: {build: .}").login(system, "sql"));
    }

    @Test
    void anOptionEndsBeforeTheNextOne() throws IOException {
        ProjectLayout layout = recognize("""
                a: {image: mariadb, command: --wsrep_cluster_name=g --wsrep_node_address=a}
                b: {image: mariadb, command: --wsrep_cluster_name=g --wsrep_node_address=b}
                """);

        assertEquals("galera", system);
        assertEquals(List.of(), layout.doubtful());
    }

    @Test
    void aValueOfZeroDoesNotHideThePortOfAnUnknownStore() throws IOException {
        ProjectLayout layout = recognize("kv: {image: kv, ports: ['7001:7000'], environment: {RANK: 0}}");

        assertEquals("", system);
        assertEquals("n1 is kv:7000", layout.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            could be a or b | a: {image: postgres} ~b: {image: redis}
            could be a or b | a: {image: zookeeper, scale: 3} ~b: {image: solr, depends_on: [a]}
            could be a or b | a: {image: etcd, scale: 3} ~b: {image: ledger, scale: 3}
            enable JetStream | a: {image: nats}
            uses Percona | a: {image: percona/percona-xtradb-cluster}
            failover by repmgr | a: {image: bitnami/postgresql-repmgr, scale: 2}
            TLS or SASL | a: {image: kafka, environment: ['KAFKA_ADVERTISED_LISTENERS=SSL://a:9093']}
            separate clusters | a: {image: mongo, command: --replSet x, scale: 2} ~b: {image: mongo, command: --replSet y, scale: 2}
            uses sharding | a: {image: mongo, command: mongod --shardsvr}
            show no cluster | a: {image: mariadb} ~b: {image: mariadb, depends_on: [a]}
            No service starts | a: {image: etcd, command: sleep infinity}
            """)
    void refusesWhereNoChoiceIsPlain(String reason, String services) {
        Exception refusal = assertThrows(
                SystemFileException.class,
                () -> recognize(services.replace('~', '\n')).doubtful());

        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    }
}
