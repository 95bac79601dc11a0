package referral

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A CopyState says how current the destination's copy of a case is. Programs depend on these words.
type CopyState string

// The states of a copy.
const (
	CopyCurrent    CopyState = "current"    // it has all that the sender had at AsOf, but the person is still there
	CopyComplete   CopyState = "complete"   // the person has left, and the sender has said that nothing is left to send
	CopyIncomplete CopyState = "incomplete" // entries may be missing
)

// Why a copy may be incomplete, beside CausePeerOff and CauseOffline.
const (
	CauseEntriesPending Cause = "entries-pending" // the sender's last entries have not come yet
	CauseWithheld       Cause = "withheld"        // the sender may not send some entries, or waits for some itself
	CauseOlderRelease   Cause = "older-release"   // the other end runs release 1.0 or earlier
)

// A Copy says how current the file of an incoming transfer is. The zero value is for every other case.
type Copy struct {
	State CopyState        `json:"state" doc:"current (as of asOf), complete, or incomplete"`
	From  domain.BalaiCode `json:"from"`
	AsOf  time.Time        `json:"asOf,omitzero" doc:"When the sender last confirmed that all it may send is here"`
	Cause Cause            `json:"cause,omitempty" doc:"If incomplete: peer-off, offline (this node), entries-pending, withheld or older-release"`
	Since time.Time        `json:"since,omitzero" doc:"Of peer-off or offline, if known"`
	Phone string           `json:"phone,omitempty" doc:"Duty phone number of the sender"`
}

// MayLackEntries reports whether something that the sender writes or wrote may not be here. No page may then
// say that the person has no allergies.
func (c Copy) MayLackEntries() bool { return c.State == CopyCurrent || c.State == CopyIncomplete }

// SenderStatus is what the destination has heard of the sender's changes. It is stored with the handoff.
type SenderStatus struct {
	AsOf    time.Time `json:"asOf,omitzero"`
	Last    bool      `json:"last,omitempty"`    // the sender knew then that the person had left
	Ended   bool      `json:"ended,omitempty"`   // and that the transfer had ended
	Closed  bool      `json:"closed,omitempty"`  // it took that for the end of the care at the destination too
	Partial bool      `json:"partial,omitempty"` // it held entries back
	Pending bool      `json:"pending,omitempty"` // it has announced more since
	Older   bool      `json:"older,omitempty"`   // set only by 1.0 and earlier: its release let no changes follow
	Outage  Outage    `json:"outage,omitzero"`   // its Phone is also set without a Cause
}

// CopyStatus returns how current the file is that s has brought.
func (s Stored) CopyStatus() Copy {
	hasBroughtFile := s.Box == In && s.Kind == Transfer && s.Case != ""
	isInUse := s.Ended.IsZero() || s.Stage == "received" || s.CareContinues()
	if !hasBroughtFile || !isInUse {
		return Copy{}
	}
	heard := s.Sender
	c := Copy{State: CopyIncomplete, From: s.From, AsOf: heard.AsOf, Phone: heard.Outage.Phone}
	// Until it has seen the handover, a sender that is cut off may be writing corrections.
	hasLast := heard.Last && heard.Outage.Cause == "" || s.Stage == "received" && s.Follow != AddendaWanted
	awaitsLast := s.hasLeftSender() || !s.Ended.IsZero()
	isBehind := heard.Pending || heard.AsOf.IsZero()
	switch {
	case s.CareContinues() && heard.Closed:
		c.Cause = CauseWithheld
	case hasLast && !heard.Partial && !heard.Pending:
		c.State = CopyComplete
	case heard.Outage.Cause != "":
		c.Cause, c.Since = heard.Outage.Cause, heard.Outage.Since
	case heard.Older:
		c.Cause = CauseOlderRelease
	case heard.Partial:
		c.Cause = CauseWithheld
	case isBehind || awaitsLast:
		c.Cause = CauseEntriesPending
	default:
		c.State = CopyCurrent
	}
	return c
}

// hasLeftSender repeats a rule of package journey, which this package cannot import. A test there compares the two.
func (s Stored) hasLeftSender() bool {
	isOnTheRoad := !s.Departed.IsZero() || !s.Left.IsZero() && s.Back.IsZero()
	return isOnTheRoad || !s.Arrived.IsZero()
}

// A ChangeKind is a coarse kind of entry. It is stored, and tells a reader nothing that needs a grant.
type ChangeKind string

// The kinds, the most urgent first.
const (
	ChangeFile      ChangeKind = "file" // the case file itself
	ChangeDeath     ChangeKind = "death"
	ChangeMedicines ChangeKind = "medicines" // orders, doses and allergies
	ChangeRisks     ChangeKind = "risks"
	ChangeSecrecy   ChangeKind = "confidentiality"
	ChangeNotes     ChangeKind = "notes"
	ChangeDocuments ChangeKind = "documents"
	ChangeOther     ChangeKind = "other"
)

// ChangeKinds lists the kinds in that order.
var ChangeKinds = []ChangeKind{
	ChangeFile, ChangeDeath, ChangeMedicines, ChangeRisks, ChangeSecrecy, ChangeNotes, ChangeDocuments, ChangeOther,
}

// IsVital reports whether the person can come to harm while an entry of this kind is missing.
func (k ChangeKind) IsVital() bool {
	return slices.Contains([]ChangeKind{ChangeDeath, ChangeMedicines, ChangeRisks, ChangeSecrecy}, k)
}

// Delivery tells the sender of an accepted transfer what the destination still lacks.
type Delivery struct {
	To      domain.BalaiCode `json:"to"`
	Missing []ChangeKind     `json:"missing,omitempty" doc:"What has not arrived: file, death, medicines (also doses and allergies), risks, confidentiality, notes, documents, other"`
	Cause   Cause            `json:"cause,omitempty" doc:"If something is missing: peer-off, offline (this node), entries-pending, withheld or older-release"`
	Since   time.Time        `json:"since,omitzero" doc:"Of peer-off or offline, if known"`
	Phone   string           `json:"phone,omitempty" doc:"Duty phone number of the destination"`
}
