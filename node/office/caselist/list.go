package caselist

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/office/tasklist"
)

// PageSize is how many cases one page of a list holds.
const PageSize = 25

// A CaseList is one page of the cases that match a query.
type CaseList struct {
	Scope   ListScope       `json:"scope"`
	Columns []CaseAttribute `json:"columns"`
	Items   []CaseListRow   `json:"items"`
	Before  int             `json:"before,omitempty" doc:"How many matches are on earlier pages"`
	Next    string          `json:"next,omitempty" doc:"Cursor of the next page"`

	Worklists []tasklist.FilterCount `json:"-"` // the sizes of the built-in lists, if the query is one of them
}

// A CaseListRow is one case.
type CaseListRow struct {
	Line  tasklist.CaseLine `json:"line"`
	Cells []CaseListCell    `json:"cells" doc:"One for each column"`
}

// A CaseListCell is empty if the case has no value, or the user may not read it.
type CaseListCell struct {
	Values []AttributeValue `json:"values,omitempty"`
}

func (c CaseListCell) String() string {
	labels := make([]string, len(c.Values))
	for i, v := range c.Values {
		labels[i] = v.Label
	}
	return strings.Join(labels, "; ")
}

// List returns a page of the matches. Without q.Sort, open cases come first, the most urgent at the top.
// The error is Forbidden or Invalid.
func (s *Service) List(ctx context.Context, by domain.Actor, q Query, cursor string, lang domain.Language) (list CaseList, _ error) {
	err := auditbatch.Run[domain.Tx](ctx, func(ctx context.Context) (err error) {
		list, err = s.page(ctx, by, q, cursor, lang)
		return err
	})
	return stored.ZeroOnError(list, err)
}

func (s *Service) page(ctx context.Context, by domain.Actor, q Query, cursor string, lang domain.Language) (CaseList, error) {
	if name, is := q.plainWorklist(); is {
		return s.worklist(ctx, by, name, cursor, lang)
	}
	var list CaseList
	var ids []domain.CaseID
	var cells map[domain.CaseID][]CaseListCell
	err := s.ask(ctx, by, q, lang, "list", func(matches selection) error {
		columns, err := matches.attributes(q.Columns)
		if err != nil {
			return err
		}
		all, err := matches.sorted(q.Sort)
		if err != nil {
			return err
		}
		page, err := paging.CutSorted(all, func(n uint32) string { return string(matches.rows[n].id.caseID()) }, cursor, PageSize)
		if err != nil {
			return err
		}
		list = CaseList{Scope: matches.scope(), Next: page.Next}
		list.Scope.Drafts = matches.drafts(columns...)
		if len(page.Items) > 0 {
			list.Before = slices.Index(all, page.Items[0])
		}
		for _, a := range columns {
			list.Columns = append(list.Columns, a.describe(lang))
		}
		matches.cases = roaring.BitmapOf(page.Items...)
		ids, cells = matches.idsOf(page.Items), matches.cells(columns)
		matches.show(q, page.Items)
		return nil
	})
	if err != nil {
		return CaseList{}, err
	}
	cards, err := s.cfg.Cases.Cards(ctx, by, ids)
	if err != nil {
		return CaseList{}, err
	}
	lines, err := s.cfg.Tasks.Lines(ctx, by, cards)
	for _, line := range lines {
		list.Items = append(list.Items, CaseListRow{line, cells[line.Card.ID]})
	}
	return stored.ZeroOnError(list, err)
}

// show puts cases under the audit line if q goes beyond their cards.
func (req *request) show(q Query, positions []uint32) {
	if q.goesBeyondCard() {
		req.reader.Shows(req.idsOf(positions)...)
	}
}

func (q Query) goesBeyondCard() bool {
	names := slices.Concat([]string{strings.TrimPrefix(q.Sort, "-"), q.Measure}, q.Columns, q.By)
	for _, c := range q.Conditions {
		names = append(names, c.Attribute)
	}
	return slices.ContainsFunc(names, func(name string) bool {
		a := fixedAttribute(name)
		return name != "" && name != ByName && name != People && (a == nil || a.level != onCard)
	})
}

