package federation

import (
	"net"
	"slices"
	"time"
)

const (
	leavePatience = 300 * time.Millisecond // at least, for the goodbye to be answered

	// goodbyeCopies is how often memberlist sends a broadcast at least. Those who get it pass it on.
	goodbyeCopies = 4
)

// sayGoodbye tells the members that were heard last that this node leaves, and waits for their answers.
//
// Leave alone would wait for several rounds of gossip, and then only know that the packets are in an outbox.
// A ping takes the waiting broadcasts along at once, and its answer shows that they have arrived.
func (g *Gossip) sayGoodbye() {
	_ = g.list.Leave(time.Nanosecond) // it queues the broadcast, and then times out
	peers := slices.DeleteFunc(g.Peers(), func(p Peer) bool { return p.State == Away })
	slices.SortFunc(peers, func(a, b Peer) int { return b.LastHeard.Compare(a.LastHeard) })
	peers = peers[:min(len(peers), goodbyeCopies)]
	ended := make(chan struct{}, len(peers))
	for _, p := range peers {
		go func() { // it ends with the answer, or with the probe's timeout
			_, _ = g.list.Ping(nodeName(p.ID, p.Incarnation), &net.UDPAddr{IP: nowhere, Port: nowherePort})
			ended <- struct{}{}
		}()
	}
	patience := time.After(max(leavePatience, g.timing.Gossip*3/2))
	for range peers {
		select {
		case <-ended:
		case <-patience:
			g.log.Debug("left before every member had answered the goodbye")
			return
		}
	}
}
