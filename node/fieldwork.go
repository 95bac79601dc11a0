package node

import (
	"serasi/node/api"
	"serasi/node/internal/fieldwork"
	"serasi/node/web/field"
)

// openFieldwork builds the work on phones without a connection.
func (n *Node) openFieldwork() error {
	n.fieldwork = fieldwork.New(fieldwork.Config{Base: n.folder.Base(), Cases: n.cases, Forward: n.handoffs.ForwardEntry})
	n.doors.add(api.FieldCalls(n.fieldwork), field.Pages(n.fieldwork, n.cases, n.lists))
	return nil
}
