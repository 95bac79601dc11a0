package careui

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// servicesTab is what a person gets from day to day.
type servicesTab struct {
	care.File
	work      careparts.SessionWork
	medicines *medicineDay // nil: not for this reader
	given     []givenService
	rest      parts.Rest // the earlier services
	earlier   int        // how many the short list leaves out
	room      []care.BedView

	emergencyHelp string // as the rapid assessment describes it
}

// A givenService is a line of the list of services.
type givenService struct {
	caseload.BriefSession
	details, change string
}

// lastServices is how many services the tab shows before somebody asks for all.
const lastServices = 5

func (v *pageRequest) showServices(sent *ui.Form) (err error) {
	var tab servicesTab
	if tab.File, err = careparts.ReadPart(v.PageRequest, v.Care, care.PartServices); err != nil {
		return err
	}
	if tab.medicines, err = v.medicinesIfAllowed(); err != nil {
		return err
	}
	if tab.room, err = v.roomOf(tab.File); err != nil {
		return err
	}
	summary, err := v.Cases.Summary(v.Ctx, v.By, v.CaseID(), v.Lang)
	if err != nil {
		return err
	}
	tab.emergencyHelp = summary.EmergencyHelp
	who, _ := v.ColleaguesByID()
	records := tab.Write == nil && tab.Case.InCare() && v.May(access.Assist) // a closed case takes late services, but no sessions
	tab.work = careparts.SessionWork{Form: v.sessionFormOf(sent, nil), Records: records, Leads: map[care.ID]string{}}
	for _, g := range careparts.OpenGoals(tab.File) {
		tab.work.Goals, tab.work.Leads[g.ID] = append(tab.work.Goals, caseload.BriefGoalOf(g, tab.Care.Services, tab.Today)), who[g.Lead]
	}
	all := care.NewestServices(tab.Care.Services)
	page := sliceutil.Take(all, lastServices)
	if tab.earlier = len(all) - len(page); v.Query("semua") != "" {
		page, tab.rest = parts.PageOf(v.PageRequest, all, func(r care.Record[care.Service]) string { return string(r.ID) })
		tab.earlier = 0
	}
	for _, r := range page {
		tab.given = append(tab.given, v.givenService(tab.File, r))
	}
	return v.Show(ui.PageProps{Title: v.T("care.services"), OwnHead: true, Form: tab.work.Form}, servicesTabBody(v, tab))
}

func (v *pageRequest) givenService(file care.File, r care.Record[care.Service]) givenService {
	s, d := givenService{BriefSession: v.Cases.Assistance().SessionOf(v.By, r)}, r.Data
	s.Fresh = s.Fresh && file.Write == nil && file.Case.State == domain.Open
	var amount, value, elsewhere string
	if d.Value > 0 {
		value = i18n.Of(v.Ctx).Rupiah(d.Value)
	}
	if d.Amount > 0 && s.Minutes == 0 {
		amount = strconv.Itoa(d.Amount) + " " + d.Unit
	}
	if r.Balai != file.Here {
		elsewhere = v.SpokenBalai(r.Balai)
	} else if file.Write == nil && !file.Case.Freezes(r.Balai, r.Handoff) {
		s.change = v.CasePath("layanan", string(r.ID))
	}
	s.Author = cmp.Or(s.Author, v.AuthorName(r.By, r.Written))
	s.details = v.sessionDetails(s.BriefSession, i18n.Code(v.Ctx, "care.component", d.Component), d.Partner, elsewhere, d.Item, amount, value)
	return s
}

func (t servicesTab) sessions() []caseload.BriefSession {
	return sliceutil.Map(t.given, func(s givenService) caseload.BriefSession { return s.BriefSession })
}

// mostRoommates is how many beds the side has room for.
const mostRoommates = 8

// roomOf returns the beds of the room in which the person sleeps, unless it is a hall.
func (v *pageRequest) roomOf(file care.File) ([]care.BedView, error) {
	stay, lives := care.CurrentStay(file.Care.Stays, file.Here)
	if !lives {
		return nil, nil
	}
	dormitories, err := v.Care.Board(v.Ctx, v.By)
	if errors.Is(err, domain.Forbidden) {
		return nil, nil
	}
	for _, h := range dormitories {
		if own, found := h.House.Bed(stay.Data.Bed); found {
			room := slices.DeleteFunc(h.Beds, func(b care.BedView) bool { return b.Bed.Room != own.Room })
			if len(room) <= mostRoommates {
				return room, nil
			}
		}
	}
	return nil, err
}

// roommateTile names others by their initials: this page is about one person, and is printed.
func (v *pageRequest) roommateTile(b care.BedView, id domain.CaseID) (ui.BedState, string, string, string) {
	if b.Case == id {
		return ui.BedReserved, b.Bed.Name, v.T("services.hisbed"), "/hunian"
	}
	b.Name, b.Away, b.OnOffer = "", "", false
	return v.bedTile(b)
}
