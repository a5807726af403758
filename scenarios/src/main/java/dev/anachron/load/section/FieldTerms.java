package dev.anachron.load.section;

import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultKind.Shape;
import dev.anachron.fault.Faults;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A table of hints for words from textbooks and other tools that a scenario does not accept:
 * {@code kill} gets "did you mean 'crash'?". Each row has regular expressions for the section and
 * key, and optionally for the value ({@code when}) and the protocol ({@code forProtocols}). In a
 * hint, KEY and VALUE stand for what the user wrote.
 */
public final class FieldTerms {
    private static final String PAUSED_HOLDER =
            "to pause a holder between its check of the lease and its write, use a script and"
                    + " 'within: handler', as 'anachron help validate' shows under \"With protocol lock\"";

    private static final String ANY = ".*";
    private static final String SETTINGS = "|cluster|cluster.settings";
    private static final String CLIENT = "clients";
    private static final String STEP = "script";
    private static final String FAULT = "faults";
    private static final String LEVEL = "clients|clients.consistency|script";
    private static final String ON_LINKS = steadyFaults(kind -> kind.shape() == Shape.LINKS);
    private static final String ON_NODES =
            steadyFaults(kind -> kind.shape() == Shape.ON_TARGETS || kind.shape() == Shape.PARTIES);
    private static final String WITH_SHARE = steadyFaults(
            kind -> kind.settings().stream().anyMatch(setting -> setting.name().equals("share")));

    private static final String QUORUMS = "quorum|lab-store";
    private static final String WITH_GUARANTEES = "raft|paxos|zab|primary-backup|lab-store";
    private static final String WITHOUT_GUARANTEES = "quorum|multi-primary|gossip";
    private static final String FULLY_REPLICATED = WITH_GUARANTEES + "|multi-primary|gossip|pbft";

    private static final String A_NODE =
            "nodes?|via|connect(-to)?|replica|servers?|host|target|coordinator";
    private static final String A_TIME = "[+]?[0-9].*";
    private static final String A_DURATION = "[+]?[0-9.]+ ?\\p{L}+";
    private static final String COPIES = "n|rf|replicas|replication-factor|replica-count|copies";
    private static final String GUARANTEES = "read-your-writes|monotonic-reads|causal";
    private static final String OWN_WRITES = "ryw|read-my-writes|read-after-write";
    private static final String SESSIONS =
            "session|session-guarantees?|sticky-sessions?|" + OWN_WRITES;
    private static final String DEDUPLICATION =
            "de-?dup.*|sessions|client-sessions|idempoten.*|exactly-once|at-most-once";
    private static final String NO_GUARANTEES =
            "this protocol has no such mode; raft and primary-backup have session guarantees, such as guarantee: causal on a client, and quorum has consistency: { reads: session }";
    private static final String LINK_ENDS =
            "a fault on messages has 'from' and 'to' inside, for example delay: { by: 200ms, from: n1, to: n2 }";
    private static final String TOP_SCRIPT =
            "steps belong in 'script' at the top level, for example script: [{ at: 1s, client: alice, read: x }]";
    private static final String AT_RANDOM = "random(ly)?|any|any-node|roaming";
    private static final String ROAMING =
            "write routing: roaming for a random node each time, or routing: sticky to stay with one";
    private static final String WEAK_READS =
            "a client chooses this: consistency: eventual, and sees: [n2, n1] (the nearest first, and the leader too), or asks: n2 in a step";

