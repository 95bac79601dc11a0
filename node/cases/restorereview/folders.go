package restorereview

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/platform/access"
)

// A FormerFolder is a data folder that serasi restore has set aside, and that is still on this machine.
type FormerFolder struct {
	Name       string `json:"name"`
	Incomplete bool   `json:"incomplete,omitempty" doc:"Not all of it could be read, so it may have more work than is listed"`
	Open       int    `json:"open,omitempty" doc:"How many of its items wait, also those that you may not see"`
	Outside    bool   `json:"outside,omitempty" doc:"It lies where the node cannot delete it"`
	AwaitsHead bool   `json:"awaitsHead,omitempty" doc:"This node has a tested backup, so the head may have the folder destroyed"`
	Confirmed  bool   `json:"confirmed,omitempty" doc:"The head has decided that, and the node has not finished it"`

	Kept int `json:"-"` // the entries that the next start takes over; only a restore tells it
}

// formerFolders takes the number of items that wait, by folder.
func formerFolders(tx domain.Tx, open map[string]int) (list []FormerFolder, _ error) {
	all, err := restorestate.Folders(tx)
	for _, f := range all {
		if f.Gone {
			continue
		}
		list = append(list, FormerFolder{
			Name:       f.Name,
			Incomplete: f.Incomplete || f.Unlisted,
			Open:       open[f.Name],
			Outside:    f.Outside,
			AwaitsHead: f.AwaitsHead(),
			Confirmed:  !f.Confirmed.IsZero(),
		})
	}
	return list, err
}

// DestroyFolder deletes a former data folder with its keys and backups. The lists of its work stay.
// If deleting fails or is cut short, the node goes on with it by itself. The error is NotFound, Conflict or Forbidden.
func (s *Service) DestroyFolder(ctx context.Context, by domain.Actor, name string) error {
	err := s.base.WriteVia(ctx, by, access.ChooseKeepers, ofRestore, func(r *domain.GuardedTx) error {
		if err := r.May(access.ChooseKeepers, nil); err != nil {
			return err
		}
		if err := access.NotSuspended(r); err != nil { // the restored accounts may include a head who has left
			return err
		}
		all, err := restorestate.Folders(r)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(all, func(f restorestate.Folder) bool { return f.Name == name && !f.Gone })
		switch {
		case i < 0:
			return errNoItem
		case all[i].Outside:
			return domain.Conflict.Because("this node cannot delete that folder; serasi doctor tells the IT admin what to do")
		case all[i].AwaitsTest():
			return domain.Conflict.Because("the folder stays until this node has tested a backup of its own")
		}
		r.Line.Act, r.Line.Why = "destroy former folder", name
		all[i].Confirmed = s.base.Clock().UTC()
		return restorestate.FoldersRow.Put(r, all)
	})
	if err != nil {
		return err
	}
	return s.tidyFolders(context.WithoutCancel(ctx))
}

// Store writes what was found in a folder.
func (f Found) Store(tx domain.Tx, from restorestate.Folder, now time.Time, newID func() string) error {
	for _, work := range f.Work {
		work.ID, work.Folder, work.Listed = newID(), from.Name, now
		if err := restorestate.SetAsideTable.Put(tx, domain.NodeOwner, work.ID, work); err != nil {
			return err
		}
	}
	for _, u := range f.Unchecked {
		u.Since = now
		if err := restorestate.MarkUnchecked(tx, u); err != nil {
			return err
		}
	}
	return restorestate.ChangeFolders(tx, func(all []restorestate.Folder) []restorestate.Folder {
		others := slices.DeleteFunc(all, func(known restorestate.Folder) bool { return known.Name == from.Name })
		return append(others, from)
	})
}
