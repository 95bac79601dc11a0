package publicrequest

import (
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/registers"
)

// ID names a request: 32 hex digits.
type ID string

var appointmentsTable = stored.Table[[]ID]{Name: table.Appointments}

var requestCodesTable = stored.Table[ID]{Name: table.RequestCodes}

// Number is what staff and asker call a request. It opens nothing. It is random, so that a request
// which somebody may not see leaves no gap.
func (id ID) Number() string { return "P-" + strings.ToUpper(string(id[:min(len(id), 6)])) }

// Limits of what one request holds. Lengths are in characters.
const (
	MaxNeed    = 1500
	MaxMessage = 500
	MaxLine    = 100

	maxAdded   = 8
	maxReplies = 20
	maxChanges = 24 // by the asker, a withdrawal apart
)

// The codes of a Submission. They are stored and travel.
var (
	Ages      = []string{"child", "adult", "older"}
	Relations = []string{"self", "family", "neighbour", "volunteer"}
)

// A Submission is what the asker typed.
type Submission struct {
	Complaint bool   `json:"complaint,omitempty"`
	Topic     string `json:"topic,omitempty" doc:"Of a complaint, as in the register of complaints"`
	Need      string `json:"need" doc:"What happened and what is needed"`
	Age       string `json:"age,omitempty" doc:"child, adult or older"`
	Name      string `json:"name,omitempty" doc:"Of the person who needs help"`
	Place     string `json:"place,omitempty" doc:"Where that person is"`
	Relation  string `json:"relation,omitempty" doc:"Who asks: self, family, neighbour or volunteer"`
	Asker     string `json:"asker,omitempty" doc:"Name of whoever asks"`
	Reach     string `json:"reach,omitempty" doc:"How to reach whoever asks"`
}

func (in Submission) check() (f domain.Checker) {
	f.OneOfOrEmpty("topic", in.Topic, registers.ComplaintTopics...)
	f.OneOfOrEmpty("age", in.Age, Ages...)
	f.Prose("need", in.Need, MaxNeed, true)
	f.Text("place", in.Place, MaxLine)
	f.Text("name", in.Name, MaxLine)
	f.OneOfOrEmpty("relation", in.Relation, Relations...)
	f.Text("asker", in.Asker, MaxLine)
	f.Text("reach", in.Reach, MaxLine)
	return f
}

// A DatedText is what the asker added, or what staff wrote back.
type DatedText struct {
	At     time.Time `json:"at"`
	Text   string    `json:"text"`
	OfCase bool      `json:"ofCase,omitempty" doc:"Written under a consent, and shown only while that holds"`
}

// The outcomes of a request.
const (
	Served     = "served"
	Referred   = "referred"
	Closed     = "closed" // withdrawn or not reached
	Spam       = "spam"
	BecameCase = "case"
)

// Outcomes are those that staff choose from when they close a request.
var Outcomes = []string{Served, Referred, Closed, Spam}

