package partnerintake

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// ID names a referral.
type ID string

// State is how far a referral is. The words are stored.
type State string

// The states. The balai sees nothing of a referral before Sent.
const (
	Draft     State = "draft"
	Checking  State = "checking"
	Initials  State = "initials"
	Signing   State = "signing"
	Sent      State = "sent"
	Accepted  State = "accepted"
	Declined  State = "declined"
	Withdrawn State = "withdrawn"

	// Received stands for Accepted and Declined where the partner may not know which. It is never stored.
	Received State = "received"
)

// Chain is the way of a referral through the partner's office.
var Chain = []State{Draft, Checking, Initials, Signing, Sent}

// chainRights says who takes a referral from a state to the next.
var chainRights = map[State]Right{Draft: MayDraft, Checking: MayCheck, Initials: MayInitial, Signing: MaySign}

// Unsent reports whether a referral is still in the partner's office.
func (s State) Unsent() bool { return chainRights[s] != "" }

// MaxText is the most characters of a need, an answer or a message.
const MaxText = 2000

// MaxNumber is the most characters of the number of a letter.
const MaxNumber = 60

const (
	maxEntries  = 100 // steps, messages or visits of one referral
	maxPending  = 200 // unanswered referrals of one partner
	newsDays    = 7   // to tell a sender on paper what happened
	firstVisit  = 30  // days after the person left
	visitMargin = 30  // days by which a visit may come before its month
)

