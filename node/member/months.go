package member

import (
	"serasi/federation"
	"serasi/node/casework"
)

// monthsTopic is the topic under which members name the month that they signed last.
const monthsTopic = "months"

// StateMonths signs this node's notice of its months, and has gossip spread it.
func (m *Member) StateMonths(notice []byte) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	return c.gossip.Load().State(monthsTopic, notice)
}

// StatedMonths returns the last notice of each member, and the others that are heard now.
func (m *Member) StatedMonths() (notices map[casework.BalaiCode][]byte, heard []casework.BalaiCode, err error) {
	c, err := m.connected()
	if err != nil {
		return nil, nil, err
	}
	if keys := c.keys.Load(); keys == nil || (*keys)[string(m.id.Code)] == nil { // restored, and the ledger is not back
		return nil, nil, errNotAdmitted
	}
	notices = map[casework.BalaiCode][]byte{}
	for _, e := range c.gossip.Load().Statements(monthsTopic) {
		notices[casework.BalaiCode(e.Owner)] = e.Body
	}
	for _, p := range c.peers() {
		if p.State != federation.Away {
			heard = append(heard, casework.BalaiCode(p.ID))
		}
	}
	return notices, heard, nil
}

// GoBetween returns the member at which this node best fetches what all need of another, or nothing.
func (m *Member) GoBetween(code casework.BalaiCode) casework.BalaiCode {
	c := m.Connection()
	if c == nil {
		return ""
	}
	return casework.BalaiCode(c.gossip.Load().GoBetween(string(code)))
}
