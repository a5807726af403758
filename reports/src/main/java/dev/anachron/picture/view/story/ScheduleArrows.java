package dev.anachron.picture.view.story;

import dev.anachron.explain.Claim;
import dev.anachron.explain.TransactionClaim.Dependency;
import dev.anachron.explain.TransactionClaim.DirtyRead;
import dev.anachron.explain.TransactionClaim.NoSerialOrder;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.spi.internal.AttemptId;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.CommitIgnored;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.PresumedAbort;
import dev.anachron.spi.internal.TransactionStep.RolledBack;
import dev.anachron.spi.internal.TransactionStep.Voted;
import dev.anachron.spi.internal.TransactionStep.Waited;
import dev.anachron.trace.JournalEntry;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Draws the arrows between the cells of a {@link Schedule}: dependencies, waits, and the messages
 * of two-phase commit.
 */
record ScheduleArrows(Canvas canvas, Map<TransactionStepClaim, Box> boxes) {
    void draw(List<Claim> story) {
        for (Claim claim : story) {
            switch (claim) {
                case NoSerialOrder order ->
                    order.cycle().forEach(edge -> arrow(edge.from(), edge.to(), role(edge)));
                case DirtyRead dirty -> arrow(dirty.write(), dirty.read(), Role.VIOLATION);
                case TransactionStepClaim stepClaim
                when stepClaim.step() instanceof Waited wait -> waits(stepClaim, wait);
                case TransactionStepClaim stepClaim -> messages(stepClaim, story);
                default -> {}
            }
        }
    }

    static Role role(Dependency edge) {
        return edge.kind() == Dependency.Kind.MISSED ? Role.VIOLATION : Role.MARK;
    }

    /** Draws an arrow to the last step with which each blocker touched the object that it holds. */
    private void waits(TransactionStepClaim stepClaim, Waited wait) {
        for (AttemptId blocker : wait.blockers()) {
            boxes.keySet().stream()
                    .filter(holder -> wait.held()
                            && holder.entry().isBefore(stepClaim.entry())
                            && holder.entry().attempt().equals(blocker))
                    .filter(holder -> holder.entry().actions().stream()
                            .anyMatch(action -> action.key().equals(wait.target())))
                    .reduce((_, later) -> later)
                    .ifPresent(holder -> arrow(stepClaim, holder, Role.INDETERMINATE));
        }
    }

    /**
     * Draws the arrows that lead to a step. A vote answers the request to prepare, a commit needs
     * every vote, and a participant acts on the decision.
     */
    private void messages(TransactionStepClaim stepClaim, List<Claim> story) {
        JournalEntry stepEntry = stepClaim.entry();
        for (TransactionStepClaim earlier : boxes.keySet()) {
            JournalEntry entry = earlier.entry();
            boolean leadsHere = (entry.is(Prepared.class) && stepEntry.is(Voted.class))
                    || (entry.is(Voted.class) && stepEntry.is(Committed.class))
                    || (entry.is(Committed.class)
                            && (stepEntry.is(Applied.class) || stepEntry.is(CommitIgnored.class)))
                    || (stepEntry.is(RolledBack.class)
                            && entry.step() instanceof PresumedAbort abort
                            && abort.participant().equals(stepEntry.node()));
            if (leadsHere
                    && entry.attempt().equals(stepEntry.attempt())
                    && entry.isBefore(stepEntry)
                    && story.stream()
                            .noneMatch(claim -> claim instanceof Undelivered lost
                                    && lost.step().equals(earlier)
                                    && lost.message().to().equals(stepEntry.node()))) {
                arrow(earlier, stepClaim, Role.MARK);
            }
        }
    }

    private void arrow(TransactionStepClaim source, TransactionStepClaim target, Role role) {
        Box from = box(source);
        Box to = box(target);
        if (from.x() != to.x()) {
            boolean rightwards = from.x() < to.x();
            Segment line = new Segment(
                    rightwards ? from.right() : from.x(),
                    middle(from),
                    rightwards ? to.x() : to.right(),
                    middle(to));
            canvas.arrow(role, line);
        }
    }

    private Box box(TransactionStepClaim step) {
        return Objects.requireNonNull(boxes.get(step));
    }

    private static double middle(Box box) {
        return box.y() + box.height() / 2;
    }
}
