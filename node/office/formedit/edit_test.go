package formedit_test

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/formedit"
)

// inUseAndCopy returns a built-in form, and a balai's copy of it.
func inUseAndCopy(t *testing.T, code string) (was, own forms.Form) {
	t.Helper()
	was, _ = forms.Current(forms.BuiltIn(), code, time.Now())
	text, err := json.Marshal(was)
	if err == nil {
		own, err = forms.Read(text)
	}
	if err != nil {
		t.Fatal(err)
	}
	own.Balai = "TMG"
	return was, own
}

// asItIs is the edit of somebody who opens a question and saves it.
func asItIs(f forms.Form, at formedit.Place) formedit.QuestionEdit {
	section, _ := f.Section(at.Section)
	q, _ := section.Field(at.Field)
	in := formedit.QuestionEdit{
		Wording:  formedit.Wording{Text: q.Label.ID, Hint: q.Hint.ID},
		Required: q.Required, Scored: formedit.IsScored(f, at), Unit: q.Unit, Min: q.Min, Max: q.Max, When: q.When,
		Answers: map[string]formedit.AnswerEdit{},
	}
	for _, o := range formedit.Answers(f, q) {
		in.Answers[o.Code] = formedit.AnswerEdit{Text: o.ID, Points: o.Points, Danger: formedit.DangerOf(q, o.Code)}
	}
	return in
}

func eachQuestion(f forms.Form, do func(formedit.Place, forms.Field)) {
	for _, s := range f.Sections {
		for _, q := range s.Fields {
			do(formedit.Place{Section: s.Key, Field: q.Key}, q)
		}
	}
}

func TestSavingAQuestionUnchangedChangesNothing(t *testing.T) {
	for _, f := range forms.BuiltIn() {
		was, own := inUseAndCopy(t, f.Code)
		eachQuestion(was, func(at formedit.Place, _ forms.Field) {
			if err := formedit.EditQuestion(&own, at, asItIs(own, at)); err != nil {
				t.Errorf("%s %v: %v", f.Code, at, err)
			}
		})
		if changes, effects := own.Changes(was), formedit.Effects(forms.NewHistory(was), was, own); len(changes)+len(effects) > 0 {
			t.Errorf("%s: %v, %v", f.Code, changes, effects)
		}
	}
}

func TestEveryBuiltInDangerRuleIsGuarded(t *testing.T) {
	for _, f := range forms.BuiltIn() {
		for section, rules := range f.DangerRules() {
			for key := range rules {
				was, own := inUseAndCopy(t, f.Code)
				err := formedit.RetireQuestion(&own, formedit.Place{Section: section, Field: key})
				if err != nil || len(own.Weakens(was)) == 0 {
					t.Errorf("%s can lose %s.%s without the head: %v", f.Code, section, key, err)
				}
			}
		}
	}
}

