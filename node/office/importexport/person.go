package importexport

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/office/importexport/sheet"
)

const formerNumberLabel = "Nomor lama"

func (r *rowReader) person() domain.Person { return domain.Person{Claims: r.legacy.Intake.Claims} }

// readPerson makes a case of the row. The NIK comes first, because dates are compared with it.
func (r *rowReader) readPerson() {
	d := r.Defaults
	r.legacy.Intake = domain.Intake{
		Urgency: d.Urgency,
		Basis:   d.Basis,
		Cluster: d.Cluster,
		Source:  d.Source,
		Unit:    d.Unit,
		Lead:    d.Lead,
	}
	r.legacy.Intake.Claims, r.notes = make([]domain.IdentityDetail, 0, 8), make([]noteLine, 0, len(r.Targets))
	if s := r.seek("nik"); s != "" {
		r.readNIK(s)
	}
	if r.severalSheets { // its name may be all that says the house or the category
		r.note("Lembar", r.Sheets[r.row.Sheet].Name)
	}
	if r.row.Group != "" {
		r.note("Kelompok", r.row.Group)
	}
	said := 0
	for i, t := range r.Targets {
		if s := cleanText(cellAt(r.row.Cells, i)); s != "" && t != Ignored {
			if r.column = i; t != "note" && t != "legacy" {
				s = sheet.PlainCount(s)
			}
			r.personCell(t, s)
			said++
		}
	}
	r.readAddress("address")
	r.readAddress("domicile")
	r.readOrigin()
	r.readWorker()
	if in := &r.legacy.Intake; len(in.PPKS) == 0 {
		in.PPKS = categoriesOfGroup(r.row.Group)
	}
	r.checkStay()
	r.readSigns()
	r.applyServed()
	r.markRisks()
	r.markExample()
	r.readAge()
	r.compareWithNIK()
	r.checkPerson(said)
}

func (r *rowReader) claim(kind domain.DetailKind, value string, standing domain.Standing) {
	c := domain.IdentityDetail{Kind: kind, Value: straightApostrophes(value), Standing: standing, Source: importSource}
	if faults := c.Check(); len(faults) > 0 {
		r.noteAndMark("%s", faults[0].Words)
		return
	}
	r.legacy.Intake.Claims = append(r.legacy.Intake.Claims, c)
}

func (r *rowReader) personCell(t Target, s string) {
	in := &r.legacy.Intake
	if (t == "name" || t == "mother") && standsForNoName(s) {
		r.unnamed = r.unnamed || t == "name"
		r.keepAsNote()
		return
	}
	switch t {
	case "name", "alias":
		if !hasLetter(s) {
			r.noteAndMark("is no name")
			return
		}
		if isStreet(s) || len(s) > 5 && saysNo(s) {
			r.doubt("is no name")
		}
		name := r.withNamePart(t, singleSpaced(r.withoutNIK(s)), "middle")
		r.claim(domain.DetailKind(t), r.withNamePart(t, name, "surname"), domain.Stated)
	case "middle", "surname":
		r.keepAsNote() // the name does not say which of its words it is
	case "birthplace", "mother", "language", "marks", "found":
		r.claim(domain.DetailKind(t), singleSpaced(s), domain.Stated)
	case "kk", "bpjs":
		r.readCardNumber(t, s)
	case "phone":
		r.readPhones(s)
	case "born":
		r.readBirth(r.wholeDate(s))
	case "sex":
		r.readSex(s)
	case "male", "female":
		r.readTick(t, s)
	case "cluster":
		r.readCluster(s)
	case "ppks":
		for _, code := range r.categories(s) {
			if !slices.Contains(in.PPKS, code) {
				in.PPKS = append(in.PPKS, code)
			}
		}
	case "ragam":
		in.Ragam = r.codes("ragam", s)
	case "urgency":
		in.Urgency = cmp.Or(domain.Urgency(r.oneCode("urgency", s)), in.Urgency)
	case "stage":
		n, _ := strconv.Atoi(r.oneCode("stage", s)) // none is 0
		r.legacy.Stage = domain.Stage(n)
	case "reason":
		r.readReason(s)
	case "opened":
		in.At = r.pastDay(r.wholeDate(s))
	case "ended":
		r.readLeaving(s)
	case "source":
		in.Source = cmp.Or(r.shortText(s), in.Source)
	case "unit":
		in.Unit = cmp.Or(r.shortText(s), in.Unit)
	case "need":
		in.Need = s
	case "alert":
		r.readAlert(s)
	case "allergy":
		r.readAllergy(s)
	case "number":
		r.legacy.FormerNumber = r.shortText(s)
		r.note(formerNumberLabel, s) // for a balai with an older release, which drops the field
	case "legacy":
		r.note("PROGRES 5.0, "+r.heading(), s)
	case "note":
		r.note(r.heading(), s)
	case "month", "year":
		r.readDatePart(s)
	}
}

