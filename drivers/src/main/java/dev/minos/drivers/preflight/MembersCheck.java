package dev.minos.drivers.preflight;

import dev.minos.fault.RaftControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the list of members has every node. Adding and removing one would disturb the cluster. */
record MembersCheck(Session session, RaftControl control) {

    @Nullable
    Finding attempt() {
        String mistake;
        try {
            List<String> missing = new ArrayList<>(session.nodes());
            missing.removeAll(control.members());
            mistake = missing.isEmpty()
                    ? null
                    : "lacks " + String.join(", ", missing.stream().sorted().toList());
        } catch (IOException e) {
            mistake = "cannot be read";
        }
        Exchange list = control instanceof Traced traced ? traced.latest() : null;
        // Without a leader no request is sent, which says nothing about the file.
        if (list == null) {
            return null;
        }
        session.report(list);
        return mistake == null
                ? null
                : Finding.ofRequest(
                        "The list of members " + mistake + ". Check the request, 'items' and 'name'.", list);
    }
}
