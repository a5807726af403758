package dev.anachron.protocol.cache;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.cache.CacheMessage.CachedValue;
import dev.anachron.protocol.cache.CacheMessage.Fetch;
import dev.anachron.protocol.cache.CacheMessage.Fetched;
import dev.anachron.protocol.cache.CacheMessage.Gossip;
import dev.anachron.protocol.cache.CacheMessage.Invalidate;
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
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.RuleLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A cache node. It answers reads from its copies until their time to live ends, and then fetches
 * them again. Invalidations from the origin and gossip between caches can replace a copy earlier.
 * The cache keeps nothing on disk.
 */
final class Cache implements Node {
    private final NodeContext context;
    /** The node from which the cache fetches: the origin, or another cache in between. */
    private final NodeId source;

    /**
     * The words for what a request waits for, when there is no copy and when it has expired. They
     * are made only once.
     */
    private final transient Described freshCopy;

    private final transient Described renewal;

    private final long ttlNanos;
    private final long retryNanos;
    private final long gossipNanos;
    private final boolean servesStale;
    private final Set<Bug> bugs;

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Fetching> fetching = new LinkedHashMap<>();
    /** The latest changes that the origin has told of. */
    private final Map<String, Version> invalidated = new LinkedHashMap<>();

    /** What the cache has, and when the origin gave it away, by this cache's clock. */
    private record Entry(Value value, Version version, long bornNanos) {}

    /**
     * An unanswered fetch: when it began, and the askers that wait for it, each with the time at
     * which it joined.
     */
    private record Fetching(long sinceNanos, Map<Asker, Long> askers) {}

    /** A client with its request, or another cache with the time of its fetch. */
    private record Asker(NodeId who, @Nullable Request request, long sinceNanos) {}

    /** The timers of a cache. */
    sealed interface CacheTimer extends Timer {}

    /** There was no answer to a fetch. */
    record FetchAgain(String key) implements CacheTimer {
        @Override
        public void describe(Description to) {
            to.word("FetchAgain").key(key);
        }
    }

    /** Time to tell another cache. */
    record GossipDue() implements CacheTimer {
        static final GossipDue ONLY = new GossipDue();

        @Override
        public void describe(Description to) {
            to.word("GossipDue");
        }
    }

    Cache(NodeContext context) {
        Settings settings = context.settings();
        List<NodeId> nodes = context.nodes();
        this.context = context;
        this.source = settings.flag("layers")
                ? nodes.get(nodes.indexOf(context.self()) - 1)
                : nodes.getFirst();
        this.freshCopy = new Phrase("a fresh copy from " + source);
        this.renewal = new Phrase("a fresh copy from " + source + " (its own had expired)");
        this.ttlNanos = settings.duration("ttl");
        this.retryNanos = settings.duration("fetch-timeout");
        this.gossipNanos = settings.duration("gossip");
        this.servesStale = settings.flag("serve-stale");
        this.bugs = Spelling.constants(Bug.class, settings.names("bugs"));
    }

