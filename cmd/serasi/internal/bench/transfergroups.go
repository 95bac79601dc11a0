package bench

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
)

const groupSize = 15

// familyAndGroup sends a mother with three children from the relayed balai, and a group to it.
func (r *transferRun) familyAndGroup(ctx context.Context) (all []finding, err error) {
	relay, other, relayed := r.State.Nodes[0].Code, r.State.Nodes[1].Code, r.State.Nodes[2].Code
	family, err := r.openPeople(ctx, relayed, 31, 9, 6, 1)
	for i := 1; i < len(family) && err == nil; i++ {
		err = r.As(relayed, demo.Worker).Relate(ctx, family[0], client.Relation{Other: family[i], Kind: "child"})
	}
	if err != nil {
		return nil, err
	}
	began := time.Now()
	arrived, err := r.moveTogether(ctx, relayed, relay, family)
	if err != nil {
		return nil, err
	}
	children, err := r.As(relay, demo.Head).ListRelatives(ctx, arrived[0])
	if err != nil || len(children.Items) != len(family)-1 {
		return nil, errors.Join(fmt.Errorf("the mother has arrived with %d links to her children", len(children.Items)), err)
	}
	r.note(&all, finding{"a family of four, from offer to receipt", time.Since(began).Seconds(), "s", "their links have arrived"})

	ages := make([]int, groupSize)
	for i := range ages {
		ages[i] = 20 + i
	}
	group, err := r.openPeople(ctx, other, ages...)
	if err != nil {
		return nil, err
	}
	began = time.Now()
	if _, err := r.moveTogether(ctx, other, relayed, group); err != nil {
		return nil, err
	}
	name := fmt.Sprintf("a group of %d, from offer to receipt", groupSize)
	r.note(&all, finding{name, time.Since(began).Seconds(), "s", "one call each for offer, answer, departure and arrival"})
	return all, nil
}

// openPeople opens a case with one small document for each age.
func (r *transferRun) openPeople(ctx context.Context, balai string, ages ...int) (ids []string, _ error) {
	for _, age := range ages {
		claims := []client.ClaimInput{
			{Kind: "name", Value: fmt.Sprint("Orang Karangan ", age), Standing: "stated"},
			{Kind: "born", Value: strconv.Itoa(time.Now().Year() - age), Standing: "stated"},
		}
		o, err := r.As(balai, demo.Worker).OpenCase(ctx, client.IntakeInput{Urgency: "normal", Basis: "vital interest", Claims: claims})
		if err != nil {
			return nil, err
		}
		if _, err := r.AttachTo(ctx, Sending{from: balai, id: o.Case.ID}, 20<<10); err != nil {
			return nil, err
		}
		ids = append(ids, o.Case.ID)
	}
	return ids, nil
}

func groupOffer(cases []string, to string) client.OfferGroupInput {
	return client.OfferGroupInput{
		Kind: "transfer", Cases: cases, To: to, Residential: true,
		Reason: "pengukuran", Wanted: "rehabilitasi", Basis: "vital interest", BasisWhy: "darurat",
	}
}

var (
	escortForm   = map[string]string{"handedBy": "pengantar"}
	handoverForm = map[string]string{
		"time": "09.00", "place": "aula", "handedBy": "pengantar", "receivedBy": "penerima", "condition": "baik", "belongings": "tas",
	}
)

// moveTogether returns the cases as the destination has them, in the same order.
func (r *transferRun) moveTogether(ctx context.Context, from, to string, cases []string) (there []string, _ error) {
	sender, receiver := r.As(from, demo.Head), r.As(to, demo.Head)
	offered, err := sender.OfferGroup(ctx, groupOffer(cases, to))
	if err != nil {
		return nil, err
	}
	for _, next := range []struct {
		at, stage string
		call      groupCall
		form      map[string]string
	}{
		{to, "offered", receiver.AnswerGroup, nil},
		{from, "accepted", sender.DepartGroup, escortForm},
		{to, "departed", receiver.ReceiveGroup, handoverForm},
	} {
		step := client.GroupStep{All: client.Said{Form: next.form}}
		for _, h := range offered.Handoffs {
			if _, err := r.AwaitHandoff(ctx, next.at, h.ID, next.stage, func(h client.Handoff) bool { return h.Stage == next.stage }); err != nil {
				return nil, err
			}
			step.People = append(step.People, client.GroupPerson{Handoff: h.ID})
		}
		if _, err := next.call(ctx, offered.Group, step); err != nil {
			return nil, fmt.Errorf("%s, after %s: %w", next.at, next.stage, err)
		}
	}
	for _, h := range offered.Handoffs {
		if err := r.awaitDocuments(ctx, to, h.ID, 1); err != nil {
			return nil, err
		}
		if err := r.awaitDocuments(ctx, from, h.ID, 1); err != nil {
			return nil, err
		}
		came, err := receiver.GetHandoff(ctx, h.ID)
		if err != nil {
			return nil, err
		}
		there = append(there, came.Case)
	}
	return there, nil
}
