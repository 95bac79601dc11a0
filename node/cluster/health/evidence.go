package health

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"
)

const evidenceFormat = 1

// Evidence is what the checks remember across a restart. It is about this machine, so no backup holds it: a restored
// node proves its address anew. It names no person, and can be read while the database is locked.
type Evidence struct {
	Format  int                   `json:"v"`
	Reached reached               `json:"reached,omitzero"`
	Items   map[ItemID]storedItem `json:"items,omitempty"`
	Onsets  map[string]time.Time  `json:"onsets,omitempty"` // when each fault began, by onsetName

	Space      map[string][]spaceSample `json:"space,omitempty"`
	LocalLinks []string                 `json:"localLinks,omitempty"`
}

type storedItem struct {
	State ItemState `json:"state"`
	Since time.Time `json:"since,omitzero"`
}

// reached records that another balai has connected to this node, and in which way.
type reached struct {
	Address string    `json:"address"`
	Relayed bool      `json:"relayed,omitempty"`
	At      time.Time `json:"at"`
}

func (r reached) proves(a *Address) bool {
	return !r.At.IsZero() && r.Address == a.At && r.Relayed == a.Closed
}

func (e *Evidence) noteReached(f Facts) {
	switch a := f.Address; {
	case a == nil:
	case a.Lost > 0:
		e.Reached = reached{}
	case a.Reached && !e.Reached.proves(a):
		e.Reached = reached{Address: a.At, Relayed: a.Closed, At: stamp(f.Now)}
	}
}

// Encode returns e as it is stored.
func (e Evidence) Encode() ([]byte, error) {
	e.Format = evidenceFormat
	return json.Marshal(e)
}

// DecodeEvidence reads what Encode wrote. With an error it returns no evidence at all.
func DecodeEvidence(body []byte) (Evidence, error) {
	var e Evidence
	if err := json.Unmarshal(body, &e); err != nil {
		return Evidence{}, fmt.Errorf("the evidence of readiness: %w", err)
	}
	if e.Format != evidenceFormat {
		return Evidence{}, fmt.Errorf("the evidence of readiness has the unknown format %d", e.Format)
	}
	valid := printable(e.Reached.At)
	for _, item := range e.Items {
		valid = valid && printable(item.Since)
	}
	for _, since := range e.Onsets {
		valid = valid && printable(since)
	}
	if !valid {
		return Evidence{}, errors.New("the evidence of readiness has an impossible time")
	}
	return e, nil
}
