package referral

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// HandoffKind tells a transfer, which moves custody, from a referral, which
// does not.
type HandoffKind string

// The two kinds.
const (
	Transfer HandoffKind = "transfer"
	Referral HandoffKind = "referral"
)

// Box is the side of a handoff this balai is on.
type Box string

// The sides.
const (
	In  Box = "in"
	Out Box = "out"
)

// Ticks are the four delivery ticks the sender sees. A zero time is a tick
// still to come.
type Ticks struct {
	Queued    time.Time `json:"queued,omitzero"`    // in the outbox of this node
	Committed time.Time `json:"committed,omitzero"` // in the ledger
	Delivered time.Time `json:"delivered,omitzero"` // at the destination's node
	Read      time.Time `json:"read,omitzero"`      // opened by a person there
	Answered  time.Time `json:"answered,omitzero"`  // accepted, declined, ...

	Accepted time.Time `json:"accepted,omitzero" doc:"Later than answered after a question or a waiting list. Absent before 0.8"`
}

// A Handoff is what this balai knows of one transfer or referral: what the
// ledger says and what its own people wrote.
type Handoff struct {
	ID          domain.HandoffID `json:"id"`
	Kind        HandoffKind      `json:"kind"`
	Box         Box              `json:"box"`
	From        domain.BalaiCode `json:"from"`
	To          domain.BalaiCode `json:"to"`
	Case        domain.CaseID    `json:"case,omitempty"` // the local case, if there is one
	Handle      string           `json:"handle,omitempty"`
	Group       string           `json:"group,omitempty"` // 32 hex digits, the same for all of a collective handoff
	Stage       string           `json:"stage" doc:"queued until the ledger has the offer, then offered, asked, waitlisted or accepted. A transfer goes on to departed or cancelling, and ends as received, cancelled or lapsed. A referral for a service goes on to in-service, on-hold or reported, and ends as closed. An offer can also end as declined, redirected, withdrawn, expired or rejected (it could not be sent). Later releases may add values; ended says whether it is over"`
	Ticks       Ticks            `json:"ticks"`
	Deadline    time.Time        `json:"deadline,omitzero"` // for the next answer, ledger time
	Expected    time.Time        `json:"expected,omitzero"` // waiting list: likely date
	Residential bool             `json:"residential,omitempty"`
	Conditional bool             `json:"conditional,omitempty"`
	Reason      string           `json:"reason,omitempty"`   // coded reason of the last refusal-like answer
	Redirect    domain.BalaiCode `json:"redirect,omitempty"` // where the destination points to
	Epoch       uint64           `json:"epoch,omitempty"`
	Packet      string           `json:"packet,omitempty" doc:"Where the case file is: none, sealed (ready at the sender), fetching (on its way to the destination), here (at the destination, with all documents), gone (erased after its retention period) or lost (with the disk of the sender). Later releases may add values"`
	Got         int64            `json:"got,omitempty"` // bytes of the sealed packet that are here, while fetching
	Of          int64            `json:"of,omitempty"`  // its size, once known
	Pending     string           `json:"pending,omitempty" doc:"The step of this balai that waits for the ledger: offer, or one of the values of actions. The stage changes only afterwards"`
	Trouble     string           `json:"trouble,omitempty"` // why this node could not carry out what the ledger says; for people to resolve
	Actions     []string         `json:"actions,omitempty" doc:"The steps that you may take now; some ask you to prove again who you are. The destination has accept, decline, ask, wait, redirect, receive, confirm-cancel, start, hold and report. The sender has answer, withdraw, depart, cancel, close and lay-aside. Each but lay-aside is a value of the path parameter act. Later releases may add values"`
	Prepares    []string         `json:"prepares,omitempty" doc:"The steps that you may only prepare for the head, with the values of actions"`
	Created     time.Time        `json:"created"`
	Ended       time.Time        `json:"ended,omitzero"`
	Talk        []Remark         `json:"talk,omitempty"` // what was said along with the acts, readable by both ends only
	Summary     *Summary         `json:"summary,omitempty"`
	Event       uint64           `json:"event,omitempty"`   // number of the last ledger event seen
	Staff       domain.UserID    `json:"staff,omitempty"`   // who sees to it at this balai
	Follows     domain.HandoffID `json:"follows,omitempty"` // the handoff this one goes on from: a return, or onward
	Next        domain.HandoffID `json:"next,omitempty"`    // the handoff that goes on from this one
	Aside       time.Time        `json:"aside,omitzero"`    // laid aside here: the other balai is gone and will not end it, or the person stays here
	Secret      bool             `json:"secret,omitempty" doc:"It needs a grant that you do not have, and that you may give: only that it is there is told"`
	Drops       []string         `json:"drops,omitempty" doc:"Only in the answer to an offer. The other node runs an earlier release; if that is 0.1.0, these parts of the file arrive neither as fields nor as words: cleared"`

	Documents *DocumentProgress `json:"documents,omitempty" doc:"Absent if no documents follow the record singly"`
	Outage    Outage            `json:"outage,omitzero" doc:"Why it cannot go on now, and whom to phone"`
	Checking  bool              `json:"checking,omitempty" doc:"The node was restored or has just started, so the stage may be out of date"`

	Resend Resend `json:"resend,omitzero" doc:"Present while one balai cannot read a summary or message, because it has lost its disk"`

	NoDeparture bool `json:"noDeparture,omitempty" doc:"Of an accepted transfer: the sender has recorded no departure, or has taken it back"`

	Notes        []HandoffNote `json:"notes,omitempty" doc:"What the two ends told each other outside the ledger"`
	MayNote      []NoteKind    `json:"mayNote,omitempty" doc:"Kinds of notes that you may write now"`
	Planned      time.Time     `json:"planned,omitzero" doc:"When the person is to set out"`
	Arrived      time.Time     `json:"arrived,omitzero" doc:"When the person arrived; custody moves only with receive"`
	Disputed     time.Time     `json:"disputed,omitzero" doc:"At the sender: since when the destination is being told that the person is still here"`
	Stopped      time.Time     `json:"stopped,omitzero" doc:"Since when a restriction or a withdrawn consent stands against it"`
	Died         bool          `json:"died,omitempty" doc:"It is stopped because the person has died"`
	Unreconciled time.Time     `json:"unreconciled,omitzero" doc:"Since when a difference from the paper waits for the head here"`

	DeathUndone bool `json:"deathUndone,omitempty" doc:"It ended while the person was recorded as dead, which was a mistake"`

	AfterLapse AfterLapse       `json:"afterLapse,omitempty" doc:"If it lapsed or was cancelled after the arrival: in-care, replaced or returned"`
	Returned   time.Time        `json:"returned,omitzero" doc:"The earlier of back and left"`
	Replaces   domain.HandoffID `json:"replaces,omitempty" doc:"The lapsed or cancelled transfer with which the person has already arrived"`

	Back        time.Time `json:"back,omitzero" doc:"When the sender recorded that the person is back; absent after a new departure"`
	Left        time.Time `json:"left,omitzero" doc:"When the destination recorded that the person has left again; absent after a new arrival"`
	CancelAsked time.Time `json:"cancelAsked,omitzero" doc:"When the sender asked to cancel. Absent before 1.0"`

	Copy     Copy     `json:"copy,omitzero" doc:"At the destination: how current its copy of the case is"`
	Delivery Delivery `json:"delivery,omitzero" doc:"At the sender, from the acceptance on: what has not arrived; not in lists"`

	Merger bool `json:"merger,omitempty" doc:"The sender has merged into the destination, and the nodes take the steps themselves"`

	SetOut   time.Time `json:"-"` // the departure, as Stored has it
	OwnSheet bool      `json:"-"` // it is never printed with others; not in lists

	SetOutBefore  time.Time `json:"-"` // the last departure after which the person was back
	FileHasLeft   bool      `json:"-"` // the copy of the case here is read-only, because another balai has the case; not in lists
	ArrivedBefore time.Time `json:"-"` // of an offer after a lapse: the arrival under the lapsed transfer; not in lists
	CaseMovedOn   bool      `json:"-"` // after the end: the case was referred again, or closed; not in lists
	Unsettled     bool      `json:"-"` // after the end: the sender still has to learn where the person is; not in lists

	Proposal *Draft `json:"-"` // the step that somebody of this balai has prepared for the head, or nil; not in lists

	Family []FamilyMember `json:"family,omitempty" doc:"Relatives whose case or offer you may read; not in lists"`
	Carers []DistantCarer `json:"carers,omitempty" doc:"Of a child, if other balai serve them; not in lists"`
}

