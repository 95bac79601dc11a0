package directory

import (
	"regexp"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
)

// A Question is what several balai may be asked about somebody before anything of
// the person is sent (data level "Tingkat 1"). It holds codes only: no name, no
// number, no text, nothing that could name anybody.
type Question struct {
	AgeBand      string           `json:"ageBand,omitempty"`
	Sex          string           `json:"sex,omitempty"`
	Clusters     []string         `json:"clusters,omitempty"`
	Components   []string         `json:"components,omitempty" doc:"Of ATENSI: what is needed"`
	Capabilities []string         `json:"capabilities,omitempty"`
	Residential  bool             `json:"residential,omitempty" doc:"Needs a place to live"`
	Urgency      casework.Urgency `json:"urgency"`
	Region       string           `json:"region,omitempty" doc:"Kab/kota of origin"`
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
func (q Question) Check() []casework.Fault {
	var f casework.Checker
	if q.AgeBand != "" && !isBand.MatchString(q.AgeBand) {
		f.Addf("ageBand", "is not an age band")
	}
	f.OneOfOrEmpty("sex", q.Sex, "L", "P")
	checkFewCodes(&f, "clusters", q.Clusters, casework.MaxCodes, casework.IsCluster)
	checkFewCodes(&f, "components", q.Components, casework.MaxCodes, func(s string) bool { return slices.Contains(care.Components, s) })
	checkFewCodes(&f, "capabilities", q.Capabilities, maxCapabilities, isCapability)
	f.OneOf("urgency", string(q.Urgency), string(casework.Within24h), string(casework.Within3d), string(casework.NotUrgent))
	if q.Region != "" && (!casework.IsRegion(q.Region) || len(q.Region) > 5) {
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
	Answer string       `json:"answer" doc:"place, waiting list or no"`
	From   casework.Day `json:"from,omitempty" doc:"Day from which there is a place, as far as is known"`
	Text   string       `json:"text,omitempty" doc:"Conditions, or advice"`
	At     time.Time    `json:"at,omitzero"`

	Hours     int       `json:"hours,omitempty" doc:"For how long a yes holds the place"`
	HeldUntil time.Time `json:"heldUntil,omitzero" doc:"Left out by nodes of earlier releases, which hold nothing"`
}

// Check returns what is wrong with a.
func (a PlaceAnswer) Check() []casework.Fault {
	var f casework.Checker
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
	ID       string          `json:"id"`
	Case     casework.CaseID `json:"case"`
	Question Question        `json:"question"`
	At       time.Time       `json:"at"`
	By       casework.UserID `json:"by"`
	Asked    []Asked         `json:"asked"`
}

// Asked is one balai that was asked.
type Asked struct {
	Balai   casework.BalaiCode `json:"balai"`
	Arrived time.Time          `json:"arrived,omitzero" doc:"When its node had the question; left out: on the way"`
	Answer  *PlaceAnswer       `json:"answer,omitempty"`
	End     string             `json:"end,omitempty" enum:"chosen,freeing,freed,untold" doc:"Once the search is over: it got the offer; it is being told, or was told, that its place is free; or it runs an earlier release, and somebody must telephone"`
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
	ID       string             `json:"id"`
	From     casework.BalaiCode `json:"from"`
	Question Question           `json:"question"`
	At       time.Time          `json:"at"`
	Answer   *PlaceAnswer       `json:"answer,omitempty"`
	By       casework.UserID    `json:"by,omitempty"`
	Told     time.Time          `json:"told,omitzero" doc:"When the other balai's node had the answer"`
	Over     time.Time          `json:"over,omitzero" doc:"When the other balai said that its search is over"`
	Handoff  casework.HandoffID `json:"handoff,omitempty" doc:"Its offer, if that comes here. Otherwise the place is free again"`
}

// Waits reports whether the other balai still waits for an answer.
func (q HeardInquiry) Waits() bool { return q.Answer == nil && q.Over.IsZero() }

// checkAsked returns what is wrong with a list of balai to ask.
func checkAsked(self casework.BalaiCode, to []casework.BalaiCode) []casework.Fault {
	var f casework.Checker
	if len(to) == 0 {
		f.Addf("to", "is missing")
	}
	if len(to) > maxAsked {
		f.Addf("to", "has %d entries; at most %d are possible", len(to), maxAsked)
		return f
	}
	for i, b := range to {
		if !casework.IsBalai(b) || b == self || slices.Contains(to[:i], b) {
			f.Addf(casework.Indexed("to", i), "is not another balai, or stands there twice")
		}
	}
	return f
}

// maxAsked is how many balai one question may go to: enough to find a place, few
// enough that nobody is asked for everybody.
const maxAsked = 8
