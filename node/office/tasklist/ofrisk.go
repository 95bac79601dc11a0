package tasklist

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
)

// MissedContact tells the supervisor and the head that a colleague is late for a person at risk.
const MissedContact = "missed contact"

// contactKinds may be a visit or a call. A task in a worker's own words does not say whether it is one, so all of those count.
var contactKinds = []string{IsDue, dueKind(care.DueAftercare), MissedContact}

func isContact(t *todo.TaskItem) bool { return slices.Contains(contactKinds, t.Kind) }

// ofMissedContacts returns the overdue contacts of by's colleagues in a marked case. withMarks drops them
// unless by sees the mark. The caller holds x.mu.
func (x *Index) ofMissedContacts(k *kept, by domain.Actor, now time.Time) (list []candidate) {
	if !isChief(by) {
		return nil
	}
	for _, d := range k.duesWhere(func(d care.Due) bool { return d.For != by.User }) {
		w := x.task(d)
		if !isContact(&w.TaskItem) || !w.Due.Before(now) {
			continue
		}
		w.Kind = MissedContact
		w.Path = FormOfDue(d)
		w.Users = x.staff.Active(d.For)
		list = append(list, candidate{Task: w, on: k.on()})
	}
	return list
}

// AtRisk returns the cases in which by may see a risk mark. The caller refreshes the index and records the read.
func (x *Index) AtRisk(tx domain.Tx, by domain.Actor) map[domain.CaseID]bool {
	seen := map[domain.CaseID]bool{}
	for _, file := range x.markedFiles() {
		reach := caseload.Reach(tx, x.cfg.Authorizer, by, file.Case)
		if reach != "" && x.tokenAllows(tx, by, reach, file.Case) && file.For(tx, x.authorizer(), by).Stands() {
			seen[file.Case.ID] = true
		}
	}
	return seen
}

func (x *Index) markedFiles() []caseload.DangerFile {
	x.mu.Lock()
	defer x.mu.Unlock()
	files := make([]caseload.DangerFile, 0, len(x.marked))
	for k := range x.marked {
		files = append(files, k.rare.watch.file)
	}
	return files
}

// tokenAllows checks the scopes of a token, which caseload.Reach ignores.
func (x *Index) tokenAllows(tx domain.Tx, by domain.Actor, act domain.Action, c domain.Case) bool {
	by.StepUp = true
	return by.Token == "" || x.cfg.Authorizer.Check(tx, by, act, &c) == nil
}

// markRisks must follow the access check, which takes the case from a task that by may only know to exist.
func (x *Index) markRisks(tx domain.Tx, by domain.Actor, list []candidate) {
	atRisk, now := x.AtRisk(tx, by), x.cfg.Clock()
	for i := range list {
		f := &list[i]
		f.AtRisk = atRisk[f.on.id] || len(f.Dangers) > 0
		f.Missed = f.AtRisk && isContact(&f.TaskItem) && f.Due.Before(now)
	}
}
