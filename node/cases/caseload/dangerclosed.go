package caseload

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// Closing a case lowers no risk. Its signs stay before the supervisor until they record what was done, and they show
// again if the person returns.

// ofDangerFollowUp is stored in the audit trail.
const ofDangerFollowUp = "danger follow-up"

// A RiskFollowUp says what was done about the signs that stood when a case was closed.
type RiskFollowUp struct {
	Signs []string `json:"signs" maxItems:"200" doc:"Their ids"`
	Words string   `json:"words" doc:"Who was contacted, how the person is, and who looks after them now"`
}

// RiskFollowedUp is a follow-up that has happened.
type RiskFollowedUp struct {
	RiskFollowUp
	By domain.UserID `json:"by"`
	At time.Time     `json:"at"`
}

// isContinued reports whether another case keeps the risk of this closed one before a supervisor.
func (p personFile) isContinued() bool {
	closed := p.own()
	return slices.ContainsFunc(p.Known()[1:], func(other domain.Case) bool {
		switch {
		case !other.Covers(closed):
			return false
		case other.State == domain.Closed:
			return other.Unit == closed.Unit && other.Ended.After(closed.Ended)
		case other.State == domain.HandedOver: // the signs went with it, unless it was never received here
			return isOrdinary(closed) && other.Register != "" && other.Opened.After(closed.Ended)
		}
		return true
	})
}

// NeedsFollowUp reports whether the case is closed with a sign that nobody has dealt with since.
func (d DangerFile) NeedsFollowUp() bool {
	if d.Case.State != domain.Closed || d.Case.Died != "" || d.continued {
		return false
	}
	return slices.ContainsFunc(d.episodes, func(e episodeSigns) bool {
		return slices.ContainsFunc(e.standing([]episodeSigns{e}), func(s danger.Sign) bool { return !slices.Contains(d.followedUp, s.ID) })
	})
}

// toFollowUp returns the signs of a closed case that still ask something of its readers.
func (d DangerFile) toFollowUp(tx domain.Tx, authorizer Authorizer, by domain.Actor) []seenSign {
	if !d.NeedsFollowUp() || Reach(tx, authorizer, by, d.Case) != domain.ReadCase {
		return nil
	}
	return slices.DeleteFunc(d.seenBy(tx, authorizer, by), func(s seenSign) bool { return slices.Contains(d.followedUp, s.ID) })
}

// FollowUpDanger takes signs of a closed case off the list of the supervisor and the head, which only they may.
// The error is Invalid with the fields, Conflict if a sign does not wait for that, Forbidden or NotFound.
func (cs *Cases) FollowUpDanger(ctx context.Context, by domain.Actor, id domain.CaseID, in RiskFollowUp) error {
	var faults domain.Checker
	faults.Reason("words", in.Words, 10)
	if len(in.Signs) == 0 {
		faults.Addf("signs", "is missing")
	}
	in.Signs = slices.Compact(slices.Sorted(slices.Values(in.Signs)))
	return cs.cfg.WriteCase(ctx, by, domain.Assign, ofDangerFollowUp, id, func(r *domain.GuardedTx, c domain.Case) error {
		file, err := DangersOf(r, c, cs.cfg.Balai)
		if err := cmp.Or(err, domain.JoinFieldErrors(faults...)); err != nil {
			return err
		}
		chosen := slices.DeleteFunc(file.toFollowUp(r, cs.authorizer, by), func(s seenSign) bool { return !slices.Contains(in.Signs, s.ID) })
		if len(chosen) != len(in.Signs) {
			return domain.Conflict.Because("the mark has changed meanwhile; look at it again")
		}
		veilLine(r, chosen)
		// The case itself is not saved: its revision would tell every reader of a confidential sign.
		return cs.caseIn(r, c, by.User).changeReview(func(row *reviewRow) {
			row.FollowUps = append(row.FollowUps, RiskFollowedUp{in, by.User, cs.now()})
			row.FollowedUp = append(row.FollowedUp, in.Signs...)
		})
	})
}

// followUpsFor returns the follow-ups of which by sees every sign, newest first.
func (cs *Cases) followUpsFor(tx domain.Tx, by domain.Actor, file DangerFile) (list []RiskFollowedUp, _ error) {
	row, err := reviewRowOf(tx, file.Case.ID)
	seen := danger.Mark{Signs: plainSigns(file.seenBy(tx, cs.authorizer, by))}
	for _, done := range slices.Backward(row.FollowUps) {
		if !slices.ContainsFunc(done.Signs, func(id string) bool { return !seen.Has(id) }) {
			list = append(list, done)
		}
	}
	return list, err
}
