package demo

import (
	"slices"

	"serasi/node/client"
)

// The child of the first story takes a medicine, whose dose changes after the file was sent.

const firstDose, changedDose = "1/2 tablet", "1 tablet"

func childsMedicine(dose string) client.NewPrescription {
	return client.NewPrescription{Name: "Baklofen 10 mg", Dose: dose, Times: []string{"07:00", "19:00"}, Prescriber: "dr. Laksmi, RSUD"}
}

func (s *stage) listMedicine() {
	if s.program == nil {
		s.must(s.writer("MGL", Worker).AddMedicine(s.ctx, s.r.Cases[child1], childsMedicine(firstDose)))
	}
}

func (s *stage) changeMedicine() {
	if s.program != nil {
		return
	}
	id, worker := s.r.Cases[child1], s.writer("MGL", Worker) // taken first, so that later writes keep their keys in a second try
	chart, err := s.As("MGL", Worker).GetMedicines(s.ctx, id, client.GetMedicinesQuery{})
	s.fail(err)
	if len(chart.List) != 1 || hasChangedDose(chart) {
		return
	}
	s.must(worker.ChangeMedicine(s.ctx, id, chart.List[0].ID, chart.List[0].Version, childsMedicine(changedDose)))
	s.say("MGL", Worker, "dokter menaikkan dosis obat setelah berkas dikirim", "the doctor raises a dose after the file was sent")
}

func (s *stage) seeChangedMedicine(id string) {
	if s.program != nil {
		return
	}
	s.fail(s.until(s.ctx, "SRK: "+s.T("dosis baru", "the new dose"), func() (bool, error) {
		chart, err := s.As("SRK", Worker).GetMedicines(s.ctx, id, client.GetMedicinesQuery{})
		return hasChangedDose(chart), err
	}))
	s.say("SRK", Worker, "daftar obat di SRK sudah memuat dosis baru", "the medicine chart at SRK has the new dose")
}

func hasChangedDose(chart client.MedicineChart) bool {
	return slices.ContainsFunc(chart.List, func(m client.RecordMedicine) bool { return m.Data.Dose == changedDose })
}
