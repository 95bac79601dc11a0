package care

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
)

// Weekdays are the codes of Prescription.Weekdays, from Monday on.
var Weekdays = []string{"mon", "tue", "wed", "thu", "fri", "sat", "sun"}

var weekdayWords = []string{"Senin", "Selasa", "Rabu", "Kamis", "Jumat", "Sabtu", "Minggu"}

const (
	// MaxMinGap is the longest gap of a prescription, in minutes.
	MaxMinGap = MaxEveryDays * 24 * 60
	// maxDosesPerDay is one for each default gap of a medicine that is given as needed.
	maxDosesPerDay = 48
	// maxClause leaves room for the amount in the stored dose.
	maxClause = 100
)

// IsRare reports whether p is due less often than daily.
func (p Prescription) IsRare() bool { return p.HasInterval() || len(p.Weekdays) > 0 }

func (p Prescription) checkLimits(f *domain.Checker) {
	for _, day := range p.Weekdays {
		f.OneOf("weekdays", day, Weekdays...)
	}
	if len(p.Weekdays) > 0 && p.HasInterval() {
		f.Addf("weekdays", "cannot be combined with a number of days")
	}
	if len(p.Weekdays) > 0 && len(p.Times) == 0 {
		f.Addf("times", "needs a time of day, because this medicine is due on fixed days")
	}
	if !p.EndsAt.IsZero() && !p.EndsAt.After(p.StartsAt) {
		f.Addf("endsAt", "is before it begins")
	}
	if p.MinGap < 0 || p.MinGap > MaxMinGap {
		f.Addf("minGap", "must be 1 to %d", MaxMinGap)
	}
	if p.MaxPer24h < 0 || p.MaxPer24h > maxDosesPerDay {
		f.Addf("maxPer24h", "must be 1 to %d", maxDosesPerDay)
	}
	f.Text("asNeededFor", p.AsNeededFor, maxClause)
	f.Text("giver", p.Giver, maxClause)
}

// Release 0.5 drops the fields that it does not know, so the stored dose begins with them in words. Programs read
// this wording, so it never changes.
const (
	rulesOpening   = "[ATURAN: "
	rulesClosing   = "] "
	rulesSeparator = "; "
	instantInWords = "2006-01-02 15:04 UTC-07:00"

	wordsOnly     = "HANYA "
	wordsTimes    = "pukul "
	wordsFrom     = "dihitung dari "
	wordsStart    = "mulai "
	wordsEnd      = "berakhir "
	wordsFor      = "untuk "
	wordsGiver    = "diberikan oleh "
	wordsGap      = "jarak minimal "
	wordsMost     = "paling banyak "
	wordsCritical = "harus tepat waktu"
	wordsVariable = "takaran dicatat tiap kali"
	wordsNotPRN   = "BUKAN bila perlu"
	wordsEarlier  = "SEBELUM itu "
	wordsCut      = "… (telepon balai asal)"
)

var (
	asClause = strings.NewReplacer(";", ",", "[", "(", "]", ")")
	number   = regexp.MustCompile(`\d+`)
)

func rulesPrefix(clauses []string) string {
	if len(clauses) == 0 {
		return ""
	}
	return rulesOpening + strings.Join(clauses, rulesSeparator) + rulesClosing
}

func (p Prescription) limitsInWords() (clauses []string) {
	add := func(applies bool, clause string) {
		if applies {
			clauses = append(clauses, asClause.Replace(clause))
		}
	}
	add(p.AsNeededFor != "", wordsFor+p.AsNeededFor)
	add(p.MinGap > 0 && p.MinGap%60 == 0, fmt.Sprint(wordsGap, p.MinGap/60, " jam"))
	add(p.MinGap%60 != 0, fmt.Sprint(wordsGap, p.MinGap, " menit"))
	add(p.MaxPer24h > 0, fmt.Sprint(wordsMost, p.MaxPer24h, " kali dalam 24 jam"))
	add(p.TimeCritical, wordsCritical)
	add(p.VariableAmount, wordsVariable)
	add(p.Giver != "", wordsGiver+p.Giver)
	return clauses
}

func (p Prescription) daysInWords() string {
	if p.HasInterval() {
		return p.intervalInWords()
	}
	var days []string
	for i, code := range Weekdays {
		if slices.Contains(p.Weekdays, code) {
			days = append(days, weekdayWords[i])
		}
	}
	return strings.Join(days, " ")
}

