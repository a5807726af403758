package dev.anachron.search.hunt;

import dev.anachron.base.SimTime;
import dev.anachron.load.EditableScenario;
import dev.anachron.plugin.OwnProtocols;
import dev.anachron.run.bounded.Watchdog;
import dev.anachron.search.parallel.Tasks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the rounds of a hunt, on whichever machine. */
final class Rounds implements Tasks<Round, Round.Result> {

    private final EditableScenario written;
    private final HuntedScenario hunted;
    private final Map<Long, RoundRunner> running = new ConcurrentHashMap<>();

    private volatile Hunt.Watcher watcher = new Hunt.Watcher() {};
    private volatile boolean over;

    /** What another machine needs to run rounds. */
    private record Job(String yaml, Scope scope) implements Errand<Round, Round.Result> {
        @Override
        public Rounds open() {
            OwnProtocols.checkAssertions();
            EditableScenario draft = EditableScenario.of(yaml);
            return new Rounds(draft, new HuntedScenario(draft, scope));
        }
    }

    Rounds(EditableScenario written, HuntedScenario hunted) {
        this.written = written;
        this.hunted = hunted;
    }

    void watchedBy(Hunt.Watcher other) {
        watcher = other;
    }

    /** Ends the rounds on this machine after their present runs. */
    void end() {
        over = true;
    }

    @Override
    public Round.Result result(Round round) {
        long begunNanos = System.nanoTime();
        RoundRunner runner = new RoundRunner(hunted, round);
        running.put(round.index(), runner);
        try {
            return runner.run(
                    () -> !over
                            && System.nanoTime() - begunNanos < round.nanos()
                            && watcher.goesOn(),
                    watcher);
        } finally {
            running.remove(round.index());
        }
    }

    @Override
    public Round.Result givenUp(Round round) {
        RoundRunner runner = running.get(round.index());
        return runner == null ? Round.Result.withoutRuns() : runner.hung(Watchdog.STOOD_STILL);
    }

    @Override
    public boolean progresses(Round round) {
        RoundRunner runner = running.get(round.index());
        return runner == null || runner.progresses();
    }

    @Override
    public long patienceNanos() {
        return SimTime.seconds(Watchdog.PATIENCE_SECONDS);
    }

    @Override
    public Errand<Round, Round.Result> errand() {
        return new Job(written.yaml(), hunted.scope);
    }
}
