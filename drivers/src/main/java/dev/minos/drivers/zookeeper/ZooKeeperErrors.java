package dev.minos.drivers.zookeeper;

import dev.minos.drivers.preflight.Exchange;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an error code proves that its call had no effect. Any code that no rule names leaves it indeterminate.
 *
 * @param rules those of the system file, which come before the built-in ones
 */
record ZooKeeperErrors(Map<Code, Exchange.Rule> rules) {
    static final String FAIL = "fail";
    static final String UNKNOWN = "unknown";

    /** The leader found another state than the call assumed, and a quorum logged that rejection. */
    private static final Set<Code> CONFLICTS = Set.of(Code.NONODE, Code.NODEEXISTS, Code.BADVERSION);
    /** Rejected before anything was proposed. */
    private static final Set<Code> REJECTIONS = Set.of(
            Code.NOAUTH, Code.INVALIDACL, Code.NOTEMPTY, Code.BADARGUMENTS, Code.NOTREADONLY, Code.QUOTAEXCEEDED);
    /** The client library reports these for calls that were in flight when the connection or session ended. */
    private static final Set<Code> SILENCES = Set.of(
            Code.CONNECTIONLOSS, Code.SESSIONEXPIRED, Code.AUTHFAILED, Code.OPERATIONTIMEOUT, Code.REQUESTTIMEOUT);

    ZooKeeperErrors {
        rules = Map.copyOf(rules);
    }

    static boolean isConflict(Code code) {
        return CONFLICTS.contains(code);
    }

    static boolean isSilence(Code code) {
        return SILENCES.contains(code);
    }

    /** Whether a system file may not have a rule for it. */
    static boolean isFixed(Code code) {
        return isConflict(code) || isSilence(code);
    }

    /** Null if no rule explains the code. */
    Exchange.@Nullable Rule ruleFor(Code code) {
        Exchange.Rule rule = rules.get(code);
        return rule == null && (isConflict(code) || REJECTIONS.contains(code))
                ? new Exchange.Rule("zookeeper driver", code + " means that the call had no effect", FAIL)
                : rule;
    }

    boolean hadNoEffect(Code code) {
        Exchange.Rule rule = ruleFor(code);
        return rule != null && rule.means().equals(FAIL);
    }
}
