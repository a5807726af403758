# Right: P3 wins in p3-145ms, and nobody in p3-165ms. P1 has its entry in every panel.
question: P2 times out after 170 ms. Who wins term 2?
duration: 400ms
cluster: { protocol: raft, nodes: [P1, P2, P3, P4, P5], settings: { election-timeout: 2s..3s }, logs: { P1: [1], P2: [1], P3: [1], P4: [1], P5: [1] } }
network: { links: { P2-P3: 50ms, P2-P4: 15ms, P2-P5: 20ms, P3-P4: 35ms, P3-P5: 10ms, P4-P5: 5ms } }
faults: [{ at: 0ms, crash: P1 }, { at: 170ms, timeout: P2 }, { at: 185ms, timeout: P3 }]
base: p3-185ms
variants: { p3-145ms: { faults.3.at: 145ms }, p3-165ms: { faults.3.at: 165ms } }
