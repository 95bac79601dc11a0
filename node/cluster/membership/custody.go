package membership

import (
	"context"
	"time"

	"serasi/node/domain"
)

// Custodies is what the APIs ask about who had a case.
type Custodies interface {
	// Sheet says who was responsible for a case from when to when.
	Sheet(ctx context.Context, by domain.Actor, id domain.CaseID) (CustodySheet, error)
	// File returns the same with all that proves it, and a name for the file that names nobody.
	File(ctx context.Context, by domain.Actor, id domain.CaseID) (name string, content []byte, err error)
}

// A CustodySheet says which balai was responsible for a case from when to when. It names nobody.
type CustodySheet struct {
	Federation string           `json:"federation" doc:"The fingerprint of the federation"`
	Number     string           `json:"number" doc:"Of the case, at the balai that issued this"`
	Handle     string           `json:"handle" doc:"The case in the ledger"`
	Code       string           `json:"code" doc:"Sheet and file have the same code if they tell the same story"`
	Issuer     domain.BalaiCode `json:"issuer"`
	Until      time.Time        `json:"until" doc:"It says nothing of what happened later. Of a file: the issuer and every witness vouch for this"`
	Event      uint64           `json:"event" doc:"The last event of the issuer's ledger"`
	EventHash  string           `json:"eventHash" doc:"With the event, what serasi ledger verify --checkpoint takes"`
	Periods    []CustodyPeriod  `json:"periods" doc:"The oldest first"`
	Failed     int              `json:"failed,omitempty" doc:"Offers that moved nothing"`
	OfferedTo  domain.BalaiCode `json:"offeredTo,omitempty" doc:"An offer to this balai was open at the end"`
	Closed     time.Time        `json:"closed,omitzero" doc:"When the issuer ended the case, by its own word"`
	Witnesses  []CustodyWitness `json:"witnesses,omitempty" doc:"Of a file: other balai whose ledgers have exactly these events"`
}

// A CustodyPeriod is the time in which one balai was responsible.
type CustodyPeriod struct {
	Balai      domain.BalaiCode   `json:"balai"`
	How        string             `json:"how" enum:"opened,first,received,reassigned" doc:"opened: from is the issuer's own word; first: the balai had the case before from, its first offer"`
	From       time.Time          `json:"from"`
	Until      time.Time          `json:"until,omitzero" doc:"Left out of the last"`
	Signatures []CustodySignature `json:"signatures,omitempty" doc:"By which the case came to this balai"`
}

// How a period began.
const (
	Opened     = "opened"
	First      = "first"
	Received   = "received"
	Reassigned = "reassigned"
)

// A CustodySignature is one signed step by which a case changed hands.
type CustodySignature struct {
	Event     uint64           `json:"event"`
	Time      time.Time        `json:"time"`
	Act       string           `json:"act" enum:"offer,accept,receive,reassign"`
	Balai     domain.BalaiCode `json:"balai,omitempty" doc:"Left out if the key is an officer's"`
	Key       string           `json:"key" doc:"Its fingerprint"`
	Signature string           `json:"signature" doc:"Ed25519, in hex"`
}

// A CustodyWitness is a balai that signed that nothing is left out until a moment.
type CustodyWitness struct {
	Balai domain.BalaiCode `json:"balai"`
	Until time.Time        `json:"until"`
}
