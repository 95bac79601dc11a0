// Package handoffstatus decides what the pages say of a transfer or a referral for a service.
//
// It says only what this node knows. The words of its values end the ids of their texts in node/web/words.
package handoffstatus

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// A Status is all that the top of a handoff's page shows.
type Status struct {
	Steps   []Step
	Current int // index in Steps; len(Steps) if all are done

	Place       Place // empty if nobody travels
	Responsible casework.BalaiCode
	File        File // empty if no file travels

	State  State
	Turn   Turn
	Action Action    // what the reader does next; empty unless it is their turn
	Due    time.Time // zero if there is no deadline
}

// A Reader is what h.Actions, h.Prepares and h.MayNote do not say about whoever reads a handoff.
type Reader struct {
	MayRefer bool
}

// Of returns the status of h, as the handoff service has shown it to the reader.
func Of(h referral.Handoff, reader Reader) Status {
	s := Status{Place: PlaceOf(h), Responsible: h.From, File: fileOf(h)}
	s.Steps, s.Current = stepsOf(h)
	if h.Stage == "received" {
		s.Responsible = h.To
	}
	next := nextOf(h)
	s.State, s.Turn = next.state, turnOf(h, reader, next)
	if s.Turn == Yours {
		s.Action = next.action
	}
	if s.Turn != Nobody && s.Turn != Automatic {
		s.Due = h.Deadline
	}
	return s
}

// Stage is the stage of h in lists, with what a note or a lapse has added to it.
func Stage(h referral.Handoff) string { return cmp.Or(string(h.JourneyState()), h.StageInFull()) }

// A Place is what is recorded of where the person is. For a handoff that is over, it is where they were at its end.
type Place string

// The places.
const (
	NotDeparted Place = "not-departed"
	OnTheWay    Place = "on-the-way"
	NotArrived  Place = "not-arrived" // departed, and the transfer has ended without an arrival
	Arrived     Place = "arrived"
	Disputed    Place = "disputed"
	Returned    Place = "returned"
	HandedOver  Place = "handed-over"
)

// PlaceOf is empty for a referral for a service and for a merger, in which nobody travels.
func PlaceOf(h referral.Handoff) Place {
	switch {
	case h.Kind != referral.Transfer || h.Merger:
		return ""
	case h.Stage == "received":
		return HandedOver
	case !h.Returned.IsZero() || h.AfterLapse == referral.LapseReturned:
		return Returned
	case !h.Disputed.IsZero():
		return Disputed
	case !h.Arrived.IsZero() || !h.ArrivedBefore.IsZero():
		return Arrived
	case !hasDeparted(h):
		return NotDeparted
	case h.Ended.IsZero():
		return OnTheWay
	}
	return NotArrived
}

// IsOver reports whether h says nothing about today any more.
func IsOver(h referral.Handoff) bool { return h.Turn() == referral.Nobody && !h.CareContinues() }

func hasDeparted(h referral.Handoff) bool { return h.Stage == "departed" || !h.SetOut.IsZero() }

// IsUnanswered reports whether h is an open offer.
func IsUnanswered(h referral.Handoff) bool {
	return slices.Contains([]string{"queued", "offered", "asked", "waitlisted"}, h.Stage)
}

// A File is how much of the case file this balai has, or has delivered.
type File string

// The states of the file at the sender.
const (
	FileStays     File = "stays" // until the acceptance
	FileKept      File = "kept"
	FileMissing   File = "missing" // some entries have not reached the destination
	FileDelivered File = "delivered"
	FileMoved     File = "moved"
)

// The states of the file at the destination.
const (
	FileSummary    File = "summary"
	FileComing     File = "coming"
	FileIncomplete File = "incomplete"
	FilePartly     File = "partly" // without some documents
	FileHere       File = "here"
	FileLost       File = "lost"
	FileNotTaken   File = "not-taken"
)

func fileOf(h referral.Handoff) File {
	switch {
	case h.Kind != referral.Transfer:
		return ""
	case h.Box == referral.Out:
		return fileAtSender(h)
	}
	return fileAtDestination(h)
}

func fileAtSender(h referral.Handoff) File {
	switch {
	case len(h.Delivery.Missing) > 0:
		return FileMissing
	case h.Stage == "received":
		return FileMoved
	case IsUnanswered(h):
		return FileStays
	case h.Delivery.To != "" && !IsOver(h):
		return FileDelivered
	}
	return FileKept
}

func fileAtDestination(h referral.Handoff) File {
	lacksDocuments := h.Documents != nil && h.Documents.Arrived < h.Documents.Total
	switch {
	case IsUnanswered(h):
		return FileSummary
	case IsOver(h) && h.Stage != "received":
		return FileNotTaken
	case h.Packet == "lost":
		return FileLost
	case h.Case == "" && h.Stage != "received", h.Packet == "fetching" && !lacksDocuments:
		return FileComing
	case h.Copy.State == referral.CopyIncomplete:
		return FileIncomplete
	case lacksDocuments:
		return FilePartly
	}
	return FileHere
}