// withNamePart adds the middle or family name from its own column, unless the name has it already.
func (r *rowReader) withNamePart(t Target, name string, part Target) string {
	surname := singleSpaced(clean(cellAt(r.row.Cells, slices.Index(r.Targets, part))))
	if t != "name" || !cellFits("surname", surname) || standsForNoName(surname) {
		return name
	}
	if wordsOf(strings.Join(foldWords(name), " ")).all(foldWords(surname)) {
		return name
	}
	return name + " " + surname
}

func isStreet(s string) bool {
	first, rest, _ := strings.Cut(strings.ToLower(s), " ")
	return strings.HasPrefix(first, "jl.") || slices.Contains([]string{"jl", "jln", "jln.", "jalan"}, first) ||
		countDigits(rest) > 0 && slices.ContainsFunc(numbersAndWords(rest), func(w string) bool { return w == "rt" || w == "rw" })
}

var nikInName = regexp.MustCompile(`(?i)[ \n,/(-]*(?:nik[ .:]*)?(\d{16})\)?`)

// withoutNIK takes a NIK out of a name that it was written below.
func (r *rowReader) withoutNIK(name string) string {
	if countDigits(name) < 8 {
		return name
	}
	if m := nikInName.FindStringSubmatch(name); m != nil && r.person().Value(domain.DetailNIK) == "" {
		r.readNIK(m[1])
		return strings.Replace(name, m[0], " ", 1)
	}
	r.doubt("holds a long number beside the name")
	return name
}

// shortText returns s if it fits a field of one line.
func (r *rowReader) shortText(s string) string {
	s = singleSpaced(s)
	if n := utf8.RuneCountInString(s); n > domain.MaxValue {
		r.noteAndMark("has %d characters; at most %d are possible", n, domain.MaxValue)
		return ""
	}
	return s
}

func (r *rowReader) readCluster(s string) {
	code := r.oneCode("cluster", s)
	switch {
	case code == "":
	case domain.Listed(r.today)(domain.ListCluster, code):
		r.legacy.Intake.Cluster = code
	default:
		r.noteAndMark("is no cluster; there are: %s", domain.JoinCodes(ClusterNames(r.today)))
	}
}

func (r *rowReader) regionCode(s string) string {
	if s = strings.TrimSuffix(s, ".0"); !hasLetter(s) {
		if s = strings.ReplaceAll(s, ",", "."); len(s) == 4 && s[2] == '.' { // a spreadsheet made 33.1 of 33.10
			s += "0"
		}
	}
	if code := domain.RegionCode(s); domain.IsRegion(code) {
		return code
	}
	return ""
}

func (r *rowReader) claimSex(code string) {
	switch r.person().Value(domain.DetailSex) {
	case "":
		r.claim(domain.DetailSex, code, domain.Stated)
	case code:
	default:
		in := &r.legacy.Intake
		in.Claims = slices.DeleteFunc(in.Claims, func(c domain.IdentityDetail) bool { return c.Kind == domain.DetailSex })
		r.noteAndMark("says both L and P")
	}
}

// readTick reads a column headed L or P. Some registers write the age instead of a tick; ü is a tick in Wingdings.
func (r *rowReader) readTick(t Target, s string) {
	code := "L"
	if t == "female" {
		code = "P"
	}
	switch s = strings.ToLower(s); {
	case s == "0", s == "false", s == "tidak":
	case slices.Contains(strings.Fields("√ ✓ ✔ ☑ v x ü * + 1 ya y true"), s), strings.EqualFold(s, code):
		r.claimSex(code)
	case domain.IsDigits(s):
		r.claimSex(code)
		r.keepAsNote()
	default:
		r.noteAndMark("is not L or P")
	}
}

