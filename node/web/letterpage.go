package web

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework/referral"
	"serasi/node/letter"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) showLetter(f *ui.Form) error {
	got, err := v.cfg.Letters.Get(v.ctx, v.by, v.letterID())
	if err != nil {
		return err
	}
	f.Action = letterPath(got.Letter.ID)
	page := ui.PageProps{Title: v.letterName(got.Letter), Form: f, Print: true, OwnHead: true}
	return v.show(page, letterBody(v, f, got, v.carrierOf(got.Letter)))
}

// carrierOf returns the handoff with which a signed referral letter goes to another balai, or the
// zero Handoff. A correction is signed later, so the ticks of the handoff say nothing about it.
func (v *visit) carrierOf(l letter.Letter) referral.Handoff {
	sent := l.Kind == letter.ReferralLetter && l.State.Final() && l.Balai == v.cfg.Balai && l.To.Balai != ""
	if !sent || l.Handoff == "" || l.Replaces != "" || !l.Revoked.IsZero() {
		return referral.Handoff{}
	}
	h, err := v.cfg.Handoffs.Get(v.ctx, v.by, l.Handoff)
	if err != nil {
		v.cfg.Log.Warn("the handoff of a letter could not be read", "request", v.id, "err", err)
		return referral.Handoff{}
	}
	return h
}

// letterHead says where a letter is on its way.
func (v *visit) letterHead(l letter.Letter, h referral.Handoff) (heading, lead string) {
	state := v.t("letter.state." + string(l.State))
	switch {
	case !l.Revoked.IsZero():
		state = v.t("letter.revoked")
	case l.ReplacedBy != "":
		state = v.t("letter.replaced")
	}
	lead = l.Number
	for _, stop := range v.carrierStops(h) {
		if stop.progress == ui.Done {
			lead = stop.title + ": " + balaiWords(h.To) + ", " + stop.note
		}
	}
	return v.t("letter.kind."+string(l.Kind)) + ": " + strings.ToLower(state), lead
}

// letterRoute lists what was done to a letter, then what must still happen.
func (v *visit) letterRoute(l letter.Letter, h referral.Handoff) (stops []routeStop) {
	for _, s := range l.Steps {
		if s.By == "" { // the node wrote these words
			s.Words = v.display.Lang.Words(s.Words)
		}
		note := joinNonEmpty(s.Name, words.Time(v.ctx, s.At))
		stops = append(stops, routeStop{ui.Done, s.At, v.t("letter.did." + string(s.Act)), note, s.Words})
	}
	unsigned := []letter.State{letter.Draft, letter.Checking, letter.Initials, letter.Signing}
	if at := slices.Index(unsigned, l.State); at >= 0 {
		stops = append(stops, routeStop{progress: ui.Now, title: v.t("letter.state." + string(l.State))})
		for _, state := range unsigned[at+1:] {
			stops = append(stops, routeStop{progress: ui.Later, title: v.t("letter.later." + string(state))})
		}
		return stops
	}
	stops = append(stops, v.carrierStops(h)...)
	for i, stop := range slices.Backward(stops) {
		if stop.progress == ui.Done {
			slices.SortStableFunc(stops[:i+1], func(a, b routeStop) int { return a.at.Compare(b.at) })
			stops[i].progress = ui.Now
			break
		}
	}
	return stops
}

func (v *visit) carrierStops(h referral.Handoff) (stops []routeStop) {
	add := func(at time.Time, title string) {
		if !at.IsZero() {
			stops = append(stops, routeStop{progress: ui.Done, at: at, title: title, note: words.Time(v.ctx, at)})
		}
	}
	add(h.Ticks.Delivered, v.t("letter.way.delivered"))
	add(h.Ticks.Read, v.t("letter.way.read"))
	add(h.Ticks.Answered, v.t("letter.way.answered"))
	if h.ID != "" && h.Ticks.Answered.IsZero() && h.Turn() != referral.Nobody {
		stop := routeStop{progress: ui.Later, title: v.t("letter.way.answer")}
		if !h.Deadline.IsZero() {
			stop.note = v.t("letter.way.until", "time", words.Time(v.ctx, h.Deadline))
		}
		stops = append(stops, stop)
	}
	return stops
}

// letterActs are the steps that the reader may take now without giving words. Several approvals are one
// click, and the first of them stays possible alone: somebody else may be meant to sign.
func (v *visit) letterActs(got letter.View) (acts []ui.Act) {
	l, version := got.Letter, strconv.FormatUint(got.Letter.Version, 10)
	if got.Edit {
		acts = append(acts, ui.GoTo(letterPath(l.ID)+"/ubah", v.t("letter.edit")))
	}
	if n := len(got.Through); n > 1 {
		label := v.t("letter.through." + string(got.Through[0]) + "." + string(got.Through[n-1]))
		acts = append(acts, ui.PostTo(letterPath(l.ID), label, "_versi", version, "act", string(got.Through[n-1]), "sekaligus", "1").Filled())
	}
	for _, act := range slices.DeleteFunc(slices.Clone(got.Actions), letter.Act.NeedsWords) {
		button := ui.PostTo(letterPath(l.ID), v.t("letter.act."+string(act)), "_versi", version, "act", string(act))
		if !l.State.Final() && len(got.Through) < 2 {
			button = button.Filled()
		}
		acts = append(acts, button)
	}
	return acts
}

func (v *visit) letterLinks(l letter.Letter) (links []ui.NavItem) {
	add := func(shown bool, href, label string) {
		if shown {
			links = append(links, ui.NavItem{Href: href, Label: label})
		}
	}
	add(l.Case != "", casePath(l.Case, ""), v.t("letter.ofcase", "number", l.CaseNumber))
	add(l.Handoff != "", letterHandoff(l), v.t("letter.ofhandoff"))
	add(l.Replaces != "", letterPath(l.Replaces), v.t("letter.replaces", "number", l.ReplacesNumber))
	add(true, letterPath(l.ID)+"/teks", v.t("letter.text"))
	add(true, letterPath(l.ID)+"/braille", v.t("letter.braille"))
	add(l.Seal != nil, letterPath(l.ID)+"/berkas", v.t("letter.file"))
	add(l.Scan != "", casePath(l.Case, "dokumen/"+string(l.Scan)), v.t("letter.scan"))
	return links
}

func paperFacts(rows []letter.Row) []ui.Fact {
	return mapped(rows, func(r letter.Row) ui.Fact { return ui.Fact{Label: r.Name, Value: r.Value} })
}

// paperNumber splits the date, which is the last row, from the head of a letter.
func paperNumber(l letter.Letter) (facts []ui.Fact, date string) {
	rows := l.HeadRows()
	return paperFacts(rows[:len(rows)-1]), rows[len(rows)-1].Value
}

// paperHead returns the arguments of ui.Letterhead. The last line names the sender.
func paperHead(h letter.Letterhead) (above []string, sender, address string) {
	if n := len(h.Lines); n > 0 {
		above, sender = h.Lines[:n-1], h.Lines[n-1]
	}
	return above, sender, joinNonEmpty(h.Address, h.Contact)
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
