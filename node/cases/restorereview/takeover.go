package restorereview

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// Cases merges saved rows into a case. It is implemented by package caseload.
type Cases interface {
	MergeSavedWork(tx domain.Tx, id domain.CaseID, work restorestate.SetAsideWork) (settled []int, _ error)
}

// TakeOverSavedWork merges into the cases what the restore has kept of the folder that it set aside. The node calls it
// at each start, after it has reapplied the revocations and before any port answers.
//
// One transaction merges the rows of a case, takes their entries off its list and drops the kept rows. So nothing is
// taken twice, and the next start finishes what a crash has cut short. Whatever fails stays listed for staff.
func (s *Service) TakeOverSavedWork(ctx context.Context) {
	all, err := stored.In(s.base.Store.View, func(tx domain.Tx) ([]restorestate.SetAsideWork, error) {
		return restorestate.SetAsideTable.Rows(tx, domain.NodeOwner)
	})
	if err != nil {
		s.base.Log.Error("the work of a former data folder cannot be read", "err", err)
	}
	s.awaitsArrival = nil
	for _, work := range all {
		if len(work.Saved) > 0 && s.takeOverOrList(ctx, work) {
			s.awaitsArrival = append(s.awaitsArrival, restorestate.SetAsideWork{ID: work.ID, Case: work.Case, Handoff: work.Handoff})
		}
	}
}

// watchArrivals takes over the work on a person who had come by a transfer, once the restored node has that case again.
func (s *Service) watchArrivals(ctx context.Context) {
	for range s.base.Changes.Every(ctx, time.Second, nil) {
		if len(s.awaitsArrival) == 0 {
			return
		}
		hasArrived := func(work restorestate.SetAsideWork) bool {
			id, _ := stored.In(s.base.Store.View, func(tx domain.Tx) (domain.CaseID, error) { return caseToFill(tx, work) })
			return id != "" // after an error the next change tries again
		}
		if slices.ContainsFunc(s.awaitsArrival, hasArrived) {
			s.TakeOverSavedWork(ctx)
		}
	}
}

// caseToFill returns the case of this node that the work is about. It is empty while the node lacks that case, and if the
// person is being erased.
func caseToFill(tx domain.Tx, work restorestate.SetAsideWork) (domain.CaseID, error) {
	id, err := work.CaseHere(tx)
	if err != nil {
		return "", err
	}
	_, err = domain.UnopenedCase(tx, id)
	if errors.Is(err, domain.NotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	pending, err := revocation.PendingFor(tx, id)
	if err != nil {
		return "", err
	}
	erased, err := erasedCases(tx)
	if err != nil {
		return "", err
	}
	if _, isErased := erased[id]; isErased || pending.Has(table.Erasure) {
		return "", nil
	}
	return id, nil
}

// takeOverOrList reports whether the work still waits for its case. After a failure it drops the kept rows, because
// staff will now enter that work again, and a later try would double it.
func (s *Service) takeOverOrList(ctx context.Context, work restorestate.SetAsideWork) (waits bool) {
	id, err := stored.In(s.base.Store.View, func(tx domain.Tx) (domain.CaseID, error) { return caseToFill(tx, work) })
	if err == nil && id == "" {
		return work.Handoff != ""
	}
	if err == nil {
		err = s.takeOver(ctx, id, work)
	}
	if err == nil || ctx.Err() != nil {
		return false
	}
	dropErr := s.changeList(ctx, work.ID, func(domain.Tx, *restorestate.SetAsideWork) error { return nil })
	s.base.Log.Error("some work of a former data folder is only listed, and not taken over", "err", errors.Join(err, dropErr))
	return false
}

func (s *Service) takeOver(ctx context.Context, id domain.CaseID, work restorestate.SetAsideWork) error {
	if work.SavedUnder != "" {
		work.Saved = copyDocuments(ctx, work, blobsOf{s.blobs, work.SavedUnder}, blobsOf{s.blobs, string(id)})
	}
	return s.changeList(ctx, work.ID, func(tx domain.Tx, listed *restorestate.SetAsideWork) error {
		if err := closeIfBetterProtected(tx, id, work); err != nil {
			return err
		}
		settled, err := s.cases.MergeSavedWork(tx, id, work)
		if err != nil {
			return err
		}
		listed.Case, listed.Entries = id, nil
		for i, e := range work.Entries {
			if !slices.Contains(settled, i) {
				listed.Entries = append(listed.Entries, e)
			}
		}
		return nil
	})
}

// changeList runs change on a list that still has its kept rows, and stores it without them. An empty list is deleted.
func (s *Service) changeList(ctx context.Context, id string, change func(domain.Tx, *restorestate.SetAsideWork) error) error {
	return s.base.Store.Update(ctx, func(tx domain.Tx) error {
		work, err := restorestate.SetAsideTable.Row(tx, domain.NodeOwner, id)
		if err != nil {
			return err
		}
		if len(work.Saved) == 0 { // staff have finished the list meanwhile
			return nil
		}
		if err := change(tx, &work); err != nil {
			return err
		}
		if len(work.Entries) == 0 {
			return tx.Delete(table.SetAside, domain.NodeOwner, id)
		}
		work.Saved, work.SavedUnder = nil, ""
		return restorestate.SetAsideTable.Put(tx, domain.NodeOwner, id, work)
	})
}

// closeIfBetterProtected is for a case that has come again since the restore. Compare has judged all others.
func closeIfBetterProtected(tx domain.Tx, id domain.CaseID, work restorestate.SetAsideWork) error {
	if work.Handoff == "" {
		return nil
	}
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	if !wasBetterProtected(work, c) {
		return nil
	}
	return restorestate.MarkUnchecked(tx, restorestate.Unchecked{Case: id, Source: work.Entries[0].At, Since: work.Listed})
}

// savedDocuments names the contents that wait for their case, so that housekeeping leaves them.
func savedDocuments(tx domain.Tx, keep func(name string)) error {
	return restorestate.SetAsideTable.All(tx, func(_, _ string, work restorestate.SetAsideWork) error {
		for _, saved := range work.Saved {
			if work.Entries[saved.Entry].Kind != string(table.Documents) {
				continue
			}
			var d domain.Document
			if err := json.Unmarshal(saved.Row, &d); err != nil {
				return fmt.Errorf("read a saved document: %w", err)
			}
			keep(d.Blob)
		}
		return nil
	})
}
