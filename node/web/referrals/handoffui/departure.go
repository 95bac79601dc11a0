package handoffui

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/cases/caseload"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// One form plans a journey and records the departure. These are its two addresses.
const (
	planSlug   = "jadwalkan"
	departSlug = "berangkat"
)

// planLabels begin the lines of a journey's note that hold a field of the handover record. They are stored.
// Only earlier releases wrote the medicines.
var planLabels = map[string]string{"belongings": "Barang bawaan: ", "documents": "Dokumen asli: ", "medicines": "Obat: "}

// tooLongForRecord stands in the record, which is Indonesian, for a list that does not fit.
const tooLongForRecord = "Sesuai daftar dalam berkas kasus"

// leftEmpty stands in a plan for a list of the case that the sender has cleared.
const leftEmpty = "-"

// plannedRecord splits the newest plan of the journey into fields of the handover record and the rest of its text.
func plannedRecord(h referral.Handoff) (record map[string]string, rest string) {
	note := h.LastNote(referral.NotePlanned)
	record = map[string]string{"handedBy": note.Escort}
	lines := slices.DeleteFunc(strings.Split(note.Text, "\n"), func(line string) bool {
		for key, label := range planLabels {
			if text, found := strings.CutPrefix(line, label); found && record[key] == "" {
				record[key] = strings.TrimSpace(text)
				return true
			}
		}
		return false
	})
	return record, strings.Join(lines, "\n")
}

// travellerSummary is empty for somebody who may act on the handoff, but not read the case.
func (v *pageRequest) travellerSummary(h referral.Handoff) (caseload.Summary, error) {
	if h.Case == "" || !v.May(domain.ReadCase) {
		return caseload.Summary{}, nil
	}
	s, err := v.Cases.Summary(v.Ctx, v.By, h.Case, domain.Indonesian)
	if errors.Is(err, domain.Forbidden) || errors.Is(err, domain.NotFound) {
		return s, nil
	}
	return s, err
}

// knownRecord is what the case knows of the fields of the handover record.
func knownRecord(s caseload.Summary) map[string]string {
	record := map[string]string{"belongings": s.Belongings, "documents": s.Originals}
	for key, text := range record {
		if utf8.RuneCountInString(text) > domain.MaxValue {
			record[key] = tooLongForRecord
		}
	}
	return record
}

// showDeparture fills the fields that f lacks from the plan of the journey, and else from the case.
func (v *pageRequest) showDeparture(f *ui.Form, h referral.Handoff) error {
	summary, err := v.travellerSummary(h)
	if err != nil {
		return err
	}
	known := knownRecord(summary)
	planned, text := plannedRecord(h)
	for _, key := range senderFields {
		f.Set("form."+key, cmp.Or(planned[key], known[key]))
	}
	f.Set("text", text)
	v.fillDepartureTime(f, h.Planned)
	body := departureForm(v, f, handoffView{Handoff: h, steps: stepsOf(h)})
	return v.showAboutHandoff(f, h, departSlug, body)
}

// luggageHint names the source of a list that the departure proposes.
func (v *pageRequest) luggageHint(f *ui.Form, name string) string {
	return v.WordsIf(f.Trim(name) != "" && !f.Bad() && !f.Found, "departure.proposed")
}

const travelSheetPage = "obat/lembar-jalan"

// travelSheetPath is "" unless somebody of this balai is about to be transferred, is on the way, or is to travel back.
func travelSheetPath(h referral.Handoff) string {
	if h.Kind != referral.Transfer || h.Case == "" || h.Died {
		return ""
	}
	setsOut := h.Box == referral.Out && (h.Stage == "departed" || h.Stage == "accepted" && h.Stopped.IsZero())
	if setsOut || journey.HeadsBack(h) && !journey.IsOver(h) {
		return paths.Case(h.Case, travelSheetPage)
	}
	return ""
}

// departureActs are the buttons of the form. The one that the address names comes first.
func (v *pageRequest) departureActs(h handoffView) (acts []ui.Act) {
	if s, can := h.step(departSlug); can {
		acts = append(acts, ui.Press("jadwal", "0", v.stepLabel(s)))
	}
	if h.mayNote(referral.NotePlanned) {
		acts = append(acts, ui.Press("jadwal", "1", v.T("handoff.step.jadwalkan")))
	}
	if v.Part("langkah") == planSlug {
		slices.Reverse(acts)
	}
	if len(acts) > 0 {
		acts[0] = acts[0].Filled()
	}
	return acts
}

// followDepartureButton has the button that was pressed decide between plan and departure, whatever the address.
func (v *pageRequest) followDepartureButton() {
	pressed := map[string]string{"0": departSlug, "1": planSlug}[v.Form().Value("jadwal")]
	if slug := v.Part("langkah"); pressed != "" && (slug == planSlug || slug == departSlug) {
		v.Request.SetPathValue("langkah", pressed)
	}
}

// fillDepartureTime proposes the planned hour only for a change of the plan. It would otherwise be recorded as the hour of
// the departure without anybody having said so.
func (v *pageRequest) fillDepartureTime(f *ui.Form, planned time.Time) {
	if !planned.IsZero() {
		if v.Part("langkah") == planSlug {
			f.Set("clock", planned.In(v.Zone).Format("15.04"))
		}
		f.SetDate("day", string(max(v.DayOf(planned), v.Today()))) // changing the escort must not move the day
	}
	f.SetDate("day", string(v.Today()))
}

// keepPlannedHour lets a plan be changed without typing its hour again.
func (v *pageRequest) keepPlannedHour(f *ui.Form, h referral.Handoff) {
	if f.Trim("clock") == "" && !h.Planned.IsZero() {
		f.Values.Set("clock", h.Planned.In(v.Zone).Format("15.04"))
	}
}

// planText keeps only what differs from the case, so that the departure shows the belongings of its own day.
func (v *pageRequest) planText(f *ui.Form, h referral.Handoff, vehicle string) (string, error) {
	summary, err := v.travellerSummary(h)
	lines, known := []string{vehicle}, knownRecord(summary)
	for _, key := range luggageFields {
		if text := parts.LongText(f, "form."+key); text != known[key] {
			lines = append(lines, planLabels[key]+cmp.Or(strings.ReplaceAll(text, "\n", "; "), leftEmpty))
		}
	}
	return strings.TrimSpace(strings.Join(lines, "\n")), err
}

func (v *pageRequest) planJourney(h referral.Handoff) error {
	f, path := v.stepForm(h, departSlug), "/rujukan/"+string(h.ID)
	f.SetDate("day", f.Date("when"))
	v.keepPlannedHour(f, h)
	v.resolveNone(f, "form.belongings", nothingBrought)
	if f.Bad() {
		return v.showDeparture(f, h)
	}
	text, err := v.planText(f, h, f.Trim("text"))
	if err != nil {
		return err
	}
	in := referral.NewHandoffNote{Kind: referral.NotePlanned, When: v.typedTime(f, "day"), Escort: f.Trim("form.handedBy"), Text: text}
	_, err = v.Handoffs.AddNote(v.Ctx, v.By, h.ID, in)
	if errors.Is(err, domain.Conflict) {
		return v.Done(path, v.ErrorText(err))
	}
	fields := map[string]string{"when": "day", "escort": "form.handedBy"}
	again := parts.WithFaultsAt(fields, func(f *ui.Form) error { return v.showDeparture(f, h) })
	return v.Finish(f, err, again, path, v.T("handoff.note.done"))
}
