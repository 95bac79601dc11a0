package federation

import (
	"encoding/binary"
	"time"

	"serasi/federation/link"
)

// A notice says that a member holds a statement. It is not signed: a false one costs a comparison.
type notice struct {
	topic, owner string
	version      uint64
	holder       string
	since        time.Time // from when this node has known that it lacks it, for durations
}

func (n notice) encode() []byte {
	b := []byte{newsNotice}
	for _, word := range []string{n.topic, n.owner, n.holder} {
		b = append(append(b, byte(len(word))), word...)
	}
	return binary.BigEndian.AppendUint64(b, n.version)
}

func (s *statements) lacks(n notice) bool {
	e, _ := s.boards[n.topic].of(n.owner)
	return e.Version < n.version
}

// hearNotice remembers who holds a statement that this node lacks: one holder for each topic and member.
func (s *statements) hearNotice(b []byte) {
	r := link.Decoder{Rest: b}
	n := notice{topic: r.Short(), owner: r.Short(), holder: r.Short(), version: r.Uint64(), since: time.Now()}
	_, member := s.view.registry.Find(n.owner)
	if !r.Done() || !member || s.boards[n.topic] == nil || !s.lacks(n) {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if first, waits := s.noticed[n.topic+" "+n.owner]; waits {
		n.since = first.since
	}
	s.noticed[n.topic+" "+n.owner] = n
}

// holders returns whom to ask for statements that have not come from their owners within patience, and forgets
// those notices. If the holder does not answer, the next notice or comparison makes up for it.
func (s *statements) holders(patience time.Duration) map[string]bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	ask := map[string]bool{}
	for about, n := range s.noticed {
		if time.Since(n.since) >= patience {
			delete(s.noticed, about)
			ask[n.holder] = ask[n.holder] || s.lacks(n)
		}
	}
	return ask
}
