package dev.anachron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.anachron.library.Library;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.teach.course.Courses;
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
                List.of("playground.html", "break-dethroned-leader.html", "manual/index.html")) {
            assertThat(folder.resolve("course").resolve(page)).exists();
        }
        finishLesson(screen.open(folder.resolve("course/index.html")));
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
                                        : path.endsWith(".png") ? "image/png" : "text/html");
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
        Lesson lesson = Courses.shipped(new Library().names()).lessons().stream()
                .filter(one -> one.scenario().equals("dethroned-leader"))
                .findFirst()
                .orElseThrow();
        try (Opened opened = CourseTest.withLinks(index)) {
            opened.page().addInitScript(CourseTest.WITHOUT_BARS);
            CourseTest.follow(
                    opened,
                    opened.page()
                            .locator("a[href='dethroned-leader.html#predict']")
                            .first(),
                    "dethroned-leader.html");
            CourseTest.predict(opened, lesson);
            CourseTest.follow(
                    opened,
                    opened.page().locator(".question a:text('Exercises')"),
                    Courses.file(lesson));
            CourseTest.solve(opened, lesson);
        }
    }
}
