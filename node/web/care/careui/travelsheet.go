package careui

import (
	"fmt"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/directory"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	// journeyRows is the least number of empty rows. A long list gets enough for half a day.
	journeyRows = 5
	// clockWithZone has a space at which no line breaks.
	clockWithZone = "15.04\u00a0MST"
)

// A sheetView words a travel sheet. Paper is read later and elsewhere, so every time has its date and zone.
type sheetView struct {
	medicines.TravelSheet
	v     *web.PageRequest
	there *time.Location // nil if the destination's zone is ours, or is not known
}

func (v *pageRequest) travelSheetPage() error {
	sheet, err := v.medicines().TravelSheet(v.Ctx, v.By, v.CaseID(), v.Directory.Names())
	if err != nil {
		return err
	}
	view := sheetView{sheet, v.PageRequest, v.otherZone(v.Nameplate(sheet.To.Code))}
	v.ListsMedicines(doseparts.AllergyWords(v.PageRequest, sheet.Allergies))
	return v.Show(ui.PageProps{Title: v.T("travel.title"), OwnHead: true, Print: true, About: view.whose()}, travelSheetBody(v, view))
}

// otherZone is nil if a balai's zone is ours, or is not known.
func (v *pageRequest) otherZone(balai directory.Nameplate) *time.Location {
	if balai.Zone == v.Zone.String() {
		return nil
	}
	return balai.Location()
}

func (s sheetView) day(t time.Time) string {
	return fmt.Sprint(t.Day(), " ", i18n.Of(s.v.Ctx).ShortMonth(t.Month()))
}

// here writes t in our zone, with its year only if that is far from the journey.
func (s sheetView) here(t time.Time) string {
	if t.Before(s.At.AddDate(0, 0, -90)) || t.After(s.At.AddDate(0, 0, 90)) {
		return i18n.Time(s.v.Ctx, t)
	}
	t = t.In(s.v.Zone)
	return s.day(t) + ", " + t.Format(clockWithZone)
}

// elsewhere writes t in the destination's zone, with its day only if that is another one.
func (s sheetView) elsewhere(t time.Time) string {
	if s.there == nil {
		return ""
	}
	t = t.In(s.there)
	if t.Day() == t.In(s.v.Zone).Day() {
		return "(" + t.Format(clockWithZone) + ")"
	}
	return "(" + s.day(t) + ", " + t.Format(clockWithZone) + ")"
}

func (s sheetView) both(t time.Time) string {
	return strings.TrimSpace(s.here(t) + " " + s.elsewhere(t))
}

func (s sheetView) asOf() ui.Fact {
	clock := i18n.Of(s.v.Ctx).Clock(s.At) + " " + s.elsewhere(s.At)
	return ui.Fact{Label: s.v.T("travel.asof"), Value: i18n.Day(s.v.Ctx, s.At) + "\n" + clock}
}

func (s sheetView) about() string {
	v, born := s.v, ""
	if _, known := s.Person.Born(); known {
		born = v.TOf("travel.born", "day", parts.BornWords(v, s.Born))
	}
	who := format.Capitalize(format.JoinNonEmpty(v.Code("sex", s.Sex), born))
	return i18n.Sentences(who, v.TOf("front.speaks", "language", s.Language))
}

func (s sheetView) balai(b medicines.SheetBalai) string {
	phone := s.v.T("travel.phone.unknown")
	if b.Phone != "" {
		phone = s.v.T("travel.phone", "phone", b.Phone)
	}
	if b.Zone == "" {
		b.Zone = s.v.T("travel.zone.unknown")
	}
	return i18n.Dotted(format.JoinNonEmpty(b.Name, b.Town), b.Zone, phone)
}

func (s sheetView) departure() string {
	switch {
	case !s.Departed.IsZero():
		return s.v.T("travel.departed", "when", s.both(s.Departed))
	case !s.Planned.IsZero():
		return s.v.T("travel.planned", "when", s.both(s.Planned))
	}
	return ""
}

func (s sheetView) stop(stop medicines.SheetStop) string {
	return s.v.T("travel.stopped", "when", s.here(stop.At), "why", stop.Why)
}

func (s sheetView) order(p care.Prescription) string {
	v, starts, ends := s.v, "", ""
	if p.StartsAt.After(s.At) {
		starts = v.T("travel.starts", "when", s.both(p.StartsAt))
	}
	if !p.EndsAt.IsZero() {
		ends = v.T("travel.ends", "when", s.both(p.EndsAt))
	}
	how := format.JoinNonEmpty(p.Dose, v.MedicineTimes(p), doseparts.Limits(v, p))
	return i18n.Sentences(starts, how, ends, v.T("travel.prescriber", "who", p.Prescriber))
}

// last is rule 2. It names the dose if that was another medicine or amount.
func (s sheetView) last(m medicines.SheetMedicine) string {
	d, order := m.Last.Given, m.Orders[0]
	if d == nil {
		return doseparts.Chart{V: s.v, SetAside: s.SetAside}.Last(care.LastDose{}, order.Name)
	}
	what := strings.TrimPrefix(d.What, order.Name+", ")
	if what == order.Dose {
		what = ""
	}
	own := ""
	if m.Last.Own != nil {
		own = s.v.T("dose.last.own", "when", s.both(m.Last.Own.GivenAt))
	}
	return i18n.Dotted(s.both(d.GivenAt), s.v.WordsIf(d.Estimated, "travel.estimated"), what, own)
}

// doubts are the doses of which nobody has said that they were given.
func (s sheetView) doubts(m medicines.SheetMedicine) string {
	times := sliceutil.Map(m.Open, func(d medicines.SheetDose) string { return s.here(d.At) })
	open, unknown := "", ""
	if m.OpenCount > 0 {
		open = s.v.N("travel.open", m.OpenCount, "when", strings.Join(times, "; "))
	}
	if at := m.Last.Uncertain; !at.IsZero() && (len(m.Open) == 0 || !at.Equal(m.Open[0].At)) {
		unknown = s.v.T("dose.last.uncertain", "when", s.here(at))
	}
	return i18n.Sentences(open, format.Capitalize(unknown))
}

// amount is "" for a dose that is as the first order says.
func (s sheetView) amount(m medicines.SheetMedicine, d medicines.SheetDose) string {
	if d.Dose == m.Orders[0].Dose {
		return ""
	}
	return d.Dose
}

func (s sheetView) whose() string { return i18n.Dotted(s.Name, s.Number, s.both(s.At)) }

func (s sheetView) logColumns() []string {
	v := s.v
	return []string{v.T("travel.log.day"), v.T("travel.log.time"), v.T("travel.log.what"), v.T("travel.log.remark"), v.T("travel.log.who")}
}

func (s sheetView) logRows() int {
	const mostRows = 20
	daily := 0
	for _, m := range s.Medicines {
		daily += len(m.Orders[0].Times)
	}
	return min(max(journeyRows, daily/2), mostRows)
}

// phoneWords says whom to phone. The second text is for a balai whose number is not known.
func (v *pageRequest) phoneWords(id, withoutNumber string, balai domain.BalaiCode) string {
	plate := v.Nameplate(balai)
	if plate.Phone == "" {
		return v.T(withoutNumber, "balai", plate.Spoken())
	}
	return v.T(id, "balai", plate.Spoken(), "phone", plate.Phone)
}
