package demo

import (
	"context"
	"slices"
	"strings"

	"serasi/node/client"
)

// An arrival reports whether the work of a step has reached the balai at which the step is taken. A node that does not answer has none.
type arrival func(ctx context.Context, d *Cluster, balai string) bool

// A stepKey names a step by its story and its index.
type stepKey struct {
	story string
	index int
}

// arrivedSteps asks whether the work of each story's next step has arrived. What has arrived once is not asked about again.
func (l *lobby) arrivedSteps(ctx context.Context, now overview) map[stepKey]bool {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	arrived := map[stepKey]bool{}
	for _, tour := range demoTours {
		next := stepKey{tour.ID, tour.nextStep(l.marks.Load(), now.Acts[tour.ID])}
		if next.index == len(tour.Steps) || l.progress.Load().Reached < tour.Needs {
			continue
		}
		step := tour.Steps[next.index]
		_, isKnown := l.arrived.Load(next)
		hasArrived := isKnown || step.Awaits != nil && step.Awaits(ctx, l.Cluster, step.balai())
		if hasArrived {
			l.arrived.Store(next, true)
			arrived[next] = true
		}
	}
	return arrived
}

// fillPath puts in the ids that the receiver has given to the case and the transfer of the first story.
// Without that transfer it leads to the list of cases.
func (d *Cluster) fillPath(ctx context.Context, balai, path string) string {
	if !strings.Contains(path, "{") {
		return path
	}
	h, found := d.nursiahsTransfer(ctx, balai)
	if !found {
		return "/kasus"
	}
	return strings.NewReplacer("{case}", h.Case, "{transfer}", h.ID).Replace(path)
}

// taskFor is the arrival of a task on the page Today of a role. A task about a referral must come from the given balai.
func taskFor(role, kind, from string) arrival {
	return func(ctx context.Context, d *Cluster, balai string) bool {
		tasks, err := d.As(balai, role).ListErrands(ctx, client.ListErrandsQuery{Kind: kind})
		return err == nil && slices.ContainsFunc(tasks.Items, func(t client.Errand) bool { return from == "" || t.Balai == from })
	}
}

// transferDone is true once a balai has the case that the first story transfers, and has finished taking it over.
func transferDone(ctx context.Context, d *Cluster, balai string) bool {
	_, found := d.nursiahsTransfer(ctx, balai)
	return found
}

// nursiahsTransfer returns the finished transfer of the first story as the receiver has it.
func (d *Cluster) nursiahsTransfer(ctx context.Context, receiver string) (h client.Handoff, found bool) {
	sent, err := d.As(founder, Head).ListHandoffs(ctx, client.ListHandoffsQuery{Case: d.caseOf(nursiah), Balai: receiver})
	if err != nil {
		return h, false
	}
	for _, offer := range sent.Items {
		h, err = d.As(receiver, Head).GetHandoff(ctx, offer.ID)
		isComplete := h.Stage == "received" && packetIsHere(h)
		if err == nil && isComplete {
			return h, true
		}
	}
	return client.Handoff{}, false
}

// phoneIsReady is true once a phone has taken a case along.
func phoneIsReady(ctx context.Context, d *Cluster, balai string) bool {
	phones, err := d.As(balai, Head).ListFieldPhones(ctx, client.ListFieldPhonesQuery{})
	return err == nil && slices.ContainsFunc(phones.Items, func(p client.FieldPhone) bool { return p.Count > 0 })
}

// visitIsFiled is true once a person's case has a visit that was written after a phone took cases along.
func visitIsFiled(person string) arrival {
	return func(ctx context.Context, d *Cluster, balai string) bool {
		phones, err := d.As(balai, Head).ListFieldPhones(ctx, client.ListFieldPhonesQuery{})
		if err != nil || len(phones.Items) == 0 {
			return false
		}
		first := slices.MinFunc(phones.Items, func(a, b client.FieldPhone) int { return a.Taken.Compare(b.Taken) })
		notes, err := d.As(balai, Worker).ListNotes(ctx, d.caseOf(person), client.ListNotesQuery{})
		return err == nil && slices.ContainsFunc(notes.Items, func(n client.Note) bool { return n.Written.After(first.Taken) })
	}
}

// isBack is true once a node that was off serves its staff again.
func isBack(ctx context.Context, d *Cluster, balai string) bool {
	status, err := d.As(balai, Admin).NodeStatus(ctx)
	return err == nil && status.Indexed
}

// monthOf is the arrival of a balai's monthly report in the national totals.
func monthOf(sender string) arrival {
	return func(ctx context.Context, d *Cluster, balai string) bool {
		country, err := d.As(balai, Head).GetLatestCountry(ctx)
		return err == nil && slices.ContainsFunc(country.Balai, func(b client.CountryBalai) bool { return b.ID == sender && len(b.Figures) > 0 })
	}
}
