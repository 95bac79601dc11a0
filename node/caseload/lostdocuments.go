package caseload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// Rows reach the backup peers before documents do, so a restore can bring back the row of a document without
// its content. The row stays and is marked as lost. Content with the same digest makes it whole again,
// whether somebody uploads it or another balai sends it.

// lostDocumentDays is how long the uploader has to bring a document again.
const lostDocumentDays = 7

var errContentLost = casework.NotFound.Because("the content of this document is lost: upload it again, or ask whoever sent it")

func isLost(d casework.Document) bool { return !d.Lost.IsZero() }

// A LostDocument names a document whose content is lost.
type LostDocument struct {
	Case     casework.CaseID
	ID       casework.DocumentID
	Uploader casework.UserID // empty if it was uploaded at another balai
}

// MarkLostDocuments marks the documents whose content is not on the disk, unmarks those whose content is
// there again, and returns all that lack it. Marking leaves the revision alone: the case may be on offer.
// A document that followed its case singly is awaited again, because its sender probably has it still.
func (cs *Cases) MarkLostDocuments(ctx context.Context, hasBlob func(name string) bool) (lost []LostDocument, err error) {
	var changed []LostDocument
	err = cs.cfg.Store.View(func(tx casework.Tx) error {
		return stored.All(tx, table.Documents, func(owner, _ string, d casework.Document) error {
			ref, missing := LostDocument{Case: casework.CaseID(owner), ID: d.ID}, !hasBlob(d.Blob)
			if d.Balai == cs.cfg.Balai {
				ref.Uploader = d.By
			}
			if missing {
				lost = append(lost, ref)
			}
			if missing != lacksContent(d) {
				changed = append(changed, ref)
			}
			return ctx.Err()
		})
	})
	return lost, errors.Join(err, cs.updateDocuments(ctx, changed, func(f *caseTx, d casework.Document) error {
		switch there := hasBlob(d.Blob); {
		case there != lacksContent(d):
			return nil
		case there:
			return errors.Join(f.recoverDocument(&d, d.Blob), f.save(true))
		case d.Sender != "" && f.c.State != casework.HandedOver:
			d.Awaited = true
			return put(f.tx, table.Documents, f.c.ID, string(d.ID), d)
		}
		return markLost(f.tx, d, f.now)
	}))
}

// AskForLostDocuments makes a task for each document that has none yet, in a case that is here. The task is
// for the uploader if uploaders has them and they can still work on the case, and else for its lead. In the
// same transaction it calls askOtherBalai with those cases.
func (cs *Cases) AskForLostDocuments(
	ctx context.Context, lost []LostDocument, uploaders map[casework.UserID]casework.Actor,
	askOtherBalai func(casework.Tx, []casework.Case) error,
) (err error) {
	for some := range slices.Chunk(lost, documentsATransaction) {
		err = errors.Join(err, cs.cfg.Store.Update(ctx, func(tx casework.Tx) error {
			var asked []casework.Case
			err := cs.eachDocument(tx, some, func(f *caseTx, d casework.Document) error {
				_, exists, err := f.lostDocumentTask(d)
				if err != nil || exists || !isLost(d) || f.c.State == casework.HandedOver {
					return err
				}
				asked = append(asked, f.c)
				return f.addLostDocumentTask(d, uploaders[d.By])
			})
			if err != nil {
				return err
			}
			return askOtherBalai(tx, asked)
		}))
	}
	return err
}

// StillWanted returns those documents that are still lost in a case here, and whose task nobody has ended.
func (cs *Cases) StillWanted(lost []LostDocument) (wanted []LostDocument, err error) {
	err = cs.cfg.Store.View(func(tx casework.Tx) (err error) {
		for _, ref := range lost {
			err = errors.Join(err, cs.eachDocument(tx, []LostDocument{ref}, func(f *caseTx, d casework.Document) error {
				task, _, err := f.lostDocumentTask(d)
				if isLost(d) && f.c.State != casework.HandedOver && task.Data.Done.IsZero() {
					wanted = append(wanted, ref)
				}
				return err
			}))
		}
		return err
	})
	return wanted, err
}

const documentsATransaction = 100

func (cs *Cases) updateDocuments(ctx context.Context, refs []LostDocument, do func(*caseTx, casework.Document) error) (err error) {
	for some := range slices.Chunk(refs, documentsATransaction) {
		err = errors.Join(err, cs.cfg.Store.Update(ctx, func(tx casework.Tx) error { return cs.eachDocument(tx, some, do) }))
	}
	return err
}

