package web

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/letter"
	"serasi/node/web/ui"
)

// Parts of the settings page, as the field "bagian" names them.
const (
	partHead       = "kop"
	partOfficial   = "pejabat"
	partDelegation = "kuasa"
	partNumbering  = "nomor"
	partClass      = "klasifikasi"
	partCopies     = "tembusan"
	partChecked    = "periksa"
	partSite       = "alamat"
)

func (v *visit) letterSettingsPage() error { return v.showLetterSettings(v.plain()) }

func (v *visit) showLetterSettings(f *ui.Form) error {
	s, err := v.cfg.Letters.Settings(v.ctx, v.by)
	if err != nil {
		return err
	}
	people, err := v.cfg.People.Colleagues(v.ctx, v.by)
	if err != nil {
		return err
	}
	f.Action = "/surat/pengaturan"
	f.Set("site", s.Site)
	ui.Fill(f, s, "checked")
	return v.show(ui.PageProps{Title: v.t("letter.settings"), Form: f}, letterSettingsBody(v, f, s, people))
}

// changeLetterSettings adds one row to a list, or takes one out of it.
func (v *visit) changeLetterSettings() error {
	f := v.plain()
	s, err := v.cfg.Letters.Settings(v.ctx, v.by)
	if err != nil {
		return err
	}
	part := f.Value("bagian")
	if gone, err := strconv.Atoi(f.Value("hapus")); err == nil {
		dropSetting(&s, part, gone)
	} else {
		addSetting(f, &s, part)
	}
	version := v.version()
	if version != s.Version {
		return casework.Conflict.Because("someone else changed this meanwhile")
	}
	_, err = v.cfg.Letters.SetUp(v.ctx, v.by, version, s)
	if v.markFaults(f, err) {
		for i, x := range f.Faults {
			// The new row is the last of its list: its faults belong to the form.
			if _, field, found := lastField(x.Field); found {
				f.Faults[i].Field = part + "." + field
			}
		}
		return v.showLetterSettings(f)
	}
	if err != nil {
		return err
	}
	return v.done(nil, "/surat/pengaturan", v.t("letter.settings.saved"))
}

// lastField takes heads.2.lines.0 apart into list, and field: lines.
func lastField(path string) (list, field string, ok bool) {
	p := strings.Split(path, ".")
	if len(p) < 3 {
		return "", "", false
	}
	return p[0], p[2], true
}

func dropSetting(s *letter.Settings, part string, at int) {
	switch part {
	case partHead:
		s.Heads = without(s.Heads, at)
	case partOfficial:
		s.Officials = without(s.Officials, at)
	case partDelegation:
		s.Delegations = without(s.Delegations, at)
	case partNumbering:
		s.Numberings = without(s.Numberings, at)
	case partClass:
		s.Classes = without(s.Classes, at)
	case partCopies:
		s.Copies = without(s.Copies, at)
	}
}

func without[T any](list []T, at int) []T {
	if at < 0 || at >= len(list) {
		return list
	}
	return slices.Delete(slices.Clone(list), at, at+1)
}

func addSetting(f *ui.Form, s *letter.Settings, part string) {
	row := f.Under(part + ".")
	row.Values.Set("from", row.Date("from")) // a letter.Span has its days as plain text
	row.Values.Set("until", row.Date("until"))
	switch part {
	case partHead:
		head := ui.Read[letter.Letterhead](row)
		head.Lines = linesOf(row.Value("lines"))
		s.Heads = append(s.Heads, head)
	case partOfficial:
		s.Officials = append(s.Officials, ui.Read[letter.Official](row))
	case partDelegation:
		s.Delegations = append(s.Delegations, ui.Read[letter.Delegation](row))
	case partNumbering:
		s.Numberings = append(s.Numberings, ui.Read[letter.Numbering](row))
	case partClass:
		s.Classes = append(s.Classes, ui.Read[letter.ClassCode](row))
	case partCopies:
		copies := ui.Read[letter.CopyList](row)
		copies.Lines = linesOf(row.Value("lines"))
		s.Copies = append(s.Copies, copies)
	case partChecked:
		s.Checked = ui.Chosen[letter.Kind](f, "checked")
	case partSite:
		s.Site = f.Trim("site")
	}
}

func linesOf(s string) (out []string) {
	for line := range strings.Lines(s) {
		if line = strings.TrimSpace(line); line != "" {
			out = append(out, line)
		}
	}
	return out
}

func delegationForms() (out []ui.Option) {
	for _, s := range []string{letter.ActingHead, letter.DailyHead, letter.OnBehalf, letter.ByOrder} {
		out = append(out, ui.Option{Value: s, Label: s})
	}
	return out
}

// spanWords says from when to when a row holds.
func (v *visit) spanWords(s letter.Span) string {
	switch {
	case s.From == "" && s.Until == "":
		return v.t("letter.span.always")
	case s.Until == "":
		return v.t("letter.span.from", "from", v.letterDay(s.From))
	case s.From == "":
		return v.t("letter.span.until", "until", v.letterDay(s.Until))
	}
	return v.t("letter.span.both", "from", v.letterDay(s.From), "until", v.letterDay(s.Until))
}

func (v *visit) kindList(kinds []letter.Kind) string {
	if len(kinds) == 0 || len(kinds) == len(letter.Kinds()) {
		return v.t("letter.kinds.all")
	}
	return strings.Join(v.codes("letter.kind", stringsIn(kinds)), ", ")
}

// The rows of each list: what it is, and what more there is to say.

func (v *visit) headRows(s letter.Settings) (rows [][2]string) {
	for _, h := range s.Heads {
		rows = append(rows, [2]string{strings.Join(h.Lines, " / "), v.spanWords(h.Span) + " · " + joinNonEmpty(h.Place, h.Address, h.Contact)})
	}
	return rows
}

func (v *visit) officialRows(s letter.Settings) (rows [][2]string) {
	for _, o := range s.Officials {
		rows = append(rows, [2]string{o.Name, v.spanWords(o.Span) + " · " + joinNonEmpty(o.Office, o.NIP)})
	}
	return rows
}

func (v *visit) delegationRows(s letter.Settings, people []casework.Colleague) (rows [][2]string) {
	for _, d := range s.Delegations {
		account := nameOf(people, d.User)
		rows = append(rows, [2]string{d.Form + " " + d.Office + ": " + d.Name, v.spanWords(d.Span) + " · " + joinNonEmpty(account, d.Under, d.Ground, v.kindList(d.Kinds))})
	}
	return rows
}

func (v *visit) numberingRows(s letter.Settings) (rows [][2]string) {
	for _, n := range s.Numberings {
		rows = append(rows, [2]string{n.Pattern, v.spanWords(n.Span) + " · " + joinNonEmpty(n.Register, n.Unit, n.Class, v.kindList(n.Kinds))})
	}
	return rows
}

func (v *visit) classRows(s letter.Settings) (rows [][2]string) {
	for _, c := range s.Classes {
		rows = append(rows, [2]string{joinNonEmpty(c.Code, c.Title), v.spanWords(c.Span)})
	}
	return rows
}

func (v *visit) copyRows(s letter.Settings) (rows [][2]string) {
	for _, c := range s.Copies {
		rows = append(rows, [2]string{v.t("letter.kind." + string(c.Kind)), v.spanWords(c.Span) + " · " + strings.Join(c.Lines, "; ")})
	}
	return rows
}

func joinNonEmpty(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), ", ")
}
