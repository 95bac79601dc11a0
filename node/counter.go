package node

import "serasi/node/counter"

func (n *Node) openCounter() (err error) {
	f := n.folder
	n.counter, err = counter.New(counter.Config{
		Guard:    f.Guard(),
		Cases:    n.cases,
		Requests: n.requests,
		Shred:    f.DB.Shred,
		Clock:    f.Clock,
		Zone:     f.Zone,
	})
	return inRoom("counter", err)
}
