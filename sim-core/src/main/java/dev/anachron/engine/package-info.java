/**
 * The simulation engine: it turns a set-up and a seed into a run.
 *
 * <p>Read in this order: {@code loop/EventLoop} takes the next event. {@code process/SimProcess}
 * runs the handler, saves and sends. {@code process/Inbox}, {@code LifeCycle} and
 * {@code ProcessDisk} show waiting, crashes and writes. {@code transport/Transport} turns a message
 * into the next event. {@code Kernel} connects all parts.
 *
 * <p>Each folder sees only those before it: loop, recording, process, transport, cluster, faults.
 * They are not public API.
 */
@NullMarked
package dev.anachron.engine;

import org.jspecify.annotations.NullMarked;
