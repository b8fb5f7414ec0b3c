package dev.minos.history.internal.rows;

import java.util.List;
import java.util.Locale;

/** What a column holds, and the names that it may have, in order of preference. */
public enum Column {
    PROCESS("process processid client clientid thread threadid worker workerid pid"),
    F("f op operation function action method type"),
    KEY("key"),
    VALUE("value val input new newvalue"),
    /** Only beside another column of values. */
    NEW("new newvalue"),
    EXPECTED("expected expectedvalue old oldvalue"),
    START("start started begin call invoke invoked invocation"),
    END("end ended finish finished return complete completed completion stop"),
    /** Only in place of the start or the end. */
    DURATION("duration dur latency elapsed took"),
    OUTCOME("outcome status success ok type result"),
    RESULT("output result"),
    ERROR("error err errormessage errormsg errmsg exception errorcode errcode errno"),
    ACTUAL("actual"),
    MODE("mode"),
    NODE("node");

    private final String names;

    Column(String names) {
        this.names = names;
    }

    List<String> names() {
        return List.of(names.split(" ", -1));
    }

    /** The documented name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
