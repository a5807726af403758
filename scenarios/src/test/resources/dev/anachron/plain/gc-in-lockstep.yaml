name: gc-in-lockstep
question: Does a read quorum of two hide one replica's GC pause?
duration: 30s
cluster: { protocol: quorum, nodes: [s1, s2, s3, front], settings: { stores: 3, read-quorum: 2 } }
clients:
  - { name: c, sees: front, workload: { register: { reads: 90% } }, rate: 50/s, arrivals: open }
faults:
  - { at: 0s, gc: { on: [s1, s2, s3], pause: 80ms, every: 2s } }
about: latency.read.p99
variants:
  r1: { cluster.settings.read-quorum: 1 }
  r3: { cluster.settings.read-quorum: 3 }
  exp: { faults.1.gc.every: { exponential: { mean: 2s } } }
