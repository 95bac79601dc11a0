package rowupgrade

import (
	"context"
	"errors"
	"fmt"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A Stage says when an upgrade runs.
type Stage int

// The stages.
const (
	InBackground Stage = iota // after each start, while the node serves
	AtOpen                    // whenever the data folder is opened, before anything reads a case
)

// Node is what the upgrades work on. Those of the stage AtOpen get only Store and Balai.
type Node struct {
	Store domain.Store
	Balai domain.BalaiCode

	Cases    *caseload.Cases
	Accounts *access.Accounts
	Letters  *letter.Service
	Privacy  *privacy.Service

	// These are interfaces, or all code that opens a data folder would import their features.
	Medicines interface{ NoteUpgrade(context.Context) error }
	Outreach  interface{ DropOldWords(context.Context) error }
	Imports   interface{ ReportEarlierDoubles(context.Context) error }
	Reports   interface{ AnonymiseEarlierErasures(domain.Tx) (bool, error) }
	Intake    interface {
		UpdateStandIns(domain.Tx) error
		MarkForReview(domain.Tx) error
	}
}

// A flag is the row of table Settings that says that an upgrade is done. Earlier releases read it too, so its id never changes.
type flag = stored.Setting[bool]

// An upgrade has either run or write.
type upgrade struct {
	no    int
	does  string
	stage Stage
	done  flag // zero for a repair

	run   func(context.Context, Node) error            // uses transactions of its own; the flag is stored afterwards
	write func(context.Context, Node, domain.Tx) error // shares one transaction with the flag
}

// errNothingYet leaves the flag of an upgrade unset, and is no failure.
var errNothingYet = errors.New("nothing to upgrade yet")

func doneIf(found bool, err error) error {
	if err == nil && !found {
		return errNothingYet
	}
	return err
}

// Run runs the upgrades of a stage that are not done yet, and its repairs. One that fails stops no other.
func Run(ctx context.Context, stage Stage, n Node) (err error) {
	for _, u := range list {
		if u.stage != stage {
			continue
		}
		if failed := u.apply(ctx, n); failed != nil && !errors.Is(failed, errNothingYet) {
			err = errors.Join(err, fmt.Errorf("upgrade %d of stored data (%s): %w", u.no, u.does, failed))
		}
	}
	return err
}

func (u upgrade) apply(ctx context.Context, n Node) error {
	hasFlag := u.done.ID != ""
	if hasFlag {
		isDone, err := stored.In(n.Store.View, func(tx domain.Tx) (bool, error) { return u.done.Value(tx) })
		if err != nil {
			return err
		}
		if isDone {
			return nil
		}
	}
	if u.run != nil {
		if err := u.run(ctx, n); err != nil {
			return err
		}
		if !hasFlag {
			return nil
		}
	}
	return n.Store.Update(ctx, func(tx domain.Tx) error {
		if u.write != nil {
			if err := u.write(ctx, n, tx); err != nil {
				return err
			}
		}
		if !hasFlag {
			return nil
		}
		return u.done.Put(tx, true)
	})
}
