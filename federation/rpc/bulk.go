package rpc

import (
	"context"
	"time"
)

const (
	// bulkWindow is gRPC's flow-control window for what a bulk connection fetches. gRPC would otherwise find a window
	// with messages that wait in this office's uplink, and so slow a document whenever the office uploads.
	bulkWindow = 4 * miB

	bulkKeepAliveEvery = 20 * time.Second // a third of the silence after which a server sends its own keepalive
)

// timeAt answers the probes by which the port paces bulk data. They use the ordinary connection, and every release
// answers them.
func (c *Client) timeAt(ctx context.Context, node string) (time.Time, error) {
	at, err := c.Ping(ctx, node)
	return at.Wall, err
}

// keepAlive calls the sender of a file on the bulk connection until ctx ends. With a static window, the receiver would
// be silent for a whole MiB. The sender would then send a keepalive, which waits behind its buffered data. While those
// give way to an upload, the keepalive times out, and the sender closes a connection that works. Releases up to 0.9
// do that too, so the receiver has to prevent it.
func (c *Client) keepAlive(ctx context.Context, node string) {
	tick := time.NewTicker(bulkKeepAliveEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		call, cancel := context.WithTimeout(ctx, bulkKeepAliveEvery)
		_, _ = c.Ping(call, node) // Only the request matters. The answer waits behind the file.
		cancel()
	}
}
