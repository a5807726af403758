package dev.anachron.bench;

import dev.anachron.picture.render.Png;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.RunnerException;

/**
 * Measures the tables of {@code docs/reference/benchmarks.md} and writes them there, between the
 * markers {@code <!-- NAME -->} and {@code <!-- /NAME -->}, and their pictures. The table of
 * durations is in {@code docs/performance.md}.
 *
 * <p>Arguments: the folder {@code docs}, then what to measure: {@code kernel}, {@code growth},
 * {@code durations}, {@code commands}, {@code checkers}, {@code transactions}; without any, all of
 * them. The exit code is 1 if a table or a row is clearly slower than the figures that were on the
 * page.
 */
public final class Performance {
    static final String PAGE = "reference/benchmarks.md";
    static final String OVERVIEW = "performance.md";
    private static final List<String> PARTS =
            List.of("kernel", "growth", "durations", "commands", "checkers", "transactions");

    private final Path page;
    private final Path pictures;
    private final Slower slower = new Slower();
    private String text;

    private Performance(Path docs) throws IOException {
        page = docs.resolve(PAGE);
        pictures = docs.resolve("pictures");
        text = Files.readString(page);
    }

    public static void main(String[] args) throws IOException, RunnerException {
        boolean known = args.length > 0
                && PARTS.containsAll(List.of(args).subList(1, args.length))
                && Files.isRegularFile(Path.of(args[0]).resolve(PAGE));
        if (!known) {
            System.err.println(
                    "Usage: Performance DOCS [kernel] [growth] [durations] [commands] [checkers] [transactions], where DOCS"
                            + " has " + PAGE);
            System.exit(2);
        }
        List<String> asked = List.of(args).subList(1, args.length);
        List<String> wanted = asked.isEmpty() ? PARTS : asked;
        Performance performance = new Performance(Path.of(args[0]));
        boolean compares = wanted.contains("checkers") || wanted.contains("kernel");
        GoPeers peers = compares ? GoPeers.build() : null;
        if (wanted.contains("commands")) {
            performance.commands();
        }
        if (wanted.contains("growth")) {
            performance.growth();
        }
        if (wanted.contains("durations")) {
            durations(Path.of(args[0]).resolve(OVERVIEW));
        }
        if (wanted.contains("checkers")) {
            performance.checkers(peers);
        }
        if (wanted.contains("transactions")) {
            performance.transactions();
        }
        if (wanted.contains("kernel")) {
            performance.kernel(peers);
        }
        System.out.print(performance.slower.text());
        System.exit(performance.slower.isFound() ? 1 : 0);
    }

    private void commands() throws IOException {
        try (Launcher launcher = new Launcher(Path.of("."))) {
            Commands commands = new Commands(launcher);
            replace("start", 1, Ratios.java() + "; medians.\n\n" + commands.start());
            replace("sweeps", 1, Ratios.java() + "; medians.\n\n" + commands.sweeps());
        }
        Files.writeString(page, text);
    }

    private void checkers(@Nullable GoPeers peers) throws IOException {
        replace("checkers", 4, Ratios.machine() + "\n" + Checking.markdown(peers));
        Files.writeString(page, text);
    }

    private void transactions() throws IOException {
        replace("transactions", 2, Ratios.machine() + "\n" + Isolating.markdown());
        Files.writeString(page, text);
    }

    private void kernel(@Nullable GoPeers peers) throws IOException, RunnerException {
        RatioTable table = Ratios.measure(peers);
        replace("costs", 1, Ratios.machine() + "\n" + table.costs());
        replace("rates", 1, table.rates());
        replace("extras", 1, table.extras());
        Files.writeString(page, text);
    }

    private void growth() throws IOException {
        List<Grown> sizes = Growth.measure();
        replace("growth", 2, Ratios.machine() + "\n" + GrowthPage.markdown(sizes));
        Files.writeString(page, text);
        Files.write(
                pictures.resolve("growth-nodes.png"),
                Png.render(GrowthPage.nodes(sizes).drawing()));
        Files.write(
                pictures.resolve("growth-clients.png"),
                Png.render(GrowthPage.clients(sizes).drawing()));
    }

    private static void durations(Path overview) throws IOException {
        String old = Files.readString(overview);
        String table = Ratios.java() + "; one run each.\n\n" + GrowthWithDuration.markdown();
        Files.writeString(overview, replaced(old, "durations", table));
    }

    /** Writes new tables, whose rows have names of this many columns, and says what got slower. */
    private void replace(String name, int names, String with) {
        slower.compare(name, between(text, name), with, names);
        text = replaced(text, name, with);
    }

    /** @throws IllegalArgumentException when the page lacks a marker */
    static String replaced(String page, String name, String with) {
        String old = between(page, name);
        int from = page.indexOf(opening(name)) + opening(name).length();
        return page.substring(0, from) + with + page.substring(from + old.length());
    }

    private static String between(String page, String name) {
        int from = page.indexOf(opening(name));
        int to = page.indexOf("<!-- /" + name + " -->");
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("the page has no place for " + name);
        }
        return page.substring(from + opening(name).length(), to);
    }

    private static String opening(String name) {
        return "<!-- " + name + " -->\n";
    }
}
