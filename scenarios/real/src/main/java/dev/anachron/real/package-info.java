/**
 * Lets the clients and faults of a scenario act on real servers.
 *
 * <p>The simulator's own clients, links and faults run in real time, since a separate test driver
 * would come to behave differently. A scenario is not slowed down, since that would change how its
 * times relate to the servers' timeouts.
 */
@NullMarked
package dev.anachron.real;

import org.jspecify.annotations.NullMarked;
