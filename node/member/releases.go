package member

import (
	"serasi/federation"
	"serasi/node/casework"
)

// releasesTopic is the topic under which members state which releases they have.
const releasesTopic = "releases"

// StateReleases signs what this node has of releases, and has gossip spread it.
func (m *Member) StateReleases(body []byte) error { return m.state(releasesTopic, body) }

func (m *Member) state(topic string, body []byte) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	return c.gossip.Load().State(topic, body)
}

// StatedReleases returns what each member last stated about releases, and the others that are heard now.
func (m *Member) StatedReleases() (stated map[casework.BalaiCode][]byte, heard []casework.BalaiCode) {
	return m.stated(releasesTopic), m.Heard()
}

func (m *Member) stated(topic string) map[casework.BalaiCode][]byte {
	c := m.Connection()
	if c == nil {
		return nil
	}
	stated := map[casework.BalaiCode][]byte{}
	for _, e := range c.gossip.Load().Statements(topic) {
		stated[casework.BalaiCode(e.Owner)] = e.Body
	}
	return stated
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
