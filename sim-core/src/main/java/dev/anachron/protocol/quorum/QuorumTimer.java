package dev.anachron.protocol.quorum;

import dev.anachron.spi.Timer;

/** The timers of a node. Each is declared in the part of the node that sets it. */
sealed interface QuorumTimer extends Timer
        permits AntiEntropy.CompareDue,
                CommitWait.TimeIsPast,
                Coordinator.ReplicasLate,
                FastestReplicas.ReadIsSlow,
                Handoffs.HandoffDue,
                Proposer.BidAgain,
                QuorumNode.CopyDue {}
