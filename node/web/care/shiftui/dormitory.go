package shiftui

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// The parts of a house's page, as the end of their address.
const (
	partRollCall = ""
	partRound    = "/obat"
	partNotes    = "/catatan"
)

// queryDay is the day of a list on paper. The forms have a field of the same name.
const queryDay = "hari"

func (v *pageRequest) placeID() care.ID { return care.ID(v.Part("row")) }

// paperDay is "" during an ordinary shift.
func (v *pageRequest) paperDay() domain.Day {
	return domain.Day(cmp.Or(v.Form().Value(queryDay), v.Query(queryDay)))
}

// dormitoryPath keeps the day of a list on paper. pairs are further names and values of the query.
func (v *pageRequest) dormitoryPath(part string, pairs ...string) string {
	query := url.Values{}
	for pair := range slices.Chunk(append([]string{queryDay, string(v.paperDay())}, pairs...), 2) {
		query.Del(pair[0])
		if pair[1] != "" {
			query.Set(pair[0], pair[1])
		}
	}
	return paths.WithQuery(paths.Dormitory(v.placeID())+part, query)
}

func (v *pageRequest) readDormitory(q shift.Query) (shift.DormitoryShift, error) {
	q.Day = cmp.Or(q.Day, v.paperDay())
	q.Days, _ = strconv.Atoi(v.Query("sejak")) // anything else is the usual day
	return v.Shifts.Dormitory(v.Ctx, v.By, v.placeID(), q)
}

func (v *pageRequest) showDormitory(status int, h shift.DormitoryShift, part string, f *ui.Form, body templ.Component) error {
	arrivals, err := v.arrivalsFor(h, part)
	if err != nil {
		return err
	}
	current, _ := domain.First(v.tabs(h, part), func(t ui.Tab) bool { return t.Current })
	props := ui.PageProps{Title: i18n.Dotted(h.Name, current.Label), Head: h.Name, Form: f}
	return v.ShowStatus(status, props, dormitoryBody(v, h, part, arrivals, body))
}

func keepsMedicines(h shift.DormitoryShift) bool {
	return slices.ContainsFunc(h.Residents, func(r shift.Resident) bool { return r.Medicines != nil })
}

func (v *pageRequest) tabs(h shift.DormitoryShift, current string) []ui.Tab {
	tab := func(part, label string) ui.Tab {
		return ui.Tab{Href: v.dormitoryPath(part), Label: label, Current: part == current}
	}
	tabs := []ui.Tab{tab(partRollCall, v.T("house.rollcall"))}
	if keepsMedicines(h) || current == partRound {
		tabs = append(tabs, tab(partRound, v.T("house.round")))
	}
	return append(tabs, tab(partNotes, v.T("house.notes")))
}

func (v *pageRequest) otherPages(h shift.DormitoryShift) []ui.NavItem {
	links := []ui.NavItem{{Href: paths.Dormitory(h.ID) + "/cetak", Label: v.T("house.print")}}
	if keepsMedicines(h) {
		links = append(links, ui.NavItem{Href: paths.Dormitory(h.ID) + "/kartu-obat", Label: v.T("house.chart")})
	}
	return append(links,
		ui.NavItem{Href: paths.GroupSession + "?wisma=" + string(h.ID), Label: v.T("house.session")},
		ui.NavItem{Href: paths.Staff(h.ID), Label: v.T("house.staff")})
}

// recentDays leads to a page for each day that can still be entered.
func (v *pageRequest) recentDays(page string) (chips []ui.NavItem) {
	for back := range shift.PaperDays + 1 {
		day := v.Today().Plus(-back)
		chips = append(chips, ui.NavItem{Href: page + "?" + queryDay + "=" + string(day), Label: v.BriefDay(day), Current: day == v.paperDay()})
	}
	return chips
}

func byRoom(residents []shift.Resident) (rooms [][]shift.Resident) {
	for i, r := range residents {
		if i == 0 || r.Room != residents[i-1].Room {
			rooms = append(rooms, nil)
		}
		rooms[len(rooms)-1] = append(rooms[len(rooms)-1], r)
	}
	return rooms
}

