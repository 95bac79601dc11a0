// Package tasktest gives a test the task list of all features, without opening their services.
package tasktest

import (
	"maps"
	"slices"

	"serasi/node/care/fieldwork"
	"serasi/node/care/outreach"
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/restorereview"
	"serasi/node/domain/todo"
	"serasi/node/office/answers"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/registers"
	"serasi/node/office/tasklist"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/merger"
	"serasi/node/referrals/partnerintake"
	"serasi/node/referrals/programme"
)

// Providers returns the tasks of all features. Cases may be nil if no referral of a partner and no entry of a phone is stored.
func Providers(cases *caseload.Cases) []todo.Provider {
	return []todo.Provider{
		answers.Tasks(),
		datarights.Tasks(),
		directory.Tasks(),
		familytracing.Tasks(),
		fieldwork.Tasks(cases),
		frontdesk.Tasks(),
		importexport.Tasks(),
		merger.Tasks(),
		outreach.Tasks(),
		partnerintake.Tasks(cases),
		programme.Tasks(),
		publicrequest.Tasks(),
		registers.Tasks(),
		restorereview.Tasks(),
		workshop.Tasks(),
	}
}

// IndexOver is tasklist.Over with all providers.
func IndexOver(cases *caseload.Cases) *tasklist.Index {
	index := tasklist.Over(cases)
	index.Use(Providers(cases)...)
	return index
}

// Kinds returns the names of all kinds of task, sorted.
func Kinds() []string {
	names := tasklist.Kinds()
	for _, p := range Providers(nil) {
		names = slices.AppendSeq(names, maps.Keys(p.Kinds))
	}
	slices.Sort(names)
	return names
}

// KindOf describes a kind of task by its name.
func KindOf(name string) todo.Kind {
	for _, p := range Providers(nil) {
		if kind, isDeclared := p.Kinds[name]; isDeclared {
			return kind
		}
	}
	return tasklist.KindOf(todo.TaskItem{Kind: name})
}
