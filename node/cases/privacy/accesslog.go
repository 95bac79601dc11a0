package privacy

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Looks tells the person of a case who saw their file, day by day, newest first: roles and
// purposes, no names. It needs the right to read the trail of the case, and is recorded there.
func (p *Service) Looks(ctx context.Context, by domain.Actor, id domain.CaseID) ([]Look, error) {
	times := map[Look]int{}
	err := p.guard.ReadCase(ctx, by, domain.ReadAudit, "printout", id, func(tx *domain.GuardedTx, _ domain.Case) error {
		numbers, err := access.LinesOfCase(tx, id)
		if err != nil {
			return err
		}
		for _, seq := range numbers {
			line, err := access.LineOfCase(tx, id, seq)
			if err != nil {
				return err
			}
			if line.User != "" {
				times[Look{Day: line.At.In(p.cfg.Zone).Format("2006-01-02"), Role: line.Role, What: purpose(line)}]++
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	list := make([]Look, 0, len(times))
	for look, n := range times {
		look.Times = n
		list = append(list, look)
	}
	slices.SortFunc(list, func(x, y Look) int {
		return cmp.Or(cmp.Compare(y.Day, x.Day), cmp.Compare(x.Role, y.Role), cmp.Compare(x.What, y.What))
	})
	return list, nil
}

// purposes says what an act was for, as a person is told. An act that is not listed counts as a
// change.
var purposes = map[domain.Action]string{
	domain.ReadCase:      LookRead,
	domain.Find:          LookRead,
	domain.PrepareOffer:  LookHandoff,
	domain.Offer:         LookHandoff,
	domain.PrepareAnswer: LookHandoff,
	domain.Answer:        LookHandoff,
	domain.Arrive:        LookHandoff,
	domain.FollowUp:      LookHandoff,
	domain.Export:        LookExport,
	domain.BreakGlass:    LookEmergency,
	domain.ReadAudit:     LookOversight,
	domain.Oversee:       LookOversight,
	domain.Review:        LookOversight,
	domain.KeepPrivacy:   LookOversight,
	domain.Erase:         LookOversight,
}

func purpose(line domain.AuditEntry) string {
	if line.Outcome != domain.Done {
		return LookRefused
	}
	if line.Act == string(access.Assist) && line.What == "case" {
		return LookRead
	}
	if what, ok := purposes[domain.Action(line.Act)]; ok {
		return what
	}
	return LookWrite
}
