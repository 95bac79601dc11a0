package referral

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

// Limits of what people write with a handoff, in characters.
const (
	MaxSaid   = 8_000 // the text of one act
	MaxLetter = 4_000 // one field of the letter, so that all of it fits beside the offer
	MaxGroup  = 50    // cases in one collective handoff
	minTerm   = time.Second
	usualTrip = 14 * 24 * time.Hour
)

// A NewOffer asks another balai to take cases over (a transfer), or to do
// something for their people (a referral, which moves no custody). More than
// one case makes a collective handoff: one letter, one handoff each.
type NewOffer struct {
	Kind  HandoffKind      `json:"kind"`
	Cases []domain.CaseID  `json:"cases"`
	To    domain.BalaiCode `json:"to"`

	// The letter, form F7. Reason and Wanted are required.
	Reason  string `json:"reason"`
	Wanted  string `json:"wanted"`
	Given   string `json:"given,omitempty"`
	Health  string `json:"health,omitempty"`
	Journey string `json:"journey,omitempty"`
	Bidang  Bidang `json:"bidang,omitempty" doc:"Field of the ministry: rehabilitasi (if left out), jaminan, pemberdayaan or kemiskinan"`
	Contact string `json:"contact,omitempty"`

	Healths map[domain.CaseID]string `json:"healths,omitempty" doc:"For a collective offer: each person's own text in place of health, by case"`

	// Basis is what the sending rests on: empty or ByConsent asks each case for
	// a consent to share with To; anything else needs BasisWhy.
	Basis    domain.Basis `json:"basis,omitempty"`
	BasisWhy string       `json:"basisWhy,omitempty"`
	// Grounds are for cases of a collective offer that rest on another basis than
	// the rest of them.
	Grounds map[domain.CaseID]Ground `json:"grounds,omitempty"`
	// Residential says that the person travels and is handed over in person,
	// with a record (form F8). Transfers only.
	Residential bool          `json:"residential,omitempty"`
	AnswerIn    time.Duration `json:"answerIn,omitempty"` // for the destination to answer; 0: as care.Calendar.AnswerIn says
	ArriveIn    time.Duration `json:"arriveIn,omitempty"` // from acceptance to receipt, transfers only; 0: 14 days
	// Follows is the handoff that this one goes on from: a return to where the
	// case came from, or onward. It is for this balai's own record.
	Follows domain.HandoffID `json:"follows,omitempty"`
}

// A Ground is what the sending of one case rests on.
type Ground struct {
	Basis domain.Basis `json:"basis"`
	Why   string       `json:"why,omitempty"` // for every basis but consent
}

// bases are the ones a handoff may rest on.
var bases = []domain.Basis{domain.ByConsent, domain.ByLegalDuty, domain.ByVitalInterest, domain.ByPublicTask}

// Ground returns what the sending of one of the cases rests on.
func (o NewOffer) Ground(id domain.CaseID) Ground {
	if g, own := o.Grounds[id]; own {
		return g
	}
	return Ground{o.Basis, o.BasisWhy}
}

// HealthOf returns what the offer says about the health of one of its people.
func (o NewOffer) HealthOf(id domain.CaseID) string { return cmp.Or(o.Healths[id], o.Health) }

// HealthField names one person's entry of NewOffer.Healths in faults and forms.
func HealthField(id domain.CaseID) string { return "healths." + string(id) }

// Alone returns o as it is for one of its cases.
func (o NewOffer) Alone(id domain.CaseID) NewOffer {
	g := o.Ground(id)
	o.Cases, o.Basis, o.BasisWhy, o.Grounds = []domain.CaseID{id}, g.Basis, g.Why, nil
	o.Health, o.Healths = o.HealthOf(id), nil
	return o
}

// Onwards are the codes of why somebody who was received goes on. They go into
// the words of the letter.
var Onwards = []string{"dikembalikan", "diteruskan", "perlu medis dahulu", "keluarga ditemukan", "tidak sesuai kapabilitas", "lainnya"}

// WantedBack is what a letter asks of the balai to which somebody is sent back.
const WantedBack = "Menerima kembali PM yang dirujuk."