    /** For keys that do not exist. The first row that fits counts. */
    private static final List<Term> KEYS = List.of(
            key("", "checks?|asserts?|assertions?|verify|invariants?", "expect"),
            advice("", "steps|ops|operations", TOP_SCRIPT),
            advice("", "workload", TOP_SCRIPT).when("script|steps"),
            key("", "failures", "faults"),
            setting("r|read-consistency|quorum-reads?", "read-quorum").forProtocols(QUORUMS),
            setting("w|write-consistency|write-concern|quorum-writes?", "write-quorum")
                    .forProtocols(QUORUMS),
            settingAdvice(
                            "w|write-quorum|write-concern|min-insync-replicas",
                            "'acks' under 'cluster.settings' counts only backups, so write one less, with replication: semi-sync")
                    .forProtocols("primary-backup"),
            settingAdvice(
                            "quorums?|quorum-size",
                            "write 'read-quorum' and 'write-quorum' under 'cluster.settings'")
                    .forProtocols(QUORUMS),
            settingAdvice(
                            "r|w|quorums?|quorum-size|(read|write)-quorum",
                            "this protocol always needs a majority; protocol 'quorum' lets you choose")
                    .forProtocols("raft|paxos|zab"),
            setting(COPIES, "replicas").forProtocols("quorum"),
            key(SETTINGS, COPIES, "cluster.nodes").forProtocols(FULLY_REPLICATED),
            key("cluster", "size|servers|node-count", "cluster.nodes"),
            settingAdvice("hinted-hand-?offs?", "write hints: true under 'cluster.settings'")
                    .forProtocols("quorum"),
            setting("sloppy-quorums?", "sloppy").forProtocols("quorum"),
            settingAdvice(
                            "conflicts?|conflict-resolution|lww|vector-clocks?|siblings",
                            "write versions: last-write-wins, vector-clock or dotted under 'cluster.settings'; order: clock takes timestamps from the clock")
                    .forProtocols("quorum"),
            settingAdvice(
                            "timestamps?",
                            "'order' under 'cluster.settings' chooses them: clock, read-first or own-count")
                    .forProtocols("quorum"),
            setting("conflict-resolution|lww", "conflicts").forProtocols("multi-primary"),
            settingAdvice(
                            "conflicts?|conflict-resolution|lww|vector-clocks?|siblings",
                            "this protocol has no such choice; 'versions' of the protocol quorum and 'conflicts' of multi-primary offer it")
                    .forProtocols("gossip"),
            settingAdvice(
                            "sync",
                            "it belongs under 'cluster.disk', as the interval between flushes")
                    .when(A_DURATION),
            settingAdvice(
                            "(initial-)?leader|primary",
                            "write preferred: 1 under 'cluster.settings', for the first node")
                    .forProtocols("raft"),
            settingAdvice("(initial-)?leader|primary", "the first of 'nodes' begins as the primary")
                    .forProtocols("primary-backup"),
            settingAdvice(
                            "a?sync|a?synchronous|semi-sync|mode|replication-mode",
                            "write replication: sync, semi-sync or async under 'cluster.settings'")
                    .forProtocols("primary-backup"),
            advice(
                    SETTINGS + "|cluster.disk",
                    "fsync|sync|flush|durable|durability",
                    "with disk: { sync: 1s } under 'cluster', a node flushes once a second and acknowledges before that, so the fault 'power-cut' loses writes; 'disk.write' is the time of a write"),
            settingAdvice(
                            "(replication-|replica-)?(lag|delay)",
                            "a 'delay' fault makes backups lag; to lose writes, put a 'partition' before the crash")
                    .forProtocols("primary-backup"),
            settingAdvice(
                    "(replication|replica)-(lag|delay)",
                    "a fault makes replicas lag, for example delay: { by: 200ms, to: n2 }"),
            advice(
                            SETTINGS + "|" + CLIENT,
                            DEDUPLICATION,
                            "Raft executes a repeated request once, unless 'cluster.settings' has deduplicate: false")
                    .forProtocols("raft"),
            advice(SETTINGS + "|" + CLIENT, GUARANTEES, "a client demands this with guarantee: KEY")
                    .forProtocols(WITH_GUARANTEES),
            advice(
                            SETTINGS + "|" + CLIENT,
                            SESSIONS,
                            "a client demands this, for example with guarantee: read-your-writes")
                    .forProtocols(WITH_GUARANTEES),
            advice(SETTINGS + "|" + CLIENT, SESSIONS + "|" + GUARANTEES, NO_GUARANTEES)
                    .forProtocols(WITHOUT_GUARANTEES),
            advice(
                            "cluster|cluster.settings",
                            "reads|read-from|follower-reads|stale-reads",
                            WEAK_READS)
                    .forProtocols("primary-backup"),
            settingAdvice("follower-reads|read-from", WEAK_READS).forProtocols("raft"),
            settingAdvice(
                    "consistency-level|level|cl",
                    "each client has its own level, under the key 'consistency'"),
            key(
                    CLIENT,
                    "consistency-level|level|cl|read-(consistency|concern|level)",
                    "clients.consistency"),
            advice(
                    CLIENT,
                    "write-(consistency|concern|level)",
                    "write the level as 'writes' under 'consistency'"),
            advice(
                            CLIENT + "|" + STEP,
                            "r|w|quorum",
                            "write a level as 'consistency', or 'read-quorum' and 'write-quorum' under 'cluster.settings'")
                    .forProtocols("quorum"),
            advice(CLIENT, "asks", "write routing: sticky to stay with one node")
                    .when("sticky|same|fixed|first"),
            advice(CLIENT, "asks", ROAMING).when(AT_RANDOM),
            advice(CLIENT, "asks", "write routing: VALUE").when("leader|nearest|spread|replicas"),
            advice(CLIENT, "sticky|affinity|load-balanc.*|balanc.*", ROAMING),
            advice(
                    CLIENT,
                    A_NODE + "|asks",
                    "'sees' lists the nodes that it asks, for example sees: [n1]"),
            advice(CLIENT, "steps|ops|operations", TOP_SCRIPT),
            advice("clients.workload", "script|steps", TOP_SCRIPT),
            advice(
                    CLIENT,
                    "retries|max-retries|attempts",
                    "write for example retry: 300ms; it tries again until its 'timeout'"),
            key(CLIENT, "qps|rps|throughput", "clients.rate"),
            key(CLIENT, "id", "clients.name"),
            advice(
                    "clients.workload.(register|counter)",
                    "writes?|write-(ratio|share)",
                    "'reads' is the share of reads and the others are writes, so reads: 0% only writes"),
            key(STEP, A_NODE + "|to|on", "script.asks"),
            key(STEP, "put|set|update", "script.write"),
            advice(
                    STEP,
                    "(.*[^bc])?locks?(-.*)?|(.*-)?(lease|mutex)|take|grab|obtain|claim",
                    "the steps with a lock are acquire: lock, locked-write: { x: 1 } and release: lock"),
            key(STEP, "get", "script.read"),
            key(STEP, "compare-and-(set|swap)", "script.cas"),
            key(STEP, "consistency-level|level|cl", "script.consistency"),
            key(STEP, "time", "script.at"),
            advice(
                    STEP,
                    "increment|incr?|decrement|decr?|by",
                    "'add' has the object and the amount, for example add: { x: 1 }"),
            advice(
                    STEP,
                    "key|value",
                    "an operation has its object and value, for example write: { x: 1 } or read: x"),
            key("network", "delay|lag", "network.latency"),
            advice("network", "rtt|ping", "'latency' is the time for one way"),
            advice(
                    "network",
                    "jitter",
                    "write a range, for example latency: { uniform: 1ms..5ms }"),
            key("network", "drop|drop-rate|packet-loss", "network.loss"),
            fault("kill|stop|fail", "crash"),
            fault("freeze|suspend|gc-pause|hang", "pause"),
            fault("drop|packet-loss|message-loss", "loss"),
            fault("skew|clock-skew|clock-drift|clock-jump", "clock"),
            fault("split|netsplit|split-brain|network-partition", "partition"),
            fault("power-loss|power-failure|power-off", "power-cut"),
            fault("duration", "for"),
            fault("time", "at"),
            fault("from|start", "at").when(A_TIME),
            fault("start", "restart"),
            advice(FAULT, "to|end", "'for' is how long a fault lasts, for example for: 2s")
                    .when(A_TIME),
            advice(FAULT, "heal|recover|end", "a fault ends by its own 'for', for example for: 2s"),
            advice(
                    FAULT,
                    "isolate|disconnect|cut",
                    "write for example partition: [[leader], [others]]"),
            advice(FAULT, "latency|lag", "write for example delay: { by: 200ms }"),
            advice(FAULT, "between|link|from|to", LINK_ENDS),
            advice(FAULT, "type|kind", "the kind is itself a key, for example pause: leader")
                    .when("gc|gc-pause|freeze"),
            advice(
                    FAULT,
                    A_NODE + "|on",
                    "the kind has the target as its value, for example crash: n1 or pause: leader"),
            advice(
                    ON_LINKS,
                    "between|link|" + A_NODE,
                    "'from' and 'to' select the messages, for example from: n1, to: n2"),
            key("faults.delay", "latency|lag|amount|time", "faults.delay.by"),
            key(WITH_SHARE, "rate|probability|percent|chance|p", "share"),
            key(ON_NODES, A_NODE, "on"),
            advice(
                    "faults.clock",
                    "rate|speed",
                    "'drift' is how much faster it runs, so drift: -90% is a tenth of the speed"),
            advice(
                    "faults.clock",
                    "skew|offset|by",
                    "write jump: 2s to set the clock forward, or drift: 10% to make it faster"),
            advice("cluster.clocks.[^.]+", "skew", "write for example offset: 2s"));