// eachDocument skips what was erased or removed since it was listed.
func (cs *Cases) eachDocument(tx casework.Tx, refs []LostDocument, do func(*caseTx, casework.Document) error) error {
	for _, ref := range refs {
		f, err := cs.loadCase(tx, ref.Case, "")
		if errors.Is(err, casework.NotFound) {
			continue
		}
		if err != nil {
			return err
		}
		var d casework.Document
		found, err := tx.Get(table.Documents, string(ref.Case), string(ref.ID), &d)
		if err == nil && found {
			err = do(f, d)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// lostDocumentTaskID differs for each loss, so that a document that is lost twice is asked for twice.
func (f *caseTx) lostDocumentTaskID(d casework.Document) care.ID {
	return care.ID(idOfWords(f.c, d.Lost, "lost document "+string(d.ID)))
}

func (f *caseTx) lostDocumentTask(d casework.Document) (task care.Record[care.Task], found bool, err error) {
	found, err = f.tx.Get(table.Tasks, string(f.c.ID), string(f.lostDocumentTaskID(d)), &task)
	return task, found, err
}

// addLostDocumentTask names the document by its time, because lists of tasks must not show what a title may say.
func (f *caseTx) addLostDocumentTask(d casework.Document, uploader casework.Actor) error {
	task := newRecord(f, care.Task{
		What: fmt.Sprintf("Unggah lagi dokumen yang hilang (diunggah %s)", d.At.In(f.cfg.Zone).Format("02-01-2006 15.04")),
		Kind: care.DueTask,
		Due:  f.day(f.now).Plus(lostDocumentDays),
	})
	task.ID = f.lostDocumentTaskID(d)
	may := func(act casework.Action) bool { return f.gate.Check(f.tx, withStepUp(uploader), act, &f.c) == nil }
	if uploader.User != "" && may(casework.ReadCase) && may(casework.AddToCase) {
		task.Data.For = uploader.User
	}
	return saveRecord(f, table.Tasks, task)
}

// recoverDocument gives a lost document its content back, and ends its task. The caller saves the case.
func (f *caseTx) recoverDocument(d *casework.Document, blob string) error {
	task, found, err := f.lostDocumentTask(*d)
	if err == nil && found && task.Data.Done.IsZero() {
		task.Data.Done, task.Data.DoneBy, task.Handoff = f.now, f.by, f.outgoingTransfer()
		task.Version++
		err = put(f.tx, table.Tasks, f.c.ID, string(task.ID), task)
	}
	d.Blob, d.Lost, d.Awaited = blob, time.Time{}, false
	return errors.Join(err, put(f.tx, table.Documents, f.c.ID, string(d.ID), *d))
}

// recoverableDocuments are the lost or awaited documents of c that an upload may bring back, also after c was closed.
func recoverableDocuments(tx casework.Tx, c casework.Case) ([]casework.Document, error) {
	if c.State == casework.HandedOver {
		return nil, nil
	}
	all, err := stored.Rows[casework.Document](tx, table.Documents, c.ID)
	return slices.DeleteFunc(all, func(d casework.Document) bool { return !lacksContent(d) }), err
}

// withoutLostDocuments replaces each lost document by a line of the history, which every release can read.
func (b Bundle) withoutLostDocuments() Bundle {
	staysLost := func(d casework.Document) bool { return isLost(d) && !d.Awaited }
	for _, d := range b.Documents {
		if staysLost(d) {
			b.addDocumentLine(d, d.Lost, lostDocumentLine(d))
		}
	}
	b.Documents = slices.DeleteFunc(b.Documents, staysLost)
	return b
}

func (b *Bundle) addDocumentLine(d casework.Document, at time.Time, words string) {
	line := casework.Step{
		ID: idOfWords(b.Case, at, string(d.ID)), Case: b.Case.ID, At: at, Balai: b.Balai,
		What: casework.WasEdited, Stage: b.Case.Stage, Words: words,
	}
	if !slices.ContainsFunc(b.Steps, func(s casework.Step) bool { return s.ID == line.ID }) { // it came back with the case
		b.Steps = append(b.Steps, line)
	}
}

// lostDocumentLine is in Indonesian, as all of the file is.
func lostDocumentLine(d casework.Document) string {
	return "Dokumen hilang, tidak disertakan: " + d.Title
}
