name: one-counter
duration: 500ms
cluster: { protocol: clocks, nodes: 3, settings: { letters: anywhere, pace: 20ms..40ms } }
expect: { strong-clock-condition: holds }
