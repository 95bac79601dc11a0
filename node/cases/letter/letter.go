package letter

import (
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// ID names a letter: 32 lower-case hex digits, made by the node.
type ID string

// Kind says what a letter is for.
type Kind string

// The kinds of letter a balai writes about one person (forms F7 to F10).
const (
	ReferralLetter    Kind = "referral"    // surat rujukan
	AnswerLetter      Kind = "answer"      // jawaban rujukan
	HandoverLetter    Kind = "handover"    // berita acara serah terima
	ReportLetter      Kind = "report"      // laporan sosial
	TerminationLetter Kind = "termination" // surat terminasi
)

// Kinds are all of them, in the order people look for them.
func Kinds() []Kind {
	return []Kind{ReferralLetter, AnswerLetter, HandoverLetter, ReportLetter, TerminationLetter}
}

// Nature is the "sifat" in the head of a letter.
type Nature string

// The natures. A secret letter has a cover that shows initials and the case
// number only; what tells more of the person stands in its closed annex.
const (
	OrdinaryLetter Nature = "ordinary" // biasa
	UrgentLetter   Nature = "urgent"   // segera
	SecretLetter   Nature = "secret"   // rahasia
)

// State is how far a letter is on its way through the office: draf,
// periksa, paraf, tanda tangan, arsip, serahkan.
type State string

// The states. The text of a letter with a number is final.
const (
	Draft     State = "draft"     // being written
	Checking  State = "checking"  // waits for a second pair of eyes
	Initials  State = "initials"  // waits for the paraf of the coordinator
	Signing   State = "signing"   // waits for the head
	Signed    State = "signed"    // has its number and its seal
	Archived  State = "archived"  // filed
	Delivered State = "delivered" // handed over to whom it is for
	Dropped   State = "dropped"   // a draft that nobody needs; it never had a number
)

// States are all of them, in order.
func States() []State {
	return []State{
		Draft, Checking, Initials, Signing, Signed, Archived, Delivered, Dropped,
	}
}

// Final reports whether a letter in s has its number, so that its words stay.
func (s State) Final() bool {
	return s == Signed || s == Archived || s == Delivered
}

// Act is something done to a letter.
type Act string

// The acts. Write and scan are recorded as steps and move nothing.
const (
	Submit  Act = "submit"  // to be checked
	Check   Act = "check"   // periksa
	Initial Act = "initial" // paraf
	Sign    Act = "sign"    // tanda tangan
	Archive Act = "archive" // arsip
	Deliver Act = "deliver" // serahkan
	Back    Act = "back"    // back to whoever wrote it, with words
	Drop    Act = "drop"    // a draft that is not needed, with words
	Revoke  Act = "revoke"  // cabut, with words; the number stays used

	Write   Act = "write"
	Scan    Act = "scan"    // scan of the signed paper attached
	Correct Act = "correct" // a new letter was begun that names this one
)

type letterMove struct {
	from []State
	to   State // "" leaves it where it is
	why  bool  // needs words
}

// letterMoves is the table of legal moves of a letter.
var letterMoves = map[Act]letterMove{
	Submit:  {from: []State{Draft}, to: Checking},
	Check:   {from: []State{Checking}, to: Initials},
	Initial: {from: []State{Initials}, to: Signing},
	Sign:    {from: []State{Signing}, to: Signed},
	Archive: {from: []State{Signed}, to: Archived},
	Deliver: {from: []State{Archived}, to: Delivered, why: true},
	Back:    {from: []State{Checking, Initials, Signing}, to: Draft, why: true},
	Drop:    {from: []State{Draft}, to: Dropped, why: true},
	Revoke:  {from: []State{Signed, Archived, Delivered}, why: true},
}

// acts are the acts that may be asked for, in the order of the way.
func acts() []Act {
	return []Act{Submit, Check, Initial, Sign, Archive, Deliver, Back, Drop, Revoke}
}

// NeedsWords reports whether a must say why, or to whom.
func (a Act) NeedsWords() bool { return letterMoves[a].why }

// Fits reports whether a is possible on l as it stands now, whoever asks.
func (a Act) Fits(l Letter) bool {
	m, known := letterMoves[a]
	return known && slices.Contains(m.from, l.State) && (l.Revoked.IsZero() || m.to != "" && a != Revoke)
}

// Take returns l after act. The error is Invalid for an unknown act and
// Conflict if l stands elsewhere.
func (l Letter) Take(act Act) (Letter, error) {
	m, known := letterMoves[act]
	switch {
	case !known:
		return l, domain.Invalid.Because("there is no such act for a letter; there are: %s",
			domain.JoinCodes(slices.Sorted(maps.Keys(letterMoves))))
	case !act.Fits(l):
		return l, domain.Conflict.Because("this letter has moved on; load it again")
	}
	if m.to != "" {
		l.State = m.to
	}
	return l, nil
}

// A Row is one line of a table in a letter.
type Row struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// A Part is a table, a text, or both, under a title.
type Part struct {
	Key   string `json:"key"` // names the part for programs: identity, reason, ...
	Title string `json:"title,omitempty"`
	Annex bool   `json:"annex,omitempty"` // on the closed annex of a secret letter, not on its cover
	Rows  []Row  `json:"rows,omitempty"`
	Text  string `json:"text,omitempty"`
}

// replyPageRow names the row that tells a partner where to answer.
const replyPageRow = "Halaman balasan"

// ReplyPage returns the web address at which a partner answers, or "" if p names none.
func (p Part) ReplyPage() string {
	row, _ := domain.First(p.Rows, func(r Row) bool { return r.Name == replyPageRow && strings.HasPrefix(r.Value, "http") })
	return row.Value
}

// An Addressee is whom a letter is for.
type Addressee struct {
	Name    string           `json:"name"` // "Kepala Sentra Gau Mabaji"
	Place   string           `json:"place,omitempty"`
	Balai   domain.BalaiCode `json:"balai,omitempty"`   // if it is one
	Private bool             `json:"private,omitempty"` // a private person, whose name a verification does not show
}

// A Signer is the signature block as it was on the day of the letter.
type Signer struct {
	User   domain.UserID `json:"user,omitempty"`
	Form   string        `json:"form,omitempty"` // Plt., Plh., a.n. or u.b.; empty for the official themselves
	Office string        `json:"office"`
	Under  string        `json:"under,omitempty"` // with a.n. and u.b.: the office of whoever signs
	Name   string        `json:"name"`
	NIP    string        `json:"nip,omitempty"`
}

// A Step is one thing done to a letter.
type Step struct {
	Act   Act           `json:"act"`
	At    time.Time     `json:"at"`
	By    domain.UserID `json:"by"`
	Name  string        `json:"name,omitempty"` // of whoever did it, then
	Words string        `json:"words,omitempty"`
}

// A Letter is a letter of this balai about one person.
type Letter struct {
	ID         ID               `json:"id"`
	Kind       Kind             `json:"kind"`
	State      State            `json:"state"`
	Case       domain.CaseID    `json:"case,omitempty"` // empty for an answer before there is a case here
	CaseNumber string           `json:"caseNumber,omitempty"`
	Handoff    domain.HandoffID `json:"handoff,omitempty"`
	Balai      domain.BalaiCode `json:"balai"`
	Nature     Nature           `json:"nature"`
	Subject    string           `json:"subject"`              // hal
	Enclosures string           `json:"enclosures,omitempty"` // lampiran
	Class      string           `json:"class,omitempty"`      // klasifikasi
	To         Addressee        `json:"to"`
	Parts      []Part           `json:"parts"`
	Boxes      []string         `json:"boxes,omitempty"`  // who signs on paper beside the signer
	Copies     []string         `json:"copies,omitempty"` // tembusan

	// Set once, at signing.
	Head     *Letterhead `json:"head,omitempty"`
	Signer   *Signer     `json:"signer,omitempty"`
	Number   string      `json:"number,omitempty"`
	Register string      `json:"register,omitempty"` // row of the register: register/year/serial
	Date     string      `json:"date,omitempty"`     // 2006-01-02, in the zone of the balai
	Code     string      `json:"code,omitempty"`     // SRK-7K3M9Q2X, for whoever verifies
	Salt     string      `json:"salt,omitempty"`     // makes the hash say nothing about the words
	Seal     *Seal       `json:"seal,omitempty"`

	Replaces       ID                `json:"replaces,omitempty"` // the letter this one corrects
	ReplacesNumber string            `json:"replacesNumber,omitempty"`
	ReplacedBy     ID                `json:"replacedBy,omitempty"`
	Revoked        time.Time         `json:"revoked,omitzero"`
	RevokedWhy     string            `json:"revokedWhy,omitempty"`
	Scan           domain.DocumentID `json:"scan,omitempty"` // the signed paper
	ScanDigest     string            `json:"scanDigest,omitempty"`
	Delivered      string            `json:"delivered,omitempty"` // to whom and how

	Steps   []Step        `json:"steps,omitempty"`
	By      domain.UserID `json:"by"` // who wrote it last
	Created time.Time     `json:"created"`
	Changed time.Time     `json:"changed"`
	Version uint64        `json:"version"`
}

var LettersTable = stored.Table[Letter]{Name: table.Letters}

// Secret reports whether the cover must not tell who it is about.
func (l Letter) Secret() bool { return l.Nature == SecretLetter }

// Cover returns the parts that stand on the letter itself.
func (l Letter) Cover() []Part { return l.parts(false) }

// Annex returns the parts on the closed annex.
func (l Letter) Annex() []Part { return l.parts(true) }

func (l Letter) parts(annex bool) (out []Part) {
	for _, p := range l.Parts {
		if p.Annex == annex {
			out = append(out, p)
		}
	}
	return out
}

// Card is what a list shows of l to somebody who may read it.
func (l Letter) Card() Card { return Card{Filing: l.Filing(), To: l.PublicTo()} }

// Filing is what may be kept of l outside its case.
func (l Letter) Filing() Filing {
	return Filing{
		ID:         l.ID,
		Kind:       l.Kind,
		State:      l.State,
		Nature:     l.Nature,
		Case:       l.Case,
		CaseNumber: l.CaseNumber,
		Handoff:    l.Handoff,
		Balai:      l.Balai,
		Number:     l.Number,
		Date:       l.Date,
		Revoked:    !l.Revoked.IsZero(),
		Replaced:   l.ReplacedBy != "",
		Scanned:    l.Scan != "",
		By:         l.By,
		Changed:    l.Changed,
	}
}

// PublicTo is whom l is for, as far as a verification may show it. A private person is never
// named, and of a secret letter only another balai.
func (l Letter) PublicTo() string {
	if l.To.Private || l.Secret() && l.To.Balai == "" {
		return NotTold
	}
	return l.To.Name
}

// NotTold stands where an addressee is not named.
const NotTold = "-"

// A Card is one line of the list of letters.
type Card struct {
	Filing
	To string `json:"to"` // "-" if it is not told
}

// A Filing is what the office keeps of a letter outside its case: no words that somebody typed.
type Filing struct {
	ID         ID               `json:"id"`
	Kind       Kind             `json:"kind"`
	State      State            `json:"state"`
	Nature     Nature           `json:"nature"`
	Case       domain.CaseID    `json:"case,omitempty"`
	CaseNumber string           `json:"caseNumber,omitempty"`
	Handoff    domain.HandoffID `json:"handoff,omitempty"`
	Balai      domain.BalaiCode `json:"balai,omitempty"` // that wrote it
	Number     string           `json:"number,omitempty"`
	Date       string           `json:"date,omitempty"`
	Revoked    bool             `json:"revoked,omitempty"`
	Replaced   bool             `json:"replaced,omitempty"`
	Scanned    bool             `json:"scanned,omitempty"`
	By         domain.UserID    `json:"by"`
	Changed    time.Time        `json:"changed"`
}

// A CardRow is a row of LetterCards. Owner says where the letter itself lies.
type CardRow struct {
	Filing
	Owner string `json:"owner"`
}

var LetterCardsTable = stored.Table[CardRow]{Name: table.LetterCards}

// A View is a letter as its page shows it to somebody.
type View struct {
	Letter  Letter `json:"letter"`
	Actions []Act  `json:"actions"`      // what the reader may do now
	Edit    bool   `json:"edit"`         // may change the draft
	Attach  bool   `json:"attach"`       // may add a scan
	Correct bool   `json:"correct"`      // may begin a letter that replaces it
	Intact  bool   `json:"intact"`       // a signed letter is what was signed
	QR      string `json:"qr,omitempty"` // text of the QR code of a signed letter

	Through []Act `json:"through,omitempty"` // of check, initial and sign: those in a row that the reader may give at once

	Verdict *Verdict `json:"verdict,omitempty"` // of a letter of another balai: whether its seal is genuine

	Changes []LaterChange `json:"changes,omitempty" doc:"Of a signed letter: what the case now says otherwise"`

	QuotesError bool                `json:"quotesError,omitempty" doc:"It is signed, and quotes an entry that was entered in error"`
	Withheld    bool                `json:"withheld,omitempty" doc:"A placeholder stands for the sensitive parts, which you may not see"`
	Updated     time.Time           `json:"updated,omitzero" doc:"When the draft last changed with its case, which makes a new version"`
	Obstacles   []domain.FieldError `json:"obstacles,omitempty" doc:"Why it could not be signed now"`
}

// A Query asks for a page of letters, newest change first.
type Query struct {
	Kind    Kind
	State   State
	Case    domain.CaseID
	Handoff domain.HandoffID
	Year    string // of the date: only letters with a number
	Number  string // part of a number or of a case number
	Cursor  string
	Limit   int // 1 to 100; 0: 50
}

// An Issue is one number of a register, and the letter that it was given to.
type Issue struct {
	Row      string    `json:"row"` // register/year/serial
	Number   string    `json:"number"`
	Kind     Kind      `json:"kind,omitempty"`
	Letter   ID        `json:"letter,omitempty"`
	Code     string    `json:"code,omitempty"`
	Date     string    `json:"date"`
	Hash     string    `json:"hash,omitempty"` // SHA-256 of the letter, hex
	Signer   string    `json:"signer,omitempty"`
	At       time.Time `json:"at"`
	Revoked  time.Time `json:"revoked,omitzero"`
	Replaced string    `json:"replaced,omitempty"` // number of the letter that replaces it
}

// issueRow is a row of LetterNumbers. It outlives the case, so what people typed stays in the letter.
type issueRow struct {
	Issue
	Skipped string `json:"skipped,omitempty"` // why the node gave the number to no letter
}

var letterNumbersTable = stored.Table[issueRow]{Name: table.LetterNumbers}

// A RegisterEntry is an Issue with the words that its reader may know.
type RegisterEntry struct {
	Issue
	To        string `json:"to,omitempty"`
	Cancelled string `json:"cancelled,omitempty"` // why the number is void
}

// A Patch changes a draft; nil leaves a field as it is.
type Patch struct {
	Nature     *Nature    `json:"nature,omitempty"`
	Subject    *string    `json:"subject,omitempty"`
	Enclosures *string    `json:"enclosures,omitempty"`
	Class      *string    `json:"class,omitempty"`
	To         *Addressee `json:"to,omitempty"`
	Parts      []Part     `json:"parts,omitempty"` // by key: rows and text; titles stay
	Copies     *[]string  `json:"copies,omitempty"`
}

// A NewLetter asks for a draft.
type NewLetter struct {
	Kind    Kind             `json:"kind"`
	Case    domain.CaseID    `json:"case,omitempty"`
	Handoff domain.HandoffID `json:"handoff,omitempty"`
}

// kindForAct returns the letter that an act on a handoff calls for, if any.
func kindForAct(act string) (kind Kind, wanted bool) {
	switch act {
	case "offer":
		return ReferralLetter, true
	case "accept", "wait", "decline", "redirect":
		return AnswerLetter, true
	case "receive":
		return HandoverLetter, true
	}
	return "", false
}

// Signed returns when l was signed, or the zero time.
func (l Letter) Signed() time.Time {
	for _, s := range l.Steps {
		if s.Act == Sign {
			return s.At
		}
	}
	return time.Time{}
}

// Sound reports whether a signed letter is still what its seal says. A draft
// has nothing to prove.
func (l Letter) Sound() bool {
	if l.Seal == nil {
		return !l.State.Final()
	}
	a, _, ok := ParseSeal(l.Seal.Token)
	return ok && a == l.Attest()
}
