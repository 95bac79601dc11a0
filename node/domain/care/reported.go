package care

import (
	"regexp"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

const (
	// MaxReported is how many allergies, how many medicines and how many warnings one referral holds.
	MaxReported = 500
	// MaxReportedText is the most characters of a dosage, or of the details of an allergy.
	MaxReportedText = 2000
)

// A SafetyReport is what a partner says of a person's allergies, medicines and dangers. FHIR, REST and the pages all
// produce this type.
type SafetyReport struct {
	Allergies []ReportedAllergy  `json:"allergies,omitempty" doc:"Each stops a new matching order until a nurse has decided on it"`
	Medicines []ReportedMedicine `json:"medicines,omitempty" doc:"A nurse compares them with the chart. They never become orders"`
	Warnings  []string           `json:"warnings,omitempty" doc:"What staff must know at once, such as a risk of suicide or choking"`
}

// A ReportedAllergy is one allergy of a SafetyReport. It needs a substance or details.
type ReportedAllergy struct {
	Substance string `json:"substance,omitempty" doc:"Left out: not known"`
	Detail    string `json:"detail,omitempty" doc:"The reaction, and all else that is known"`
	Refuted   bool   `json:"refuted,omitempty" doc:"The person does not have it. This stops nothing, and removes nothing from the chart"`
}

// A ReportedMedicine is one medicine of a SafetyReport.
type ReportedMedicine struct {
	Name    string `json:"name" doc:"With its strength: Metformin 500 mg"`
	Dosage  string `json:"dosage,omitempty" doc:"How much, how often, what for and at most how much"`
	Stopped bool   `json:"stopped,omitempty" doc:"It is not taken any more"`
}

// IsEmpty reports whether r says nothing.
func (r SafetyReport) IsEmpty() bool { return r.Longest() == 0 }

// Longest returns the length of the longest of the three lists.
func (r SafetyReport) Longest() int { return max(len(r.Allergies), len(r.Medicines), len(r.Warnings)) }

// Check returns what is wrong with r. A fault names only its list, because a page has one field for each list.
func (r SafetyReport) Check() []domain.FieldError {
	var f domain.Checker
	if n := r.Longest(); n > MaxReported {
		f.Addf("safety", "has %d entries; at most %d are possible", n, MaxReported)
		return f
	}
	for _, a := range r.Allergies {
		f.Prose("allergies", a.Substance, domain.MaxValue, domain.Visible(a.Detail) == "")
		f.Prose("allergies", a.Detail, MaxReportedText, false)
	}
	for _, m := range r.Medicines {
		f.Prose("medicines", m.Name, domain.MaxValue, true)
		f.Prose("medicines", m.Dosage, MaxReportedText, false)
	}
	for _, w := range r.Warnings {
		f.Prose("warnings", w, domain.MaxValue, true)
	}
	return f
}

// saysNone matches what people write into a field when there is nothing to report.
var saysNone = regexp.MustCompile(`(?i)^(?:-+|nihil|none|no|nkd?a|disangkal|no known(?: \w+)? allerg\w+|` +
	`(?:tidak|tak|tdk)(?: ada| punya| memiliki| minum)?(?: riwayat)?(?: alergi)?(?: obat)?(?: yang diketahui)?)\.?$`)

// Normalized returns r with each text on one line, and without repetitions. The answer "none" is no medicine and no
// warning. As an allergy it is a denial, which a nurse wants to know of.
func (r SafetyReport) Normalized() (out SafetyReport) {
	for _, a := range r.Allergies {
		a.Substance, a.Detail = domain.Visible(a.Substance), domain.Visible(a.Detail)
		if a.Detail == "" && saysNone.MatchString(a.Substance) {
			a = ReportedAllergy{Detail: a.Substance, Refuted: true}
		}
		out.Allergies = withItem(out.Allergies, a)
	}
	for _, m := range r.Medicines {
		m.Name, m.Dosage = domain.Visible(m.Name), domain.Visible(m.Dosage)
		if m.Dosage != "" || !saysNone.MatchString(m.Name) {
			out.Medicines = withItem(out.Medicines, m)
		}
	}
	for _, w := range r.Warnings {
		if text := domain.Visible(w); !saysNone.MatchString(text) {
			out.Warnings = withItem(out.Warnings, text)
		}
	}
	return out
}

func withItem[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// NewIn returns what a later report adds to r. Something that was taken back in between is new again.
func (r SafetyReport) NewIn(later SafetyReport) SafetyReport {
	later = later.Normalized()
	return SafetyReport{
		Allergies: newItems(r.Allergies, later.Allergies, ReportedAllergy.Contradicts),
		Medicines: newItems(r.Medicines, later.Medicines, ReportedMedicine.contradicts),
		Warnings:  newItems(r.Warnings, later.Warnings, func(_, _ string) bool { return false }),
	}
}

func newItems[T comparable](known, later []T, contradicts func(a, b T) bool) (added []T) {
	for _, item := range later {
		stands := false
		for _, old := range known {
			switch {
			case old == item:
				stands = true
			case stands && contradicts(old, item) && !slices.Contains(later, old):
				stands = false
			}
		}
		if !stands {
			added = append(added, item)
		}
	}
	return added
}

// With returns r followed by more.
func (r SafetyReport) With(more SafetyReport) SafetyReport {
	return SafetyReport{
		Allergies: slices.Concat(r.Allergies, more.Allergies),
		Medicines: slices.Concat(r.Medicines, more.Medicines),
		Warnings:  slices.Concat(r.Warnings, more.Warnings),
	}
}

// Contradicts reports whether one of the two refutes a substance that the other affirms.
func (a ReportedAllergy) Contradicts(other ReportedAllergy) bool {
	return a.Refuted != other.Refuted && Allergies{To: a.Substance}.Name(other.Substance)
}

func (m ReportedMedicine) contradicts(other ReportedMedicine) bool {
	return m.Stopped != other.Stopped && SameMedicine(m.Name, other.Name)
}

// String gives the substance and the details.
func (a ReportedAllergy) String() string { return nameWithDetail(a.Substance, a.Detail) }

// String gives the name and the dosage.
func (m ReportedMedicine) String() string { return nameWithDetail(m.Name, m.Dosage) }

// DetailSeparator ends the name in the text of a reported allergy or medicine.
const DetailSeparator = ": "

func nameWithDetail(name, detail string) string {
	if name == "" || detail == "" {
		return name + detail
	}
	return name + DetailSeparator + detail
}

// A ReportedFact is one item of a SafetyReport in a case, or a nurse's record of having compared some. Rows are only added.
type ReportedFact struct {
	Source   string            `json:"source,omitempty" doc:"The name of the partner"`
	Allergy  *ReportedAllergy  `json:"allergy,omitempty"`
	Medicine *ReportedMedicine `json:"medicine,omitempty"`
	Warning  string            `json:"warning,omitempty" doc:"Only one that is more confidential than its case. Others are in protection"`

	Compared []ID `json:"compared,omitempty" doc:"The facts that the author has compared with the chart"`
}

var ReportedFactsTable = stored.Table[Record[ReportedFact]]{Name: table.ReportedFacts}

// Check returns what is wrong with r.
func (r ReportedFact) Check() []domain.FieldError {
	var report SafetyReport
	if r.Allergy != nil {
		report.Allergies = []ReportedAllergy{*r.Allergy}
	}
	if r.Medicine != nil {
		report.Medicines = []ReportedMedicine{*r.Medicine}
	}
	f := domain.Checker(report.Check())
	f.Text("source", r.Source, domain.MaxValue)
	f.Text("warning", r.Warning, domain.MaxValue)
	for _, id := range r.Compared {
		f.NeedID("compared", string(id))
	}
	return f
}

// Private is true, as of a Medicine.
func (ReportedFact) Private() bool { return true }

// InWords says r in Indonesian.
func (r ReportedFact) InWords() string {
	if len(r.Compared) > 0 {
		return "Laporan mitra sudah dibandingkan dengan daftar obat"
	}
	return "Menurut " + r.Source + ", " + r.content()
}

func (r ReportedFact) content() string {
	switch {
	case r.Allergy != nil && r.Allergy.Refuted:
		return "alergi disangkal: " + r.Allergy.String()
	case r.Allergy != nil:
		return "alergi: " + r.Allergy.String()
	case r.Medicine != nil && r.Medicine.Stopped:
		return "obat dihentikan: " + r.Medicine.String()
	case r.Medicine != nil:
		return "obat: " + r.Medicine.String()
	}
	return "peringatan: " + r.Warning
}

// Tells reports whether the words of r give away one of the closed groups.
func (r ReportedFact) Tells(closed func(domain.ConfidentialityGroup) bool) bool {
	return slices.ContainsFunc(wordsOf(r.content()), func(word string) bool {
		group := ConfidentialityOfMedicine(word)
		return group != "" && closed(group)
	})
}
