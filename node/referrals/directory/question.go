package directory

import (
	"regexp"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
)

// A Question is what several balai may be asked about somebody before anything of
// the person is sent (data level "Tingkat 1"). It holds codes only: no name, no
// number, no text, nothing that could name anybody.
type Question struct {
	AgeBand      string         `json:"ageBand,omitempty"`
	Sex          string         `json:"sex,omitempty"`
	Clusters     []string       `json:"clusters,omitempty"`
	Components   []string       `json:"components,omitempty" doc:"Of ATENSI: what is needed"`
	Capabilities []string       `json:"capabilities,omitempty"`
	Residential  bool           `json:"residential,omitempty" doc:"Needs a place to live"`
	Urgency      domain.Urgency `json:"urgency"`
	Region       string         `json:"region,omitempty" doc:"Kab/kota of origin"`
}

// questionOf returns the anonymous question about the person of b at a given time.
func questionOf(b caseload.Bundle, at time.Time) Question {
	w := wishOf(b, at)
	return Question{
		AgeBand:      b.Person.AgeBand(at),
		Sex:          w.Sex,
		Clusters:     w.Clusters,
		Components:   w.Components,
		Capabilities: w.Capabilities,
		Residential:  w.Residential,
		Urgency:      b.Case.Urgency,
		Region:       w.Region[:min(len(w.Region), 5)],
	}
}

// isBand is the shape of an age band, so that no text travels in its place.
var isBand = regexp.MustCompile(`^[0-9]{1,2}(-[0-9]{1,2}|\+)$`)

// Check returns what is wrong with q. It judges what another node sent.
func (q Question) Check() []domain.FieldError {
	var f domain.Checker
	if q.AgeBand != "" && !isBand.MatchString(q.AgeBand) {
		f.Addf("ageBand", "is not an age band")
	}
	f.OneOfOrEmpty("sex", q.Sex, "L", "P")
	checkFewCodes(&f, "clusters", q.Clusters, domain.MaxCodes, domain.IsCluster)
	checkFewCodes(&f, "components", q.Components, domain.MaxCodes, func(s string) bool { return slices.Contains(care.Components, s) })
	checkFewCodes(&f, "capabilities", q.Capabilities, maxCapabilities, isCapability)
	f.OneOf("urgency", string(q.Urgency), string(domain.Within24h), string(domain.Within3d), string(domain.NotUrgent))
	if q.Region != "" && (!domain.IsRegion(q.Region) || len(q.Region) > 5) {
		f.Addf("region", "is not the code of a region")
	}
	return f
}

// What may be answered to a Question. The words are stored and travel.
const (
	HasPlace  = "place"
	Waitlist  = "waiting list"
	HasNoRoom = "no"
)

// InquiryAnswers are all of them.
var InquiryAnswers = []string{HasPlace, Waitlist, HasNoRoom}

// A PlaceAnswer is what a balai answers to a Question. A yes holds a place, and the
// kepala balai still decides about the handoff.
type PlaceAnswer struct {
	Answer string     `json:"answer" doc:"place, waiting list or no"`
	From   domain.Day `json:"from,omitempty" doc:"Day from which there is a place, as far as is known"`
	Text   string     `json:"text,omitempty" doc:"Conditions, or advice"`
	At     time.Time  `json:"at,omitzero"`

	Hours     int       `json:"hours,omitempty" doc:"For how long a yes holds the place"`
	HeldUntil time.Time `json:"heldUntil,omitzero" doc:"Left out by nodes of earlier releases, which hold nothing"`
}

// Check returns what is wrong with a.
func (a PlaceAnswer) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("answer", a.Answer, InquiryAnswers...)
	f.Day("from", a.From)
	if a.Answer == HasPlace && a.From == "" {
		f.Addf("from", "is missing")
	}
	if a.Hours < 0 || a.Hours > longestHold {
		f.Addf("hours", "must be 1 to %d", longestHold)
	}
	f.Prose("text", a.Text, referral.MaxLetter, false)
	return f
}

// An Inquiry is a Question that this balai has asked about a case.
type Inquiry struct {
	ID       string        `json:"id"`
	Case     domain.CaseID `json:"case"`
	Question Question      `json:"question"`
	At       time.Time     `json:"at"`
	By       domain.UserID `json:"by"`
	Asked    []Asked       `json:"asked"`
}

var inquiriesTable = stored.Table[Inquiry]{Name: table.Inquiries}

// Asked is one balai that was asked.
type Asked struct {
	Balai   domain.BalaiCode `json:"balai"`
	Arrived time.Time        `json:"arrived,omitzero" doc:"When its node had the question; left out: on the way"`
	Answer  *PlaceAnswer     `json:"answer,omitempty"`
	End     string           `json:"end,omitempty" enum:"chosen,freeing,freed,untold" doc:"Once the search is over: it got the offer; it is being told, or was told, that its place is free; or it runs an earlier release, and somebody must telephone"`
}

// How the search ended for a balai that was asked. The words are stored.
const (
	Chosen  = "chosen"
	Freeing = "freeing"
	Freed   = "freed"
	Untold  = "untold"
)

// A HeardInquiry is a Question of another balai.
type HeardInquiry struct {
	ID       string           `json:"id"`
	From     domain.BalaiCode `json:"from"`
	Question Question         `json:"question"`
	At       time.Time        `json:"at"`
	Answer   *PlaceAnswer     `json:"answer,omitempty"`
	By       domain.UserID    `json:"by,omitempty"`
	Told     time.Time        `json:"told,omitzero" doc:"When the other balai's node had the answer"`
	Over     time.Time        `json:"over,omitzero" doc:"When the other balai said that its search is over"`
	Handoff  domain.HandoffID `json:"handoff,omitempty" doc:"Its offer, if that comes here. Otherwise the place is free again"`
}

var heardInquiriesTable = stored.Table[HeardInquiry]{Name: table.HeardInquiries}

// Waits reports whether the other balai still waits for an answer.
func (q HeardInquiry) Waits() bool { return q.Answer == nil && q.Over.IsZero() }

// checkAsked returns what is wrong with a list of balai to ask.
func checkAsked(self domain.BalaiCode, to []domain.BalaiCode) []domain.FieldError {
	var f domain.Checker
	if len(to) == 0 {
		f.Addf("to", "is missing")
	}
	if len(to) > maxAsked {
		f.Addf("to", "has %d entries; at most %d are possible", len(to), maxAsked)
		return f
	}
	for i, b := range to {
		if !domain.IsBalai(b) || b == self || slices.Contains(to[:i], b) {
			f.Addf(domain.IndexedFieldName("to", i), "is not another balai, or stands there twice")
		}
	}
	return f
}

// maxAsked is how many balai one question may go to: enough to find a place, few
// enough that nobody is asked for everybody.
const maxAsked = 8
