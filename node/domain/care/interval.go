package care

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
)

// The longest intervals between two days on which a medicine is due.
const (
	MaxEveryDays   = 366
	MaxEveryMonths = 12
)

// HasInterval reports whether p is due every so many days or months.
func (p Prescription) HasInterval() bool { return p.EveryDays > 1 || p.EveryMonths > 0 }

func (p Prescription) checkInterval(f *domain.Checker) {
	switch {
	case p.EveryDays < 0 || p.EveryDays > MaxEveryDays:
		f.Addf("everyDays", "must be 1 to %d", MaxEveryDays)
	case p.EveryMonths < 0 || p.EveryMonths > MaxEveryMonths:
		f.Addf("everyMonths", "must be 1 to %d", MaxEveryMonths)
	case p.EveryDays > 0 && p.EveryMonths > 0:
		f.Addf("everyMonths", "cannot be combined with a number of days")
	case p.HasInterval() && len(p.Times) == 0:
		f.Addf("times", "needs a time of day, because this medicine is due on fixed days")
	case p.HasInterval() && len(*f) == 0:
		f.Text("dose", p.Dose, domain.MaxValue-len(p.intervalPrefix()))
	}
}

// SharesDayWith is false for intervals that never meet, such as each Monday and each Thursday.
func (p Prescription) SharesDayWith(other Prescription) bool {
	if len(p.Weekdays) > 0 && len(other.Weekdays) > 0 {
		return slices.ContainsFunc(p.Weekdays, func(day string) bool { return slices.Contains(other.Weekdays, day) })
	}
	return p.EveryDays < 2 || p.EveryDays != other.EveryDays || p.From.Until(other.From)%p.EveryDays == 0
}

// Earlier releases drop the fields of an interval, and would ask for the medicine daily at its times. So it is
// stored and sent without times, and its dose begins with the schedule in words. Those releases schedule nothing, show
// the words and pass them on. Programs read this wording, so it never changes.
const intervalFormat = "[HANYA %s, pukul %s; BUKAN tiap hari atau bila perlu] "

var intervalPattern = regexp.MustCompile(
	`^\[HANYA tiap ([1-9]\d{0,2}) (hari|bulan), pukul ([\d: ]+); BUKAN tiap hari atau bila perlu\] `)

func (p Prescription) intervalInWords() string {
	if p.EveryMonths > 0 {
		return fmt.Sprintf("tiap %d bulan", p.EveryMonths)
	}
	return fmt.Sprintf("tiap %d hari", p.EveryDays)
}

func (p Prescription) intervalPrefix() string {
	return fmt.Sprintf(intervalFormat, p.intervalInWords(), strings.Join(p.Times, " "))
}

// Encoded returns p as it is stored and sent if release 0.5 can schedule it. See EncodedInWords for the others.
func (p Prescription) Encoded() Prescription {
	p.Dose = rulesPrefix(p.limitsInWords()) + p.Dose
	if p.HasInterval() {
		p.Dose = p.intervalPrefix() + p.Dose
		p.Times = nil
	}
	p.EveryDays, p.EveryMonths = 0, 0
	return p
}

// Decoded undoes Encoded and EncodedInWords. Words that make no valid prescription stay in the dose.
func (p Prescription) Decoded() Prescription {
	if !strings.HasPrefix(p.Dose, "[") {
		return p
	}
	return p.decodedInterval().decodedRules()
}

func (p Prescription) decodedInterval() Prescription {
	match := intervalPattern.FindStringSubmatch(p.Dose)
	if match == nil || p.HasInterval() {
		return p
	}
	decoded := p
	decoded.Dose = strings.TrimPrefix(p.Dose, match[0])
	n, _ := strconv.Atoi(match[1]) // the pattern allows only digits
	if match[2] == "bulan" {
		decoded.EveryMonths = n
	} else {
		decoded.EveryDays = n
	}
	if len(p.Times) == 0 {
		decoded.Times = slices.Compact(slices.Sorted(strings.FieldsSeq(match[3])))
	}
	if !decoded.HasInterval() || len(decoded.Check()) > 0 {
		return p
	}
	return decoded
}
