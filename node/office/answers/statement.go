package answers

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/office/caselist"
)

const (
	statementFormat = 1
	maxStatement    = 60 << 10 // bytes; gossip takes 63 KiB
	maxCount        = 1_000_000
)

// A statement is all that a balai says about the open questions. It lacks those that its head has not decided.
type statement struct {
	Format  int              `json:"format"`
	Replies map[string]reply `json:"replies,omitempty"` // by the id of the question
}

// A reply is a refusal, or an answer in bands.
type reply struct {
	IsRefused bool       `json:"refused,omitempty"`
	IsUnable  bool       `json:"unable,omitempty"` // the head has agreed, but the node cannot count that
	At        time.Time  `json:"at"`
	Round     domain.Day `json:"round,omitempty"`
	Period    string     `json:"period,omitempty"`
	// Few is the most people in any group that Cells lacks. It lacks every group of fewer than five, because even the
	// name of such a group, like a far province, would tell of a person.
	Few   int    `json:"few,omitempty"`
	Cells []cell `json:"cells,omitempty"`
}

type cell struct {
	Row    string `json:"row"`
	Column string `json:"column"`
	band.Range
}

// residents is the one row of the built-in question.
const residents = "residents"

func (r reply) bands() map[caselist.SharedCell]band.Range {
	bands := map[caselist.SharedCell]band.Range{}
	for _, c := range r.Cells {
		bands[caselist.SharedCell{Row: c.Row, Column: c.Column}] = c.Range
	}
	return bands
}

// isSound refuses what would make a sum overflow, or look exact.
func (r reply) isSound() bool {
	if r.IsRefused || r.IsUnable {
		return true
	}
	isUnsound := func(c cell) bool { return !isBands(c.Range) }
	return isBands(band.Range{High: r.Few}) && !slices.ContainsFunc(r.Cells, isUnsound)
}

func isBands(r band.Range) bool {
	isInRange := r.Low < r.High && r.High < maxCount
	return isInRange && r == band.Covering(r.Low, r.High)
}

// readStatement returns the replies of another member. One that it cannot read counts as unable.
func readStatement(text []byte) map[string]reply {
	var s statement
	if json.Unmarshal(text, &s) != nil || s.Format != statementFormat {
		return nil
	}
	for id, r := range s.Replies {
		if !r.isSound() {
			s.Replies[id] = reply{IsUnable: true, At: r.At}
		}
	}
	return s.Replies
}

// writeStatement leaves out the largest answers until all fit.
func writeStatement(replies map[string]reply) ([]byte, error) {
	replies = maps.Clone(replies)
	largestFirst := slices.SortedFunc(maps.Keys(replies), func(a, b string) int {
		return cmp.Or(len(replies[b].Cells)-len(replies[a].Cells), cmp.Compare(a, b))
	})
	for {
		text, err := json.Marshal(statement{statementFormat, replies})
		if err != nil {
			return nil, err
		}
		if len(text) <= maxStatement || len(largestFirst) == 0 {
			return text, nil
		}
		id := largestFirst[0]
		replies[id], largestFirst = reply{IsUnable: true, At: replies[id].At}, largestFirst[1:]
	}
}
