package report

import (
	"fmt"
	"slices"

	"serasi/node/domain"
)

// A FigureCheck is something that looks wrong in a report. It does not prevent signing.
type FigureCheck struct {
	Code  string `json:"code" doc:"Such as check.beds"`
	Count int    `json:"count" doc:"How many cases it concerns, or by how much two figures differ"`
	List  bool   `json:"list,omitempty" doc:"listBehindFigure gives the cases for this code"`
}

const (
	checkDamaged    = "check.damaged"
	checkBeds       = "check.beds"
	checkCapacity   = "check.capacity"
	checkOpening    = "check.opening"
	checkHoused     = "check.housed"
	checkCandidates = "check.candidates"
	checkDied       = "check.died"
	checkDates      = "check.dates"
	checkGroups     = "check.groups"
	checkAftercare  = "check.aftercare"
)

// Checks are the codes of all checks, the most serious first.
var Checks = []string{
	checkDamaged, checkBeds, checkCapacity, checkOpening, checkHoused, checkCandidates, checkDied, checkDates, checkGroups,
	checkAftercare,
}

var checkNames = map[string]domain.Label{
	checkDamaged:  {ID: "Kasus yang rusak, dan mungkin tidak terhitung", EN: "Cases that are damaged, and may not be counted"},
	checkBeds:     {ID: "Tempat tidur terisi lebih banyak daripada PM", EN: "More occupied beds than beneficiaries"},
	checkCapacity: {ID: "Tempat tidur terisi melebihi daya tampung", EN: "More occupied beds than places"},
	checkOpening: {
		ID: "Jumlah awal berbeda dari jumlah akhir yang ditandatangani sebelumnya",
		EN: "The opening figure differs from the closing figure signed before",
	},
	checkHoused:     {ID: "Punya tempat tidur, tetapi tidak dihitung sebagai PM", EN: "Has a bed, but is not counted as a beneficiary"},
	checkCandidates: {ID: "Terdaftar sejak bulan sebelumnya, belum menjadi PM", EN: "Registered in an earlier month, no beneficiary yet"},
	checkDied:       {ID: "Meninggal, tetapi kasusnya belum ditutup", EN: "Has died, but the case is not closed"},
	checkDates:      {ID: "Layanan bertanggal di luar masa kasus", EN: "A service is dated outside the time of the case"},
	checkGroups:     {ID: "Jenis kelamin atau umur belum diketahui", EN: "Sex or age is not known"},
	checkAftercare: {
		ID: "Pascalayanan yang dilakukan lebih banyak daripada yang jatuh tempo",
		EN: "More aftercare was done than was due",
	},
}

// CheckName says what a check finds. It is empty for any other code.
func CheckName(code string, l domain.Language) string { return checkNames[code].In(l) }

// Incompleteness says that today's figures may lack damaged cases. It is empty if they do not.
func (r Report) Incompleteness(l domain.Language) string {
	if len(r.Warnings) == 0 || r.Warnings[0].Code != checkDamaged {
		return ""
	}
	return fmt.Sprintf("%s: %d", CheckName(checkDamaged, l), r.Warnings[0].Count)
}

// markDoubts marks what looks wrong in one case.
func (k *marker) markDoubts() {
	switch {
	case k.c.State != domain.Open && k.c.State != domain.OnOffer:
	case k.c.Died != "":
		k.person(checkDied, monthOfDay(k.c.Died))
	case len(k.spans) == 0:
		k.put(mark{kind: perPerson, code: checkCandidates, first: k.month(k.c.Opened) + 1, last: forEver})
	}
	for _, r := range k.care.services {
		day := r.Data.Day
		if !slices.ContainsFunc(k.inCare, func(s span) bool { return k.day(s.in) <= day && (s.out.IsZero() || day <= k.day(s.out)) }) {
			k.person(checkDates, monthOfDay(day))
		}
	}
}

// check adds the warnings to a report whose figures are complete.
func (s *session) check(out *sum, t tallies) error {
	for _, id := range out.Cases["occupied"] {
		if at, found := s.find(id); found && !t.of("close").people[s.cases[at].person] {
			t.person(checkHoused, s.cases[at])
		}
	}
	sexColumn := slices.Index(Breakdowns, BySex)
	for _, m := range out.movers {
		isUnknown := !slices.Contains(fixedGroups(BySex, nil), m.at(sexColumn)) || m.at(ageColumn) == ""
		if isUnknown && !isPlaceholder(m.Case) {
			t.add(checkGroups, m.Case)
		}
	}
	differences, err := s.differences(out.report)
	for _, code := range Checks {
		found := FigureCheck{Code: code, Count: differences[code]}
		cases := t.of(code).cases
		out.Cases[code] = cases
		if len(cases) > 0 {
			found.Count, found.List = len(cases), true
		}
		if found.Count > 0 {
			out.report.Warnings = append(out.report.Warnings, found)
		}
	}
	return err
}

// differences compares figures that must agree, also those that were entered by hand.
func (s *session) differences(r Report) (map[string]int, error) {
	n := func(code string) int { return int(r.Figure(code).Value) }
	differences := map[string]int{checkBeds: n("occupied") - n("close") - n("close.members")}
	if r.Figure("beds").Known {
		differences[checkCapacity] = n("occupied") - n("beds")
	}
	if due := r.Figure("aftercare.due"); due.ByHand && due.Known { // counted visits may be late ones of an earlier month
		differences[checkAftercare] = n("aftercare.done") - n("aftercare.due")
	}
	before, err := s.snapshot(r.Month.Months()[0].Add(-1))
	if before != nil {
		closing := before.Report.Line().Closing
		differences[checkOpening] = max(n("open")-closing, closing-n("open"))
	}
	return differences, err
}
