package member

import (
	"bytes"
	"context"
	"crypto/sha256"

	"serasi/federation"
	"serasi/federation/rpc"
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

// releasePackets answers for the pieces of a release or the months of the country, and passes all other names on.
type releasePackets struct {
	give   func(to casework.BalaiCode, name string) ([]byte, bool, error)
	others rpc.Packets
}

func (r releasePackets) OpenPacket(ctx context.Context, caller, name string) (rpc.Packet, error) {
	content, ours, err := r.give(casework.BalaiCode(caller), name)
	if !ours {
		return r.others.OpenPacket(ctx, caller, name)
	}
	return rpc.Packet{Content: inMemory{bytes.NewReader(content)}, Size: int64(len(content)), Digest: sha256.Sum256(content)}, toPeer(err)
}

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }
