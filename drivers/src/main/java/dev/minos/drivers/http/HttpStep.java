package dev.minos.drivers.http;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Nodes;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A request outside the workload, which a file of any driver may describe. */
public record HttpStep(RequestTemplate request, String port, HttpApi api) {
    public static final List<String> KEYS = Fields.concat(RequestReader.ASK, List.of("port", RequestReader.BEFORE));

    private static final HttpApi.Requests NONE =
            new HttpApi.Requests(List.of(), Map.of(), Map.of(), Map.of(), Map.of(), null);

    /** @param isCheck whether a rule that means ok takes the place of the default, by which any 2xx succeeds */
    public static HttpStep read(YamlMap file, YamlMap yaml, NodeShape node, boolean isCheck) {
        List<ResponseRule> rules = yaml.has("answers") ? RequestReader.rules(yaml, "answers") : List.of();
        RequestTemplate request = isCheck && rules.stream().anyMatch(rule -> rule.means() == ResponseRule.Meaning.OK)
                ? RequestReader.operation(yaml, node.placeholders(), List.of())
                : RequestReader.control(yaml, node.placeholders());
        return new HttpStep(request, node.port(yaml), new HttpApi(HttpKind.tls(file), null, NONE));
    }

    /** Sends its {@code before} request to {@code node}, and itself to {@code receiver}. Fails unless both are ok. */
    public void send(Nodes nodes, String node, String receiver, Map<String, String> values, Duration timeout)
            throws IOException {
        Map<String, String> all = new HashMap<>(values);
        // A JSON pointer may name a key.
        all.put("key", "");
        if (request.before() != null) {
            all.put(RequestReader.BEFORE, value(nodes, node, request.before(), all, timeout));
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new IOException("interrupted");
        }
        value(nodes, receiver, request.withoutBefore(), all, timeout);
    }

    private String value(Nodes nodes, String node, RequestTemplate ask, Map<String, String> values, Duration timeout)
            throws IOException {
        try (Transport transport = new Transport(api, Map.of(node, nodes.address(node, port)), node, timeout)) {
            transport.resolveWith(nodes);
            Transport.Call call = transport.call(new Transport.Query("", ""), ask, values, Transport.Success.AS_RULED);
            if (!call.isOk()) {
                throw new IOException("the response of " + node + " to the request at " + ask.location() + " was "
                        + call.response().text());
            }
            return String.valueOf(call.reply().value());
        }
    }
}
