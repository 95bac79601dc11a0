package domain

import "time"

// A MoveKind is one of the four moves of a transferred person, which package journey names. The words are stored and travel.
type MoveKind string

// A Move is one recorded change of where a transferred person is.
type Move struct {
	Kind MoveKind  `json:"kind" doc:"departed and back at the sender; arrived and left at the destination. Later releases may add values"`
	At   time.Time `json:"at"`
}

// A TransferCourse is how one transfer went. It travels with the case, so that a balai that was neither end can tell of it.
type TransferCourse struct {
	From    BalaiCode `json:"from"`
	To      BalaiCode `json:"to"`
	Offered time.Time `json:"offered"`
	Stage   string    `json:"stage,omitempty"`
	Reason  string    `json:"reason,omitempty" doc:"The coded reason of a refusal or a cancellation"`
	Moves   []Move    `json:"moves,omitempty" doc:"In the order in which they happened"`
}

// maxMoves is the most moves that travel with one transfer.
const maxMoves = 200

// Shortened returns t with no more moves than may travel.
func (t TransferCourse) Shortened() TransferCourse {
	t.Moves = t.Moves[:min(len(t.Moves), maxMoves)]
	return t
}

// Check returns what is wrong with t, which another balai made. Its words are checked only for shape, because that balai may
// run a later release.
func (t TransferCourse) Check() []FieldError {
	var f Checker
	f.NeedBalai("from", t.From)
	f.NeedBalai("to", t.To)
	f.Text("stage", t.Stage, MaxValue)
	f.Text("reason", t.Reason, MaxValue)
	if t.Offered.IsZero() {
		f.Addf("offered", "is missing")
	}
	if len(t.Moves) > maxMoves {
		f.Addf("moves", "are %d; at most %d are possible", len(t.Moves), maxMoves)
		return f
	}
	for i, m := range t.Moves {
		f.Need(IndexedFieldName("moves", i)+".kind", string(m.Kind), MaxValue)
	}
	return f
}
