package forms

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// RequestID names a Request.
type RequestID string

// How a Request has ended. The words are stored.
const (
	RequestSigned    = "signed"
	RequestDeclined  = "declined"
	RequestWithdrawn = "withdrawn" // by the worker, or because the sheet was signed without it
)

// A Request asks a colleague of another profession to fill in one section of a sheet and to sign it.
type Request struct {
	ID       RequestID     `json:"id"`
	Case     domain.CaseID `json:"case"`
	Sheet    InstanceID    `json:"sheet"`
	Section  string        `json:"section"`
	Title    domain.Label  `json:"title" doc:"Of the section"`
	To       domain.UserID `json:"to"`
	As       domain.Role   `json:"as"`
	Question string        `json:"question,omitempty"`
	Due      domain.Day    `json:"due"`
	By       domain.UserID `json:"by"`
	At       time.Time     `json:"at"`
	Outcome  string        `json:"outcome,omitempty" doc:"signed, declined or withdrawn; absent while it is open"`
	Why      string        `json:"why,omitempty" doc:"It was declined"`
	Ended    time.Time     `json:"ended,omitzero"`
}

var SectionRequestsTable = stored.Table[Request]{Name: table.SectionRequests}

// IsOpen reports whether the colleague is still asked.
func (r Request) IsOpen() bool { return r.Outcome == "" }

// TakesRequests reports whether the state of a case lets a colleague be waited for on fi: not for the dead,
// and during a transfer only on what was begun here since the offer.
func (fi FormInstance) TakesRequests(c domain.Case) bool {
	return fi.Ended().IsZero() && c.Died == "" && c.InCare() && !c.Freezes(fi.Balai, fi.Handoff)
}
