package dev.minos.fault;

import dev.minos.fault.internal.support.Names;

/** The direction from one node to another; a two-way connection uses two links. Prints as {@code n1>n2}. */
public record Link(String from, String to) implements Comparable<Link> {

    public Link {
        Names.check(from);
        Names.check(to);
        if (from.equals(to)) {
            throw new IllegalArgumentException("a link needs two different nodes, not " + from + " twice");
        }
    }

    /** Reads {@code n1>n2}. */
    public static Link parse(String text) {
        int arrow = text.indexOf('>');
        if (arrow < 0) {
            throw new IllegalArgumentException("expected a link such as n1>n2, not '" + text + "'");
        }
        return new Link(text.substring(0, arrow), text.substring(arrow + 1));
    }

    public Link reversed() {
        return new Link(to, from);
    }

    @Override
    public int compareTo(Link other) {
        int byFrom = from.compareTo(other.from);
        return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }

    @Override
    public String toString() {
        return from + ">" + to;
    }
}
