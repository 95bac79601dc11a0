package member

import "serasi/node/casework"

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
func (m *Member) StatedTracing() map[casework.BalaiCode][]byte {
	stated := map[casework.BalaiCode][]byte{}
	if c := m.Connection(); c != nil {
		for _, e := range c.gossip.Load().Statements(tracingTopic) {
			stated[casework.BalaiCode(e.Owner)] = e.Body
		}
	}
	return stated
}