func (p Prescription) scheduleInWords() (clauses []string) {
	if p.IsRare() {
		clauses = append(clauses, wordsOnly+p.daysInWords())
	}
	if len(p.Times) > 0 {
		clauses = append(clauses, wordsTimes+strings.Join(p.Times, " "))
	}
	if !p.StartsAt.IsZero() {
		clauses = append(clauses, wordsStart+p.StartsAt.Format(instantInWords))
	}
	if !p.EndsAt.IsZero() {
		clauses = append(clauses, wordsEnd+p.EndsAt.Format(instantInWords))
	}
	return clauses
}

// EncodedInWords is Encoded for an order that release 0.5 would schedule wrongly. It has no times, so that release
// schedules nothing. That release shows only the newest step, so the words also give the orders that hold until p starts.
func (p Prescription) EncodedInWords(today domain.Day, earlier []Prescription) Prescription {
	clauses := slices.Concat(p.scheduleInWords(), p.limitsInWords(), []string{wordsFrom + string(p.From)})
	if len(p.Times) > 0 {
		clauses = slices.Insert(clauses, 0, wordsNotPRN)
	}
	if len(earlier) > 0 {
		room := domain.MaxValue - len([]rune(rulesPrefix(clauses)+rulesSeparator+wordsEarlier+p.Dose))
		clauses = append(clauses, wordsEarlier+earlierInWords(earlier, room))
		p.From = min(p.From, today)
	}
	p.Dose = rulesPrefix(clauses) + p.Dose
	p.Times, p.Weekdays, p.EveryDays, p.EveryMonths = nil, nil, 0, 0
	return p
}

// earlierInWords leaves out whole orders if they do not fit: half an amount would mislead.
func earlierInWords(orders []Prescription, room int) (text string) {
	for i, p := range orders {
		parts := slices.Concat([]string{p.Name, p.Dose}, p.scheduleInWords(), p.limitsInWords())
		if len(p.Times) == 0 {
			parts = append(parts, "bila perlu")
		}
		next := asClause.Replace(strings.Join(parts, ", "))
		if i > 0 {
			next = ", LALU " + next
		}
		if len([]rune(text+next+wordsCut)) > room {
			return text + wordsCut
		}
		text += next
	}
	return text
}

func (p Prescription) decodedRules() Prescription {
	rest, opens := strings.CutPrefix(p.Dose, rulesOpening)
	rules, dose, closes := strings.Cut(rest, rulesClosing)
	if !opens || !closes {
		return p
	}
	decoded := p
	decoded.Dose = dose
	for clause := range strings.SplitSeq(rules, rulesSeparator) {
		if !decoded.readClause(clause) {
			return p
		}
	}
	if len(decoded.Check()) > 0 {
		return p
	}
	return decoded
}

// readClause reports whether it has understood every word. Staff can edit them at an older node.
func (p *Prescription) readClause(clause string) bool {
	var value string
	begins := func(words string) (found bool) {
		value, found = strings.CutPrefix(clause, words)
		return found
	}
	n, _ := strconv.ParseInt(number.FindString(clause), 10, 24) // a wrong number fails the comparison below
	switch {
	case clause == wordsNotPRN || begins(wordsEarlier):
		return true
	case begins(wordsFrom):
		p.From = domain.Day(value)
		return true
	case begins(wordsTimes):
		if len(p.Times) == 0 {
			p.Times = slices.Compact(slices.Sorted(strings.FieldsSeq(value)))
		}
		return true
	case begins(wordsOnly):
		p.readDays(value, int(n))
	case begins(wordsStart) && p.StartsAt.IsZero():
		p.StartsAt, _ = time.Parse(instantInWords, value)
	case begins(wordsEnd) && p.EndsAt.IsZero():
		p.EndsAt, _ = time.Parse(instantInWords, value)
	case begins(wordsFor) && p.AsNeededFor == "":
		p.AsNeededFor = value
	case begins(wordsGiver) && p.Giver == "":
		p.Giver = value
	case begins(wordsGap) && strings.HasSuffix(value, "jam"):
		p.MinGap = 60 * int(n)
	case begins(wordsGap):
		p.MinGap = int(n)
	case begins(wordsMost):
		p.MaxPer24h = int(n)
	case clause == wordsCritical:
		p.TimeCritical = true
	case clause == wordsVariable:
		p.VariableAmount = true
	}
	return slices.Contains(p.scheduleInWords(), clause) || slices.Contains(p.limitsInWords(), clause)
}

func (p *Prescription) readDays(words string, n int) {
	p.Weekdays = nil
	for i, day := range weekdayWords {
		if strings.Contains(words, day) {
			p.Weekdays = append(p.Weekdays, Weekdays[i])
		}
	}
	if strings.HasSuffix(words, "bulan") {
		p.EveryMonths = n
	} else if strings.HasSuffix(words, "hari") {
		p.EveryDays = n
	}
}
