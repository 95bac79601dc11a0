package caseload

import (
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/forms"
)

const (
	sectionPapers = "berkas" // of form F1
	paperDays     = 14       // until somebody asks for a paper that was to follow
)

// RecordAnswers turns answers of form F1 into records, so that nobody has to ask again.
// It copies no answer that is more confidential than the case.
func (f *caseTx) RecordAnswers(form forms.Classified, a forms.SavedSection) error {
	section, _ := form.Section(a.Section)
	section, a = form.Open(section, a, func(group domain.ConfidentialityGroup) bool { return copyrules.MayPrefill(f.c, group) })
	if form.Code == forms.Intake && section.Key == sectionPapers {
		return f.trackPapers(section, a.Values)
	}
	return f.programmes(form.Form, section.Key, a.Values)
}

// trackPapers gives each paper that is to follow a task, and ends that task when the answer changes.
func (f *caseTx) trackPapers(papers forms.Section, answers forms.Values) error {
	tasks, err := care.RecordsOf(f.tx, care.TasksTable, f.c.ID)
	if err != nil {
		return err
	}
	for _, field := range papers.Fields {
		what, answer := "Berkas menyusul: "+field.Label.ID, answers.One(field.Key)
		task, known := domain.First(tasks, func(r care.Record[care.Task]) bool {
			return r.Data.What == what && r.Balai == f.cfg.Balai
		})
		switch follows := answer == "menyusul"; {
		case follows && !known:
			task = newRecord(f, care.Task{What: what, Kind: care.DueTask, Due: f.day(f.now).Plus(paperDays)})
		case !follows && answer != "" && known && task.Data.Done.IsZero():
			task.Data.Done, task.Data.DoneBy, task.Handoff = f.now, f.by, f.OutgoingTransfer()
			task.Version++
		default:
			continue
		}
		if err := put(f.tx, care.TasksTable, f.c.ID, string(task.ID), task); err != nil {
			return err
		}
	}
	return nil
}
