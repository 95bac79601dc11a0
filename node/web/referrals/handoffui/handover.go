package handoffui

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/format"
	"serasi/node/web/ui"
)

// What the record says for the answer "none". It is Indonesian whatever the language of the page.
const (
	noComplaints   = "Tanpa keluhan"
	nothingBrought = "Tidak ada"
)

// The receiver's answers to something that the sender has listed.
const (
	asListed   = "same"
	differs    = "differs"
	notBrought = "none"
)

// Before one of the luggageFields, these name the receiver's answer, and a digest of the list that it is about.
const (
	checkField  = "check."
	listedField = "_listed."
)

// fillRecord proposes the time, the place and the names, and what somebody has written already.
func (v *pageRequest) fillRecord(f *ui.Form, h referral.Handoff) {
	v.fillTimeAndPlace(f, journey.StandingArrival(h))
	f.Set("form.handedBy", departureRecord(h)["handedBy"])
	fillStatements(f, "", h)
}

func (v *pageRequest) fillTimeAndPlace(f *ui.Form, arrived time.Time) {
	came := cmp.Or(arrived, v.Now()).In(v.Zone)
	f.SetDate("day", came.Format(time.DateOnly))
	f.Set("clock", came.Format("15.04"))
	f.Set("form.place", v.SiteName)
	f.Set("form.receivedBy", v.By.Name)
}

// fillStatements proposes the condition that was noted at the arrival. It also fills in the sender's lists, so that
// they can be corrected; they count only with the receiver's answer.
func fillStatements(f *ui.Form, prefix string, h referral.Handoff) {
	f.Set(prefix+"form.condition", notedCondition(h))
	for _, key := range luggageFields {
		f.Set(prefix+"form."+key, listed(h, key))
	}
}

// notedCondition is empty if no arrival was noted, if it was taken back, or if the reader may not see its text.
func notedCondition(h referral.Handoff) string {
	text := h.LastNote(referral.NoteArrived).Text
	if journey.StandingArrival(h).IsZero() || text == copyrules.Withheld {
		return ""
	}
	return text
}

// listed is what the sender wrote in one of the luggageFields.
func listed(h referral.Handoff, key string) string {
	if text := departureRecord(h)[key]; text != leftEmpty {
		return text
	}
	return ""
}

func listDigest(list string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(list))) }

// conditionHint says what was written about the person's health before, by whom and when.
func (v *pageRequest) conditionHint(h referral.Handoff) string {
	var wrote, noted string
	if h.Summary != nil && letterHealth(h) != "" {
		wrote = v.T("handover.wrote", "balai", v.BalaiName(h.From), "day", v.Day(v.DayOf(h.Created)), "text", letterHealth(h))
	}
	if notedCondition(h) != "" {
		noted = v.T("handover.noted", "time", i18n.Time(v.Ctx, h.Arrived))
	}
	return strings.TrimSpace(wrote + " " + noted)
}

func (v *pageRequest) checkOptions(key string) []ui.Option {
	return []ui.Option{
		{Value: asListed, Label: v.T("handover.same." + key)},
		ui.Option{Value: differs, Label: v.T("handover.differs")}.Showing(checkNumber(key)),
		{Value: notBrought, Label: v.T("handover.none." + key)},
	}
}

// checkNumber ties the answer about one of the luggageFields to the field for its correction.
func checkNumber(key string) int { return 1 + slices.Index(luggageFields, key) }

// timeAndPlaceFold shows the proposed answers while it is closed.
func (v *pageRequest) timeAndPlaceFold(f *ui.Form) ui.FoldProps {
	return ui.FoldProps{
		Note: format.JoinNonEmpty(v.Day(domain.Day(f.Date("day"))), f.Trim("clock"), f.Trim("form.place"), f.Trim("form.receivedBy")),
		Open: f.Fault("day")+f.Fault("clock")+f.Fault(fieldSureOfTime)+f.Fault("form.place")+f.Fault("form.receivedBy") != "",
	}
}

// resolveNone writes the answer "none" into its text field, if that was ticked.
func (v *pageRequest) resolveNone(f *ui.Form, name, none string) {
	if f.Value(ui.NoneField(name)) == "" {
		return
	}
	text := f.TextOrNone(v.Ctx, name, none)
	if f.Fault(name) == "" {
		f.Values.Set(name, text)
		f.Values.Del(ui.NoneField(name))
	}
}

// resolveReceipt turns the receiver's answers about one person into the texts of the record. It puts faults into f.
func (v *pageRequest) resolveReceipt(f *ui.Form, prefix string, h referral.Handoff) {
	condition := prefix + "form.condition"
	v.resolveNone(f, condition, noComplaints)
	if h.Residential && f.Trim(condition) == "" {
		f.AddFault(condition, v.T("handover.condition.missing"))
	}
	for _, key := range luggageFields {
		f.Values.Del(prefix + "form." + referral.ListedField(key))
		if list := listed(h, key); list != "" {
			v.resolveCheck(f, prefix, key, list)
		} else {
			v.resolveNone(f, prefix+"form."+key, nothingBrought)
		}
	}
}

func (v *pageRequest) resolveCheck(f *ui.Form, prefix, key, list string) {
	check, text := prefix+checkField+key, prefix+"form."+key
	if shown := f.Value(listedField + prefix + key); shown != "" && shown != listDigest(list) {
		f.Values.Del(check)
		f.AddFault(check, v.T("handover.list.changed"))
		return
	}
	switch f.Value(check) {
	case asListed:
		f.Values.Set(text, list)
	case notBrought:
		f.Values.Set(text, nothingBrought)
	case differs:
		if typed := parts.LongText(f, text); typed == "" || typed == strings.ReplaceAll(list, "\r\n", "\n") {
			f.AddFault(text, v.T("handover.differs.missing"))
		}
	default:
		f.AddFault(check, v.T("ui.chooseone"))
	}
	if f.Value(text) != list {
		f.Values.Set(prefix+"form."+referral.ListedField(key), list)
	}
}

// checkHandover returns all that is wrong with the form of a handover, so that the worker is told only once.
func (v *pageRequest) checkHandover(f *ui.Form, h referral.Handoff, s stepLink) error {
	v.resolveReceipt(f, "", h)
	v.questionHandoverTime(f, h)
	others := slices.Concat(v.readStep(f, s).Check(s.Act, h), domain.FieldErrors(askIfSureOfArrival(f, h)))
	others = slices.DeleteFunc(others, func(x domain.FieldError) bool { return f.Fault(x.Field) != "" })
	return domain.JoinFieldErrors(slices.Concat(f.FieldErrors, others)...)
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
func (v *pageRequest) setRecordTime(f *ui.Form) {
	day := cmp.Or(f.Date("day"), string(v.Today()))
	if at, err := time.ParseInLocation("2006-01-02 15:04", day+" "+parts.TypedTimeOfDay(f.Trim("clock")), v.Zone); err == nil {
		f.Values.Set("form.time", i18n.Time(v.Ctx, at))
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
func (v *pageRequest) hasWorker(h referral.Handoff) bool {
	if h.Case == "" {
		return false
	}
	cards, err := v.Cases.Cards(v.Ctx, v.By, []domain.CaseID{h.Case})
	return err == nil && len(cards) == 1 && cards[0].Lead != ""
}
