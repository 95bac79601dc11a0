package careui

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func (v *pageRequest) boardPage() error {
	board, err := v.Care.BoardAndUnhoused(v.Ctx, v.By)
	if err != nil {
		return err
	}
	vacancies, err := v.Directory.Vacancies(v.Ctx, v.By)
	if err != nil {
		return err
	}
	body := boardBody(v, board, vacancies, v.expectedResidents(vacancies.Awaited, board.Unhoused))
	return v.Show(ui.PageProps{Title: v.T("care.board"), OwnHead: true}, body)
}

// expectedResidents are the transfers for which a bed is kept, as far as the reader may see them and the
// page does not list them as unhoused. The beds are shown even if these cannot be read.
func (v *pageRequest) expectedResidents(awaited []domain.HandoffID, unhoused []care.Unhoused) (list []referral.Handoff) {
	if !v.May(domain.ReadCase) || len(awaited) == 0 {
		return nil
	}
	for q := (referral.HandoffQuery{Among: awaited}); ; {
		page, err := v.Handoffs.List(v.Ctx, v.By, q)
		if err != nil && !errors.Is(err, domain.Forbidden) {
			v.Log.Warn("the expected residents could not be read", "request", v.RequestID, "err", err)
		}
		list = append(list, page.Items...)
		q.Cursor = page.Next
		if q.Cursor == "" {
			break
		}
	}
	return slices.DeleteFunc(list, func(h referral.Handoff) bool {
		isListed := slices.ContainsFunc(unhoused, func(p care.Unhoused) bool { return p.Case == h.Case })
		return h.Secret || h.Summary == nil || h.Died || isListed
	})
}

// expectedWords say how far an expected resident has come, and how many beds a family needs.
func (v *pageRequest) expectedWords(h referral.Handoff) string {
	stage := v.T("handoff.stage." + journey.Stage(h))
	if h.BedsNeeded() > 1 {
		return format.JoinNonEmpty(stage, v.N("group.beds.needed", h.BedsNeeded()))
	}
	return stage
}

func (v *pageRequest) dormitoryCount(h care.DormitoryView, free int) string {
	if promised := h.Free - free; promised > 0 {
		return v.T("care.board.count.promised", "taken", h.Taken, "promised", promised, "free", free)
	}
	return v.T("care.board.count", "taken", h.Taken, "free", h.Free)
}

// boardHead says how many beds are free, and what became of the others.
func (v *pageRequest) boardHead(dormitories []care.DormitoryView, vacancies directory.Vacancies) (heading, lead string) {
	var all, taken, free int
	for _, h := range dormitories {
		all, taken, free = all+len(h.Beds), taken+h.Taken, free+h.Free
	}
	if all == 0 {
		return v.T("care.board"), ""
	}
	lead = v.T("care.board.taken", "taken", taken, "all", all)
	if closed := all - taken - free; closed > 0 {
		lead += " " + v.T("care.board.closed", "n", closed)
	}
	if kept := vacancies.Promised - vacancies.Lacking; kept > 0 {
		lead += " " + v.T("care.board.promised", "count", kept)
	}
	if vacancies.Lacking > 0 {
		lead += " " + v.N("group.beds.lacking", vacancies.Lacking)
	}
	if vacancies.Free == 0 {
		return v.T("care.board.full"), lead
	}
	return v.N("care.board.free", vacancies.Free), lead
}

// freeBedsByLimits adds up the free beds of houses that are for the same people.
func (v *pageRequest) freeBedsByLimits(dormitories []care.DormitoryView, vacancies directory.Vacancies) map[string]int {
	free := map[string]int{}
	for _, h := range dormitories {
		if n := vacancies.ByHouse[h.House.ID]; n > 0 {
			free[v.limits(h.House)] += n
		}
	}
	return free
}

// bedsByRoom keeps the order in which the rooms were entered.
func bedsByRoom(h care.DormitoryView) (rooms [][]care.BedView) {
	for _, b := range h.Beds {
		at := slices.IndexFunc(rooms, func(room []care.BedView) bool { return room[0].Bed.Room == b.Bed.Room })
		if at < 0 {
			at, rooms = len(rooms), append(rooms, nil)
		}
		rooms[at] = append(rooms[at], b)
	}
	return rooms
}

