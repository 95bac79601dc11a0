package report

import (
	"time"

	"serasi/node/casework"
)

// settling is how long after coming in a number may be typed in and still count
// as brought along.
const settling = 24 * time.Hour

// markCasework marks what the person's claims, the notes and the steps say.
func (k *marker) markCasework() {
	k.papers()
	k.response()
	k.stages()
	if k.c.State == casework.Closed && k.c.Reason == casework.EndedHere {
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
	for _, c := range k.p.Claims {
		if c.Kind == casework.ClaimNIK && c.Standing == casework.Recording {
			k.person("nik.recording", k.month(c.At))
		}
	}
	if first, ok := firstNIK(k.p); ok && first.After(k.p.Created.Add(settling)) {
		k.person("nik.issued", k.month(first))
	}
}

// firstNIK returns when the first whole NIK of p was written down.
func firstNIK(p casework.Person) (at time.Time, ok bool) {
	for _, c := range p.Claims {
		if c.Kind != casework.ClaimNIK {
			continue
		}
		if n, err := casework.ParseNIK(c.Value); err == nil && n != "" && (!ok || c.At.Before(at)) {
			at, ok = c.At, true
		}
	}
	return at, ok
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
	k.weigh("response.hours", k.month(k.c.Opened), oneDecimal(casework.Since(first, k.c.Opened).Hours()))
}

// stages counts an assessment completed in the month, which is the first step
// from stage 3 to stage 4, and a plan approved, the first to stage 5, if no
// plan is kept that says so itself.
func (k *marker) stages() {
	var began, assessed, planned time.Time
	for _, s := range k.steps {
		if s.What != casework.WasMoved && s.What != casework.WasOpened {
			continue
		}
		switch {
		case s.Stage == casework.Assessment && began.IsZero():
			began = s.At
		case s.Stage == casework.Planning && assessed.IsZero():
			assessed = s.At
		case s.Stage == casework.Implementation && planned.IsZero():
			planned = s.At
		}
	}
	if !planned.IsZero() && len(k.care.plans) == 0 {
		k.add("planned", k.month(planned))
	}
	if assessed.IsZero() || k.month(assessed) < k.first {
		return
	}
	k.add("assessed", k.month(assessed))
	if began.IsZero() { // the file does not say since when: nobody can call it late
		return
	}
	days := k.calendar.Between(casework.DayOf(began.In(k.zone)), casework.DayOf(assessed.In(k.zone)))
	k.weigh("assessed.on time", k.month(assessed), float64(days))
}
