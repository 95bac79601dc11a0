package caseload

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// VacantBeds returns the beds of h that are in use and that nobody has.
func VacantBeds(tx domain.Tx, h care.Dormitory) (vacant []care.ID, err error) {
	for _, bed := range h.Beds {
		var use BedUse
		taken, err := BedsTable.Get(tx, domain.NodeOwner, bed.ID, &use)
		if err != nil {
			return nil, err
		}
		if !bed.Closed && (!taken || caseErased(tx, use.Case)) {
			vacant = append(vacant, bed.ID)
		}
	}
	return vacant, nil
}

// admitToDormitory gives an imported person the first vacant bed of a house, and returns a line for their note.
func (f *caseTx) admitToDormitory(id care.ID) (note string, err error) {
	var h care.Dormitory
	if _, err := care.HousesTable.Get(f.tx, domain.NodeOwner, id, &h); err != nil {
		return "", err
	}
	vacant, err := VacantBeds(f.tx, h)
	if err != nil || len(vacant) == 0 || len(h.Suits(*f.own, f.now.In(f.cfg.Zone))) > 0 {
		return "Perlu dilihat: di wismanya tidak ada lagi tempat tidur yang sesuai.", err
	}
	free, err := freeSince(f.tx, vacant[0])
	if err == nil {
		_, err = f.admit(care.Admission{Bed: vacant[0], From: max(free, f.day(f.c.Opened))})
	}
	return "Tempat tidur dipilih oleh impor; pindahkan bila tidak sesuai.", err
}

// freeImportedBed is for a case that is taken back.
func (f *caseTx) freeImportedBed() error {
	stay, err := f.stayNow()
	if err != nil || stay == nil {
		return err
	}
	return f.freeBeds(stay.Data)
}

// bedsDigest changes when somebody edits the house itself or one of these beds.
func bedsDigest(h care.Dormitory, ids []string) string {
	text := fmt.Appendf(nil, "%q %q %q %d %d", h.Site, h.Name, h.Sex, h.AgeMin, h.AgeMax)
	for _, b := range h.Beds {
		if slices.Contains(ids, string(b.ID)) {
			text = fmt.Appendf(text, " %q %q %t", b.Room, b.Name, b.Closed)
		}
	}
	return fmt.Sprintf("%x", sha256.Sum256(text))
}
