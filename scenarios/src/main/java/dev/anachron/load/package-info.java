/**
 * Loads a {@link dev.anachron.scenario.Scenario} from YAML. All YAML is read here.
 *
 * <p>A file becomes a {@link dev.anachron.load.yaml.Tree} with the place of each value, to which
 * the changes of the command line are applied. One small reader for each section converts the tree
 * into records. All readers add their {@link dev.anachron.load.yaml.Problem}s to one list and
 * continue, so that users see all problems at once.
 *
 * <p>Typographic dashes and quotes are repaired in each name and quantity separately. Repairing the
 * whole file after an error would change its prose, too.
 */
@NullMarked
package dev.anachron.load;

import org.jspecify.annotations.NullMarked;
