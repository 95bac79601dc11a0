package report

import (
	"context"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// OtherGroup is the row of Totals for those in no cluster.
const OtherGroup = "lain"

// Totals are the true counts from which a month of the whole country is made. They are not for outsiders.
type Totals struct {
	// Counts are the known figures by their code. K1 to K7 count people here and not times: twelve
	// sessions may be one person.
	Counts map[string]int
	// Clusters are the people at the end of the month. All secret categories are SecretGroup, and in no cluster.
	Clusters map[string]int
	// Moved are the people who were handed over in the month, by where to.
	Moved map[domain.BalaiCode]int
}

// IsOpenCluster is false of a cluster whose name tells a secret.
func IsOpenCluster(code string) bool { return code != "napza" }

// SignedTotals returns the totals of a month as it was signed, if it was.
func (svc *Service) SignedTotals(tx domain.Tx, month Month) (t Totals, signed bool, err error) {
	was, err := snapshotOf(tx, month)
	if was == nil {
		return t, false, err
	}
	t, err = svc.totals(tx, sum{was.Report, was.peopleLists, was.Movers})
	return t, true, err
}

// LiveTotals returns the totals of a month as the cases have them now.
func (svc *Service) LiveTotals(ctx context.Context, tx *domain.GuardedTx, month Month) (t Totals, err error) {
	err = svc.counting(ctx, tx, month, func(s *session) error {
		now, err := s.sum(month)
		if err == nil {
			t, err = svc.totals(s.tx.Tx, now)
		}
		return err
	})
	return t, err
}

func (svc *Service) totals(tx domain.Tx, s sum) (Totals, error) {
	t := Totals{map[string]int{}, map[string]int{}, map[domain.BalaiCode]int{}}
	for _, f := range s.report.Figures {
		switch isService := len(f.Code) == 2 && strings.HasPrefix(f.Code, "k"); {
		case isService && s.People[f.Code] > 0:
			t.Counts[f.Code] = s.People[f.Code]
		case isService && f.List:
			t.Counts[f.Code] = len(slices.Compact(slices.Sorted(slices.Values(s.Cases[f.Code]))))
		case !isService && f.Known:
			t.Counts[f.Code] = int(f.Value)
		}
	}
	cluster, category := slices.Index(Breakdowns, ByCluster), slices.Index(Breakdowns, ByPPKS)
	for _, m := range s.movers {
		group := m.at(cluster)
		if c, _ := domain.CategoryOf(m.at(category)); c.Confidentiality != "" || !IsOpenCluster(group) {
			group = SecretGroup
		}
		if m.Closing {
			t.Clusters[group]++
		}
	}
	p := period{}
	p.from, p.until = s.report.Month.Bounds(svc.cfg.Zone)
	handoffs, err := svc.handoffsIn(tx, p)
	for _, h := range handoffs {
		if h.Box == referral.Out && h.Stage == "received" && p.has(h.Ended) {
			t.Moved[h.To]++
		}
	}
	return t, err
}
