package report

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
)

// pageSize is how many cases one page of a list behind a figure holds.
const pageSize = 25

// Behind returns what a figure counts. Cases are shown as by may see them: cards
// with initials unless by may read the case, and only how many there are of those
// by may not find. code is that of an indicator, or breakdown/group/column.
//
// The error is NotFound if there is no list behind it, Invalid or Forbidden.
func (svc *Service) Behind(ctx context.Context, by domain.Actor, month Month, code, cursor string) (Behind, error) {
	out := Behind{Code: code}
	if err := domain.JoinFieldErrors(month.CheckPeriod()...); err != nil {
		return out, err
	}
	// The line does not name the figure, which would tell the readers of the trail why its cases were counted.
	err := svc.cfg.Read(ctx, by, domain.ReadReport, "list "+string(month), func(tx *domain.GuardedTx) error {
		l, err := svc.listed(ctx, tx, by, month, code)
		if err != nil {
			return err
		}
		if code == "functioning" { // a signed month has kept each person's points, whatever their class is now
			protected, err := functioningIsProtected(tx)
			if err != nil {
				return err
			}
			if protected {
				l.values = nil
			}
		}
		if code == householdMembers {
			l = l.onceForEachMember()
		}
		if len(l.things) == 0 {
			return svc.cards(tx, l, cursor, &out)
		}
		page, err := paging.CutSorted(l.things, func(t Thing) string { return t.Kind + t.ID }, cursor, pageSize)
		if out.Total, out.Next = len(l.things), page.Next; err == nil {
			out.Things, err = withNames(tx, page.Items)
		}
		return err
	})
	return stored.ZeroOnError(out, err)
}

// cards puts a page of the cases of l into out.
func (svc *Service) cards(r *domain.GuardedTx, l list, cursor string, out *Behind) error {
	places := make([]int, len(l.cases))
	for i := range places {
		places[i] = i
	}
	page, err := paging.CutSorted(places, func(i int) string { return string(l.cases[i]) }, cursor, pageSize)
	out.Total, out.Next = len(places), page.Next
	for _, i := range page.Items {
		_, card, err := svc.cardOf(r, l.cases[i])
		if err != nil {
			return err
		}
		if card == nil {
			out.Hidden++
			continue
		}
		r.Shows(card.ID)
		one := Counted{Card: *card}
		if i < len(l.values) {
			one.Late = out.Code == assessedOnTime && l.values[i] == missedDeadline
			if !one.Late {
				one.Value = new(l.values[i])
			}
		}
		out.Items = append(out.Items, one)
	}
	return err
}

// cardOf returns no card for a case that is erased, or that the reader may not find.
func (svc *Service) cardOf(r *domain.GuardedTx, id domain.CaseID) (domain.Case, *domain.Card, error) {
	c, found, err := r.Listed(domain.Find, id)
	if err != nil || !found {
		return c, nil, err
	}
	p, err := domain.PersonOf(r, c)
	return c, new(domain.CardOf(c, p, r.May(domain.ReadCase, &c) == nil, svc.cfg.Now())), err
}

// A list is what lies behind one figure: cases, or other things.
type list struct {
	cases  []domain.CaseID
	values []float64
	things []Thing
}

// listsOf returns what lies behind all figures: of a signed month what was counted then.
func (svc *Service) listsOf(ctx context.Context, tx domain.Tx, month Month) (lists sum, err error) {
	err = svc.counting(ctx, tx, month, func(s *session) error {
		was, err := s.snapshot(month)
		if was != nil {
			lists = sum{peopleLists: was.peopleLists, movers: was.Movers}
		} else if err == nil {
			lists, err = s.sum(month)
		}
		return err
	})
	return lists, err
}

// countToday counts a period as the files stand, whether or not it is signed.
func (svc *Service) countToday(ctx context.Context, tx domain.Tx, period Period) (now sum, err error) {
	err = svc.counting(ctx, tx, period, func(s *session) error {
		now, err = s.sum(period)
		return err
	})
	return now, err
}

// listed returns what lies behind one figure.
func (svc *Service) listed(ctx context.Context, tx domain.Tx, by domain.Actor, month Month, code string) (list, error) {
	lists := svc.listsOf
	if slices.Contains(Checks, code) {
		lists = svc.countToday
	}
	s, err := lists(ctx, tx, month)
	if err != nil {
		return list{}, err
	}
	if ids, ok := s.Cases[code]; ok {
		return list{ids, s.Values[code], s.Things[code]}, nil
	}
	if breakdown, rest, ok := strings.Cut(code, "/"); ok {
		if i := slices.Index(Breakdowns, breakdown); i >= 0 {
			at := strings.LastIndex(rest, "/")
			if at >= 0 && slices.Contains([]string{colOpening, colIn, colOut, colClosing}, rest[at+1:]) {
				return list{cases: listFor(by, s.movers, i, rest[:at], rest[at+1:])}, nil
			}
		}
	}
	return list{}, domain.NotFound.Because("there is no list behind this figure")
}

// Served returns the cases that the report of a month counts: those of its
// beginning, and those that came in. It asks no permission.
func (svc *Service) Served(tx domain.Tx, month Month) ([]domain.CaseID, error) {
	s, err := svc.listsOf(context.Background(), tx, month)
	if err != nil {
		return nil, err
	}
	all := slices.Concat(s.Cases["open"], s.Cases["in"])
	slices.Sort(all)
	return slices.Compact(all), nil
}
