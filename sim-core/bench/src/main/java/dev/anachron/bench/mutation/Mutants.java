package dev.anachron.bench.mutation;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Hunts mutants with one job and seed 1, and prints a tab-separated line for each: number, id,
 * source line, change, settings, outcome, seconds of processor time, runs, kind and subject of the
 * symptom, and the result of a {@link CalmRun}.
 *
 * <p>The outcome is {@code found} or {@code survived}; {@code stuck} or {@code crashed} if the hunt
 * itself gave no result; and {@code missing} for an id that the half does not have.
 */
public final class Mutants {

    private static final String USAGE = """
            Usage: Mutants development|unseen SECONDS|list MUTANT...
                   Mutants correct SECONDS
            A MUTANT is a range such as 1..150, a number or an id.
            'correct' hunts in each scenario without a mutation, where any finding is a false alarm.""";

    private Mutants() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        String seconds = "\\d+(\\.\\d+)?";
        if (!String.join(" ", args)
                .matches("(development|unseen) (list|" + seconds + ") .+|correct " + seconds)) {
            System.err.println(USAGE);
            System.exit(2);
        }
        try (WarmWorker worker = new WarmWorker()) {
            if (args[0].equals("correct")) {
                huntCorrect(worker, Double.parseDouble(args[1]));
                return;
            }
            List<Mutant> mutants = MutantFinder.of(Half.valueOf(args[0].toUpperCase(Locale.ROOT)));
            List<String> ids = mutants.stream().map(Mutant::id).toList();
            for (String id :
                    Stream.of(args).skip(2).flatMap(word -> selected(word, ids)).toList()) {
                int index = ids.indexOf(id);
                if (index < 0) {
                    System.out.println("-\t" + id + "\t-\tno such mutant in this half\t-\tmissing");
                    continue;
                }
                Mutant mutant = mutants.get(index);
                String result = args[1].equals("list")
                        ? ""
                        : "\t" + worker.run(mutant.job(Double.parseDouble(args[1])));
                System.out.println((index + 1) + "\t" + mutant.cells() + result);
            }
        }
    }

    private static Stream<String> selected(String word, List<String> ids) {
        if (!word.matches("[1-9]\\d{0,8}(\\.\\.\\d{1,9})?")) {
            return Stream.of(word);
        }
        String[] ends = word.split("\\.\\.");
        return ids.stream()
                .limit(Long.parseLong(ends[ends.length - 1]))
                .skip(Long.parseLong(ends[0]) - 1);
    }

    private static void huntCorrect(WarmWorker worker, double seconds)
            throws IOException, InterruptedException {
        for (String protocol : MutantFinder.PROTOCOLS) {
            for (PlainScenario scenario : new CodeTable(protocol).scenarios()) {
                System.out.println("-\t" + protocol + "\t-\tno mutation\t" + scenario.text() + "\t"
                        + worker.run(new Job(scenario, Map.of(), seconds)));
            }
        }
    }
}
