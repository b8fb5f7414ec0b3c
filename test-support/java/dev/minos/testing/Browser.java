package dev.minos.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * The Chromium of this machine without a window (Debian's packages chromium and chromium-driver). It keeps what the
 * console said and every address that was asked for. One thread.
 */
public final class Browser implements AutoCloseable {
    private static final List<Path> BROWSERS = List.of(
            Path.of("/usr/bin/chromium"), Path.of("/usr/bin/google-chrome"), Path.of("/usr/bin/chromium-browser"));
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
    private static final Pattern REQUEST = Pattern.compile(
            "\"method\":\"Network.requestWillBeSent\".*?\"request\":\\{.*?\"url\":\"([^\"]*)\"", Pattern.DOTALL);

    public final ChromeDriver driver;
    private final Path scratch;

    private Browser(ChromeDriver driver, Path scratch) {
        this.driver = driver;
        this.scratch = scratch;
    }

    /** Starts the browser with these further arguments, or skips the test where there is none. */
    public static Browser start(String... arguments) throws IOException {
        Path browser = BROWSERS.stream().filter(Files::isExecutable).findFirst().orElse(null);
        assumeTrue(
                browser != null && Files.isExecutable(DRIVER),
                "no Chromium with chromedriver under /usr/bin: the pages were not looked at");
        ChromeOptions options = new ChromeOptions();
        options.setBinary(String.valueOf(browser));
        options.addArguments(
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                "--window-size=1200,900");
        options.addArguments(arguments);
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        // Chromium leaves something in the temporary directory.
        Path scratch = Files.createTempDirectory("minos-browser-");
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .usingAnyFreePort()
                .withEnvironment(Map.of("TMPDIR", scratch.toString()))
                .build();
        ChromeDriver driver = new ChromeDriver(service, options);
        driver.manage().timeouts().pageLoadTimeout(Duration.ofSeconds(90)).scriptTimeout(Duration.ofSeconds(60));
        return new Browser(driver, scratch);
    }

    public Browser open(Path page) {
        return open(page.toUri().toString());
    }

    public Browser open(String address) {
        driver.get(address);
        return this;
    }

    public Browser size(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
        return this;
    }

    public Browser dark() {
        return media(Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    }

    public Browser light() {
        return media(Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "light"))));
    }

    public Browser print() {
        return media(Map.of("media", "print"));
    }

    private Browser media(Map<String, Object> media) {
        driver.executeCdpCommand("Emulation.setEmulatedMedia", media);
        return this;
    }

    public WebElement find(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    public List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** Draws every chart of a report, as a reader does who scrolls down. */
    public Browser scrollThrough() {
        run(
                "for (const c of document.querySelectorAll('.charts')) c.scrollIntoView({behavior: 'instant'});"
                        + "dispatchEvent(new Event('beforeprint')); dispatchEvent(new Event('afterprint')); scrollTo({top: 0, behavior: 'instant'});");
        await("!document.querySelector('.charts:empty')");
        return this;
    }

    public Object run(String script, Object... arguments) {
        Object result = driver.executeScript(script, arguments);
        return result == null ? "" : result;
    }

    /** Waits until the expression is true in the page. */
    public void await(String expression) {
        Await.until(
                () -> expression + " in the page; console: " + complaints(),
                Duration.ofSeconds(30),
                () -> Boolean.TRUE.equals(run("return !!(" + expression + ")")));
    }

    /** The whole page as a picture, where {@code -Dminos.screenshots=DIR} names a directory. */
    public void picture(String name) throws IOException {
        String screenshots = System.getProperty("minos.screenshots");
        if (screenshots != null) {
            Files.write(Files.createDirectories(Path.of(screenshots)).resolve(name + ".png"), screenshot());
        }
    }

    private byte[] screenshot() {
        long height =
                ((Number) run("return Math.ceil(document.documentElement.getBoundingClientRect().height)")).longValue();
        long width = ((Number) run("return innerWidth")).longValue();
        Map<String, Object> shot = driver.executeCdpCommand(
                "Page.captureScreenshot",
                Map.of(
                        "format",
                        "png",
                        "captureBeyondViewport",
                        true,
                        "clip",
                        Map.of("x", 0, "y", 0, "width", width, "height", Math.min(height, 9_000), "scale", 1)));
        return Base64.getDecoder().decode(String.valueOf(shot.get("data")));
    }

    /** What the console said at the level of a warning or above, since the last call. */
    public List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    /** Every address that was asked for since the last call. */
    public List<String> requests() {
        List<String> requests = new ArrayList<>();
        for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE)) {
            Matcher request = REQUEST.matcher(entry.getMessage());
            if (request.find()) {
                requests.add(request.group(1));
            }
        }
        return requests;
    }

    @Override
    public void close() throws IOException {
        driver.quit();
        try (Stream<Path> files = Files.walk(scratch)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
