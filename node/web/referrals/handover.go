package referrals

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/web/internal/parts"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// arrivedWell is the condition that the form proposes. The record is Indonesian whatever the language of the page.
const arrivedWell = "Baik, tanpa keluhan"

// fillRecord begins the handover record with what is known: time, place and receiver, and
// what the sender wrote at the departure.
func (v *visit) fillRecord(f *ui.Form, h referral.Handoff) {
	came := cmp.Or(h.Arrived, v.Now()).In(v.Zone)
	f.SetDate("day", came.Format(time.DateOnly))
	f.Set("clock", came.Format("15.04"))
	f.Set("form.place", v.SiteName)
	f.Set("form.receivedBy", v.By.Name)
	condition := h.LastNote(referral.NoteArrived).Text
	if condition == "" && h.Residential {
		condition = arrivedWell
	}
	f.Set("form.condition", condition)
	sent := departureRecord(h)
	for _, k := range senderFields {
		f.Set("form."+k, sent[k])
	}
}

// departureRecord is the sender's part of the handover record, from the departure or else from its plan. It may be nil.
func departureRecord(h referral.Handoff) map[string]string {
	for _, r := range slices.Backward(h.Talk) { // an earlier one was taken back
		if r.Act == "depart" {
			return r.Form
		}
	}
	if planned, _ := plannedRecord(h); planned["handedBy"] != "" {
		return planned
	}
	return nil
}

// setRecordTime writes the day and the hour of an arrival into its record. If either cannot be read
// the record lacks its time, and is refused at these fields.
func (v *visit) setRecordTime(f *ui.Form) {
	day := cmp.Or(f.Date("day"), string(v.Today()))
	if at, err := time.ParseInLocation("2006-01-02 15:04", day+" "+parts.TypedTimeOfDay(f.Trim("clock")), v.Zone); err == nil {
		f.Values.Set("form.time", words.Time(v.Ctx, at))
	}
}

// recordOf reads the handover record from a form.
func recordOf(f *ui.Form) map[string]string {
	record := map[string]string{}
	for _, k := range referral.RecordFields {
		if text := f.Trim("form." + k); text != "" {
			record[k] = text
		}
	}
	return record
}

// hasWorker reports whether somebody was chosen at the acceptance to look after the person.
func (v *visit) hasWorker(h referral.Handoff) bool {
	if h.Case == "" {
		return false
	}
	cards, err := v.cases.Cards(v.Ctx, v.By, []casework.CaseID{h.Case})
	return err == nil && len(cards) == 1 && cards[0].Lead != ""
}
