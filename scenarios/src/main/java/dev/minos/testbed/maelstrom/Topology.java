package dev.minos.testbed.maelstrom;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The neighbours that {@code broadcast} suggests to the nodes, in Maelstrom's order. */
public enum Topology {
    GRID,
    LINE,
    TOTAL,
    TREE,
    TREE2,
    TREE3,
    TREE4;

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    Map<String, List<String>> neighbours(List<String> nodes) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            all.put(
                    nodes.get(i),
                    around(i, nodes.size())
                            .filter(other -> other >= 0 && other < nodes.size())
                            .mapToObj(nodes::get)
                            .toList());
        }
        return all;
    }

    /** May include numbers that no node has. */
    private IntStream around(int node, int count) {
        int width = (int) Math.ceil(Math.sqrt(count));
        return switch (this) {
            case GRID ->
                IntStream.of(
                        node + width,
                        node - width,
                        (node + 1) % width == 0 ? -1 : node + 1,
                        node % width == 0 ? -1 : node - 1);
            case LINE -> IntStream.of(node - 1, node + 1);
            case TOTAL -> IntStream.range(0, count).filter(other -> other != node);
            case TREE, TREE2 -> inTree(node, 2);
            case TREE3 -> inTree(node, 3);
            case TREE4 -> inTree(node, 4);
        };
    }

    private static IntStream inTree(int node, int children) {
        return IntStream.concat(
                IntStream.of(Math.floorDiv(node - 1, children)),
                IntStream.rangeClosed(node * children + 1, node * children + children));
    }
}
