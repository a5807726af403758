package dev.anachron.trace;

import dev.anachron.base.NodeId;

import java.util.List;

/**
 * The beginning or the end of a fault, for stories.
 *
 * @param parties the parties that the fault concerns
 * @param sentence the event in words; empty if the fault only stops and starts processes, whose
 *     changes are in the trace
 * @param lies whether the fault falsifies messages or disks, which has effects after its end, too
 * @param label the fault in words: {@code messages to n3 delayed by 80 ms}
 */
public record FaultDescription(
        FaultType type, List<NodeId> parties, String sentence, boolean lies, String label) {}
