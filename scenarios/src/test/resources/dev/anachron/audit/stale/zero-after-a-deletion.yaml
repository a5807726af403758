# The backup still has the sum 0, and lacks the deletion.
duration: 2s
cluster: {protocol: primary-backup, nodes: 2, settings: {replay-after: 300ms}}
clients: [{name: c1, consistency: {reads: eventual}}]
script:
  - {at: 100ms, client: c1, add: {x: 5}}
  - {at: 110ms, client: c1, add: {x: -5}}
  - {at: 500ms, client: c1, delete: x}
  - {at: 600ms, client: c1, read: x, asks: n2}
