package dev.anachron.adapter.kraft;

import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Summarises a Kafka message for the trace by the few fields that explain a run. Kafka nests them
 * in topics and partitions, among dozens of others.
 */
final class Summaries {
    private Summaries() {}

    static String of(ApiMessage data) {
        switch (data) {
            case FetchRequestData fetch -> {
                var part = fetch.topics().get(0).partitions().get(0);
                return "epoch=" + part.currentLeaderEpoch() + " last=" + part.fetchOffset() + "@"
                        + part.lastFetchedEpoch();
            }
            case FetchResponseData fetch
            when !fetch.responses().isEmpty() -> {
                var part = fetch.responses().get(0).partitions().get(0);
                var diverging = part.divergingEpoch();
                return leader(
                                part.currentLeader().leaderEpoch(),
                                part.currentLeader().leaderId(),
                                part.errorCode())
                        + (part.highWatermark() < 0
                                ? ""
                                : " high-watermark=" + part.highWatermark())
                        + (diverging.epoch() < 0
                                ? ""
                                : " diverging=" + diverging.endOffset() + "@" + diverging.epoch());
            }
            case VoteRequestData vote -> {
                var part = vote.topics().get(0).partitions().get(0);
                return "epoch=" + part.replicaEpoch() + " last=" + part.lastOffset() + "@"
                        + part.lastOffsetEpoch() + (part.preVote() ? " pre-vote" : "");
            }
            case VoteResponseData vote
            when !vote.topics().isEmpty() -> {
                var part = vote.topics().get(0).partitions().get(0);
                return leader(part.leaderEpoch(), part.leaderId(), part.errorCode()) + " granted="
                        + part.voteGranted();
            }
            case BeginQuorumEpochRequestData begin -> {
                return "epoch=" + begin.topics().get(0).partitions().get(0).leaderEpoch();
            }
            case EndQuorumEpochRequestData end -> {
                return "epoch=" + end.topics().get(0).partitions().get(0).leaderEpoch();
            }
            default -> {}
        }
        return "";
    }

    private static String leader(int epoch, int leaderId, short error) {
        return "epoch=" + epoch + (leaderId < 0 ? "" : " leader=" + leaderId)
                + (error == Errors.NONE.code()
                        ? ""
                        : " " + Errors.forCode(error).name());
    }
}
