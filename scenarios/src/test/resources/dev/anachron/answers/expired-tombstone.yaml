duration: 5s
cluster: { system: cassandra, nodes: 3, settings: {tombstone-expiry: 500ms, hints: false} }
clients: [{name: alice, sees: [n1]}]
faults: [{at: 1s, for: 2s, crash: n3}]
script:
 - { at: 500ms, client: alice, write: { x: 1 }, consistency: ALL }
 - { at: 1200ms, client: alice, delete: x, consistency: QUORUM }
 - { at: 4s, client: alice, read: x, consistency: ALL }
expect: {linearizable: violated}