// ReferralText is what a partner writes about the person whom it sends.
type ReferralText struct {
	Number          string                        `json:"number,omitempty" doc:"The partner's own; needed to send it"`
	Name            string                        `json:"name,omitempty"`
	Born            string                        `json:"born,omitempty" doc:"2015-08-17, 2015-08 or 2015"`
	Sex             string                        `json:"sex,omitempty" doc:"L or P"`
	NIK             string                        `json:"nik,omitempty"`
	Address         string                        `json:"address,omitempty"`
	Phone           string                        `json:"phone,omitempty"`
	Need            string                        `json:"need,omitempty" doc:"Required"`
	Bidang          referral.Bidang               `json:"bidang,omitempty" doc:"rehabilitasi, jaminan, pemberdayaan or kemiskinan"`
	Urgency         domain.Urgency                `json:"urgency,omitempty"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	Recommends      bool                          `json:"recommends,omitempty" doc:"It is a letter of recommendation, as a Dinsos writes"`
	Agrees          string                        `json:"agrees,omitempty" doc:"Who agreed, by the partner's word, that it hears back: person or guardian"`
	AgreesHow       string                        `json:"agreesHow,omitempty" doc:"How, by the partner's word; as for other consents"`

	Safety care.SafetyReport `json:"safety,omitzero" doc:"Allergies, medicines and warnings, also those of later messages"`
}

// ConsentGivers are who can agree that a partner hears back. A relative cannot: the person may be hiding from them.
var ConsentGivers = caseload.NewsGivers

// claims are what t says of the person. The source of each is the name of its field.
func (t ReferralText) claims() []domain.IdentityDetail {
	return slices.DeleteFunc([]domain.IdentityDetail{
		{Source: "name", Kind: domain.DetailName, Value: t.Name},
		{Source: "born", Kind: domain.DetailBorn, Value: t.Born},
		{Source: "sex", Kind: domain.DetailSex, Value: t.Sex},
		{Source: "nik", Kind: domain.DetailNIK, Value: t.NIK},
		{Source: "address", Kind: domain.DetailAddress, Value: t.Address},
		{Source: "phone", Kind: domain.DetailPhone, Value: t.Phone},
	}, func(c domain.IdentityDetail) bool { return c.Value == "" })
}

// check is as strict as an intake, so that whatever was sent can become a case.
func (t ReferralText) check(today domain.Day) (f domain.Checker) {
	f.Text("number", t.Number, MaxNumber)
	for _, c := range t.claims() {
		c.Standing = domain.Stated
		for _, fault := range append(c.Check(), domain.CheckBirths("", []domain.IdentityDetail{c}, today)...) {
			f = append(f, domain.FieldError{Field: c.Source, Words: fault.Words})
		}
	}
	f.Prose("need", t.Need, MaxText, true)
	f = append(f, t.Safety.Check()...)
	t.Bidang.Check(&f)
	ReferralConsent{t.Agrees, t.AgreesHow}.check(&f)
	return append(f, checkUrgencyAndConfidentiality(t.urgency(), t.Confidentiality)...)
}

func checkUrgencyAndConfidentiality(u domain.Urgency, groups []domain.ConfidentialityGroup) []domain.FieldError {
	return domain.Case{Urgency: u, Confidentiality: groups, Basis: domain.ByPublicTask}.Check(nil)
}

func (t ReferralText) urgency() domain.Urgency { return cmp.Or(t.Urgency, domain.NotUrgent) }

// A ChainStep says who moved a referral in the partner's office.
type ChainStep struct {
	From State     `json:"from"`
	By   string    `json:"by" doc:"A name"`
	At   time.Time `json:"at"`
	Why  string    `json:"why,omitempty" doc:"Set if it was sent back to its writer"`
}

// A PartnerMessage is one line of the correspondence about a referral.
type PartnerMessage struct {
	FromBalai bool       `json:"fromBalai,omitempty"`
	By        string     `json:"by" doc:"A name"`
	At        time.Time  `json:"at"`
	Text      string     `json:"text"`
	Due       domain.Day `json:"due,omitempty" doc:"The balai asks for an answer by then"`
	Print     string     `json:"print,omitempty" doc:"By which a program's message that comes again is known"`
}

func (m PartnerMessage) check() error {
	var f domain.Checker
	f.Prose("message", m.Text, MaxText, true)
	f.Day("due", m.Due)
	return domain.JoinFieldErrors(f...)
}

// A ReferralAnswer is what the balai answered.
type ReferralAnswer struct {
	Number string    `json:"number" doc:"Random, so that no gap tells of another referral"`
	Text   string    `json:"text,omitempty"`
	By     string    `json:"by" doc:"A name"`
	At     time.Time `json:"at"`
}

// ReferralFile is all that is personal about a referral. It lies under a key of its own.
type ReferralFile struct {
	ReferralText
	Steps    []ChainStep      `json:"steps,omitempty"`
	Messages []PartnerMessage `json:"messages,omitempty"`
	Answer   *ReferralAnswer  `json:"answer,omitempty"`
	Refusal  ReferralConsent  `json:"refusalConsent,omitzero" doc:"Who agreed that the partner hears of a refusal, and how"`
	Visits   []care.Visit     `json:"visits,omitempty" doc:"Those of the partner"`

	Documents []ReferralDocument `json:"documents,omitempty" doc:"That the partner's program sent"`
	Subject   Subject            `json:"subject,omitempty" doc:"How the partner's program identifies the person; later messages are compared with it"`
}

var partnerReferralsTable = stored.Table[ReferralFile]{Name: table.PartnerReferrals}

// A Card is what lists and the task index need of a referral. It outlives the file, and names no person.
type Card struct {
	ID              ID                            `json:"id"`
	Partner         domain.BalaiCode              `json:"partner"`
	Number          string                        `json:"number,omitempty"`
	State           State                         `json:"state"`
	Writer          domain.UserID                 `json:"writer,omitempty"` // an agent; empty if it came on paper
	Urgency         domain.Urgency                `json:"urgency,omitempty"`
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	Discreet        bool                          `json:"discreet,omitempty"` // the partner itself called it secret
	Sent            time.Time                     `json:"sent,omitzero"`
	Due             time.Time                     `json:"due,omitzero"`
	Answered        time.Time                     `json:"answered,omitzero"`
	Changed         time.Time                     `json:"changed"`
	Case            domain.CaseID                 `json:"case,omitempty"`
	Consent         domain.ConsentID              `json:"consent,omitempty"`  // of that case, if the person agreed for this very referral
	Recalled        bool                          `json:"recalled,omitempty"` // the partner withdrew it without knowing that it was answered
	// how many messages, visits and withdrawals came from the partner
	Arrivals int        `json:"arrivals,omitempty"`
	Tells    bool       `json:"tells,omitempty"`    // the person agreed that the partner hears of a refusal
	Told     string     `json:"told,omitempty"`     // the last stage that a sender on paper was told
	Unread   time.Time  `json:"unread,omitzero"`    // since when something of the partner waits to be read
	Asked    domain.Day `json:"asked,omitempty"`    // until when the balai waits for the answer to a question
	Shredded bool       `json:"shredded,omitempty"` // the file is gone, or about to go

	Edits      int             `json:"edits,omitempty"`      // how often its draft was changed: the version of the text
	StandIns   []domain.UserID `json:"standIns,omitempty"`   // take the next step, because nobody whose step it is can sign in
	Stranded   bool            `json:"stranded,omitempty"`   // nobody at the partner can take the next step
	Introduced bool            `json:"introduced,omitempty"` // its case knows who referred
	Print      string          `json:"print,omitempty"`      // of what a program handed in, to tell the same message from another

	Withdrawn time.Time `json:"withdrawn,omitzero"` // before an answer; zero in a card of 0.7 or earlier
	Doubted   time.Time `json:"doubted,omitzero"`   // when the partner last wrote words that may tell of a danger

	Labels    Labels `json:"labels,omitempty"`
	Documents int    `json:"documents,omitempty"` // how many its file has
	Filed     int    `json:"filed,omitempty"`     // and how many of them its case
	ByAge     bool   `json:"byAge,omitempty"`     // it counts as pending for discreetDays
	Aged      bool   `json:"aged,omitempty"`      // and those are over

	Format int            `json:"format,omitempty"` // of a card that a program made; see cardFormat
	Later  []string       `json:"later,omitempty"`  // the prints of a program's later messages
	ReadBy time.Time      `json:"readBy,omitzero"`  // something urgent came after the answer, and must be read by then
	Erased *erasedSubject `json:"erased,omitempty"`
	Review ReviewReason   `json:"review,omitempty"` // why a supervisor should check it
	Twin   string         `json:"twin,omitempty"`   // for ReviewSplit: the number of the other referral
}

var PartnerReferralCardsTable = stored.Table[Card]{Name: table.PartnerReferralCards}

// Outsider is the partner of a card as consents name it.
func (k Card) Outsider(balai domain.BalaiCode, name string) caseload.Outsider {
	return caseload.Outsider{Key: string(balai) + " " + string(k.Partner), Name: name, Under: k.Consent}
}

// MayOweNews reports whether Owed depends on the progress of the case.
func (k Card) MayOweNews() bool { return k.Writer == "" && k.Consent != "" && !k.Shredded }

func (k *Card) markUnread(now time.Time) { k.Unread, k.Arrivals = cmp.Or(k.Unread, now), k.Arrivals+1 }

func (k *Card) doubt(now time.Time, words ...string) {
	if danger.Suspected(words...) {
		k.Doubted = now
	}
}

// MayTellOfDanger reports whether words that may tell of a danger are still unanswered or unread.
func (k Card) MayTellOfDanger() bool {
	return !k.Doubted.IsZero() && (k.State == Sent || !k.Unread.IsZero() && !k.Doubted.Before(k.Unread))
}

// markRead does nothing if more has arrived than the reader saw.
func (k *Card) markRead(seen int) {
	if seen == k.Arrivals {
		k.Unread, k.ReadBy = time.Time{}, time.Time{}
	}
}

// stageOf is the furthest that p tells, or "".
func stageOf(p caseload.Progress) (stage string, day domain.Day) {
	switch {
	case p.Left != "":
		return "left", p.Left
	case p.Referred != "":
		return "referred", p.Referred
	case p.Served != "":
		return "served", p.Served
	case p.Accepted != "":
		return string(Accepted), p.Accepted
	}
	return "", ""
}

// What the balai can owe a partner.
const (
	OwesAnswer  = "answer"
	OwesReading = "reading" // of a message, a visit or a withdrawal
	OwesRefusal = "refusal" // to the person, because the partner may not hear of it
	OwesNews    = "news"    // to a sender on paper, who may have no account to look it up
)

// Owed returns what the balai owes the partner next, and by when.
func (k Card) Owed(p caseload.Progress, zone *time.Location) (what string, due time.Time) {
	stage, day := stageOf(p)
	if k.State == Declined {
		stage, day = string(Declined), domain.DayOf(k.Answered.In(zone))
	}
	switch {
	case k.Shredded:
	case k.State == Sent:
		return OwesAnswer, k.Due
	case !k.Unread.IsZero():
		return OwesReading, cmp.Or(k.ReadBy, k.Unread.AddDate(0, 0, newsDays))
	case k.State == Declined && !k.Tells && k.Told == "":
		return OwesRefusal, k.Answered.Add(k.Urgency.Term())
	case k.Writer == "" && stage != "" && stage != k.Told:
		return OwesNews, day.Plus(newsDays + 1).In(zone).Add(-time.Minute)
	}
	return "", time.Time{}
}

// An InboundReferral is a referral as one reader may see it.
type InboundReferral struct {
	ID          ID               `json:"id"`
	Partner     domain.BalaiCode `json:"partner"`
	PartnerName string           `json:"partnerName"`
	State       State            `json:"state" doc:"sent, accepted, declined or withdrawn"`
	Sent        time.Time        `json:"sent,omitzero"`
	Paper       bool             `json:"paper,omitempty" doc:"Staff entered it"`
	ReferralFile
	Veiled     bool              `json:"veiled,omitempty" doc:"You may not read it, or it was deleted: only its number is given"`
	Progress   caseload.Progress `json:"progress,omitzero" doc:"What the partner may hear"`
	Hears      bool              `json:"hears,omitempty" doc:"The partner sees more than that it was received"`
	Case       domain.CaseID     `json:"case,omitempty"`
	Recalled   bool              `json:"recalled,omitempty" doc:"The partner withdrew it without knowing that it was answered"`
	Arrivals   int               `json:"arrivals,omitempty" doc:"How many messages, visits and withdrawals came from the partner"`
	CaseNumber string            `json:"caseNumber,omitempty"`
	Owed       string            `json:"owed,omitempty" doc:"What the balai owes the partner: answer, reading, news, or refusal (to be told to the person)"`
	Due        time.Time         `json:"due,omitzero" doc:"By when"`

	Withheld bool         `json:"withheld,omitempty" doc:"A program sent it, so only those who read cases see more than sender, number, urgency and deadline"`
	Review   ReviewReason `json:"review,omitempty" doc:"An earlier release may have filed it wrongly: mixed, split or cancelled"`
	Twin     string       `json:"twin,omitempty" doc:"With split: the number of the same person's referral that is not confidential"`

	edits    int
	standIns []domain.UserID
	stranded bool
	labels   Labels
}

// Version is what PartnerService.Draft needs to change the text.
func (r InboundReferral) Version() int { return r.edits }

// Stranded reports whether nobody at the partner can take the next step.
func (r InboundReferral) Stranded() bool { return r.stranded }

// Stage is the state, or for an accepted person how far they are: served, referred or left.
func (r InboundReferral) Stage() (stage string, day domain.Day) {
	stage, day = stageOf(r.Progress)
	return cmp.Or(stage, string(r.State)), day
}

// Claims are what the referral says of the person, as a case keeps it.
func (r InboundReferral) Claims() []domain.IdentityDetail {
	claims := r.claims()
	for i := range claims {
		claims[i].Source, claims[i].Standing = r.PartnerName, domain.Stated
	}
	return claims
}

// TakesMessages reports whether the partner and the balai can write to each other about r.
func (r InboundReferral) TakesMessages() bool {
	return r.Hears && (r.State == Sent || r.State == Accepted) && r.Progress.Referred == ""
}

// Asked returns what the balai asked for and the partner has not answered, or nil.
func (r InboundReferral) Asked() *PartnerMessage {
	for _, m := range slices.Backward(r.Messages) {
		if !m.FromBalai || !r.TakesMessages() {
			break
		}
		if m.Due != "" {
			return &m
		}
	}
	return nil
}

// PartnerDue is by when the partner should answer or visit, or "".
func (r InboundReferral) PartnerDue() domain.Day {
	if asked := r.Asked(); asked != nil {
		return asked.Due
	}
	return r.NextVisit()
}

// NextVisit is when the partner should visit the person next, or "".
func (r InboundReferral) NextVisit() domain.Day {
	if !r.Progress.Aftercare {
		return ""
	}
	if len(r.Visits) == 0 {
		return r.Progress.Left.Plus(firstVisit)
	}
	for _, month := range care.AftercareMonths {
		if !slices.ContainsFunc(r.Visits, func(v care.Visit) bool { return v.Month >= month }) {
			return r.Progress.Left.Months(month)
		}
	}
	return ""
}

func (r InboundReferral) hasNumber(text string) bool {
	numbers := r.Number
	if r.Answer != nil {
		numbers += "|" + r.Answer.Number
	}
	return strings.Contains(caseload.FoldNumber(numbers), caseload.FoldNumber(text))
}
