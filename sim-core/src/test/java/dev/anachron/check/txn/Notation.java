package dev.anachron.check.txn;

import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Histories in short, a line for each transaction: {@code r(x,nil) w(y,1)}. Lists are
 * {@code a(x,1)} and {@code r(x,[1 2])}, and {@code p(x,nil)} is a read by a condition. All overlap
 * and have sessions of their own, unless a line begins with {@code after:}, for after all before,
 * or {@code p1:}, for a session. A line ends with {@code aborted} or {@code unknown} if it does.
 */
final class Notation {
    private static final Pattern OPERATION = Pattern.compile("([rwap])\\((\\w+),([^)]*)\\)");
    private static final Pattern SESSION = Pattern.compile("\\bp(\\d+):");

    private Notation() {}

    static Transactions parse(String text) {
        TransactionsBuilder builder = new TransactionsBuilder();
        List<String> lines =
                text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        List<Integer> open = new ArrayList<>();
        int next = 0;
        for (int i = 0; i <= lines.size(); i++) {
            if (i == lines.size() || lines.get(i).contains("after:")) {
                for (; next < i; next++) {
                    end(builder, open.get(next), lines.get(next));
                }
            }
            if (i < lines.size()) {
                Matcher session = SESSION.matcher(lines.get(i));
                long process = session.find() ? Long.parseLong(session.group(1)) : 100 + i;
                open.add(builder.call(process, "p" + process, i + 1));
            }
        }
        return builder.build();
    }

    private static void end(TransactionsBuilder builder, int transaction, String line) {
        builder.returned(
                transaction,
                line.endsWith("aborted")
                        ? Outcome.FAIL
                        : line.endsWith("unknown") ? Outcome.INFO : Outcome.OK);
        Matcher operation = OPERATION.matcher(line);
        while (operation.find()) {
            int key = builder.keys().of(operation.group(2));
            String value = operation.group(3);
            switch (operation.group(1)) {
                case "w" -> builder.add(Kind.WRITE, key, value(builder, value));
                case "a" -> builder.add(Kind.APPEND, key, value(builder, value));
                case "p" -> builder.add(Kind.READ_BY_CONDITION, key, value(builder, value));
                default -> {
                    if (value.startsWith("[")) {
                        int[] list =
                                List.of(value.substring(1, value.length() - 1).split(" ")).stream()
                                        .filter(one -> !one.isEmpty())
                                        .mapToInt(one -> value(builder, one))
                                        .toArray();
                        builder.addList(key, list, list.length);
                    } else {
                        builder.add(Kind.READ, key, value(builder, value));
                    }
                }
            }
        }
    }

    private static int value(TransactionsBuilder builder, String text) {
        return text.equals("nil")
                ? Transactions.NOTHING
                : builder.values().of(Long.parseLong(text));
    }
}
