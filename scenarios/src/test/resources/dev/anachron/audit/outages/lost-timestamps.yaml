name: lost-timestamps
seed: 1
duration: 4s
cluster: { protocol: transactions, nodes: 3, settings: { isolation: snapshot-isolation, initially: 100 } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: bank, rate: 10/s, sees: n2 }
faults:
  - { at: 900ms, for: 2s, clock: { on: n3, drift: 2% } }
  - { at: 1s, for: 1800ms, loss: { share: 100%, type: GetTime } }
expect: { unavailable-for: "> 1200ms" }