    /** For values that a key refuses. */
    private static final List<Term> VALUES = List.of(
            advice(
                            "cluster",
                            "protocol",
                            "for eventual consistency write quorum, with read-quorum: 1 and write-quorum: 1")
                    .when("eventual|dynamo|leaderless"),
            advice("cluster", "protocol", "write primary-backup")
                    .when("master-slave|leader-follower|primary-replica|single-leader"),
            advice("cluster", "protocol", "write multi-primary").when("multi-leader|multi-master"),
            value("read-repair", "sync|synchronous", "write blocking").forProtocols("quorum"),
            value(
                            "read-repair",
                            "true|on|yes",
                            "write blocking to repair before the answer, or async for after it")
                    .forProtocols("quorum"),
            value("read-repair", "false|off|no", "write none").forProtocols("quorum"),
            value("handoff", "true|false", "hinted handoff is hints: VALUE").forProtocols("quorum"),
            value("fencing", "false|off|no", "write none").forProtocols("primary-backup|lock"),
            value("fencing", "true|on|yes", "write lease").forProtocols("primary-backup"),
            value("fencing", "true|on|yes", "write token").forProtocols("lock"),
            value("failover", "auto|automatic|true", "write majority")
                    .forProtocols("primary-backup"),
            value("reads", "followers?|any|replicas?|stale|eventual", WEAK_READS)
                    .forProtocols("raft"),
            value("exchange|conflicts", GUARANTEES, NO_GUARANTEES).forProtocols("multi-primary"),
            level(GUARANTEES, "a client demands this with guarantee: VALUE, beside its level")
                    .forProtocols(WITH_GUARANTEES),
            level(
                            "monotonic",
                            "a client demands this with guarantee: monotonic-reads, beside its level")
                    .forProtocols(WITH_GUARANTEES),
            level(
                            SESSIONS,
                            "a client demands this with guarantee: read-your-writes, beside its level")
                    .forProtocols("paxos|zab|primary-backup|lab-store"),
            // Raft has the level session, and refuses it only for writes.
            level(
                            OWN_WRITES,
                            "a client demands this with guarantee: read-your-writes, beside its level")
                    .forProtocols("raft"),
            level(SESSIONS + "|" + GUARANTEES, NO_GUARANTEES).forProtocols(WITHOUT_GUARANTEES),
            advice(CLIENT, "routing|sees", ROAMING).when(AT_RANDOM),
            advice(FAULT + "|faults.pause", "pause|on", PAUSED_HOLDER)
                    .when("((lock|lease)-?)?(holder|owner)")
                    .forProtocols("lock"),
            advice(
                            FAULT,
                            "gc",
                            "for one pause write pause: VALUE, and for repeated ones gc: { on: VALUE, pause: 20ms, every: 1s }")
                    .when("[a-z][\\w:-]*"));

