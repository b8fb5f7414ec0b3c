package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.fault.internal.support.Bundled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A row of {@code products.yaml}, which explains the keys. */
record Product(JsonNode row) {
    private static final JsonNode TABLE = Engine.JSON.valueToTree(
            new Load(LoadSettings.builder().build()).loadFromString(Bundled.text(Product.class, "products.yaml")));
    static final Product UNKNOWN = new Product(TABLE.path("unknown"));
    static final String LEAD = TABLE.path("lead").asText();
    static final String CONFIGURATION = TABLE.path("configuration").asText();

    static Product named(String name) {
        return all().filter(one -> one.texts("names").contains(name)).findAny().orElse(UNKNOWN);
    }

    static Product of(Startup startup) {
        Stream<Product> fitting = Stream.of("by-command", "by-script", "by-image")
                .flatMap(rule -> all().filter(product -> startup.shows(product.rule(rule))));
        return fitting.findFirst().orElse(UNKNOWN);
    }

    private static Stream<Product> all() {
        return StreamSupport.stream(TABLE.path("products").spliterator(), false).map(Product::new);
    }

    /** A pattern under {@code rules}, filled from this row. A key that the row lacks matches nothing. */
    String rule(String name) {
        String pattern = TABLE.path("rules").path(name).asText();
        for (String key : List.of("runs", "image", "signs", "starts", "tools", "variant", "sharded", "stores")) {
            pattern = pattern.replace("<" + key + ">", "(?:" + row.path(key).asText("(?!)") + ")");
        }
        return pattern;
    }

    List<String> texts(String path) {
        return Service.texts(row.at("/" + path));
    }

    /** The first name in a mapping of the row whose pattern the service shows. */
    Optional<String> shown(String key, Startup startup) {
        Stream<String> names = Service.names(row.path(key)).stream();
        return names.filter(name -> startup.shows(row.get(key).get(name).asText()))
                .findFirst();
    }

    /** The values of a list of settings, each from the first of the services that has it. */
    Stream<String> values(String path, List<Startup> services) {
        return texts(path).stream()
                .flatMap(setting -> setting.startsWith("=")
                        ? Stream.of(setting.substring(1))
                        : services.stream().flatMap(service -> service.values(setting)));
    }

    Map<String, String> login(List<Startup> services) {
        for (int way = 0; way < row.path("login").size(); way++) {
            Map<String, String> login = new HashMap<>();
            for (String field : Service.names(row.get("login").get(way))) {
                values("login/" + way + "/" + field, services).limit(1).forEach(value -> login.put(field, value));
            }
            if (login.size() == row.get("login").get(way).size()) {
                return login;
            }
        }
        return Map.of();
    }
}