var HandoffsTable = stored.ReadOnly[Handoff]{Name: table.Handoffs}

// Turns are the words for whose turn it is.
const (
	Ours   = "ours"
	Theirs = "theirs"
	Nobody = "" // it has ended
)

// MayGoOn reports whether h brought somebody here who can be sent back or on.
func (h Handoff) MayGoOn() bool {
	isReceivedHere := h.Box == In && h.Stage == "received"
	return isReceivedHere && !h.CaseMovedOn
}

// Turn says which side has to do the next thing in an open handoff, by its stage and the recorded moves. It does not
// know of a death, a withdrawn consent or a step that is still being sent. The node's own pages and tasks do.
func (h Handoff) Turn() string {
	if !h.Ended.IsZero() || !h.Aside.IsZero() {
		return Nobody
	}
	source, destination := Theirs, Ours
	if h.Box == Out {
		source, destination = Ours, Theirs
	}
	switch {
	case h.Stage == "queued":
		return Theirs
	case h.Stage == "asked" || h.Stage == "reported", h.awaitsSender():
		return source
	}
	return destination
}

// awaitsSender reports whether the sender of an accepted transfer has to send the person off, or to find them.
func (h Handoff) awaitsSender() bool {
	isTravelStage := h.Stage == "accepted" || h.Stage == "departed"
	awaitsArrival := isTravelStage && h.Arrived.IsZero()
	if h.Kind != Transfer || !awaitsArrival {
		return false
	}
	hasReturn := !h.Back.IsZero() || !h.Left.IsZero()
	hasDeparted := h.Stage == "departed" || !h.SetOut.IsZero()
	expectsDeparture := h.Residential || !h.Planned.IsZero()
	return hasReturn || expectsDeparture && !hasDeparted
}

