package danger

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A Sign is one reason for a mark.
type Sign struct {
	ID              string                      `json:"id" doc:"The same at every balai"`
	Kind            Kind                        `json:"kind" doc:"suicide plan, suicide attempt, suicidal thoughts, medical, threat, violence, harm, protection, incident or other"`
	Since           time.Time                   `json:"since"`
	By              domain.UserID               `json:"by,omitempty" account:"author"`
	Balai           domain.BalaiCode            `json:"balai"`
	Form            domain.Label                `json:"form,omitzero" doc:"Title of the form that was answered"`
	Sheet           string                      `json:"sheet,omitempty" doc:"Of that answer, if it is in this case"`
	Section         string                      `json:"section,omitempty"`
	Incident        string                      `json:"incident,omitempty" doc:"Its id, if it is in this case"`
	Draft           bool                        `json:"draft,omitempty" doc:"The answer was typed, and not saved"`
	Episode         bool                        `json:"episode,omitempty" doc:"It was written in another case of the person"`
	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"The group whose grant its section needs"`
}

// Bare is s without who wrote it, and where in the file.
func (s Sign) Bare() Sign {
	return Sign{ID: s.ID, Kind: s.Kind, Since: s.Since, Balai: s.Balai, Episode: s.Episode, Confidentiality: s.Confidentiality}
}

// Check returns what is wrong with s, which another balai made. That may know more kinds.
func (s Sign) Check() []domain.FieldError {
	var f domain.Checker
	f.NeedID("id", s.ID)
	f.Need("kind", string(s.Kind), 40)
	if s.Since.IsZero() {
		f.Addf("since", "is missing")
	}
	f.ID("by", string(s.By))
	f.NeedBalai("balai", s.Balai)
	f.Text("form.id", s.Form.ID, domain.MaxValue)
	f.Text("form.en", s.Form.EN, domain.MaxValue)
	f.ID("sheet", s.Sheet)
	f.Text("section", s.Section, 40)
	f.ID("incident", s.Incident)
	f.OneOfOrEmpty("secrecy", string(s.Confidentiality), domain.StringsOf(domain.ConfidentialityGroups...)...)
	return f
}

// KindsOf returns what some signs fear, the gravest first.
func KindsOf(signs []Sign) []Kind {
	var kinds []Kind
	for _, s := range signs {
		kinds = append(kinds, s.Kind)
	}
	return Sorted(kinds)
}

// A Mark is the danger of a person as one reader may know it. Without signs there is none.
type Mark struct {
	Signs    []Sign    `json:"signs,omitempty" doc:"Newest first"`
	Planned  time.Time `json:"planned,omitzero" doc:"When this balai made a safety plan, if it is not older than the newest sign"`
	Told     []Told    `json:"told,omitempty" doc:"Who must know of it"`
	Unread   bool      `json:"unread,omitempty" doc:"You are among them, and have not said that you know"`
	MayLower bool      `json:"mayLower,omitempty"`
}

// Stands reports whether the person is marked.
func (m Mark) Stands() bool { return len(m.Signs) > 0 }

// Kinds returns what is feared, the gravest first.
func (m Mark) Kinds() []Kind { return KindsOf(m.Signs) }

// Has reports whether a sign stands.
func (m Mark) Has(id string) bool {
	return slices.ContainsFunc(m.Signs, func(s Sign) bool { return s.ID == id })
}

// Told is somebody who must know of a mark.
type Told struct {
	User  domain.UserID `json:"user"`
	Name  string        `json:"name"`
	As    string        `json:"as" doc:"Their role, their part in the team, or duty"`
	Knows time.Time     `json:"knows,omitzero" doc:"Since when they know all its signs"`
}

// OnDuty is the As of somebody who is told only because they are on duty.
const OnDuty = "duty"

// A Reading says since when somebody knows of each sign.
type Reading struct {
	User  domain.UserID        `json:"user"`
	Signs map[string]time.Time `json:"signs"`
}

// Why a mark is lowered. The words are stored.
const (
	Reassessed = "assessment"
	Slip       = "slip"
)

// A Lowering takes signs away.
type Lowering struct {
	Signs  []string `json:"signs" doc:"Ids of the signs. One that has come since stays"`
	Reason string   `json:"reason" doc:"assessment: a new one is signed. slip: it was written by mistake"`
	Words  string   `json:"words" doc:"Why, for whoever reads the case"`
}

// Check returns what is wrong with l.
func (l Lowering) Check() []domain.FieldError {
	var f domain.Checker
	if len(l.Signs) == 0 {
		f.Addf("signs", "is missing")
	}
	for i, id := range l.Signs {
		f.NeedID(domain.IndexedFieldName("signs", i), id)
	}
	f.OneOf("reason", l.Reason, Reassessed, Slip)
	f.Reason("words", l.Words, 10)
	return f
}

// Lowered is a lowering that has happened.
type Lowered struct {
	Kinds  []Kind           `json:"kinds"`
	Reason string           `json:"reason"`
	Words  string           `json:"words"`
	At     time.Time        `json:"at"`
	By     domain.UserID    `json:"by,omitempty"`
	Balai  domain.BalaiCode `json:"balai"`
}
