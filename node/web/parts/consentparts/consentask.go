package consentparts

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// A Question is what Ask reads out. The functions below make one, so that the same
// matter is asked in the same words on every page.
type Question struct {
	words   string
	Person  string // who is asked, if the page knows the name
	Hint    string
	givers  []string
	Answers []string // if a "no" is kept too; without them, whoever is named has said yes

	refusal              ui.NavItem // leads to the form that records a "no", if this one cannot
	optional             bool       // the form may be sent without a consent
	giverField, wayField string     // if the page has other forms that ask; else givenBy and how
}

// ToBeServed asks for the consent to processing.
func ToBeServed(v *web.PageRequest) Question {
	return Question{words: v.T("consent.question.service"), Hint: v.T("consent.onlyyes"), givers: domain.ConsentGivers}
}

// ToShareFile asks whether the file may go to a balai, a partner or an office. Without a name it is the one that the form chooses.
func ToShareFile(v *web.PageRequest, to string) Question {
	q := ToBeServed(v)
	q.words = cmp.Or(v.TOf("consent.question.share", "to", to), v.T("consent.question.share.chosen"))
	return q
}

// ToTell asks whether somebody may hear how the person is. Without a name it is whoever holds the code.
func ToTell(v *web.PageRequest, name string) Question {
	question := cmp.Or(v.TOf("consent.question.tell", "name", name), v.T("consent.question.tell.holder"))
	return Question{words: question, Hint: v.T("consent.onlyyes"), givers: caseload.NewsGivers}
}

func (q Question) WithHint(hint string) Question {
	q.Hint = cmp.Or(hint, q.Hint)
	return q
}

func (q Question) In(giverField, wayField string) Question {
	q.giverField, q.wayField = giverField, wayField
	return q
}

// OrLater lets somebody take back a click, which radio buttons alone do not.
func (q Question) OrLater() Question {
	q.optional = true
	return q
}

// OrRefusal adds a link to the form on which the case of the page gets a refusal of a scope.
func (q Question) OrRefusal(v *web.PageRequest, scope string) Question {
	q.refusal.Href = v.CasePath("persetujuan") + "?hal=" + scope + "&jawab=" + caseload.Refuses
	q.refusal.Label = v.T("consent.refusal.record")
	return q
}

func whomToAsk(v *web.PageRequest, person string) string {
	return cmp.Or(v.TOf("consent.askname", "name", person), v.T("consent.askthem"))
}

func giverOptions(v *web.PageRequest, q Question) []ui.Option {
	options := v.Options("consent.givenby", q.givers...)
	if q.optional {
		options = append(options, ui.Option{Label: v.T("consent.notyet")})
	}
	return options
}

// WholeConsent refuses half an answer. Programs may leave the way out, but a page assumes none.
func WholeConsent(f *ui.Form, giverField, wayField string) error {
	var missing domain.Checker
	switch giver, way := f.Value(giverField), f.Value(wayField); {
	case giver != "":
		missing.Need(wayField, way, domain.MaxValue)
	case way != "" && !f.Values.Has(giverField):
		missing.Need(giverField, giver, domain.MaxValue)
	}
	return domain.JoinFieldErrors(missing...)
}

// GivenWords say who answered, and how.
func GivenWords(v *web.PageRequest, givenBy, way string) string {
	if givenBy == "" {
		return ""
	}
	return format.JoinNonEmpty(v.Code("consent.givenby", givenBy), v.Code("consent.way", way))
}

// ToAgree asks about the matter that the form names.
func ToAgree(v *web.PageRequest) Question {
	q := ToBeServed(v)
	q.words = v.T("consent.question.named")
	return q
}

// ToRenew asks again about the matters that the form names. For a child, the child is not among the answers.
func ToRenew(v *web.PageRequest, isChild bool) Question {
	q := ToAgree(v)
	if isChild {
		q.Person = v.T("consent.renew.guardian")
		q.givers = slices.DeleteFunc(slices.Clone(q.givers), func(giver string) bool { return giver == "person" })
	}
	return q
}

// Added says that a consent was recorded, and whether it counts.
func Added(v *web.PageRequest, c domain.Consent) string {
	switch {
	case c.Refused:
		return v.T("consent.added.refusal")
	case !c.Withdrawn.IsZero():
		return v.T("consent.added.ended")
	case c.NeedsGuardian:
		return v.T("consent.added.child")
	}
	return v.T("consent.added")
}

// A Choice is one question of a consent, for the field page, whose script cannot draw Ask.
type Choice struct {
	Label   string
	Options []ui.Option
}

// YesOrNo asks whether the person agrees, on the forms that also record a refusal.
func YesOrNo(v *web.PageRequest) Choice {
	return Choice{Label: v.T("consent.answer"), Options: v.Options("consent.answer", caseload.ConsentAnswers...)}
}

// Choices asks who answered, and how.
func Choices(v *web.PageRequest) (giver, way Choice) {
	giver = Choice{v.T("consent.givenby"), v.Options("consent.givenby", "person", "guardian", "family")}
	way = Choice{v.T("consent.how"), v.Options("consent.how", caseload.AnswerWays...)}
	return giver, way
}
