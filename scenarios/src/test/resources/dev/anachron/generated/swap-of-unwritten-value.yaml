seed: 3184
duration: 1500ms
cluster: { protocol: raft, nodes: 3 }
network: { latency: { mixture: [{ share: 90%, latency: 7ms }, { share: 10%, latency: 144ms }] } }
clients:
  - { name: c2 }
script:
  - { at: 220ms, client: c2, cas: { u: [900001, 900001] } }
faults:
  - { at: 244ms, corrupt: { undetected: true } }
