package caseload

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
)

// Where form F1 says who sent the person, and under which number.
const (
	sectionReception = "penerimaan"
	fieldSender      = "surat_dari"
	fieldLetterDate  = "surat_tanggal"
	fieldLetter      = "surat_nomor"
	fieldSLRT        = "slrt_nomor"
)

// A Sender is the office that sent a person, with its own number for that.
type Sender struct {
	Name, Number string
	Day          domain.Day
}

// FoldNumber makes the ways in which people type the number of a letter alike.
func FoldNumber(number string) string {
	return strings.ToUpper(strings.Join(strings.Fields(number), ""))
}

func senderKey(number string) string {
	sum := sha256.Sum256([]byte(FoldNumber(number)))
	return hex.EncodeToString(sum[:16]) + "/"
}

// IndexSenderNumber lets a search for the number find the case.
func IndexSenderNumber(tx domain.Tx, id domain.CaseID, number string) error {
	return put(tx, senderNumbersTable, domain.NodeOwner, senderKey(number)+string(id), id)
}

var senderNumbersTable = stored.Table[domain.CaseID]{Name: table.SenderNumbers}

func senderNumbersIn(a forms.SavedSection) []string {
	if a.Section != sectionReception {
		return nil
	}
	return union(a.Values[fieldSLRT], a.Values[fieldLetter])
}

func indexSenderNumbers(tx domain.Tx, a forms.SavedSection) (err error) {
	for _, number := range senderNumbersIn(a) {
		if err := IndexSenderNumber(tx, a.Case, number); err != nil {
			return err
		}
	}
	return nil
}

// putAnswer writes an answer to a form, and lets a search find the sender's numbers in it.
func (f *caseTx) PutAnswer(a forms.SavedSection) error {
	if err := put(f.tx, forms.FormAnswersTable, a.Case, a.RowID(), a); err != nil {
		return err
	}
	return indexSenderNumbers(f.tx, a)
}

// senderNumbersOf returns the numbers in the latest answer of form F1.
func senderNumbersOf(tx domain.Tx, id domain.CaseID) ([]string, error) {
	var latest forms.SavedSection
	err := forms.FormAnswersTable.Scan(tx, id, "", func(row string, decode func(*forms.SavedSection) error) (bool, error) {
		if !strings.Contains(row, "."+sectionReception+".") {
			return true, nil
		}
		var a forms.SavedSection
		err := decode(&a)
		if !a.At.Before(latest.At) {
			latest = a
		}
		return true, err
	})
	return senderNumbersIn(latest), err
}

// findWithSenderNumber puts the cases that came under the number q.Text before what the index finds.
func (cs *Cases) findWithSenderNumber(tx domain.Tx, q domain.Query) (ids []domain.CaseID, next string, err error) {
	if !strings.ContainsAny(q.Text, "0123456789") && !strings.HasPrefix(FoldNumber(q.Text), "P-") { // that of a request may be all letters
		return cs.cfg.Index.Find(q), "", nil
	}
	key := senderKey(q.Text)
	err = stored.EachID(tx, table.SenderNumbers, domain.NodeOwner, key, func(row string) (bool, error) {
		id, same := strings.CutPrefix(row, key)
		if same {
			ids = append(ids, domain.CaseID(id))
		}
		return same && len(ids) < q.Limit, nil
	})
	// The list is not cut to the limit: a secret case would then show as a missing last line.
	return union(ids, cs.cfg.Index.Find(q)), "", err
}

// OpenFrom is Open inside the caller's transaction, for somebody whom an office sent. Form F1
// keeps the sender, so its number travels with the case.
func (cs *Cases) OpenFrom(tx domain.Tx, by domain.Actor, in domain.Intake, from Sender) (domain.Case, error) {
	in.At, in.AlreadyWaits = cs.now(), true
	in.Claims = cs.stampClaims(in.Claims, by.User, in.At)
	answers := map[string]forms.Values{sectionReception: {
		fieldSender:     {from.Name},
		fieldLetter:     {from.Number},
		fieldLetterDate: {string(from.Day)},
	}}
	all, err := forms.Available(tx)
	faults := in.Check(domain.Listed(in.At.In(cs.cfg.Zone)))
	f, refused := cs.beginCase(tx, by, cs.newCase(by, in), in.At)
	if err := cmp.Or(err, refused, domain.JoinFieldErrors(faults...)); err != nil {
		return domain.Case{}, err
	}
	if _, err = f.enrol(by, in); err == nil {
		err = f.saveNew()
	}
	if err == nil {
		err = f.checkIntake()
	}
	if err != nil {
		return domain.Case{}, err
	}
	form, _ := forms.Current(all, forms.Intake, in.At.In(cs.cfg.Zone))
	unseen, err := cs.hidden.Among(tx, by, cs.hidden.Doubles(domain.Person{Claims: in.Claims}))
	if err != nil {
		return f.c, err
	}
	if err := f.intake(form, answers); err != nil {
		return f.c, err
	}
	if err := cs.record(tx, by, domain.Register, ofCase, f.c); err != nil {
		return f.c, err
	}
	return f.c, cs.hidden.NotifyLeads(tx, by, unseen, f.c.ID)
}

// AddSenderNote files what was written to or by a sender, so that the file has it when it travels
// or is copied for the person. By is empty for the sender's own words. The caller has checked the right to do so.
func (cs *Cases) AddSenderNote(tx domain.Tx, by domain.UserID, id domain.CaseID, sender, text string) error {
	f, err := cs.loadCase(tx, id, by)
	if err != nil {
		return err
	}
	return cs.addOutsideNote(f, domain.Note{Place: sender, Text: text})
}

// AddStrangerNote files the words of somebody whom nobody has identified, as a confidential note of by.
//
// The error is Forbidden, NotFound, or Conflict if the case is restricted, closed or elsewhere.
func (cs *Cases) AddStrangerNote(tx domain.Tx, by domain.Actor, id domain.CaseID, source, text string) error {
	return cs.writeIn(tx, by, domain.WriteCase, ofNotes, id, func(f *caseTx) error {
		person, err := disclosure.Of(tx, id)
		if err != nil {
			return err
		}
		if person.Restricted || f.c.State == domain.Closed {
			return domain.Conflict
		}
		return cs.addOutsideNote(f, domain.Note{Place: source, Text: text, Confidential: true})
	})
}

func (cs *Cases) addOutsideNote(f *caseTx, n domain.Note) (err error) {
	var how additionMode
	if f.c.State != domain.Closed { // after-care goes on in a closed case
		if how, err = cs.addition(f.c, true); err != nil {
			return err
		}
	}
	n.Kind, n.At, n.Written, n.Version = "progress", f.now, f.now, 1
	n.ID, n.Case, n.By, n.Balai = domain.NoteID(cs.cfg.NewID()), f.c.ID, f.by, cs.cfg.Balai
	n.Addendum, n.Handoff, n.Epoch = how.addendum, how.under, how.epoch
	if err := domain.JoinFieldErrors(n.Check()...); err != nil {
		return err
	}
	if err := put(f.tx, domain.NotesTable, f.c.ID, string(n.ID), n); err != nil {
		return err
	}
	return f.Save(true)
}
