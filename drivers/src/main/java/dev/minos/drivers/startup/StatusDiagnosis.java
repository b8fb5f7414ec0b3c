package dev.minos.drivers.startup;

import dev.minos.drivers.preflight.Excerpt;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares the nodes' status responses with the system file.
 *
 * <p>A field that is missing, null or empty proves nothing: etcd omits {@code leader} until it has one, and other stores
 * report {@code ""}, {@code 0} or {@code None}. A pointer counts as wrong only if the response has the wanted value
 * somewhere else.
 */
record StatusDiagnosis(StatusRules rules, List<StatusResponse> responses) {
    private static final Set<Integer> NOT_THE_REQUEST = Set.of(400, 401, 403, 404, 405, 406, 411, 415, 501);
    private static final Pattern STARTING =
            Pattern.compile("leader|elect|quorum|starting|not ready|initiali[sz]|bootstrap", Pattern.CASE_INSENSITIVE);
    private static final Pattern NOT_HTTP =
            Pattern.compile("not an HTTP|invalid protocol|status line|SSL|PKIX|certificate|subject alternative");
    private static final Pattern LEADER_FIELD =
            Pattern.compile("lead|master|primary|coordinator", Pattern.CASE_INSENSITIVE);

    private static final Pattern MEMBER_FIELD = Pattern.compile(
            "/\\d+(/|$)|vot|candidate|seed|boot|first|join|peer|member|last|prev", Pattern.CASE_INSENSITIVE);

    /** Why the node of this response is not ready; null if it is. */
    @Nullable
    Diagnosis of(StatusResponse one) {
        if (one.response().status() != 200) {
            return notOk(one);
        }
        boolean needsJson = rules.leader() != null || !rules.where().isEmpty();
        if (needsJson && one.json().isMissingNode()) {
            String key = rules.leader() == null ? "where" : "leader";
            String pointer = Objects.requireNonNullElseGet(
                    rules.leader(), () -> rules.where().keySet().iterator().next());
            return diagnosis(
                    key,
                    "The status response is not JSON, so the pointer '" + pointer + "' finds nothing.",
                    one,
                    isStarting(one) || one.response().body().isBlank() ? null : Diagnosis.LIKELY);
        }
        Diagnosis unmet = null;
        for (Map.Entry<String, String> condition : new TreeMap<>(rules.where()).entrySet()) {
            if (unmet == null && !condition.getValue().equals(one.at(condition.getKey()))) {
                unmet = unmet(one, condition.getKey(), condition.getValue());
            }
        }
        return unmet != null || rules.leader() == null ? unmet : leader(one, rules.leader());
    }

    private Diagnosis notOk(StatusResponse one) {
        Exchange.Response response = one.response();
        if (responses.stream()
                .anyMatch(other ->
                        other.response().status() == 200 || (other.response().arrived() && !response.arrived()))) {
            return new Diagnosis(
                    "",
                    "Other nodes answer the status request, but this one "
                            + (response.arrived() ? "refuses it." : "does not."),
                    one,
                    null);
        }
        if (!response.arrived()) {
            return diagnosis(
                    StatusRules.REQUEST,
                    "The status request gets no HTTP response. Check that the node listens for HTTP on this address.",
                    one,
                    NOT_HTTP.matcher(response.body()).find() ? Diagnosis.LIKELY : null);
        }
        boolean cannotFit =
                (response.status() < 400 || NOT_THE_REQUEST.contains(response.status())) && !isStarting(one);
        return diagnosis(
                StatusRules.REQUEST,
                "The status request must return HTTP 200." + (cannotFit ? " Check its method, path and headers." : ""),
                one,
                cannotFit ? Diagnosis.LIKELY : null);
    }

    /** Error pages repeat the path, which may be {@code /leader}. */
    private static boolean isStarting(StatusResponse one) {
        String path = one.request().replaceFirst("^\\S+ https?://[^/]*", "").split("[ ?]", -1)[0];
        return STARTING.matcher(one.response().body().replace(path, "")).find();
    }

    private Diagnosis unmet(StatusResponse one, String pointer, String wanted) {
        String actual = one.at(pointer);
        if (actual == null) {
            String meant = one.lacks(pointer)
                    ? find(one, other -> wanted.equals(one.at(other)) && resembles(pointer, other))
                    : null;
            return diagnosis(
                    "where", findsNothing("where", pointer, meant), one, meant == null ? null : Diagnosis.CERTAIN);
        }
        boolean isTypo = actual.equalsIgnoreCase(wanted)
                || (wanted.matches("[A-Za-z]{4,}") && Suggestion.distance(actual, wanted) == 1)
                || (one.json().at(pointer).isBoolean() && !wanted.matches("true|false"));
        return diagnosis(
                "where",
                "'where' expects '" + wanted + "' at " + pointer + ", but the status response has '"
                        + Excerpt.of(actual) + "'.",
                one,
                isTypo ? Diagnosis.CERTAIN : null);
    }

