package programme

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
)

var titles = map[string]string{
	"KPD":  "Kartu Penyandang Disabilitas",
	"nik":  "NIK",
	"ktp":  "KTP",
	"kk":   "Kartu Keluarga",
	"akta": "Akta Kelahiran",
	"kia":  "Kartu Identitas Anak",
}

// Title is the official name of a programme or an identity paper.
func Title(programme string) string { return cmp.Or(titles[programme], programme) }

const maxOwn = 100

func checkOwnLists(l letter.OwnLists) error {
	var f domain.Checker
	for field, n := range map[string]int{"programmes": len(l.Programmes), "laws": len(l.Laws)} {
		if n > maxOwn {
			f.Addf(field, "has %d entries; at most %d are possible", n, maxOwn)
			return domain.JoinFieldErrors(f...)
		}
	}
	taken := append(caseload.BuiltInProgrammes(), "lainnya")
	once := func(field, name string) {
		name = strings.TrimSpace(name)
		if slices.ContainsFunc(taken, func(t string) bool { return strings.EqualFold(t, name) || strings.EqualFold(Title(t), name) }) {
			f.Addf(field, "is there twice")
		}
		taken = append(taken, name)
	}
	for i, name := range l.Programmes {
		f.Need(domain.IndexedFieldName("programmes", i), name, 80)
		once(domain.IndexedFieldName("programmes", i), name)
	}
	for i, law := range l.Laws {
		f.Within(domain.IndexedFieldName("laws", i), law.Check())
		once(domain.IndexedFieldName("laws", i)+".code", law.Code)
	}
	return domain.JoinFieldErrors(f...)
}

// Lists returns what the balai added. It names nobody, so all staff may read it.
func (s *Service) Lists(ctx context.Context, by domain.Actor) (l letter.OwnLists, err error) {
	err = s.cfg.Authorize(ctx, by, domain.ReadStatus, ofLists, func(tx domain.Tx) error {
		_, err := letter.OwnListsRow.Get(tx, &l)
		return err
	})
	return l, err
}

// SetLists replaces the lists that were read at version.
func (s *Service) SetLists(ctx context.Context, by domain.Actor, version uint64, l letter.OwnLists) (letter.OwnLists, error) {
	l.Version = version + 1
	return l, s.cfg.Write(ctx, by, domain.SetUp, ofLists, func(tx *domain.GuardedTx) error {
		var was letter.OwnLists
		_, err := letter.OwnListsRow.Get(tx, &was)
		if err := cmp.Or(err, checkOwnLists(l)); err != nil {
			return err
		}
		if was.Version != version {
			return domain.Stale(was, l)
		}
		return letter.OwnListsRow.Put(tx, l)
	})
}
