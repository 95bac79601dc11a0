package nodetest

import "serasi/node/web"

// Routes are the pages of the node, which must be running.
func (b *Balai) Routes() []web.Route {
	node, release := b.node.hold()
	defer release()
	return node.Routes()
}
