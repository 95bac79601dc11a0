package exchange

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
)

// A Reader reads the rows of a table as offices write them.
type Reader struct {
	Targets  []Target
	Headings []string
	Defaults ImportDefaults
	Rounded  bool      // the NIK of this table have lost their last digit
	American []int     // columns whose days have the month first
	Mixed    []int     // columns with days of both kinds
	Today    time.Time // in the zone of the balai
}

// Read makes a case of a row. Faults say why it cannot be one; doubts are for a
// person to look at.
func (r Reader) Read(cells []string) (l caseload.Legacy, bad, doubts []CellFault) {
	if isSum(cells) {
		return l, []CellFault{{-1, "adds up other rows and is nobody"}}, nil
	}
	row := &rowReader{Reader: r}
	row.in = casework.Intake{
		Urgency: r.Defaults.Urgency, Basis: r.Defaults.Basis, Cluster: r.Defaults.Cluster, Source: r.Defaults.Source,
		Unit: r.Defaults.Unit, Lead: r.Defaults.Lead,
	}
	for i, t := range r.Targets {
		if i < len(cells) && t != Ignored {
			row.column = i
			row.cell(t, clean(cells[i]))
		}
	}
	return row.end()
}

// clean returns what a cell says: nothing for the ways in which people write
// that there is nothing.
func clean(s string) string {
	s = strings.TrimPrefix(strings.TrimSpace(strings.ReplaceAll(s, "\u00a0", " ")), "'")
	switch strings.ToLower(strings.TrimSpace(s)) {
	case "-", "--", "---", "–", "—", "n/a", "na", "null", "nihil", "tidak ada", "tdk ada", "belum ada", "#n/a", "#ref!", "#value!", ".", "?":
		return ""
	}
	return strings.TrimSpace(s)
}

type rowReader struct {
	Reader
	column int
	in     casework.Intake
	legacy caseload.Legacy
	age    string
	notes  []string
	bad    []CellFault
	doubts []CellFault
}

func (r *rowReader) fault(format string, args ...any) {
	r.bad = append(r.bad, CellFault{r.column, fmt.Sprintf(format, args...)})
}

func (r *rowReader) doubt(format string, args ...any) {
	r.doubts = append(r.doubts, CellFault{r.column, fmt.Sprintf(format, args...)})
}

func (r *rowReader) claim(kind casework.ClaimKind, value string, standing casework.Standing) {
	c := casework.Claim{Kind: kind, Value: value, Standing: standing, Source: "impor"}
	for _, f := range c.Check() {
		r.fault("%s", f.Words)
		return
	}
	r.in.Claims = append(r.in.Claims, c)
}

// simple are the targets that are a claim as they stand.
var simple = map[Target]casework.ClaimKind{
	"name":       casework.ClaimName,
	"alias":      casework.ClaimAlias,
	"birthplace": casework.ClaimBirthplace,
	"mother":     casework.ClaimMother,
	"address":    casework.ClaimAddress,
	"domicile":   casework.ClaimDomicile,
	"language":   casework.ClaimLanguage,
	"marks":      casework.ClaimMarks,
	"found":      casework.ClaimFound,
}

func (r *rowReader) cell(t Target, s string) {
	if s == "" {
		return
	}
	if kind, ok := simple[t]; ok {
		r.claim(kind, strings.Join(strings.Fields(s), " "), casework.Stated)
		return
	}
	switch t {
	case "region":
		if isScientific(s) {
			r.number(t, s)
			return
		}
		var unclear bool
		place := casework.Claim{
			Kind:     casework.ClaimRegion,
			Value:    strings.TrimSuffix(s, ".0"),
			Standing: casework.Stated,
			Source:   "impor",
		}
		if r.in.Claims, unclear = casework.ResolveRegions(append(r.in.Claims, place)); unclear {
			r.doubt("%s", casework.UnclearPlaceWords)
		}
	case "nik", "kk", "bpjs", "phone":
		r.number(t, s)
	case "born":
		r.birth(s)
	case "age":
		r.age = s
	case "sex":
		r.sex(s)
	case "cluster", "ppks", "ragam", "urgency", "stage", "reason":
		r.code(t, s)
	case "opened", "ended":
		r.day(t, s)
	case "source":
		r.in.Source = s
	case "need":
		r.in.Need = s
	case "unit":
		r.in.Unit = s
	case "number":
		r.notes = append(r.notes, "Nomor lama: "+s)
	case "legacy":
		r.notes = append(r.notes, "PROGRES 5.0, "+r.heading()+": "+s)
	case "note":
		r.notes = append(r.notes, r.heading()+": "+s)
	}
}

func (r *rowReader) heading() string {
	if r.column < len(r.Headings) && r.Headings[r.column] != "" {
		return r.Headings[r.column]
	}
	return "Catatan"
}

// number reads numbers that a spreadsheet may have taken for quantities.
func (r *rowReader) number(t Target, s string) {
	if isScientific(s) {
		r.doubt("was turned into a rounded number by a spreadsheet and is lost; take it from the card again")
		r.notes = append(r.notes, r.heading()+" rusak oleh lembar kerja: "+s)
		return
	}
	digits := strings.TrimSuffix(s, ".0")
	switch t {
	case "nik":
		r.nik(digits)
	case "kk":
		r.claim(casework.ClaimKK, digits, casework.Stated)
	case "bpjs":
		if casework.IsDigits(digits) && len(digits) < 13 && len(digits) >= 9 {
			digits = strings.Repeat("0", 13-len(digits)) + digits
			r.doubt("had lost the zeros at its beginning; they were put back")
		}
		r.claim(casework.ClaimBPJS, digits, casework.Stated)
	case "phone":
		if casework.IsDigits(digits) && digits[0] == '8' {
			digits = "0" + digits
		}
		r.claim(casework.ClaimPhone, digits, casework.Stated)
	}
}

