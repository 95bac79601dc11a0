// Package handoffstatus works out the top of a handoff's page: its progress line, where the case file is, and whether the
// reader can take the next step.
//
// Package journey decides where the person is, and what that step is. The words of the values here end the ids of their
// texts in node/web/i18n.
package handoffstatus

import (
	"slices"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// A Status is all that the top of a handoff's page shows.
type Status struct {
	Steps   []Step
	Current int // index in Steps; len(Steps) if all are done

	Place       journey.Place
	Since       time.Time // of the move that led to Place
	Responsible domain.BalaiCode
	File        File // empty if no file travels

	State  journey.State
	Turn   journey.Turn   // or Yours
	Action journey.Action // what the reader does next; empty unless it is their turn
	Due    time.Time      // zero if there is no deadline
}

// Yours is journey.Ours for a reader who can take the step.
const Yours journey.Turn = "yours"

// A Reader is what h.Actions, h.Prepares and h.MayNote do not say about whoever reads a handoff.
type Reader struct {
	MayRefer bool
}

// Of returns the status of h, as the handoff service has shown it to the reader.
func Of(h referral.Handoff, reader Reader) Status {
	j := journey.Of(h)
	next := j.Next()
	s := Status{Place: j.Place, Since: j.Since, Responsible: h.From, File: fileOf(h), State: next.State, Turn: j.Turn()}
	s.Steps, s.Current = stepsOf(h, j.Place)
	if h.Stage == "received" {
		s.Responsible = h.To
	}
	if s.Turn == journey.Ours || s.Turn == journey.Theirs {
		s.Due = journey.DueOf(h, next.State)
	}
	if s.Turn == journey.Ours && mayTake(h, reader, next.Action) {
		s.Turn, s.Action = Yours, next.Action
	}
	return s
}

func mayTake(h referral.Handoff, reader Reader, a journey.Action) bool {
	if a == journey.Refer {
		return reader.MayRefer && h.Case != ""
	}
	mayAct := slices.Contains(h.Actions, string(a)) || slices.Contains(h.Prepares, string(a))
	return mayAct || slices.Contains(h.MayNote, referral.NoteKind(a))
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
	FileMovedOn    File = "moved-on" // to a further balai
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

// isCopyGivenUp reports whether the destination no longer has the file under h, unless it has taken the case over.
func isCopyGivenUp(h referral.Handoff) bool { return journey.HasEnded(h) && !h.CareContinues() }

func fileAtSender(h referral.Handoff) File {
	switch {
	case len(h.Delivery.Missing) > 0:
		return FileMissing
	case h.Stage == "received":
		return FileMoved
	case journey.IsUnanswered(h):
		return FileStays
	case h.Delivery.To != "" && !isCopyGivenUp(h):
		return FileDelivered
	}
	return FileKept
}

func fileAtDestination(h referral.Handoff) File {
	lacksDocuments := h.Documents != nil && h.Documents.Arrived < h.Documents.Total
	switch {
	case journey.IsUnanswered(h):
		return FileSummary
	case isCopyGivenUp(h) && h.Stage != "received":
		return FileNotTaken
	case h.FileHasLeft && h.Stage == "received":
		return FileMovedOn
	case h.Packet == "lost":
		return FileLost
	case journey.AwaitsCaseFile(h):
		return FileComing
	case h.Copy.State == referral.CopyIncomplete:
		return FileIncomplete
	case lacksDocuments:
		return FilePartly
	}
	return FileHere
}
