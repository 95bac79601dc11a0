package referral

import (
	"context"
	"time"

	"serasi/node/domain"
)

// HandoffChanges are the handoffs of this balai that have changed after a cursor.
type HandoffChanges struct {
	Items  []Handoff `json:"items" doc:"Each as it is now, as in listHandoffs; the one that changed last comes last"`
	Cursor string    `json:"cursor" doc:"Pass it as after in the next call"`
}

// A ChangeQuery asks for HandoffChanges.
type ChangeQuery struct {
	After string // without it, the answer has only the present cursor
	Limit int
	Wait  time.Duration   // for how long to wait while nothing has changed
	Stop  <-chan struct{} // ends the wait early
}

// A Feed lets a program wait for changes to this balai's handoffs.
type Feed interface {
	// HandoffChanges returns Conflict if a restore has voided the cursor.
	HandoffChanges(ctx context.Context, by domain.Actor, q ChangeQuery) (HandoffChanges, error)
}
