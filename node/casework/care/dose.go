package care

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
)

// What became of a dose. They are stored and travel: add, never rename.
const (
	DoseTaken    = "taken"
	DoseRefused  = "refused"
	DoseWithheld = "withheld" // it was not given: out of stock, fasting, asleep
	DoseSlip     = "slip"     // what was written is wrong, and the dose is open again
)

// DoseOutcomes are all of them.
var DoseOutcomes = []string{DoseTaken, DoseRefused, DoseWithheld, DoseSlip}

// How a dose stands for which nothing is written.
const (
	DoseLater  = "later"
	DoseDue    = "due"
	DoseLate   = "late"
	DoseMissed = "missed" // the medicine was stopped since
	DoseAway   = "away"   // the person is not in the care of this balai then
	DoseBefore = "before" // its time was over when the medicine was put on the list
)

const (
	// DoseLeeway is how long before and after its time a dose is on time.
	DoseLeeway = time.Hour
	// DoseWaits is how long after its time an open dose is still asked for.
	DoseWaits = 12 * time.Hour
)

// A Dose says what became of one medicine at one time. A correction is a further Dose with a higher step.
type Dose struct {
	Medicine ID        `json:"medicine"` // its line
	What     string    `json:"what"`     // its name and dose on that day
	Time     string    `json:"time"`     // when it was due; of a medicine for when it is needed: when it was given
	Outcome  string    `json:"outcome"`
	Remark   string    `json:"remark,omitempty"`
	Step     uint64    `json:"step"`
	At       time.Time `json:"at"` // when it was written
}

// A Round is the doses that one person wrote for one day. A row for each dose would, after some years,
// be more than a file can carry to another balai.
type Round struct {
	Day   casework.Day `json:"day"`
	Doses []Dose       `json:"doses"`
}

// maxDoses bounds a Round.
const maxDoses = 500

// Check returns what is wrong with r.
func (r Round) Check() []casework.Fault {
	var f casework.Checker
	f.NeedDay("day", r.Day)
	if len(r.Doses) > maxDoses {
		f.Addf("doses", "has %d entries; at most %d are possible", len(r.Doses), maxDoses)
		return f
	}
	for i, d := range r.Doses {
		f.Within(casework.Indexed("doses", i), d.Check())
	}
	return f
}

// Check returns what is wrong with d.
func (d Dose) Check() []casework.Fault {
	var f casework.Checker
	f.NeedID("medicine", string(d.Medicine))
	f.Text("what", d.What, casework.MaxText)
	if !isTimeOfDay(d.Time) {
		f.Addf("time", "must be a time of day such as 09:30")
	}
	f.OneOf("outcome", d.Outcome, DoseOutcomes...)
	f.Text("remark", d.Remark, casework.MaxValue)
	return f
}

// RoundPrefix begins the id of each Round of a day, so that a day is read without the years before it.
func RoundPrefix(day casework.Day) string { return strings.ReplaceAll(string(day), "-", "") }

// Medication is what is needed to say which doses are open.
type Medication struct {
	Lines  []MedicineLine
	Rounds []Record[Round] // of the days that are asked about
	Away   []Absence       // at this balai
	Gone   bool            // the person has died, or is in the care of this balai no more
	Zone   *time.Location

	Arrived time.Time // when the person last came from another balai

	AskedElsewhere []MedicineLine // of other open cases of the person, whose teams get the task for a dose that both list
}

// A ChartRow is one medicine on one day.
type ChartRow struct {
	Medicine Medicine `json:"medicine"`
	Slots    []Slot   `json:"slots,omitempty" doc:"By time"`
}

// A Slot is one time of one medicine on one day.
type Slot struct {
	Time    string        `json:"time"`
	At      time.Time     `json:"at"`
	State   string        `json:"state" doc:"taken, refused or withheld; else later, due, late, missed, away, before (the medicine was listed), or slip (it is due no more)"`
	Version uint64        `json:"version" doc:"What a correction names"`
	Written []WrittenDose `json:"written,omitempty" doc:"Oldest first; the last counts"`
}

// A WrittenDose is a Dose with its author.
type WrittenDose struct {
	Dose
	By    casework.UserID    `json:"by,omitempty"`
	Balai casework.BalaiCode `json:"balai"`
}

// Settled returns what counts of s, if that is not a slip.
func (s Slot) Settled() (last WrittenDose, ok bool) {
	if len(s.Written) > 0 {
		last = s.Written[len(s.Written)-1]
	}
	return last, last.Outcome != "" && last.Outcome != DoseSlip
}

// IsOpen reports whether the time of s has come and somebody has to see to it.
func (s Slot) IsOpen() bool { return s.State == DoseDue || s.State == DoseLate }

// Chart returns the medicines of a day with their doses, as they stand at now.
func (m Medication) Chart(day casework.Day, now time.Time) (rows []ChartRow) {
	for _, line := range m.Lines {
		row := ChartRow{Medicine: line.On(day, m.Zone)}
		row.Slots = m.written(row.Medicine.Line, day)
		if row.Medicine.DueOn(day) {
			row.Slots = m.withTimes(row.Slots, row.Medicine.Times, day)
		} else if len(row.Slots) == 0 {
			continue
		}
		for i, s := range row.Slots {
			row.Slots[i].State = m.stateOf(s, line, day, now)
		}
		rows = append(rows, row)
	}
	return rows
}

// On returns the step that counted at the end of a day.
func (l MedicineLine) On(day casework.Day, zone *time.Location) Medicine {
	return l.at(day.Plus(1).In(zone)).Data
}

