package directory_test

import (
	"errors"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

func TestAllInstitutionsOfALargeBalaiTravel(t *testing.T) {
	s := &street{entries: map[domain.BalaiCode]directory.Entry{}}
	srk, mgl := open(t, s, "SRK"), open(t, s, "MGL")
	srk.AddSource(func(r *directory.Registers) error {
		r.Institutions = slices.Repeat([]directory.Institution{{
			Name:       "LKS Yayasan Pembinaan Anak Harapan Bangsa Surakarta",
			Region:     "33.72",
			Services:   "Asrama, terapi fisik, terapi wicara, dan pelatihan kerja bagi penyandang disabilitas",
			Grade:      "A",
			GradeUntil: "2029-01-01",
			Total:      120,
			Free:       12,
			Counted:    "2026-03-01",
		}}, 200)
		return nil
	})
	_, err := srk.SetProfile(t.Context(), head, 0, profile("Soeharso", 3))
	if err := errors.Join(err, srk.Exchange(t.Context())); err != nil {
		t.Fatal(err)
	}
	if n := len(registersOfSRK(t, mgl).Institutions); n != 200 {
		t.Errorf("Magelang knows %d of 200", n)
	}
}
