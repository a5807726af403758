package dev.anachron.workload.coordination;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.base.ZnodeRequest.Verb;
import dev.anachron.workload.Recipe;
import dev.anachron.workload.RecipeContext;
import dev.anachron.workload.WorkloadKind;

import java.util.List;

/**
 * A client that acts as a server for {@link ServerList}: it registers with a znode below
 * {@link #PARENT}, which lives as long as its session.
 */
public final class Registration implements Recipe {
    /** The node below which all servers have theirs. */
    static final String PARENT = "services";

    public static final WorkloadKind KIND = new WorkloadKind(
            "service",
            "Is a server: registers with a node that lives as long as its session, and answers calls.",
            List.of(),
            false,
            (settings, client) -> new Registration());

    private boolean registered;

    private Registration() {}

    @Override
    public Command next(RandomStream random) {
        return new Command.Read(ServerList.SERVICE);
    }

    @Override
    public boolean serves() {
        return true;
    }

    @Override
    public void joined(RecipeContext context) {
        context.ask(Verb.CREATE, PARENT + "/" + context.client(), false);
    }

    /** To create a node that is there already has no effect. */
    @Override
    public void reconnected(RecipeContext context) {
        if (!registered) {
            joined(context);
        }
    }

    @Override
    public void answered(ZnodeRequest asked, Value answer, Version changed, RecipeContext context) {
        registered = true;
    }

    @Override
    public void told(String path, RecipeContext context) {}

    @Override
    public void ended(RecipeContext context) {
        registered = false;
    }
}
