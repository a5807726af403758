package dev.anachron.check;

import dev.anachron.check.causal.Causal;
import dev.anachron.check.causal.CausalConvergence;
import dev.anachron.check.clock.ClockCondition;
import dev.anachron.check.clock.StrongClockCondition;
import dev.anachron.check.convergence.Convergence;
import dev.anachron.check.coordination.SessionLifetime;
import dev.anachron.check.coordination.SingleSystemImage;
import dev.anachron.check.ids.UniqueIds;
import dev.anachron.check.invariant.Agreement;
import dev.anachron.check.invariant.ConsistentFacts;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.invariant.ElectionSafety;
import dev.anachron.check.invariant.Integrity;
import dev.anachron.check.invariant.InvariantChecker;
import dev.anachron.check.invariant.LeaderAppendOnly;
import dev.anachron.check.invariant.LeaderCompleteness;
import dev.anachron.check.invariant.LogMatching;
import dev.anachron.check.invariant.NoExceptions;
import dev.anachron.check.invariant.StateMachineSafety;
import dev.anachron.check.invariant.StepRuleChecker;
import dev.anachron.check.invariant.Termination;
import dev.anachron.check.invariant.Validity;
import dev.anachron.check.kafka.OrderedLogs;
import dev.anachron.check.linearizability.Linearizable;
import dev.anachron.check.lock.MutualExclusion;
import dev.anachron.check.lock.TokenOrder;
import dev.anachron.check.lost.NothingLost;
import dev.anachron.check.prefix.ConsistentPrefix;
import dev.anachron.check.register.Regular;
import dev.anachron.check.register.Safe;
import dev.anachron.check.sequential.Sequential;
import dev.anachron.check.session.MonotonicReads;
import dev.anachron.check.session.MonotonicWrites;
import dev.anachron.check.session.Pram;
import dev.anachron.check.session.ReadYourWrites;
import dev.anachron.check.session.WritesFollowReads;
import dev.anachron.check.txn.BankChecker;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.spi.StepRule;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.stream.Stream;

/** The catalogue of checkers. */
public final class Checkers {
    /** The one promise about both single operations and transactions. */
    public static final Checker DURABILITY = new Durability();

    /**
     * The checker for clusters whose nodes crash by their exceptions. In other clusters, an
     * exception ends the simulation.
     */
    public static final Checker NO_EXCEPTIONS = new NoExceptions();

    private static final Checker LEADER_COMPLETENESS =
            new InvariantChecker(new LeaderCompleteness());
    private static final Checker STATE_MACHINE_SAFETY =
            new InvariantChecker(new StateMachineSafety());

    /**
     * The rules that only consensus keeps. A failover without it may drop applied entries by
     * design.
     */
    public static final List<Checker> OF_CONSENSUS =
            List.of(LEADER_COMPLETENESS, STATE_MACHINE_SAFETY);

    /**
     * The consistency models and invariants for clients that send single operations, in order of
     * name.
     */
    public static final List<Checker> GENERAL = List.of(
            new InvariantChecker(new Agreement()),
            new Causal(),
            new CausalConvergence(),
            new ClockCondition(),
            new ConsistentPrefix(),
            new Convergence(),
            DURABILITY,
            new InvariantChecker(new ElectionSafety()),
            new InvariantChecker(new Integrity()),
            new InvariantChecker(new LeaderAppendOnly()),
            LEADER_COMPLETENESS,
            new Linearizable(),
            new InvariantChecker(new LogMatching()),
            new MonotonicReads(),
            new MonotonicWrites(),
            new MutualExclusion(),
            new Pram(),
            new ReadYourWrites(),
            new Regular(),
            new Safe(),
            new Sequential(),
            STATE_MACHINE_SAFETY,
            new StrongClockCondition(),
            new Termination(),
            new TokenOrder(),
            new Validity(),
            new WritesFollowReads());

    /**
     * The checkers of transactions: the isolation levels from the strongest to the weakest, then
     * the others.
     */
    public static final List<Checker> OF_TRANSACTIONS = Stream.concat(
                    IsolationChecker.ALL.stream(), BankChecker.ALL.stream())
            .toList();

    /** The checkers of coordination services, in order of name. */
    public static final List<Checker> OF_COORDINATION =
            List.of(new SessionLifetime(), new SingleSystemImage());

    /**
     * The checkers of workloads that promise no order of operations. A run that one of them fits is
     * not judged by the models.
     */
    public static final List<Checker> OF_WORKLOADS =
            List.of(NothingLost.BY_FINAL_READS, new OrderedLogs(), new UniqueIds());

    /**
     * The rules for single steps of a node, and the check that the facts behind them agree. A run
     * is judged only by the rules that it expects.
     */
    public static final List<Checker> STEP_RULES = Stream.<Checker>concat(
                    Stream.of(StepRule.values()).map(StepRuleChecker::new),
                    Stream.of(new InvariantChecker(new ConsistentFacts())))
            .toList();

    private Checkers() {}

    /** Whether this is the promise of one of {@link #STEP_RULES}. */
    public static boolean isStepRule(Subject promise) {
        return STEP_RULES.stream().anyMatch(checker -> checker.promise() == promise);
    }

    /**
     * Whether a promise can be judged if clients use logs. Other promises about answers know no
     * send or poll.
     */
    public static boolean appliesToLogs(Subject promise) {
        return all().stream()
                .filter(checker -> checker.promise() == promise)
                .allMatch(checker -> checker instanceof OrderedLogs
                        || (checker.needsTrace() && checker != DURABILITY));
    }

    /** Every checker of the catalogue. */
    public static List<Checker> all() {
        return Stream.of(
                        GENERAL,
                        OF_COORDINATION,
                        OF_TRANSACTIONS,
                        OF_WORKLOADS,
                        STEP_RULES,
                        List.of(NO_EXCEPTIONS))
                .flatMap(List::stream)
                .toList();
    }
}
