# Right: the answer of page and slide names the 9.3 s without writes in 'base'.
question: Does the store stay up?
duration: 14s
cluster: { protocol: quorum, nodes: 3 }
clients:
  - { name: c, workload: register, rate: 20/s, timeout: 200ms, consistency: { reads: one, writes: all }, sees: [n1] }
faults: [{ at: 2s, for: 9s, crash: n3 }]
variants:
  short-stop: { faults.1: { at: 2s, for: 3s, crash: n1 } }