// firstIntakeYear is that of the Republic. An earlier day is a slip, or a number that was shown as a date.
const firstIntakeYear = 1945

func (r *rowReader) pastDay(s string) time.Time {
	value, _, _ := r.readDay(s, nil)
	at, err := time.ParseInLocation(time.DateOnly, value, r.today.Location())
	switch {
	case err != nil:
		r.noteAndMark("is not a date such as 17-08-1990")
	case at.After(r.today):
		r.noteAndMark("is in the future")
	case at.Year() < firstIntakeYear, value == "1970-01-01": // which programs write for no day
		r.noteAndMark("is too long ago")
	default:
		return at
	}
	return time.Time{}
}

// checkStay compares the days of birth, coming and leaving.
func (r *rowReader) checkStay() {
	l := &r.legacy
	if r.seek("opened"); !l.Intake.At.IsZero() && r.person().BornAfter(domain.DayOf(l.Intake.At)) {
		r.noteAndMark("is before the person was born")
		l.Intake.At = time.Time{}
	}
	switch {
	case l.Ended.IsZero():
		if r.seek("reason"); l.Reason != "" {
			r.noteAndMark("says why the person left, and not when; the case stays open")
		}
		l.Reason = ""
		return
	case l.Intake.At.IsZero():
		r.doubt("the day of intake is not known; the day of leaving stands in for it")
		l.Intake.At = l.Ended
	case l.Ended.Before(l.Intake.At):
		r.noteAndMark("the person left before coming in")
		l.Intake.At = l.Ended
	}
	l.Reason = cmp.Or(l.Reason, r.reasonInRemarks(), "lainnya")
}

// checkPerson checks the row as a whole. said is how many of its cells held something.
func (r *rowReader) checkPerson(said int) {
	l, p := &r.legacy, r.person()
	r.seek("name")
	switch {
	case r.unnamed && len(p.Claims) > 0: // as on the intake form, somebody may be known only by sex or age
		r.doubt("has no name")
	case !slices.ContainsFunc(p.Claims, func(c domain.IdentityDetail) bool { return Target(c.Kind).identifies() }):
		r.fault("has no name, no NIK and no place where somebody was found")
	case p.Value(domain.DetailName)+p.Value(domain.DetailAlias) == "":
		r.doubt("has no name")
	case said == 1 && len(r.Targets) > 2 && !r.row.Stray, slices.Contains(totalBegins, cellAt(foldWords(p.Value(domain.DetailName)), 0)):
		r.doubt("may be a heading or a total rather than a person")
	}
	r.column = -1
	l.Note = joinNotes(r.notes)
	if len(l.Note) > domain.MaxText && utf8.RuneCountInString(l.Note) > domain.MaxText {
		r.fault("has more notes than one case can hold")
	}
	unchecked := l.Intake
	if len(unchecked.Claims) <= domain.MaxIdentityDetails { // each was checked as it was made
		unchecked.Claims = nil
	}
	r.fieldErrorFields(unchecked.Check(domain.Listed(r.today)))
}

// fieldErrorFields puts the faults of a record at the columns that its fields came from.
func (r *rowReader) fieldErrorFields(faults []domain.FieldError) {
	for _, f := range faults {
		field, _, _ := strings.Cut(f.Field, ".")
		r.seek(Target(field))
		r.fault("%s", f.Words)
	}
}

// noteWithMarks is the first note of the case: whoever works with it sees what was doubtful in the table.
func (r *rowReader) noteWithMarks() string {
	note := r.legacy.Note
	for _, d := range r.doubts {
		line := "\nPerlu dilihat, " + cmp.Or(cellAt(r.Headings, d.Column), "baris") + ": " + domain.Indonesian.Words(d.Words)
		if utf8.RuneCountInString(note+line) <= domain.MaxText {
			note += line
		}
	}
	return strings.TrimSpace(note)
}
