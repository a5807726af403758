package dev.anachron.player;

import dev.anachron.codec.json.Json;
import dev.anachron.player.Film.Again;
import dev.anachron.player.Film.Events;
import dev.anachron.player.Film.Fault;
import dev.anachron.player.Film.Messages;
import dev.anachron.player.Film.Moment;
import dev.anachron.player.Film.Operations;
import dev.anachron.player.Film.Party;
import dev.anachron.player.Film.Reign;
import dev.anachron.player.Film.Sentence;
import dev.anachron.player.Film.Tenure;
import dev.anachron.player.Film.Window;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a film as JSON. Each record is an object whose keys are the names of its components, in
 * order.
 */
public record FilmJson(JsonGenerator out) {

    /** The JSON on one line. */
    public static String of(Film film) {
        return Json.compact(out -> write(film, out));
    }

    static void write(Film film, JsonGenerator out) {
        FilmJson json = new FilmJson(out);
        json.object(() -> json.film(film));
    }

    private void film(Film film) {
        text("variant", film.variant());
        text("anchor", film.anchor());
        number("endNanos", film.endNanos());
        objects("windows", film.windows(), this::window);
        objects("parties", film.parties(), this::party);
        texts("words", film.words());
        texts("kinds", film.kinds());
        object("events", () -> events(film.events()));
        object("messages", () -> messages(film.messages()));
        object("operations", () -> operations(film.operations()));
        objects("faults", film.faults(), this::fault);
        objects("reigns", film.reigns(), this::reign);
        objects("tenures", film.tenures(), this::tenure);
        objects("story", film.story(), this::sentence);
        objects("moments", film.moments(), this::moment);
        objects("log", film.log(), this::logged);
        object("again", () -> again(film.again()));
        object("interior", () -> interior(film.interior()));
        objects("briefs", film.briefs(), this::brief);
    }

    private void brief(Film.Brief brief) {
        number("text", brief.text());
        number("brief", brief.brief());
    }

    private void window(Window window) {
        number("fromNanos", window.fromNanos());
        number("toNanos", window.toNanos());
        number("firstEvent", window.firstEvent());
        number("events", window.events());
    }

    private void logged(Film.Logged line) {
        number("atNanos", line.atNanos());
        number("party", line.party());
        text("level", line.level());
        text("text", line.text());
    }

    private void party(Party party) {
        text("name", party.name());
        truth("client", party.client());
        text("shard", party.shard());
        text("region", party.region());
    }

    private void events(Events events) {
        column("at", events.at());
        column("kind", events.kind());
        column("party", events.party());
        column("text", events.text());
        column("link", events.link());
        column("stops", events.stops());
    }

    private void messages(Messages messages) {
        column("number", messages.number());
        column("type", messages.type());
        column("text", messages.text());
        column("from", messages.from());
        column("to", messages.to());
        column("sent", messages.sent());
        column("arrived", messages.arrived());
        column("ended", messages.ended());
        column("fate", messages.fate());
        column("why", messages.why());
        column("answer", messages.answer());
        column("operation", messages.operation());
    }

    private void operations(Operations operations) {
        column("id", operations.id());
        column("client", operations.client());
        column("invoked", operations.invoked());
        column("returned", operations.returned());
        column("outcome", operations.outcome());
        column("failure", operations.failure());
        column("call", operations.call());
        column("brief", operations.brief());
        column("argument", operations.argument());
        column("many", operations.many());
        column("result", operations.result());
        column("key", operations.key());
        column("servedBy", operations.servedBy());
        column("kind", operations.kind());
        column("mark", operations.mark());
        column("stale", operations.stale());
    }

    private void fault(Fault fault) {
        number("atNanos", fault.atNanos());
        number("untilNanos", fault.untilNanos());
        text("what", fault.what());
        text("type", fault.type().name());
        truth("splits", fault.splits());
        column("parties", Numbers.of(fault.parties().stream().mapToLong(i -> i).toArray()));
        truth("bit", fault.bit());
        number("number", fault.number());
    }

    private void reign(Reign reign) {
        number("party", reign.party());
        number("fromNanos", reign.fromNanos());
        number("toNanos", reign.toNanos());
        number("outvotedNanos", reign.outvotedNanos());
        text("era", reign.era());
    }

    private void tenure(Tenure tenure) {
        text("lock", tenure.lock());
        number("party", tenure.party());
        number("token", tenure.token());
        number("fromNanos", tenure.fromNanos());
        number("toNanos", tenure.toNanos());
    }

