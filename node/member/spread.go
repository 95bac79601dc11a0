package member

import (
	"serasi/federation"
	"serasi/node/casework"
	"serasi/node/spread"
)

// Announce signs a notice of what this node has, and has gossip spread it.
func (m *Member) Announce(topic string, notice []byte) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	return c.gossip.Load().State(topic, notice)
}

// Announcements returns the last notice of each member.
func (m *Member) Announcements(topic string) spread.View {
	c := m.Connection()
	if c == nil {
		return spread.View{}
	}
	keys := c.keys.Load()
	view := spread.View{
		Notices: map[casework.BalaiCode][]byte{},
		Heard:   m.Heard(),
		Member:  keys != nil && (*keys)[string(m.id.Code)] != nil,
	}
	for _, e := range c.gossip.Load().Statements(topic) {
		view.Notices[casework.BalaiCode(e.Owner)] = e.Body
	}
	return view
}

// Heard returns the other members that are heard now.
func (m *Member) Heard() (heard []casework.BalaiCode) {
	c := m.Connection()
	if c == nil {
		return nil
	}
	for _, p := range c.peers() {
		if p.State != federation.Away {
			heard = append(heard, casework.BalaiCode(p.ID))
		}
	}
	return heard
}

// GoBetween returns the member at which this node best fetches what all need of another, or nothing.
func (m *Member) GoBetween(code casework.BalaiCode) casework.BalaiCode {
	c := m.Connection()
	if c == nil {
		return ""
	}
	return casework.BalaiCode(c.gossip.Load().GoBetween(string(code)))
}