// bedNumber names the room too if another bed of the house has the same name.
func bedNumber(h care.Dormitory, b care.Bed) string {
	if b.Room != "" && slices.ContainsFunc(h.Beds, func(x care.Bed) bool { return x.Name == b.Name && x.ID != b.ID }) {
		return b.Room + " / " + b.Name
	}
	return b.Name
}

// bedTile returns the arguments of ui.Bed.
func (v *pageRequest) bedTile(b care.BedView) (state ui.BedState, number, text, href string) {
	state, text = ui.BedTaken, v.occupant(b)
	switch {
	case b.Free():
		state, text = ui.BedFree, v.T("care.bed.free")
	case !b.Taken:
		state, text = ui.BedOutOfUse, v.T("care.bed.closed")
	case b.Away != "":
		state, text = ui.BedReserved, format.JoinNonEmpty(text, v.T("care.bed.away"))
	case b.OnOffer:
		state, text = ui.BedReserved, format.JoinNonEmpty(text, v.T("care.bed.offered"))
	}
	return state, b.Bed.Name, text, occupantPath(b)
}

func (v *pageRequest) occupant(b care.BedView) string {
	if b.Family {
		return v.T("care.bed.family", "name", cmp.Or(b.Name, b.Initials))
	}
	return cmp.Or(b.Name, format.JoinNonEmpty(b.Initials, v.AgeAndSex(domain.Card{Age: b.Age, Sex: b.Sex})), v.T("care.bed.taken"))
}

func occupantPath(b care.BedView) string {
	if b.Name == "" {
		return ""
	}
	return paths.Case(b.Case, stayPlace)
}

// A bedInDormitory is a bed outside the plan, where its house must be named.
type bedInDormitory struct {
	care.BedView
	place string
}

func bedsWhere(dormitories []care.DormitoryView, wanted func(care.BedView) bool) (beds []bedInDormitory) {
	for _, h := range dormitories {
		for _, b := range h.Beds {
			if wanted(b) {
				beds = append(beds, bedInDormitory{b, h.House.Name + " " + bedNumber(h.House, b.Bed)})
			}
		}
	}
	return beds
}

func (v *pageRequest) whyUnhoused(p care.Unhoused) string {
	if p.OldBed != "" {
		return v.T("merger.oldbed", "place", p.OldBed)
	}
	return v.T("care.board.reason." + p.Reason)
}

// admitActs give a person the suggested bed with one click, or lead to the choice of a bed.
func (v *pageRequest) admitActs(dormitories []care.DormitoryView, p care.Unhoused) []ui.Act {
	if !p.Admit || len(bedsWhere(dormitories, care.BedView.Free)) == 0 {
		return []ui.Act{ui.GoTo(paths.Case(p.Case, ""), v.T("care.board.case"))}
	}
	form := paths.Case(p.Case, "hunian/masuk")
	suggested := bedsWhere(dormitories, func(b care.BedView) bool { return b.Bed.ID == p.Bed })
	if len(suggested) == 0 || p.Family > 0 {
		return []ui.Act{ui.GoTo(form, v.T("care.stay.admit")).Filled()}
	}
	year, month, day := v.Now().In(v.Zone).Date()
	admit := ui.PostTo(form, v.T("care.board.admit", "bed", suggested[0].place),
		"bed", string(p.Bed), "from.d", format.Number(day), "from.m", format.Number(int(month)), "from.y", format.Number(year))
	return []ui.Act{admit.Filled(), ui.GoTo(form, v.T("care.board.other"))}
}

// suggestedBed is the one that the board offers to the person of the page, or "".
func (v *pageRequest) suggestedBed() care.ID {
	board, err := v.Care.BoardAndUnhoused(v.Ctx, v.By)
	v.WarnIf(err, "the beds could not be read")
	person, _ := domain.First(board.Unhoused, func(p care.Unhoused) bool { return p.Case == v.CaseID() && p.Family == 0 })
	return person.Bed
}