    /**
     * What an author wrote, and where.
     *
     * @param section the keys from the top level down, with dots between them
     * @param protocol empty if it is not known, or if a system chooses it
     */
    public record Guess(String section, String key, String value, String protocol) {}

    /** What to write instead. */
    public sealed interface Hint {
        /** Another key, with its section. */
        record Key(String section, String name) implements Hint {}

        /** A sentence, for a word that has no key of its own. */
        record Advice(String text) implements Hint {}
    }

    /** A row of the table, which has a pattern for each part of a guess. */
    private record Term(Guess pattern, Hint hint) {
        Term forProtocols(String protocols) {
            return new Term(
                    new Guess(pattern.section(), pattern.key(), pattern.value(), protocols), hint);
        }

        Term when(String values) {
            return new Term(
                    new Guess(pattern.section(), pattern.key(), values, pattern.protocol()), hint);
        }

        boolean fits(Guess guess) {
            return guess.section().matches(pattern.section())
                    && plain(guess.key()).matches(pattern.key())
                    && (pattern.value().equals(ANY)
                            || plain(guess.value()).matches(pattern.value()))
                    && guess.protocol().matches(pattern.protocol());
        }

        Hint hintFor(Guess guess) {
            if (hint instanceof Hint.Advice advice) {
                return new Hint.Advice(advice.text()
                        .replace("KEY", plain(guess.key()))
                        .replace(
                                "VALUE",
                                pattern.value().equals(GUARANTEES)
                                        ? plain(guess.value())
                                        : guess.value()));
            }
            return hint instanceof Hint.Key key && key.section().isEmpty()
                    ? new Hint.Key(guess.section(), key.name())
                    : hint;
        }
    }

