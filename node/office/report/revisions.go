package report

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// maxRevision is the highest number that sorts rightly in the id of a row.
const maxRevision = 999

// Revision is 1 for a report as it is first signed, and one more for each signed correction.
func (r Report) Revision() int { return len(r.Earlier) + 1 }

// revisionRow says where a signed report is stored. Its figures are never written twice.
// Tasks and national totals take each row of table.Reports for a month, so all else has a table of its own.
func revisionRow(period Period, revision int) (stored.Table[snapshot], string) {
	if revision == 1 && period.Length() == OneMonth {
		return reportsTable, string(period)
	}
	return revisionsTable, fmt.Sprintf("%s/%03d", period, revision)
}

// snapshotOf returns the newest signed revision of a period, or nil.
func snapshotOf(tx domain.Tx, period Period) (*snapshot, error) {
	t, row := revisionRow(period, 1)
	prefix := string(period) + "/"
	err := stored.EachID(tx, table.ReportRevisions, domain.NodeOwner, prefix, func(id string) (bool, error) {
		ofPeriod := strings.HasPrefix(id, prefix)
		if ofPeriod {
			t, row = revisionsTable, id
		}
		return ofPeriod, nil
	})
	var s snapshot
	found, unread := t.Get(tx, domain.NodeOwner, row, &s)
	if err := cmp.Or(err, unread); err != nil {
		return nil, fmt.Errorf("read a signed report: %w", err)
	}
	if !found {
		return nil, nil
	}
	return &s, nil
}

// signedPeriods returns each period that has a signed report.
func signedPeriods(tx domain.Tx) (map[Period]bool, error) {
	periods := map[Period]bool{}
	for _, t := range []table.Name{table.Reports, table.ReportRevisions} {
		err := stored.EachID(tx, t, domain.NodeOwner, "", func(id string) (bool, error) {
			period, _, _ := strings.Cut(id, "/")
			periods[Period(period)] = true
			return true, nil
		})
		if err != nil {
			return nil, fmt.Errorf("list the signed reports: %w", err)
		}
	}
	return periods, nil
}

// revisionsOf returns all signed revisions of a period, oldest first.
func revisionsOf(tx domain.Tx, period Period) (all []snapshot, err error) {
	for {
		var s snapshot
		t, row := revisionRow(period, len(all)+1)
		found, err := t.Get(tx, domain.NodeOwner, row, &s)
		if err != nil {
			return nil, fmt.Errorf("read a signed report: %w", err)
		}
		if !found {
			return all, nil
		}
		all = append(all, s)
	}
}

// SignCorrection signs today's count of a signed period as its next revision. hash is Report.CurrentHash.
// The earlier revisions stay as they are.
//
// The error is Invalid, Forbidden, or Conflict if there is nothing to correct or the figures have changed again.
func (svc *Service) SignCorrection(ctx context.Context, by domain.Actor, period Period, hash, reason string) (Report, error) {
	signature := Signature{Hash: hash, Reason: strings.TrimSpace(reason)}
	return svc.sign(ctx, by, period, signature, "sign correction "+string(period), func(now sum, was *snapshot) error {
		switch {
		case was == nil:
			return domain.Conflict.Because("the report of %s is not signed yet, so it needs no correction", period)
		case len(corrections(now, *was)) == 0:
			return domain.Conflict.Because("today's count of %s agrees with the signed report", period)
		case was.Report.Revision() == maxRevision:
			return domain.Conflict.Because("this report was corrected too often")
		}
		var faults domain.Checker
		faults.Need("reason", reason, domain.MaxValue)
		return domain.JoinFieldErrors(faults...)
	})
}

// AsSigned returns one revision exactly as it was signed, with the warnings of that moment.
// The error is Invalid, Forbidden or NotFound.
func (svc *Service) AsSigned(ctx context.Context, by domain.Actor, period Period, revision int) (r Report, err error) {
	if err := domain.JoinFieldErrors(period.CheckPeriod()...); err != nil {
		return r, err
	}
	err = svc.cfg.Read(ctx, by, domain.ReadReport, string(period), func(tx *domain.GuardedTx) error {
		t, row := revisionRow(period, revision)
		s, err := t.Need(tx, domain.NodeOwner, row, domain.NotFound.Because("there is no such signed report"))
		r = s.Report.forReader(by)
		r.Signed = &s.Signature
		return err
	})
	return stored.ZeroOnError(r, err)
}
