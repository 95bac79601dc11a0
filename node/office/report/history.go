package report

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// readSteps returns all steps of a case. A closure that a reopening followed has its reason in Words.
func readSteps(tx domain.Tx, id domain.CaseID) ([]domain.HistoryEntry, error) {
	steps, err := domain.StepsTable.Rows(tx, id)
	if err != nil || !slices.ContainsFunc(steps, func(s domain.HistoryEntry) bool { return s.What == domain.WasReopened }) {
		return steps, err
	}
	// Earlier releases kept the reason only among the changed fields.
	rows, err := stepChangesTable.Rows(tx, id)
	for i, row := range rows {
		for _, line := range row.Changes {
			if reason, found := strings.CutPrefix(line, "Keadaan kasus: ditutup, "); found {
				steps[i].Words = cmp.Or(steps[i].Words, reason)
			}
		}
	}
	return steps, err
}

var stepChangesTable = stored.ReadOnly[feature.StepChanges]{Name: table.Steps}

// eventsOf returns the steps that happened to the person, oldest first, without those that only corrected the file.
// The Words of a closure are its reason.
func (k *marker) eventsOf(rows []domain.HistoryEntry) []domain.HistoryEntry {
	steps := slices.DeleteFunc(slices.Clone(rows), func(s domain.HistoryEntry) bool { return !s.Dated() })
	slices.SortStableFunc(steps, func(a, b domain.HistoryEntry) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Stage, b.Stage)) })
	steps = k.withoutCorrections(steps)
	if last := len(steps) - 1; last >= 0 && steps[last].What == domain.WasClosed && !k.c.Ended.IsZero() {
		k.c.State = domain.Closed // also if a merger has moved the closed case away
		k.closedElsewhere = !k.own.counts(steps[last].Balai, "")
		steps[last].Words = k.c.Reason
		k.c.Ended = steps[last].At
	}
	return steps
}

// withoutCorrections interprets the reopenings that are not marked as cancelled. Earlier releases wrote the same step
// for a return, for a mistaken closure, and for a correction in a closed case.
func (k *marker) withoutCorrections(steps []domain.HistoryEntry) (events []domain.HistoryEntry) {
	for i := 0; i < len(steps); i++ {
		step, last := steps[i], len(events)-1
		if step.What != domain.WasReopened || last < 0 || events[last].What != domain.WasClosed {
			events = append(events, step)
			continue
		}
		var next domain.HistoryEntry
		if i+1 < len(steps) {
			next = steps[i+1]
		}
		switch closure := &events[last]; {
		case k.isReturn(*closure, step, next):
			events = append(events, step)
		case k.closesAgain(*closure, step, next):
			closure.Words = next.Words
			i++
		default:
			events = events[:last]
		}
	}
	return events
}

// isReturn reports whether the person had left: staff named the day of the return, or service began anew after over a month.
func (k *marker) isReturn(closure, reopening, next domain.HistoryEntry) bool {
	if closure.Words == care.EndedByDeath || k.day(reopening.At) == k.day(closure.At) {
		return false
	}
	return !reopening.Written.IsZero() || next.What == domain.WasMoved && reopening.At.After(closure.At.AddDate(0, 1, 0))
}

// closesAgain reports whether the case was open only to be corrected. The true day could not be entered a second time.
func (k *marker) closesAgain(closure, reopening, next domain.HistoryEntry) bool {
	sameFate := (closure.Words == care.EndedByDeath) == (next.Words == care.EndedByDeath)
	return next.What == domain.WasClosed && sameFate && k.day(next.At) == k.day(reopening.At)
}

// deathLine begins the line of the history that records a death.
const deathLine = "Meninggal dunia pada "

// withoutLateArrival drops a transfer that was received after the person's death, if the sender recorded that death and so
// counts it. That happens in a merger, and after a death on the road.
func (k *marker) withoutLateArrival(spans []span, steps []domain.HistoryEntry) []span {
	recordedElsewhere := slices.ContainsFunc(steps, func(s domain.HistoryEntry) bool {
		return s.What == domain.WasEdited && strings.HasPrefix(s.Words, deathLine) && !k.own.counts(s.Balai, "")
	})
	if !k.c.Died.Valid() || !recordedElsewhere {
		return spans
	}
	return slices.DeleteFunc(spans, func(s span) bool { return s.how == inHandoff && k.day(s.in) > k.c.Died })
}

// untilDeath ends the span in which the person died on that day, whether or not the case is closed yet.
func (k *marker) untilDeath(spans []span) []span {
	if !k.c.Died.Valid() {
		return spans
	}
	for i, s := range spans {
		if s.how == inAgain && k.day(s.in) > k.c.Died { // opened by mistake: the death belongs to the time before
			return spans[:i]
		}
		if s.out.IsZero() || s.why == outDied || k.day(s.out) > k.c.Died {
			died := k.c.Died.In(k.zone).Add(24*time.Hour - time.Second).UTC()
			if died.Before(s.in) {
				died = s.in
			}
			spans[i].out, spans[i].why = died, outDied
			return spans[:i+1]
		}
	}
	return spans
}

// timesInCare returns when the case was open at this balai, also before its person became a beneficiary.
// The how and why of these spans are kinds of step.
func (k *marker) timesInCare() []span {
	var times spanBuilder
	first, _ := domain.First(k.steps, func(s domain.HistoryEntry) bool { return k.own.counts(s.Balai, "") })
	cameClosed := k.c.From != "" && (first.What == "" || first.What == domain.WasReopened)
	if first.What != domain.WasReceived && !cameClosed { // a registration writes no step
		times.enter(k.c.Opened, domain.WasOpened)
	}
	for _, s := range k.steps {
		switch {
		case !k.own.counts(s.Balai, ""):
		case s.What == domain.WasClosed || s.What == domain.WentAway:
			times.leave(s.At, s.What)
		default:
			times.enter(s.At, s.What)
		}
	}
	return k.untilDeath(times.spans)
}

// whileInCare adds a mark that lasts, for those of its months in which the case was open here.
func (k *marker) whileInCare(m mark) {
	for _, s := range k.inCare {
		part := m
		part.first = max(m.first, k.month(s.in))
		if !s.out.IsZero() {
			part.last = min(m.last, k.month(s.out))
		}
		k.put(part)
	}
}

// whileResponsible adds a mark for those of its months at whose end the person was alive and not at another balai.
// It outlasts a closure: people go home while their wheelchair is made.
func (k *marker) whileResponsible(m mark) {
	if k.c.Died.Valid() {
		m.last = min(m.last, monthOfDay(k.c.Died)-1)
	}
	if len(k.inCare) > 0 && k.inCare[0].how == domain.WasReceived {
		m.first = max(m.first, k.month(k.inCare[0].in))
	}
	if len(k.inCare) == 0 || k.inCare[0].how == domain.WasReopened { // it came closed, from a merged balai
		m.first = max(m.first, k.month(k.fileArrived))
	}
	for i, s := range k.inCare {
		if s.why != domain.WentAway {
			continue
		}
		part := m
		part.last = min(m.last, k.month(s.out)-1)
		k.put(part)
		if i+1 == len(k.inCare) && k.closedElsewhere {
			m.first = max(m.first, k.month(k.fileArrived))
			break
		}
		if i+1 == len(k.inCare) {
			return
		}
		m.first = max(m.first, k.month(k.inCare[i+1].in))
	}
	k.put(m)
}
