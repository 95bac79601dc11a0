// Package lostdocs tracks the documents whose content is lost or still on its way, and asks for them.
//
// Rows reach the backup peers before documents do, so a restore can bring back the row of a document without
// its content. The row stays and is marked as lost. Content with the same digest makes it whole again,
// whether somebody uploads it or another balai sends it.
package lostdocs

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// lostDocumentDays is how long the uploader has to bring a document again.
const lostDocumentDays = 7

// IsLost reports whether the content of d is lost.
func IsLost(d domain.Document) bool { return !d.Lost.IsZero() }

// LacksContent reports whether the content of d is lost, or has not arrived yet.
func LacksContent(d domain.Document) bool { return d.Awaited || IsLost(d) }

// A LostDocument names a document whose content is lost.
type LostDocument struct {
	Case     domain.CaseID
	ID       domain.DocumentID
	Uploader domain.UserID // empty if it was uploaded at another balai
}

// A Service has the use cases. They are work of the node, and give out only ids.
type Service struct {
	Store      domain.Store
	Authorizer domain.Authorizer
	Balai      domain.BalaiCode
	Load       casewrite.Loader
}

// MarkLostDocuments marks the documents whose content is not on the disk, unmarks those whose content is
// there again, and returns all that lack it. Marking leaves the revision alone: the case may be on offer.
// A document that followed its case singly is awaited again, because its sender probably has it still.
func (s Service) MarkLostDocuments(ctx context.Context, hasBlob func(name string) bool) (lost []LostDocument, err error) {
	var changed []LostDocument
	err = s.Store.View(func(tx domain.Tx) error {
		return domain.DocumentsTable.All(tx, func(owner, _ string, d domain.Document) error {
			ref, missing := LostDocument{Case: domain.CaseID(owner), ID: d.ID}, !hasBlob(d.Blob)
			if d.Balai == s.Balai {
				ref.Uploader = d.By
			}
			if missing {
				lost = append(lost, ref)
			}
			if missing != LacksContent(d) {
				changed = append(changed, ref)
			}
			return ctx.Err()
		})
	})
	// What was found before a failure is marked all the same.
	failed := s.updateDocuments(ctx, changed, func(f casewrite.File, d domain.Document) error {
		switch there := hasBlob(d.Blob); {
		case there != LacksContent(d):
			return nil
		case there:
			if err := Recover(f, &d, d.Blob); err != nil {
				return err
			}
			return f.Save(true)
		case d.Sender != "" && f.Case().State != domain.HandedOver:
			d.Awaited = true
			return casewrite.Put(f, domain.DocumentsTable, string(d.ID), d)
		}
		return markLost(f.Tx(), d, f.Now())
	})
	return lost, errors.Join(err, failed)
}

// AskForLostDocuments makes a task for each document that has none yet, in a case that is here. The task is
// for the uploader if uploaders has them and they can still work on the case, and else for its lead. In the
// same transaction it calls askOtherBalai with those cases.
func (s Service) AskForLostDocuments(
	ctx context.Context, lost []LostDocument, uploaders map[domain.UserID]domain.Actor,
	askOtherBalai func(domain.Tx, []domain.Case) error,
) (err error) {
	for some := range slices.Chunk(lost, documentsATransaction) {
		failed := s.Store.Update(ctx, func(tx domain.Tx) error {
			var asked []domain.Case
			err := s.eachDocument(tx, some, func(f casewrite.File, d domain.Document) error {
				_, exists, err := TaskFor(f, d)
				if err != nil || exists || !IsLost(d) || f.Case().State == domain.HandedOver {
					return err
				}
				asked = append(asked, *f.Case())
				return s.addTask(f, d, uploaders[d.By])
			})
			if err != nil {
				return err
			}
			return askOtherBalai(tx, asked)
		})
		err = errors.Join(err, failed)
	}
	return err
}

// StillWanted returns those documents that are still lost in a case here, and whose task nobody has ended.
func (s Service) StillWanted(lost []LostDocument) (wanted []LostDocument, err error) {
	err = s.Store.View(func(tx domain.Tx) (err error) {
		for _, ref := range lost {
			failed := s.eachDocument(tx, []LostDocument{ref}, func(f casewrite.File, d domain.Document) error {
				task, _, err := TaskFor(f, d)
				if IsLost(d) && f.Case().State != domain.HandedOver && task.Data.Done.IsZero() {
					wanted = append(wanted, ref)
				}
				return err
			})
			err = errors.Join(err, failed)
		}
		return err
	})
	return wanted, err
}

// StoreAwaited gives an awaited document its content, whose digest the caller has checked. It reports false if the
// content is not needed any more. The revision stays, because the case may be on offer and its record is the same.
func (s Service) StoreAwaited(tx domain.Tx, id domain.CaseID, doc domain.DocumentID, blob string) (taken bool, err error) {
	err = s.eachDocument(tx, []LostDocument{{Case: id, ID: doc}}, func(f casewrite.File, d domain.Document) error {
		if !d.Awaited {
			return nil
		}
		taken = true
		endsTask := IsLost(d)
		if err := Recover(f, &d, blob); err != nil {
			return err
		}
		return f.Save(endsTask)
	})
	return taken, err
}

// GiveUpAwaited marks as lost those of docs that are still awaited from a balai.
func (s Service) GiveUpAwaited(tx domain.Tx, from domain.BalaiCode, docs []LostDocument) error {
	return s.eachDocument(tx, docs, func(f casewrite.File, d domain.Document) error {
		if !d.Awaited || d.Sender != from {
			return nil
		}
		return markLost(tx, d, f.Now())
	})
}

