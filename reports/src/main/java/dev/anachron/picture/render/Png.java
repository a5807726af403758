package dev.anachron.picture.render;

import dev.anachron.picture.label.Box;
import dev.anachron.picture.model.Figure;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.render.Drawing.Text;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Line2D;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.lang.ref.WeakReference;
import java.util.function.Consumer;

/** Draws figures as PNG. The same figure gives the same bytes on every machine. */
public final class Png {
    static final int WIDTH = 1920;
    static final int HEIGHT = 1080;
    private static final Color MUTED = new Color(0x5A, 0x5A, 0x5A);
    private static final Color RULE = new Color(0x9A, 0x9A, 0x9A);

    /** The image that a thread painted last. New ones for each of seventy charts would take half a gigabyte. */
    private static final ThreadLocal<WeakReference<BufferedImage>> CANVAS =
            ThreadLocal.withInitial(() -> new WeakReference<>(null));

    static {
        // This must come before any use of a class of AWT.
        Headless.font("DejaVuSans.ttf");
    }

    private Png() {}

    /** The figure in 1920 × 1080 pixels, which is legible on a projector. */
    public static byte[] render(Figure figure) {
        return render(figure, WIDTH, HEIGHT);
    }

    /** The figure in any size. */
    public static byte[] render(Figure figure, int width, int height) {
        return PngFile.bytes(image(figure, width, height));
    }

    /** The painted figure, which is valid until this thread paints again. */
    static BufferedImage image(Figure figure, int width, int height) {
        return paint(width, height, graphics -> draw(figure, graphics, width, height));
    }

    /** The pixels of an image, line after line. */
    static int[] pixels(BufferedImage image) {
        return ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
    }

    /** A white picture of this size, painted by {@code painter}. */
    static BufferedImage paint(int width, int height, Consumer<Graphics2D> painter) {
        BufferedImage image = canvas(width, height);
        Graphics2D graphics = image.createGraphics();
        try {
            graphics.setPaint(Color.WHITE);
            graphics.fillRect(0, 0, width, height);
            painter.accept(graphics);
        } finally {
            graphics.dispose();
        }
        return image;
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

    /** Draws a figure from the origin, scaled to this size in pixels. */
    private static void draw(Figure figure, Graphics2D graphics, int width, int height) {
        double scale = width / Drawing.WIDTH;
        Drawing drawing = Layout.of(figure, height / scale);
        pin(graphics);
        graphics.scale(scale, scale);
        drawing.rules().forEach(rule -> rule(graphics, rule));
        PlotPainter.paint(drawing, graphics);
        pin(graphics);
        drawing.keys().forEach(key -> Keys.paint(graphics, key));
        drawing.texts().forEach(text -> text(graphics, text));
    }

    /** Sets every hint whose default could differ between machines. */
    static void pin(Graphics2D graphics) {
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

    private static void rule(Graphics2D graphics, Box rule) {
        float[] dashes = {3, 3};
        graphics.setStroke(
                new BasicStroke(1, BasicStroke.CAP_BUTT, BasicStroke.JOIN_MITER, 10, dashes, 0));
        graphics.setPaint(RULE);
        graphics.draw(new Line2D.Double(rule.x(), rule.y(), rule.x(), rule.bottom()));
    }

    static void text(Graphics2D graphics, Text text) {
        Font font = Fonts.of(text.look().size(), text.look().bold());
        Fonts.measure(graphics, font);
        double width = font.getStringBounds(text.words(), graphics.getFontRenderContext())
                .getWidth();
        double before = switch (text.anchor()) {
            case START -> 0;
            case MIDDLE -> width / 2;
            case END -> width;
        };
        graphics.setFont(font);
        Role role = text.look().role();
        Color plain = text.look().muted() ? MUTED : PlotPainter.TEXT;
        graphics.setPaint(role == null ? plain : PlotPainter.colour(role, 255));
        graphics.drawString(text.words(), (float) (text.at().x() - before), (float)
                text.at().y());
    }
}
