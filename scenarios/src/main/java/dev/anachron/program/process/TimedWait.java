package dev.anachron.program.process;

/**
 * Recognises waits that end by themselves, from Linux's description of a waiting thread in
 * {@code /proc/PID/syscall}.
 */
final class TimedWait {
    private static final boolean ARM = System.getProperty("os.arch", "").equals("aarch64");

    private TimedWait() {}

    /**
     * Whether a thread is in a wait that ends by itself.
     *
     * @param description the number of the system call, followed by its arguments
     */
    static boolean is(String description) {
        String[] words = description.trim().split(" ", -1);
        if (words.length < 7) {
            return false; // the thread runs
        }
        return switch (words[0]) {
            case "35", "230" -> !ARM; // nanosleep, clock_nanosleep
            case "101", "115" -> ARM;
            case "7" -> !ARM && isMillis(words[3]); // poll
            case "232", "281" -> !ARM && isMillis(words[4]); // epoll_wait, epoll_pwait
            case "22" -> ARM && isMillis(words[4]);
            case "271" -> !ARM && isNotNull(words[3]); // ppoll
            case "73" -> ARM && isNotNull(words[3]);
            case "23", "270" -> !ARM && isNotNull(words[5]); // select, pselect6
            case "72" -> ARM && isNotNull(words[5]);
            case "202" -> !ARM && isTimedFutex(words);
            case "98" -> ARM && isTimedFutex(words);
            default -> false;
        };
    }

    /** Whether a futex call has a time limit. Only for a wait is this the fourth argument. */
    private static boolean isTimedFutex(String[] words) {
        long operation = Long.decode(words[2]) & 0x7f;
        return (operation == 0 || operation == 9) && isNotNull(words[4]);
    }

    private static boolean isMillis(String argument) {
        long millis = Long.parseUnsignedLong(argument.substring(2), 16);
        return (int) millis > 0;
    }

    private static boolean isNotNull(String argument) {
        return !argument.equals("0x0");
    }
}
