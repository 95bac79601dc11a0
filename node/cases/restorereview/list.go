package restorereview

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
)

// MissingWork is what one user may know of the work that this node lacks.
type MissingWork struct {
	Behind    *restorestate.Gap  `json:"behind,omitempty" doc:"Backup peers have the work of this time, and this node lacks it"`
	WentOn    bool               `json:"wentOn,omitempty" doc:"The head allows all work meanwhile"`
	Gaps      []restorestate.Gap `json:"gaps,omitempty" doc:"Times whose work may be lost"`
	Folders   []FormerFolder     `json:"folders,omitempty"`
	SetAside  []SetAsideItem     `json:"setAside,omitempty" doc:"Work that only a former data folder has. Care comes first"`
	Unchecked []UncheckedCase    `json:"unchecked,omitempty" doc:"Cases that are closed until somebody has checked them"`
}

// A SetAsideItem is the work on one case, or that outside the case files.
type SetAsideItem struct {
	ID        string                       `json:"id"`
	Folder    string                       `json:"folder,omitempty" doc:"The former data folder that it is from"`
	Case      domain.CaseID                `json:"case,omitempty"`
	Number    string                       `json:"number,omitempty"`
	Name      string                       `json:"name,omitempty"`
	Absent    bool                         `json:"absent,omitempty" doc:"This node lacks the whole case. Another may have its number"`
	Arrival   bool                         `json:"arrival,omitempty" doc:"The absent case came by a transfer, so the person may have a case here again"`
	OnlyCare  bool                         `json:"onlyCare,omitempty" doc:"You see it as a nurse of the person"`
	MayFinish bool                         `json:"mayFinish,omitempty"`
	Entries   []restorestate.SetAsideEntry `json:"entries"`
}

// An UncheckedCase has rows from an older copy.
type UncheckedCase struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Source time.Time     `json:"source,omitzero" doc:"How far that copy reaches"`
}

// List tells all staff of the times, and each of the cases that they may open.
func (s *Service) List(ctx context.Context, by domain.Actor) (out MissingWork, err error) {
	err = s.base.ForReading().Read(ctx, by, domain.ReadStatus, ofRestore, func(r *domain.GuardedTx) error {
		behind, err := restorestate.BehindOf(r)
		if err != nil {
			return err
		}
		if behind.IsOpen() {
			out.Behind, out.WentOn = new(behind.Gap()), behind.WentOn
		}
		if out.Gaps, err = restorestate.Gaps(r); err != nil {
			return err
		}
		if out.Unchecked, err = uncheckedCases(r); err != nil {
			return err
		}
		return s.addItems(r, by, &out)
	})
	return stored.ZeroOnError(out, err)
}

func uncheckedCases(r *domain.GuardedTx) (list []UncheckedCase, _ error) {
	all, err := restorestate.AllUnchecked(r)
	if err != nil {
		return nil, err
	}
	for _, u := range all {
		c, isListed, err := r.Listed(domain.FollowUp, u.Case)
		if err != nil {
			return nil, err
		}
		if isListed {
			list = append(list, UncheckedCase{Case: c.ID, Number: c.Number, Source: u.Source})
		}
	}
	return list, nil
}

func (s *Service) addItems(r *domain.GuardedTx, by domain.Actor, out *MissingWork) error {
	all, err := restorestate.SetAsideTable.Rows(r, domain.NodeOwner)
	if err != nil {
		return err
	}
	slices.SortFunc(all, func(a, b restorestate.SetAsideWork) int { return cmp.Compare(a.Number, b.Number) })
	open := map[string]int{}
	var others []SetAsideItem
	for _, work := range all {
		open[work.Folder]++
		item, err := s.itemFor(r, by, work)
		item.Folder = work.Folder
		switch {
		case err != nil:
			return err
		case len(item.Entries) == 0:
		case work.ConcernsCare():
			out.SetAside = append(out.SetAside, item)
		default:
			others = append(others, item)
		}
	}
	out.SetAside = append(out.SetAside, others...)
	out.Folders, err = formerFolders(r, open)
	return err
}

// itemFor returns an item without entries if the user may see none.
func (s *Service) itemFor(r *domain.GuardedTx, by domain.Actor, work restorestate.SetAsideWork) (SetAsideItem, error) {
	if lacksCase(r, work) {
		c := work.StandIn()
		mayRead := r.May(domain.FollowUp, &c) == nil
		if !mayRead {
			return SetAsideItem{}, nil
		}
		item := s.itemOfFile(r, by, c, work)
		if work.Case != "" {
			item.Absent, item.Name = true, domain.Person{Claims: work.Claims}.Name()
			item.Arrival = work.Handoff != ""
		}
		return item, nil
	}
	c, _, err := r.Seen(work.Case)
	if err != nil {
		return SetAsideItem{}, err
	}
	if c.ID == "" {
		return s.itemForNurse(r, by, work)
	}
	return named(r, c, s.itemOfFile(r, by, c, work))
}

func (s *Service) itemOfFile(r *domain.GuardedTx, by domain.Actor, c domain.Case, work restorestate.SetAsideWork) SetAsideItem {
	item := SetAsideItem{ID: work.ID, Case: work.Case, Number: c.Number, MayFinish: r.May(s.decidingAct(by), &c) == nil}
	for _, e := range work.Entries {
		if s.seesInFile(r, by, c, e) {
			item.Entries = append(item.Entries, e)
		}
	}
	return item
}

// seesInFile takes every entry for a confidential note, or for one of its group.
func (s *Service) seesInFile(r *domain.GuardedTx, by domain.Actor, c domain.Case, e entry) bool {
	return s.authorizer.MaySee(r, by, c, domain.Secret, e.Confidentiality) == nil
}

func (s *Service) itemForNurse(r *domain.GuardedTx, by domain.Actor, work restorestate.SetAsideWork) (SetAsideItem, error) {
	c, assists, err := r.Listed(access.Assist, work.Case)
	if !assists {
		return SetAsideItem{}, err
	}
	place, _, err := s.authorizer.MemberOf(r, by, c.ID)
	isNurse := place.ProfessionFor(by) == staffing.Nurse && !place.Guest
	if err != nil || !isNurse {
		return SetAsideItem{}, err
	}
	seesAllMedicines := restorestate.NotUnchecked(r, c.ID) == nil // as on the chart
	item := SetAsideItem{ID: work.ID, Case: c.ID, Number: c.Number, OnlyCare: true}
	for _, e := range work.Entries {
		isOpen := e.Confidentiality == "" || slices.Contains(by.Grants, e.Confidentiality)
		isOnChart := seesAllMedicines && e.Kind != string(table.Dangers)
		if e.Care && (isOpen || isOnChart) {
			item.Entries = append(item.Entries, e)
		}
	}
	return named(r, c, item)
}

func named(r *domain.GuardedTx, c domain.Case, item SetAsideItem) (SetAsideItem, error) {
	if len(item.Entries) == 0 {
		return item, nil
	}
	r.Shows(c.ID)
	person, err := domain.PersonOf(r, c)
	item.Name = person.Name()
	return item, err
}
