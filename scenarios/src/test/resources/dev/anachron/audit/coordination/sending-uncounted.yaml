name: sending-uncounted
duration: 500ms
cluster: { protocol: clocks, nodes: 3, settings: { letters: round, pace: 20ms..40ms, bugs: [sending-uncounted] } }
expect: { clock-condition: holds }