    @Override
    public void start(Outbox out) {
        if (gossipNanos > 0) {
            out.setTimer(GossipDue.ONLY, 1 + context.random().nextLong(gossipNanos));
        }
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
            case Fetch fetch -> serve(fetch.key(), new Asker(from, null, fetch.sinceNanos()), out);
            case Fetched fetched -> onFetched(fetched.copy(), fetched.sinceNanos(), out);
            case Invalidate change -> onInvalidate(change, out);
            case Gossip gossip -> gossip.copies().forEach(copy -> onGossip(copy, out));
        }
    }

    // Questions

    private void onRequest(Request request, Outbox out) {
        Command command = request.command();
        if (command.readsOnly()) {
            serve(command.key(), new Asker(request.client(), request, 0), out);
        } else {
            out.reply(
                    request,
                    new Response.Redirect(
                            request.serial(), request.attempt(), context.nodes().getFirst()));
        }
    }

    /**
     * Answers from the copy if it is fresh. Otherwise the asker joins the one fetch for this
     * object.
     */
    private void serve(String key, Asker asker, Outbox out) {
        Entry entry = entries.get(key);
        if (entry != null && age(entry) < ttlNanos) {
            if (out.keepsLog()) {
                RuleLog.note(out, asker.who(), whyStillUsed(key, entry));
            }
            answer(key, entry, asker, out);
            return;
        }
        out.waits(asker.who(), entry == null ? freshCopy : renewal);
        Fetching pending = fetching.get(key);
        if (pending == null) {
            pending = new Fetching(now(), new LinkedHashMap<>());
            fetching.put(key, pending);
            fetch(key, pending, out);
        }
        pending.askers().putIfAbsent(asker, now());
    }

    private void fetch(String key, Fetching pending, Outbox out) {
        out.send(source, new Fetch(key, pending.sinceNanos()));
        out.setTimer(new FetchAgain(key), retryNanos);
    }

    private long age(Entry entry) {
        return now() - entry.bornNanos();
    }

    private long now() {
        return context.clock().nowNanos();
    }

    private void answer(String key, Entry entry, Asker asker, Outbox out) {
        Request request = asker.request();
        long age = age(entry);
        if (request == null) {
            CachedValue copy = new CachedValue(key, entry.value(), entry.version(), age);
            out.send(asker.who(), new Fetched(copy, asker.sinceNanos()));
            return;
        }
        long millis = age / SimTime.MILLI * SimTime.MILLI;
        out.note(new Fact.Served(request.client(), request.serial(), new FromCopy(millis)));
        out.reply(request, request.done(entry.value(), entry.version(), entry.version()));
    }

    // Answers

    /**
     * The copy's age counts from the moment at which the cache asked, since the value may have
     * changed right after the origin gave it away (RFC 9111, section 4.2.3).
     */
    private void onFetched(CachedValue copy, long sinceNanos, Outbox out) {
        Fetching fetched = fetching.remove(copy.key());
        if (fetched == null) {
            return;
        }
        out.cancelTimer(new FetchAgain(copy.key()));
        long born = bugs.contains(Bug.FORGET_AGE) ? now() : sinceNanos - copy.ageNanos();
        Entry entry = new Entry(copy.value(), copy.version(), born);
        Version latest = invalidated.getOrDefault(copy.key(), Version.NONE);
        if (bugs.contains(Bug.KEEP_LATE_ANSWERS) || entry.version().compareTo(latest) >= 0) {
            keep(copy.key(), entry, out);
        } else {
            out.refuses(
                    source,
                    to -> to.word(
                            "it had been told of a newer version, and did not keep this one"));
        }
        // A fetch that had outlasted the time to live cannot serve a request that joined it later.
        fetched.askers().forEach((asker, joinedNanos) -> {
            if (joinedNanos - sinceNanos > ttlNanos) {
                serve(copy.key(), asker, out);
            } else {
                answer(copy.key(), entry, asker, out);
            }
        });
    }

    private void keep(String key, Entry entry, Outbox out) {
        Entry before = entries.put(key, entry);
        boolean isNew = before == null || !before.version().equals(entry.version());
        if (isNew && !entry.version().equals(Version.NONE)) {
            out.note(new Fact.Stored(entry.version(), Holding.TAKEN));
        }
    }

    /** Keeps the version of the change, since an answer that is on its way may be older. */
    private void onInvalidate(Invalidate change, Outbox out) {
        invalidated.merge(change.key(), change.version(), Version::max);
        Entry entry = entries.get(change.key());
        if (entry != null && entry.version().compareTo(change.version()) < 0) {
            entries.remove(change.key());
            if (!entry.version().equals(Version.NONE)) {
                out.note(new Fact.Stored(entry.version(), Holding.DROPPED));
            }
        }
    }

    /**
     * Takes another cache's copy if it is newer. The entry expires no later than before; otherwise
     * all copies would soon expire together.
     */
    private void onGossip(CachedValue copy, Outbox out) {
        Entry entry = entries.get(copy.key());
        if (entry == null) {
            return;
        }
        boolean renews = bugs.contains(Bug.RENEW_BY_GOSSIP);
        int newer = copy.version().compareTo(entry.version());
        Version latest = invalidated.getOrDefault(copy.key(), Version.NONE);
        if (newer >= (renews ? 0 : 1) && copy.version().compareTo(latest) >= 0) {
            long born = renews ? now() : Math.min(entry.bornNanos(), now() - copy.ageNanos());
            keep(copy.key(), new Entry(copy.value(), copy.version(), born), out);
        }
    }

    // Timers

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof CacheTimer due) {
            switch (due) {
                case FetchAgain again -> onNoAnswer(again.key(), out);
                case GossipDue _ -> onGossipDue(out);
            }
        }
    }

    private void onGossipDue(Outbox out) {
        List<NodeId> caches = context.peers().stream()
                .filter(node -> !node.equals(context.nodes().getFirst()))
                .toList();
        List<CachedValue> copies = new ArrayList<>();
        entries.forEach((key, entry) -> {
            if (age(entry) < ttlNanos) {
                copies.add(new CachedValue(key, entry.value(), entry.version(), age(entry)));
            }
        });
        if (!caches.isEmpty() && !copies.isEmpty()) {
            out.send(context.random().pick(caches), new Gossip(copies));
        }
        out.setTimer(GossipDue.ONLY, gossipNanos);
    }

    /** An old answer can be better than none (RFC 8767). */
    private void onNoAnswer(String key, Outbox out) {
        Fetching pending = fetching.get(key);
        Entry old = entries.get(key);
        if (pending == null) {
            return;
        }
        if (servesStale && old != null) {
            out.refuses(
                    context.self(),
                    to -> to.value("it had stopped waiting for " + source + " after "
                            + SimTime.length(retryNanos) + ", and used its old copy"));
            fetching.remove(key);
            pending.askers().keySet().forEach(asker -> answer(key, old, asker, out));
        } else {
            fetch(key, pending, out);
        }
    }

    /** Nothing, since the cache saves nothing. */
    @Override
    public List<Fact.Stored> found() {
        return List.of();
    }

    @Override
    public NodeState state() {
        return new NodeState(
                "cache",
                1,
                false,
                new NodeState.Fields().put("entries", entries.size()).list(),
                List.of(),
                RoleKind.OTHER);
    }

    /** Why the cache still uses a copy, for stories. */
    private String whyStillUsed(String key, Entry entry) {
        if (entry.version().compareTo(invalidated.getOrDefault(key, Version.NONE)) < 0) {
            return "had kept a copy that arrived after the news of a newer version";
        }
        String rule = "used each copy for " + SimTime.length(ttlNanos) + " (its time to live)";
        if (bugs.contains(Bug.RENEW_BY_GOSSIP) && gossipNanos > 0) {
            return rule + ", and began that time anew whenever another cache told of it";
        }
        return bugs.contains(Bug.FORGET_AGE) ? rule + ", however old it was on arrival" : rule;
    }

    @Override
    public Value localValue(String key) {
        Entry entry = entries.get(key);
        return entry == null ? Value.NIL : entry.value();
    }
}
