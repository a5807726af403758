package dev.anachron.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One selector such as {@code :has(…) > *} makes Chromium restyle the whole page in every frame of
 * the player.
 */
@ExtendWith(Screens.class)
@Tag("long")
class RestylingTest {
    @Test
    void movingThePlayheadRestylesFewElements(Screen screen) {
        try (Opened opened = screen.open(screen.pages().dethroned()).ready()) {
            opened.seeAll();
            opened.view(1, "cluster");
            Browser browser = opened.page().context().browser();

            requireNonNull(browser)
                    .startTracing(
                            opened.page(),
                            new Browser.StartTracingOptions()
                                    .setCategories(List.of("devtools.timeline")));
            for (int second = 1; second <= 5; second++) {
                opened.page().evaluate("second => Anachron.stage.go(second * 1e9)", second);
                opened.settle();
            }
            JsonNode trace = JsonMapper.shared().readTree(browser.stopTracing());

            assertThat(trace.findValues("elementCount"))
                    .extracting(JsonNode::asInt)
                    .isNotEmpty()
                    .allMatch(count -> count < 200);
        }
    }
}