// at returns the step that counted at a moment, or the first.
func (l MedicineLine) at(t time.Time) Record[Medicine] {
	for _, r := range slices.Backward(l) {
		if r.Written.Before(t) {
			return r
		}
	}
	return l[0]
}

func (m Medication) slot(day casework.Day, clock string) Slot {
	at, _ := time.ParseInLocation(time.DateOnly+" 15:04", string(day)+" "+clock, m.Zone) // both were checked
	return Slot{Time: clock, At: at}
}

// written returns the slots of a line for which something was written.
func (m Medication) written(line ID, day casework.Day) (slots []Slot) {
	var all []WrittenDose
	for _, r := range m.Rounds {
		for _, d := range r.Data.Doses {
			if r.Data.Day == day && d.Medicine == line {
				all = append(all, WrittenDose{d, r.By, r.Balai})
			}
		}
	}
	slices.SortFunc(all, func(a, b WrittenDose) int {
		return cmp.Or(cmp.Compare(a.Time, b.Time), cmp.Compare(a.Step, b.Step), a.At.Compare(b.At))
	})
	for _, d := range all {
		if len(slots) == 0 || slots[len(slots)-1].Time != d.Time {
			slots = append(slots, m.slot(day, d.Time))
		}
		s := &slots[len(slots)-1]
		s.Written, s.Version = append(s.Written, d), d.Step
	}
	return slots
}

// withTimes adds the times for which nothing was written. A dose that was taken at a time which the
// list has lost since stands for the next of them: moving 07:00 to 08:00 must not give it twice.
func (m Medication) withTimes(slots []Slot, times []string, day casework.Day) []Slot {
	open := slices.DeleteFunc(slices.Clone(times), func(t string) bool {
		return slices.ContainsFunc(slots, func(s Slot) bool { return s.Time == t })
	})
	for _, s := range slots {
		if len(open) > 0 && !slices.Contains(times, s.Time) && s.Written[len(s.Written)-1].Outcome == DoseTaken {
			apart := func(t string) int64 { d := m.slot(day, t).At.Unix() - s.At.Unix(); return max(d, -d) }
			nearest := slices.MinFunc(open, func(a, b string) int { return cmp.Compare(apart(a), apart(b)) })
			open = slices.DeleteFunc(open, func(t string) bool { return t == nearest })
		}
	}
	for _, t := range open {
		slots = append(slots, m.slot(day, t))
	}
	slices.SortFunc(slots, func(a, b Slot) int { return cmp.Compare(a.Time, b.Time) })
	return slots
}

func (m Medication) stateOf(s Slot, line MedicineLine, day casework.Day, now time.Time) string {
	if last, ok := s.Settled(); ok {
		return last.Outcome
	}
	over, ofDay := s.At.Add(DoseLeeway), line.On(day, m.Zone)
	// A rare dose that is listed later on its day is still asked for, or the person would wait for weeks.
	isRare := ofDay.HasInterval() && line[0].Written.Before(day.Plus(1).In(m.Zone))
	switch then := line.at(over); {
	case !ofDay.DueOn(day) || !slices.Contains(ofDay.Times, s.Time):
		return DoseSlip
	case isListedLate(then, s) && !isRare:
		return DoseBefore
	case m.Gone || slices.ContainsFunc(m.Away, func(a Absence) bool { return a.From <= day && (a.Until == "" || day < a.Until) }):
		return DoseAway
	case now.Before(s.At.Add(-DoseLeeway)):
		return DoseLater
	case line.Now().Data.Stopped != "": // nobody is to give it now
		return DoseMissed
	case now.After(over):
		return DoseLate
	}
	return DoseDue
}

// isListedLate reports whether the time of s was over before a step had it.
func isListedLate(step Record[Medicine], s Slot) bool {
	return !step.Written.Before(s.At.Add(DoseLeeway)) || !slices.Contains(step.Data.Times, s.Time)
}

// An OpenDose is a time at which medicines have to be given.
type OpenDose struct {
	At        time.Time `json:"at"`
	Medicines int       `json:"medicines"`
}

// Open returns the times whose doses are asked for at now, the oldest first. It needs the rounds from yesterday on.
func (m Medication) Open(now time.Time) (list []OpenDose) {
	today := casework.DayOf(now.In(m.Zone))
	for _, day := range []casework.Day{today.Plus(-1), today} {
		for _, row := range m.Chart(day, now) {
			for _, s := range row.Slots {
				if !s.IsOpen() || now.After(s.At.Add(DoseWaits)) || m.isAskedElsewhere(row.Medicine.Name, day, s.Time, now) {
					continue
				}
				i := slices.IndexFunc(list, func(o OpenDose) bool { return o.At.Equal(s.At) })
				if i < 0 {
					i, list = len(list), append(list, OpenDose{At: s.At})
				}
				list[i].Medicines++
			}
		}
	}
	slices.SortFunc(list, func(a, b OpenDose) int { return a.At.Compare(b.At) })
	return list
}

// IsOwn reports whether this balai wrote a step since the person came. What it wrote before they left may
// have been changed at a node that keeps no medicines.
func (m Medication) IsOwn(r Record[Medicine], here casework.BalaiCode) bool {
	return r.Balai == here && !r.Written.Before(m.Arrived)
}

// Brought returns the medicines whose last step is not our own, and that are still taken on a day or later.
func (m Medication) Brought(here casework.BalaiCode, day casework.Day) (list []Record[Medicine]) {
	for _, line := range m.Lines {
		if r := line.Now(); !m.IsOwn(r, here) && !r.Data.EndedBefore(day) && !m.Gone {
			list = append(list, r)
		}
	}
	return list
}
