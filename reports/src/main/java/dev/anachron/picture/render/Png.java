package dev.anachron.picture.render;

import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Text;

import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.lang.ref.WeakReference;
import java.util.List;

/** Paints drawings as PNG. The same drawing gives the same pixels on every machine. */
public final class Png {
    static final int WIDTH = 1920;
    static final int HEIGHT = 1080;

    /**
     * The image that a thread painted last. New ones for each of seventy charts would take half a
     * gigabyte.
     */
    private static final ThreadLocal<WeakReference<BufferedImage>> CANVAS =
            ThreadLocal.withInitial(() -> new WeakReference<>(null));

    static {
        // This must come before any use of a class of AWT.
        Headless.font("DejaVuSans.ttf");
    }

    private Png() {}

    /** The drawing as wide as a slide, 1920 pixels, which is legible on a projector. */
    public static byte[] render(Drawing drawing) {
        return render(drawing, WIDTH);
    }

    /** The drawing with this width in pixels. */
    public static byte[] render(Drawing drawing, int width) {
        return PngFile.bytes(image(drawing, width));
    }

    /** The drawing on white paper. The image is valid until this thread paints again. */
    static BufferedImage image(Drawing drawing, int width) {
        int height = (int) Math.round(drawing.height() * width / drawing.width());
        BufferedImage image = canvas(width, height);
        Graphics2D graphics = image.createGraphics();
        try {
            graphics.setPaint(Color.WHITE);
            graphics.fillRect(0, 0, width, height);
            draw(drawing, graphics, width);
        } finally {
            graphics.dispose();
        }
        return image;
    }

    /** Loads all native libraries that painting needs. */
    static void paintLetter() {
        Graphics2D graphics = new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB).createGraphics();
        try {
            // This names a missing library, which Font.createFont would report as a damaged font.
            graphics.setFont(new Font(Font.DIALOG, Font.PLAIN, 1));
            graphics.drawString("a", 0, 0);
        } finally {
            graphics.dispose();
        }
    }

    /** The pixels of an image, line after line. */
    static int[] pixels(BufferedImage image) {
        return ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
    }

    private static BufferedImage canvas(int width, int height) {
        BufferedImage last = CANVAS.get().get();
        if (last != null && last.getWidth() == width && last.getHeight() == height) {
            return last;
        }
        BufferedImage fresh = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        CANVAS.set(new WeakReference<>(fresh));
        return fresh;
    }

    private static void draw(Drawing drawing, Graphics2D graphics, int width) {
        double scale = width / drawing.width();
        graphics.scale(scale, scale);
        for (Mark mark : drawing.marks()) {
            if (mark instanceof Mark.Plot plot) {
                BandPainter.paint(plot, graphics); // first, since they are opaque
            }
        }
        for (Mark mark : drawing.marks()) {
            setFixedHints(graphics);
            if (mark instanceof Mark.Plot plot) {
                PlotPainter.paint(drawing, plot, graphics);
            } else {
                Mark.simple(List.of(mark)).forEach(simple -> MarkPainter.paint(graphics, simple));
            }
        }
        setFixedHints(graphics);
        drawing.texts().forEach(text -> text(graphics, text));
    }

    /** Sets every hint whose default could differ between machines. */
    private static void setFixedHints(Graphics2D graphics) {
        graphics.setRenderingHint(
                RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
        graphics.setRenderingHint(
                RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
        graphics.setRenderingHint(
                RenderingHints.KEY_RENDERING, RenderingHints.VALUE_RENDER_QUALITY);
        graphics.setRenderingHint(
                RenderingHints.KEY_COLOR_RENDERING, RenderingHints.VALUE_COLOR_RENDER_QUALITY);
        graphics.setRenderingHint(
                RenderingHints.KEY_DITHERING, RenderingHints.VALUE_DITHER_DISABLE);
    }

    private static void text(Graphics2D graphics, Text text) {
        Font font = Fonts.of(text.lettering().size(), text.lettering().bold());
        Fonts.measure(graphics, font);
        double width = text.anchor() == Anchor.START
                ? 0
                : font.getStringBounds(text.words(), graphics.getFontRenderContext())
                        .getWidth();
        graphics.setFont(font);
        graphics.setPaint(
                MarkPainter.colour(MarkPainter.paintOf(text.lettering().style())));
        graphics.drawString(
                text.words(), (float) (text.at().x() - text.anchor().before(width)), (float)
                        text.at().y());
    }
}