// NewOnward sends on somebody who was received here: back to where they came
// from, or to a third balai. It is one act for the person who does it, and a new
// offer that names the handoff it goes on from.
type NewOnward struct {
	To       domain.BalaiCode `json:"to,omitempty" doc:"Without it: back to the balai the person came from"`
	Reason   string           `json:"reason" doc:"Code of why: dikembalikan, diteruskan, perlu medis dahulu, keluarga ditemukan, tidak sesuai kapabilitas, lainnya"`
	Text     string           `json:"text" doc:"Why, in words, for the letter"`
	Wanted   string           `json:"wanted,omitempty" doc:"What is asked of the destination; without it, that the person is taken back"`
	Basis    domain.Basis     `json:"basis,omitempty"`
	BasisWhy string           `json:"basisWhy,omitempty"`
}

// Check returns what is wrong with n; the rest is judged as an offer.
func (n NewOnward) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("reason", n.Reason, Onwards...)
	f.Prose("text", n.Text, MaxLetter-100, true)
	return f
}

// WithDefaults returns o with the usual terms where it says nothing.
func (o NewOffer) WithDefaults() NewOffer {
	if o.ArriveIn == 0 && o.Kind == Transfer {
		o.ArriveIn = usualTrip
	}
	o.Basis = cmp.Or(o.Basis, domain.ByConsent)
	return o
}

// Check returns what is wrong with o as an offer of the balai self. It judges
// the terms as they stand: see WithDefaults.
func (o NewOffer) Check(self domain.BalaiCode) []domain.FieldError {
	var f domain.Checker
	if o.Kind != Transfer && o.Kind != Referral {
		f.Addf("kind", "must be transfer or referral")
	}
	if n := len(o.Cases); n == 0 || n > MaxGroup {
		f.Addf("cases", "must name 1 to %d cases", MaxGroup)
	}
	for i, id := range o.Cases {
		if !domain.IsID(string(id)) || slices.Contains(o.Cases[:i], id) {
			f.Addf("cases."+strconv.Itoa(i), "is not the id of a case, or stands there twice")
		}
	}
	if !domain.IsBalai(o.To) || o.To == self {
		f.Addf("to", "must be the code of another balai")
	}
	f.ID("follows", string(o.Follows))
	f.Prose("reason", o.Reason, MaxLetter, true)
	f.Prose("wanted", o.Wanted, MaxLetter, true)
	f.Prose("given", o.Given, MaxLetter, false)
	f.Prose("health", o.Health, MaxLetter, false)
	o.checkHealths(&f)
	f.Prose("journey", o.Journey, MaxLetter, false)
	o.Bidang.Check(&f)
	f.Prose("contact", o.Contact, MaxLetter, false)
	f.Prose("basisWhy", o.BasisWhy, MaxLetter, o.Basis != domain.ByConsent)
	if !slices.Contains(bases, o.Basis) {
		f.Addf("basis", "must be consent, legal duty, vital interest or public task")
	}
	for id, g := range o.Grounds {
		at := "grounds." + string(id)
		if !slices.Contains(o.Cases, id) {
			f.Addf("grounds", "names a case that is not offered")
			continue
		}
		if !slices.Contains(bases, g.Basis) {
			f.Addf(at+".basis", "must be consent, legal duty, vital interest or public task")
		}
		f.Prose(at+".why", g.Why, MaxLetter, g.Basis != domain.ByConsent)
	}
	if o.AnswerIn < 0 || o.AnswerIn > domain.MaxTerm {
		f.Addf("answerIn", "must be no longer than 90 days")
	}
	switch {
	case o.Kind == Transfer && (o.ArriveIn < minTerm || o.ArriveIn > domain.MaxTerm):
		f.Addf("arriveIn", "must be a second to 90 days")
	case o.Kind == Referral && (o.ArriveIn != 0 || o.Residential):
		f.Addf("kind", "a referral has neither a journey nor an arrival")
	}
	return f
}

func (o NewOffer) checkHealths(f *domain.Checker) {
	for id, text := range o.Healths {
		if !slices.Contains(o.Cases, id) {
			f.Addf("healths", "names a case that is not offered")
			continue
		}
		f.Prose(HealthField(id), text, MaxLetter, false)
	}
}

