package caseload

import (
	"crypto/sha256"
	"encoding/hex"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
)

// What a fact leaves for people to do is a task of the lead, written by the node. The words go into
// the file, which is Indonesian, and name nobody: every reader of the case reads them.
const (
	askToConfirm    = "Ada laporan kematian. Pastikan, lalu catat bila ia sendiri yang meninggal"
	askForThoseLeft = "Pastikan siapa yang kini mengurus orang-orang yang bergantung padanya"
	askToTellBalai  = "Beri tahu balai tempat ia pernah dipindahkan bahwa ia meninggal dunia" // only earlier releases wrote it
	askAfterMistake = "Catatan kematiannya ditarik. Periksa tempat tidur, usulan, janji temu, dan rujukannya"
	askWhereSleeps  = "Ia tercatat di dua tempat tidur, dan yang di kasus ini dikosongkan. Periksa di mana ia tidur"
	askWhichGoesOn  = "Orang ini juga punya kasus %s. Tentukan mana yang dilanjutkan, lalu tutup yang lain"
	askAfterLoss    = "%s meninggal dunia. Pastikan siapa yang mengurusnya sekarang"
	askAfterLeaving = "%s pindah ke balai lain. Pastikan siapa yang mengurusnya, dan bagaimana mereka tetap berhubungan"

	askToPassOnHere  = "PM dilayani di kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini"
	askToPassOnThere = "PM dipindahkan lewat kasus lain. Sampaikan alergi, peringatan, dan larangan kontak tanpa membuka kasus rahasia ini"
)

// idAbout is the id of the one row that the node writes in a case about a matter.
func idAbout(c casework.Case, matter string) string {
	sum := sha256.Sum256([]byte(c.Handle + "\x00asked\x00" + matter))
	return hex.EncodeToString(sum[:16])
}

// ask gives the lead a task for today, once for each matter.
func (f *caseTx) ask(matter, what string) error {
	task := newRecord(f, care.Task{What: what, Kind: care.DueTask, Due: f.day(f.now)})
	task.ID, task.By = care.ID(idAbout(f.c, matter)), ""
	if asked, err := f.tx.Get(table.Tasks, string(f.c.ID), string(task.ID), new(struct{})); err != nil || asked {
		return err
	}
	return saveRecord(f, table.Tasks, task)
}

// askIn is ask in another case.
func (f *caseTx) askIn(id casework.CaseID, matter, what string) error {
	other, err := f.loadCase(f.tx, id, "")
	if err != nil {
		return err
	}
	return other.ask(matter, what)
}

// dropAsk removes the task about a matter from a case, which is not the worse for having none.
func (f *caseTx) dropAsk(c casework.Case, matter string) error {
	id := idAbout(c, matter)
	if asked, err := f.tx.Get(table.Tasks, string(c.ID), id, new(struct{})); err != nil || !asked {
		return err
	}
	f.tx.After(func() { f.waits.Changed(c.ID) })
	return f.tx.Delete(table.Tasks, string(c.ID), id)
}
