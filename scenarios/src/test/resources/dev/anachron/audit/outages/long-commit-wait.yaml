name: long-commit-wait
seed: 1
duration: 4s
cluster: { protocol: quorum, nodes: 3, clocks: { all: { uncertainty: 800ms } }, settings: { commit-wait: true } }
network: { latency: 2ms }
clients:
  - { name: c1, workload: { register: { reads: 0% } }, rate: 15/s }
expect: { unavailable-for: "> 1200ms" }