// A Card is the state of a request. It holds nothing that anybody typed.
type Card struct {
	ID          ID               `json:"id"`
	Complaint   bool             `json:"complaint,omitempty"`
	Bidang      referral.Bidang  `json:"bidang,omitempty"`
	At          time.Time        `json:"at" doc:"When it came"`
	WaitsFrom   time.Time        `json:"waitsFrom,omitzero" doc:"From when it waits for staff here"`
	Due         time.Time        `json:"due,omitzero" doc:"From when it waits for the head too"`
	Answered    time.Time        `json:"answered,omitzero" doc:"Absent again once the asker adds or withdraws"`
	Outcome     string           `json:"outcome,omitempty" doc:"served, referred, closed, spam, case, or passed if another balai answered"`
	AgreedBy    string           `json:"agreedBy,omitempty" doc:"Who agreed that the asker sees an outcome without a case"`
	AgreedHow   string           `json:"agreedHow,omitempty" doc:"How they said so, if that was noted"`
	Recalled    bool             `json:"recalled,omitempty" doc:"The balai that passed it here has taken it back"`
	Withdrawn   bool             `json:"withdrawn,omitempty"`
	Appointment Appointment      `json:"appointment,omitzero"`
	Cancelled   Appointment      `json:"cancelled,omitzero" doc:"The appointment that the balai called off, until there is another"`
	ToCall      bool             `json:"toCall,omitempty" doc:"Its day or hour was closed, and nobody has told the asker yet"`
	Case        domain.CaseID    `json:"case,omitempty"`
	From        domain.BalaiCode `json:"from,omitempty" doc:"The balai that passed it here"`
	To          domain.BalaiCode `json:"to,omitempty" doc:"The balai that it was passed to"`
	Bounced     domain.BalaiCode `json:"bounced,omitempty" doc:"The balai whose node did not take it"`
	Gone        bool             `json:"gone,omitempty" doc:"The balai in bounced is no member any more"`
	Unheard     bool             `json:"unheard,omitempty" doc:"The balai that passed it here has lost it, or is no member any more: the code shows nothing from here"`
	Network     string           `json:"network,omitempty" doc:"Equal for unanswered requests from one network"`
	Doubted     time.Time        `json:"doubted,omitzero" doc:"When unanswered words came that may tell of a danger"`
	Version     uint64           `json:"version"`
}

var plainCardsTable = stored.ReadOnly[Card]{Name: table.RequestCards}

// The states of a request, which are also the views of the list.
const (
	Waiting   = "waiting"
	Appointed = "appointments"
	Passed    = "passed"
	Answered  = "answered"
)

// States lists the states in the order of the work.
var States = []string{Waiting, Appointed, Passed, Answered}

func (c Card) state(now time.Time) string {
	switch {
	case !c.Answered.IsZero():
		return Answered
	case c.WaitsFrom.After(now) && c.To != "":
		return Passed
	case c.WaitsFrom.After(now) && c.Appointment.Day != "":
		return Appointed
	}
	return Waiting
}

// A PublicRequest is a request as staff see it.
type PublicRequest struct {
	Card
	Number    string      `json:"number"`
	State     string      `json:"state" doc:"waiting, appointments, passed or answered"`
	Said      Submission  `json:"said"`
	Added     []DatedText `json:"added,omitempty"`
	Replies   []DatedText `json:"replies,omitempty"`
	Confirmed bool        `json:"confirmed,omitempty" doc:"The asker will come to the appointment"`
	MayReply  bool        `json:"mayReply" doc:"A reply or an appointment would reach the asker"`
	Alike     int         `json:"alike,omitempty" doc:"Other unanswered requests from the same network"`
	Crowded   bool        `json:"crowded,omitempty" doc:"Its network had sent several before it, so it stands behind the others"`

	AskersNumber string `json:"askersNumber,omitempty" doc:"The number that the asker was given; another one if the request was passed here"`

	Free     []Appointment    `json:"free,omitempty" doc:"Of one request: the times that still have a place"`
	Warnings []domain.Warning `json:"warnings,omitempty" doc:"After a reply: its appointment is on a closed day, outside working hours, or full"`
}

// News is what a balai tells the holder of a code.
type News struct {
	Balai       domain.BalaiCode  `json:"balai,omitempty"` // that has the request now, if it is another one
	Appointment Appointment       `json:"appointment,omitzero"`
	Cancelled   Appointment       `json:"cancelled,omitzero"` // called off by the balai
	Replies     []DatedText       `json:"replies,omitempty"`
	Progress    caseload.Progress `json:"progress,omitzero"`
}

// Status is all that a code shows. It repeats nothing that the asker typed, because a code on paper
// may be found by somebody else.
type Status struct {
	News
	Code      string // in groups, for reading
	Number    string
	Complaint bool
	Received  domain.Day
	Added     int
	Withdrawn bool
	Confirmed bool
	Free      []Appointment // what the asker can book

	NoContact bool // the request named no way to reach the asker
}
