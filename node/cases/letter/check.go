package letter

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// Limits of a letter.
const (
	maxLetterParts = 40
	maxLetterRows  = 60
	maxCopies      = 30
)

// Check returns what is wrong with n.
func (n NewLetter) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", string(n.Kind), domain.StringsOf(Kinds()...)...)
	f.ID("case", string(n.Case))
	f.ID("handoff", string(n.Handoff))
	switch {
	case n.Case == "" && n.Handoff == "":
		f.Addf("case", "is missing, and so is handoff; one of them is needed")
	case n.Case == "" && n.Kind != AnswerLetter && n.Kind != HandoverLetter && n.Kind != ReferralLetter:
		f.Addf("case", "is missing")
	}
	return f
}

// Check returns what is wrong with q.
func (q Query) Check() []domain.FieldError {
	var f domain.Checker
	f.OneOfOrEmpty("kind", string(q.Kind), domain.StringsOf(Kinds()...)...)
	f.OneOfOrEmpty("state", string(q.State), domain.StringsOf(States()...)...)
	f.ID("case", string(q.Case))
	f.ID("handoff", string(q.Handoff))
	if _, err := strconv.Atoi(q.Year); q.Year != "" && (err != nil || len(q.Year) != 4) {
		f.Addf("year", "must be a year of four digits")
	}
	f.Text("number", q.Number, domain.MaxValue)
	_, err := paging.Limit(q.Limit)
	return append(f, domain.FieldErrors(err)...)
}

// Check returns what is wrong with p.
func (p Patch) Check() []domain.FieldError {
	var f domain.Checker
	if p.Nature != nil {
		f.OneOf("nature", string(*p.Nature), domain.StringsOf(OrdinaryLetter, UrgentLetter, SecretLetter)...)
	}
	for _, s := range []struct {
		field string
		text  *string
	}{{"subject", p.Subject}, {"enclosures", p.Enclosures}, {"class", p.Class}} {
		if s.text != nil {
			f.Text(s.field, *s.text, domain.MaxValue)
		}
	}
	if p.To != nil {
		f.Within("to", p.To.check())
	}
	checkParts(&f, p.Parts)
	if p.Copies != nil {
		checkLines(&f, "copies", *p.Copies)
	}
	return f
}

// CheckReceived returns what is wrong with l, which another balai made: its shape.
// Whether its seal is genuine is shown to whoever reads it.
func (l Letter) CheckReceived() []domain.FieldError {
	var f domain.Checker
	f.OneOf("kind", string(l.Kind), domain.StringsOf(Kinds()...)...)
	f.OneOf("nature", string(l.Nature), domain.StringsOf(OrdinaryLetter, UrgentLetter, SecretLetter)...)
	f.ID("handoff", string(l.Handoff))
	f.Need("number", l.Number, domain.MaxValue)
	f.Text("subject", l.Subject, domain.MaxValue)
	f.Within("to", l.To.check())
	checkParts(&f, l.Parts)
	if !l.State.Final() || l.Seal == nil || l.Head == nil || l.Signer == nil || l.Signed().IsZero() || !isCode(l.Code) {
		f.Addf("state", "is not that of a signed letter")
	}
	return f
}

func (a Addressee) check() []domain.FieldError {
	var f domain.Checker
	f.Text("name", a.Name, domain.MaxValue)
	f.Text("place", a.Place, domain.MaxValue)
	if a.Balai != "" && !domain.IsBalai(a.Balai) {
		f.Addf("balai", "is not the code of a balai")
	}
	return f
}

func checkParts(f *domain.Checker, parts []Part) {
	if len(parts) > maxLetterParts {
		f.Addf("parts", "are %d; at most %d are possible", len(parts), maxLetterParts)
		return
	}
	for i, p := range parts {
		at := domain.IndexedFieldName("parts", i)
		f.Need(at+".key", p.Key, domain.MaxValue)
		f.Text(at+".title", p.Title, domain.MaxValue)
		f.Text(at+".text", p.Text, domain.MaxText)
		if len(p.Rows) > maxLetterRows {
			f.Addf(at+".rows", "are %d; at most %d are possible", len(p.Rows), maxLetterRows)
			continue
		}
		for j, r := range p.Rows {
			f.Text(domain.IndexedFieldName(at+".rows", j)+".name", r.Name, domain.MaxValue)
			f.Text(domain.IndexedFieldName(at+".rows", j)+".value", r.Value, domain.MaxText)
		}
	}
}

func checkLines(f *domain.Checker, field string, lines []string) {
	if len(lines) > maxCopies {
		f.Addf(field, "are %d; at most %d are possible", len(lines), maxCopies)
		return
	}
	for i, s := range lines {
		f.Need(domain.IndexedFieldName(field, i), s, domain.MaxValue)
	}
}

// Ready returns what l still lacks before it can be checked, initialled or
// signed. Names are those of the person, which the cover of a secret letter
// must not tell; telling are words that would betray why it is secret.
func (l Letter) Ready(names, telling []string) []domain.FieldError {
	var f domain.Checker
	f.Need("subject", l.Subject, domain.MaxValue)
	f.Need("to.name", l.To.Name, domain.MaxValue)
	checkParts(&f, l.Parts)
	said := slices.ContainsFunc(l.Parts, func(p Part) bool { return p.Text != "" || len(p.Rows) > 0 })
	if !said {
		f.Addf("parts", "say nothing yet")
	}
	if l.Secret() {
		checkCover(&f, l, names, telling)
	}
	return f
}

// checkCover looks for what the cover of a secret letter must not say.
func checkCover(f *domain.Checker, l Letter, names, telling []string) {
	look := func(field, text string) {
		words := wordsOf(text)
		for _, n := range names {
			for _, token := range wordsOf(n) {
				if len(token) > 3 && slices.Contains(words, token) {
					f.Addf(field, "names the person; the cover of a secret letter has initials only")
					return
				}
			}
		}
		for _, t := range telling {
			if slices.Contains(words, strings.ToLower(t)) {
				f.Addf(field, "tells why the letter is confidential; that belongs on the annex")
				return
			}
		}
	}
	look("subject", l.Subject)
	look("enclosures", l.Enclosures)
	for i, c := range l.Copies {
		look(domain.IndexedFieldName("copies", i), c)
	}
	for i, p := range l.Parts {
		if p.Annex {
			continue
		}
		at := domain.IndexedFieldName("parts", i)
		look(at+".text", p.Text)
		for j, r := range p.Rows {
			look(domain.IndexedFieldName(at+".rows", j)+".value", r.Value)
		}
	}
}

// wordsOf returns the words of s in lower case.
func wordsOf(s string) []string {
	return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9') && r < 0x80
	})
}
