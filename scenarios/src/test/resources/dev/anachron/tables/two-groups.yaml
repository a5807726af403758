duration: 3s
cluster: { protocol: raft, nodes: 3, settings: { preferred-starts: true } }
clients:
  - { name: in, count: 2, workload: register, rate: 20/s }
  - { name: out, count: 2, workload: register, rate: 20/s }
faults: [{ at: 1s, partition: [[n3, out1, out2], [others, in1, in2]] }]
sweep: { seeds: 1..2 }
