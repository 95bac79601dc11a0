package web

import (
	"cmp"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

// A consentQuestion is what askConsent reads out. The functions below make one, so that the same
// matter is asked in the same words on every page.
type consentQuestion struct {
	words   string
	person  string // who is asked, if the page knows the name
	hint    string
	givers  []string
	answers []string // if a "no" is kept too; without them, whoever is named has said yes

	optional             bool   // the form may be sent without a consent
	giverField, wayField string // if the page has other forms that ask; else givenBy and how
}

// toBeServed asks for the consent to processing.
func (v *visit) toBeServed() consentQuestion {
	return consentQuestion{words: v.t("consent.question.service"), hint: v.t("consent.onlyyes"), givers: casework.ConsentGivers}
}

// toShareFile asks whether the file may go to a balai, a partner or an office. Without a name it is the one that the form chooses.
func (v *visit) toShareFile(to string) consentQuestion {
	q := v.toBeServed()
	q.words = cmp.Or(v.tOf("consent.question.share", "to", to), v.t("consent.question.share.chosen"))
	return q
}

// toAgree asks about the matter that the form names.
func (v *visit) toAgree() consentQuestion {
	q := v.toBeServed()
	q.words = v.t("consent.question.named")
	return q
}

// toTell asks whether somebody may hear how the person is. Without a name it is whoever holds the code.
func (v *visit) toTell(name string) consentQuestion {
	question := cmp.Or(v.tOf("consent.question.tell", "name", name), v.t("consent.question.tell.holder"))
	return consentQuestion{words: question, hint: v.t("consent.onlyyes"), givers: caseload.NewsGivers}
}

func (q consentQuestion) withHint(hint string) consentQuestion {
	q.hint = cmp.Or(hint, q.hint)
	return q
}

func (q consentQuestion) in(giverField, wayField string) consentQuestion {
	q.giverField, q.wayField = giverField, wayField
	return q
}

// orLater lets somebody take back a click, which radio buttons alone do not.
func (q consentQuestion) orLater() consentQuestion {
	q.optional = true
	return q
}

func (v *visit) whomToAsk(person string) string {
	return cmp.Or(v.tOf("consent.askname", "name", person), v.t("consent.askthem"))
}

func (v *visit) giverOptions(q consentQuestion) []ui.Option {
	options := v.options("consent.givenby", q.givers...)
	if q.optional {
		options = append(options, ui.Option{Label: v.t("consent.notyet")})
	}
	return options
}

// wholeConsent refuses half an answer. Programs may leave the way out, but a page assumes none.
func wholeConsent(f *ui.Form, giverField, wayField string) error {
	var missing casework.Checker
	switch giver, way := f.Value(giverField), f.Value(wayField); {
	case giver != "":
		missing.Need(wayField, way, casework.MaxValue)
	case way != "" && !f.Values.Has(giverField):
		missing.Need(giverField, giver, casework.MaxValue)
	}
	return casework.Faulty(missing...)
}

// givenWords say who answered, and how.
func (v *visit) givenWords(givenBy, way string) string {
	if givenBy == "" {
		return ""
	}
	return joinNonEmpty(v.code("consent.givenby", givenBy), v.code("consent.way", way))
}
