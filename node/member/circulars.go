package member

import "serasi/node/casework"

// circularsTopic is the topic under which members state which circulars they have.
const circularsTopic = "circulars"

// StateCirculars signs what this node has of circulars, and has gossip spread it.
func (m *Member) StateCirculars(body []byte) error { return m.state(circularsTopic, body) }

// StatedCirculars returns what each member last stated about circulars, and the others that are heard now.
func (m *Member) StatedCirculars() (stated map[casework.BalaiCode][]byte, heard []casework.BalaiCode) {
	return m.stated(circularsTopic), m.Heard()
}
