package dev.anachron.load.section;

import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.NameFormats;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.Nearest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the statements of {@code transaction: [read a, write b=5]}. */
final class StatementReader {
    private static final List<String> WORDS =
            List.of("read", "write", "add", "append", "only if", "wait");

    /** {@code a-=5}, {@code a*=2}, {@code a++} and the like. */
    private static final Pattern OPERATOR =
            Pattern.compile("(\\w[\\w-]{0,39}?)\\s*+(?:([-+*/%:=])\\s*+=\\s*+(.+)|(\\+\\+|--))");

    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final Pattern NAME = Pattern.compile("[\\w-]+");
    private static final Pattern OTHER_SUM = Pattern.compile("\\w+\\s*[+-]\\s*\\d+");
    private static final Pattern COMPUTED = Pattern.compile(".*(?:[A-Za-z_]|\\d\\s*+[-+*/%]).*");
    private static final Pattern CONDITION =
            Pattern.compile("only\\s+if\\s+sum\\s*(>=|<=)\\s*(.+)");
    /** The limit of a statement's number, so that the sums of a run cannot overflow. */
    private static final long MAX_NUMBER = 1_000_000_000_000L;

    private static final Pattern CHANGE = Pattern.compile("\\s*([+-])\\s*(\\d+)");

    private final Problems problems;

    /** The first statement of the script that writes an object, by the object. */
    private final Map<String, Statement> firstWrites = new HashMap<>();

    /** The objects that statements have read by name. */
    private final Set<String> everRead = new HashSet<>();

    /** Prepares a reader for all transactions of one script. */
    StatementReader(Problems problems) {
        this.problems = problems;
    }

    /** The transaction; null if there is a problem. */
    @Nullable
    Command read(Tree tree) {
        if (!(tree instanceof Tree.Items items) || items.items().isEmpty()) {
            problems.add(
                    tree.place(),
                    "'transaction' is " + (tree instanceof Tree.Items ? "empty" : tree.kind())
                            + "; expected a list of statements, for example [read a, write b=5]");
            return null;
        }
        List<Statement> statements = new ArrayList<>();
        Set<String> read = new HashSet<>();
        boolean hasReadNumber = false;
        boolean complete = true;
        for (Tree item : items.items()) {
            Statement statement = Fields.scalar(item, StatementReader::statement, problems);
            if (statement == null) {
                complete = false; // it may have been the read that later statements need
                continue;
            }
            if (complete && statement instanceof Statement.OnlyIf && !hasReadNumber) {
                problems.add(
                        item.place(),
                        "'" + statement.text() + "' is about the sum of what was read before;"
                                + " expected a read of a number first");
            }
            if (complete
                    && statement instanceof Statement.Change change
                    && !read.contains(change.key())) {
                problems.add(
                        item.place(),
                        "'" + change.text() + "' changes what was read before; expected 'read "
                                + change.key() + "' first");
            }
            if (statement.writes()) {
                refuseMinusEquals((Tree.Scalar) item, statement);
                refuseMixing(item, statement);
            } else {
                statement.about().ifPresent(everRead::add);
            }
            hasReadNumber |= !statement.target().isEmpty()
                    && !(firstWrites.get(statement.target()) instanceof Statement.Append);
            statement.about().ifPresent(read::add);
            statements.add(statement);
        }
        return complete ? new Command.Transaction(statements) : null;
    }

    /** Reports {@code a-=5}, unless the script has read an object whose name ends like this. */
    private void refuseMinusEquals(Tree.Scalar item, Statement write) {
        if (write.target().endsWith("-") && !everRead.contains(write.target())) {
            String operator = operatorError(String.valueOf(item.text()));
            if (!operator.isEmpty()) {
                problems.add(item.place(), operator);
            }
        }
    }

    /** Reports an object that is used both as a list and as a number. */
    private void refuseMixing(Tree item, Statement write) {
        Statement first = firstWrites.computeIfAbsent(write.target(), _ -> write);
        if ((first instanceof Statement.Append) != (write instanceof Statement.Append)) {
            problems.add(
                    item.place(),
                    "'" + write.text() + "' takes " + write.target()
                            + " for another kind of object than a statement before;"
                            + " expected either append, or write and add");
        }
    }

