package dev.quoin.tests.console;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.quoin.tests.harness.Programs;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The installed Chromium: the file in {@code -Dquoin.chromium=FILE}, or else one on the PATH. */
final class Chromium implements AutoCloseable {
    static final String MISSING = "no Chromium: install the package chromium, or set -Dquoin.chromium=FILE";

    /** The timeout for every wait, long enough for a slow machine. */
    static final double TIMEOUT_MILLIS = 30_000;

    /**
     * Executable names in order of preference. The headless shell renders pages like the full browser, without its UI.
     */
    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");

    private static final List<String> QUIET = List.of(
            "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run");

    /**
     * Playwright's own support for client certificates calls {@code url.parse}, which Node.js deprecates as DEP0169.
     */
    private static final Map<String, String> DRIVER_ENVIRONMENT =
            Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1", "NODE_OPTIONS", "--disable-warning=DEP0169");

    private final Playwright playwright;
    private final Browser browser;
    private final BrowserContext sharedContext;

    private Chromium(Path program) {
        PlaywrightAssertions.setDefaultAssertionTimeout(TIMEOUT_MILLIS);
        playwright = Playwright.create(new Playwright.CreateOptions().setEnv(DRIVER_ENVIRONMENT));
        browser = playwright
                .chromium()
                .launch(new BrowserType.LaunchOptions()
                        .setExecutablePath(program)
                        .setChromiumSandbox(!"root".equals(System.getProperty("user.name")))
                        .setArgs(QUIET));
        sharedContext = newContext(new Browser.NewContextOptions());
    }

    static Optional<Path> find() {
        return Programs.failIfRequired("chromium", search());
    }

    private static Optional<Path> search() {
        String named = System.getProperty("quoin.chromium", "");
        if (!named.isEmpty()) {
            return Optional.of(Path.of(named));
        }
        String[] folders = System.getenv().getOrDefault("PATH", "").split(File.pathSeparator);
        return NAMES.stream()
                .flatMap(name -> Stream.of(folders).map(directory -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    static Chromium start() {
        return new Chromium(find().orElseThrow());
    }

    Browser browser() {
        return browser;
    }

    /**
     * Returns a browser context whose tabs share connections. Sharing avoids new TLS handshakes, which members
     * throttle. Each tab still has its own login, because the login is kept in session storage.
     */
    BrowserContext sharedContext() {
        return sharedContext;
    }

    BrowserContext newContext(Browser.NewContextOptions options) {
        BrowserContext context = browser.newContext(options.setIgnoreHTTPSErrors(true));
        context.setDefaultTimeout(TIMEOUT_MILLIS);
        return context;
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }
}
