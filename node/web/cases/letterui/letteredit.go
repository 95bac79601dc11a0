package letterui

import (
	"cmp"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// partField names the text of a part, and rowField the value of a row, as the
// use case names them.
func partField(i int) string { return "parts." + strconv.Itoa(i) + ".text" }
func rowField(i, j int) string {
	return "parts." + strconv.Itoa(i) + ".rows." + strconv.Itoa(j) + ".value"
}

func (v *pageRequest) letterForm(id domain.CaseID) *ui.Form {
	return v.DraftForm("surat-"+v.Part("surat"), id)
}

func (v *pageRequest) editLetterPage() error {
	got, err := v.Letters.Get(v.Ctx, v.By, v.letterID())
	if err != nil {
		return err
	}
	if !got.Edit {
		return v.Redirect(paths.Letter(v.letterID()))
	}
	f := v.letterForm(got.Letter.Case)
	f.SetVersion(got.Letter.Version)
	v.followLetter(f, got.Letter)
	return v.showLetterForm(f, got)
}

func (v *pageRequest) showLetterForm(f *ui.Form, got letter.View) error {
	l := got.Letter
	fresh := !f.Values.Has("subject")
	f.Action = paths.Letter(l.ID) + "/ubah"
	ui.Fill(f, l, "nature", "subject", "enclosures", "class")
	f.Set(shownField, encodeShown(l))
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
	s, err := v.Letters.Settings(v.Ctx, v.By)
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{
		Title: v.T("letter.edit"),
		Head:  v.T("letter.edit") + ": " + v.T("letter.kind."+string(l.Kind)),
		Form:  f,
	}, letterFormBody(v, f, got, s))
}

// letterPatch is what stands in the form, part by part as the letter has them.
func letterPatch(f *ui.Form, l letter.Letter) letter.Patch {
	in, copies := ui.Read[letter.Letter](f, "nature", "subject", "enclosures", "class"), format.Entries(f.Value("copies"))
	to := ui.Read[letter.Addressee](f.Under("to."), "name", "place", "private")
	to.Balai = l.To.Balai
	p := letter.Patch{Nature: &in.Nature, Subject: &in.Subject, Enclosures: &in.Enclosures, Class: &in.Class, To: &to, Copies: &copies}
	for i, part := range l.Parts {
		changed := letter.Part{Key: part.Key, Text: parts.LongText(f, partField(i))}
		for j, r := range part.Rows {
			changed.Rows = append(changed.Rows, letter.Row{Name: r.Name, Value: parts.LongText(f, rowField(i, j))})
		}
		p.Parts = append(p.Parts, changed)
	}
	return p
}

func (v *pageRequest) editLetter() error {
	got, err := v.Letters.Get(v.Ctx, v.By, v.letterID())
	if err != nil {
		return err
	}
	f := v.letterForm(got.Letter.Case)
	if got.Edit && v.followLetter(f, got.Letter) {
		return v.showLetterForm(f, got)
	}
	told := v.T("letter.saved")
	saved, err := v.Letters.Edit(v.Ctx, v.By, v.letterID(), v.Version(), letterPatch(f, got.Letter))
	if err == nil && f.Value("lanjut") != "" {
		f.Values.Set("_versi", strconv.FormatUint(saved.Letter.Version, 10)) // it is saved, whatever comes of the next step
		f.Values.Del(shownField)
		got, told = saved, v.T("letter.done.submit")
		_, err = v.Letters.Act(v.Ctx, v.By, v.letterID(), saved.Letter.Version, letter.Submit, "")
	}
	again := func(f *ui.Form) error { return v.showLetterForm(f, got) }
	return v.Finish(f, web.FaultsAt(err, "copies", "copies"), again, paths.Letter(v.letterID()), told)
}

// classOptions are the classification codes that hold, and the one chosen.
func (v *pageRequest) classOptions(s letter.Settings, chosen string) []ui.Option {
	out := []ui.Option{{Label: v.T("letter.class.usual")}}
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

func (v *pageRequest) natureOptions() []ui.Option {
	secret := ui.Option{Value: string(letter.SecretLetter), Label: v.T("letter.nature.secret"), Hint: v.T("letter.nature.secret.hint")}
	return append(v.Options("letter.nature", string(letter.OrdinaryLetter), string(letter.UrgentLetter)), secret)
}

// partTitle names a part in the form; the first and the last sentence have no title on the paper.
func (v *pageRequest) partTitle(p letter.Part) string {
	return cmp.Or(p.Title, i18n.Code(v.Ctx, "letter.part", p.Key))
}
