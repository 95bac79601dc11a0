package member

import (
	"serasi/federation"
	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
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
func (m *Member) Announcements(topic string) broadcast.View {
	c := m.Connection()
	if c == nil {
		return broadcast.View{}
	}
	keys := c.keys.Load()
	view := broadcast.View{
		Notices: map[domain.BalaiCode][]byte{},
		Heard:   m.Heard(),
		Member:  keys != nil && (*keys)[string(m.id.Code)] != nil,
	}
	for _, e := range c.gossip.Load().Statements(topic) {
		view.Notices[domain.BalaiCode(e.Owner)] = e.Body
	}
	return view
}

// Heard returns the other members that are heard now.
func (m *Member) Heard() (heard []domain.BalaiCode) {
	c := m.Connection()
	if c == nil {
		return nil
	}
	for _, p := range c.peers() {
		if p.State != federation.Away {
			heard = append(heard, domain.BalaiCode(p.ID))
		}
	}
	return heard
}

// GoBetween returns the member at which this node best fetches what all need of another, or nothing.
func (m *Member) GoBetween(code domain.BalaiCode) domain.BalaiCode {
	c := m.Connection()
	if c == nil {
		return ""
	}
	return domain.BalaiCode(c.gossip.Load().GoBetween(string(code)))
}
