package dev.anachron.bench.mutation;

import java.util.List;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/** The ways to change one instruction, each with the names of its mutators in PIT. */
enum Operator {
    IF("REMOVE_CONDITIONALS_EQUAL_IF", "REMOVE_CONDITIONALS_ORDER_IF"),
    ELSE("REMOVE_CONDITIONALS_EQUAL_ELSE", "REMOVE_CONDITIONALS_ORDER_ELSE"),
    NEGATE("NEGATE_CONDITIONALS"),
    BOUNDARY("CONDITIONALS_BOUNDARY"),
    MATH("MATH", "INCREMENTS"),
    CALL("VOID_METHOD_CALLS"),
    ASSIGN("EXPERIMENTAL_MEMBER_VARIABLE");

    @SuppressWarnings("ImmutableEnumChecker") // its only state is a cache
    final GregorMutater engine;

    Operator(String... mutators) {
        this.engine = new GregorMutater(
                new ClassloaderByteArraySource(Operator.class.getClassLoader()),
                method -> true,
                Mutator.fromStrings(List.of(mutators)));
    }
}