// StepInput is what a person says with an act of a handoff. Each act uses some of
// it; the rest must be empty.
type StepInput struct {
	Text        string            `json:"text,omitempty" doc:"Goes sealed to the other side: a question, conditions, advice"`
	Form        map[string]string `json:"form,omitempty" doc:"For receive: the handover record (form F8), as free texts. If the transfer is residential, it needs the keys time (of the arrival), place, handedBy (the escort), receivedBy, condition (of the person on arrival) and belongings (with money). The keys documents (original papers), medicines, notes and witness are optional. If what came differs from the sender's list, put that list into belongingsListed or documentsListed; both heads are then asked to reconcile. For depart: handedBy, belongings, documents and medicines, all optional, which the receiver is shown"`
	Reason      string            `json:"reason,omitempty" doc:"Code of why: decline, redirect, withdraw, cancel, report"`
	Redirect    domain.BalaiCode  `json:"redirect,omitempty" doc:"Balai that may help instead, for redirect"`
	Expected    time.Time         `json:"expected,omitzero" doc:"When a place may come free, for wait"`
	Conditional bool              `json:"conditional,omitempty" doc:"For accept: there are conditions, which text names"`
	Day         domain.Day        `json:"day,omitempty" doc:"When the person set out or came, for depart and receive; without it: today"`
	Worker      domain.UserID     `json:"worker,omitempty" doc:"For accept and receive: who looks after the person here. The other balai is not told"`

	At time.Time `json:"at,omitzero" doc:"For depart and receive, in place of day: the hour too. An arrival that was noted keeps its time"`

	Separation string `json:"separation,omitempty" doc:"Why an answer or a departure parts a child from their carer; kept only if it does"`
	SureOfTime bool   `json:"sureOfTime,omitempty" doc:"For depart and receive: confirms a day or a time before the previous step"`
}

// RecordFields are the fields of the handover record (form F8). The first
// RecordNeeded must be filled in when the person is handed over.
var RecordFields = []string{
	"time", "place", "handedBy", "receivedBy", "condition", "belongings", "belongingsListed", "documents", "documentsListed",
	"medicines", "notes", "witness",
}

// ListedField names the field of the handover record that keeps the sender's list, if the belongings or documents differ from it.
func ListedField(field string) string { return field + "Listed" }

// DepartureFields are the RecordFields that the sender knows when the person sets out.
var DepartureFields = []string{"handedBy", "belongings", "documents", "medicines"}

// RecordNeeded is how many of RecordFields are required.
const RecordNeeded = 6

// actReasons are the codes of why, by act. Their places are the numbers in the
// ledger, from 1 on: only ever add. They betray no diagnosis, because every
// member can read them.
var actReasons = map[string][]string{
	"decline": {
		"penuh", "tidak sesuai kapabilitas", "perlu layanan lain dahulu", "berkas", "di luar wilayah", "kriteria penerimaan", "lainnya",
	},
	"redirect": {
		"penuh", "tidak sesuai kapabilitas", "perlu layanan lain dahulu", "berkas", "di luar wilayah", "kriteria penerimaan", "lainnya",
	},
	"withdraw": {"salah kirim", "persetujuan ditarik", "rencana berubah", "sudah tertangani", "lainnya"},
	"cancel":   {"gagal berangkat", "persetujuan ditarik", "rencana berubah", "keadaan berubah", "lainnya"},
	"report":   {"selesai", "selesai sebagian", "tidak dapat dilayani", "diteruskan", "lainnya"},
}

// ActReasons returns the codes that an act may give as its reason; nil if it
// gives none.
func ActReasons(act string) []string { return slices.Clone(actReasons[act]) }

// ReasonCode converts the number under which the ledger stores the reason for an act, such as "decline", to its code. 0 becomes "".
func ReasonCode(act string, number uint8) string {
	if number == 0 {
		return ""
	}
	codes := actReasons[act]
	if int(number) > len(codes) {
		// A newer version of this program has sent a reason that this one does not know, so it is shown as "lainnya" (other).
		return "lainnya"
	}
	return codes[number-1]
}

