package domain

import (
	"slices"
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// What became of a case, as a HistoryEntry says it.
const (
	WasOpened   = "opened"
	WasEdited   = "edited"
	WasMoved    = "stage"
	WasClosed   = "closed"
	WasReopened = "reopened"
	WasOffered  = "on offer"
	WasThawed   = "offer ended"
	WentAway    = "handed over"
	Came        = "arriving"
	WasReceived = "received"
	WentBack    = "did not arrive"

	ConsentEnded = "consent withdrawn" // and a balai has data under it: Other says which
	FormSigned   = "form signed"       // Words: code of the form
)

// A HistoryEntry is one thing that became of a case. Entries are only ever added; their day can
// be corrected.
type HistoryEntry struct {
	ID      string    `json:"id"`
	Case    CaseID    `json:"case"`
	At      time.Time `json:"at"`
	By      UserID    `json:"by,omitempty"` // empty: the node, following the ledger
	Balai   BalaiCode `json:"balai"`
	What    string    `json:"what"`
	Stage   Stage     `json:"stage,omitempty"`   // the stage after it
	Words   string    `json:"words,omitempty"`   // a reason somebody wrote
	Handoff HandoffID `json:"handoff,omitempty"` // the transfer that did it
	Other   BalaiCode `json:"other,omitempty"`   // the balai at its other end

	Written time.Time `json:"written,omitzero" doc:"When it was written down, if At is another day that somebody named"`
	Clock   bool      `json:"clock,omitempty" doc:"At is of a clock that was off: see whether the day is right"`

	Arrived time.Time `json:"arrived,omitzero" doc:"Of a handover: when the person came, if that was recorded before it"`

	Transfer *TransferCourse `json:"transfer,omitempty" doc:"Only in a case file that travels: how the transfer of this entry went"`

	Cancelled bool `json:"cancelled,omitempty" doc:"A mistaken closure, or the reopening that took it back. Neither happened to the person"`
}

var StepsTable = stored.Table[HistoryEntry]{Name: table.Steps}

// Check returns what is wrong with e.
func (e HistoryEntry) Check() []FieldError {
	var f Checker
	f.OneOf("what", e.What, WasOpened, WasEdited, WasMoved, WasClosed, WasReopened, WasOffered, WasThawed, WentAway, Came, WasReceived,
		WentBack, ConsentEnded, FormSigned)
	f.Text("words", e.Words, MaxText)
	f.NeedID("id", e.ID)
	if e.At.IsZero() {
		f.Addf("at", "is missing")
	}
	if e.Transfer != nil {
		f.Within("transfer", e.Transfer.Check())
	}
	return f
}

// Dated reports whether e is something that happens to a person on a day: they come, go
// on to another stage, leave. The month's report counts by it.
func (e HistoryEntry) Dated() bool {
	return !e.Cancelled && slices.Contains([]string{WasOpened, WasMoved, WasClosed, WasReopened, WasReceived, WentAway}, e.What)
}

// ReachedBy reports whether steps, the dated ones of one balai, lead in the order of their
// days to where c stands: nobody goes on to a stage, or leaves, after they have left.
func (c Case) ReachedBy(steps []HistoryEntry) bool {
	if len(steps) == 0 {
		return true
	}
	steps = slices.Clone(steps)
	slices.SortStableFunc(steps, func(a, b HistoryEntry) int { return a.At.Compare(b.At) })
	here := c.From == "" || steps[0].What != WasReopened // the case of a merged balai may have come closed
	for i, s := range steps {
		switch s.What {
		case WasReceived:
			if i > 0 && here { // somebody was served here before they came
				return false
			}
			here = true
		case WasReopened:
			if here {
				return false
			}
			here = true
		case WasClosed, WentAway:
			if !here {
				return false
			}
			here = false
		default:
			if !here {
				return false
			}
		}
	}
	last := steps[len(steps)-1]
	atStage := last.Stage == c.Stage || c.State == Open && c.Stage == Termination // a cancelled closure may have left it there
	return atStage && (last.What == WasClosed) == (c.State == Closed)
}
