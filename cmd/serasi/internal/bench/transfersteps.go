package bench

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench/faultproxy"
)

// A stepsRun times what staff wait for in a transfer between two followers.
type stepsRun struct {
	*Fleet
	line            faultproxy.Poor
	profile, beside string
	transfers       int
}

func (a Commands) measureSteps(ctx context.Context, in string, r stepsRun) ([]finding, error) {
	if err := exit.CheckRange("--steps", r.transfers, 1, 100); err != nil {
		return nil, err
	}
	return a.withFleet(ctx, in, 5, "lan", func(f *Fleet) ([]finding, error) {
		r.Fleet = f
		return r.measure(ctx)
	})
}

func (r *stepsRun) measure(ctx context.Context) ([]finding, error) {
	if err := poll.InParallel(r.State.Nodes, func(n *demo.Node) error { return r.CreateAllAccounts(ctx, n) }); err != nil {
		return nil, err
	}
	lines, err := r.layCables(r.line)
	defer lines.close()
	if err != nil {
		return nil, err
	}
	r.Profile, r.Production = r.profile, true
	var theirs []finding
	if r.beside != "" { // first, because an earlier release need not read what this one has transferred
		program, err := filepath.Abs(r.beside)
		if err != nil {
			return nil, err
		}
		r.UseProgram(func(string) string { return program })
		if theirs, err = r.round(ctx, r.transfers); err != nil {
			return nil, fmt.Errorf("%s: %w", r.beside, err)
		}
		r.UseProgram(nil)
	}
	ours, err := r.round(ctx, 0)
	return medians(ours, theirs), err
}

// round restarts all nodes, and transfers the invented people from number first on.
func (r *stepsRun) round(ctx context.Context, first int) (all []finding, _ error) {
	if err := r.StopAll(); err != nil {
		return nil, err
	}
	if err := r.restartAll(ctx); err != nil {
		return nil, err
	}
	if _, err := r.Agree(ctx); err != nil {
		return nil, err
	}
	leader, err := r.leader(ctx)
	if err != nil {
		return nil, err
	}
	followers := slices.DeleteFunc(slices.Clone(r.State.Nodes), func(n *demo.Node) bool { return n.Code == leader })
	for i := range r.transfers {
		s, err := r.NewSending(ctx, followers[0].Code, followers[1].Code, first+i)
		if err != nil {
			return nil, err
		}
		steps, err := r.timeSteps(ctx, s)
		if err != nil {
			return nil, err
		}
		r.note(&all, steps...)
	}
	return all, nil
}

func (r *stepsRun) timeSteps(ctx context.Context, s Sending) (all []finding, err error) {
	sender, receiver := r.As(s.from, demo.Head), r.As(s.to, demo.Head)
	var h client.Handoff
	for _, step := range []struct {
		name, act string
		isDone    func(client.Handoff) bool
	}{
		{"from offer to visible", "", func(h client.Handoff) bool { return h.Stage == "offered" }},
		{"from acceptance to readable", "accept", func(h client.Handoff) bool { return h.Case != "" }},
		{"from handover to editable", "receive", func(h client.Handoff) bool { return h.Stage == "received" }},
	} {
		if err := poll.Pause(ctx, r.pause()); err != nil {
			return nil, err
		}
		began := time.Now()
		if step.act == "" {
			h, err = sender.OfferTransfer(ctx, s.id, s.terms())
		} else {
			_, err = r.Act(ctx, s.to, h.ID, step.act)
		}
		if err != nil {
			return nil, err
		}
		err = poll.Every(ctx, 20*time.Millisecond, patience, fmt.Errorf("%s: %w", step.name, context.DeadlineExceeded), func() (bool, error) {
			now, err := receiver.GetHandoff(ctx, h.ID)
			return err == nil && step.isDone(now), nil //nolint:nilerr // it is asked again
		})
		if err != nil {
			return nil, err
		}
		all = append(all, finding{step.name, time.Since(began).Seconds(), "s", fmt.Sprintf("round trip %v", 2*r.line.Delay)})
	}
	return all, nil
}

// pause lets the receipts of the last step pass, as they do while a person reads. Release 0.7 needs up to two seconds.
func (r *stepsRun) pause() time.Duration {
	if r.profile == "lan" {
		return 10 * r.line.Delay
	}
	return 3*time.Second + 10*r.line.Delay
}