func TestWhatAChangeDoes(t *testing.T) {
	suicide := formedit.Place{Section: "keselamatan", Field: "bunuh_diri"}
	edit := func(change func(*formedit.QuestionEdit)) func(*forms.Form) error {
		return func(f *forms.Form) error {
			in := asItIs(*f, suicide)
			change(&in)
			return formedit.EditQuestion(f, suicide, in)
		}
	}
	for name, c := range map[string]struct {
		code string
		edit func(*forms.Form) error
		want formedit.EffectKind
	}{
		"rewording":       {"F2", edit(func(q *formedit.QuestionEdit) { q.Text = "Ingin mati?" }), formedit.DangerChanged},
		"retired choice":  {"F2", edit(func(q *formedit.QuestionEdit) { delete(q.Answers, "rencana") }), formedit.DangerWeakened},
		"not required":    {"F2", edit(func(q *formedit.QuestionEdit) { q.Required = false }), formedit.DangerWeakened},
		"harmless choice": {"F2", edit(func(q *formedit.QuestionEdit) { q.Answers["rencana"] = q.Answers["tidak"] }), formedit.DangerWeakened},
		"condition": {"F2", edit(func(q *formedit.QuestionEdit) {
			q.When = &forms.When{Field: "ancaman", Is: []string{forms.Yes}}
		}), formedit.DangerWeakened},
		"ordinary section": {"F2", func(f *forms.Form) error {
			return formedit.EditSection(f, "kesehatan", formedit.SectionEdit{Wording: formedit.Wording{Text: "Sehat"}, Class: domain.Common})
		}, formedit.SecrecyWeakened},
		"move out of a protected section": {"F2", func(f *forms.Form) error {
			return formedit.MoveQuestion(f, formedit.Place{Section: "kesehatan", Field: "hamil"}, formedit.Place{Section: "kesimpulan"})
		}, formedit.SecrecyWeakened},
		"confidential section": {"F3", func(f *forms.Form) error {
			in := formedit.SectionEdit{Wording: formedit.Wording{Text: "Iman"}, Class: domain.Secret, Confidentiality: domain.SecretHIV}
			return formedit.EditSection(f, "spiritual", in)
		}, formedit.SecrecyRaised},
		"move into a protected section": {"F3", func(f *forms.Form) error {
			return formedit.MoveQuestion(f, formedit.Place{Section: "sosial", Field: "hukum"}, formedit.Place{Section: "napza"})
		}, formedit.BuiltInMoved},
		"no question about special protection": {"F3", func(f *forms.Form) error {
			return formedit.RetireQuestion(f, formedit.Place{Section: "anak", Field: "ampk"})
		}, formedit.SecrecyWeakened},
		"one more scored question": {"F3", func(f *forms.Form) error {
			in := formedit.PastedQuestions{Questions: "Memasak", Choices: "Ya=2\nTidak=0"}
			return formedit.Read(formedit.PastedSection{PastedQuestions: in}).AddQuestions(f, "keberfungsian")
		}, formedit.FunctioningChanged},
	} {
		was, own := inUseAndCopy(t, c.code)
		err := c.edit(&own)
		got := formedit.Effects(forms.NewHistory(was), was, own)
		if err != nil || !slices.ContainsFunc(got, func(e formedit.FormEffect) bool { return e.Kind == c.want }) {
			t.Errorf("%s: %v, %v; want %s", name, got, err, c.want)
		}
		if needsHead := c.want == formedit.DangerWeakened || c.want == formedit.SecrecyWeakened; needsHead != (len(own.Weakens(was)) > 0) {
			t.Errorf("%s weakens %v", name, own.Weakens(was))
		}
	}
}

// A question moves to each other section, and is reworded there, so that only its identity can tell where it came from.
func TestAQuestionKeepsItsIdentityWhereverItMoves(t *testing.T) {
	was, _ := inUseAndCopy(t, forms.Assessment)
	for _, at := range []formedit.Place{
		{Section: "napza", Field: "hukum"}, {Section: "hiv", Field: "dukungan"}, {Section: "hiv", Field: "status"},
	} {
		for _, target := range was.Sections {
			if target.Key == at.Section {
				continue
			}
			_, own := inUseAndCopy(t, forms.Assessment)
			if err := formedit.MoveQuestion(&own, at, formedit.Place{Section: target.Key}); err != nil {
				t.Fatal(err)
			}
			section, _ := own.Section(target.Key)
			moved := &section.Fields[0]
			moved.Label.ID = "Lain"
			if id := forms.NewHistory(was, own).ID(target.Key, moved.Key); id != at.Section+"."+at.Field {
				t.Errorf("%v in %s is taken for %s", at, target.Key, id)
			}
			if !slices.ContainsFunc(own.Weakens(was), func(w forms.Weakening) bool { return w.Field == moved.Label }) {
				t.Errorf("%v moves to %s without the head", at, target.Key)
			}
			err := formedit.MoveQuestion(&own, formedit.Place{Section: target.Key, Field: moved.Key}, formedit.Place{Section: at.Section})
			if home, _ := own.Section(at.Section); err != nil || home.Fields[0].Key != at.Field {
				t.Errorf("%v returns from %s as %s: %v", at, target.Key, home.Fields[0].Key, err)
			}
		}
	}
}
