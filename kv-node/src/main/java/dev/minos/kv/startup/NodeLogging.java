package dev.minos.kv.startup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import dev.minos.kv.Logfmt;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * The logging of a node's process: one line for each event, on standard error. Logback is configured in code, because
 * parsing a configuration file takes a tenth of the start-up time.
 */
public final class NodeLogging implements SLF4JServiceProvider {
    /** Held here, because java.util.logging forgets the level of a logger that is not referenced. */
    private static final java.util.logging.Logger GRPC =
            java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty");

    private final LoggerContext context = new LoggerContext();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new LogbackMDCAdapter();

    /** Call it before the first logger is created. A program that only embeds a node keeps its own logging. */
    public static void install() {
        System.setProperty("slf4j.provider", NodeLogging.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty("org.jboss.logging.provider", "slf4j");
        GRPC.setLevel(java.util.logging.Level.SEVERE);
    }

    @Override
    public void initialize() {
        context.setMDCAdapter(mdc);
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(standardError());
        // Ratis warns of every refused connection while a peer is down; -Dminos.log.level=WARN shows that.
        root.setLevel(level("minos.log.level", Level.ERROR));
        context.getLogger("dev.minos").setLevel(Level.INFO);
        // Changes of role and leader.
        context.getLogger("org.apache.ratis.server.RaftServer$Division")
                .setLevel(level("minos.raft.log.level", Level.INFO));
        // It logs stack traces of exceptions that it also throws.
        context.getLogger("org.apache.ratis.util.LifeCycle").setLevel(Level.OFF);
        context.start();
    }

    private static Level level(String property, Level otherwise) {
        return Level.toLevel(System.getProperty(property, System.getenv(property)), otherwise);
    }

    private ConsoleAppender<ILoggingEvent> standardError() {
        Logfmt layout = new Logfmt();
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }
}
