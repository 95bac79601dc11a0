package letterui

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/cases/letter"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (v *pageRequest) showLetter(f *ui.Form) error {
	got, err := v.Letters.Get(v.Ctx, v.By, v.letterID())
	if err != nil {
		return err
	}
	ofChart, err := v.chartChanges(got)
	if err != nil {
		return err
	}
	got.Changes = append(got.Changes, ofChart...)
	f.Action = paths.Letter(got.Letter.ID)
	page := ui.PageProps{Title: v.letterName(got.Letter), Form: f, Print: true, OwnHead: true}
	return v.Show(page, letterBody(v, f, got, v.handoffOf(got.Letter)))
}

// handoffOf returns the handoff with which a signed referral letter goes to another balai, or the
// zero Handoff. A correction is signed later, so the ticks of the handoff say nothing about it.
func (v *pageRequest) handoffOf(l letter.Letter) referral.Handoff {
	sent := l.Kind == letter.ReferralLetter && l.State.Final() && l.Balai == v.Balai && l.To.Balai != ""
	if !sent || l.Handoff == "" || l.Replaces != "" || !l.Revoked.IsZero() {
		return referral.Handoff{}
	}
	h, err := v.Handoffs.Get(v.Ctx, v.By, l.Handoff)
	if err != nil {
		v.Log.Warn("the handoff of a letter could not be read", "request", v.RequestID, "err", err)
		return referral.Handoff{}
	}
	return h
}

// letterHead says where a letter is on its way.
func (v *pageRequest) letterHead(l letter.Letter, h referral.Handoff) (heading, lead string) {
	state := v.T("letter.state." + string(l.State))
	switch {
	case !l.Revoked.IsZero():
		state = v.T("letter.revoked")
	case l.ReplacedBy != "":
		state = v.T("letter.replaced")
	}
	lead = l.Number
	for _, stop := range v.handoffStops(h) {
		if stop.Progress == ui.Done {
			lead = stop.Title + ": " + v.BalaiName(h.To) + ", " + stop.Note
		}
	}
	return v.T("letter.kind."+string(l.Kind)) + ": " + strings.ToLower(state), lead
}

// letterRoute lists what was done to a letter, then what must still happen.
func (v *pageRequest) letterRoute(l letter.Letter, h referral.Handoff) (stops []referralparts.RouteStop) {
	for _, s := range l.Steps {
		if s.By == "" { // the node wrote these words
			s.Words = v.Say(s.Words)
		}
		note := format.JoinNonEmpty(s.Name, i18n.Time(v.Ctx, s.At))
		stops = append(stops, referralparts.RouteStop{
			Progress: ui.Done, At: s.At, Title: v.T("letter.did." + string(s.Act)), Note: note, Words: s.Words,
		})
	}
	unsigned := []letter.State{letter.Draft, letter.Checking, letter.Initials, letter.Signing}
	if at := slices.Index(unsigned, l.State); at >= 0 {
		stops = append(stops, referralparts.RouteStop{Progress: ui.Now, Title: v.T("letter.state." + string(l.State))})
		for _, state := range unsigned[at+1:] {
			stops = append(stops, referralparts.RouteStop{Progress: ui.Later, Title: v.T("letter.later." + string(state))})
		}
		return stops
	}
	stops = append(stops, v.handoffStops(h)...)
	for i, stop := range slices.Backward(stops) {
		if stop.Progress == ui.Done {
			slices.SortStableFunc(stops[:i+1], func(a, b referralparts.RouteStop) int { return a.At.Compare(b.At) })
			stops[i].Progress = ui.Now
			break
		}
	}
	return stops
}

func (v *pageRequest) handoffStops(h referral.Handoff) (stops []referralparts.RouteStop) {
	add := func(at time.Time, title string) {
		if !at.IsZero() {
			stops = append(stops, referralparts.RouteStop{Progress: ui.Done, At: at, Title: title, Note: i18n.Time(v.Ctx, at)})
		}
	}
	add(h.Ticks.Delivered, v.T("letter.way.delivered"))
	add(h.Ticks.Read, v.T("letter.way.read"))
	add(h.Ticks.Answered, v.T("letter.way.answered"))
	if h.ID != "" && h.Ticks.Answered.IsZero() && !journey.HasEnded(h) {
		stop := referralparts.RouteStop{Progress: ui.Later, Title: v.T("letter.way.answer")}
		if !h.Deadline.IsZero() {
			stop.Note = v.T("letter.way.until", "time", i18n.Time(v.Ctx, h.Deadline))
		}
		stops = append(stops, stop)
	}
	return stops
}

