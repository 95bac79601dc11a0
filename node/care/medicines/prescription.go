package medicines

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
)

// A NewPrescription is what a nurse writes on the list.
type NewPrescription struct {
	care.Prescription
	DespiteAllergy bool `json:"despiteAllergy,omitempty" doc:"The prescriber knows that the allergies name this medicine"`

	AllergiesCompared *bool `json:"allergiesCompared,omitempty" doc:"false is refused if the person has an allergy; left out: not asked"`

	Complete  bool      `json:"complete,omitempty" doc:"A change removes the weekdays and limits that are left out. Otherwise it keeps them"`
	Alongside []care.ID `json:"alongside,omitempty" doc:"Other lines of the substance that are meant to go on too. Without this, neither is offered"`
	Basis     string    `json:"basis,omitempty" doc:"From getMedicines: you have seen its stops and allergies. 409 if they have changed"`
}

// maxBackdating catches a wrong year, which would ask for hundreds of doses.
const maxBackdating = 31 * 24 * time.Hour

// inherit keeps what a program that does not know a field would otherwise remove. It must never make a weekly medicine daily.
func inherit(p *care.Prescription, was care.Prescription, now time.Time) {
	if len(p.Times) > 0 && p.EveryDays == 0 && p.EveryMonths == 0 && len(p.Weekdays) == 0 {
		p.EveryDays, p.EveryMonths, p.Weekdays = was.EveryDays, was.EveryMonths, was.Weekdays
	}
	p.MinGap, p.MaxPer24h = cmp.Or(p.MinGap, was.MinGap), cmp.Or(p.MaxPer24h, was.MaxPer24h)
	p.AsNeededFor, p.Giver = cmp.Or(p.AsNeededFor, was.AsNeededFor), cmp.Or(p.Giver, was.Giver)
	p.TimeCritical, p.VariableAmount = p.TimeCritical || was.TimeCritical, p.VariableAmount || was.VariableAmount
	// A program that sends back what it has read means neither to backdate the change, nor to overrule its own days.
	if p.StartsAt.IsZero() || p.StartsAt.Equal(was.StartsAt) {
		p.StartsAt = time.Time{}
		if was.StartsAt.After(now) && cmp.Or(p.From, was.From) == was.From {
			p.StartsAt = was.StartsAt
		}
	}
	if p.EndsAt.IsZero() && p.Until == was.Until {
		p.EndsAt = was.EndsAt
	} else if p.EndsAt.Equal(was.EndsAt) && cmp.Or(p.Until, was.Until) != was.Until {
		p.EndsAt = time.Time{}
	}
}

// completed fills in what follows from the other fields. line is nil for a new medicine.
func completed(in NewPrescription, line *medchart.Line, now time.Time) care.Prescription {
	p, was := in.Prescription, care.Prescription{}
	if line != nil {
		was = line.Head().Data.Prescription
	}
	if !in.Complete {
		inherit(&p, was, now)
	}
	if p.EveryDays == 1 && p.EveryMonths == 0 {
		p.EveryDays = 0
	}
	p.Name, p.AsNeededFor, p.Giver = strings.TrimSpace(p.Name), strings.TrimSpace(p.AsNeededFor), strings.TrimSpace(p.Giver)
	p.Times, p.Weekdays = slices.Compact(slices.Sorted(slices.Values(p.Times))), sortedWeekdays(p.Weekdays)
	p.Confidentiality = cmp.Or(p.Confidentiality, care.ConfidentialityOfMedicine(p.Name), was.Confidentiality)
	if len(p.Times) > 0 {
		p.AsNeededFor = ""
	}
	if !p.StartsAt.IsZero() {
		p.StartsAt = p.StartsAt.In(now.Location())
	}
	if !p.EndsAt.IsZero() {
		p.EndsAt = p.EndsAt.In(now.Location())
		p.Until = domain.DayOf(p.EndsAt.Add(-time.Nanosecond))
	}
	p.From = firstDay(p, was, line, now)
	return p
}

func sortedWeekdays(days []string) []string {
	byWeek := func(a, b string) int { return slices.Index(care.Weekdays, a) - slices.Index(care.Weekdays, b) }
	days = slices.Compact(slices.SortedFunc(slices.Values(days), byWeek))
	if slices.Equal(days, care.Weekdays) {
		return nil
	}
	return days
}

