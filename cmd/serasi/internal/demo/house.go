package demo

import (
	"context"
	"errors"
	"slices"

	"serasi/cmd/serasi/internal/format"
	"serasi/node/client"
)

// joinHouse assigns a nurse or a carer to the house in which Paimin lives.
func (d *Cluster) joinHouse(ctx context.Context, role, user string) error {
	head := d.As(d.State.Nodes[0].Code, Head)
	houses, err := head.ListHouses(ctx)
	for _, h := range houses.Items {
		if slices.ContainsFunc(h.Beds, func(b client.BedView) bool { return b.Case == d.State.Cases["srk-paimin"] }) {
			_, err = head.AssignStaff(ctx, h.House.ID, client.NewAssignments{Staff: []client.Assignee{{User: user, As: role}}})
			return err
		}
	}
	return errors.Join(err, errors.New("the diary has given the resident of the medicine round no bed"))
}

// listHouseMedicines gives that house a round which is due whenever the demo is started.
func (d *Cluster) listHouseMedicines(ctx context.Context) error {
	lead, now := d.As(d.State.Nodes[0].Code, Worker), []string{d.now().In(format.WIB).Format("15") + ":00"}
	_, err := lead.SetAllergies(ctx, d.State.Cases["srk-paimin"], 0, client.AllergyInput{To: "Penisilin"})
	for _, m := range [][2]string{{"srk-paimin", "Amlodipin 5 mg"}, {"srk-paimin", "Metformin 500 mg"}, {"srk-sugeng", "Vitamin B kompleks"}} {
		prescription := client.NewPrescription{Name: m[1], Dose: "1 tablet", Times: now, Prescriber: "dr. Laksmi, RSUD"}
		_, failed := lead.AddMedicine(ctx, d.State.Cases[m[0]], prescription)
		err = errors.Join(err, failed)
	}
	return err
}
