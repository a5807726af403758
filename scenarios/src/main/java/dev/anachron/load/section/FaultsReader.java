package dev.anachron.load.section;

import dev.anachron.base.Shares;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.FaultKind;
import dev.anachron.fault.FaultKind.Arguments;
import dev.anachron.fault.Filter;
import dev.anachron.fault.Targets;
import dev.anachron.fault.Trigger;
import dev.anachron.fault.link.Loss;
import dev.anachron.fault.link.Replay;
import dev.anachron.fault.process.Gc;
import dev.anachron.fault.process.Pause;
import dev.anachron.fault.process.Upgrade;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Key;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Syntax;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;
import dev.anachron.scenario.Caption;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.Settings;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Declares and reads a scenario's {@code faults:}. Each item has its timing ({@code at},
 * {@code for}, {@code every}, {@code when}, {@code until}) and one kind, such as {@code crash},
 * whose {@link FaultKind} decides the form of its targets and settings.
 */
public final class FaultsReader {
    /** The keys that every fault has besides its kind. */
    private static final List<Key> COMMON = List.of(
            new Key(
                    "at",
                    "The moment at which it strikes, for example 2s; with 'when', the earliest"
                            + " one, by default 0."),
            new Key(
                    FaultsReader.WHEN,
                    TriggerReader.syntax(),
                    "The event at which it strikes, for example vote."),
            new Key(
                    FaultsReader.UNTIL,
                    TriggerReader.syntax(),
                    "The event that ends it, unless 'for' does so sooner."),
            new Key("for", "How long it lasts. Default: to the end of the run."),
            new Key(
                    "every",
                    "It heals and strikes again without a gap, at this interval until 'for' is over, on targets"
                            + " that can change, such as leader or one."),
            new Key(CaptionsReader.KEY, "A caption for readers."),
            new Key(
                    FaultsReader.OMITTED,
                    Syntax.words(),
                    "The kinds of the faults that a variant removed before it at the same moment."
                            + " Anachron writes this, so that the fault keeps its random choices."));

    public static final List<String> TIMES = Key.names(COMMON);

    /** The keys that select the messages of a fault on links. */
    private static final List<Key> CONDITIONS = List.of(
            new Key("from", TargetsReader.syntax(), "Only messages of these senders."),
            new Key("to", TargetsReader.syntax(), "Only messages to these receivers."),
            new Key("type", Syntax.words(), "Only messages of these types."),
            new Key("term", "Only messages with this term or epoch."),
            new Key("key", "Only messages that read or write this object."),
            new Key(
                    "number",
                    "Only the message with this id in the trace. Until then the run is the same."),
            new Key("except", Syntax.words(), "All messages but those with these ids."));

    public static final List<String> FILTER = Key.names(CONDITIONS);

    private static final List<Key> MEMBERS = List.of(
            new Key("add", TargetsReader.syntax(), "The nodes that join."),
            new Key("remove", TargetsReader.syntax(), "The nodes that leave."));

    private static final List<String> ADD_OR_REMOVE = Key.names(MEMBERS);

    public static final String OMITTED = "omitted";

    private static final String WHEN = "when";
    private static final String UNTIL = "until";
    private static final String ON = "on";
    private static final String TO = "to";
    private static final long SHORTEST_INTERVAL = SimTime.MILLI;
    private static final Format<Long> TERM =
            Quantities.atLeast(0, "is negative; expected a term of 0 or more");
    private static final Format<Long> NUMBER =
            Quantities.atLeast(1, "is no message's number; expected 1 or more, as in the trace");
    private static final Settings NO_SETTINGS = Settings.of(Map.of());

    private final Problems problems;
    private final Parties parties;
    private final Moments moments;
    private final MessageTypes messageTypes;
    private final List<String> versions;
    private final TriggerReader triggers;

    /** Reads the targets of the present fault. */
    private TargetsReader targets;

    private final CaptionsReader captions;

    public FaultsReader(
            Problems problems,
            Parties parties,
            Moments moments,
            MessageTypes messageTypes,
            List<String> versions,
            CaptionsReader captions) {
        this.versions = versions;
        this.captions = captions;
        this.problems = problems;
        this.parties = parties;
        this.moments = moments;
        this.messageTypes = messageTypes;
        this.triggers = new TriggerReader(problems, messageTypes);
        this.targets = new TargetsReader(problems, parties, false);
    }

