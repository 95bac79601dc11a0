package report

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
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

// Compare returns what Get returns for a month and for the months before it.
// The error is Invalid or Forbidden.
func (svc *Service) Compare(ctx context.Context, by domain.Actor, month Month) (c Comparison, err error) {
	if err := domain.JoinFieldErrors(month.CheckPeriod()...); err != nil {
		return c, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, string(month), func(tx *domain.GuardedTx) error {
		list, err := svc.reports(ctx, tx, month, max(TrendMonths/month.Length(), 1))
		if err != nil {
			return err
		}
		for _, r := range slices.Backward(list) {
			c.Before, c.Report = c.Report, r.forReader(by)
			if line := c.Report.Line(); !line.Before && (len(c.Trend) > 0 || !line.Empty()) {
				c.Trend = append(c.Trend, line)
			}
		}
		return nil
	})
	return stored.ZeroOnError(c, err)
}
