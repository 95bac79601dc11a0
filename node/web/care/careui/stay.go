package careui

import (
	"errors"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// A stayStep is one thing that can be done about where somebody lives.
type stayStep struct {
	path   string
	words  string // "care.stay." and this
	inputs []careparts.Input
	living bool // for a person who has a bed here; otherwise for one who has none
	away   bool // for a person who is away, with or without a bed
	do     func(v *pageRequest, f *ui.Form, inputs []careparts.Input) error
}

var (
	bedInputs = []careparts.Input{
		{Name: "bed", Kind: careparts.InBed},
		{Name: "familyBeds", Kind: careparts.InFamilyBeds},
		{Name: "from", Kind: careparts.InDay, Label: "sincewhen"},
		{Name: "companion", Kind: careparts.InCheck},
	}
	awayInputs = []careparts.Input{
		{Name: "kind", Kind: careparts.InPick, Label: "absence.kind", List: "absence", Codes: care.AbsenceKinds},
		{Name: "where", Optional: true, Unfolded: true, Beside: true},
		{Name: "from", Kind: careparts.InDay, Label: "sincewhen"},
		hourInput,
	}
	hourInput   = careparts.Input{Name: "at", Kind: careparts.InTime, Label: "hour", Optional: true, Unfolded: true}
	backInputs  = []careparts.Input{{Name: "day", Kind: careparts.InDay}, hourInput}
	leaveInputs = []careparts.Input{
		{Name: "left", Kind: careparts.InPick, List: "left", Codes: care.LeavingKinds},
		{Name: "day", Kind: careparts.InDay},
	}
)

type onDay struct {
	Day  domain.Day `json:"day"`
	Left string     `json:"left"`
}

// staySteps are all of them; which are offered follows from where the person is.
var staySteps = []stayStep{
	{path: "masuk", words: "admit", inputs: bedInputs, do: stayChange(func(v *pageRequest, a care.Admission) (any, error) {
		return v.Care.Admit(v.Ctx, v.By, v.CaseID(), a)
	})},
	{path: "pindah", words: "move", inputs: bedInputs, living: true, do: stayChange(func(v *pageRequest, a care.Admission) (any, error) {
		stay, err := v.Care.MoveBed(v.Ctx, v.By, v.CaseID(), v.Version(), a)
		if errors.Is(err, caseload.ErrSameBeds) { // a family is offered its own beds, so that it can change only some
			_, text := domain.Explain(err)
			err = domain.JoinFieldErrors(domain.FieldError{Field: "bed", Words: text})
		}
		return stay, err
	})},
	{path: "pergi", words: "away", inputs: awayInputs, living: true, do: stayChange(func(v *pageRequest, a care.Absence) (any, error) {
		var err error
		if a.LeftAt, err = v.readInstant(v.Form(), string(a.From), "at"); err != nil {
			return nil, err
		}
		stay, err := v.Care.GoAway(v.Ctx, v.By, v.CaseID(), v.Version(), a, v.Form().Value("sure") != "")
		return stay, web.FaultsAt(err, "sure", "sureOfTime")
	})},
	{path: "kembali", words: "back", inputs: backInputs, away: true, do: stayChange(func(v *pageRequest, d onDay) (any, error) {
		at, err := v.readInstant(v.Form(), string(d.Day), "at")
		if err != nil {
			return nil, err
		}
		return v.Care.ComeBackAt(v.Ctx, v.By, v.CaseID(), v.Version(), d.Day, at)
	})},
	{path: "keluar", words: "leave", inputs: leaveInputs, living: true, do: stayChange(func(v *pageRequest, d onDay) (any, error) {
		if err := v.askIfSureOfEnd(v.Form()); err != nil {
			return nil, err
		}
		return v.Care.Leave(v.Ctx, v.By, v.CaseID(), v.Version(), d.Day, d.Left)
	})},
}

// stayChange reads the form of a step, and calls its use case.
func stayChange[T any](call func(*pageRequest, T) (any, error)) func(*pageRequest, *ui.Form, []careparts.Input) error {
	return func(v *pageRequest, f *ui.Form, inputs []careparts.Input) error {
		typed, err := careparts.Read[T](f, inputs)
		if err == nil {
			_, err = call(v, typed)
		}
		return err
	}
}

// stayPlace is where a case shows the bed and the earlier stays.
const stayPlace = "layanan#hunian"

func stayRoutes(r router) {
	for _, step := range staySteps {
		at := "/kasus/{id}/hunian/" + step.path
		r.Page("GET "+at, func(v *pageRequest) error { return v.stayForm(step, nil, nil) }, "getStays", domain.AddToCase)
		r.Page("POST "+at, func(v *pageRequest) error { return v.saveStay(step) }, "admit moveBed goAway comeBack leave", domain.AddToCase)
	}
	r.Page("GET /hunian", (*pageRequest).boardPage, "listHouses", domain.Find)
	r.Page("GET /hunian/asrama", func(v *pageRequest) error { return v.dormitoryPage(nil, nil) }, "listHouses", domain.Find, domain.SetUp)
	r.Page("POST /hunian/asrama", (*pageRequest).saveDormitory, "addHouse editHouse", domain.SetUp)
	r.Page("GET /hunian/asrama/{row}", func(v *pageRequest) error { return v.dormitoryPage(nil, nil) }, "listHouses",
		domain.Find, domain.SetUp)
	r.Page("POST /hunian/asrama/{row}", (*pageRequest).saveDormitory, "addHouse editHouse", domain.SetUp)
}

func (v *pageRequest) stayForm(step stayStep, f *ui.Form, both []web.Difference) error {
	file, err := careparts.ReadPart(v.PageRequest, v.Care, care.PartStay)
	if err != nil {
		return err
	}
	now, _ := care.CurrentStay(file.Care.Stays, file.Here)
	warning := ""
	if step.away {
		now = care.LatestStay(file.Care.Stays, file.Here)
	} else if file.Away != nil {
		warning = v.T("care.stay.isaway", "where", careparts.Absence(v.PageRequest, *file.Away))
	}
	if f == nil {
		f = v.DraftForm("care stay "+step.path, v.CaseID())
		v.fillToday(f, step.inputs)
		if !f.Found {
			f.Values["familyBeds"] = sliceutil.Strings(now.Data.FamilyBeds)
		}
		if step.path == "masuk" {
			f.Set("bed", string(v.suggestedBed()))
		}
	}
	return v.careForm(careFormProps{
		title:   v.T("care.stay." + step.words),
		warning: warning,
		file:    file,
		f:       f,
		inputs:  step.inputs,
		version: now.Version,
		both:    both,
	})
}

func (v *pageRequest) saveStay(step stayStep) error {
	f := v.DraftForm("care stay "+step.path, v.CaseID())
	err := step.do(v, f, step.inputs)
	if both, stale := domain.BothVersions(err); stale {
		return v.stayForm(step, f, v.bothStays(both))
	}
	next := v.CasePath(stayPlace)
	if v.By.AwaitsPeer() { // the file may be closed, and its first page then leads to the narrow view of care
		next = v.CasePath()
	}
	return v.Finish(f, err, func(f *ui.Form) error { return v.stayForm(step, f, nil) }, next, v.T("care.saved"))
}

// bothStays is where somebody lives by what a colleague wrote meanwhile, beside
// what the step would have made of it.
func (v *pageRequest) bothStays(both domain.Versions) []web.Difference {
	theirs, known := both.Current.(care.Stay)
	yours, same := both.Yours.(care.Stay)
	out := []web.Difference{}
	if !known || !same {
		return out
	}
	a, b := v.stayWords(theirs), v.stayWords(yours)
	for i, name := range []string{"place", "sincewhen", "away", "until", "left"} {
		if a[i] != b[i] {
			out = append(out, web.Difference{Label: v.T("care.f." + name), Theirs: a[i], Yours: b[i]})
		}
	}
	return out
}

// stayWords are the parts of a stay that steps change, as they are read.
func (v *pageRequest) stayWords(s care.Stay) [5]string {
	away := sliceutil.Map(s.Away, func(a care.Absence) string { return careparts.Absence(v.PageRequest, a) })
	return [5]string{s.Place, v.Day(s.From), strings.Join(away, "; "), v.Day(s.Until), i18n.Code(v.Ctx, "care.left", s.Left)}
}

// bedOptions are the free beds of the houses in which a person may live. The bed that they have
// stays a choice if only their family is to move.
func (v *pageRequest) bedOptions(file care.File) []ui.Option {
	hasFamily := v.familySize(file) > 0
	out := []ui.Option{{Label: v.T("care.choose")}}
	board, err := v.Care.Board(v.Ctx, v.By)
	v.WarnIf(err, "the beds could not be read")
	for _, h := range board {
		for _, b := range h.Beds {
			if (b.Free() || hasFamily && b.Case == file.Case.ID) && len(h.House.Suits(file.Person, v.Now())) == 0 {
				out = append(out, ui.Option{
					Value: string(b.Bed.ID),
					Label: bedName(h.House, b.Bed) + " (" + v.limits(h.House) + ")",
				})
			}
		}
	}
	if len(out) == 1 && err == nil {
		out[0].Label = v.T("care.bed.nonefree")
	}
	return out
}

// familySize is how many other people are registered in a case.
func (v *pageRequest) familySize(file care.File) int {
	return len(care.OthersInFamily(v.Today(), file.Person, file.Care.Members, referral.MaxHousehold))
}

// familyBedOptions are the free beds and those that the family has.
func (v *pageRequest) familyBedOptions(file care.File) (options []ui.Option, members int) {
	members = v.familySize(file)
	if members == 0 {
		return nil, 0
	}
	board, err := v.Care.Board(v.Ctx, v.By)
	v.WarnIf(err, "the beds could not be read")
	for _, b := range bedsWhere(board, func(b care.BedView) bool { return b.Free() || b.Case == file.Case.ID }) {
		options = append(options, ui.Option{Value: string(b.Bed.ID), Label: b.place})
	}
	return options, members
}

// bedName is house, room and bed.
func bedName(h care.Dormitory, b care.Bed) string {
	return format.JoinNonEmpty(h.Site, h.Name, b.Room, b.Name)
}

// limits say for whom a house is.
func (v *pageRequest) limits(h care.Dormitory) string {
	var parts []string
	if h.Sex != "" {
		parts = append(parts, v.T("sex."+h.Sex))
	}
	switch {
	case h.AgeMin > 0 && h.AgeMax > 0:
		parts = append(parts, v.T("care.house.ages", "from", h.AgeMin, "until", h.AgeMax))
	case h.AgeMin > 0:
		parts = append(parts, v.T("care.house.agemin", "from", h.AgeMin))
	case h.AgeMax > 0:
		parts = append(parts, v.T("care.house.agemax", "until", h.AgeMax))
	}
	if len(parts) == 0 {
		return v.T("care.house.all")
	}
	return strings.Join(parts, ", ")
}

var houseInputs = []careparts.Input{
	{Name: "name", Label: "house.name"},
	{Name: "site", Optional: true, Unfolded: true, Beside: true},
	{Name: "sex", Kind: careparts.InPick, Label: "house.sex", List: "house.sex", Codes: []string{"L", "P"}, Optional: true, Unfolded: true},
	{Name: "ageMin", Kind: careparts.InNumber, Optional: true, Unfolded: true},
	{Name: "ageMax", Kind: careparts.InNumber, Optional: true, Unfolded: true, Beside: true},
	{Name: "beds", Kind: careparts.InText, Lines: 8},
}

// closedMark stands behind a bed that is out of use.
const closedMark = "*"

// bedLines writes the beds of a house, one a line: room / bed.
func bedLines(list []care.Bed) string {
	var b strings.Builder
	for _, x := range list {
		if x.Room != "" {
			b.WriteString(x.Room + " / ")
		}
		b.WriteString(x.Name)
		if x.Closed {
			b.WriteString(" " + closedMark)
		}
		b.WriteString("\n")
	}
	return strings.TrimSpace(b.String())
}

// readBeds reads what bedLines wrote. A bed of the same room and name is the
// same bed.
func readBeds(text string, was []care.Bed) []care.Bed {
	out := []care.Bed{}
	for _, line := range format.Entries(text) {
		line, closed := strings.CutSuffix(line, closedMark)
		room, name, two := strings.Cut(line, "/")
		if !two {
			room, name = "", line
		}
		b := care.Bed{Room: strings.TrimSpace(room), Name: strings.TrimSpace(name), Closed: closed}
		for _, old := range was {
			if old.Room == b.Room && old.Name == b.Name {
				b.ID = old.ID
			}
		}
		out = append(out, b)
	}
	return out
}

// dormitory returns the house of the address, or an empty one.
func (v *pageRequest) dormitory() (care.Dormitory, error) {
	row := care.ID(v.Part("row"))
	if row == "" {
		return care.Dormitory{}, nil
	}
	board, err := v.Care.Board(v.Ctx, v.By)
	h, err := sliceutil.Find(board, err, domain.NotFound.Because("there is no such house"), func(h care.DormitoryView) bool {
		return h.House.ID == row
	})
	return h.House, err
}

func (v *pageRequest) dormitoryPage(f *ui.Form, both []web.Difference) error {
	if !v.May(domain.Find) && !v.May(domain.SetUp) {
		return domain.Forbidden.Because("your role may not do this")
	}
	h, err := v.dormitory()
	if err != nil {
		return err
	}
	title := v.T("care.house.new")
	if h.ID != "" {
		title = v.T("care.house.edit")
	}
	if f == nil {
		f = v.DraftForm("care house "+string(h.ID), "")
		f.Set("beds", bedLines(h.Beds))
		fillCare(f, houseInputs[:5], h)
	}
	return v.careForm(careFormProps{title: title, f: f, inputs: houseInputs, version: h.Version, both: both})
}

func (v *pageRequest) saveDormitory() error {
	was, err := v.dormitory()
	if err != nil {
		return err
	}
	f := v.DraftForm("care house "+string(was.ID), "")
	h, err := careparts.Read[care.Dormitory](f, houseInputs[:5])
	if err == nil {
		h.ID, h.Beds = was.ID, readBeds(f.Trim("beds"), was.Beds)
		_, err = v.Care.PutDormitory(v.Ctx, v.By, v.Version(), h)
	}
	return v.FinishEdit(f, web.FaultsAt(err, "beds", "beds"), v.dormitoryPage, "/hunian", v.T("care.saved"))
}

// stayLinks are the steps that somebody may take from where they are.
func (v *pageRequest) stayLinks(file care.File) (links []ui.NavItem) {
	_, living := care.CurrentStay(file.Care.Stays, file.Here)
	away := care.LatestStay(file.Care.Stays, file.Here).Data.NowAway() != nil
	for _, s := range staySteps {
		switch {
		case file.Write != nil, !file.Case.InCare(), file.Case.Died != "":
		case s.away && !away, !s.away && s.living != living, s.path == "pergi" && away:
		default:
			links = append(links, ui.NavItem{Href: v.CasePath("hunian", s.path), Label: v.T("care.stay." + s.words)})
		}
	}
	return links
}

// absencesOf leaves out an absence that goes on in a later stay, where it is listed.
func absencesOf(stay care.Record[care.Stay], file care.File) []care.Absence {
	isLatest := care.LatestStay(file.Care.Stays, stay.Balai).ID == stay.ID
	return sliceutil.Filter(stay.Data.Away, func(a care.Absence) bool { return a.Until != "" || isLatest })
}

// stayPeriod says from when until when a stay lasted, and why it ended.
func (v *pageRequest) stayPeriod(s care.Stay) string {
	if s.Until == "" {
		return format.Capitalize(v.T("front.since", "day", v.Day(s.From)))
	}
	return format.JoinNonEmpty(parts.DaySpan(v.PageRequest, s.From, s.Until), i18n.Code(v.Ctx, "care.left", s.Left))
}

func dormitoryName(h care.Dormitory) string {
	return format.JoinNonEmpty(h.Site, h.Name)
}
