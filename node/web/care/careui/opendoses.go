package careui

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/node/care/medicines"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func (v *pageRequest) showBacklog(f *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("backlog.title"), Form: f}, backlogBody(v, f, m))
}

func (v *pageRequest) openDoseLine(m medicineDay, s care.Slot) ui.LineProps {
	line := ui.LineProps{What: s.Dose, When: v.DayAndTime(s.At), WhenNote: v.Code("dose.state", s.State)}
	if m.Gives {
		line.Act = ui.GoTo(m.show.DoseLink(s), v.T("dose.decide"))
	}
	return line
}

func (v *pageRequest) answerBacklog() error {
	f := v.Form()
	in := medicines.BacklogAnswer{Outcome: f.Value("outcome"), Remark: f.Trim("remark")}
	in.Before, _ = time.Parse(time.RFC3339, f.Value("before")) // anything else answers nothing
	n, err := v.medicines().AnswerBacklog(v.Ctx, v.By, v.CaseID(), in)
	return v.Finish(f, err, v.showBacklog, v.backToRound(v.ownHome("obat")), v.N("backlog.saved", n.Answered))
}

// A returnQuestion asks about a dose that was due during an absence, or about a medicine that had none.
type returnQuestion struct {
	care.Slot
	field string
}

// isOptional is true of the further doses on a travel sheet, which the comparison of each medicine has covered.
func (q returnQuestion) isOptional(m medicineDay) bool { return q.Time == "" && m.Status.Sheet != "" }

func returnQuestions(m medicineDay) (questions []returnQuestion) {
	if m.Status.Sheet == medchart.SheetDiffers { // the first comparison has asked
		return nil
	}
	slots := slices.Clone(m.Return)
	for _, line := range m.Status.Lines {
		// A sheet may also have a dose that was given early on the way, or that the sender's server has not sent.
		if m.Status.Sheet != "" || !slices.ContainsFunc(slots, func(s care.Slot) bool { return s.Medicine == line.Line }) {
			slots = append(slots, care.Slot{Medicine: line.Line, Name: line.Orders[0].Name, Dose: line.Orders[0].Dose, Last: line.Last})
		}
	}
	for _, s := range slots {
		questions = append(questions, returnQuestion{s, "obat-" + string(s.Medicine) + string(s.Day) + strings.Replace(s.Time, ":", "", 1)})
	}
	return questions
}

func (v *pageRequest) returnOutcomes() []ui.Option {
	return v.Options("return.outcome", care.DoseTaken, care.DoseWithheld, care.DoseUnknown)
}

func (v *pageRequest) showReturn(f *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	if v.Request.Method == http.MethodGet {
		for _, q := range returnQuestions(m) {
			f.SetDate(q.field+"-hari", string(cmp.Or(q.Day, v.DayOf(v.backAt(m)))))
		}
	}
	if m.Gives && m.Status.Sheet != "" {
		return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("arrival.title"), Form: f}, arrivalBody(v, f, m))
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("return.title"), Form: f}, returnBody(v, f, m))
}

// backAt is now after a transfer whose departure nobody has recorded.
func (v *pageRequest) backAt(m medicineDay) time.Time { return cmp.Or(m.Status.BackAt, v.Now()) }

// readAnswer returns no dose for a medicine that was neither due nor given.
func (v *pageRequest) readAnswer(f *ui.Form, q returnQuestion, m medicineDay) ([]medicines.NewDose, error) {
	in := medicines.NewDose{Medicine: q.Medicine, Day: q.Day, Time: q.Time, Extra: q.Time == "", AtDueTime: true}
	in.Outcome, in.Giver = f.Value(q.field), cmp.Or(f.Trim("giver"), medicines.Elsewhere)
	at, err := v.readInstant(f, f.Date(q.field+"-hari"), q.field+"-jam")
	if err != nil {
		return nil, err
	}
	at, err = v.inChosenZone(f, m, at)
	var faults domain.Checker
	switch {
	case err != nil:
		return nil, err
	case in.Outcome == "" && q.isOptional(m) && at.IsZero():
		return nil, nil
	case in.Outcome == "":
		faults.Addf(q.field, "is missing")
	case at.After(v.Now()):
		faults.Addf(q.field+"-jam", "must be a time that has passed")
	case in.Extra && in.Outcome == care.DoseWithheld:
		return nil, nil
	case in.Extra && in.Outcome == care.DoseTaken && at.IsZero():
		faults.Addf(q.field+"-jam", "is missing")
	case in.Extra && at.IsZero(): // "not known" of a medicine that was not due names no dose
		return nil, nil
	}
	in.GivenAt = at
	return []medicines.NewDose{in}, domain.JoinFieldErrors(faults...)
}

func (v *pageRequest) checkReturn() error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	errBeaten := domain.Conflict.Because("a colleague has answered meanwhile, so nothing was saved; look at the list again")
	f := v.Form()
	if m.Gives && (m.Status.BackAt.IsZero() && m.Status.Sheet == "" || f.Value(fieldSheetState) != m.Status.Sheet) {
		return errBeaten
	}
	if m.Gives && m.Status.Sheet != "" && f.Value("basis") != m.Basis {
		return v.compareAgain(f, m)
	}
	in, faults := v.readReturn(f, m)
	if len(faults) > 0 {
		return v.ShowFaults(f, domain.JoinFieldErrors(faults...), v.showReturn)
	}
	err = v.medicines().CheckReturn(v.Ctx, v.By, v.CaseID(), in)
	if errors.Is(err, domain.Conflict) {
		return errBeaten
	}
	told := v.T("care.saved")
	if m.Status.Sheet != "" && (in.Changed != medicines.Unchanged || len(in.Matching) < len(m.Brought)) {
		told = i18n.Sentences(told, v.phoneWords("arrival.phone", "arrival.phone.nonumber", m.CameFrom))
	}
	return v.Finish(f, err, v.showReturn, v.backToRound(v.ownHome("obat")), told)
}

func (v *pageRequest) readReturn(f *ui.Form, m medicineDay) (in medicines.ReturnReport, faults []domain.FieldError) {
	in = medicines.ReturnReport{Others: f.Value("others"), Changed: f.Value("changed"), Giver: f.Trim("giver"), Basis: f.Value("basis")}
	if m.Status.Sheet != "" {
		in.Matching, faults = readMatching(f, m)
	}
	doses, unanswered := v.readAnswers(f, m)
	in.Doses = doses
	return in, append(faults, unanswered...)
}

// readAnswers returns the doses of an absence or a journey, and each fault of their fields once.
func (v *pageRequest) readAnswers(f *ui.Form, m medicineDay) (all []medicines.NewDose, faults []domain.FieldError) {
	for _, q := range returnQuestions(m) {
		doses, err := v.readAnswer(f, q, m)
		all = append(all, doses...)
		for _, fault := range domain.FieldErrors(err) {
			if !slices.Contains(faults, fault) {
				faults = append(faults, fault)
			}
		}
	}
	return all, faults
}