// isScientific reports whether a number was written as 3.372E+15.
func isScientific(s string) bool {
	mantissa, exponent, ok := strings.Cut(strings.ToUpper(s), "E+")
	_, err := strconv.Atoi(exponent)
	return ok && err == nil && strings.Trim(mantissa, "0123456789.,") == ""
}

func (r *rowReader) nik(s string) {
	n, err := casework.ParseNIK(s)
	switch {
	case err == nil && n == "":
		return // what software writes for "has none"
	case r.Rounded && len(n) == 16:
		r.doubt("ends in 0 like all of its column: a spreadsheet has rounded it; the first fifteen digits are kept")
		r.claim(casework.ClaimNIK, string(n[:15]), casework.Stated)
		return
	case err != nil:
		_, words := casework.Explain(err)
		r.doubt("%s", words)
	}
	for _, w := range n.Doubts(casework.Facts{Today: r.Today}) {
		r.doubt("%s", w.Words)
	}
	r.claim(casework.ClaimNIK, s, casework.Stated)
}

func (r *rowReader) sex(s string) {
	switch strings.ToLower(strings.Trim(s, ". ")) {
	case "l", "lk", "laki", "laki-laki", "laki laki", "pria", "m", "male", "cowok":
		r.claim(casework.ClaimSex, "L", casework.Stated)
	case "p", "pr", "perempuan", "wanita", "w", "f", "female", "cewek":
		r.claim(casework.ClaimSex, "P", casework.Stated)
	default:
		r.fault("is not L or P")
	}
}

func (r *rowReader) birth(s string) {
	// "Surakarta, 17-08-1990": place and day in one cell (TTL).
	if place, day, ok := strings.Cut(s, ","); ok && !strings.ContainsAny(place, "0123456789") {
		r.claim(casework.ClaimBirthplace, strings.TrimSpace(place), casework.Stated)
		s = strings.TrimSpace(day)
	}
	value, two, ok := ParseDay(r.ordered(s), r.Today)
	if !ok {
		r.fault("is not a date such as 17-08-1990")
		return
	}
	if two {
		r.doubt("has a year of two digits; the century was guessed")
	}
	switch p := (casework.Person{Claims: []casework.Claim{{Kind: casework.ClaimBorn, Value: value}}}); {
	case p.BornAfter(casework.DayOf(r.Today)):
		r.fault("is in the future")
		return
	case p.TooOld(r.Today):
		r.doubt("%s", casework.TooOldWords)
	}
	r.claim(casework.ClaimBorn, value, casework.Stated)
}

func (r *rowReader) day(t Target, s string) {
	value, _, ok := ParseDay(r.ordered(s), r.Today)
	at, err := time.ParseInLocation(time.DateOnly, value, r.Today.Location())
	switch {
	case !ok || err != nil:
		r.fault("is not a date such as 17-08-1990")
	case at.After(r.Today):
		r.fault("is in the future")
	case t == "opened":
		r.in.At = at
	default:
		r.legacy.Ended = at
	}
}

// end checks the row as a whole.
func (r *rowReader) end() (caseload.Legacy, []CellFault, []CellFault) {
	r.column = -1
	if len(r.in.Claims) == 0 {
		r.fault("says nothing about anybody")
	}
	r.ageAsBirth()
	r.legacy.Intake, r.legacy.Note = r.in, strings.Join(r.notes, "\n")
	switch l := &r.legacy; {
	case l.Reason != "" && l.Ended.IsZero():
		r.doubt("says why the person left, and not when; the case stays open")
		r.notes = append(r.notes, "Alasan keluar: "+l.Reason)
		l.Reason, l.Note = "", strings.Join(r.notes, "\n")
	case !l.Ended.IsZero() && l.Reason == "":
		l.Reason = "lainnya"
	}
	if !r.in.At.IsZero() && (casework.Person{Claims: r.in.Claims}).BornAfter(casework.DayOf(r.in.At)) {
		r.column = slices.Index(r.Targets, "opened")
		r.fault("is before the person was born")
		r.column = -1
	}
	if !r.legacy.Ended.IsZero() && r.legacy.Ended.Before(r.in.At) {
		r.fault("the person left before coming in")
	}
	if len(r.bad) == 0 {
		for _, f := range r.in.Check(casework.Listed(r.Today)) {
			field, _, _ := strings.Cut(f.Field, ".")
			r.column = slices.Index(r.Targets, Target(field)) // -1: the row as a whole
			r.fault("%s", f.Words)
		}
		if len([]rune(r.legacy.Note)) > casework.MaxText {
			r.fault("has more notes than one case can hold")
		}
	}
	return r.legacy, r.bad, r.doubts
}

// ageAsBirth turns an age into the years it allows, if no birth date is known.
func (r *rowReader) ageAsBirth() {
	if r.age == "" || slices.ContainsFunc(r.in.Claims, func(c casework.Claim) bool { return c.Kind == casework.ClaimBorn }) {
		return
	}
	digits := strings.TrimSpace(strings.TrimSuffix(strings.ToLower(strings.TrimSuffix(r.age, ".0")), "tahun"))
	digits = strings.TrimSpace(strings.TrimSuffix(strings.TrimSuffix(digits, "thn"), "th"))
	n, err := strconv.Atoi(digits)
	if err != nil || n < 0 || n > 120 {
		r.column = slices.Index(r.Targets, "age")
		r.fault("is not an age in years")
		r.column = -1
		return
	}
	at := r.in.At
	if at.IsZero() {
		at = r.Today
	}
	r.claim(casework.ClaimBorn, fmt.Sprintf("%d..%d", at.Year()-n-1, at.Year()-n), casework.Estimated)
}
