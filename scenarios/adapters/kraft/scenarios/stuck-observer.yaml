name: kraft-stuck-observer
question: Does an observer fetch from the leader again after it was cut off?
duration: 30s
cluster: { protocol: kraft, nodes: 4, settings: { observers: 1, bootstrap-servers: 1 } }
network: { latency: 10ms }
clients: [{ name: c1 }]
faults:
  # The observer's only bootstrap server, n1, does not become leader.
  - { at: 0s, for: 3s, loss: { share: 100%, type: VoteRequest, from: n1 } }
  - { at: 4s, for: 3s, partition: [[n4], [n1, n2, n3]] }
script:
  - { at: 8s, client: c1, write: { x: 1 } }
expect: { behind-for: "< 1s" }