    public List<PlannedFault> read(@Nullable Tree tree, List<FaultKind> kinds) {
        List<String> names = kinds.stream().map(FaultKind::name).toList();
        List<String> keys = Stream.concat(TIMES.stream(), names.stream()).toList();
        List<PlannedFault> faults = new ArrayList<>();
        for (Tree item : Fields.itemsOnly(tree, "'faults'", problems)) {
            if (Tree.textOf(item).equals("none")) {
                continue; // the item was removed by its number, and the others keep theirs
            }
            Fields fields =
                    Fields.of(withoutWrongKeys(item, kinds, keys), "a fault", keys, problems);
            PlannedFault fault = fields == null ? null : fault(fields, kinds, names);
            if (fields != null && fault != null) {
                captions.read(fields, fault.atNanos(), Caption.NO_STEP);
                faults.add(fault);
            }
        }
        return faults;
    }

    /** The key that names the kind of a written fault; empty if it has none. */
    public static String kindOf(Tree fault) {
        return Tree.keysOf(fault).stream()
                .filter(key -> !TIMES.contains(key))
                .findFirst()
                .orElse("");
    }

    /** The form of a fault, for the schema. */
    public static Syntax syntax(List<FaultKind> kinds) {
        return Syntax.keys(
                COMMON,
                kinds.stream()
                        .map(kind -> new Key(kind.name(), syntax(kind), kind.summary()))
                        .toList());
    }

    private static Syntax syntax(FaultKind kind) {
        Syntax targets = TargetsReader.syntax();
        Key on = new Key(ON, targets, "The targets.");
        Key to = new Key(TO, targets, "Only towards these nodes or clients.");
        List<Key> settings = SettingsReader.keys(kind.settings());
        return switch (kind.shape()) {
            case TARGETS -> targets;
            case PARTIES -> Syntax.either(targets, Syntax.keys(List.of(on), settings));
            case GROUPS -> PartitionReader.syntax();
            case LINKS -> Syntax.keys(CONDITIONS, settings);
            case ON_TARGETS -> Syntax.keys(List.of(on), settings);
            case ON_TARGETS_TO -> Syntax.keys(List.of(on, to), settings);
            case ADD_OR_REMOVE -> Syntax.keys(MEMBERS);
        };
    }

    /** The fault without misplaced keys and keys of other tools, which are reported. */
    private Tree withoutWrongKeys(Tree item, List<FaultKind> kinds, List<String> keys) {
        if (!(item instanceof Tree.Mapping mapping)) {
            return item;
        }
        Tree.Mapping rest = mapping;
        for (Tree.Entry entry : mapping.entries()) {
            String key = entry.key();
            if (keys.contains(key)) {
                continue;
            }
            String value = entry.text();
            FieldTerms.Hint hint = FieldTerms.forKey(new FieldTerms.Guess("faults", key, value, ""))
                    .orElse(null);
            // A time after 'from' or 'to' is no end of a link.
            boolean time = List.of("from", TO).contains(key) && value.matches("[0-9].*");
            String elsewhere = time ? null : misplacedKeyAdvice(mapping, key, kinds);
            if (elsewhere != null) {
                problems.add(entry.place(), "'" + key + "' belongs to " + elsewhere);
                rest = rest.without(key);
            } else if (hint instanceof FieldTerms.Hint.Key meant) {
                String ours = meant.name();
                problems.add(
                        entry.place(),
                        "unknown key " + Text.quoted(key) + "; did you mean '" + ours + "'?");
                rest = rest.without(key).with(new Tree.Entry(entry.place(), ours, entry.value()));
            }
        }
        return rest;
    }

    /**
     * Where a key belongs if it is a setting of this fault's kind, with an example of the notation;
     * otherwise null.
     */
    private static @Nullable String misplacedKeyAdvice(
            Tree.Mapping fault, String key, List<FaultKind> kinds) {
        for (FaultKind kind : kinds) {
            Tree given = fault.value(kind.name());
            boolean own =
                    kind.settings().stream().anyMatch(setting -> setting.name().equals(key))
                            || (kind.shape() == FaultKind.Shape.LINKS && FILTER.contains(key));
            if (given != null && own) {
                boolean onTargets =
                        kind.shape() != FaultKind.Shape.LINKS && !(given instanceof Tree.Mapping);
                String onPart = onTargets ? ON + ": " + TreeWriter.flow(given) + ", " : "";
                Tree value = Objects.requireNonNull(fault.value(key));
                String setting = key + ": " + TreeWriter.flow(value);
                return "'" + kind.name() + "'; expected " + kind.name() + ": { " + onPart + setting
                        + " }";
            }
        }
        return null;
    }

