question: What does the traitor pass on?
duration: 300ms
cluster: { protocol: generals, nodes: [G1, G2, G3], settings: { traitors: 1 } }
clients: [{ name: king, retry: 1s }]
script: [{ at: 50ms, client: king, write: { order: attack } }]
slides: [{ arrows: [king 50ms] }]
