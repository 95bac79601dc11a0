package privacy

import (
	"regexp"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// SubjectTime is how soon what a person asks of their data must be answered, and
// how soon a breach must be told (UU 27/2022 art. 30, 32, 41 and 46: 3x24 hours,
// on the wall clock).
const SubjectTime = 72 * time.Hour

// BackupsKept is how long backups are kept: what is erased today is in none of
// them after that.
const BackupsKept = 35 * 24 * time.Hour

// What a person may ask of their data.
const (
	AskCopy     = "salinan"       // a copy of it (art. 7)
	AskLooks    = "siapa melihat" // who saw it (art. 31)
	AskMend     = "perbaikan"     // to correct it (art. 6)
	AskRestrict = "pembatasan"    // to restrict its use (art. 11)
	AskObject   = "keberatan"     // to stop it (art. 9 and 10)
	AskErase    = "penghapusan"   // to erase it (art. 8)
)

// SubjectAsks lists what may be asked.
var SubjectAsks = []string{AskCopy, AskLooks, AskMend, AskRestrict, AskObject, AskErase}

// Who asks for a person.
var SubjectAskers = []string{"penerima manfaat", "orang tua", "wali", "kuasa hukum"}

// NewSubjectRequest is what somebody asks of the data of a case.
type NewSubjectRequest struct {
	Kind  string    `json:"kind"`
	From  string    `json:"from" doc:"Who asks: penerima manfaat, orang tua, wali or kuasa hukum"`
	Words string    `json:"words" doc:"What is asked, in the words of who asks"`
	At    time.Time `json:"at,omitzero" doc:"When it was asked; left out: now"`
}

// Check returns what is wrong with n at that time.
func (n NewSubjectRequest) Check(now time.Time) []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", n.Kind, SubjectAsks...)
	f.OneOf("from", n.From, SubjectAskers...)
	f.Need("words", n.Words, domain.MaxText)
	if n.At.After(now) {
		f.Addf("at", "lies in the future")
	}
	return f
}

// A SubjectRequest is what a person asked of their data, and what was done about it.
type SubjectRequest struct {
	ID      string        `json:"id"`
	Case    domain.CaseID `json:"case"`
	Number  string        `json:"number"` // of the case
	Kind    string        `json:"kind"`
	From    string        `json:"from"`
	Words   string        `json:"words"`
	At      time.Time     `json:"at"`
	Due     time.Time     `json:"due"`
	By      domain.UserID `json:"by"` // who wrote it down
	Done    time.Time     `json:"done,omitzero"`
	DoneBy  domain.UserID `json:"doneBy,omitempty"`
	Refused bool          `json:"refused,omitempty"`
	Answer  string        `json:"answer,omitempty"`

	CarriedOut bool          `json:"carriedOut,omitempty" doc:"The node has a record of the work that ended it, or a person has confirmed the correction"`
	Next       RequestStep   `json:"next,omitempty" doc:"In lists: copy, print, correct, restrict, held, close, erase, confirm, answer, forwarded, refused or contact"`
	Earlier    EarlierAnswer `json:"earlier,omitzero" doc:"An answer that said carried out although it was not"`

	Forwarded Forwarding    `json:"forwarded,omitzero" doc:"Of a correction request about a case that was handed over"`
	Origin    RequestOrigin `json:"origin,omitzero" doc:"Of a correction request that another balai has forwarded"`
}

var RequestsTable = stored.Table[SubjectRequest]{Name: table.Requests}

// An EarlierAnswer is kept with a request that was opened again.
type EarlierAnswer struct {
	At     time.Time     `json:"at"`
	By     domain.UserID `json:"by"`
	Answer string        `json:"answer,omitempty"`
}

// Overdue reports whether r was not answered in time.
func (r SubjectRequest) Overdue(at time.Time) bool { return r.Done.IsZero() && at.After(r.Due) }

// A SubjectAnswer says what was done about a request.
type SubjectAnswer struct {
	Refused bool   `json:"refused,omitempty" doc:"It was not done; the words say why"`
	Answer  string `json:"answer" doc:"At least 10 characters"`
}

// Check returns what is wrong with a.
func (a SubjectAnswer) Check() []domain.FieldError {
	var f domain.Checker
	f.Reason("answer", a.Answer, 10)
	return f
}

// A Restriction lets nothing of the person of a case leave the balai.
type Restriction struct {
	Case  domain.CaseID `json:"case"`
	Since time.Time     `json:"since"`
	By    domain.UserID `json:"by"`
	Why   string        `json:"why"`
	disclosure.Source
}

var LimitsTable = stored.Table[Restriction]{Name: table.Limits}

