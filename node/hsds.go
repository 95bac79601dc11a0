package node

import (
	"context"

	"serasi/node/casework"
	"serasi/node/hsds"
	"serasi/node/web/words"
)

// openHSDS gives the directory as open data, in the words that the pages have for its codes.
func (n *Node) openHSDS() error {
	f := n.folder
	books, err := words.Open(f.Zone)
	if err != nil {
		return inRoom("hsds", err)
	}
	indonesian := words.With(context.Background(), books[casework.Indonesian])
	n.doors.forPrograms(hsds.Door(hsds.Config{
		Balai: f.ID.Balai(),
		Roll:  n.directory.Roll,
		Name:  func(list, code string) string { return words.Code(indonesian, list, code) },
		Clock: f.Clock,
	}))
	return nil
}
