package dev.anachron.histories.format;

import dev.anachron.base.Statement;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the statements of a transaction in {@code history.jsonl}. */
final class JsonStatements {
    /**
     * A statement as scenarios write it. Groups: 1 verb, 2 key, 3 the key again in {@code x=x+1}, 4
     * number, 5 key of a read, 6 and 7 sign and limit of a condition. Statements that wait do not
     * matter here.
     */
    private static final Pattern STATEMENT = Pattern.compile(
            "[\\[ ](?:(write|add|append) ([^= ]+)=(\\2(?=[+-]))?([+-]?\\d+)|read ([^ ,*\\]]++\\*?)"
                    + "|only if sum ([<>])= (-?\\d+))");

    private JsonStatements() {}

    /** The statements in the argument of a transaction. */
    static List<Statement> of(String argument) {
        return STATEMENT
                .matcher(argument)
                .results()
                .map(JsonStatements::statement)
                .toList();
    }

    private static Statement statement(MatchResult text) {
        if (text.group(5) != null) {
            String target = text.group(5);
            return target.endsWith("*")
                    ? new Statement.ReadAll(target.substring(0, target.length() - 1))
                    : new Statement.Read(target);
        }
        if (text.group(6) != null) {
            return new Statement.OnlyIf(text.group(6).equals(">"), Long.parseLong(text.group(7)));
        }
        String key = text.group(2);
        long number = Long.parseLong(text.group(4));
        return switch (text.group(1)) {
            case "add" -> new Statement.Add(key, number);
            case "append" -> new Statement.Append(key, number);
            default ->
                text.group(3) == null
                        ? new Statement.Write(key, number)
                        : new Statement.Change(key, number);
        };
    }
}
