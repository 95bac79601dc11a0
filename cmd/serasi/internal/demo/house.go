package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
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

// nurse is the role, the login, and the key of a token at the first balai.
const nurse = "perawat"

// A medicineList is what one resident is allergic to, and takes.
type medicineList struct {
	person, allergy string
	medicines       []client.NewPrescription
}

// medicineLists are those of the nurse's dormitory. Wiyono's eye drops alternate every two hours,
// so that exactly one of his doses is due whenever a visitor plays the round.
var medicineLists = []medicineList{
	{"srk-paimin", "Penisilin", []client.NewPrescription{
		{Name: "Amlodipin 5 mg", Dose: "1 tablet", Times: []string{"07:00"}},
		{Name: "Metformin 500 mg", Dose: "1 tablet", Times: []string{"07:00", "19:00"}},
	}},
	{"srk-bambang", "Amoksisilin", []client.NewPrescription{
		{Name: "Baklofen 10 mg", Dose: "1 tablet, sesudah makan", Times: []string{"07:00", "12:00", "19:00"}},
		{Name: "Parasetamol 500 mg", Dose: "1 tablet"},
	}},
	{"srk-wiyono", "", []client.NewPrescription{
		{Name: "Levofloksasin 0,5%", Dose: "1 tetes, mata kanan", Times: []string{"00:00", "04:00", "08:00", "12:00", "16:00", "20:00"}},
		{Name: "Prednisolon 1%", Dose: "1 tetes, mata kanan", Times: []string{"02:00", "06:00", "10:00", "14:00", "18:00", "22:00"}},
	}},
}

// hireNurse gives the nurse a dormitory, whose medicines began three days ago, and the demo her token.
func (d *Cluster) hireNurse(ctx context.Context, user string) error {
	n := d.State.Nodes[0]
	in := client.CreateTokenInput{Login: nurse, Password: d.State.Password, Label: "demo", Scopes: []string{"read", "write"}, Days: 365}
	issued, err := d.As(n.Code, "").CreateToken(ctx, in)
	if err != nil {
		return err
	}
	d.mu.Lock()
	n.Tokens[nurse] = issued.Token
	d.mu.Unlock()
	for _, list := range medicineLists {
		if err := d.listMedicines(ctx, n.Code, list); err != nil {
			return fmt.Errorf("the medicines of %s: %w", list.person, err)
		}
	}
	return d.joinHouse(ctx, nurse, user)
}

func (d *Cluster) listMedicines(ctx context.Context, balai string, list medicineList) error {
	lead, id := d.As(balai, Worker), d.caseOf(list.person)
	if _, err := lead.SetAllergies(ctx, id, 0, client.AllergyInput{To: list.allergy}); err != nil {
		return err
	}
	for _, m := range list.medicines {
		m.Prescriber, m.StartsAt = "dr. Laksmi, RSUD", d.now().AddDate(0, 0, -3)
		if _, err := lead.AddMedicine(ctx, id, m); err != nil {
			return err
		}
	}
	return nil
}

// keepUpDormitories takes the day's roll calls, and records the doses whose time has passed. It leaves those
// that are due to the visitor. A folder of an earlier release has no nurse's token.
func (d *Cluster) keepUpDormitories(ctx context.Context) error {
	code := d.State.Nodes[0].Code
	if d.program != nil || d.As(code, nurse).Token == "" {
		return nil
	}
	for _, list := range medicineLists {
		if err := d.recordPastDoses(ctx, d.As(code, nurse), d.State.Cases[list.person]); err != nil {
			return fmt.Errorf("the doses of %s: %w", list.person, err)
		}
	}
	if err := d.takeRollCalls(ctx, d.As(code, "supervisor")); err != nil {
		return fmt.Errorf("the roll call: %w", err)
	}
	return nil
}

func (d *Cluster) recordPastDoses(ctx context.Context, c *client.Client, id string) error {
	chart, err := c.GetMedicines(ctx, id, client.GetMedicinesQuery{})
	if client.IsStatus(err, http.StatusForbidden) || client.IsStatus(err, http.StatusNotFound) {
		return nil // the visitor has moved the resident out
	}
	if err != nil || !chart.Gives {
		return err
	}
	slices.SortFunc(chart.OpenDoses, func(a, b client.DoseSlot) int { return a.At.Compare(b.At) })
	for _, dose := range chart.OpenDoses {
		if dose.State != "late" && dose.State != "missed" {
			continue
		}
		given := client.NewDose{Medicine: dose.Medicine, Day: dose.Day, Time: dose.Time, Outcome: "taken", AtDueTime: true}
		if _, err := c.WriteDose(ctx, id, given); err != nil {
			return err
		}
	}
	return nil
}

func (d *Cluster) takeRollCalls(ctx context.Context, c *client.Client) error {
	houses, err := c.ListHouses(ctx)
	if err != nil {
		return err
	}
	dayOf := func(t time.Time) string { return t.In(format.WIB).Format(time.DateOnly) }
	for _, h := range houses.Items {
		shift, err := c.GetShift(ctx, h.House.ID, client.GetShiftQuery{})
		if err != nil {
			return err
		}
		if len(shift.Residents) == 0 || dayOf(shift.RollCall.At) == dayOf(d.now()) {
			continue
		}
		if err := c.TakeRollCall(ctx, h.House.ID, client.RollCall{}); err != nil {
			return err
		}
	}
	return nil
}
