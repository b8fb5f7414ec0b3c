package dev.minos.checker.txn.internal.graph;

import dev.minos.checker.txn.internal.observe.Ints;

/**
 * The strongly connected components of a view (Tarjan, without recursion). No edge leads to a component with a higher
 * number. Immutable.
 */
final class Components {
    /** 0 before a node is visited, then its lowest known visit number, finally the complement of its component. */
    private final int[] marks;

    private int count;

    Components(View view) {
        marks = new int[view.nodes()];
        Ints frames = new Ints();
        Ints waiting = new Ints();
        for (int root = 0; root < marks.length; root++) {
            if (marks[root] == 0) {
                visit(view, root, frames, waiting);
            }
        }
    }

    /** A visit number is the height of {@code waiting}, which is unique among the nodes that have no component yet. */
    private void visit(View view, int root, Ints frames, Ints waiting) {
        int node = root;
        int edge = view.begin(node);
        waiting.add(node);
        marks[node] = waiting.size();
        while (true) {
            int target = edge < view.end(node) ? view.follow(node, edge) : View.NO_NODE;
            if (target != View.NO_NODE && marks[target] == 0) {
                frames.add(node);
                frames.add(edge);
                node = target;
                edge = view.begin(node);
                waiting.add(node);
                marks[node] = waiting.size();
            } else if (edge < view.end(node)) {
                if (target != View.NO_NODE && marks[target] > 0) {
                    marks[node] = Math.min(marks[node], marks[target]);
                }
                edge++;
            } else {
                close(node, waiting);
                if (frames.size() == 0) {
                    return;
                }
                edge = frames.removeLast();
                node = frames.removeLast();
            }
        }
    }

    private void close(int node, Ints waiting) {
        int height = marks[node];
        if (waiting.get(height - 1) == node) {
            while (waiting.size() >= height) {
                marks[waiting.removeLast()] = ~count;
            }
            count++;
        }
    }

    int of(int node) {
        return ~marks[node];
    }

    boolean hasCycle() {
        return count < marks.length;
    }
}