// firstDay counts a changed interval from the last given dose, unless the author has chosen another day.
func firstDay(p, was care.Prescription, line *medchart.Line, now time.Time) domain.Day {
	keepsInterval := p.HasInterval() && was.HasInterval()
	isOtherInterval := p.EveryDays != was.EveryDays || p.EveryMonths != was.EveryMonths
	switch {
	case keepsInterval && isOtherInterval && cmp.Or(p.From, was.From) == was.From:
		return max(line.LastGivenDay(), was.From)
	case p.StartsAt.IsZero() || keepsInterval:
		return cmp.Or(p.From, was.From, domain.DayOf(now))
	case !p.HasInterval() && p.From.Valid() && domain.DayOf(p.StartsAt) > domain.DayOf(now):
		return max(p.From, domain.DayOf(p.StartsAt))
	}
	return cmp.Or(p.From, domain.DayOf(p.StartsAt))
}

var (
	timesADay  = regexp.MustCompile(`(?i)\b[1-6] ?(?:x|×|dd|kali) ?(?:[1-4½](?:\b|\s|$)|sehari|/ ?hari)`)
	size       = regexp.MustCompile(`(?i)\d ?[x×] ?[\d,.]+ ?(?:cm|mm|m|inci|inch)\b`)
	everyHours = regexp.MustCompile(`(?i)(?:tiap|every) (\d{1,3}) ?(?:jam|hours?)\b`)
	whenNeeded = regexp.MustCompile(`(?i)\b(?:bila|jika|kalau|saat|perlu|prn|p\.r\.n|k/p|maks\w*|max\w*|needed|paling banyak)\b`)
)

// checkWording refuses an amount that describes a schedule which the order lacks. It never derives one from the words.
func checkWording(faults *domain.Checker, p care.Prescription) {
	if p.AsNeededFor != "" || whenNeeded.MatchString(p.Dose) {
		return
	}
	hours := 0
	if match := everyHours.FindStringSubmatch(p.Dose); match != nil {
		hours, _ = strconv.Atoi(match[1]) // the pattern allows only digits
	}
	switch {
	case hours > 0 && 24%hours != 0 && hours%24 != 0:
		faults.Addf("dose", "names hours that do not repeat at the same times of day, which the chart cannot schedule; ask the prescriber for fixed times")
	case len(p.Times) == 0 && (hours > 0 || timesADay.MatchString(size.ReplaceAllString(p.Dose, ""))):
		faults.Addf("times", "are missing although the dose says how often; choose the times, or say what it is needed for")
	}
}

// checkLength comes before the transaction, which compares each word of a name with the whole chart.
func checkLength(p care.Prescription) error {
	var faults domain.Checker
	faults.Text("name", p.Name, domain.MaxValue)
	faults.Text("dose", p.Dose, domain.MaxValue)
	return domain.JoinFieldErrors(faults...)
}

// maxYearsAhead is how far ahead an order may begin.
const maxYearsAhead = 5

// checkStart lets a change keep the first day that its line has.
func checkStart(faults *domain.Checker, p, was care.Prescription, now time.Time) {
	latest := now.AddDate(maxYearsAhead, 0, 0)
	if !p.StartsAt.IsZero() && (p.StartsAt.Before(now.Add(-maxBackdating)) || p.StartsAt.After(latest)) {
		faults.Addf("startsAt", "must not lie more than 31 days back, or five years ahead")
	}
	if p.From != was.From && p.From.Valid() && p.From > domain.DayOf(latest) {
		faults.Addf("from", "must not lie more than five years ahead")
	}
}

func (c *change) checkPrescription(m care.Medicine, was care.Prescription) domain.Checker {
	p, now := m.Prescription, c.loader.Now
	faults := domain.Checker(p.Check())
	if p.Dose != was.Dose || len(p.Times) != len(was.Times) {
		checkWording(&faults, p)
	}
	checkStart(&faults, p, was, now)
	if p.MaxPer24h > 0 && p.MaxPer24h < len(p.Times) {
		faults.Addf("maxPer24h", "is less than the number of times")
	}
	isSame := func(other care.Medicine) bool {
		sharesDays := !other.EndedBefore(p.From) && (p.Until == "" || other.From <= p.Until)
		follows := !other.EndsAt.IsZero() && !other.EndsAt.After(p.StartsAt)
		return sharesDays && !follows && care.SameMedicine(other.Name, p.Name) && medchart.Coincide(p, other.Prescription)
	}
	for _, line := range c.Lines() {
		if line.ID != m.Line && !slices.Contains(m.Alongside, line.ID) && slices.ContainsFunc(line.Orders(now), isSame) {
			faults.Addf("name", "is on the list already for that time; change that line")
			break
		}
	}
	return faults
}
