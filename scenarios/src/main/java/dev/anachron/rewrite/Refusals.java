package dev.anachron.rewrite;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists the calls that a simulated library may never make (threads, sockets, sleeping, processes),
 * each with the reason for the user.
 */
final class Refusals {
    /** @param calls matches a class without {@code java/}, a dot, a method and its descriptor */
    private record Rule(Pattern calls, UnaryOperator<String> words) {
        Rule(UnaryOperator<String> words, String... calls) {
            this(Pattern.compile("javax?/(" + String.join("|", calls) + ").*"), words);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule(
                    ThreadCalls::starts,
                    "lang/Thread(\\$Builder.*)?\\.start",
                    "util/Timer\\.<init>",
                    "util/concurrent/ForkJoin(Pool\\.(execute|submit|invoke|commonPool)|Task\\.fork)",
                    "util/concurrent/CompletableFuture\\.(orTimeout|completeOnTimeout|delayedExecutor)",
                    "util/concurrent/Complet(ableFuture|ionStage)\\.\\w+Async\\((?!.*/Executor;\\))",
                    "util/.*\\.parallel(Stream)?\\("),
            new Rule(
                    call -> "opens a socket (" + call + "); expected the node's send()",
                    "net/(Server|Datagram|Multicast)?Socket\\.<init>",
                    "net/.*SocketFactory\\.create",
                    "net/http/HttpClient(\\.newHttpClient|\\$Builder\\.build)",
                    "net/(ssl/)?(Https?)?URLConnection\\.connect",
                    "nio/channels/(\\w*(Socket|Datagram)Channel|Selector|spi/SelectorProvider)\\.open"),
            new Rule(
                    BlockingCalls::blocks,
                    "lang/Thread\\.(sleep|join)",
                    "lang/Object\\.wait",
                    "util/concurrent/(TimeUnit\\.(sleep|timed)|CyclicBarrier\\.await|Exchanger\\.exchange)",
                    "util/concurrent/locks/(LockSupport\\.park|Condition\\.await)"),
            new Rule(
                    call -> "starts or ends a process (" + call + ")",
                    "lang/(System\\.exit|Runtime\\.(exit|halt|exec)|ProcessBuilder\\.start)"));

    private Refusals() {}

    /** Why this call is refused, for {@link Environment#refuse}; null if it is not. */
    static @Nullable String of(String owner, String method, String descriptor) {
        if (!owner.startsWith("java")) {
            return null;
        }
        String call = owner + "." + method + descriptor;
        for (Rule rule : RULES) {
            if (rule.calls().matcher(call).matches()) {
                String type = owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.');
                return rule.words()
                        .apply(method.equals("<init>") ? "new " + type : type + "." + method);
            }
        }
        return null;
    }
}
