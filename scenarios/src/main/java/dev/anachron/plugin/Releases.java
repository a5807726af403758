package dev.anachron.plugin;

import dev.anachron.base.Command;
import dev.anachron.base.Shards;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FinalState;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.StepRules;
import dev.anachron.spi.Timer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One adapter with one or more releases of its library. The setting {@code release} chooses for each node. */
final class Releases implements Protocol {
    static final String SETTING = "release";

    private final Map<String, Protocol> byRelease;
    private final Protocol first;

    /** @param byRelease the default comes first */
    Releases(Map<String, Protocol> byRelease) {
        this.byRelease = byRelease;
        this.first = byRelease.values().iterator().next();
    }

    @Override
    public Node create(NodeContext context) {
        return Objects.requireNonNull(byRelease.get(context.settings().choice(SETTING)))
                .create(context);
    }

    @Override
    public List<Setting> settings() {
        List<String> names = List.copyOf(byRelease.keySet());
        Setting release = Setting.choice(
                SETTING,
                names.getFirst(),
                names,
                "The release of the library, among those given with --with.");
        return Stream.concat(first.settings().stream(), Stream.of(release)).toList();
    }

    private Protocol each(UnaryOperator<Protocol> change) {
        Map<String, Protocol> changed = new LinkedHashMap<>(byRelease);
        changed.replaceAll((release, protocol) -> change.apply(protocol));
        return new Releases(changed);
    }

    @Override
    public Protocol sharded(Shards shards) {
        return each(protocol -> protocol.sharded(shards));
    }

    @Override
    public Protocol opened() {
        return each(Protocol::opened);
    }

    @Override
    public void close() {
        byRelease.values().forEach(Protocol::close);
    }

    @Override
    public String name() {
        return first.name();
    }

    @Override
    public long stormLimit() {
        return first.stormLimit();
    }

    @Override
    public String summary() {
        return first.summary();
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return first.messages();
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return first.timers();
    }

    @Override
    public Service service(Deployment deployment) {
        return first.service(deployment);
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        return first.objections(deployment, demand);
    }

    @Override
    public List<Objection> incompatibilities(Settings settings, Settings other) {
        return first.incompatibilities(settings, other);
    }

    @Override
    public List<KeptPromises> promises() {
        return first.promises();
    }

    @Override
    public StepRules stepRules(Deployment deployment) {
        return first.stepRules(deployment);
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return first.liveness(deployment);
    }

    @Override
    public boolean transactions() {
        return first.transactions();
    }

    @Override
    public boolean transactions(Settings settings) {
        return first.transactions(settings);
    }

    @Override
    public boolean serves(Class<? extends Command> kind) {
        return first.serves(kind);
    }

    @Override
    public Repeatability repeatability() {
        return first.repeatability();
    }

    @Override
    public long localMessages() {
        return first.localMessages();
    }

    @Override
    public boolean answersSums() {
        return first.answersSums();
    }

    @Override
    public boolean usesDisks() {
        return first.usesDisks();
    }

    @Override
    public boolean keepsSessions(Settings settings) {
        return first.keepsSessions(settings);
    }

    @Override
    public boolean reliesOnOrder() {
        return first.reliesOnOrder();
    }

    @Override
    public @Nullable FinalState finalState(List<Node> nodes) {
        return first.finalState(nodes);
    }
}