// AskForAwaitedDocuments calls request once for each case in which one of docs is awaited.
func (s Service) AskForAwaitedDocuments(
	ctx context.Context, docs []LostDocument, request func(domain.Tx, domain.CaseID) error,
) error {
	asked := map[domain.CaseID]bool{}
	return s.updateDocuments(ctx, docs, func(f casewrite.File, d domain.Document) error {
		if !d.Awaited || asked[f.Case().ID] {
			return nil
		}
		asked[f.Case().ID] = true
		return request(f.Tx(), f.Case().ID)
	})
}

const documentsATransaction = 100

func (s Service) updateDocuments(ctx context.Context, refs []LostDocument, do func(casewrite.File, domain.Document) error) (err error) {
	for some := range slices.Chunk(refs, documentsATransaction) {
		failed := s.Store.Update(ctx, func(tx domain.Tx) error { return s.eachDocument(tx, some, do) })
		err = errors.Join(err, failed) // one bad case must not hold up the other transactions
	}
	return err
}

// eachDocument skips what was erased or removed since it was listed.
func (s Service) eachDocument(tx domain.Tx, refs []LostDocument, do func(casewrite.File, domain.Document) error) error {
	for _, ref := range refs {
		f, err := s.Load(tx, ref.Case)
		if errors.Is(err, domain.NotFound) {
			continue
		}
		if err != nil {
			return err
		}
		var d domain.Document
		found, err := domain.DocumentsTable.Get(tx, ref.Case, ref.ID, &d)
		if err == nil && found {
			err = do(f, d)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// taskID differs for each loss, so that a document that is lost twice is asked for twice.
func taskID(f casewrite.File, d domain.Document) care.ID {
	return care.ID(casewrite.RowID(*f.Case(), d.Lost, "lost document "+string(d.ID)))
}

// TaskFor returns the task that asks for a lost document.
func TaskFor(f casewrite.File, d domain.Document) (task care.Record[care.Task], found bool, err error) {
	found, err = care.TasksTable.Get(f.Tx(), f.Case().ID, taskID(f, d), &task)
	return task, found, err
}

// addTask names the document by its time, because lists of tasks must not show what a title may say.
func (s Service) addTask(f casewrite.File, d domain.Document, uploader domain.Actor) error {
	task := f.NewTask(care.Task{
		What: fmt.Sprintf("Unggah lagi dokumen yang hilang (diunggah %s)", d.At.In(f.Zone()).Format("02-01-2006 15.04")),
		Kind: care.DueTask,
		Due:  f.Day(f.Now()).Plus(lostDocumentDays),
	})
	task.ID = taskID(f, d)
	uploader.StepUp = true // the proof is asked for at the upload
	may := func(act domain.Action) bool { return s.Authorizer.Check(f.Tx(), uploader, act, f.Case()) == nil }
	if uploader.User != "" && may(domain.ReadCase) && may(domain.AddToCase) {
		task.Data.For = uploader.User
	}
	return f.SaveTask(task)
}

// Recover gives a lost document its content back, and ends its task. The caller saves the case.
func Recover(f casewrite.File, d *domain.Document, blob string) error {
	task, found, err := TaskFor(f, *d)
	if err != nil {
		return err
	}
	if found && task.Data.Done.IsZero() {
		task.Data.Done, task.Data.DoneBy, task.Handoff = f.Now(), f.By(), f.OutgoingTransfer()
		task.Version++
		if err := f.PutTask(task); err != nil {
			return err
		}
	}
	d.Blob, d.Lost, d.Awaited = blob, time.Time{}, false
	return casewrite.Put(f, domain.DocumentsTable, string(d.ID), *d)
}

func markLost(tx domain.Tx, d domain.Document, now time.Time) error {
	d.Awaited, d.Sender = false, ""
	if !IsLost(d) { // an earlier time is part of the id of its task
		d.Lost = now
	}
	return domain.DocumentsTable.Put(tx, d.Case, d.ID, d)
}

// StopAwaiting ends the wait for the documents of a transfer that did not take place. Their rows stay, so that
// staff see what is missing if federation officers give the case to this balai after all.
func StopAwaiting(tx domain.Tx, id domain.CaseID, h domain.HandoffID, now time.Time) error {
	docs, err := domain.DocumentsTable.Rows(tx, id)
	if err != nil {
		return err
	}
	for _, d := range docs {
		if !d.Awaited || d.SentWith != h {
			continue
		}
		if err := markLost(tx, d, now); err != nil {
			return err
		}
	}
	return nil
}

// An AbsentDocument is one whose content is not on the disk.
type AbsentDocument struct {
	Case  domain.CaseID
	Blob  string
	Known bool // it is marked as lost or awaited
}

// Absent lists the documents whose content hasBlob does not find.
func Absent(ctx context.Context, s domain.Store, hasBlob func(name string) bool) (absent []AbsentDocument, err error) {
	err = s.View(func(tx domain.Tx) error {
		return domain.DocumentsTable.All(tx, func(owner, _ string, d domain.Document) error {
			if !hasBlob(d.Blob) {
				absent = append(absent, AbsentDocument{Case: domain.CaseID(owner), Blob: d.Blob, Known: LacksContent(d)})
			}
			return ctx.Err()
		})
	})
	return absent, err
}
