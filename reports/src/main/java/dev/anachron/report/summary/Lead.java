package dev.anachron.report.summary;

/** The sentence with which a variant's answer and headline begin. {@link TopicTable} chooses it. */
public enum Lead {
    /** The result for the question's subject, such as the number of stale reads or a latency. */
    SUBJECT,
    /** Who won or lost a staged election. */
    ATTEMPTS,
    /** The result of a script's last step. */
    LAST_STEP,
    /** The longest outage. */
    OUTAGE
}
