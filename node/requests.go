package node

import "serasi/node/request"

// openRequests builds the requests from the public, and the port by which they come.
func (n *Node) openRequests() (err error) {
	f := n.folder
	n.requests, err = request.New(request.Config{
		Store: f.DB,
		Gate:  f.Gate(),
		Trail: f.Trail(),
		Port:  n.public,
	})
	return inRoom("requests", err)
}
