package dev.anachron.picture.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FontsTest {
    private static final Axis UNIT = new Axis.Numbers("x", "", Scale.LINEAR, 0, 1);

    /**
     * Two threads that measure a font for the first time can leave wrong measures behind, for all
     * later pictures. So a thread that draws an axis has to wait for one that measures.
     */
    @Test
    void ticksWaitForAThreadThatMeasures() throws Exception {
        Figure figure = new Figure(
                new Figure.Heading("t", "", "", ""), UNIT, UNIT, List.of(), List.of(), List.of());
        Thread drawing = new Thread(() -> Png.render(figure.drawing(), 480));
        String waitsIn = "";
        synchronized (Fonts.MEASURED) {
            drawing.start();
            while (drawing.isAlive() && !waitsIn.contains("Fonts.measure")) {
                Thread.sleep(1);
                waitsIn = drawing.getState() == Thread.State.BLOCKED ? stack(drawing) : "";
            }
        }
        drawing.join();
        assertThat(waitsIn).contains("Fonts.measure", "PlotPainter$Axis.refreshTicks");
    }

    private static String stack(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .map(StackTraceElement::toString)
                .collect(Collectors.joining("\n"));
    }
}
