package member

import "serasi/node/domain"

// tracingTopic is the topic under which members state their key for questions, their notices and who has asked how much.
const tracingTopic = "tracing"

// StateTracing signs that statement of this node, and has gossip spread it.
func (m *Member) StateTracing(body []byte) error {
	c, err := m.connected()
	if err != nil {
		return err
	}
	return c.gossip.Load().State(tracingTopic, body)
}

// StatedTracing returns that statement of each member that has made one.
func (m *Member) StatedTracing() map[domain.BalaiCode][]byte {
	stated := map[domain.BalaiCode][]byte{}
	if c := m.Connection(); c != nil {
		for _, e := range c.gossip.Load().Statements(tracingTopic) {
			stated[domain.BalaiCode(e.Owner)] = e.Body
		}
	}
	return stated
}