// NewRestriction is why a case is restricted.
type NewRestriction struct {
	Why string `json:"why" doc:"At least 10 characters"`
}

// Check returns what is wrong with n.
func (n NewRestriction) Check() []domain.FieldError {
	var f domain.Checker
	f.Reason("why", n.Why, 10)
	return f
}

// A Hold keeps a case from being erased: a court or another authority needs it.
// Nothing else changes by it; the case can be handed on and copied, and the hold goes with it.
type Hold struct {
	Case  domain.CaseID `json:"case"`
	Since time.Time     `json:"since"`
	By    domain.UserID `json:"by"`
	NewHold

	From    domain.BalaiCode `json:"from,omitempty" doc:"The balai that recorded it, if it came with the case"`
	EndedBy domain.BalaiCode `json:"endedBy,omitempty" doc:"A balai that has ended it for its own copy. Here it stands until you end it"`
	Further []FurtherHold    `json:"further,omitempty" doc:"The holds of other balai that stand too"`
}

// A FurtherHold is one more hold on a case, which came from another balai.
type FurtherHold struct {
	Since time.Time `json:"since"`
	NewHold
	From    domain.BalaiCode `json:"from"`
	EndedBy domain.BalaiCode `json:"endedBy,omitempty"`
}

// NewHold says who needs a case.
type NewHold struct {
	Needed string `json:"needed" doc:"Who needs the case and for what; at least 10 characters"`
	Paper  string `json:"paper" doc:"Number of their letter"`
}

// Check returns what is wrong with n.
func (n NewHold) Check() []domain.FieldError {
	var f domain.Checker
	f.Reason("needed", n.Needed, 10)
	f.Need("paper", n.Paper, 100)
	return f
}

// A Look tells a person who saw their file on one day: in which role and for what, not who by name.
type Look struct {
	Day   string      `json:"day"` // 2026-11-22, by the clocks of the balai
	Role  domain.Role `json:"role,omitempty"`
	What  string      `json:"what" doc:"One of the purposes"`
	Times int         `json:"times"`
}

// The purposes of a look, as a person is told.
const (
	LookRead      = "membaca"
	LookWrite     = "mencatat"
	LookHandoff   = "rujukan"
	LookExport    = "menyalin"
	LookEmergency = "darurat"
	LookOversight = "pengawasan"
	LookRefused   = "ditolak"
)

// NewErasure asks to erase the person of a case with all their cases here.
type NewErasure struct {
	Reason string `json:"reason" doc:"One of the coded reasons"`
	Letter string `json:"letter" doc:"Number of the letter or minutes that decide it"`
}

// Check returns what is wrong with n.
func (n NewErasure) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("reason", n.Reason, revocation.ErasureReasons...)
	f.Need("letter", n.Letter, 100)
	return f
}

// An Erasure is the certificate of one. It holds nothing of the person.
type Erasure struct {
	ID        string          `json:"id"`
	Cases     []domain.CaseID `json:"cases"`
	Numbers   []string        `json:"numbers"` // of the cases
	Reason    string          `json:"reason"`
	Letter    string          `json:"letter"`
	Asked     time.Time       `json:"asked"`
	AskedBy   domain.UserID   `json:"askedBy"`
	Due       time.Time       `json:"due,omitzero" doc:"The deadline of the request that it answers"`
	Confirmed time.Time       `json:"confirmed,omitzero"`
	Second    domain.UserID   `json:"second,omitempty"` // who confirmed it
	Done      time.Time       `json:"done,omitzero"`
	Gone      time.Time       `json:"gone,omitzero" doc:"When the last backup that holds it has aged out"`
	Dropped   time.Time       `json:"dropped,omitzero"` // taken back before it was confirmed

	FormerFolders []string `json:"formerFolders,omitempty" doc:"Once done: folders that a restore set aside, which may hold the person"`

	AwaitsRepair bool      `json:"awaitsRepair,omitempty" doc:"It was done on a damaged database. The search is repeated after the repair"`
	Returned     time.Time `json:"returned,omitzero" doc:"Since when traces that a repair brought back wait to be spared or confirmed"`

	Traces []feature.Trace `json:"traces,omitempty" doc:"While it waits, for those who decide it: what may be about a namesake, and goes too unless it is spared"`
	Shown  []string        `json:"shown,omitempty" doc:"Ids of the traces that may be erased. Confirming gets 409 once if another has come"`
	Spared []string        `json:"spared,omitempty" doc:"Ids of those that stay"`

	Owed *OwedData `json:"owed,omitempty" doc:"While it waits, for those who decide it: another balai still lacks something of these cases"`
}

var ErasuresTable = stored.Table[Erasure]{Name: table.Erasures}

