package importexport

import (
	"cmp"
	"path"
	"regexp"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/registers"
	"serasi/node/referrals/partner"
)

// An importedRecord is a row that is not a person. The kind of the import says which field is filled.
type importedRecord struct {
	partner  partner.Partner
	staff    registers.NewStaff
	house    care.Dormitory // with the beds of this row
	goal     care.Goal
	document domain.Document
	outcomes []caseload.Outcome
	archive  caseload.Archived
}

func (r *rowReader) readRecord() {
	switch r.Kind {
	case OfPartners:
		r.readPartner()
	case OfStaff:
		r.readStaff()
	case OfHouses:
		r.readDormitory()
	case OfPlans:
		r.readGoal()
	case OfDocuments:
		r.readDocument()
	case OfProgrammes:
		r.readOutcomes()
	}
}

func (r *rowReader) textOf(t Target) string { return r.keep(t, r.shortText(r.joined(t))) }

func (r *rowReader) codeOf(t Target, otherwise string) string {
	return r.keep(t, cmp.Or(r.oneCode(string(t), r.seek(t)), otherwise))
}

func (r *rowReader) dayOf(t Target) domain.Day {
	s := r.seek(t)
	if s == "" {
		return ""
	}
	value, two, _ := r.readDay(s, nil)
	if len(value) != len(time.DateOnly) {
		r.doubt("is not a date such as 17-08-1990")
		return ""
	}
	if two && (t == "until" || t == "agreedUntil") { // an end may lie ahead
		value = "20" + value[2:]
	}
	return domain.Day(r.keep(t, value))
}

var countPattern = regexp.MustCompile(`^(\d{1,3})(?:[.,]0{1,2})? *[A-Za-z ]*$`)

func (r *rowReader) countOf(t Target) (n int) {
	s := r.seek(t)
	if m := countPattern.FindStringSubmatch(s); m != nil {
		n, _ = strconv.Atoi(m[1]) // the pattern checked it
		r.keep(t, strconv.Itoa(n))
	} else if s != "" {
		r.doubt("is not a whole number below 1000")
	}
	return n
}

func (r *rowReader) readStaff() {
	s := registers.NewStaff{Name: r.textOf("name"), Post: r.textOf("post"), From: r.dayOf("from"), Until: r.dayOf("until")}
	inPost, _ := matchWords("profession", s.Post) // "Pekerja Sosial Ahli Muda"
	s.Profession = r.codeOf("profession", cmp.Or(cellAt(inPost, 0), "lainnya"))
	r.record.staff = s
	r.fieldErrorFields(s.Check())
}

// readDormitory reads one bed, or a room or a house with a number of beds.
func (r *rowReader) readDormitory() {
	h := care.Dormitory{
		Name:   r.keep("name", cmp.Or(r.joined("name"), r.row.Group)),
		Site:   r.textOf("site"),
		Sex:    r.codeOf("residents", ""),
		AgeMin: r.countOf("ageMin"),
		AgeMax: r.countOf("ageMax"),
	}
	room, bed, count := r.textOf("room"), r.textOf("bed"), r.countOf("beds")
	if bed != "" {
		h.Beds, count = []care.Bed{{Room: room, Name: bed}}, 0
	}
	for i := range count {
		h.Beds = append(h.Beds, care.Bed{Room: room, Name: strconv.Itoa(i + 1)})
	}
	if len(h.Beds) == 0 {
		r.doubt("names no bed and no number of beds")
	}
	r.record.house = h
	r.fieldErrorFields(h.Check())
}

func (r *rowReader) readGoal() {
	r.readWhose()
	r.record.goal = care.Goal{
		Problem:   r.keep("problem", r.seek("problem")),
		Aim:       r.keep("aim", r.seek("aim")),
		Indicator: r.keep("indicator", r.seek("indicator")),
		Component: r.codeOf("component", ""),
		Activity:  r.textOf("activity"),
		Base:      r.codeOf("base", ""),
		Partner:   r.textOf("partner"),
		From:      r.dayOf("from"),
		Until:     r.dayOf("until"),
	}
	r.fieldErrorFields(r.record.goal.Check())
}

func (r *rowReader) readDocument() {
	r.readWhose()
	file := path.Base(slashed(r.textOf("file")))
	switch {
	case r.row.File == nil:
		r.fault("is not in the folder, or is there twice")
	case r.row.File.Media == "":
		r.fault("is of a kind that cannot be kept; use PDF, DOCX, JPEG, PNG, WebP, GIF, BMP, HEIC, a recording or plain text")
	}
	r.record.document = domain.Document{
		Title: cmp.Or(r.textOf("title"), strings.TrimSuffix(file, path.Ext(file))),
		Kind:  r.codeOf("documentKind", "other"),
	}
}

// readWhose reads the cells that name the case of a goal or a document.
func (r *rowReader) readWhose() {
	r.textOf("case")
	if s := r.seek("nik"); s != "" {
		r.readNIK(s)
		r.keep("nik", r.person().Value(domain.DetailNIK))
	}
	if name := r.textOf("name"); name != "" {
		r.claim(domain.DetailName, name, domain.Stated)
	}
}

// doubleKeys are what the row must share neither with another row nor with what is here already.
func (r *rowReader) doubleKeys(of domain.CaseID) []string {
	switch r.Kind {
	case OfPartners:
		return []string{foldKey(r.record.partner.Name)}
	case OfStaff:
		return []string{foldKey(r.record.staff.Name)}
	case OfHouses:
		return bedKeys(r.record.house)
	case OfPlans:
		return []string{goalKey(of, r.record.goal)}
	case OfDocuments:
		return []string{string(of) + r.row.File.Digest}
	case OfProgrammes:
		return outcomeKeys(of, r.record.outcomes)
	}
	return nil
}

func dormitoryKey(h care.Dormitory) string { return foldKey(h.Site) + "/" + foldKey(h.Name) }

func bedKeys(h care.Dormitory) (keys []string) {
	house := dormitoryKey(h)
	for _, b := range h.Beds {
		keys = append(keys, house+"/"+b.Room+"/"+b.Name)
	}
	return keys
}

func goalKey(of domain.CaseID, g care.Goal) string {
	return string(of) + foldKey(g.Aim) + "/" + foldKey(g.Activity) + string(g.From)
}