    private @Nullable PlannedFault fault(Fields fields, List<FaultKind> kinds, List<String> names) {
        boolean waits = fields.has(WHEN);
        long at = waits && !fields.has("at") ? 0 : moments.at(fields);
        long length = length(fields, at);
        long every = every(fields, length);
        Trigger when = triggers.read(fields, WHEN, new TargetsReader(problems, parties, false));
        targets = new TargetsReader(problems, parties, waits);
        Trigger until = triggers.read(fields, UNTIL, targets);
        refuseFixedTimes(fields);
        Tree.Entry given = fields.exactlyOne(names, "a fault has one kind");
        if (given == null) {
            return null;
        }
        FaultKind kind = kinds.get(names.indexOf(given.key()));
        if (!kind.lasting()) {
            refuseLength(fields, "'" + kind.name() + "'");
        }
        int before = problems.count();
        Arguments arguments = arguments(kind, given.value());
        if (arguments == null || problems.count() > before) {
            return null;
        }
        Fault fault = create(kind, arguments, fields.placeOf(kind.name()));
        if (fault != null && kind.lasting() && !fault.lasts()) {
            refuseLength(fields, "this " + kind.name() + " fault");
        }
        if (kind.equals(Replay.KIND)
                && length == SimTime.NEVER
                && every == SimTime.NEVER
                && until == null) {
            problems.notice(
                    fields.place(),
                    "messages return only when this fault ends; expected 'for' or 'until'");
        }
        if (every >= SHORTEST_INTERVAL
                && every < length
                && kind.timing() == FaultKind.Timing.STEADY
                && !drawsAgain(arguments)) {
            fields.refuse(
                    "every",
                    "'every' leaves no gap: the fault would heal and at once strike the same targets again; expected no 'every', or for gaps "
                            + (namesPause(kind.name()::equals)
                                    ? "gc: { on: …, pause: …, every: … }"
                                    : "one fault with 'at' and 'for' for each time"));
        }
        List<Fields.Word> omitted = Fields.words(fields.find(OMITTED), problems);
        omitted.forEach(word -> problems.checkName(word.place(), "fault", word.text(), names));
        boolean omitsSameKind = omitted.stream().anyMatch(word -> word.text().equals(kind.name()));
        if (fault == null) {
            return null;
        }
        boolean lasting = new PlannedFault(at, length, every, fault, when, until)
                .delaysAllOf(moments.durationNanos());
        return new PlannedFault(at, lasting ? SimTime.NEVER : length, every, fault, when, until)
                .after(omitted.size(), omitsSameKind);
    }

    /** Whether a written fault is a pause or a series of pauses, which {@code gc} can repeat. */
    private static boolean namesPause(Predicate<String> hasKey) {
        return hasKey.test(Pause.KIND.name()) || hasKey.test(Gc.KIND.name());
    }

    /** Whether the next strike of a fault is likely to have other targets. */
    private static boolean drawsAgain(Arguments arguments) {
        return !List.of("", "halves").contains(arguments.shape())
                || (arguments.settings().has("connections")
                        && arguments.settings().flag("connections"))
                || Stream.concat(
                                arguments.groups().stream(),
                                Stream.of(
                                        arguments.filter().from(),
                                        arguments.filter().to()))
                        .flatMap(List::stream)
                        .map(Targets::role)
                        .anyMatch(role ->
                                Targets.LEADERS.contains(role) || Targets.RANDOM.contains(role));
    }

    private void refuseFixedTimes(Fields fields) {
        boolean waits = fields.has(WHEN);
        if (fields.has("every") && (waits || fields.has(UNTIL))) {
            fields.refuse(
                    "every", "a fault that waits for an event strikes once; expected no 'every'");
        }
        if (fields.has(CaptionsReader.KEY) && waits) {
            fields.refuse(
                    CaptionsReader.KEY,
                    "a note needs a fixed moment; expected it in a fault without 'when', or in the script");
        }
    }

