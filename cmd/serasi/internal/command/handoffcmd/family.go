package handoffcmd

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

// addFamilyFlags lets a step that could part a child from their carer state why, or take the family along.
func (a Commands) addFamilyFlags(cmd *cobra.Command, step string, in *client.Said) {
	if !slices.Contains([]string{"accept", "wait", "decline", "redirect", "depart"}, step) {
		return
	}
	f := cmd.Flags()
	f.StringVar(&in.Separation, "separation", "", a.T("alasan anak dan pengasuhnya dipisahkan", "why a child is parted from their carer"))
	family := f.Bool("family", false, a.T("juga untuk kerabat yang menunggu langkah ini", "also for the relatives who wait for this step"))
	cmd.RunE = a.actWith(step, func(ctx context.Context, c *client.Client, id string) (client.Handoff, error) {
		if *family {
			return actOnFamily(ctx, c, id, step, *in)
		}
		return c.ActOnHandoff(ctx, id, step, *in)
	})
}

func actOnFamily(ctx context.Context, c *client.Client, id, step string, said client.Said) (client.Handoff, error) {
	family, err := c.GetGroup(ctx, id)
	if err != nil {
		return client.Handoff{}, err
	}
	in := client.GroupStep{All: said}
	for _, h := range family.Handoffs {
		if h.ID == id || slices.Contains(h.Actions, step) {
			in.People = append(in.People, client.GroupPerson{Handoff: h.ID, Act: step})
		}
	}
	take := c.AnswerGroup
	if step == "depart" {
		take = c.DepartGroup
	}
	if _, err := take(ctx, id, in); err != nil {
		return client.Handoff{}, err
	}
	return c.GetHandoff(ctx, id)
}

// familyFacts are pairs of label and value.
func (a Commands) familyFacts(h client.Handoff) (facts []string) {
	if s := h.Summary; s != nil && len(s.Household) > 0 {
		facts = append(facts, a.T("Jumlah orang", "People"), strconv.Itoa(1+len(s.Household)))
	}
	for _, m := range h.Family {
		facts = append(facts, a.T("Kerabat", "Relative"), strings.Join([]string{m.Initials, m.AgeBand, m.Number}, " "))
		for _, s := range m.Separations {
			facts = append(facts, a.T("  Dipisahkan", "  Separated"), s.Reason)
		}
	}
	return facts
}
