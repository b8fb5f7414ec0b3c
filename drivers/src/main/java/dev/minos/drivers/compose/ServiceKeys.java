package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.system.internal.spi.SystemFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the copy does with each key of a service in the Compose specification, as Docker Compose 5.5 has it. A key that is
 * not listed here is refused: it may be one that Compose acts on only when it starts a container itself.
 */
final class ServiceKeys {
    /** Compose or the engine acts on these when the container is created. */
    private static final List<String> PASSED = words("""
            annotations attach blkio_config build cap_add cap_drop cgroup cgroup_parent command configs container_name
            cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec
            deploy device_cgroup_rules dns dns_opt dns_search domainname entrypoint env_file environment expose extra_hosts
            gpus group_add healthcheck hostname image init ipc isolation mem_limit mem_reservation mem_swappiness
            memswap_limit oom_kill_disable oom_score_adj pid pids_limit platform privileged pull_policy read_only runtime
            secrets security_opt shm_size stdin_open stop_signal storage_opt sysctls tmpfs tty ulimits user userns_mode uts
            volumes volumes_from working_dir""");
    /** Minos acts on these itself, because it orders, starts and connects the containers. */
    private static final List<String> TAKEN_OVER = words(
            "depends_on links network_mode networks post_start pre_stop profiles restart scale stop_grace_period");
    /** Labels could enrol the copy with the user's proxy or monitoring, and a second start needs the first one's image. */
    private static final List<String> DROPPED =
            words("develop external_links label_file labels logging mac_address ports pull_refresh_after");
    /** Those that the Compose file of the copy does not have. */
    static final List<String> REMOVED =
            Stream.concat(TAKEN_OVER.stream(), DROPPED.stream()).toList();

    private static final String WIDE_CAPABILITY = "(?i)(CAP_)?(ALL|SYS_(ADMIN|BOOT|MODULE|RAWIO|TIME))";

    private ServiceKeys() {}

    private static List<String> words(String text) {
        return List.of(text.split("\\s+", -1));
    }

    /** Lines for the user that name what is dropped, and what reaches outside the copy. */
    static List<String> review(ComposeFile file) throws SystemFileException {
        SortedSet<String> dropped = new TreeSet<>();
        List<String> lines = new ArrayList<>();
        for (Service service : file.services()) {
            for (String key : given(service.json())) {
                if (DROPPED.contains(key)) {
                    dropped.add(key);
                } else if (!PASSED.contains(key) && !TAKEN_OVER.contains(key)) {
                    throw file.mistake(
                            service.name(),
                            "has '" + key + "', which Minos does not support. Override that in a second --compose file,"
                                    + " or give the service a profile.");
                }
            }
            try {
                Duration ignored = service.stopGracePeriod();
            } catch (IllegalArgumentException e) {
                throw file.mistake(service.name(), "has an invalid 'stop_grace_period': " + e.getMessage() + ".");
            }
            service.json().path("networks").forEach(use -> dropped.addAll(beyond(use, "aliases ipv4_address")));
            List<String> reaching = reaching(service.json());
            if (!reaching.isEmpty()) {
                lines.add("warning: " + service.name() + " can reach outside the copy through "
                        + String.join(", ", reaching));
            }
        }
        file.section("networks").forEach(network -> dropped.addAll(beyond(network, "name ipam internal external")));
        if (!dropped.isEmpty()) {
            lines.add(0, "dropped: " + String.join(", ", dropped));
        }
        return lines;
    }

    /** The keys that say something. Those with an underscore in front are podman-compose's own. */
    private static List<String> given(JsonNode json) {
        return Service.names(json).stream()
                .filter(key -> json.hasNonNull(key) && !key.startsWith("x-") && !key.startsWith("_"))
                .filter(key -> !json.get(key).toString().matches("\\[]|\\{}|false"))
                .toList();
    }

    private static List<String> beyond(JsonNode network, String honoured) {
        return given(network).stream()
                .filter(key -> !words(honoured).contains(key)
                        && !network.get(key).asText().equals("bridge"))
                .map(key -> "networks." + key)
                .toList();
    }

    private static List<String> reaching(JsonNode json) {
        return Stream.of(
                        Stream.of("privileged", "device_cgroup_rules", "gpus").filter(given(json)::contains),
                        Stream.of("pid", "ipc", "uts", "cgroup", "userns_mode")
                                .filter(key -> json.path(key).asText().equals("host"))
                                .map(key -> key + ": host"),
                        Service.texts(json.path("cap_add")).stream()
                                .filter(capability -> capability.matches(WIDE_CAPABILITY))
                                .map(capability -> "cap_add: " + capability),
                        Stream.of("extra_hosts: host-gateway")
                                .filter(any ->
                                        json.path("extra_hosts").toString().contains("host-gateway")))
                .flatMap(found -> found)
                .toList();
    }
}
