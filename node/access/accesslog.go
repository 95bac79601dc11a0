package access

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/casework"
)

// Looks tells the person of a case who saw their file, day by day, newest first: roles and
// purposes, no names. It needs the right to read the trail of the case, and is recorded there.
func (p *Privacy) Looks(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Look, error) {
	times := map[Look]int{}
	err := p.guard.ReadCase(ctx, by, casework.ReadAudit, "printout", id, func(tx *casework.Reader, _ casework.Case) error {
		numbers, err := LinesOfCase(tx, id)
		if err != nil {
			return err
		}
		for _, seq := range numbers {
			line, err := LineOfCase(tx, id, seq)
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
var purposes = map[casework.Action]string{
	casework.ReadCase:      LookRead,
	casework.Find:          LookRead,
	casework.PrepareOffer:  LookHandoff,
	casework.Offer:         LookHandoff,
	casework.PrepareAnswer: LookHandoff,
	casework.Answer:        LookHandoff,
	casework.Arrive:        LookHandoff,
	casework.FollowUp:      LookHandoff,
	casework.Export:        LookExport,
	casework.BreakGlass:    LookEmergency,
	casework.ReadAudit:     LookOversight,
	casework.Oversee:       LookOversight,
	casework.Review:        LookOversight,
	casework.KeepPrivacy:   LookOversight,
	casework.Erase:         LookOversight,
}

func purpose(line casework.Line) string {
	if line.Outcome != casework.Done {
		return LookRefused
	}
	if line.Act == string(Assist) && line.What == "case" {
		return LookRead
	}
	if what, ok := purposes[casework.Action(line.Act)]; ok {
		return what
	}
	return LookWrite
}
