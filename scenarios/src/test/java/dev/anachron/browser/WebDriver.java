package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An installed browser, driven by W3C WebDriver. Playwright drives only its own builds of Firefox
 * and WebKit.
 */
final class WebDriver implements AutoCloseable {
    enum Browser {
        CHROMIUM,
        FIREFOX,
        WEBKIT
    }

    static final String ARROW_LEFT = "\ue012";
    static final String ARROW_RIGHT = "\ue014";

    private static final JsonMapper JSON = new JsonMapper();
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";
    private static final Duration PATIENCE = Duration.ofMinutes(6);
    private static final int POLL_MILLIS = 200;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String address;

    private WebDriver(Process driver, int port) {
        this.driver = driver;
        this.address = "http://127.0.0.1:" + port;
    }

    static WebDriver start(Browser browser, Path folder) throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        List<String> command = switch (browser) {
            case CHROMIUM -> List.of("chromedriver", "--port=" + port);
            case FIREFOX -> List.of("geckodriver", "--port=" + port, "--profile-root=" + folder);
            case WEBKIT -> List.of("xvfb-run", "-a", "WebKitWebDriver", "--port=" + port);
        };
        WebDriver started = new WebDriver(
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(browser + ".log").toFile())
                        .start(),
                port);
        try {
            started.beginSession(browser);
            // A page draws its buttons a frame after its state has changed.
            started.post("/timeouts", Map.of("implicit", 300_000));
        } catch (Exception | AssertionError e) {
            started.close();
            throw e;
        }
        return started;
    }

    private void beginSession(Browser browser) throws Exception {
        Map<String, Object> options = switch (browser) {
            case CHROMIUM ->
                Map.of(
                        "goog:chromeOptions",
                        Map.of(
                                "args",
                                Stream.concat(Chromium.FLAGS.stream(), Stream.of("--headless"))
                                        .toList()));
            case FIREFOX -> Map.of("moz:firefoxOptions", Map.of("args", List.of("-headless")));
            case WEBKIT -> Map.of();
        };
        for (long waited = 0; ; waited += POLL_MILLIS) {
            try {
                address += "/session/"
                        + post("/session", Map.of("capabilities", Map.of("alwaysMatch", options)))
                                .path("sessionId")
                                .asString();
                return;
            } catch (ConnectException notListening) {
                if (!driver.isAlive() || waited > PATIENCE.toMillis()) {
                    throw notListening;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    void open(Path page) throws Exception {
        post("/url", Map.of("url", page.toUri().toString()));
    }

    void reload() throws Exception {
        post("/refresh", Map.of());
    }

    void back() throws Exception {
        post("/back", Map.of());
    }

    /** Types at the end of a field. */
    void type(String xpath, String text) throws Exception {
        post(element(xpath) + "/value", Map.of("text", text));
    }

    /** Opens a page in a frame of this size, to which all further commands go. */
    void openFramed(Path page, int width, int height) throws Exception {
        post("/window/rect", Map.of("width", width + 200, "height", height + 200));
        open(Files.writeString(
                page.resolveSibling("frame.html"),
                "<iframe src='%s' width=%s height=%s></iframe>"
                        .formatted(page.getFileName(), width, height)));
        post("/frame", Map.of("id", 0));
    }

    /** The value of an expression, as text. */
    String value(String expression) throws Exception {
        return post(
                        "/execute/sync",
                        Map.of("script", "return String(" + expression + ")", "args", List.of()))
                .asString();
    }

    /** Waits for a condition, and fails at once if the page says that its engine did not start. */
    void until(String condition) throws Exception {
        for (long waited = 0;
                !value("!!(" + condition + ")").equals("true");
                waited += POLL_MILLIS) {
            assertThat(
                            value(
                                    "(" + condition
                                            + ") ? '' : document.body.innerText.match(/.*could not start.*/) ?? ''"))
                    .isEmpty();
            assertThat(waited)
                    .as("milliseconds until %s", condition)
                    .isLessThan(PATIENCE.toMillis());
            Thread.sleep(POLL_MILLIS);
        }
    }

    void click(String xpath) throws Exception {
        post(element(xpath) + "/click", Map.of());
    }

    /** Presses a key in the element that has the focus. */
    void press(String key) throws Exception {
        post(
                "/actions",
                Map.of(
                        "actions",
                        List.of(Map.of(
                                "type",
                                "key",
                                "id",
                                "keyboard",
                                "actions",
                                List.of(
                                        Map.of("type", "keyDown", "value", key),
                                        Map.of("type", "keyUp", "value", key))))));
    }

    void saveScreenshot(Path file) throws Exception {
        Files.write(
                file,
                Base64.getMimeDecoder()
                        .decode(send(request("/screenshot").GET()).asString()));
    }

    /** Scrolls to the middle, since the page's bars cover its edges. */
    private String element(String xpath) throws Exception {
        JsonNode found = post("/element", Map.of("using", "xpath", "value", xpath));
        // A page that has just loaded still moves, and a click would then hit something else.
        String script = "const top = arguments[0].getBoundingClientRect().top;"
                + " arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' });"
                + " return Math.abs(top - arguments[0].getBoundingClientRect().top) > 1";
        Map<String, ?> scroll = Map.of("script", script, "args", List.of(found));
        post("/execute/sync", scroll);
        do {
            Thread.sleep(POLL_MILLIS);
        } while (post("/execute/sync", scroll).asBoolean());
        return "/element/" + found.path(ELEMENT).asString();
    }

    private JsonNode post(String path, Map<String, ?> body) throws Exception {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body))));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path)).timeout(PATIENCE);
    }

    private JsonNode send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response =
                http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).path("value");
    }

    @Override
    public void close() {
        List<ProcessHandle> children = driver.descendants().toList();
        http.sendAsync(request("").DELETE().build(), HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> true)
                .join();
        children.forEach(ProcessHandle::destroy);
        driver.destroy();
    }

    /** Clicks where an element is seen. WebKit's driver itself misses elements under a CSS zoom. */
    void tap(String xpath) throws Exception {
        JsonNode point = post(
                "/execute/sync",
                Map.of(
                        "script",
                        """
    arguments[0].scrollIntoView({ block: 'center', behavior: 'instant' });
    const hits = [];
    for (let y = 4; y < innerHeight; y += 12) {
      for (let x = 4; x < innerWidth; x += 12) {
        if (arguments[0].contains(document.elementFromPoint(x, y))) hits.push([x, y]);
      }
    }
    return [0, 1].map(i => Math.round(hits.reduce((sum, hit) => sum + hit[i], 0) / hits.length));""",
                        "args",
                        List.of(post("/element", Map.of("using", "xpath", "value", xpath)))));
        post(
                "/actions",
                Map.of(
                        "actions",
                        List.of(Map.of(
                                "type",
                                "pointer",
                                "id",
                                "mouse",
                                "actions",
                                List.of(
                                        Map.of(
                                                "type",
                                                "pointerMove",
                                                "x",
                                                point.path(0),
                                                "y",
                                                point.path(1)),
                                        Map.of("type", "pointerDown", "button", 0),
                                        Map.of("type", "pointerUp", "button", 0))))));
    }
}
