package web

import (
	"cmp"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// partField names the text of a part, and rowField the value of a row, as the
// use case names them.
func partField(i int) string { return "parts." + strconv.Itoa(i) + ".text" }
func rowField(i, j int) string {
	return "parts." + strconv.Itoa(i) + ".rows." + strconv.Itoa(j) + ".value"
}

func (v *visit) letterForm(id casework.CaseID) *ui.Form { return v.form("surat-"+v.part("surat"), id) }

func (v *visit) editLetterPage() error {
	got, err := v.cfg.Letters.Get(v.ctx, v.by, v.letterID())
	if err != nil {
		return err
	}
	if !got.Edit {
		return v.to(letterPath(v.letterID()))
	}
	f := v.letterForm(got.Letter.Case)
	f.SetVersion(got.Letter.Version)
	return v.showLetterForm(f, got)
}

func (v *visit) showLetterForm(f *ui.Form, got letter.View) error {
	l := got.Letter
	fresh := !f.Values.Has("subject")
	f.Action = letterPath(l.ID) + "/ubah"
	ui.Fill(f, l, "nature", "subject", "enclosures", "class")
	f.Set("to.name", l.To.Name)
	f.Set("to.place", l.To.Place)
	if l.To.Private && fresh {
		f.Set("to.private", "1")
	}
	f.Set("copies", strings.Join(l.Copies, "\n"))
	for i, p := range l.Parts {
		f.Set(partField(i), p.Text)
		for j, r := range p.Rows {
			f.Set(rowField(i, j), r.Value)
		}
	}
	s, err := v.cfg.Letters.Settings(v.ctx, v.by)
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{
		Title: v.t("letter.edit"),
		Head:  v.t("letter.edit") + ": " + v.t("letter.kind."+string(l.Kind)),
		Form:  f,
	}, letterFormBody(v, f, got, s))
}

// letterPatch is what stands in the form, part by part as the letter has them.
func letterPatch(f *ui.Form, l letter.Letter) letter.Patch {
	in, copies := ui.Read[letter.Letter](f, "nature", "subject", "enclosures", "class"), entries(f.Value("copies"))
	to := ui.Read[letter.Addressee](f.Under("to."), "name", "place", "private")
	to.Balai = l.To.Balai
	p := letter.Patch{Nature: &in.Nature, Subject: &in.Subject, Enclosures: &in.Enclosures, Class: &in.Class, To: &to, Copies: &copies}
	for i, part := range l.Parts {
		changed := letter.Part{Key: part.Key, Text: longText(f, partField(i))}
		for j, r := range part.Rows {
			changed.Rows = append(changed.Rows, letter.Row{Name: r.Name, Value: longText(f, rowField(i, j))})
		}
		p.Parts = append(p.Parts, changed)
	}
	return p
}

func (v *visit) editLetter() error {
	got, err := v.cfg.Letters.Get(v.ctx, v.by, v.letterID())
	if err != nil {
		return err
	}
	f := v.letterForm(got.Letter.Case)
	told := v.t("letter.saved")
	saved, err := v.cfg.Letters.Edit(v.ctx, v.by, v.letterID(), v.version(), letterPatch(f, got.Letter))
	if err == nil && f.Value("lanjut") != "" {
		f.Values.Set("_versi", strconv.FormatUint(saved.Letter.Version, 10)) // it is saved, whatever comes of the next step
		got, told = saved, v.t("letter.done.submit")
		_, err = v.cfg.Letters.Act(v.ctx, v.by, v.letterID(), saved.Letter.Version, letter.Submit, "")
	}
	again := func(f *ui.Form) error { return v.showLetterForm(f, got) }
	return v.finish(f, faultsAt(err, "copies", "copies"), again, letterPath(v.letterID()), told)
}

// classOptions are the classification codes that hold, and the one chosen.
func (v *visit) classOptions(s letter.Settings, chosen string) []ui.Option {
	out := []ui.Option{{Label: v.t("letter.class.usual")}}
	found := chosen == ""
	for _, c := range s.Classes {
		out = append(out, ui.Option{Value: c.Code, Label: strings.TrimSpace(c.Code + " " + c.Title)})
		found = found || c.Code == chosen
	}
	if !found {
		out = append(out, ui.Option{Value: chosen, Label: chosen})
	}
	return out
}

func (v *visit) natureOptions() []ui.Option {
	secret := ui.Option{Value: string(letter.SecretLetter), Label: v.t("letter.nature.secret"), Hint: v.t("letter.nature.secret.hint")}
	return append(v.options("letter.nature", string(letter.OrdinaryLetter), string(letter.UrgentLetter)), secret)
}

// partTitle names a part in the form; the first and the last sentence have no title on the paper.
func (v *visit) partTitle(p letter.Part) string {
	return cmp.Or(p.Title, words.Code(v.ctx, "letter.part", p.Key))
}
