package importexport

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/input/namematch"
)

// findWorkerColumn takes a column such as "Pendamping", which may also be a relative, only if it mostly names colleagues.
func (u *Upload) findWorkerColumn(rows []ImportRow) {
	for i, heading := range u.Headings {
		may, sure := namematch.WorkerHeading(heading)
		asked := slices.ContainsFunc(u.Questions, func(q ImportQuestion) bool { return q.sets(i) })
		if !may || asked || u.Targets[i] != "note" || slices.Contains(u.Targets, "lead") || slices.Contains(u.HiddenColumns, i) {
			continue
		}
		var column tableColumn
		for _, r := range rows[:min(len(rows), enoughCells)] {
			if s := clean(cellAt(r.Cells, i)); s != "" && r.Aside == "" {
				column.cells = append(column.cells, s)
			}
		}
		isColleague := func(name string) bool {
			_, found := namematch.Worker(u.Leads, name)
			return found
		}
		if sure || len(column.cells) > 0 && column.most(isColleague) {
			u.Targets[i] = "lead"
		}
	}
}

// workerNamed returns the zero Colleague for a name that is unclear.
func (t *tableReader) workerNamed(name string) domain.Colleague {
	worker, known := t.workers[name]
	if !known {
		worker, _ = namematch.Worker(t.Leads, name)
		t.workers[name] = worker
	}
	return worker
}

// unclearWorker leaves out former clients, whose workers have often left too.
func (r *rowReader) unclearWorker() string {
	left := !r.dayIsYetToCome()
	name := r.seek("lead")
	if left || name == "" || r.workerNamed(name).ID != "" {
		return ""
	}
	return name
}

func (t *tableReader) workerQuestion(v unclearValue) ImportQuestion {
	q := v.question
	row := t.RowName(q.Rows[0])
	q.Field, q.ID, q.EN = "lead", "Siapa pekerja sosial di baris "+row+"?", "Who is the social worker in row "+row+"?"
	for _, c := range namematch.ByLikeness(t.Leads, v.text) {
		name := strings.TrimSuffix(c.Name+" ("+c.Unit+")", " ()")
		q.Choices = append(q.Choices, AnswerChoice{Code: string(c.ID), ID: name, EN: name})
	}
	q.Choices = append(q.Choices, AnswerChoice{Code: answerNone, ID: "Tidak ada di daftar ini", EN: "Nobody in this list"})
	return q
}

// readWorker also puts the case into the worker's unit, as assigning it by hand does, unless the row names a unit.
func (r *rowReader) readWorker() {
	name := r.seek("lead")
	if name == "" {
		return
	}
	worker := r.workerNamed(name)
	if worker.ID == "" {
		r.keepAsNote()
		answer, _ := r.answerTo(valueKey(AskWorker, name))
		worker = r.leadWithID(domain.UserID(answer))
	}
	in := &r.legacy.Intake
	in.Lead = cmp.Or(worker.ID, in.Lead)
	if r.seek("unit") == "" {
		in.Unit = cmp.Or(worker.Unit, in.Unit)
	}
}

func (t *tableReader) leadWithID(id domain.UserID) domain.Colleague {
	found, _ := domain.First(t.Leads, func(c domain.Colleague) bool { return c.ID == id })
	return found
}