    private void refuseLength(Fields fields, String what) {
        for (String lasting : List.of("for", "every", UNTIL)) {
            if (fields.has(lasting)) {
                fields.refuse(lasting, what + " does not last; expected no '" + lasting + "'");
            }
        }
    }

    private long length(Fields fields, long at) {
        long length = fields.read("for", Quantities::positiveDuration, SimTime.NEVER);
        Tree lasting = fields.find("for");
        if (lasting != null && length != SimTime.NEVER && SimTime.plus(at, length) > SimTime.LAST) {
            problems.add(lasting.place(), "this fault ends after " + Quantities.BEYOND);
        }
        return length;
    }

    private long every(Fields fields, long length) {
        long every = fields.read("every", Quantities::positiveDuration, SimTime.NEVER);
        if (every < SHORTEST_INTERVAL) {
            fields.refuse(
                    "every",
                    "a fault cannot strike so often; expected every "
                            + SimTime.span(SHORTEST_INTERVAL) + " or less often");
        } else if (every != SimTime.NEVER && every >= length) {
            fields.refuse(
                    "every",
                    "this fault never strikes a second time, since 'for' is the length of the whole series; expected "
                            + (namesPause(fields::has)
                                    ? "for repeated pauses gc: { on: leader, retarget: true, pause: "
                                            + Quantities.durationText(length) + ", every: "
                                            + Quantities.durationText(every) + " }"
                                    : "one fault with 'at' and 'for' for each time, or 'every' to be shorter than 'for' to strike other targets without a gap"));
        }
        return every;
    }

    private @Nullable Fault create(FaultKind kind, Arguments arguments, SourcePosition place) {
        try {
            return kind.factory().apply(arguments);
        } catch (IllegalArgumentException e) {
            problems.add(place, String.valueOf(e.getMessage()));
            return null;
        }
    }

    private @Nullable Arguments arguments(FaultKind kind, Tree tree) {
        return switch (kind.shape()) {
            case TARGETS -> Arguments.on(targets.nodes(tree), NO_SETTINGS);
            case PARTIES -> parties(kind, tree);
            case GROUPS -> new PartitionReader(problems, parties, targets).read(tree);
            case LINKS -> messages(kind, tree);
            case ON_TARGETS ->
                settings(kind, tree, setsWallClock(tree) ? targets::parties : targets::nodes);
            case ON_TARGETS_TO -> settingsAndTo(kind, tree);
            case ADD_OR_REMOVE -> addOrRemove(kind, tree);
        };
    }

    /**
     * Whether a clock fault changes the wall clock. Only such a fault may hit a client, whose
     * timers must keep its schedule.
     */
    private static boolean setsWallClock(Tree fault) {
        return Tree.keysOf(fault).stream().anyMatch(List.of("jump", "strobe")::contains);
    }

    /** Reads a fault on parties. The short form has only the targets. */
    private @Nullable Arguments parties(FaultKind kind, Tree tree) {
        if (tree instanceof Tree.Mapping mapping) {
            if (mapping.value("timer") instanceof Tree.Scalar timer) {
                messageTypes.checkTimer(timer.place(), Tree.textOf(timer));
            }
            return settings(kind, tree, targets::parties);
        }
        return Arguments.on(targets.parties(tree), reader(kind).read(Fields.none(problems)));
    }

    private @Nullable Arguments addOrRemove(FaultKind kind, Tree tree) {
        Fields fields = Fields.of(tree, "'" + kind.name() + "'", ADD_OR_REMOVE, problems);
        if (fields == null) {
            return null;
        }
        List<List<String>> groups = ADD_OR_REMOVE.stream()
                .map(word -> targets.nodes(fields.find(word)))
                .toList();
        if (fields.has("add") == fields.has("remove")) {
            fields.missing(
                    tree.place(),
                    "'" + kind.name() + "' does one thing; expected either 'add' or 'remove'");
        }
        return Arguments.groups(groups, false);
    }

