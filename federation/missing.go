package federation

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/federation/link"
)

const (
	missingVersion = 1
	missingDomain  = "SERASI missing voters v1\x00"
	maxMissing     = 16 // voters in one message
	renewMissing   = 12 // probes between two messages that say the same
	spreadMissing  = 4  // how often a node passes such a message on, times the logarithm of the members
)

// missingVoters is a voter's report of other voters that it normally hears all the time,
// as the leader does, but does not hear now. Without it the members would have to wait for
// gossip's own suspicion, which takes minutes in a large federation. It is a hint for
// people: nothing is decided by it.
type missingVoters struct {
	by     string
	stamp  uint64                   // Unix milliseconds of the sender: the highest counts
	silent map[string]time.Duration // by code, to the second
}

func (m missingVoters) sign(sign func([]byte) []byte) ([]byte, error) {
	b := append([]byte{missingVersion, byte(len(m.by))}, m.by...)
	b = binary.BigEndian.AppendUint64(b, m.stamp)
	b = append(b, byte(len(m.silent)))
	for _, id := range slices.Sorted(maps.Keys(m.silent)) {
		b = append(append(b, byte(len(id))), id...)
		b = binary.BigEndian.AppendUint32(b, uint32(m.silent[id].Seconds()))
	}
	sig := sign(append([]byte(missingDomain), b...))
	if len(sig) != sigSize {
		return nil, errors.New("sign the missing voters: the signature has another length")
	}
	return append(b, sig...), nil
}

// parseMissing reads what sign wrote, and nothing else.
func parseMissing(b []byte) (m missingVoters, signed, sig []byte, err error) {
	bad := errors.New("the message about missing voters is malformed")
	if len(b) < sigSize {
		return m, nil, nil, bad
	}
	body, sig := b[:len(b)-sigSize], b[len(b)-sigSize:]
	r := link.Decoder{Rest: body}
	version := r.Byte()
	m = missingVoters{by: r.Short(), stamp: r.Uint64(), silent: map[string]time.Duration{}}
	n, last := int(r.Byte()), ""
	for range min(n, maxMissing) {
		id := r.Short()
		if id <= last { // one order, nobody twice
			r.Fault = true
		}
		last, m.silent[id] = id, time.Duration(r.Uint32())*time.Second
	}
	if !r.Done() || version != missingVersion || n > maxMissing || link.CheckID(m.by) != nil {
		return missingVoters{}, nil, nil, bad
	}
	return m, append([]byte(missingDomain), body...), sig, nil
}

// missingReport is the last message of one voter.
type missingReport struct {
	stamp uint64
	came  time.Time            // for durations
	since map[string]time.Time // when each of them fell silent, for durations
}

// hearMissing takes a message about missing voters, and passes it on if it is
// news. It comes under no lock of memberlist.
func (v *view) hearMissing(b []byte) error {
	m, signed, sig, err := parseMissing(b)
	if err != nil {
		return err
	}
	if p, ok := v.registry.Find(m.by); !ok || !p.Voter {
		return errors.New("only voters say who is missing")
	}
	v.mu.Lock()
	last := v.reports[m.by] // once it is void, a lower stamp is that of a clock that was set back
	stale := m.stamp == last.stamp || m.stamp < last.stamp && !v.reportExpired(last)
	v.mu.Unlock()
	if stale {
		return nil
	}
	if !v.verify(m.by, signed, sig) {
		return errors.New("the message about missing voters is not signed by who it names")
	}
	v.keepMissing(m, b)
	return nil
}

func (v *view) keepMissing(m missingVoters, raw []byte) {
	r := missingReport{stamp: m.stamp, came: time.Now(), since: map[string]time.Time{}}
	for id, age := range m.silent {
		r.since[id] = r.came.Add(-age)
	}
	v.mu.Lock()
	v.reports[m.by] = r
	v.mu.Unlock()
	v.news.QueueBroadcast(&rumour{"missed by " + m.by, bytes.Clone(raw)})
	v.ring()
}

// missed says who misses a member, and for how long. What was not said again
// lately does not count. Callers hold mu.
func (v *view) missed(id string) map[string]time.Duration {
	var by map[string]time.Duration
	for who, r := range v.reports {
		if at, silent := r.since[id]; silent && !v.reportExpired(r) {
			if by == nil {
				by = map[string]time.Duration{}
			}
			by[who] = time.Since(at)
		}
	}
	return by
}

// reportExpired says whether a report counts no more, because it was not renewed.
func (v *view) reportExpired(r missingReport) bool {
	return time.Since(r.came) > 3*renewMissing*v.timing.Probe
}

// tellMissing says whom this node misses: at once when that changes, and now and
// then while it stays so.
func (g *Gossip) tellMissing() {
	if g.conf.Missing == nil {
		return
	}
	tick := time.NewTicker(g.timing.Probe)
	defer tick.Stop()
	var told []string
	for rounds := 0; ; rounds++ {
		select {
		case <-g.ctx.Done():
			return
		case <-tick.C:
		}
		now := g.conf.Missing()
		codes := slices.Sorted(maps.Keys(now))
		if slices.Equal(codes, told) && (len(codes) == 0 || rounds < renewMissing) || len(codes) > maxMissing {
			continue
		}
		m := missingVoters{by: g.self, stamp: uint64(g.conf.Now().UnixMilli()), silent: now}
		raw, err := m.sign(g.conf.Sign)
		if err != nil {
			g.log.Error("nobody is told who is missing", "err", err)
			continue
		}
		g.view.keepMissing(m, raw)
		told, rounds = codes, 0
	}
}
