package report

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
)

// pageSize is how many cases one page of a list behind a figure holds.
const pageSize = 25

// Behind returns what a figure counts. Cases are shown as by may see them: cards
// with initials unless by may read the case, and only how many there are of those
// by may not find. code is that of an indicator, or breakdown/group/column.
//
// The error is NotFound if there is no list behind it, Invalid or Forbidden.
func (svc *Service) Behind(ctx context.Context, by casework.Actor, month Month, code, cursor string) (Behind, error) {
	out := Behind{Code: code}
	from, err := startOf(cursor)
	if err := casework.Faulty(append(month.Check(), casework.Faults(err)...)...); err != nil {
		return out, err
	}
	err = svc.cfg.Look(ctx, by, casework.ReadReport, "list "+string(month)+" "+code, func(tx casework.Tx) error {
		l, err := svc.listed(ctx, tx, month, code)
		if err != nil {
			return err
		}
		if out.Total = len(l.things); out.Total == 0 {
			out.Total = len(l.cases)
		}
		from, until := min(from, out.Total), min(from+pageSize, out.Total)
		if until < out.Total {
			out.Next = strconv.Itoa(until)
		}
		if len(l.things) > 0 {
			out.Things, err = withNames(tx, l.things[from:until])
			return err
		}
		return svc.cards(tx, by, l, from, until, &out)
	})
	if err != nil {
		return Behind{}, err
	}
	return out, nil
}

// cards puts a page of the cases of l into out.
func (svc *Service) cards(tx casework.Tx, by casework.Actor, l list, from, until int, out *Behind) error {
	for i := from; i < until; i++ {
		card, err := svc.card(tx, by, l.cases[i])
		if errors.Is(err, casework.Forbidden) || errors.Is(err, casework.NotFound) {
			out.Hidden++
			continue
		}
		if err != nil {
			return err
		}
		one := Counted{Card: card}
		if i < len(l.values) {
			one.Value = new(l.values[i])
		}
		out.Items = append(out.Items, one)
	}
	return nil
}

func startOf(cursor string) (int, error) {
	if cursor == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(cursor)
	if err != nil || n < 0 || n > 10_000_000 {
		return 0, casework.Faulty(casework.Fault{Field: "cursor", Words: "is not one that a page before gave"})
	}
	return n, nil
}

// A list is what lies behind one figure: cases, or other things.
type list struct {
	cases  []casework.CaseID
	values []float64
	things []Thing
}

// listsOf returns what lies behind all figures: of a signed month what was counted then.
func (svc *Service) listsOf(ctx context.Context, tx casework.Tx, month Month) (lists sum, err error) {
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

// listed returns what lies behind one figure.
func (svc *Service) listed(ctx context.Context, tx casework.Tx, month Month, code string) (list, error) {
	s, err := svc.listsOf(ctx, tx, month)
	if err != nil {
		return list{}, err
	}
	if ids, ok := s.Cases[code]; ok {
		return list{ids, s.Values[code], s.Things[code]}, nil
	}
	if by, rest, ok := strings.Cut(code, "/"); ok {
		if i := slices.Index(Breakdowns, by); i >= 0 {
			at := strings.LastIndex(rest, "/")
			if at >= 0 && slices.Contains([]string{colOpening, colIn, colOut, colClosing}, rest[at+1:]) {
				return list{cases: listOf(s.movers, i, rest[:at], rest[at+1:])}, nil
			}
		}
	}
	return list{}, casework.NotFound.Because("there is no list behind this figure")
}

// Served returns the cases that the report of a month counts: those of its
// beginning, and those that came in. It asks no permission.
func (svc *Service) Served(tx casework.Tx, month Month) ([]casework.CaseID, error) {
	s, err := svc.listsOf(context.Background(), tx, month)
	if err != nil {
		return nil, err
	}
	all := slices.Concat(s.Cases["open"], s.Cases["in"])
	slices.Sort(all)
	return slices.Compact(all), nil
}

// caseOf reads a case and its person. The error is NotFound if there is none.
func caseOf(tx casework.Tx, id casework.CaseID) (c casework.Case, p casework.Person, err error) {
	if c, err = casework.CaseOf(tx, id); err != nil {
		return c, p, err
	}
	p, err = casework.PersonOf(tx, c)
	return c, p, err
}

// card returns the card of a case as by may see it.
func (svc *Service) card(tx casework.Tx, by casework.Actor, id casework.CaseID) (casework.Card, error) {
	c, p, err := caseOf(tx, id)
	if err != nil {
		return casework.Card{}, err
	}
	if err := svc.cfg.Gate.Check(tx, by, casework.Find, &c); err != nil {
		return casework.Card{}, err
	}
	full := svc.cfg.Gate.Check(tx, by, casework.ReadCase, &c) == nil
	return casework.CardOf(c, p, full, svc.now().In(svc.cfg.Zone)), nil
}