func personPath(r shift.Resident) string {
	if r.ReadsFile {
		return paths.Case(r.Person.Case, "")
	}
	return paths.Brief(r.Person.Case)
}

func rowID(id domain.CaseID) string { return "pm-" + string(id) }

func (v *pageRequest) rowProps(r shift.Resident, withPhoto bool) ui.ResidentProps {
	p := ui.ResidentProps{ID: rowID(r.Person.Case), Bed: r.Bed, Note: v.YearsOld(r.Person.Age), Href: personPath(r)}
	p.Due, p.Open = hasRound(r), hasOpenRound(r)
	if m := r.Medicines; m != nil {
		p.Stamp = v.stamper.Stamp(m.Cases, m.Status.ValidUntil)
	}
	if withPhoto && r.Portrait {
		p.Photo = paths.Brief(r.Person.Case) + "/foto"
	}
	return p
}

// colleagues reads the accounts once for the whole list.
func (v *pageRequest) colleagues() map[domain.UserID]string {
	if v.names == nil {
		v.names = v.ColleagueNames()
	}
	return v.names
}

func (v *pageRequest) colleague(id domain.UserID) string {
	return cmp.Or(v.colleagues()[id], v.T("care.somebody"))
}

func eventsOf(h shift.DormitoryShift, kind shift.EventKind) []shift.DormitoryEvent {
	return sliceutil.Filter(h.Events, func(e shift.DormitoryEvent) bool { return e.Kind == kind })
}

func (v *pageRequest) eventCounts(h shift.DormitoryShift) string {
	var counts []string
	for _, kind := range shift.EventKinds {
		if n := len(eventsOf(h, kind)); n > 0 {
			counts = append(counts, v.Code("house.event", string(kind))+": "+strconv.Itoa(n))
		}
	}
	return cmp.Or(i18n.Dotted(counts...), v.T("house.events.none"))
}

func (v *pageRequest) eventState(e shift.DormitoryEvent) string {
	if e.Kind == shift.Incident {
		return v.Code("event", e.State)
	}
	if e.Kind == shift.FlaggedDose {
		return v.Code("dose.hold", e.State)
	}
	if e.Kind == shift.Departure {
		return v.Code("care.absence", e.State)
	}
	if e.Kind == shift.MissedDose {
		return v.Code("dose.state", e.State)
	}
	return v.Code("house.change", e.State)
}

func (v *pageRequest) eventItem(h shift.DormitoryShift, e shift.DormitoryEvent) (string, ui.NewsProps) {
	r, _ := domain.First(h.Residents, func(r shift.Resident) bool { return r.Person.Case == e.Case })
	when := v.BriefDay(v.DayOf(e.At))
	if e.Kind != shift.Arrival && e.Kind != shift.Departure { // these have only a day
		when += " " + v.HourAndMinute(e.At)
	}
	note := i18n.Dotted(v.eventState(e), strings.Join(e.Medicines, ", "), when)
	return r.Person.Name, ui.NewsProps{Href: personPath(r), Note: note}
}

// atRows moves the faults of a list's entries, such as notes.3.text, to the fields of their people.
func atRows(err error, list string, fields []string) error {
	faults := slices.Clone(domain.FieldErrors(err))
	for i := range faults {
		for n, field := range fields {
			if strings.HasPrefix(faults[i].Field, domain.IndexedFieldName(list, n)+".") {
				faults[i].Field = field
			}
		}
	}
	return cmp.Or(domain.JoinFieldErrors(faults...), err)
}

func (v *pageRequest) portrait() error {
	picture, err := v.Shifts.Portrait(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	return v.SendBytes("image/jpeg", picture)
}

func (v *pageRequest) setPortrait() error {
	in, told := shift.PortraitChoice{Document: domain.DocumentID(v.Form().Value("document"))}, v.T("house.portrait.saved")
	if in.Document == "" {
		told = v.T("house.portrait.dropped")
	}
	return v.Pressed(v.Shifts.SetPortrait(v.Ctx, v.By, v.CaseID(), in), v.CasePath("berkas"), told)
}
