package privacy

import (
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// erasureWaitsAtMost bounds how long a server that is off delays an erasure that the person has asked for.
// An erasure for retention has no deadline, and waits as long as it takes.
const erasureWaitsAtMost = 30 * 24 * time.Hour

// OwedData says that an erasure cannot be confirmed yet, because it would destroy what another balai still needs.
type OwedData struct {
	To    []domain.BalaiCode `json:"to,omitempty" doc:"Absent if a case is confidential"`
	Until time.Time          `json:"until,omitzero" doc:"From then on it can be confirmed all the same. Absent: only once all has arrived"`
}

// findings are what the features know of the cases of an erasure.
type findings struct {
	traces       []feature.Trace
	creditors    []domain.BalaiCode
	confidential bool
	mayBeOwed    bool // the list of what other balai wait for is damaged
}

func (f findings) owesNothing() bool { return len(f.creditors) == 0 && !f.mayBeOwed }

// inspect searches for traces only if asked to, because that reads too much for a write transaction.
func (p *Service) inspect(tx domain.Tx, e Erasure, withTraces bool) (f findings, err error) {
	tx = domain.UnguardedTx(tx)
	if e.AwaitsReview() { // the cases are gone, and only what a repair has brought back is left
		f.traces, err = p.searchHooks().TracesAmong(tx, e.Shown, e.Spared)
		return f, err
	}
	for _, id := range e.Cases {
		c, err := domain.CasesTable.Row(tx, id, id)
		if err != nil {
			return f, err
		}
		if c.ID == "" {
			continue
		}
		more, err := p.cfg.TableHooks().OwedTo(tx, c)
		if errors.Is(err, rowcache.ErrDamaged) && p.cfg.Damaged() {
			wasEverOffered := c.Handle != "" // else no balai can be waiting for a part of its file
			f.mayBeOwed, err = f.mayBeOwed || wasEverOffered, nil
		}
		if err != nil {
			return f, err
		}
		f.creditors = append(f.creditors, more...)
		f.confidential = f.confidential || c.NeedsGrant()
	}
	slices.Sort(f.creditors)
	f.creditors = slices.Compact(f.creditors)
	if withTraces {
		f.traces, err = p.searchHooks().Traces(tx, e.Cases, e.Spared)
	}
	return f, err
}

// owed names no balai of a confidential case: its reader may lack the grant.
func (f findings) owed(e Erasure) *OwedData {
	if f.owesNothing() {
		return nil
	}
	owed := &OwedData{Until: e.waitsUntil()}
	if !f.confidential {
		owed.To = f.creditors
	}
	return owed
}

func (f findings) creditorCodes() string {
	var codes []string
	for _, code := range f.creditors {
		codes = append(codes, string(code))
	}
	return strings.Join(codes, ", ")
}

func (f findings) refusal() error {
	if len(f.creditors) == 0 {
		return domain.Conflict.Because(
			"another balai may still lack something of this case: confirm when the IT admin has repaired the database")
	}
	return domain.Conflict.Because(
		"%s has not yet received everything of this case; ask that balai to keep its server on, and erase when all has arrived",
		f.creditorCodes())
}

// waitsUntil is zero if the wait has no end.
func (e Erasure) waitsUntil() time.Time {
	if e.Reason == revocation.ErasedAfterTerm {
		return time.Time{}
	}
	return e.Asked.Add(erasureWaitsAtMost)
}

// hasWaitedEnough reports whether e is confirmed so late that nothing may delay it any more.
func (e Erasure) hasWaitedEnough() bool {
	until := e.waitsUntil()
	return !until.IsZero() && !e.Confirmed.Before(until)
}

// refuseEarlyAsking lets an erasure be asked for while something is owed only if that starts a wait with an end.
func (p *Service) refuseEarlyAsking(tx domain.Tx, e Erasure) error {
	if !e.waitsUntil().IsZero() {
		return nil
	}
	found, err := p.inspect(tx, e, false)
	if err != nil {
		return err
	}
	if found.owesNothing() {
		return nil
	}
	return found.refusal()
}

// settleDebts refuses a confirmation while something is owed. Once the wait is over, it tells the two who erase
// which balai they must phone.
func (p *Service) settleDebts(tx domain.Tx, e Erasure) error {
	found, err := p.inspect(tx, e, false)
	if err != nil {
		return err
	}
	if !found.owesNothing() && !e.hasWaitedEnough() {
		return found.refusal()
	}
	if len(found.creditors) == 0 {
		return nil
	}
	notice := access.Notice{Kind: access.NoticeUnsent, Number: e.Numbers[0], About: e.ID, By: found.creditorCodes()}
	return p.accounts.Tell(tx, notice, e.AskedBy, e.Second)
}
