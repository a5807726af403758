# The scenario dethroned-leader as a script, so that both variants have the same past and elect the same leader.
question: Can a leader that was voted out still answer reads?
duration: 3s
base: local
cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
network: { latency: 2ms }
clients:
  - { name: ann, sees: n1, timeout: 50ms }  # she gives up before n1 asks the others a second time
  - { name: bob }
script:
  - { at: 500ms, client: bob, asks: n1, write: { x: 1 } }
  - { at: 1500ms, client: bob, asks: n2, write: { x: 2 } }
  - { at: 2005ms, client: ann, read: x }
faults:
  - { at: 50ms, timeout: n1 }
  - { at: 1s, partition: [[n1, ann], [n2, n3, bob]] }
  - { at: 1100ms, timeout: n2 }
answer:
  - Yes. n1 answered from its own copy, and ann got an old value.
  - If it asks a majority first ({read-index}), she gets no answer.
expect: { stale-reads: "= 1" }
variants:
  read-index: { cluster.settings.reads: read-index, expect: { stale-reads: "= 0" } }
slides:
  - title: The others elect a new leader. The old one answers alone, or asks a majority
    arrows: [election 1.1s, bob 1.5s, ann 2.005s]
    variants: [local, read-index]
    messages: { RequestVote: "vote?", "VoteReply: yes": "yes", "AppendEntries: empty": "still leader?" }
    headings:
      - "n1 answers alone: ann gets an old value."
      - "n1 reaches no majority: ann gets no answer."
    reveal: true
