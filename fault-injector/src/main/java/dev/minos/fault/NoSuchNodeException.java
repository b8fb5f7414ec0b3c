package dev.minos.fault;

import java.util.List;

/** A fault names a node that the cluster does not have, and never will. */
public final class NoSuchNodeException extends CannotInjectException {
    private static final long serialVersionUID = 1L;

    private final String node;

    public NoSuchNodeException(String node, List<String> nodes) {
        super("there is no node " + node + " among " + nodes);
        this.node = node;
    }

    public String node() {
        return node;
    }
}
