question: Does a majority matter?
answer: "Yes. With two nodes down, clients were served {availability of two-down} of the time."
about: availability
duration: 4s
cluster: { protocol: raft, nodes: 3 }
clients:
  - { name: c1, workload: register, rate: 20/s }
variants:
  two-down: { faults: [ { at: 1s, for: 2s, crash: [n1, n2] } ] }
