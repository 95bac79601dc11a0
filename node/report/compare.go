package report

import (
	"context"
	"time"

	"serasi/node/casework"
)

// TrendMonths is how many months a trend shows at most.
const TrendMonths = 6

// A Comparison is the report of a month beside the months before it. It is not for outsiders: the
// end of the month before would reveal a hidden opening figure.
type Comparison struct {
	Report Report
	Before Report      // of the month before
	Trend  []MonthLine // oldest first, from the first month with a beneficiary to the month of Report
}

// Compare returns what Get returns for a month and for the months before it, but reads the cases
// once. The error is Invalid or Forbidden.
func (svc *Service) Compare(ctx context.Context, by casework.Actor, month Month) (c Comparison, err error) {
	if err := casework.Faulty(month.Check()...); err != nil {
		return c, err
	}
	err = svc.cfg.Look(ctx, by, casework.ReadReport, string(month), func(tx casework.Tx) error {
		from, until := month.Bounds(svc.cfg.Zone)
		all, err := svc.read(tx, from.AddDate(0, 1-TrendMonths, 0), until)
		if err != nil {
			return err
		}
		for back := TrendMonths - 1; back >= 0; back-- {
			m := month.Add(-back)
			if len(m.Check()) > 0 {
				continue
			}
			now, was, err := svc.sumOf(tx, m, all.within(m.Bounds(svc.cfg.Zone)))
			if err != nil {
				return err
			}
			c.Before, c.Report = c.Report, signedOrLive(now, was)
			if line := c.Report.Line(); len(c.Trend) > 0 || !line.Empty() {
				c.Trend = append(c.Trend, line)
			}
		}
		return nil
	})
	if err != nil {
		return Comparison{}, err
	}
	return c, nil
}

// within narrows the cases of s to what reading [from, until) alone returns, so that a month has
// the same figures however many months were read with it.
func (s dataset) within(from, until time.Time) dataset {
	all := s.facts
	s.facts = nil
	for _, f := range all {
		switch matters, over := relevance(f.c, from, until); {
		case matters && over:
			s.facts = append(s.facts, caseFacts{c: f.c, over: true})
		case matters:
			s.facts = append(s.facts, f)
		}
	}
	return s
}