// CameToNothing reports whether h is an offer of this balai after which it has to look for another
// way for the person. An offer that somebody withdrew does not count: they already have another
// plan. One that the node withdrew does, after a stop or a mistaken death.
func (h Handoff) CameToNothing() bool {
	if h.AfterLapse != "" {
		return false
	}
	ends := []string{"declined", "redirected", "expired", "cancelled", "lapsed", "rejected"}
	isWithdrawnByNode := h.Stage == "withdrawn" && (!h.Stopped.IsZero() || h.DeathUndone)
	return h.Box == Out && (slices.Contains(ends, h.Stage) || isWithdrawnByNode)
}

// WasSentInError reports whether the sender withdrew h as a mistake. It counts in no report.
func (h Handoff) WasSentInError() bool { return h.Stage == "withdrawn" && h.Reason == "salah kirim" }

// A Remark is text that went sealed along with an act: a question, conditions,
// advice with a refusal, the handover record.
type Remark struct {
	Act  string            `json:"act"`
	By   domain.BalaiCode  `json:"by"`
	At   time.Time         `json:"at"`
	Text string            `json:"text,omitempty"`
	Form map[string]string `json:"form,omitempty" doc:"With receive: the handover record, with the keys time, place, handedBy, receivedBy, condition, belongings, documents, medicines, notes and witness, and the sender's list in belongingsListed or documentsListed if it differs. With depart: handedBy, belongings, documents and medicines"`
	Day  domain.Day        `json:"day,omitempty" doc:"When the person set out or came, if it was not the day of At"`
}

