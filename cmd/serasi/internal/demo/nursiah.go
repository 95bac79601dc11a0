package demo

import (
	"context"

	"serasi/node/client"
)

// nursiah is the person whom the visitor transfers in the first story.
const nursiah = "mgl-nursiah"

var nursiahsMedicines = medicineList{nursiah, "Sulfa", []client.NewPrescription{
	{Name: "Kandesartan 8 mg", Dose: "1 tablet", Times: []string{"07:00"}},
}}

// fillNursiahsFile adds an assessment, a plan, an allergy and a medicine, so that the visitor sees all of them travel.
func (d *Cluster) fillNursiahsFile(ctx context.Context) error {
	if d.program != nil {
		return nil
	}
	player, _, err := d.newDiaryPlayer(ctx)
	if err != nil {
		return err
	}
	if err := player.run(player.scenes["file of nursiah"], map[string]string{"who": d.caseOf(nursiah)}); err != nil {
		return err
	}
	if err := d.listMedicines(ctx, founder, nursiahsMedicines); err != nil {
		return err
	}
	return d.recordNursiahsDoses(ctx)
}

// recordNursiahsDoses does nothing once she has left Magelang.
func (d *Cluster) recordNursiahsDoses(ctx context.Context) error {
	id := d.caseOf(nursiah)
	if d.program != nil || id == "" {
		return nil
	}
	return d.recordPastDoses(ctx, d.As(founder, Worker), id)
}

// caseOf returns the id of a person's case at the balai that opened it, or "".
func (d *Cluster) caseOf(person string) string {
	d.stateMu.Lock()
	defer d.stateMu.Unlock()
	return d.State.Cases[person]
}
