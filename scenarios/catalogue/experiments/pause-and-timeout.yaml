name: pause-and-timeout
question: How long may a leader's GC pause be before Raft elects another?
story: |
  Whichever node leads pauses again and again. Clients wait out a pause that is shorter than the election time-out. A longer
  pause causes an election, so the outage stops growing: a short time-out limits it, and pays with more changes of the leader.
tags: [experiment, raft, gc, election, availability]
duration: 15s
measure: { from: 2s, deadline: 40ms }
cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 150ms..300ms } }
clients:
  - { name: c, workload: register, think: 10ms, from: 1500ms, retry: 30ms, timeout: 5s }
faults:
  - { at: 1s, for: 12s, gc: { on: leader, retarget: true, pause: 400ms, every: 1500ms } }
about: unavailable-for
expect: { linearizable: holds }
sweep:
  seeds: 1..10
  vary:
    faults.1.gc.pause: [50ms, 100ms, 400ms, 800ms, 1200ms, 1600ms]
    cluster.settings.election-timeout: [150ms..300ms, 600ms..1200ms]
written-for: r8zhq8  # delete this line if you rewrite the text for another set-up
