package tasklist

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// backlogs returns the workloads with each worker's overdue tasks.
func (x *Index) backlogs(tx domain.Tx, by domain.Actor) (workers []Carer, err error) {
	today := domain.DayOf(x.cfg.Clock().In(x.cfg.Zone))
	workers = x.workloads(by)
	for i, w := range workers {
		workers[i].Late, err = x.countDues(tx, by, w.ID, func(d care.Due) bool { return d.Due < today })
		if err != nil {
			return nil, err
		}
	}
	return workers, nil
}

// countDues counts those tasks of a user that by may read.
func (x *Index) countDues(tx domain.Tx, by domain.Actor, of domain.UserID, want func(care.Due) bool) (int, error) {
	readable, unsure := x.duesByAccess(by, of, func(d care.Due) bool { return d.For == of && want(d) })
	shown, err := x.shown(tx, by, unsure)
	shown = slices.DeleteFunc(shown, func(f candidate) bool { return f.Secret })
	return readable + len(shown), err
}

// duesByAccess counts the tasks that by's roles alone let them read, which spares most cases an access
// check of their own. It returns the other tasks.
func (x *Index) duesByAccess(by domain.Actor, of domain.UserID, want func(care.Due) bool) (readable int, unsure []candidate) {
	x.mu.Lock()
	defer x.mu.Unlock()
	readsKind := map[caseKind]bool{}
	for k := range x.whom.of(addressee{user: of}) {
		kind := k.shared.Value().kind()
		reads, known := readsKind[kind]
		if !known {
			reads = by.Token == "" && x.allows(by, domain.ReadCase, kind)
			readsKind[kind] = reads
		}
		isReadable := func(d care.Due) bool { return reads && d.Kind != care.DueDouble }
		for _, held := range k.dues {
			if d := held.like.Value(); want(d) && isReadable(d) {
				readable++
			}
		}
		for _, d := range k.duesWhere(func(d care.Due) bool { return want(d) && !isReadable(d) }) {
			unsure = append(unsure, candidate{Task: x.task(d), on: k.on(), due: &d})
		}
	}
	return readable, unsure
}
