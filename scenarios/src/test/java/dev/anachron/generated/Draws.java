package dev.anachron.generated;

import dev.anachron.load.Vocabulary;
import dev.anachron.spi.Setting;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Random values as scenarios write them. */
final class Draws {
    private static final Pattern DURATION = Pattern.compile("(\\d+)(us|ms|s)");
    private static final Map<String, Long> MICROS = Map.of("us", 1L, "ms", 1000L, "s", 1_000_000L);

    private final Random random;

    /**
     * How often optional keys appear, in percent. It differs between scenarios, so that some are
     * plain and others combine many features (Groce and others, "Swarm testing", 2012).
     */
    private final int density;

    Draws(Random random) {
        this.random = random;
        this.density = List.of(4, 10, 10, 25).get(random.nextInt(4));
    }

    boolean percent(int share) {
        return random.nextInt(100) < share;
    }

    /** Ends included. */
    int between(int low, int high) {
        return low + random.nextInt(high - low + 1);
    }

    /** Each order of magnitude between the ends is equally likely. */
    long scaled(double low, double high) {
        return Math.round(low * StrictMath.pow(high / low, random.nextDouble()));
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String oneOf(String... choices) {
        return oneOf(List.of(choices));
    }

    <T> List<T> shuffled(List<T> items) {
        List<T> all = new ArrayList<>(items);
        Collections.shuffle(all, random);
        return all;
    }

    /** At least one of the items. */
    <T> List<T> someOf(List<T> items) {
        return shuffled(items).subList(0, between(1, items.size()));
    }

    <T> List<T> times(int count, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            items.add(item.get());
        }
        return items;
    }

    /** Sets an optional key now and then. */
    void perhaps(Map<String, Object> map, String key, Supplier<Object> value) {
        if (percent(density)) {
            map.put(key, value.get());
        }
    }

    /**
     * Sets a key in one of 50 maps. The map's content decides, so that all other draws stay as they
     * are.
     */
    static void rarely(Map<String, Object> map, String key, Object value) {
        if (new SplittableRandom((map + key).hashCode()).nextInt(50) == 0) {
            map.put(key, value);
        }
    }

    static Map<String, Object> map(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i].toString(), keysAndValues[i + 1]);
        }
        return map;
    }

    String millis(double low, double high) {
        return duration(scaled(low * 1000, high * 1000));
    }

    /**
     * A duration in milliseconds. Many are close to once or twice one of the timeouts, since races
     * happen when a timer is about to fire.
     */
    long millisNear(List<Long> timeoutsNanos, double low, double high) {
        if (timeoutsNanos.isEmpty() || percent(50)) {
            return scaled(low, high);
        }
        double millis = oneOf(timeoutsNanos) / 1e6 * between(1, 2) * between(88, 104) / 100;
        return millis < low || millis > high ? scaled(low, high) : Math.round(millis);
    }

    private static String duration(long micros) {
        return micros < 5000 ? micros + "us" : micros / 1000 + "ms";
    }

    String share() {
        return oneOf(List.of(1, 5, 10, 20, 30, 50, 80, 100)) + "%";
    }

    /** A latency in any of its forms, of about this many milliseconds. */
    Object latency(double low, double high) {
        long micros = scaled(low * 1000, high * 1000);
        String usual = duration(micros);
        String longer = duration(micros * between(2, 5));
        if (percent(40)) {
            return percent(50) ? usual : map("uniform", usual + ".." + longer);
        }
        String form = oneOf(Vocabulary.LATENCY_FORMS);
        Object argument = switch (form) {
            case "constant" -> usual;
            case "uniform" -> usual + ".." + longer;
            case "exponential" -> map("mean", usual);
            case "normal" -> map("mean", longer, "deviation", usual);
            case "lognormal" -> map("median", usual, "p99", longer);
            case "pareto" -> map("scale", usual, "alpha", oneOf("1.5", "3"));
            case "mixture" ->
                List.of(
                        map("share", "90%", "latency", usual),
                        map("share", "10%", "latency", duration(micros * 20)));
            case "sum" -> List.of(usual, map("exponential", map("mean", usual)));
            case "fit" -> oneOf(Vocabulary.FITS);
            case "in-turn", "empirical" -> List.of(usual, longer, usual);
            default -> throw new IllegalStateException("no generator for the latency " + form);
        };
        return map(form, argument);
    }

    /**
     * Some of the settings that a protocol, a workload or a fault declares. Choices come more often
     * than numbers, since each of them selects other code.
     */
    Map<String, Object> settings(List<Setting> declared, int nodes) {
        Map<String, Object> given = map();
        for (Setting setting : declared) {
            int share = switch (setting.kind()) {
                case CHOICE, FLAG -> Math.min(70, density + 300 / declared.size());
                case NAMES -> 15;
                case NUMBER ->
                    setting.fallback().length() > 3
                            ? 100
                            : Math.min(
                                    60, density + 150 / declared.size()); // thousands take too long
                default -> Math.min(60, density + 150 / declared.size());
            };
            if (percent(share)) {
                given.put(setting.name(), value(setting, nodes));
            }
        }
        return given;
    }

    /**
     * The long timeouts among some settings, shortened to a few round trips, so that timers race
     * with messages.
     */
    Map<String, Object> shortTimeouts(List<Setting> declared) {
        Map<String, Object> given = map();
        declared.stream()
                .filter(setting -> setting.kind() == Setting.Kind.DURATION
                        && micros(setting.fallback()) >= 200_000)
                .forEach(setting -> given.put(setting.name(), millis(20, 100)));
        return given;
    }

    Object value(Setting setting, int nodes) {
        return switch (setting.kind()) {
            case DURATION -> percent(2) ? "0ms" : duration(near(setting.fallback()));
            case SIGNED_DURATION -> oneOf("", "-") + duration(near(setting.fallback()));
            case DURATION_RANGE -> {
                long low = near(setting.fallback());
                yield duration(low) + ".." + duration(low * between(1, 3));
            }
            case DURATIONS -> List.of("0ms", millis(1, 50));
            case LATENCY -> {
                double millis = near(setting.fallback()) / 1000.0;
                yield latency(millis, millis);
            }
            case CHOICE -> oneOf(setting.choices());
            case FLAG -> percent(80) != setting.fallback().equals("true");
            case NUMBER -> percent(75) ? between(1, 4) : oneOf(List.of(0, 6, 12));
            case NODES -> percent(50) ? 1 : between(0, nodes);
            case PEERS -> between(0, nodes - 1);
            case DECIMAL -> oneOf("0.5", "1", "2", "5", "20");
            case SHARE -> (percent(10) ? "-" : "") + share();
            case SIZE -> scaled(200, 50_000) + "B";
            case BANDWIDTH -> scaled(2, 1000) + "KB/s";
            case WORD -> "new";
            case NAMES -> shuffled(setting.choices()).subList(0, 1);
        };
    }

    /**
     * Microseconds near a default. Long defaults are shortened, so that they matter in a short run.
     */
    private long near(String fallback) {
        long micros = micros(fallback);
        return micros == 0
                ? scaled(5000, 800_000)
                : scaled(Math.min(micros, 400_000) / 5.0, Math.min(micros * 3.0, 1_500_000));
    }

    /** The first duration in a default; 0 if there is none. */
    private static long micros(String fallback) {
        Matcher written = DURATION.matcher(fallback);
        return written.lookingAt()
                ? Long.parseLong(written.group(1)) * MICROS.getOrDefault(written.group(2), 1L)
                : 0;
    }
}