// plainWorklist recognises the lists that staff open most. The task index keeps them sorted.
func (q Query) plainWorklist() (name string, is bool) {
	names := q.ValuesOf(Worklist)
	if len(q.Conditions) != 1 || len(names) != 1 || q.Sort != "" || len(q.Columns) > 0 {
		return "", false
	}
	return names[0], worklistChoices.position(names[0]) >= 0
}

// WorklistName returns the name of a built-in list.
func WorklistName(code string, lang domain.Language) string {
	names := catalogue{lang: lang}
	return names.labelOf(fixedAttribute(Worklist), code)
}

func (s *Service) worklist(ctx context.Context, by domain.Actor, name, cursor string, lang domain.Language) (CaseList, error) {
	page, err := s.cfg.Tasks.Worklist(ctx, by, tasklist.WorklistQuery{Filter: name, Cursor: cursor})
	filter := AppliedFilter{Worklist, fixedAttribute(Worklist).label.In(lang) + ": " + WorklistName(name, lang)}
	list := CaseList{Before: page.Before, Next: page.Next, Worklists: page.Filters}
	list.Scope = ListScope{Filters: []AppliedFilter{filter}, Total: page.Total, Partial: page.Partial}
	for _, line := range page.Items {
		list.Items = append(list.Items, CaseListRow{Line: line})
	}
	return stored.ZeroOnError(list, err)
}

// Matches returns all cases that a query in its text form finds, in the order of the list. If there are more
// than limit, the caller must give out none of them, because the audit trail does not have them.
func (s *Service) Matches(ctx context.Context, by domain.Actor, filter string, limit int) (ids []domain.CaseID, err error) {
	q, err := Parse(filter)
	if err != nil {
		return nil, err
	}
	err = s.ask(ctx, by, q, domain.Indonesian, "list", func(matches selection) error {
		all, err := matches.sorted(q.Sort)
		if ids = matches.idsOf(all); len(all) <= limit {
			matches.show(q, all)
		}
		return err
	})
	return stored.ZeroOnError(ids, err)
}

// Villages returns the villages whose names contain a text. It finds none while the index is being built,
// so that it never delays the search for a name.
func (s *Service) Villages(ctx context.Context, by domain.Actor, text string) (found []AttributeValue, err error) {
	const shortest = 4
	wanted := strings.ReplaceAll(villageValue(text).text, " ", "")
	if len(wanted) < shortest || s.cache.wouldDelay() {
		return nil, nil
	}
	err = s.ask(ctx, by, Query{}, domain.Indonesian, "list", func(all selection) error {
		a := fixedAttribute(Village)
		groups := all.partition(a)
		maps.DeleteFunc(groups, func(v value, _ *roaring.Bitmap) bool {
			return !strings.Contains(strings.ReplaceAll(v.text, " ", ""), wanted)
		})
		for _, g := range all.ordered(a, groups) {
			found = append(found, g.shown)
		}
		return nil
	})
	return stored.ZeroOnError(found, err)
}

func (x *index) idsOf(positions []uint32) []domain.CaseID {
	ids := make([]domain.CaseID, len(positions))
	for i, n := range positions {
		ids[i] = x.rows[n].id.caseID()
	}
	return ids
}

func (s *selection) cells(columns []*attribute) map[domain.CaseID][]CaseListCell {
	cells := map[domain.CaseID][]CaseListCell{}
	for _, id := range s.idsOf(s.cases.ToArray()) {
		cells[id] = make([]CaseListCell, len(columns))
	}
	for i, a := range columns {
		for _, g := range s.groupsWithValues(a) {
			for _, id := range s.idsOf(g.cases.ToArray()) {
				cells[id][i].Values = append(cells[id][i].Values, g.shown)
			}
		}
	}
	return cells
}

func (s *selection) groupsWithValues(a *attribute) []group {
	groups := s.partition(a)
	delete(groups, unknown)
	delete(groups, hidden)
	return s.ordered(a, groups)
}
