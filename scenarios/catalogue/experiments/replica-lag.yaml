name: replica-lag
question: At which write load does a slow replica fall behind?
story: |
  The backup stores 97 writes per second and gets 150. It answers reads at once, but its copy falls behind by about
  1 - 97/150 = 0.35 s per second.
tags: [experiment, primary-backup, load, staleness, group-commit]
duration: 4s
base: flush-each
cluster: { protocol: primary-backup, nodes: 2, settings: { failover: none, parallel-flush: true } }
network: { latency: 500us }
clients:
  - { name: w, workload: { register: { reads: 0%, keys: 1 } }, arrivals: open, rate: 150/s }
  - { name: r, sees: n2, consistency: eventual, workload: { register: { reads: 100%, keys: 1 } }, arrivals: open, rate: 30/s }
faults:
  - { at: 0s, disk: { on: n2, slow: 10ms } }
about: staleness.p50
expect: { latency.read.p50: "< 2ms" }
written-for: f40w5n jbuqpp  # delete this line if you rewrite the text for another set-up
variants:
  group-commit:
    story: All writes that wait share the next flush, so the same disk keeps up.
    cluster.settings.group-commit: true
sweep:
  seeds: 1..5
  vary: { clients.w.rate: [50/s, 80/s, 100/s, 150/s, 300/s] }