// A Summary is what the destination decides on: sealed to it, readable by the
// two ends only (data level "Tingkat 1" plus what the letter says).
type Summary struct {
	Initials string         `json:"initials"`
	AgeBand  string         `json:"ageBand"`
	Sex      string         `json:"sex"`
	Cluster  string         `json:"cluster,omitempty"`
	PPKS     []string       `json:"ppks,omitempty"`
	Ragam    []string       `json:"ragam,omitempty"`
	Region   string         `json:"region,omitempty"`
	Urgency  domain.Urgency `json:"urgency,omitempty"`
	Basis    domain.Basis   `json:"basis"`
	Reason   string         `json:"reason,omitempty"` // why it is handed on
	Wanted   string         `json:"wanted,omitempty"` // what is asked of the destination
	Given    string         `json:"given,omitempty"`  // basic services already given
	Health   string         `json:"health,omitempty"`
	Journey  string         `json:"journey,omitempty"` // special needs on the way
	Bidang   Bidang         `json:"bidang,omitempty"`  // field of the ministry
	Contact  string         `json:"contact,omitempty"` // office contact of the sender
	Number   string         `json:"number,omitempty"`  // case number at the sender
	Pages    int            `json:"pages,omitempty"`   // documents in the packet
	Bytes    int64          `json:"bytes,omitempty"`   // size of the packet

	Confidentiality *[]domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"Secrecy groups of the case; left out by older programs"`
	Dangers         []danger.Kind                  `json:"dangers,omitempty" doc:"What is feared for the person, as it stands now"`

	AgeEstimate AgeEstimate `json:"ageEstimate,omitempty" doc:"If the estimated age spans two bands, so that ageBand is empty: child or uncertain"`

	Household []AccompanyingMember `json:"household,omitempty" doc:"Who else moves with a family that is one case; each needs a bed"`
}

// Groups are the secrecy groups whose grant it takes to read s: those of the case.
// An older program does not name them; then they are those of its categories.
func (s Summary) Groups() []domain.ConfidentialityGroup {
	if s.Confidentiality != nil {
		return *s.Confidentiality
	}
	return domain.ConfidentialityOf(s.PPKS)
}

// Glance is what a list shows of s: enough to tell two people apart.
func (s Summary) Glance() *Summary {
	return &Summary{
		Initials: s.Initials,
		AgeBand:  s.AgeBand,
		Sex:      s.Sex,
		Cluster:  s.Cluster,
		Urgency:  s.Urgency,
		Basis:    s.Basis,
		Number:   s.Number,
		Dangers:  s.Dangers,

		AgeEstimate: s.AgeEstimate,
		Household:   s.Household,
	}
}

// Left is what a list and a page show of s once another balai has the case.
func (s Summary) Left() *Summary {
	return &Summary{Initials: s.Initials, Basis: s.Basis, Number: s.Number}
}

// A Queued row is one command of this node on its way to the ledger.
type Queued struct {
	ID      string           `json:"id"`
	Handoff domain.HandoffID `json:"handoff,omitempty"`
	Act     string           `json:"act"`
	To      domain.BalaiCode `json:"to,omitempty"`
	State   string           `json:"state"`            // pending, committed, rejected, undecided
	Reason  string           `json:"reason,omitempty"` // of a rejection, in words
	Waits   string           `json:"waits,omitempty"`  // of a pending row: what for, in words
	Tries   int              `json:"tries"`
	Created time.Time        `json:"created"`
	Ended   time.Time        `json:"ended,omitzero"`
	Event   uint64           `json:"event,omitempty"`
}

var QueuedTable = stored.ReadOnly[Queued]{Name: table.Outbox}

// Stored is the part of a row of table.Handoffs that other features may read.
type Stored struct {
	Handoff
	Held   string        `json:"held"`             // owner of the correspondence
	Worker domain.UserID `json:"worker,omitempty"` // destination: who looks after the person here

	// Forgotten says how confidential the offer was, once its summary is due to be destroyed. It names no group.
	Forgotten Forgotten `json:"forgotten,omitempty"`

	Departed time.Time `json:"departed,omitzero"` // when the sender recorded that the person had set out
	Follow   string    `json:"follow,omitempty"`  // addenda of the other end: wanted, here

	Sender SenderStatus `json:"sender,omitzero"` // what is known of the other end's changes

	Trips []Period `json:"trips,omitempty"` // absences from the sender that ended with "is back", the oldest first
	Stays []Period `json:"stays,omitempty"` // times at the destination that ended with "leaves again", likewise
}

var StoredHandoffsTable = stored.ReadOnly[Stored]{Name: table.Handoffs}

// A Period is the time between two moves of a person.
type Period struct {
	From  time.Time `json:"from"`
	Until time.Time `json:"until"`
}

// Shown returns the handoff of s with its departure.
func (s Stored) Shown() Handoff {
	s.SetOut = s.Departed
	if len(s.Trips) > 0 {
		s.SetOutBefore = s.DepartureOf(s.Trips[len(s.Trips)-1])
	}
	return s.Handoff
}

// DepartureOf returns when one of the Trips began. It is zero if no departure was recorded before the arrival or the return.
func (s Stored) DepartureOf(trip Period) time.Time {
	beginsTogether := func(stay Period) bool { return stay.From.Equal(trip.From) }
	beginsWithArrival := trip.From.Equal(s.Arrived) || slices.ContainsFunc(s.Stays, beginsTogether)
	if beginsWithArrival || !trip.From.Before(trip.Until) {
		return time.Time{}
	}
	return trip.From
}

// ArrivedWithoutDeparture reports whether the destination says that the person has come, while the transfer is open
// and nobody has recorded that they left.
func (s Stored) ArrivedWithoutDeparture() bool {
	isOpenTransfer := s.Kind == Transfer && s.Ended.IsZero() || s.CareContinues()
	hasSenderMove := !s.Departed.IsZero() || !s.Back.IsZero()
	return isOpenTransfer && !s.Arrived.IsZero() && !hasSenderMove
}

// AddendaWanted is Stored.Follow until the other end's last entries are here.
const AddendaWanted = "wanted"

// Forgotten is what remains of the secrecy groups of an offer after its retention period. The words are stored.
type Forgotten string

// The two things that an offer can have been.
const (
	WasOrdinary     Forgotten = "ordinary"
	WasConfidential Forgotten = "confidential"
)

// needsAllGrants is also true for an offer that an earlier release forgot, because nothing says what it was.
func (s Stored) needsAllGrants() bool {
	isUnknown := s.Forgotten == "" && s.Box == In && s.Case == "" && s.Held == "" && !s.Ended.IsZero()
	return s.Forgotten == WasConfidential || isUnknown
}

// Told is the part of a row of table.Correspondence that other features may read.
type Told struct {
	Summary *Summary `json:"summary,omitempty"`
	Talk    []Remark `json:"talk,omitempty"`

	Danger        *DangerNews `json:"danger,omitempty"`
	DangerUnheard bool        `json:"dangerUnheard,omitempty"` // source: the destination does not have it yet
}

var ToldTable = stored.ReadOnly[Told]{Name: table.Correspondence}

// About is what the authorizer judges for a thing of a case or of a handoff: the case or, while that is not
// here, the secrecy groups that came with the offer. Without either it is no case in particular.
// The error is NotFound if the case was erased.
func About(tx domain.Tx, id domain.CaseID, h domain.HandoffID) (domain.Unopened, error) {
	if id != "" {
		return domain.UnopenedCase(tx, id)
	} else if h == "" {
		return domain.Unopened{}, nil
	}
	c, err := StandIn(domain.UnguardedTx(tx), h)
	return c.Unopened(), err
}

// StandIn has the secrecy groups of the case of a handoff that is not here yet, and nothing else.
func StandIn(tx domain.Tx, h domain.HandoffID) (*domain.Case, error) {
	p, err := ToldTable.Row(tx, h, h)
	if p.Summary != nil {
		return &domain.Case{Confidentiality: p.Summary.Groups()}, err
	}
	row, rowErr := StoredHandoffsTable.Row(tx, domain.NodeOwner, h)
	c := &domain.Case{}
	if row.needsAllGrants() {
		c.Confidentiality = slices.Clone(domain.ConfidentialityGroups)
	}
	return c, cmp.Or(err, rowErr)
}

// Advised is what the other balai said when it redirected h.
func (h Handoff) Advised() string {
	for _, r := range slices.Backward(h.Talk) {
		if r.Act == "redirect" {
			return r.Text
		}
	}
	return ""
}
