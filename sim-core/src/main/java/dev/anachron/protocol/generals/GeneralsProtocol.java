package dev.anachron.protocol.generals;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Demand;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Requirement;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Timer;

import java.util.ArrayList;
import java.util.List;

/** The Byzantine generals, with their settings in scenarios. */
public final class GeneralsProtocol implements Protocol {
    /** More messages than this for one order teach nothing. */
    private static final long MESSAGES_AT_MOST = 5_000;

    private static final List<Setting> SETTINGS = List.of(
            Setting.number(
                    "depth",
                    "1",
                    "m: how often an order is passed on. Tolerating m traitors takes 3m + 1"
                            + " generals."),
            Setting.duration(
                    "round",
                    "20ms",
                    "How long a general waits for each passing on; messages must take less."),
            Setting.nodes(
                    "traitors",
                    "0",
                    "How many generals, the last ones, tell each of the others something else."),
            Setting.flag(
                            "disloyal-commander",
                            "false",
                            "Whether the commander is one of the traitors.")
                    .needing(Requirement.above("traitors", 0)),
            Setting.names(
                    "bugs",
                    Spelling.all(Bug.values()),
                    "Rules of the paper to break, for scenarios that show why they are needed."));

    @Override
    public String name() {
        return "generals";
    }

    @Override
    public String summary() {
        return "The Byzantine generals with oral messages, OM(m) (Lamport, Shostak and Pease, 1982): each order"
                + " is passed on m times, and each general has one vote.";
    }

    @Override
    public List<KeptPromises> promises() {
        return Promises.KEPT;
    }

    @Override
    public Liveness liveness(Deployment deployment) {
        return Liveness.NONE;
    }

    @Override
    public List<Setting> settings() {
        return SETTINGS;
    }

    @Override
    public List<Class<? extends Message>> messages() {
        return List.of(Order.class);
    }

    @Override
    public List<Class<? extends Timer>> timers() {
        return List.of(General.Decide.class);
    }

    /** A client believes an answer that m+1 generals give, since one of them is loyal. */
    @Override
    public Service service(Deployment deployment) {
        int depth = (int) deployment.settings().number("depth");
        return Service.BY_LEADER
                .believing(Math.min(depth + 1, deployment.nodes().size()))
                .ledBy(epoch -> deployment.nodes().getFirst());
    }

    @Override
    public List<Objection> objections(Deployment deployment, Demand demand) {
        List<Objection> objections = new ArrayList<>();
        Settings settings = deployment.settings();
        int generals = deployment.nodes().size();
        if (demand instanceof Demand.Run) {
            long depth = settings.number("depth");
            String with = "'depth' is " + depth + " with " + generals + " generals";
            if (depth > Math.max(0, generals - 2)) {
                objections.add(new Objection(
                        "depth", with + "; expected at most the number of nodes - 2"));
            } else if (messages(generals, depth) > MESSAGES_AT_MOST) {
                objections.add(new Objection(
                        "depth",
                        with + ", so that an order takes more than " + MESSAGES_AT_MOST
                                + " messages; expected fewer nodes or a lower depth"));
            }
            if (settings.duration("round") <= 0) {
                objections.add(new Objection("round", "'round' is 0ms; expected more"));
            }
            if (settings.flag("disloyal-commander") && settings.number("traitors") == 0) {
                objections.add(new Objection(
                        "traitors",
                        "the commander is disloyal, and 'traitors' is 0; expected 1 or more"));
            }
        }
        return objections;
    }

    /** (n-1) + (n-1)(n-2) + …, with a factor for each passing on. */
    private static long messages(long generals, long depth) {
        long all = 0;
        long round = 1;
        for (long i = 0; i <= depth && all <= MESSAGES_AT_MOST; i++) {
            round *= generals - 1 - i;
            all += round;
        }
        return all;
    }

    static List<NodeId> traitors(Settings settings, List<NodeId> generals) {
        int count = (int) settings.number("traitors");
        List<NodeId> traitors = new ArrayList<>();
        if (settings.flag("disloyal-commander")) {
            traitors.add(generals.getFirst());
            count--;
        }
        traitors.addAll(generals.subList(generals.size() - count, generals.size()));
        return traitors;
    }

    @Override
    public Node create(NodeContext context) {
        return new General(context);
    }
}