    private static Statement statement(String text) throws Malformed {
        String[] words = SPACES.split(text.strip(), 2);
        String rest = words.length > 1 ? words[1] : "";
        return switch (words[0]) {
            case "read" ->
                rest.endsWith("*")
                        ? new Statement.ReadAll(
                                NameFormats.key(rest.substring(0, rest.length() - 1)))
                        : new Statement.Read(NameFormats.key(rest));
            case "write" -> write(assignment(text, rest, "write b=5"));
            case "add" -> {
                Assignment add = assignment(text, rest, "add b=5");
                yield new Statement.Add(add.key, number(add.value));
            }
            case "append" -> {
                Assignment append = assignment(text, rest, "append b=5");
                yield new Statement.Append(append.key, number(append.value));
            }
            case "wait" -> new Statement.Wait(Quantities.positiveDuration(rest));
            case "only" -> condition(text);
            default ->
                throw new Malformed(text, "is no statement" + Nearest.expectation(words[0], WORDS));
        };
    }

    private record Assignment(String key, String value) {}

    private static Assignment assignment(String text, String rest, String example)
            throws Malformed {
        int sign = rest.indexOf('=');
        String key = sign < 0 ? "" : rest.substring(0, sign).strip();
        String value = rest.substring(sign + 1).strip();
        // A name may end with a hyphen, so a-=5 can be read; see refuseMinusEquals.
        String operator =
                NAME.matcher(key).matches() && !value.startsWith("=") ? "" : operatorError(text);
        if (!operator.isEmpty()) {
            throw new Malformed(operator);
        }
        if (key.isEmpty() || value.isEmpty()) {
            throw new Malformed(text, "has no value; expected for example " + example);
        }
        return new Assignment(NameFormats.key(key), value);
    }

    /** The message for a statement with an operator of another language; empty if it has none. */
    private static String operatorError(String text) {
        String[] words = SPACES.split(text.strip(), 2);
        Matcher found = OPERATOR.matcher(words[words.length - 1]);
        if (!found.matches()) {
            return "";
        }
        String key = found.group(1);
        boolean step = found.group(4) != null;
        String sign = step ? found.group(4).substring(1) : found.group(2);
        String by = step ? "1" : found.group(3).matches("\\d{1,13}") ? found.group(3) : "5";
        boolean sum = sign.equals("+") || sign.equals("-");
        String plain = words[0] + " " + key + "=";
        String expected;
        if (words[0].equals("append") || sign.equals(":") || sign.equals("=")) {
            expected = plain + by;
        } else if (!sum) {
            expected = "a number, or a sum such as write " + key + "=" + key + "+5";
        } else if (words[0].equals("add")) {
            expected = plain + (sign.equals("-") ? "-" : "") + by;
        } else {
            expected = plain + key + sign + by;
        }
        return Text.quoted(text) + " has the operator " + (step ? found.group(4) : sign + "=")
                + ", which statements do not have; expected " + expected;
    }

    /** {@code write b=5}, or {@code write b=b-5}. */
    private static Statement write(Assignment write) throws Malformed {
        if (write.value.startsWith(write.key)) {
            Matcher change = CHANGE.matcher(write.value.substring(write.key.length()));
            if (change.matches()) {
                long by = number(change.group(2));
                return new Statement.Change(write.key, change.group(1).equals("-") ? -by : by);
            }
        }
        if (OTHER_SUM.matcher(write.value).matches()) {
            throw new Malformed(
                    write.value,
                    "is computed from another object; expected " + write.key + "=" + write.key
                            + "-5, or a number");
        }
        if (!Quantities.looksNumeric(write.value)
                && COMPUTED.matcher(write.value).matches()) {
            throw new Malformed(
                    write.value,
                    "is not a whole number; expected a" + " number, or a sum such as " + write.key
                            + "=" + write.key + "-5");
        }
        return new Statement.Write(write.key, number(write.value));
    }

    private static long number(String text) throws Malformed {
        return Quantities.whole(
                text,
                -MAX_NUMBER,
                MAX_NUMBER,
                () -> text.strip() + " is too large; expected at most " + MAX_NUMBER);
    }

    private static Statement condition(String text) throws Malformed {
        Matcher matcher = CONDITION.matcher(text.strip());
        if (!matcher.matches()) {
            throw new Malformed(text, "is no condition; expected for example only if sum >= 2");
        }
        return new Statement.OnlyIf(matcher.group(1).equals(">="), number(matcher.group(2)));
    }
}
