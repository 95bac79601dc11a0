package batch

import (
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
)

// A ListedBatch is a batch without its people.
type ListedBatch struct {
	ID       string    `json:"id"`
	Action   string    `json:"action"`
	State    State     `json:"state" enum:"preview,running,finished,undoing,undone"`
	Created  time.Time `json:"created"`
	Selected int       `json:"selected"`
}

func (h header) listed() ListedBatch {
	return ListedBatch{ID: h.ID, Action: h.Action, State: h.State, Created: h.Created, Selected: h.Selected}
}

// A Batch is the preview, progress or result of an action.
type Batch struct {
	ListedBatch
	Input   *BatchInput           `json:"input,omitempty" doc:"Until the batch has run"`
	Counts  map[Outcome]int       `json:"counts" doc:"Cases by outcome"`
	Missing int                   `json:"missing" doc:"Selected cases that do not exist, or that you may not find"`
	Shares  map[domain.UserID]int `json:"shares,omitempty" doc:"For assign: how many cases each worker gets"`
	Groups  [][]domain.CaseID     `json:"groups,omitempty" doc:"For refer: the cases of each letter, for offerGroup or prepare"`
	Items   []SelectedCase        `json:"items" doc:"One page. Cases with reasons come first"`
	Next    string                `json:"next,omitempty"`

	Repeats int `json:"repeats,omitempty" doc:"Ready cases whose person already got the item. They come first among the ready ones"`
}

// A SelectedCase is one case of a batch.
type SelectedCase struct {
	Card    domain.Card   `json:"card"`
	Outcome Outcome       `json:"outcome" enum:"ready,left-out,done,taken-back,kept"`
	Reasons []string      `json:"reasons,omitempty" doc:"Why it is left out, or could not be taken back"`
	Worker  domain.UserID `json:"worker,omitempty" doc:"For assign: who gets it"`

	Earlier []care.ReceivedAid `json:"earlier,omitempty" doc:"In a preview of aid: when the person got that item, newest first"`
}

// read gives f a batch with those of its cases that the user may find now.
func (s *Service) read(ctx context.Context, by domain.Actor, what, id string, f func(*domain.GuardedTx, header, []item) error) error {
	return s.cfg.Read(ctx, by, domain.Find, what, func(r *domain.GuardedTx) error {
		h, err := loadHeader(r, by.User, id)
		if err != nil {
			return err
		}
		all, err := h.items(r)
		if err != nil {
			return err
		}
		var visible []item
		for _, it := range all {
			c, found, err := r.Listed(domain.Find, it.Case)
			if err != nil {
				return err
			}
			if found {
				visible = append(visible, it)
			}
			// The typed text may be about a person whose case has been closed to the user since.
			if !found || it.Outcome != LeftOut && r.May(domain.ReadCase, &c) != nil {
				h.Input = nil
			}
		}
		return f(r, h, visible)
	})
}

// Get returns a batch with one page of its cases.
func (s *Service) Get(ctx context.Context, by domain.Actor, id, cursor string, limit int) (b Batch, err error) {
	err = s.read(ctx, by, ofBatch, id, func(r *domain.GuardedTx, h header, items []item) error {
		b = summarize(h, items)
		page, err := paging.Cut(items, item.order, cursor, limit)
		if err != nil {
			return err
		}
		shown, err := paging.Map(page, func(it item) (SelectedCase, error) { return s.showItem(r, by, h, it) })
		b.Items, b.Next = shown.Items, shown.Next
		return err
	})
	return stored.ZeroOnError(b, err)
}

func (it item) order() paging.Key {
	return paging.By.First(it.Outcome == Kept).First(it.Outcome == LeftOut).First(it.repeats()).Least(int64(it.Position))
}

func (it item) newWorker() domain.UserID {
	if it.Outcome != Ready && it.Outcome != Done {
		return ""
	}
	return it.After.Lead
}

func summarize(h header, items []item) Batch {
	b := Batch{
		ListedBatch: h.listed(), Input: h.Input, Missing: h.Selected - len(items),
		Counts: map[Outcome]int{}, Shares: map[domain.UserID]int{},
	}
	var referred []domain.CaseID
	for _, it := range items {
		b.Counts[it.Outcome]++
		if it.repeats() {
			b.Repeats++
		}
		if worker := it.newWorker(); worker != "" {
			b.Shares[worker]++
		}
		if h.Action == Refer && it.Outcome == Ready {
			referred = append(referred, it.Case)
		}
	}
	b.Groups = slices.Collect(slices.Chunk(referred, referral.MaxGroup))
	return b
}

// List returns the user's batches, newest first.
func (s *Service) List(ctx context.Context, by domain.Actor, cursor string, limit int) (page domain.Page[ListedBatch], err error) {
	err = s.cfg.Read(ctx, by, domain.Find, ofBatch, func(r *domain.GuardedTx) error {
		var all []ListedBatch
		err := batchesTable.Each(r, domain.NodeOwner, headerKey(by.User, ""), func(_ string, h header) error {
			all = append(all, h.listed())
			return nil
		})
		if err != nil {
			return err
		}
		page, err = paging.Cut(all, func(b ListedBatch) paging.Key { return paging.By.Newest(b.Created).Text(b.ID) }, cursor, limit)
		return err
	})
	return stored.ZeroOnError(page, err)
}
