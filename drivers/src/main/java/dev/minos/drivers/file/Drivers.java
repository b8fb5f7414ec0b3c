package dev.minos.drivers.file;

import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.http.HttpKind;
import dev.minos.drivers.jdbc.JdbcKind;
import dev.minos.drivers.process.ProcessKind;
import dev.minos.drivers.redis.RedisKind;
import dev.minos.drivers.zookeeper.ZooKeeperKind;
import dev.minos.yaml.YamlMap;
import java.util.List;

/** The drivers that a system file can choose. */
public final class Drivers {
    /** The first is the default. */
    public static final List<DriverKind> ALL =
            List.of(HttpKind.KIND, JdbcKind.KIND, ProcessKind.KIND, RedisKind.KIND, ZooKeeperKind.KIND);

    private Drivers() {}

    public static DriverKind of(YamlMap file) {
        return Fields.word(file, "driver", ALL.toArray(DriverKind[]::new), DriverKind::name, ALL.get(0));
    }

    /** A key that only other drivers read suggests that {@code driver} is wrong or missing. */
    public static void refuseKeysOfOthers(YamlMap file, DriverKind chosen, List<String> common) {
        for (String key : file.keys()) {
            List<String> owners = ALL.stream()
                    .filter(kind -> kind.keys().contains(key))
                    .map(kind -> "'driver: " + kind.name() + "'")
                    .toList();
            if (!owners.isEmpty() && !common.contains(key) && !chosen.keys().contains(key)) {
                throw file.mistake(
                        key,
                        "'" + key + "' is a key of " + String.join(" or ", owners) + ", but this file's driver is "
                                + chosen.name() + (file.has("driver") ? "." : ", the default."));
            }
        }
    }
}
