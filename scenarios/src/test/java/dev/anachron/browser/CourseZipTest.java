package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.anachron.Sample;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The course's zip, with its own engine and no request beyond its folder. */
@ExtendWith(Screens.class)
@Tag("package")
@EnabledIfSystemProperty(named = "anachron.course", matches = ".+")
@Sample.OneTestIn(2)
class CourseZipTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void unpack() throws Exception {
        assertThat(new ProcessBuilder(
                                "unzip",
                                "-q",
                                System.getProperty("anachron.course"),
                                "-d",
                                folder.toString())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void aLessonIsFinishedFromDisk(Screen screen) throws Exception {
        for (String page :
                List.of("playground.html", "break-monotonic-reads.html", "manual/index.html")) {
            assertThat(folder.resolve("course").resolve(page)).exists();
        }
        finishLesson(screen.open(folder.resolve("course/index.html")));
        try (Opened opened =
                CourseTest.withLinks(screen.open(folder.resolve("course/index.html")))) {
            CourseTest.follow(
                    opened, opened.page().locator("a[href='playground.html']"), "playground.html");
            opened.isAccessible();
        }
    }

    @Test
    @DisabledIfSystemProperty(named = "anachron.sample", matches = "true")
    void aLessonIsFinishedBelowAPathOfAServer(Screen screen) throws Exception {

        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/course/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath().substring(1);
                exchange.getResponseHeaders()
                        .set(
                                "Content-Type",
                                path.endsWith(".js")
                                        ? "text/javascript"
                                        : path.endsWith(".css") ? "text/css" : "text/html");
                exchange.sendResponseHeaders(200, 0);
                Files.copy(folder.resolve(path), exchange.getResponseBody());
            }
        });
        server.start();
        try {
            finishLesson(screen.open(URI.create(
                    "http://localhost:" + server.getAddress().getPort() + "/course/index.html")));
        } finally {
            server.stop(0);
        }
    }

    private static void finishLesson(Opened index) throws Exception {
        try (Opened opened = CourseTest.withLinks(index)) {
            opened.page().addInitScript(CourseTest.WITHOUT_BARS);
            CourseTest.follow(
                    opened,
                    opened.page()
                            .locator("a[href='lesson-monotonic-reads.html']")
                            .first(),
                    "lesson-monotonic-reads.html");
            Student.finishLesson(opened);
            CourseTest.breakAndMend(opened, "monotonic-reads");
        }
    }

    /**
     * WebKit's window cannot be as small as a phone, so a frame stands for it. Screenshots go to
     * {@code target}.
     */
    @Test
    void theSmallZipWorksOnAPhoneInWebKit() throws Exception {
        Path zip = Path.of(System.getProperty("anachron.lessons"));
        assertThat(Files.size(zip)).isLessThanOrEqualTo(15_000_000);
        assertThat(new ProcessBuilder(
                                "unzip",
                                "-q",
                                zip.toString(),
                                "-d",
                                folder.resolve("small").toString())
                        .start()
                        .waitFor())
                .isZero();
        try (WebDriver browser = WebDriver.start(WebDriver.Browser.WEBKIT, folder)) {
            browser.openFramed(
                    folder.resolve("small/course/lesson-monotonic-reads.html"), 390, 664);
            browser.until("document.querySelector('.choices .next')");
            for (int card = 1;
                    browser.value("document.querySelector('.question .ways')").equals("null");
                    card++) {
                browser.until("Anachron.lesson.player.frame === 0 && " + Student.ALL_IN_SIGHT);
                browser.saveScreenshot(Path.of("target", "phone-lesson-" + card + ".png"));
                browser.click("//button[@class = 'choice' or @class = 'next']");
            }
            browser.click("//*[@class = 'question']//a[. = 'Break it']");
            for (String name : List.of(
                    "n3",
                    "n3: Cut off",
                    "+1 s",
                    "c1",
                    "c1: Write x = 2 at n2",
                    "+1 s",
                    "c2",
                    "c2: Read x at n2",
                    "+0.1 s",
                    "c2: Read x at n3",
                    "+0.1 s")) {
                browser.until("window.Anachron?.takenOver?.run?.isCurrent()");
                browser.tap(
                        "//dialog//button[@data-party = '%1$s' or starts-with(@aria-label, '%1$s') or . = '%1$s']"
                                .formatted(name));
            }
            browser.until("document.querySelector('[data-state=reached]')");
            browser.click(
                    "//select[@data-path = 'clients.c2.guarantee']/option[@value = 'monotonic-reads']");
            browser.until("document.querySelector('[data-state=solved]')");
            browser.saveScreenshot(Path.of("target", "phone-break-it.png"));
        }
    }
}
