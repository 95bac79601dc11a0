package privacyui

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// A matter is one line of the privacy desk: all that concerns one person, or one emergency access or incident.
type matter struct {
	items    []deskItem // never empty; sorted by compareItems
	initials string
}

func (m matter) isOpen() bool { return m.items[0].isOpen() }

// next is the most urgent item that the reader can work on, or else the first.
func (m matter) next() deskItem {
	return m.items[max(0, slices.IndexFunc(m.items, func(i deskItem) bool { return i.isOpen() && i.act != "" }))]
}

func (m matter) title() string {
	var titles []string
	for _, item := range m.items {
		titles = append(titles, item.titles...)
	}
	slices.Sort(titles)
	return strings.Join(slices.Compact(titles), ", ")
}

// compareItems puts the open items first, by their deadline, and then the newest.
func compareItems(a, b deskItem) int {
	switch {
	case a.isOpen() && b.isOpen():
		return a.deadline().Compare(b.deadline())
	case a.isOpen():
		return -1
	case b.isOpen():
		return 1
	}
	return b.began.Compare(a.began)
}

// samePerson is a disjoint-set forest of cases. A case without an entry is a root.
type samePerson map[domain.CaseID]domain.CaseID

func (s samePerson) root(id domain.CaseID) domain.CaseID {
	for s[id] != "" {
		id = s[id]
	}
	return id
}

func (s samePerson) join(cases []domain.CaseID) {
	for _, id := range cases {
		if first, other := s.root(cases[0]), s.root(id); first != other {
			s[other] = first
		}
	}
}

// groupByPerson returns the matters in the order of their first items.
func groupByPerson(items []deskItem, subjects map[domain.CaseID]privacy.DataSubject) (all []matter) {
	people := samePerson{}
	for _, s := range subjects {
		people.join(s.Cases)
	}
	for _, item := range items {
		people.join(item.cases) // only its erasure still knows the cases of an erased person
	}
	slices.SortStableFunc(items, compareItems)
	places := map[domain.CaseID]int{}
	for _, item := range items {
		if len(item.cases) == 0 {
			all = append(all, matter{items: []deskItem{item}})
			continue
		}
		person := people.root(item.cases[0])
		if _, known := places[person]; !known {
			places[person] = len(all)
			all = append(all, matter{initials: subjects[item.cases[0]].Initials})
		}
		m := &all[places[person]]
		m.items = append(m.items, item)
	}
	return all
}

func (v *pageRequest) matters() ([]matter, error) {
	items, err := v.deskItems()
	if err != nil {
		return nil, err
	}
	var cases []domain.CaseID
	for _, item := range items {
		cases = append(cases, item.cases...)
	}
	slices.Sort(cases)
	subjects, err := v.Privacy.Subjects(v.Ctx, v.By, slices.Compact(cases)...)
	return groupByPerson(items, subjects), err
}

func (v *pageRequest) itemLine(item deskItem) ui.LineProps {
	line := ui.LineProps{Href: item.href, When: item.outcome, WhenNote: i18n.Date(v.Ctx, item.began.In(v.Zone)), Late: item.misused}
	if !item.isOpen() {
		return line
	}
	line.What, line.When, line.Act = item.step, v.T("erase.state.open"), ui.GoTo(item.href, item.act)
	if !item.due.IsZero() {
		kind, left := v.dueTag(false, item.due)
		line.When, line.WhenNote, line.Late = left, i18n.Date(v.Ctx, item.due.In(v.Zone)), kind == ui.Bad
		if domain.Left(v.Now(), item.due) < 24*time.Hour {
			line.Act = line.Act.Filled()
		}
	}
	return line
}

// matterLine has the reader's next step, and the earliest deadline of the whole matter.
func (v *pageRequest) matterLine(m matter) ui.LineProps {
	next := m.next()
	next.due = cmp.Or(m.items[0].due, next.due)
	line := v.itemLine(next)
	line.Note = m.initials
	return line
}

// privacyDesk has all that is open, the nearest deadline first, and one page of what is done.
type privacyDesk struct {
	heading    string
	chips      []ui.NavItem
	open, done []matter
	rest       parts.Rest
}

func (v *pageRequest) privacyPage() error {
	all, err := v.matters()
	if err != nil {
		return err
	}
	d := privacyDesk{heading: v.deskState(all), chips: v.deskChips(all)}
	chosen := itemKind(v.Query("jenis"))
	for _, m := range all {
		switch {
		case chosen != "" && !slices.ContainsFunc(m.items, func(i deskItem) bool { return i.kind == chosen }):
		case m.isOpen():
			d.open = append(d.open, m)
		default:
			d.done = append(d.done, m)
		}
	}
	d.done, d.rest = parts.PageOf(v.PageRequest, d.done, func(m matter) string { return path.Base(m.items[0].href) })
	return v.Show(ui.PageProps{Title: v.T("privacy.title"), OwnHead: true}, privacyBody(v, d))
}

func (v *pageRequest) deskChips(all []matter) []ui.NavItem {
	labels := map[itemKind]string{
		kindRequest: "privacy.requests", kindWithdrawal: "privacy.withdrawals", kindErasure: "privacy.erasures",
		kindNotice: "wish.title", kindEmergency: "privacy.glass", kindIncident: "privacy.incidents",
	}
	kinds := []itemKind{kindRequest, kindWithdrawal, kindErasure, kindNotice, kindEmergency, kindIncident}
	counts := map[itemKind]int{}
	for _, kind := range kinds {
		counts[kind] = sliceutil.Count(all, func(m matter) bool {
			return slices.ContainsFunc(m.items, func(i deskItem) bool { return i.kind == kind && i.isOpen() })
		})
	}
	chips := parts.ChipsOf(v.PageRequest, "jenis", v.T("privacy.all"), kinds, counts, func(kind itemKind) string { return v.T(labels[kind]) })
	chips[0].Count = sliceutil.Count(all, matter.isOpen) // one matter may be of several kinds
	return chips
}

func (v *pageRequest) deskState(all []matter) string {
	if open := sliceutil.Count(all, matter.isOpen); open > 0 {
		return v.N("privacy.waiting", open)
	}
	return v.T("privacy.clear")
}

func (v *pageRequest) privacyState() (ui.Setting, error) {
	all, err := v.matters()
	return ui.Setting{State: v.deskState(all)}, err
}
