name: raft-acknowledge-before-saving-smallest
seed: 1
duration: 300ms
cluster:
  protocol: raft
  nodes: 2
  settings: { bugs: [acknowledge-before-saving] }
faults:
  - { when: { sent: AppendReply }, restart: [it], at: 100ms }
expect:
  acknowledged-entries-stay: violated
