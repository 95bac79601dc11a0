package letterui

import (
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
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

func (v *pageRequest) showLetterSettings(f *ui.Form) error {
	s, err := v.Letters.Settings(v.Ctx, v.By)
	if err != nil {
		return err
	}
	people, err := v.Accounts.Colleagues(v.Ctx, v.By)
	if err != nil {
		return err
	}
	f.Action = "/surat/pengaturan"
	f.Set("site", s.Site)
	if name := v.Query("kop"); name != "" {
		v.proposeLetterhead(f, s, name)
	}
	ui.Fill(f, s, "checked")
	return v.Show(ui.PageProps{Title: v.T("letter.settings"), Form: f}, letterSettingsBody(v, f, s, people))
}

// changeLetterSettings adds one row to a list, or takes one out of it.
func (v *pageRequest) changeLetterSettings() error {
	f := v.Form()
	s, err := v.Letters.Settings(v.Ctx, v.By)
	if err != nil {
		return err
	}
	part := f.Value("bagian")
	if gone, err := strconv.Atoi(f.Value("hapus")); err == nil {
		dropSetting(&s, part, gone)
	} else {
		addSetting(f, &s, part)
	}
	version := v.Version()
	if version != s.Version {
		return domain.Conflict.Because("someone else changed this meanwhile")
	}
	_, err = v.Letters.SetUp(v.Ctx, v.By, version, s)
	if v.MarkFaults(f, err) {
		for i, x := range f.FieldErrors {
			// The new row is the last of its list: its faults belong to the form.
			if path := strings.Split(x.Field, "."); len(path) > 2 { // heads.2.lines.0
				f.FieldErrors[i].Field = part + "." + path[2]
			}
		}
		return v.showLetterSettings(f)
	}
	return v.Pressed(err, "/surat/pengaturan", v.T("letter.settings.saved"))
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
		head.Lines = format.Lines(row.Value("lines"))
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
		copies.Lines = format.Lines(row.Value("lines"))
		s.Copies = append(s.Copies, copies)
	case partChecked:
		s.Checked = ui.Chosen[letter.Kind](f, "checked")
	case partSite:
		s.Site = f.Trim("site")
	}
}

func delegationForms() []ui.Option {
	return sliceutil.Map([]string{letter.ActingHead, letter.DailyHead, letter.OnBehalf, letter.ByOrder}, func(s string) ui.Option { return ui.Option{Value: s, Label: s} })
}

// spanWords says from when to when a row holds.
func (v *pageRequest) spanWords(s letter.Span) string {
	switch {
	case s.From == "" && s.Until == "":
		return v.T("letter.span.always")
	case s.Until == "":
		return v.T("letter.span.from", "from", v.Day(domain.Day(s.From)))
	case s.From == "":
		return v.T("letter.span.until", "until", v.Day(domain.Day(s.Until)))
	}
	return v.T("letter.span.both", "from", v.Day(domain.Day(s.From)), "until", v.Day(domain.Day(s.Until)))
}

func (v *pageRequest) kindList(kinds []letter.Kind) string {
	if len(kinds) == 0 || len(kinds) == len(letter.Kinds()) {
		return v.T("letter.kinds.all")
	}
	return strings.Join(parts.Codes(v.PageRequest, "letter.kind", sliceutil.Strings(kinds)), ", ")
}

// settingRows are the rows of each part: what it is, when it holds, and what more there is to say.
func (v *pageRequest) settingRows(s letter.Settings, people []domain.Colleague) map[string][][2]string {
	rows := map[string][][2]string{}
	add := func(part, title string, span letter.Span, more ...string) {
		rows[part] = append(rows[part], [2]string{title, i18n.Dotted(v.spanWords(span), format.JoinNonEmpty(more...))})
	}
	for _, h := range s.Heads {
		add(partHead, strings.Join(h.Lines, " / "), h.Span, h.Place, h.Address, h.Contact)
	}
	for _, o := range s.Officials {
		add(partOfficial, o.Name, o.Span, o.Office, o.NIP)
	}
	for _, d := range s.Delegations {
		add(partDelegation, d.Form+" "+d.Office+": "+d.Name, d.Span, web.NameOf(people, d.User), d.Under, d.Ground, v.kindList(d.Kinds))
	}
	for _, n := range s.Numberings {
		add(partNumbering, n.Pattern, n.Span, n.Register, n.Unit, n.Class, v.kindList(n.Kinds))
	}
	for _, c := range s.Classes {
		add(partClass, format.JoinNonEmpty(c.Code, c.Title), c.Span)
	}
	for _, c := range s.Copies {
		add(partCopies, v.T("letter.kind."+string(c.Kind)), c.Span, strings.Join(c.Lines, "; "))
	}
	return rows
}

func (v *pageRequest) lettersState() (ui.Setting, error) {
	s, err := v.Letters.Settings(v.Ctx, v.By)
	if head, _ := s.HeadOn(string(v.Today())); len(head.Lines) > 0 {
		return ui.Setting{State: v.T("settings.letters.known", "place", head.Place)}, err
	}
	return ui.Setting{State: v.T("settings.none"), Kind: ui.Bad}, err
}
