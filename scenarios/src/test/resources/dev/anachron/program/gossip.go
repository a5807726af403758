// A node for the workload g-set that uses all that differs between runs of Go: timers, select, maps and random numbers.
package main

import (
	"context"
	secure "crypto/rand"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"time"
)

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func main() {
	inbox := make(chan message)
	go func() {
		for input := json.NewDecoder(os.Stdin); ; {
			var next message
			if input.Decode(&next) != nil {
				os.Exit(0)
			}
			inbox <- next
		}
	}()

	var self string
	var nodes []any
	held := map[any]bool{}
	all := func() (items []any) {
		for item := range held {
			items = append(items, item)
		}
		return items
	}
	send := func(to string, body map[string]any) {
		json.NewEncoder(os.Stdout).Encode(message{self, to, body})
	}
	gossip := func(ticker string) {
		nonce := make([]byte, 4)
		secure.Read(nonce)
		send(nodes[rand.Intn(len(nodes))].(string), map[string]any{"type": "merge", "items": all(), "by": ticker, "nonce": nonce})
	}

	one, other := time.Tick(100*time.Millisecond), time.Tick(100*time.Millisecond)
	deadline, cancel := context.WithTimeout(context.Background(), 1500*time.Millisecond)
	defer cancel()
	done := deadline.Done()
	for {
		select {
		case <-one:
			gossip("one")
		case <-other:
			gossip("other")
		case <-done:
			fmt.Fprintln(os.Stderr, "it is", time.Now().UTC().Format("2006-01-02 15:04:05.000"))
			done = nil
		case next := <-inbox:
			answer := map[string]any{"type": next.Body["type"].(string) + "_ok", "in_reply_to": next.Body["msg_id"]}
			switch next.Body["type"] {
			case "init":
				self, nodes = next.Dest, next.Body["node_ids"].([]any)
			case "add":
				held[next.Body["element"]] = true
			case "read":
				answer["value"] = all()
			case "merge":
				items, _ := next.Body["items"].([]any)
				for _, item := range items {
					held[item] = true
				}
				continue
			}
			send(next.Src, answer)
		}
	}
}
