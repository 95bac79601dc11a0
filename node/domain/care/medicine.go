package care

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// maxTimes is how often a day a medicine can be due.
const maxTimes = 6

// A Prescription says what somebody takes, and when.
type Prescription struct {
	Name            string                      `json:"name" doc:"With its strength: Metformin 500 mg"`
	Dose            string                      `json:"dose" doc:"How much at a time, and how: 1 tablet, after a meal"`
	Times           []string                    `json:"times,omitempty" doc:"Times of day such as 07:00; none: only when needed"`
	Prescriber      string                      `json:"prescriber"`
	From            domain.Day                  `json:"from,omitempty" doc:"First day; without it: today"`
	Until           domain.Day                  `json:"until,omitempty" doc:"Last day; without it: until it is stopped"`
	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty" doc:"The group that it would give away; the node sets it for the names that it knows"`

	EveryDays   int `json:"everyDays,omitempty" doc:"Days between doses, from the first day: 7 is weekly, 1 daily"`
	EveryMonths int `json:"everyMonths,omitempty" doc:"Months between doses. Without both, a new medicine is daily and a change keeps the interval"`

	StartsAt time.Time `json:"startsAt,omitzero" doc:"When it begins, and the order before it ends. Without it: with its next dose from the first day on"`
	EndsAt   time.Time `json:"endsAt,omitzero" doc:"It holds until just before this. Without it: to the end of the last day"`
	Weekdays []string  `json:"weekdays,omitempty" doc:"Only on these days: mon, tue, wed, thu, fri, sat, sun"`

	AsNeededFor    string `json:"asNeededFor,omitempty" doc:"What a medicine without times is given for"`
	MinGap         int    `json:"minGap,omitempty" doc:"Minutes since the substance was last given. Without it: half the shortest interval, or 30 if as needed"`
	MaxPer24h      int    `json:"maxPer24h,omitempty" doc:"Doses of the substance in any 24 hours"`
	TimeCritical   bool   `json:"timeCritical,omitempty" doc:"A dose is offered 30 minutes either side of its time, instead of an hour"`
	VariableAmount bool   `json:"variableAmount,omitempty" doc:"Staff enter the amount with each dose"`
	Giver          string `json:"giver,omitempty" doc:"Who gives it, if not the staff of the balai"`
}

// Check returns what is wrong with p.
func (p Prescription) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", p.Name, domain.MaxValue)
	f.Need("dose", p.Dose, domain.MaxValue)
	if len(p.Times) > maxTimes {
		f.Addf("times", "has %d entries; at most %d are possible", len(p.Times), maxTimes)
	} else if slices.ContainsFunc(p.Times, func(t string) bool { return !isTimeOfDay(t) }) {
		f.Addf("times", "must be a time of day such as 09:30")
	}
	f.Need("prescriber", p.Prescriber, domain.MaxValue)
	f.NeedDay("from", p.From)
	f.Day("until", p.Until)
	f.InOrder("until", p.From, p.Until)
	f.OneOfOrEmpty("secrecy", string(p.Confidentiality), domain.StringsOf(domain.ConfidentialityGroups...)...)
	p.checkInterval(&f)
	p.checkLimits(&f)
	return f
}

// A Medicine is one step of one line of the list of medicines. Rows are only added: so the balai that
// has the person can change or stop what another one wrote, and what was given stays readable.
type Medicine struct {
	Prescription
	Line    ID     `json:"line"` // the id of the first step
	Step    uint64 `json:"step"` // 1, 2, ...; two balai can write the same number
	Stopped string `json:"stopped,omitempty" doc:"Why it is not taken any more"`

	DespiteAllergy bool `json:"despiteAllergy,omitempty" doc:"The prescriber knows that the allergies name it"`

	Format    int       `json:"format,omitempty" doc:"2. Absent if release 0.5 or earlier wrote the step or passed it on"`
	UTCOffset int       `json:"utcOffset,omitempty" doc:"Minutes, at the balai that wrote the step"`
	StoppedAt time.Time `json:"stoppedAt,omitzero"`
	Confirms  bool      `json:"confirms,omitempty" doc:"The step changes no order"`
	Seen      []ID      `json:"seen,omitempty" doc:"Opaque: the stops, allergies and orders of other balai that its author has seen"`
	Alongside []ID      `json:"alongside,omitempty" doc:"Other lines of the substance that are meant to go on"`
}

var MedicinesTable = stored.Table[Record[Medicine]]{Name: table.Medicines}

// MedicineFormat is the Format of the steps that this program writes.
const MedicineFormat = 2

// maxUTCOffset is in minutes.
const maxUTCOffset = 14 * 60

// Check returns what is wrong with m.
func (m Medicine) Check() []domain.FieldError {
	f := domain.Checker(m.Prescription.Check())
	f.NeedID("line", string(m.Line))
	f.Text("stopped", m.Stopped, domain.MaxValue)
	if m.UTCOffset < -maxUTCOffset || m.UTCOffset > maxUTCOffset {
		f.Addf("utcOffset", "must be %d to %d", -maxUTCOffset, maxUTCOffset)
	}
	for _, id := range slices.Concat(m.Seen, m.Alongside) {
		f.NeedID("seen", string(id))
	}
	return f
}

// EndedBefore reports whether m was stopped, or its last day lies before day.
func (m Medicine) EndedBefore(day domain.Day) bool {
	return m.Stopped != "" || m.Until != "" && m.Until < day
}

