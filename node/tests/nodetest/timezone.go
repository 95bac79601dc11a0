package nodetest

import "serasi/node/client"

// CorrectZone has the head choose another time zone, and opens the node again when it asks for that.
func (b *Balai) CorrectZone(zone string) {
	b.c.T.Helper()
	_, err := b.As("head").IdentifyBalai(b.c.T.Context(), client.BalaiIdentity{Zone: zone})
	b.require("correct the time zone", err)
	b.c.WaitFor(b.Code+" to ask for a restart", b.Gone)
	b.Start()
}
