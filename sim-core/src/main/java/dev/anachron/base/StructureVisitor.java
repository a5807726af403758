package dev.anachron.base;

/** The released name of {@link SimpleDescriptionVisitor}, which the code of users may still have. */
public abstract class StructureVisitor extends SimpleDescriptionVisitor {
    protected StructureVisitor() {}
}
