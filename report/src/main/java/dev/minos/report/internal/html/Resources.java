package dev.minos.report.internal.html;

import dev.minos.fault.internal.support.Bundled;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;

/** The style sheets and scripts that every page carries inside it. */
final class Resources {
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/" + chartVersion();

    private Resources() {}

    /** uPlot, the chart library: a small canvas plotter without dependencies, with its MIT licence as that asks for. */
    static String chartScript() {
        return "/*! uPlot\n" + text(UPLOT + "/LICENSE") + "*/\n" + text(UPLOT + "/dist/uPlot.iife.min.js");
    }

    static String chartStyle() {
        return text(UPLOT + "/dist/uPlot.min.css");
    }

    /** As the build pins it: the jar says which one it is. */
    private static String chartVersion() {
        Properties jar = new Properties();
        try {
            jar.load(new StringReader(text("/META-INF/maven/org.webjars.npm/uplot/pom.properties")));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the version of uPlot", e);
        }
        return jar.getProperty("version");
    }

    static String text(String name) {
        return Bundled.text(Resources.class, name.startsWith("/") ? name : "/dev/minos/report/" + name);
    }
}
