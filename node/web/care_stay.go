package web

import (
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// A stayStep is one thing that can be done about where somebody lives.
type stayStep struct {
	path   string
	words  string // "care.stay." and this
	inputs []careInput
	living bool // for a person who has a bed here; otherwise for one who has none
	away   bool // for a person who is away; with living
	do     func(v *visit, f *ui.Form, inputs []careInput) error
}

var (
	bedInputs = []careInput{
		{name: "bed", kind: inBed},
		{name: "from", kind: inDay, label: "sincewhen"},
		{name: "companion", kind: inCheck},
	}
	awayInputs = []careInput{
		{name: "kind", kind: inPick, label: "absence.kind", list: "absence", codes: care.AbsenceKinds},
		{name: "where", optional: true, unfolded: true, beside: true},
		{name: "from", kind: inDay, label: "sincewhen"},
	}
	backInputs  = []careInput{{name: "day", kind: inDay}}
	leaveInputs = []careInput{
		{name: "left", kind: inPick, list: "left", codes: care.LeavingKinds},
		{name: "day", kind: inDay},
	}
)

type onDay struct {
	Day  casework.Day `json:"day"`
	Left string       `json:"left"`
}

// staySteps are all of them; which are offered follows from where the person is.
var staySteps = []stayStep{
	{path: "masuk", words: "admit", inputs: bedInputs, do: stayChange(func(v *visit, a care.Admission) (any, error) {
		return v.cfg.Care.Admit(v.ctx, v.by, v.caseID(), a)
	})},
	{path: "pindah", words: "move", inputs: bedInputs, living: true, do: stayChange(func(v *visit, a care.Admission) (any, error) {
		return v.cfg.Care.MoveBed(v.ctx, v.by, v.caseID(), v.version(), a)
	})},
	{path: "pergi", words: "away", inputs: awayInputs, living: true, do: stayChange(func(v *visit, a care.Absence) (any, error) {
		return v.cfg.Care.GoAway(v.ctx, v.by, v.caseID(), v.version(), a)
	})},
	{path: "kembali", words: "back", inputs: backInputs, living: true, away: true, do: stayChange(func(v *visit, d onDay) (any, error) {
		return v.cfg.Care.ComeBack(v.ctx, v.by, v.caseID(), v.version(), d.Day)
	})},
	{path: "keluar", words: "leave", inputs: leaveInputs, living: true, do: stayChange(func(v *visit, d onDay) (any, error) {
		return v.cfg.Care.Leave(v.ctx, v.by, v.caseID(), v.version(), d.Day, d.Left)
	})},
}

// stayChange reads the form of a step, and calls its use case.
func stayChange[T any](call func(*visit, T) (any, error)) func(*visit, *ui.Form, []careInput) error {
	return func(v *visit, f *ui.Form, inputs []careInput) error {
		typed, err := readCare[T](f, inputs)
		if err == nil {
			_, err = call(v, typed)
		}
		return err
	}
}

// stayPlace is where a case shows the bed and the earlier stays.
const stayPlace = "layanan#hunian"

func (s *Site) stayRoutes() {
	s.leadsTo("GET /kasus/{id}/hunian", stayPlace, "getStays", casework.ReadCase)
	for _, step := range staySteps {
		at := "/kasus/{id}/hunian/" + step.path
		s.page("GET "+at, func(v *visit) error { return v.stayForm(step, nil, nil) }, "getStays", casework.AddToCase)
		s.page("POST "+at, func(v *visit) error { return v.saveStay(step) }, "admit moveBed goAway comeBack leave", casework.AddToCase)
	}
	s.page("GET /hunian", (*visit).boardPage, "listHouses", casework.Find)
	s.page("GET /hunian/asrama", func(v *visit) error { return v.housePage(nil, nil) }, "listHouses", casework.Find, casework.SetUp)
	s.page("POST /hunian/asrama", (*visit).saveHouse, "addHouse editHouse", casework.SetUp)
	s.page("GET /hunian/asrama/{row}", func(v *visit) error { return v.housePage(nil, nil) }, "listHouses", casework.Find, casework.SetUp)
	s.page("POST /hunian/asrama/{row}", (*visit).saveHouse, "addHouse editHouse", casework.SetUp)
}

func (v *visit) stayForm(step stayStep, f *ui.Form, both []difference) error {
	file, err := v.carePart(care.PartStay)
	if err != nil {
		return err
	}
	now, _ := care.CurrentStay(file.Care.Stays, file.Here)
	if f == nil {
		f = v.form("care stay "+step.path, v.caseID())
		v.fillToday(f, step.inputs)
	}
	return v.careForm(careFormProps{
		title:   v.t("care.stay." + step.words),
		file:    file,
		f:       f,
		inputs:  step.inputs,
		version: now.Version,
		both:    both,
	})
}

func (v *visit) saveStay(step stayStep) error {
	f := v.form("care stay "+step.path, v.caseID())
	err := step.do(v, f, step.inputs)
	if both, stale := casework.BothVersions(err); stale {
		return v.stayForm(step, f, v.bothStays(both))
	}
	return v.finish(f, err, func(f *ui.Form) error { return v.stayForm(step, f, nil) }, v.casePath(stayPlace), v.t("care.saved"))
}

// bothStays is where somebody lives by what a colleague wrote meanwhile, beside
// what the step would have made of it.
func (v *visit) bothStays(both casework.Versions) []difference {
	theirs, known := both.Current.(care.Stay)
	yours, same := both.Yours.(care.Stay)
	out := []difference{}
	if !known || !same {
		return out
	}
	a, b := v.stayWords(theirs), v.stayWords(yours)
	for i, name := range []string{"place", "sincewhen", "away", "until", "left"} {
		if a[i] != b[i] {
			out = append(out, difference{v.t("care.f." + name), a[i], b[i]})
		}
	}
	return out
}

// stayWords are the parts of a stay that steps change, as they are read.
func (v *visit) stayWords(s care.Stay) [5]string {
	away := mapped(s.Away, v.absence)
	return [5]string{s.Place, v.day(s.From), strings.Join(away, "; "), v.day(s.Until), words.Code(v.ctx, "care.left", s.Left)}
}

// bedOptions are the free beds of the houses in which p may live.
func (v *visit) bedOptions(p casework.Person) []ui.Option {
	out := []ui.Option{{Label: v.t("care.choose")}}
	board, err := v.cfg.Care.Board(v.ctx, v.by)
	v.warnIf(err, "the beds could not be read")
	for _, h := range board {
		for _, b := range h.Beds {
			if b.Free() && len(h.House.Suits(p, v.now())) == 0 {
				out = append(out, ui.Option{
					Value: string(b.Bed.ID),
					Label: bedName(h.House, b.Bed) + " (" + v.limits(h.House) + ")",
				})
			}
		}
	}
	if len(out) == 1 && err == nil {
		out[0].Label = v.t("care.bed.nonefree")
	}
	return out
}

// bedName is house, room and bed.
func bedName(h care.House, b care.Bed) string {
	return joinNonEmpty(h.Site, h.Name, b.Room, b.Name)
}

// limits say for whom a house is.
func (v *visit) limits(h care.House) string {
	var parts []string
	if h.Sex != "" {
		parts = append(parts, v.t("sex."+h.Sex))
	}
	switch {
	case h.AgeMin > 0 && h.AgeMax > 0:
		parts = append(parts, v.t("care.house.ages", "from", h.AgeMin, "until", h.AgeMax))
	case h.AgeMin > 0:
		parts = append(parts, v.t("care.house.agemin", "from", h.AgeMin))
	case h.AgeMax > 0:
		parts = append(parts, v.t("care.house.agemax", "until", h.AgeMax))
	}
	if len(parts) == 0 {
		return v.t("care.house.all")
	}
	return strings.Join(parts, ", ")
}

var houseInputs = []careInput{
	{name: "name", label: "house.name"},
	{name: "site", optional: true, unfolded: true, beside: true},
	{name: "sex", kind: inPick, label: "house.sex", list: "house.sex", codes: []string{"L", "P"}, optional: true, unfolded: true},
	{name: "ageMin", kind: inNumber, optional: true, unfolded: true},
	{name: "ageMax", kind: inNumber, optional: true, unfolded: true, beside: true},
	{name: "beds", kind: inText, lines: 8},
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
	for _, line := range entries(text) {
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

// house returns the house of the address, or an empty one.
func (v *visit) house() (care.House, error) {
	row := care.ID(v.part("row"))
	if row == "" {
		return care.House{}, nil
	}
	board, err := v.cfg.Care.Board(v.ctx, v.by)
	h, err := oneOf(board, err, casework.NotFound.Because("there is no such house"), func(h care.HouseView) bool { return h.House.ID == row })
	return h.House, err
}

func (v *visit) housePage(f *ui.Form, both []difference) error {
	if !v.may(casework.Find) && !v.may(casework.SetUp) {
		return casework.Forbidden.Because("your role may not do this")
	}
	h, err := v.house()
	if err != nil {
		return err
	}
	title := v.t("care.house.new")
	if h.ID != "" {
		title = v.t("care.house.edit")
	}
	if f == nil {
		f = v.form("care house "+string(h.ID), "")
		f.Set("beds", bedLines(h.Beds))
		fillCare(f, houseInputs[:5], h)
	}
	return v.careForm(careFormProps{title: title, f: f, inputs: houseInputs, version: h.Version, both: both})
}

func (v *visit) saveHouse() error {
	was, err := v.house()
	if err != nil {
		return err
	}
	f := v.form("care house "+string(was.ID), "")
	h, err := readCare[care.House](f, houseInputs[:5])
	if err == nil {
		h.ID, h.Beds = was.ID, readBeds(f.Trim("beds"), was.Beds)
		_, err = v.cfg.Care.PutHouse(v.ctx, v.by, v.version(), h)
	}
	return v.finishEdit(f, faultsAt(err, "beds", "beds"), v.housePage, "/hunian", v.t("care.saved"))
}

// stayLinks are the steps that somebody may take from where they are.
func (v *visit) stayLinks(file care.File) (links []ui.NavItem) {
	now, living := care.CurrentStay(file.Care.Stays, file.Here)
	away := living && now.Data.NowAway() != nil
	for _, s := range staySteps {
		switch {
		case file.Write != nil, file.Case.Died != "", s.living != living, s.away && !away, s.path == "pergi" && away:
		default:
			links = append(links, ui.NavItem{Href: v.casePath("hunian", s.path), Label: v.t("care.stay." + s.words)})
		}
	}
	return links
}

// stayPeriod says from when until when a stay lasted, and why it ended.
func (v *visit) stayPeriod(s care.Stay) string {
	if s.Until == "" {
		return withCapital(v.t("front.since", "day", v.day(s.From)))
	}
	return joinNonEmpty(v.span(s.From, s.Until), words.Code(v.ctx, "care.left", s.Left))
}

// absence says where somebody was, and when.
func (v *visit) absence(a care.Absence) string {
	said := words.Code(v.ctx, "care.absence", a.Kind)
	if a.Where != "" {
		said += " (" + a.Where + ")"
	}
	if a.Until == "" {
		return joinNonEmpty(said, v.t("front.since", "day", v.day(a.From)))
	}
	return joinNonEmpty(said, v.span(a.From, a.Until))
}

// newestFirst is a list the other way round.
func newestFirst[T any](list []T) []T {
	out := slices.Clone(list)
	slices.Reverse(out)
	return out
}

func houseName(h care.House) string {
	return joinNonEmpty(h.Site, h.Name)
}