    private FieldTerms() {}

    /** The hint for a key that its section does not have. */
    public static Optional<Hint> forKey(Guess guess) {
        return first(KEYS, guess);
    }

    /** The hint for a value that its key refuses. */
    public static Optional<Hint> forValue(Guess guess) {
        return first(VALUES, guess);
    }

    private static Optional<Hint> first(List<Term> terms, Guess guess) {
        return terms.stream()
                .filter(term -> term.fits(guess))
                .findFirst()
                .map(term -> term.hintFor(guess));
    }

    /** A pattern for the sections of some steady faults. Other tools have such faults, too. */
    private static String steadyFaults(Predicate<FaultKind> which) {
        return Faults.ALL.stream()
                .filter(kind -> kind.timing() == FaultKind.Timing.STEADY && which.test(kind))
                .map(FaultKind::name)
                .collect(Collectors.joining("|", "faults.(", ")"));
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A path without dots names a key of the section in which the word was written. */
    private static Term key(String sections, String words, String path) {
        int dot = path.lastIndexOf('.');
        return new Term(
                new Guess(sections, words, ANY, ANY),
                new Hint.Key(path.substring(0, Math.max(0, dot)), path.substring(dot + 1)));
    }

    private static Term setting(String words, String name) {
        return key(SETTINGS, words, "cluster.settings." + name);
    }

    private static Term settingAdvice(String words, String text) {
        return advice(SETTINGS, words, text);
    }

    /** Advice for words that are written as a level of consistency. */
    private static Term level(String values, String text) {
        return advice(LEVEL, "consistency|reads", text).when(values);
    }

    private static Term fault(String words, String name) {
        return key(FAULT, words, name);
    }

    private static Term advice(String sections, String words, String text) {
        return new Term(new Guess(sections, words, ANY, ANY), new Hint.Advice(text));
    }

    private static Term value(String settings, String values, String text) {
        return advice("cluster.settings", settings, text).when(values);
    }
}
