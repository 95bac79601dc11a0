package simyear

import (
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// daysInTheField is for how long the last worker of a balai has been away from the computer when the year ends.
const daysInTheField = 28

// enterForMany comes after the entries of a day, so that no case changes meanwhile.
func (c *Clerk) enterForMany(ctx context.Context, o *office, day truth.Day) error {
	if err := c.handOut(ctx, o, day); err != nil {
		return fmt.Errorf("a batch: %w", err)
	}
	if !o.balai.ReviewsPlans || (c.year.Last-day)%7 != 0 {
		return nil
	}
	workers := o.Workers
	if len(workers) > 1 && c.year.Last-day < daysInTheField && day <= c.year.Last {
		workers = workers[:len(workers)-1]
	}
	var all errgroup.Group
	all.SetLimit(max(c.env.Parallel, 1))
	for _, w := range workers {
		all.Go(func() error { return c.reviewPlans(ctx, o.As(w.Login)) })
	}
	return all.Wait()
}

// reviewPlans records that the plans which fall due this week stay as they are. It leaves cases that are not of the year.
func (c *Clerk) reviewPlans(ctx context.Context, worker *client.Client) error {
	var reviews []client.Due
	for due, err := range client.All(func(cursor string) (client.Page[client.Due], error) {
		return worker.ListTasks(ctx, client.ListTasksQuery{Kind: "review", Within: "8", Cursor: cursor})
	}) {
		if err != nil {
			return fmt.Errorf("list the reviews: %w", err)
		}
		reviews = append(reviews, due)
	}
	own := map[string]bool{}
	for _, f := range c.files {
		own[f.id] = true
	}
	for _, due := range slices.DeleteFunc(reviews, func(due client.Due) bool { return !own[due.Case] }) {
		if _, err := worker.FinishTask(ctx, due.Case, due.ID, client.FinishTaskInput{}); err != nil {
			return fmt.Errorf("review a plan: %w", err)
		}
	}
	return nil
}

// handOut enters the batch of a day with a wrong item, takes it back, and enters it again.
func (c *Clerk) handOut(ctx context.Context, o *office, day truth.Day) error {
	in := client.NewBatch{Action: "service"}
	for _, e := range o.balai.Episodes {
		if i := slices.IndexFunc(e.Events, func(event truth.Event) bool { return event.InBatch && event.Day == day }); i >= 0 {
			in.Cases, in.Service = append(in.Cases, c.CaseID(e)), new(serviceOf(e.Events[i]))
		}
	}
	if in.Service == nil {
		return nil
	}
	item := in.Service.Item
	in.Service.Item = "tongkat"
	wrong, err := c.runBatch(ctx, o.supervisor(), in)
	if err != nil {
		return err
	}
	if _, err := o.supervisor().UndoBatch(ctx, wrong); err != nil {
		return err
	}
	if err := c.awaitBatch(ctx, o.supervisor(), wrong, "undone"); err != nil {
		return err
	}
	in.Service.Item = item
	return errOf(c.runBatch(ctx, o.supervisor(), in))
}

func (c *Clerk) runBatch(ctx context.Context, by *client.Client, in client.NewBatch) (id string, err error) {
	batch, err := by.PreviewBatch(ctx, in)
	if err != nil {
		return "", err
	}
	if _, err := by.StartBatch(ctx, batch.ID); err != nil {
		return "", err
	}
	return batch.ID, c.awaitBatch(ctx, by, batch.ID, "finished")
}

func (c *Clerk) awaitBatch(ctx context.Context, by *client.Client, id, state string) error {
	return c.env.Wait(ctx, "the batch to be "+state, func() (bool, error) {
		batch, err := by.GetBatch(ctx, id, client.GetBatchQuery{})
		return batch.State == state, err
	})
}