// Check returns what is wrong with in as the words of an act on a handoff.
func (in StepInput) Check(act string, h Handoff) []domain.FieldError {
	var f domain.Checker
	f.Prose("text", in.Text, MaxSaid, act == "ask" || act == "answer" || act == "accept" && in.Conditional)
	f.Prose("separation", in.Separation, domain.MaxValue, false)
	codes := actReasons[act]
	switch {
	case codes == nil && in.Reason != "":
		f.Addf("reason", "does not go with %s", act)
	case codes != nil && !slices.Contains(codes, in.Reason):
		f.OneOf("reason", in.Reason, codes...)
	}
	switch {
	case act != "redirect" && in.Redirect != "":
		f.Addf("redirect", "does not go with %s", act)
	case act == "redirect" && (!domain.IsBalai(in.Redirect) || in.Redirect == h.From || in.Redirect == h.To):
		f.Addf("redirect", "must be the code of a third balai")
	}
	switch {
	case act != "wait" && !in.Expected.IsZero():
		f.Addf("expected", "does not go with %s", act)
	case act == "wait" && in.Expected.IsZero():
		f.Addf("expected", "is missing: when may a place come free")
	}
	if act != "accept" && act != "receive" && in.Worker != "" {
		f.Addf("worker", "does not go with %s", act)
	}
	f.ID("worker", string(in.Worker))
	if act != "accept" && in.Conditional {
		f.Addf("conditional", "does not go with %s", act)
	}
	if f.Day("day", in.Day); in.Day != "" && act != "depart" && act != "receive" {
		f.Addf("day", "does not go with %s", act)
	}
	in.checkTime(&f, act)
	in.checkRecord(&f, act, h.Residential)
	return f
}

func (in StepInput) checkTime(f *domain.Checker, act string) {
	if !in.At.IsZero() && act != "depart" && act != "receive" {
		f.Addf("at", "does not go with %s", act)
	}
}

// checkRecord checks the handover record.
func (in StepInput) checkRecord(f *domain.Checker, act string, residential bool) {
	if act != "receive" {
		for k, v := range in.Form {
			if act != "depart" || !slices.Contains(DepartureFields, k) {
				f.Addf("form", "does not go with %s", act)
				return
			}
			f.Prose("form."+k, v, domain.MaxValue, false)
		}
		return
	}
	for k, v := range in.Form {
		if !slices.Contains(RecordFields, k) {
			f.Addf("form", "has a field that form F8 does not know; it has: %s", strings.Join(RecordFields, ", "))
			continue
		}
		f.Prose("form."+k, v, domain.MaxValue, false)
	}
	for _, k := range RecordFields[:RecordNeeded] {
		if residential && domain.Visible(in.Form[k]) == "" {
			f.Addf("form."+k, "is missing")
		}
	}
}

// ByUrgency is the order of the page of the day: what is urgent first, then by deadline.
const ByUrgency = "urgency"

// A HandoffQuery asks for a page of handoffs.
type HandoffQuery struct {
	Box    Box              // empty: both
	State  string           // empty: all; open, ended, Ours, Theirs, or the name of a stage
	Other  domain.BalaiCode // the balai at the other end; empty: any
	Case   domain.CaseID    // of one case here; empty: any
	Group  string           // of one collective handoff; empty: any
	Staff  domain.UserID    // assigned to; empty: anybody
	Late   bool             // only what is past its deadline
	Within int              // only what has its deadline within so many days, or past it; 0: all
	Order  string           // empty: newest first; ByUrgency
	Cursor string           // Next of the page before
	Limit  int              // 1 to 100; 0: 50

	Among []domain.HandoffID // only these; nil: any
}

// Custody says which balai is responsible for a case.
type Custody struct {
	Case    domain.CaseID    `json:"case"`
	Handle  string           `json:"handle" doc:"The case in the ledger"`
	Owner   domain.BalaiCode `json:"owner"`
	Epoch   uint64           `json:"epoch" doc:"Grows by one whenever the owner changes; 0: the ledger has never heard of the case"`
	Open    domain.HandoffID `json:"open,omitempty" doc:"The transfer under way"`
	Since   time.Time        `json:"since,omitzero"`
	AsOf    uint64           `json:"asOf" doc:"Number of the last event this answer rests on"`
	Strong  bool             `json:"strong"`
	Missing bool             `json:"missing,omitempty" doc:"Ours by the ledger, but the content is not here"`

	Checking bool `json:"checking,omitempty" doc:"The node was restored or has just started, so this may be out of date"`
}
