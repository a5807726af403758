package dev.anachron.cli.run;

import dev.anachron.cli.option.ScenarioArguments;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.program.process.DaemonThreads;
import dev.anachron.result.Rendering;
import dev.anachron.result.WarmUp;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Prepares a report's page on another thread during the simulation: it builds the data that the
 * page embeds, and warms up the drawing code.
 */
final class PagePreparation {
    private final ScenarioArguments arguments;
    private final long seed;
    private final CompletableFuture<Optional<String>> request = new CompletableFuture<>();

    PagePreparation(ScenarioArguments arguments, long seed) {
        this.arguments = arguments;
        this.seed = seed;
    }

    void start(Rendering rendering) {
        Thread thread = new DaemonThreads("anachron-page").newThread(() -> prepare(rendering));
        // The command does the same work again if it needs it, and reports a failure then.
        thread.setUncaughtExceptionHandler((failed, e) -> request.complete(Optional.empty()));
        thread.start();
    }

    private void prepare(Rendering rendering) {
        try {
            request.complete(Optional.of(arguments.request(seed)));
            WarmUp.of(rendering);
        } catch (UnknownScenarioException | InvalidScenarioException e) {
            request.complete(Optional.empty());
        }
    }

    /** The data with which the page runs the scenario itself; only after {@link #start}. */
    String request() throws UnknownScenarioException, InvalidScenarioException {
        Optional<String> prepared = request.join();
        return prepared.isPresent() ? prepared.get() : arguments.request(seed);
    }
}
