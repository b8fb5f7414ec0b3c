package dev.minos.report.internal.server;

import dev.minos.scenario.internal.judge.stored.Standing;
import java.io.IOException;

/** The directory of a search. The module that can read it depends on this one, so it implements this. */
public interface ListedSearch {
    /** Its row, which has this path. */
    RunsIndex.Entry entry(String path) throws IOException;

    Standing standing() throws IOException;

    /** Its page, as its journals are now. */
    String html() throws IOException;
}
