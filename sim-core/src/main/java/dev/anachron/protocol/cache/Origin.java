package dev.anachron.protocol.cache;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.cache.CacheMessage.CachedValue;
import dev.anachron.protocol.cache.CacheMessage.Fetch;
import dev.anachron.protocol.cache.CacheMessage.Fetched;
import dev.anachron.protocol.cache.CacheMessage.Invalidate;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Store;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The node behind the caches. It executes and saves all writes, answers fetches and, if set to,
 * tells the caches of each change.
 */
final class Origin implements Node {
    private final NodeContext context;
    private final boolean invalidates;
    private final Store store = new Store();
    private final Map<NodeId, Response.Done> answers = new LinkedHashMap<>();
    private final Set<String> keys = new LinkedHashSet<>();
    private long changes;

    /** A write. */
    record Change(Request request, Version version) implements Durable {
        @Override
        public void describe(Description to) {
            to.value(version).value(request.command());
        }
    }

    Origin(NodeContext context) {
        this.context = context;
        this.invalidates = context.settings().flag("invalidate");
        for (Durable durable : context.saved()) {
            if (durable instanceof Change change) {
                execute(change);
            }
        }
    }

    private Response.Done execute(Change change) {
        Request request = change.request();
        changes = change.version().position();
        keys.add(request.command().key());
        Store.Executed executed = store.apply(request.command(), change.version());
        Response.Done answer =
                request.done(executed.value(), executed.cell().version(), change.version());
        answers.put(request.client(), answer);
        return answer;
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof CacheMessage ofPeer) {
            onPeerMessage(from, ofPeer, out);
        }
    }

    private void onPeerMessage(NodeId from, CacheMessage message, Outbox out) {
        switch (message) {
            case Fetch fetch -> {
                Store.Cell cell = store.read(fetch.key());
                out.send(
                        from,
                        new Fetched(
                                new CachedValue(fetch.key(), cell.value(), cell.version(), 0),
                                fetch.sinceNanos()));
            }
            case CacheMessage.Fetched _,
                    CacheMessage.Invalidate _,
                    CacheMessage.Gossip _ -> {} // for caches
        }
    }

    private void onRequest(Request request, Outbox out) {
        Command command = request.command();
        Response.Done answer = answers.get(request.client());
        if (command.readsOnly()) {
            Store.Cell cell = store.read(command.key());
            out.note(new Fact.Served(
                    request.client(), request.serial(), to -> to.word("the origin's own state")));
            out.reply(request, request.done(cell.value(), cell.version(), new Version(1, changes)));
        } else if (answer == null || answer.serial() < request.serial()) {
            Change change = new Change(request, new Version(1, changes + 1));
            Response.Done done = execute(change);
            out.save(change);
            Version version = change.version();
            out.note(new Fact.Written(
                    version,
                    request.client(),
                    command,
                    store.read(command.key()).value()));
            out.note(new Fact.Stored(version, Holding.TAKEN));
            out.note(new Fact.Acknowledged(version));
            out.reply(request, done);
            if (invalidates) {
                context.peers()
                        .forEach(cache -> out.send(cache, new Invalidate(command.key(), version)));
            }
        } else if (answer.serial() == request.serial()) {
            out.reply(request, answer);
        }
    }

    @Override
    public List<Fact.Stored> found() {
        Map<String, Version> latest = new LinkedHashMap<>();
        for (Durable durable : context.saved()) {
            if (durable instanceof Change change) {
                latest.put(change.request().command().key(), change.version());
            }
        }
        return latest.values().stream()
                .map(version -> new Fact.Stored(version, Holding.TAKEN))
                .toList();
    }

    Map<String, Value> values() {
        Map<String, Value> values = new LinkedHashMap<>();
        keys.forEach(key -> values.put(key, store.read(key).value()));
        return values;
    }

    @Override
    public NodeState state() {
        return new NodeState(
                "origin",
                1,
                true,
                new NodeState.Fields().put("changes", changes).list(),
                List.of(),
                RoleKind.OTHER);
    }

    @Override
    public Value localValue(String key) {
        return store.read(key).value();
    }
}