    private void sentence(Sentence sentence) {
        number("atNanos", sentence.atNanos());
        number("operation", sentence.operation());
        text("text", sentence.text());
        texts("parties", sentence.parties());
    }

    private void moment(Moment moment) {
        number("atNanos", moment.atNanos());
        text("kind", moment.kind());
        text("text", moment.text());
        text("leader", moment.leader());
    }

    private void again(Again again) {
        text("scenario", again.scenario());
        text("command", again.command());
        texts("sets", again.sets());
        texts("changes", again.changes());
    }

    private void interior(NodeStates interior) {
        objects("states", interior.states(), this::steps);
        objects("logs", interior.logs(), this::log);
        objects("marks", interior.marks(), this::steps);
        objects("holdings", interior.holdings(), this::holding);
        object("entries", () -> entries(interior.entries()));
        object("versions", () -> versions(interior.versions()));
        objects("leases", interior.leases(), this::lease);
        objects("clocks", interior.clocks(), this::clock);
        objects("grips", interior.grips(), this::grip);
        objects("timeouts", interior.timeouts(), this::timeouts);
    }

    private void timeouts(NodeStates.Timeouts timeouts) {
        number("party", timeouts.party());
        column("at", timeouts.at());
        column("name", timeouts.name());
        column("setMicros", timeouts.setMicros());
        column("lengthMicros", timeouts.lengthMicros());
    }

    private void steps(NodeStates.Steps steps) {
        number("party", steps.party());
        text("name", steps.name());
        object("meaning", () -> {
            text("kind", steps.meaning().kind().name());
            text("label", steps.meaning().label());
        });
        column("at", steps.at());
        column("value", steps.value());
    }

    private void log(NodeStates.Log log) {
        number("party", log.party());
        column("at", log.at());
        column("slot", log.slot());
        column("term", log.term());
        column("entry", log.entry());
    }

    private void holding(NodeStates.Holding holding) {
        number("party", holding.party());
        text("object", holding.object());
        truth("hint", holding.hint());
        column("at", holding.at());
        column("version", holding.version());
        column("value", holding.value());
    }

    private void entries(NodeStates.Entries entries) {
        column("text", entries.text());
        column("id", entries.id());
        column("brief", entries.brief());
    }

    private void versions(NodeStates.Versions versions) {
        column("text", versions.text());
        column("times", versions.times());
        column("position", versions.position());
        column("epoch", versions.epoch());
        column("count", versions.count());
    }

    private void lease(NodeStates.Lease lease) {
        number("party", lease.party());
        text("name", lease.name());
        truth("byWallClock", lease.byWallClock());
        truth("backing", lease.backing());
        column("at", lease.at());
        column("until", lease.until());
        column("ends", lease.ends());
    }

    private void clock(NodeStates.Clock clock) {
        number("party", clock.party());
        column("at", clock.at());
        column("monotonic", clock.monotonic());
        column("monotonicPpb", clock.monotonicPpb());
        column("wall", clock.wall());
        column("wallPpb", clock.wallPpb());
        column("uncertainty", clock.uncertainty());
    }

    private void grip(NodeStates.Grip grip) {
        number("fault", grip.fault());
        column("from", grip.from());
        column("to", grip.to());
        column("cut", grip.cut());
    }

    // The components of an object

    private void text(String key, String text) {
        out.writeStringProperty(key, text);
    }

    private void number(String key, long number) {
        out.writeNumberProperty(key, number);
    }

    private void truth(String key, boolean truth) {
        out.writeBooleanProperty(key, truth);
    }

    private void texts(String key, List<String> texts) {
        list(key, texts, out::writeString);
    }

    private void column(String key, Numbers column) {
        out.writeArrayPropertyStart(key);
        for (int row = 0; row < column.size(); row++) {
            out.writeNumber(column.get(row));
        }
        out.writeEndArray();
    }

    private void object(String key, Runnable parts) {
        out.writeName(key);
        object(parts);
    }

    private <T> void objects(String key, List<T> items, Consumer<T> parts) {
        list(key, items, item -> object(() -> parts.accept(item)));
    }

    private <T> void list(String key, List<T> items, Consumer<T> each) {
        out.writeArrayPropertyStart(key);
        items.forEach(each);
        out.writeEndArray();
    }

    private void object(Runnable parts) {
        out.writeStartObject();
        parts.run();
        out.writeEndObject();
    }
}
