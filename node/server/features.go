package server

import (
	"errors"
	"slices"

	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// services holds the objects that implement the node's features. Each embedded struct covers one folder of the
// source tree, and is declared in the file of this package that is named after that folder, such as wire_care.go.
type services struct {
	platformServices
	clusterServices
	caseServices
	referralServices
	careServices
	officeServices
	apiServices
	webServices
	serverServices

	features []feature.Feature // features lists every feature that was passed to Node.register.
	// allTableHooks has the callbacks with which the features search, erase and expire rows of their tables. checkFeatures sets it.
	allTableHooks feature.TableHookList
}

// openServices creates the services of all features, each after the services that it calls. A new feature needs no
// line here: add it to the step that is named after its source folder, such as openCare for node/care.
func (n *Node) openServices() error {
	return runSteps(
		n.openTracer,
		n.openCluster,
		n.openPlatform,
		n.openCaseFile,
		n.openFormEditor,
		n.openTaskList,
		n.openHandoffs,
		n.openLetters,
		n.openProgrammes,
		n.openOutreach,
		n.openReports,
		n.openImports,
		n.openDirectory,
		n.openPartners,
		n.openNationalReport,
		n.openWorkshop,
		n.openPartnerIntake,
		n.openFamilyTracing,
		n.openPrivacy,
		n.openPublicRequests,
		n.openFrontDesk,
		n.openCustody,

		n.openOffice,
		n.openCases,
		n.openWeb,
		n.openCare,
		n.openReferrals,
		n.openAPI,

		n.openDataRights, // This step comes last, because it needs every other feature's record of who was sent a person's data.
	)
}

// register makes the node call the callbacks that a feature returns from Hooks. The callback for database writes
// (OnWrite) is called from now on, and the others once all features are open.
func (n *Node) register(f feature.Feature) {
	n.features = append(n.features, f)
	if onWrite := f.Hooks().OnWrite; onWrite != nil {
		n.folder.DB.Watch(onWrite)
	}
}

// featuresInHookOrder returns the features in the order in which the node tells them of an event or of the erasure of
// a person's data. The order matters, because a later feature sees what an earlier one wrote in the same transaction.
// Features that the list below omits come last, in the order of their registration, so a new one need not be added.
func (n *Node) featuresInHookOrder() []feature.Feature {
	listed := []feature.Feature{
		n.cases, n.peerQueue, n.handoffs, n.letters, n.programmes, n.outreach, n.registers, n.reports, n.national, n.imports,
		n.directory, n.tracing, n.workshop, n.partners, n.intake, n.apps, n.webhooks, n.requests, n.frontDesk, n.custody,
		n.circulars, n.batches, n.replays, n.dataRights, n.mergers, n.formEditor, n.lists, n.shifts, n.fieldwork, n.medicines,
		n.carers, n.restoreReview,
	}
	place := func(f feature.Feature) int {
		if i := slices.Index(listed, f); i >= 0 {
			return i
		}
		return len(listed)
	}
	return slices.SortedStableFunc(slices.Values(n.features), func(a, b feature.Feature) int { return place(a) - place(b) })
}

// checkFeatures collects the event handlers of all features, their tasks, and their callbacks for database tables. It refuses to start the
// node if a feature lacks a handler for an event, or if a table needs a callback, such as one that deletes expired rows, and has none.
func (n *Node) checkFeatures() error {
	features, tables := n.featuresInHookOrder(), table.All()
	n.allTableHooks = feature.TableHooksOf(features...)
	if err := errors.Join(n.allTableHooks.Check(tables), table.Check(tables), care.CheckKinds(tables)); err != nil {
		return err
	}
	for _, f := range features {
		n.tasks.Use(f.Hooks().Tasks)
	}
	return n.folder.Facts.Reach(features...)
}

// tableHooks returns the callbacks with which all features search, erase and expire their rows. That list is
// complete only after all features are open, so a feature that needs it is given this method to call later.
func (n *Node) tableHooks() feature.TableHookList { return n.allTableHooks }
