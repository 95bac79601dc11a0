package programme

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/letter"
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

// OwnLists are what a balai adds to the built-in lists.
type OwnLists = letter.OwnLists

const maxOwn = 100

func checkOwnLists(l OwnLists) error {
	var f casework.Checker
	for field, n := range map[string]int{"programmes": len(l.Programmes), "laws": len(l.Laws)} {
		if n > maxOwn {
			f.Addf(field, "has %d entries; at most %d are possible", n, maxOwn)
			return casework.Faulty(f...)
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
		f.Need(casework.Indexed("programmes", i), name, 80)
		once(casework.Indexed("programmes", i), name)
	}
	for i, law := range l.Laws {
		f.Within(casework.Indexed("laws", i), law.Check())
		once(casework.Indexed("laws", i)+".code", law.Code)
	}
	return casework.Faulty(f...)
}

// Lists returns what the balai added. It names nobody, so all staff may read it.
func (s *Service) Lists(ctx context.Context, by casework.Actor) (l OwnLists, err error) {
	err = s.cfg.Ask(ctx, by, casework.ReadStatus, ofLists, func(tx casework.Tx) error {
		_, err := tx.Get(table.Settings, casework.NodeOwner, letter.OwnListsRow, &l)
		return err
	})
	return l, err
}

// SetLists replaces the lists that were read at version.
func (s *Service) SetLists(ctx context.Context, by casework.Actor, version uint64, l OwnLists) (OwnLists, error) {
	l.Version = version + 1
	return l, s.cfg.Write(ctx, by, casework.SetUp, ofLists, func(tx *casework.Reader) error {
		var was OwnLists
		_, err := tx.Get(table.Settings, casework.NodeOwner, letter.OwnListsRow, &was)
		if err := cmp.Or(err, checkOwnLists(l)); err != nil {
			return err
		}
		if was.Version != version {
			return casework.Stale(was, l)
		}
		return tx.Put(table.Settings, casework.NodeOwner, letter.OwnListsRow, l)
	})
}
