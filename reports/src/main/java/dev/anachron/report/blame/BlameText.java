package dev.anachron.report.blame;

import dev.anachron.base.SimTime;
import dev.anachron.report.blame.Blame.Suspect;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Words a {@link Blame}: the faults that a violation needs, and the messages that would have
 * prevented it. Each is a piece that pages can link.
 */
public final class BlameText {
    private static final int NAMED_AT_MOST = 4;

    private final Blame blame;
    private final List<Piece> pieces = new ArrayList<>();

    private BlameText(Blame blame) {
        this.blame = blame;
    }

    /**
     * A piece of the text.
     *
     * @param fault the index of the fault that the piece names, among the run's faults; -1 for none
     * @param message the number of the message that the piece names; -1 for none
     * @param atNanos when the fault struck or the message was sent
     */
    public record Piece(String text, int fault, long message, long atNanos) {}

    /** The text in pieces. */
    public static List<Piece> pieces(Blame blame) {
        BlameText text = new BlameText(blame);
        text.sayAll();
        return List.copyOf(text.pieces);
    }

    /** The text as a whole. */
    public static String of(Blame blame) {
        return pieces(blame).stream().map(Piece::text).collect(Collectors.joining());
    }

    private void sayAll() {
        if (blame.needsNone()) {
            sayHappensAnyway();
        } else if (blame.enough().size() == 1) {
            sayTogether(blame.enough().getFirst());
        } else if (blame.enough().stream().allMatch(set -> set.size() == 1)) {
            sayEachAlone();
        } else {
            saySeveralWays();
        }
        if (!blame.needsNone()) {
            sayNotNeeded(blame.innocent());
        }
        if (blame.otherwise()) {
            say(" Yet " + blame.promise().key() + " is then still violated, in another way.");
        }
        if (!blame.complete()) {
            say(" There may be more ways to it: the search was cut short after " + blame.runs()
                    + " runs.");
        }
        if (blame.missed() != null) {
            sayMissed(blame.missed());
        }
    }

    private void sayMissed(Missed missed) {
        int count = missed.messages().size();
        if (missed.candidates() == 0) {
            say(" Until then no message was lost or late.");
        } else if (count == 0 && missed.preventable()) {
            say(" No small set of messages would have prevented it, but all " + missed.candidates()
                    + " that were lost or late would have, had they come through in time.");
        } else if (count == 0) {
            say(" No message could have prevented it: it happens even if "
                    + (missed.candidates() == 1
                            ? "the one that was lost or late comes"
                            : "all " + missed.candidates() + " that were lost or late come")
                    + " through in time.");
        } else {
            say(" It would not have happened if "
                    + (count == 1 ? "this message" : "these " + count + " messages")
                    + " had come through in time: ");
            sayMessages(missed.messages());
            say(".");
        }
        if (missed.others() > 0) {
            say(
                    missed.others() == 1
                            ? " One other would have prevented it, too."
                            : " Each of " + missed.others()
                                    + " others would have prevented it, too.");
        }
    }

    private void sayMessages(List<Missed.Message> messages) {
        for (int i = 0; i < messages.size(); i++) {
            Missed.Message message = messages.get(i);
            say(i == 0 ? "" : i == messages.size() - 1 ? "; and " : "; ");
            pieces.add(new Piece(message.name(), -1, message.number(), message.sentNanos()));
            say(", which left at " + SimTime.span(message.sentNanos()) + " and " + message.fate());
        }
    }

    private void sayHappensAnyway() {
        if (blame.suspects().isEmpty()) {
            say("There was no fault: the violation comes without any.");
            return;
        }
        if (!blame.without().isEmpty()) {
            say("The violation happens without any fault, too. Yet it disappears if only ");
            sayFaults(blame.without().stream().flatMap(List::stream).toList(), "or");
            say(" is left out.");
            return;
        }
        say("The violation happens without any fault, too: ");
        if (blame.suspects().size() == 1) {
            sayFaults(blame.innocent(), "and");
            say(" is not needed for it.");
        } else {
            say("none of the " + blame.suspects().size() + " is needed for it.");
        }
    }

    private void sayTogether(List<Integer> needed) {
        if (needed.size() == 1) {
            say("Without ");
            sayFaults(needed, "and");
            say(" the violation does not happen.");
            return;
        }
        say("It takes ");
        sayFaults(needed, "and");
        say(" together: without " + (needed.size() == 2 ? "either" : "any one")
                + " of them the violation does not happen.");
    }

    private void sayEachAlone() {
        List<Integer> each = blame.enough().stream().map(set -> set.getFirst()).toList();
        say(each.size() == 2 ? "Either " : "Any one of ");
        sayFaults(each, each.size() == 2 ? "or" : "and");
        say(" is enough: the violation disappears only without "
                + (each.size() == 2 ? "both." : "all of them."));
    }

    private void saySeveralWays() {
        say("There are " + blame.enough().size() + " ways to the violation, and each is enough: ");
        saySets(blame.enough(), "; ", "; and ");
        say(". It disappears without ");
        saySets(blame.without(), ", or without ", ", or without ");
        say(".");
    }

    private void saySets(List<List<Integer>> sets, String between, String lastSeparator) {
        for (int i = 0; i < sets.size(); i++) {
            say(i == 0 ? "" : i == sets.size() - 1 ? lastSeparator : between);
            sayFaults(sets.get(i), "and");
        }
    }

    private void sayNotNeeded(List<Integer> innocent) {
        if (innocent.size() > NAMED_AT_MOST) {
            say(" The other " + innocent.size() + " faults are not needed for it.");
        } else if (!innocent.isEmpty()) {
            say(" ");
            sayFaults("The ", innocent, "and");
            say((innocent.size() == 1 ? " is" : " are") + " not needed for it.");
        }
    }

    private void sayFaults(List<Integer> suspects, String lastSeparator) {
        sayFaults("the ", suspects, lastSeparator);
    }

    private void sayFaults(String article, List<Integer> suspects, String lastSeparator) {
        for (int i = 0; i < suspects.size(); i++) {
            say(i == 0 ? "" : i == suspects.size() - 1 ? " " + lastSeparator + " " : ", ");
            Suspect suspect = blame.suspects().get(suspects.get(i));
            pieces.add(new Piece(
                    (i == 0 ? article : "the ") + name(suspect),
                    suspect.report(),
                    -1,
                    suspect.fault().atNanos()));
        }
    }

    /**
     * The noun of a fault, such as {@code partition}, with its time if several faults share the
     * noun.
     */
    private String name(Suspect suspect) {
        if (suspect.report() == Suspect.NO_REPORT) {
            return suspect.fault().what();
        }
        String noun = noun(suspect);
        long alike = blame.suspects().stream()
                .filter(other -> noun(other).equals(noun))
                .count();
        return noun + (alike == 1 ? "" : " at " + SimTime.span(suspect.fault().atNanos()));
    }

    private void say(String text) {
        if (!text.isEmpty()) {
            pieces.add(new Piece(text, -1, -1, 0));
        }
    }

    private static String noun(Suspect suspect) {
        FaultType type = suspect.fault().type();
        return type == FaultType.OTHER ? suspect.fault().what() : type.noun();
    }
}
