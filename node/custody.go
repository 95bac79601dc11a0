package node

import (
	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/custody"
	"serasi/node/web/custodies"
)

// openCustody builds what proves to a court who had a case.
func (n *Node) openCustody() error {
	f := n.folder
	n.custody = custody.New(custody.Config{Base: f.Base(), Ledger: n.member.Ledger(), Key: f.ID, Peers: n.member})
	n.doors.add(api.CustodyCalls(n.custody), custodies.Pages(n.custody))
	return nil
}

// A giver answers other members that ask for a packet by name, if the name is one of its own.
type giver = func(to casework.BalaiCode, name string) (content []byte, ours bool, err error)

// firstOf asks givers in turn.
func firstOf(givers ...giver) giver {
	return func(to casework.BalaiCode, name string) ([]byte, bool, error) {
		for _, give := range givers {
			if content, ours, err := give(to, name); ours {
				return content, true, err
			}
		}
		return nil, false, nil
	}
}