// WithoutMedicines returns a copy of c that lacks the medicines of some secrecy groups, their doses, and allergies to them.
func (c Care) WithoutMedicines(closed func(domain.ConfidentialityGroup) bool) Care {
	hidden := map[ID]bool{}
	var allergies []Record[Allergies]
	for _, list := range c.All() {
		for _, r := range list {
			if m, is := r.Data.(Medicine); is && m.Confidentiality != "" && closed(m.Confidentiality) {
				hidden[m.Line] = true
			}
			if a, is := r.Data.(Allergies); is {
				allergies = append(allergies, Record[Allergies]{ID: r.ID, Written: r.Written, Data: a})
			}
		}
	}
	allergies = AllergiesWithout(allergies, closed)
	return c.changed(func(r *Record[Checked]) bool {
		switch data := r.Data.(type) {
		case Medicine:
			return !hidden[data.Line]
		case Allergies:
			shown, kept := domain.First(allergies, func(a Record[Allergies]) bool { return a.ID == r.ID })
			r.Data = shown.Data
			return kept
		case ReportedFact:
			return !data.Tells(closed)
		case Round:
			data.Doses = slices.DeleteFunc(data.Doses, func(d Dose) bool { return hidden[d.Medicine] })
			r.Data = data
			return len(data.Doses) > 0
		}
		return true
	})
}

// tellingNames are how the names of medicines begin that give a secret away, in Indonesian and in English.
var tellingNames = map[domain.ConfidentialityGroup][]string{
	domain.SecretHIV: {
		"abacavir", "abakavir", "aluvia", "antiretro", "atazanavir", "darunavir", "dolutegravir", "duviral", "efavirenz", "emtri",
		"lamivudin", "lopinavir", "neviral", "nevirapin", "raltegravir", "rilpivirin", "ritonavir", "tenofovir", "zidovudin",
	},
	domain.SecretNAPZA: {"buprenor", "disulfiram", "metadon", "methadon", "naltre", "subokson", "suboxon", "subutex"},
}

// tellingLetters are the abbreviations of antiretroviral therapy, and of what it treats.
var tellingLetters = []string{"hiv", "arv", "tld", "tle", "dtg", "efv", "nvp", "azt", "tdf"}

// ConfidentialityOfMedicine returns the secrecy group that the name of a medicine gives away, or "".
func ConfidentialityOfMedicine(name string) domain.ConfidentialityGroup {
	for _, word := range wordsOf(name) {
		if slices.Contains(tellingLetters, word) {
			return domain.SecretHIV
		}
		folded := foldSpelling(word)
		begins := func(name string) bool {
			return strings.HasPrefix(word, name) || strings.HasPrefix(folded, foldSpelling(name))
		}
		for group, names := range tellingNames {
			if slices.ContainsFunc(names, begins) {
				return group
			}
		}
	}
	return ""
}

func wordsOf(s string) []string {
	return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) })
}

// Allergies are what somebody does not bear. Rows are only added, and a list counts until a later one replaces it.
type Allergies struct {
	To   string `json:"to,omitempty" doc:"Empty: it was asked, and there are none"`
	Step uint64 `json:"step"`

	Replaces []ID `json:"replaces,omitempty" doc:"The lists that its author saw, and the mentions that they struck out"`
}

var AllergiesTable = stored.Table[Record[Allergies]]{Name: table.Allergies}

// Check returns what is wrong with a.
func (a Allergies) Check() []domain.FieldError {
	var f domain.Checker
	f.Text("to", a.To, domain.MaxValue)
	for _, id := range a.Replaces {
		f.NeedID("replaces", string(id))
	}
	return f
}

// Name reports whether a has a word of the name of a medicine, in Indonesian or international spelling.
// It knows nothing of brands and related substances.
func (a Allergies) Name(medicine string) bool {
	return slices.ContainsFunc(AllergyItems(a.To), func(item string) bool { return namesSubstance(item, medicine) })
}

// Covers reports whether a has every substance of an item, so that the item would add nothing to the check.
func (a Allergies) Covers(item string) bool {
	listed, wanted := substanceKeys(wordsOf(a.To)), substanceKeys(wordsOf(item))
	if len(wanted) == 0 {
		return MergeAllergies(a.To, item) == a.To
	}
	return !slices.ContainsFunc(wanted, func(key string) bool { return !slices.Contains(listed, key) })
}

// AllergiesWithout returns the records without the items that give away a group of which the reader must not
// know. A hint that something is left out would tell as much. If nothing is left of the one that counts
// there are none, as if nobody had asked: nobody must read that the person bears everything.
func AllergiesWithout(all []Record[Allergies], closed func(domain.ConfidentialityGroup) bool) (shown []Record[Allergies]) {
	tells := func(item string) bool {
		return slices.ContainsFunc(wordsOf(item), func(w string) bool { g := ConfidentialityOfMedicine(w); return g != "" && closed(g) })
	}
	last := LatestAllergies(all)
	for _, r := range all {
		if tells(r.Data.To) {
			items := strings.FieldsFunc(r.Data.To, func(c rune) bool { return c == ',' || c == ';' })
			r.Data.To = strings.TrimSpace(strings.Join(slices.DeleteFunc(items, tells), ","))
			if r.Data.To == "" && r.ID == last.ID {
				return nil
			} else if r.Data.To == "" {
				continue
			}
		}
		shown = append(shown, r)
	}
	return shown
}

// LatestAllergies returns the record that counts, or nil if nobody has asked.
func LatestAllergies(all []Record[Allergies]) *Record[Allergies] {
	if len(all) == 0 {
		return nil
	}
	last := slices.MaxFunc(all, func(a, b Record[Allergies]) int {
		return cmp.Or(cmp.Compare(a.Data.Step, b.Data.Step), a.Written.Compare(b.Written))
	})
	return &last
}
