package domain

import (
	"slices"
	"time"

	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// State is where a case stands at one balai. The numbers are stored: add at the
// end, never renumber.
type State uint8

// The states of a case at one balai.
const (
	Open       State = 1
	OnOffer    State = 2 // frozen: offered to another balai, addenda only
	HandedOver State = 3 // another balai is responsible; a read-only stub stays here
	Closed     State = 4
	Arriving   State = 5 // accepted from another balai, not yet received: addenda only, and care once the person is here
)

// moves is the whole life of a case at one balai.
var moves = map[State][]State{
	Open:       {OnOffer, Closed},
	OnOffer:    {Open, HandedOver}, // declined, withdrawn, expired, lapsed, cancelled; received
	Closed:     {Open},
	Arriving:   {Open, HandedOver}, // received; the transfer ended otherwise
	HandedOver: {Arriving, Open},   // comes back by a new transfer
}

var stateNames = map[State]string{
	Open:       "open",
	OnOffer:    "on offer",
	HandedOver: "handed over",
	Closed:     "closed",
	Arriving:   "arriving",
}

func (s State) String() string { return stateNames[s] }

// MarshalText writes the name of s.
func (s State) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText wrote.
func (s *State) UnmarshalText(b []byte) error {
	for k, name := range stateNames {
		if name == string(b) {
			*s = k
			return nil
		}
	}
	return Invalid.Because("no such state of a case")
}

// Stage is one of the seven stages of ATENSI (Permensos 7/2021).
type Stage uint8

// The stages. The numbers are the official ones.
const (
	Access         Stage = 1 // akses, pendekatan awal
	Agreement      Stage = 2 // kesepakatan
	Assessment     Stage = 3 // asesmen komprehensif
	Planning       Stage = 4 // perencanaan layanan sosial
	Implementation Stage = 5 // implementasi
	Monitoring     Stage = 6 // monitoring dan evaluasi
	Termination    Stage = 7 // pascalayanan dan terminasi
)

// Urgency says how soon someone must act.
type Urgency string

// The urgencies of form F1, "Putusan awal".
const (
	Within24h Urgency = "24h"
	Within3d  Urgency = "3d"
	NotUrgent Urgency = "normal"
)

// Term is how long another balai has to answer an offer of a case in a week without holidays.
// care.Calendar.AnswerIn says it for a given day.
func (u Urgency) Term() time.Duration {
	switch u {
	case Within24h:
		return 24 * time.Hour
	case Within3d:
		return 3 * 24 * time.Hour
	}
	return 7 * 24 * time.Hour
}

// Rank is 0 for the most urgent.
func (u Urgency) Rank() int {
	switch u {
	case Within24h:
		return 0
	case Within3d:
		return 1
	}
	return 2
}

// Basis is the legal ground for working with someone's data (UU 27/2022 art. 20).
type Basis string

// The bases a case or a handoff may rest on.
const (
	ByConsent       Basis = "consent"
	ByContract      Basis = "contract"
	ByLegalDuty     Basis = "legal duty"
	ByVitalInterest Basis = "vital interest" // emergency; consent follows
	ByPublicTask    Basis = "public task"
	ByLegitimate    Basis = "legitimate interest"
)

// ConfidentialityGroup is a group of cases that needs a grant of its own to be seen.
type ConfidentialityGroup string

// The secrecy groups: children before the court (UU 11/2012), addiction (UU
// 35/2009), HIV, and trafficking with sexual violence (UU 21/2007, UU 12/2022).
const (
	SecretABH   ConfidentialityGroup = "ABH"
	SecretNAPZA ConfidentialityGroup = "NAPZA"
	SecretHIV   ConfidentialityGroup = "HIV"
	SecretTPPO  ConfidentialityGroup = "TPPO"
)

// Mode is how a balai serves at its door.
type Mode string

// The modes: single referral point, single entry point, one stop shop.
const (
	SRP Mode = "SRP"
	SEP Mode = "SEP"
	OSS Mode = "OSS"
)

// A Case is one episode of one person at one balai.
type Case struct {
	ID CaseID `json:"id"`
	// the case in the ledger: 32 hex digits, random, travels with the case
	Handle string `json:"handle"`
	Number string `json:"number"` // KODE-YYYY-nnnnn, given offline by this node
	// YYYY/nnnnn in this balai's register, without gaps; given when the person is taken in
	Register        string                 `json:"register,omitempty"`
	NumberThere     string                 `json:"numberThere,omitempty"` // its number at the balai it came from
	Person          PersonID               `json:"person"`
	Home            CaseID                 `json:"home,omitempty"` // always empty since store format 3: it could name a secret case
	State           State                  `json:"state"`
	Stage           Stage                  `json:"stage"`
	Mode            Mode                   `json:"mode,omitempty"`
	Cluster         string                 `json:"cluster,omitempty"` // code of the versioned list of clusters
	PPKS            []string               `json:"ppks,omitempty"`    // codes 01 to 26; the first is the main one
	Ragam           []string               `json:"ragam,omitempty"`   // kinds of disability: fisik, intelektual, mental, sensorik
	Confidentiality []ConfidentialityGroup `json:"secrecy,omitempty"`
	Cleared         []ConfidentialityGroup `json:"cleared,omitempty"` // groups of its categories that it was taken out of, with a reason
	Hidden          bool                   `json:"hidden,omitempty" doc:"It was handed over, and has become secret since. The reason is not known here, so it needs every grant"`
	Assessed        []ConfidentialityGroup `json:"-"` // groups that its assessments call for; not stored: see forms.AssessedGroups
	Urgency         Urgency                `json:"urgency"`
	Basis           Basis                  `json:"basis"`
	Source          string                 `json:"source,omitempty"` // cara masuk, form F1
	Need            string                 `json:"need,omitempty"`   // what the person needs, in words
	Alert           string                 `json:"alert,omitempty" doc:"What whoever looks after the person must know at once, such as seizures or an allergy"`
	Lead            UserID                 `json:"lead,omitempty"` // PJ kasus
	Unit            string                 `json:"unit,omitempty"` // work unit inside the balai
	By              UserID                 `json:"by,omitempty"`   // who opened it
	Opened          time.Time              `json:"opened"`
	Clock           bool                   `json:"clock,omitempty" doc:"Opened is of a clock that was off: see whether the day is right"`
	Ended           time.Time              `json:"ended,omitzero"`
	Reason          string                 `json:"reason,omitempty"` // code of why it ended
	Died            Day                    `json:"died,omitempty" doc:"The day on which the person died, in whichever of their cases it was written down"`
	Epoch           uint64                 `json:"epoch"`             // custody epoch of the ledger as last pulled; 0 before the first offer
	Handoff         HandoffID              `json:"handoff,omitempty"` // the transfer that froze it, brought it or took it away
	From            BalaiCode              `json:"from,omitempty"`    // balai it was received from
	To              BalaiCode              `json:"to,omitempty"`      // balai it was handed over to
	Arrived         time.Time              `json:"arrived,omitzero" doc:"Only while it is arriving: since when the person is here, and can be cared for"`
	Version         uint64                 `json:"version"`  // grows by one with each change of these fields; the ETag
	Revision        uint64                 `json:"revision"` // grows by one with each change of anything a packet of the case would hold
	Changed         time.Time              `json:"changed"`

	FormerNumber string `json:"formerNumber,omitempty" doc:"Its number in the register that it was imported from"`

	Lapsed HandoffID `json:"lapsed,omitempty" doc:"A transfer that lapsed or was cancelled after the arrival, and whose destination still cares for the person"`

	Unsettled HandoffID `json:"unsettled,omitempty" doc:"At the sender: a transfer that has ended, whose person is still on the road or counts as present at both balai"`

	LostGroups int `json:"lostGroups,omitempty" doc:"How many groups it had before a restore lost them"` // see GroupsBeforeRestore

	TakesAddenda bool `json:"-"` // it was handed over, and is open for an Actor with FromField; not stored
}

var CasesTable = stored.Table[Case]{Name: table.Cases}

// HandlesTable gives the case that has a handle in the ledger.
var HandlesTable = stored.Table[CaseID]{Name: table.Handles}

// Move returns c taken to next. Repeating a step changes nothing.
//
// The error is Conflict if c stands elsewhere, and Invalid if no case ever goes
// to next.
func (c Case) Move(next State) (Case, error) {
	switch {
	case stateNames[next] == "":
		return c, Invalid.Because("no such state of a case")
	case c.State == next:
		return c, nil
	case !slices.Contains(moves[c.State], next):
		return c, Conflict.Because("case %s is %s and cannot become %s", c.Number, c.State, next)
	}
	c.State = next
	return c, nil
}

// WasReleased reports whether c is the destination's copy of a transfer that ended without a handover. It has the state
// HandedOver, because the sender is responsible, but only a handover gives a case an end.
func (c Case) WasReleased() bool { return c.State == HandedOver && c.To == c.From && c.Ended.IsZero() }

// endedInError is the reason of a case that was registered by mistake. It is none of Endings, because nobody left.
const endedInError = "salah input"

// AsRegisteredInError returns c with the reason that marks a closed case as registered by mistake.
func (c Case) AsRegisteredInError() Case {
	c.Reason = endedInError
	return c
}

// RegisteredInError reports whether c should never have been opened. No report counts anything of such a case.
func (c Case) RegisteredInError() bool { return c.State == Closed && c.Reason == endedInError }

// Outline is c without what it says of the person: what stays to be seen of a
// case that was handed over.
func (c Case) Outline() Case {
	return Case{
		ID:          c.ID,
		Handle:      c.Handle,
		Number:      c.Number,
		Register:    c.Register,
		NumberThere: c.NumberThere,
		Person:      c.Person,
		State:       c.State,
		Hidden:      c.Hidden,
		Stage:       c.Stage,
		Lead:        c.Lead,
		Unit:        c.Unit,
		By:          c.By,
		Opened:      c.Opened,
		Clock:       c.Clock,
		Ended:       c.Ended,
		Reason:      c.Reason,
		Epoch:       c.Epoch,
		Handoff:     c.Handoff,
		From:        c.From,
		To:          c.To,
		Version:     c.Version,
		Revision:    c.Revision,
		Changed:     c.Changed,
	}
}

// Editable returns nil if the content of c may be edited here, else Frozen or
// Conflict with the reason. Addenda are allowed while Frozen.
func (c Case) Editable() error {
	switch c.State {
	case Open:
		return nil
	case OnOffer:
		return Frozen.Because("case %s is on offer to another balai; add an addendum, or withdraw the offer", c.Number)
	case Arriving:
		return Frozen.Because("case %s is arriving; care can be recorded once the arrival is noted, and all else after the handover", c.Number)
	case HandedOver:
		return Conflict.Because("case %s was handed over to %s", c.Number, c.To)
	default:
		return Conflict.Because("case %s is closed", c.Number)
	}
}

// InCare reports whether this balai records the care of the person: beds, doses, forms and incidents. That begins with
// their arrival, which can be days before the ledger makes this balai responsible.
func (c Case) InCare() bool { return c.State == Open || c.State == OnOffer || c.AwaitsHandover() }

// AwaitsHandover reports whether the person is here, while the sender is still responsible.
func (c Case) AwaitsHandover() bool { return c.State == Arriving && !c.Arrived.IsZero() }

// Freezes reports whether a transfer of c keeps this balai from changing an entry. Each end changes only its own addenda.
// during is the transfer under which the entry was written.
func (c Case) Freezes(writer BalaiCode, during HandoffID) bool {
	switch c.State {
	case OnOffer:
		return during != c.Handoff || writer == c.To
	case Arriving:
		return during != c.Handoff || writer == c.From
	}
	return false
}

// A Note is one progress note (form F6) or, while a case is on offer, an
// addendum ("catatan susulan"), which never changes what was offered.
type Note struct {
	ID           NoteID    `json:"id"`
	Case         CaseID    `json:"case"`
	At           time.Time `json:"at"` // when it happened
	Written      time.Time `json:"written"`
	By           UserID    `json:"by"`
	Balai        BalaiCode `json:"balai"`
	Kind         string    `json:"kind"`                 // progress, visit, incident, conference, rapid assessment
	Text         string    `json:"text"`                 // what was observed
	Place        string    `json:"place,omitempty"`      //
	Profession   string    `json:"profession,omitempty"` // of the author: pekerja sosial, perawat
	Activity     string    `json:"activity,omitempty"`   // what was done
	Response     string    `json:"response,omitempty"`   // how the person took it
	FollowUp     string    `json:"followUp,omitempty"`   // what is to follow
	Event        string    `json:"event,omitempty"`      // one of NoteEvents, for kind incident
	For          UserID    `json:"for,omitempty"`        // the colleague who is asked to read it
	Confidential bool      `json:"confidential,omitempty"`
	Hidden       bool      `json:"hidden,omitempty"` // the reader may know only that it is there; never stored
	Addendum     bool      `json:"addendum,omitempty"`
	Epoch        uint64    `json:"epoch,omitempty"`     // custody epoch it was written under, for addenda
	Handoff      HandoffID `json:"handoff,omitempty"`   // for addenda: the transfer under way when it was written
	Corrects     NoteID    `json:"corrects,omitempty"`  // the note that this one takes the place of; it stays readable
	Corrected    NoteID    `json:"corrected,omitempty"` // the note that took the place of this one; never stored
	Went         BalaiCode `json:"went,omitempty"`      // for addenda: the balai that has the case and this note; never stored
	Version      uint64    `json:"version"`
}

var NotesTable = stored.Table[Note]{Name: table.Notes}

// Veiled is n for those who may know only that it is there.
func (n Note) Veiled() Note {
	return Note{
		ID:           n.ID,
		Case:         n.Case,
		At:           n.At,
		Written:      n.Written,
		By:           n.By,
		Balai:        n.Balai,
		Kind:         n.Kind,
		Confidential: true,
		Hidden:       true,
		Addendum:     n.Addendum,
		Corrects:     n.Corrects,
		Corrected:    n.Corrected,
		Went:         n.Went,
		Version:      n.Version,
	}
}

// Corrections tell by which note each one was corrected.
func Corrections(list []Note) map[NoteID]NoteID {
	by := map[NoteID]NoteID{}
	for _, n := range list {
		if n.Corrects != "" {
			by[n.Corrects] = n.ID
		}
	}
	return by
}

// A Document is a file of a case. Its content lies encrypted in a blob.
type Document struct {
	ID       DocumentID `json:"id"`
	Case     CaseID     `json:"case"`
	Kind     string     `json:"kind"`   // ktp, kk, akta, consent, medical, police, letter, photo, other
	Title    string     `json:"title"`  // for the reader; never in a log
	Media    string     `json:"media"`  // media type
	Size     int64      `json:"size"`   // bytes
	Digest   string     `json:"digest"` // SHA-256 of the content, hex
	Blob     string     `json:"blob"`   // random name of the blob
	At       time.Time  `json:"at"`
	By       UserID     `json:"by"`
	Balai    BalaiCode  `json:"balai"`
	Addendum bool       `json:"addendum,omitempty"`
	Epoch    uint64     `json:"epoch,omitempty"`   // as in Note
	Handoff  HandoffID  `json:"handoff,omitempty"` // as in Note

	Lost time.Time `json:"lost,omitzero" doc:"When the node found that the content is lost; uploading the same file brings it back"`

	Awaited  bool      `json:"awaited,omitempty" doc:"The content is still on its way from the sender"`
	Sender   BalaiCode `json:"sender,omitempty" doc:"The balai from which the content followed the record of the case"`
	SentWith HandoffID `json:"sentWith,omitempty" doc:"The handoff under which it did"`
}

var DocumentsTable = stored.Table[Document]{Name: table.Documents}

// A Consent is one tick of form F4: processing, or sharing with one recipient.
type Consent struct {
	ID        ConsentID `json:"id"`
	Case      CaseID    `json:"case"`
	Scope     string    `json:"scope"`               // processing, sharing, medical, photo
	Recipient BalaiCode `json:"recipient,omitempty"` // for sharing with a balai
	Partner   string    `json:"partner,omitempty"`   // for sharing with one that runs no node: a hospital, an LKS
	Purpose   string    `json:"purpose"`
	How       string    `json:"how"`            // written, spoken, thumbprint, guardian, video
	GivenBy   string    `json:"givenBy"`        // person, guardian, family, officer
	Name      string    `json:"name,omitempty"` // who gave it, if that is not the person
	Witness   string    `json:"witness,omitempty"`
	Text      string    `json:"text,omitempty"`     // version of the consent text
	Language  string    `json:"language,omitempty"` // it was explained in
	Means     string    `json:"means,omitempty"`    // of communication: speech, signs, braille, pictures, a companion
	Why       string    `json:"why,omitempty"`      // why an officer gave it: nobody else could
	At        time.Time `json:"at"`
	Until     time.Time `json:"until,omitzero"` // when it ends by itself; zero: until withdrawn
	By        UserID    `json:"by"`
	Balai     BalaiCode `json:"balai,omitempty"`   // where it was given
	Handoff   HandoffID `json:"handoff,omitempty"` // the transfer under way when it was given, if any
	Withdrawn time.Time `json:"withdrawn,omitzero" doc:"When it was withdrawn, itself or by a later answer about the same sharing"`
	Refused   bool      `json:"refused,omitempty" doc:"The answer was no. It counts as withdrawn from its own time on"`
	InError   bool      `json:"inError,omitempty" doc:"It was entered in error, so its end says nothing about other consents"`

	// Never stored: see Born.ApplyAge.
	NeedsGuardian bool      `json:"needsGuardian,omitempty" doc:"A child gave it alone, so it allows nothing"`
	Lapses        time.Time `json:"lapses,omitzero" doc:"It was given for a child, and ends then because the person has become an adult"`
}

var ConsentsTable = stored.Table[Consent]{Name: table.Consents}

// Outline is what somebody needs of c to withdraw it, and nothing that was written.
func (c Consent) Outline() Consent {
	return Consent{
		ID:        c.ID,
		Case:      c.Case,
		Scope:     c.Scope,
		Recipient: c.Recipient,
		Partner:   c.Partner,
		How:       c.How,
		Means:     c.Means,
		GivenBy:   c.GivenBy,
		At:        c.At,
		Until:     c.Until,
		By:        c.By,
		Balai:     c.Balai,
		Handoff:   c.Handoff,
		Withdrawn: c.Withdrawn,
		Refused:   c.Refused,
		InError:   c.InError,

		NeedsGuardian: c.NeedsGuardian, // but not Lapses, which tells the birth date
	}
}

// IsVoid reports whether c is a consent or refusal that was entered in error. It has ended, but the person has said no to nothing.
func (c Consent) IsVoid() bool { return c.InError }

// HasLapsed reports whether c was given for a child, and has ended at t because the person is an adult.
func (c Consent) HasLapsed(t time.Time) bool { return !c.Lapses.IsZero() && !c.Lapses.After(t) }

// Valid reports whether c holds at t. It counts the person's age only if c was read with disclosure.Consents.
func (c Consent) Valid(t time.Time) bool {
	if c.NeedsGuardian || c.HasLapsed(t) {
		return false
	}
	return !c.At.After(t) && (c.Withdrawn.IsZero() || c.Withdrawn.After(t)) && (c.Until.IsZero() || c.Until.After(t))
}
