question: Where does a write go while its replica is down?
duration: 2s
cluster: { protocol: quorum, nodes: [A, B, D, C], settings: { replicas: 3, write-quorum: 3, sloppy: true } }
clients: [{ name: ann }]
script: [{ at: 200ms, client: ann, asks: B, write: { cart: milk } }]
faults: [{ at: 100ms, for: 600ms, crash: A }]
slides:
  - { state: [500ms, 1900ms] }
  - { arrows: [ann 200ms], messages: { Put: "", PutHint: "", Handoff: "" } }
