package report

import (
	"slices"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/domain/revocation"
)

// settling is how long after coming in a number may be typed in and still count
// as brought along.
const settling = 24 * time.Hour

// markCasework marks what the person's claims, the notes and the steps say.
func (k *marker) markCasework() {
	k.papers()
	k.response()
	k.stages()
	if k.c.State == domain.Closed && k.c.Reason == domain.EndedHere && !k.closedElsewhere {
		k.add("settled", k.month(k.c.Ended))
	}
	for _, n := range k.notes {
		switch n.Kind {
		case "conference":
			k.add("conferences", k.month(n.At))
		case "incident":
			k.incident(n.Event, k.month(n.At))
		}
	}
}

// incident counts one, be it a note or a row of the register.
func (k *marker) incident(event string, in monthNumber) {
	k.add("incidents", in)
	if event == "kekerasan" {
		k.add("violence", in)
	}
}

// papers counts what became of the identity of somebody.
func (k *marker) papers() {
	for _, c := range k.claims {
		if c.Kind == domain.DetailNIK && c.Standing == domain.Recording && !k.hasNIKPaper("nik.recording") {
			k.whileInCare(mark{kind: perPerson, code: "nik.recording", first: k.month(c.At), last: k.month(c.At)})
		}
	}
	if k.gotNIKLater() && k.own.counts(k.nik.Balai, "") && !k.hasNIKPaper("nik.issued") {
		k.whileInCare(mark{kind: perPerson, code: "nik.issued", first: k.month(k.nik.At), last: k.month(k.nik.At)})
	}
}

// hasNIKPaper reports whether a civil paper counts in a figure. It has the true day, and a claim only that of typing.
func (f *caseFacts) hasNIKPaper(code string) bool {
	return slices.ContainsFunc(f.care.civil, func(r care.Record[care.CivilPaper]) bool {
		return r.Data.Kind == "nik" && civilCodes[r.Data.State] == code
	})
}

func (f *caseFacts) gotNIKLater() bool { return f.nik.At.After(f.p.Created.Add(settling)) }

// firstNIK returns the first claim of a whole NIK, or none.
func firstNIK(p domain.Person) (first domain.IdentityDetail) {
	for _, c := range p.Claims {
		if c.Kind != domain.DetailNIK {
			continue
		}
		if n, err := domain.ParseNIK(c.Value); err == nil && n != "" && (first.Value == "" || c.At.Before(first.At)) {
			first = c
		}
	}
	return first
}

// readFirstNIK finds when the person's NIK was first written down. A mistyped one shows that they had it by then.
func (f *caseFacts) readFirstNIK(tx domain.Tx) error {
	f.nik = firstNIK(f.p)
	if !f.gotNIKLater() {
		return nil
	}
	rows, err := revocation.RetractionsTable.Rows(tx, f.c.ID)
	for _, r := range rows {
		if !r.InForce() || r.Claim != domain.DetailNIK || r.Reason == revocation.WrongPerson {
			continue
		}
		row, err := letter.QuotedRetractionsTable.Row(tx, f.c.ID, r.ID)
		if err != nil {
			return err
		}
		if mistyped := row.Origin; !mistyped.Written.IsZero() && mistyped.Written.Before(f.nik.At) {
			f.nik.At, f.nik.Balai = mistyped.Written, mistyped.Balai
		}
	}
	return err
}

// response counts a case that came in the month and was answered with a rapid
// assessment, and the hours until then.
func (k *marker) response() {
	var first time.Time
	for _, n := range k.notes {
		if n.Kind == "rapid assessment" && (first.IsZero() || n.At.Before(first)) {
			first = n.At
		}
	}
	if first.IsZero() {
		return
	}
	k.add("response", k.month(k.c.Opened))
	k.weigh("response.hours", k.month(k.c.Opened), oneDecimal(domain.Since(first, k.c.Opened).Hours()))
}

// stages counts an assessment completed in the month, which is the first step
// from stage 3 to stage 4, and a plan approved, the first to stage 5, if no
// plan is kept that says so itself.
func (k *marker) stages() {
	assessed, planned := k.advancedTo(domain.Planning), k.advancedTo(domain.Implementation)
	wasImported := len(k.steps) > 0 && k.steps[0].What == domain.WasOpened
	if wasImported && k.steps[0].Stage > domain.Assessment { // the assessment comes later, and moves no stage
		assessed = k.firstAssessed
	}
	if !planned.IsZero() && !k.care.hasPlan {
		k.add("planned", k.month(planned))
	}
	if !assessed.IsZero() {
		k.add("assessed", k.month(assessed))
	}
	if assessed.IsZero() || k.month(assessed) >= k.first {
		for _, s := range k.inCare {
			k.assessmentDeadline(s, assessed)
		}
	}
}

const assessedOnTime = "assessed.on time"

// missedDeadline is what a late assessment adds in place of its days, so that completing it changes no signed month.
const missedDeadline = -1

// assessmentDeadline counts an assessment when it is completed on time, or else when its deadline passes.
// The deadline is that of the worker's task. assessed is zero if it was never completed.
func (k *marker) assessmentDeadline(inCare span, assessed time.Time) {
	hasLeft := !inCare.out.IsZero()
	began, known := domain.First(k.steps, func(s domain.HistoryEntry) bool {
		return s.Stage == domain.Assessment && k.own.counts(s.Balai, "") && !s.At.Before(inCare.in)
	})
	if !known || hasLeft && began.At.After(inCare.out) || !assessed.IsZero() && began.At.After(assessed) {
		return // the file does not say since when: nobody can call it late
	}
	start := k.day(began.At)
	if began.What == domain.WasOpened && k.entered.After(began.At) { // no deadline runs before an import
		start = k.day(k.entered)
	}
	deadline := k.calendar.After(start, k.calendar.Deadlines.Assessment)
	wasAssessed := !assessed.IsZero() && (!hasLeft || !assessed.After(inCare.out))
	switch month := monthOfDay(deadline); {
	case wasAssessed && k.day(assessed) <= deadline:
		k.weigh(assessedOnTime, k.month(assessed), float64(k.calendar.Between(start, k.day(assessed))))
	case !hasLeft || k.day(inCare.out) > deadline:
		k.put(mark{kind: overdue, code: assessedOnTime, about: string(deadline), first: month, last: month, value: missedDeadline})
	}
}

// advancedTo returns when this balai first took the case forward to a stage. A stage that was imported, or that came
// with a transfer, is not its work.
func (k *marker) advancedTo(stage domain.Stage) time.Time {
	var before domain.Stage
	for _, s := range k.steps {
		if s.What == domain.WasMoved && s.Stage == stage && before < stage && k.own.counts(s.Balai, "") {
			return s.At
		}
		if s.Stage != domain.Termination {
			before = s.Stage
		}
	}
	return time.Time{}
}

// firstAssessment returns when the file's first comprehensive assessment was signed, if this balai signed it.
func firstAssessment(rows []domain.HistoryEntry, own ownWork) time.Time {
	var first domain.HistoryEntry
	for _, s := range rows {
		if s.What == domain.FormSigned && s.Words == forms.Assessment && (first.At.IsZero() || s.At.Before(first.At)) {
			first = s
		}
	}
	if !own.counts(first.Balai, "") {
		return time.Time{}
	}
	return first.At
}
