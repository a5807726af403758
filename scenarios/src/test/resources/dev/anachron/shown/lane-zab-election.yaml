duration: 4s
cluster: { protocol: zab, nodes: 3 }
faults: [{ at: 2s, crash: leader }]
slides: [{ arrows: [election 2s] }]