    private @Nullable Arguments settings(
            FaultKind kind, Tree tree, Function<Tree, List<String>> reading) {
        SettingsReader reader = reader(kind);
        Fields fields = fields(kind, tree, List.of(ON), reader);
        if (fields == null) {
            return null;
        }
        Tree on = fields.need(ON, "leader");
        if (kind.equals(Upgrade.KIND)
                && fields.find(Upgrade.VERSION) instanceof Tree.Scalar version
                && !versions.contains(Tree.textOf(version))) {
            String hint = "; expected a name in 'versions' of the cluster";
            problems.unknown(version.place(), "version", Tree.textOf(version), versions, hint);
        }
        return on == null ? null : Arguments.on(reading.apply(on), reader.read(fields));
    }

    private @Nullable Arguments settingsAndTo(FaultKind kind, Tree tree) {
        SettingsReader reader = reader(kind);
        Fields fields = fields(kind, tree, List.of(ON, TO), reader);
        Tree on = fields == null ? null : fields.need(ON, "leader");
        if (fields == null || on == null) {
            return null;
        }
        Tree to = fields.find(TO);
        List<String> whose = targets.nodes(on);
        List<String> towards = targets.parties(to);
        if (to != null && whose.size() == 1 && towards.equals(whose)) {
            problems.add(
                    to.place(),
                    "'" + towards.getFirst() + "' cannot be its own target; expected another node");
        }
        return Arguments.onTo(whose, towards, reader.read(fields));
    }

    /** Reads a fault on messages. Without a sender or receiver, it concerns every party. */
    private @Nullable Arguments messages(FaultKind kind, Tree tree) {
        SettingsReader reader = reader(kind);
        Fields fields = fields(kind, tree, FILTER, reader);
        if (fields == null) {
            return null;
        }
        Tree from = fields.find("from");
        Tree to = fields.find(TO);
        Tree types = fields.find("type");
        Filter filter = new Filter(
                side(from, to),
                side(to, from),
                types == null ? List.of() : types(types),
                fields.optional("term", TERM),
                fields.optional("key", String::strip),
                fields.optional("number", NUMBER),
                fields.list("except", NUMBER));
        Settings settings = reader.read(fields);
        if (kind.equals(Loss.KIND) && !fields.has("share")) {
            problems.notice(
                    tree.place(),
                    "without 'share', only " + Shares.percent(settings.share("share"))
                            + " of these messages are lost; write share: 100% to lose all");
        }
        return Arguments.messages(filter, settings);
    }

    /**
     * The senders or receivers of a fault; all parties if left out. If the opposite side is left
     * out or {@code all}, {@code others} means all nodes.
     */
    private List<String> side(@Nullable Tree own, @Nullable Tree opposite) {
        if (own == null) {
            return parties.all();
        }
        boolean anyNode = opposite == null
                || Tree.itemsOf(opposite).stream()
                        .anyMatch(word -> Tree.textOf(word).equals(TargetsReader.ALL));
        return targets.parties(own).stream()
                .map(word -> anyNode && word.equals(Targets.OTHERS) ? TargetsReader.ALL : word)
                .toList();
    }

    private SettingsReader reader(FaultKind kind) {
        return new SettingsReader(kind.settings(), parties.nodesAtMost());
    }

    /** Reads the targets and the settings of a fault. */
    private @Nullable Fields fields(
            FaultKind kind, Tree tree, List<String> targetKeys, SettingsReader reader) {
        List<String> keys =
                Stream.concat(targetKeys.stream(), reader.names().stream()).toList();
        String example = targetKeys.contains(ON)
                ? targetKeys.getFirst() + ": leader"
                : example(kind, targetKeys);
        return Fields.ofMap(
                tree, "'" + kind.name() + "'", keys, "such as { " + example + " }", problems);
    }

    /**
     * An example for messages. A fault on links concerns all messages by default, so its strength
     * comes first.
     */
    private static String example(FaultKind kind, List<String> targetKeys) {
        return kind.settings().stream()
                .filter(setting -> !setting.fallback().isEmpty())
                .findFirst()
                .map(setting -> setting.name() + ": " + setting.fallback())
                .orElse(targetKeys.getFirst() + ": leader");
    }

    private List<String> types(Tree tree) {
        List<String> types = new ArrayList<>();
        if (Tree.itemsOf(tree).isEmpty()) {
            problems.add(tree.place(), "no type of message is named here; expected at least one");
        }
        for (Fields.Word word : Fields.words(tree, problems)) {
            messageTypes.check(word.place(), word.text());
            types.add(word.text());
        }
        return types;
    }
}