// letterActs are the steps that the reader may take now without giving words. Several approvals are one
// click, and the first of them stays possible alone: somebody else may be meant to sign.
func (v *pageRequest) letterActs(got letter.View) (acts []ui.Act) {
	l, version := got.Letter, strconv.FormatUint(got.Letter.Version, 10)
	if got.Edit {
		acts = append(acts, ui.GoTo(paths.Letter(l.ID)+"/ubah", v.T("letter.edit")))
	}
	if len(got.Obstacles) > 0 && l.State != letter.Draft {
		return acts
	}
	if n := len(got.Through); n > 1 {
		label := v.T("letter.through." + string(got.Through[0]) + "." + string(got.Through[n-1]))
		acts = append(acts, ui.PostTo(paths.Letter(l.ID), label, "_versi", version, "act", string(got.Through[n-1]), "sekaligus", "1").Filled())
	}
	for _, act := range slices.DeleteFunc(slices.Clone(got.Actions), letter.Act.NeedsWords) {
		button := ui.PostTo(paths.Letter(l.ID), v.T("letter.act."+string(act)), "_versi", version, "act", string(act))
		if !l.State.Final() && len(got.Through) < 2 {
			button = button.Filled()
		}
		acts = append(acts, button)
	}
	return acts
}

func (v *pageRequest) letterLinks(l letter.Letter) (links []ui.NavItem) {
	add := func(shown bool, href, label string) {
		if shown {
			links = append(links, ui.NavItem{Href: href, Label: label})
		}
	}
	add(l.Case != "", paths.Case(l.Case, ""), v.T("letter.ofcase", "number", l.CaseNumber))
	add(l.Handoff != "", letterHandoff(l), v.T("letter.ofhandoff"))
	add(l.Replaces != "", paths.Letter(l.Replaces), v.T("letter.replaces", "number", l.ReplacesNumber))
	add(true, paths.Letter(l.ID)+"/teks", v.T("letter.text"))
	add(true, paths.Letter(l.ID)+"/braille", v.T("letter.braille"))
	add(l.Seal != nil, paths.Letter(l.ID)+"/berkas", v.T("letter.file"))
	add(l.Scan != "", paths.Case(l.Case, "dokumen/"+string(l.Scan)), v.T("letter.scan"))
	return links
}

func paperFacts(rows []letter.Row) []ui.Fact {
	return sliceutil.Map(rows, func(r letter.Row) ui.Fact { return ui.Fact{Label: r.Name, Value: r.Value} })
}

// paperNumber splits the date, which is the last row, from the head of a letter.
func paperNumber(l letter.Letter) (facts []ui.Fact, date string) {
	rows := l.HeadRows()
	return paperFacts(rows[:len(rows)-1]), rows[len(rows)-1].Value
}

// paperAbout is what each sheet with these parts repeats. It takes name and allergies only from the parts themselves,
// so the front of a confidential letter tells no more than before.
func paperAbout(l letter.Letter, parts []letter.Part) string {
	var text []string
	for _, p := range parts {
		text = append(text, p.Text)
		for _, row := range p.Rows {
			text = append(text, row.Name+": "+row.Value)
		}
	}
	allergies := caseload.AllergiesIn(strings.Join(text, "\n"))
	return i18n.Dotted(l.Number, letter.NameIn(parts), web.RepeatedAllergies(allergies))
}

// paperHead returns the arguments of ui.Letterhead. The last line names the sender.
func paperHead(h letter.Letterhead) (above []string, sender, address string) {
	if n := len(h.Lines); n > 0 {
		above, sender = h.Lines[:n-1], h.Lines[n-1]
	}
	return above, sender, format.JoinNonEmpty(h.Address, h.Contact)
}

// fitsOneRow reports whether a part is a short text that can stand beside its title.
func fitsOneRow(p letter.Part) bool {
	const longestText = 400
	return p.Title != "" && len(p.Rows) == 0 && len(p.Text) <= longestText
}

// The words of the paper itself. A letter is in Indonesian, whatever language
// its reader has chosen for the pages.
const (
	paperCopies  = "Tembusan"
	paperAnnex   = "Lampiran tertutup"
	paperAnnexOf = "Lampiran surat nomor"
	paperCode    = "Kode verifikasi: "
	paperReply   = "Pindai untuk menjawab"
	paperRevoked = "DICABUT"
	paperDots    = "........................"
)

// letterHandoff is the page of the handoff, or of the referral to a partner, that a letter
// goes with.
func letterHandoff(l letter.Letter) string {
	if l.Kind == letter.ReferralLetter && l.To.Balai == "" {
		return "/rujukan/luar/" + string(l.Handoff)
	}
	return "/rujukan/" + string(l.Handoff)
}