    private @Nullable Diagnosis leader(StatusResponse one, String pointer) {
        String leader = one.at(pointer);
        if (leader == null || leader.isEmpty()) {
            return noLeader(one, pointer);
        }
        if (one.name() == null) {
            String id = String.valueOf(rules.id());
            String meant = find(one, other -> !other.equals(pointer) && resembles(id, other));
            boolean isElected = responses.stream().anyMatch(any -> hasElsewhere(any, leader, pointer));
            return diagnosis(
                    "id", findsNothing("id", id, meant), one, meant != null || isElected ? Diagnosis.LIKELY : null);
        }
        if (!isName(leader)) {
            return unknownLeader(one, pointer, leader);
        }
        if (responses.stream().filter(any -> leader.equals(any.name())).count() > 1) {
            return diagnosis(
                    "id",
                    "Several nodes have the id '" + Excerpt.of(leader) + "'. 'id' must differ between nodes.",
                    one,
                    isPlaceholder(leader) ? null : Diagnosis.LIKELY);
        }
        return responses.stream().allMatch(any -> leader.equals(any.at(pointer)))
                ? null
                : diagnosis(
                        "leader",
                        "The nodes do not name the same leader at " + pointer
                                + ". Check the pointer, and that 'command' and 'peers' join them into one cluster.",
                        one,
                        pointer.equals(rules.id()) ? Diagnosis.CERTAIN : null);
    }

    private Diagnosis noLeader(StatusResponse one, String pointer) {
        if (!one.lacks(pointer)) {
            return diagnosis("leader", "The status response names no leader at '" + pointer + "'.", one, null);
        }
        Predicate<String> namesLeader = other -> !other.equals(rules.id())
                && isName(one.at(other))
                && responses.stream().allMatch(any -> Objects.equals(any.at(other), one.at(other)));
        String meant = find(
                one,
                namesLeader.and(other ->
                        resembles(pointer, other) || LEADER_FIELD.matcher(other).find()));
        if (meant != null) {
            return diagnosis("leader", findsNothing("leader", pointer, meant), one, Diagnosis.CERTAIN);
        }
        // A field of any name in which several nodes agree on one of them, unless it lists members or votes.
        String agreed = responses.size() == 1
                ? null
                : find(
                        one,
                        namesLeader.and(other -> !MEMBER_FIELD.matcher(other).find()));
        return diagnosis(
                "leader", findsNothing("leader", pointer, agreed), one, agreed == null ? null : Diagnosis.LIKELY);
    }

    private Diagnosis unknownLeader(StatusResponse one, String pointer, String leader) {
        // With every node answering, a real name that none of them has will not become known by waiting.
        boolean isFlag = one.json().at(pointer).isBoolean();
        // Addresses and ids have digits; any other word counts only if a single node applies it to itself.
        long claimed = responses.stream()
                .filter(any -> hasElsewhere(any, leader, pointer))
                .count();
        boolean cannotFit = isFlag
                || (!isPlaceholder(leader)
                        && (leader.matches("(?s).*\\d.*") || (claimed == 1 && responses.size() > 1)));
        List<String> names = responses.stream()
                .map(any -> Excerpt.of(String.valueOf(any.name())))
                .toList();
        return diagnosis(
                isFlag ? "leader" : "id",
                "The leader at '" + pointer + "' is '" + Excerpt.of(leader) + "', but the nodes' ids are "
                        + String.join(", ", names) + ". 'leader' must point to a name, and 'id' must give each node's"
                        + " name in the same form.",
                one,
                cannotFit ? Diagnosis.LIKELY : null);
    }

    /** What stores report while they have no leader: {@code 0}, {@code -1}, {@code None}, an object of empty fields. */
    private static boolean isPlaceholder(String leader) {
        return leader.matches("(?is)-1|[^a-z1-9]*|[{\\[][^1-9]*|.*(none|null|nil|unknown|elect|no.?leader|n/a).*");
    }

    private static boolean hasElsewhere(StatusResponse response, String value, String pointer) {
        return !isPlaceholder(value)
                && find(response, other -> !other.equals(pointer) && value.equals(response.at(other))) != null;
    }

    private boolean isName(@Nullable String text) {
        return text != null && !text.isEmpty() && responses.stream().anyMatch(any -> text.equals(any.name()));
    }

    private static @Nullable String find(StatusResponse response, Predicate<String> wanted) {
        return response.scalars().keySet().stream().filter(wanted).findFirst().orElse(null);
    }

    /** Whether two pointers end in the same field but for case, punctuation or one edit. */
    private static boolean resembles(String pointer, String other) {
        return Suggestion.distance(field(pointer), field(other)) <= 1;
    }

    private static String field(String pointer) {
        return pointer.substring(pointer.lastIndexOf('/') + 1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[-_]", "");
    }

    private static String findsNothing(String key, String pointer, @Nullable String meant) {
        return "The '" + key + "' pointer " + pointer + " finds nothing in the status response."
                + (meant == null ? "" : " Did you mean " + Excerpt.of(meant) + "?");
    }

    private Diagnosis diagnosis(String key, String sentence, StatusResponse shown, @Nullable Duration grace) {
        return new Diagnosis(rules.location(key), sentence, shown, grace);
    }
}