// SparedTraces are those that an erasure leaves alone.
type SparedTraces struct {
	Traces []string `json:"traces" doc:"Ids of the traces that are about somebody else"`
}

// Open reports whether e waits for its second person.
func (e Erasure) Open() bool { return e.Confirmed.IsZero() && e.Dropped.IsZero() }

// AwaitsReview reports whether e is done, but a repair has brought back traces that those who erase must judge.
func (e Erasure) AwaitsReview() bool { return !e.Returned.IsZero() }

// AwaitsDecision reports whether e can be confirmed, and its traces spared.
func (e Erasure) AwaitsDecision() bool { return e.Open() || e.AwaitsReview() }

// What sort of data got out, for the notice of art. 46.
var BreachKinds = []string{"identitas", "kesehatan", "anak", "perkara hukum", "keuangan", "kontak keluarga", "dokumen"}

// NewBreach is what is known of data that may have got out.
type NewBreach struct {
	Kinds    []string      `json:"kinds" doc:"What sort of data"`
	How      string        `json:"how" doc:"What happened, without names of people"`
	Measures string        `json:"measures,omitempty" doc:"What is done about it"`
	Known    time.Time     `json:"known" doc:"When the balai came to know; the clock of 3x24 hours runs from here"`
	From     time.Time     `json:"from" doc:"From when it may have been"`
	To       time.Time     `json:"to" doc:"Until when"`
	User     domain.UserID `json:"user,omitempty" doc:"Account that was used; left out: any"`
	Token    string        `json:"token,omitempty" doc:"Id of the token that was used; left out: any"`
	Case     domain.CaseID `json:"case,omitempty" doc:"Case it is about; left out: any"`
	Digest   string        `json:"digest,omitempty" doc:"SHA-256 of a document that got out, hex, or its first 16 digits or more; left out: any part of a case"`
}

// Check returns what is wrong with n at that time.
func (n NewBreach) Check(now time.Time) []domain.FieldError {
	var f domain.Checker
	if len(n.Kinds) == 0 {
		f.Addf("kinds", "is missing")
	}
	for _, k := range n.Kinds {
		f.OneOf("kinds", k, BreachKinds...)
	}
	f.Reason("how", n.How, 20)
	f.Text("measures", n.Measures, domain.MaxText)
	f.ID("user", string(n.User))
	f.ID("token", n.Token)
	f.ID("case", string(n.Case))
	if n.Digest != "" && !digestPrefix.MatchString(n.Digest) {
		f.Addf("digest", "is not a SHA-256 in hex, or 16 of its first digits or more")
	}
	for field, at := range map[string]time.Time{"known": n.Known, "from": n.From, "to": n.To} {
		switch {
		case at.IsZero():
			f.Addf(field, "is missing")
		case at.After(now):
			f.Addf(field, "lies in the future")
		}
	}
	if n.To.Before(n.From) {
		f.Addf("to", "lies before the beginning")
	}
	return f
}

// A Breach is an incident of data and what was done about it.
type Breach struct {
	ID string `json:"id"`
	NewBreach
	By         domain.UserID `json:"by"`
	Due        time.Time     `json:"due"`                 // of both notices
	ToldAgency time.Time     `json:"toldAgency,omitzero"` // the agency for data protection
	ToldPeople time.Time     `json:"toldPeople,omitzero"` // the people affected
	Closed     time.Time     `json:"closed,omitzero"`
	Version    uint64        `json:"version"`
}

var IncidentsTable = stored.Table[Breach]{Name: table.Incidents}

// Told reports whether everybody was told who must be.
func (i Breach) Told() bool { return !i.ToldAgency.IsZero() && !i.ToldPeople.IsZero() }

// BreachPatch says how far an incident is; nil leaves a field as it is.
type BreachPatch struct {
	Measures   *string    `json:"measures,omitempty"`
	ToldAgency *time.Time `json:"toldAgency,omitempty"`
	ToldPeople *time.Time `json:"toldPeople,omitempty"`
	Closed     *bool      `json:"closed,omitempty"`
}

// An Affected is one case that an incident may concern, found in the audit trail.
type Affected struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number,omitempty"` // empty: erased since
	Name   string        `json:"name,omitempty"`   // of the person, if the reader may read the case; else initials
	Unit   string        `json:"unit,omitempty"`
	Lead   domain.UserID `json:"lead,omitempty"`
	Times  int           `json:"times"` // how often it was read or changed
	First  time.Time     `json:"first"`
	Last   time.Time     `json:"last"`
}

var digestPrefix = regexp.MustCompile(`^[0-9a-f]{16,64}$`) // a digest, or its beginning as pages show it
