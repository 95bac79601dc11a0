package server

import (
	"errors"
	"slices"

	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// services are the use cases of a node. Each part is declared in the wiring file of its folder.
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

	features      []feature.Feature     // see register
	allTableHooks feature.TableHookList // the table hooks of all features, set by checkFeatures
}

// openServices creates each service after those that it calls, which is why the folders take turns.
// A new feature needs no line here: the step that is named after its folder, such as openCare, opens it.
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

		n.openDataRights, // comes last, because it collects the shares of all other features
	)
}

// register makes the node call the hooks of f. OnWrite is called from now on, and the other hooks once all features are open.
func (n *Node) register(f feature.Feature) {
	n.features = append(n.features, f)
	if onWrite := f.Hooks().OnWrite; onWrite != nil {
		n.folder.DB.Watch(onWrite)
	}
}

// featuresInHookOrder returns the registered features in the order in which they handle an event or an erasure.
// A later feature sees what an earlier one wrote in the same transaction, so the listed ones keep their places.
// A new feature needs no place in the list: it follows them, in the order of registration.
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

// checkFeatures connects the event handlers and table hooks of all features. It refuses to start the node if a
// feature has no handler for an event, or if a table's declaration asks for a hook that no feature has.
func (n *Node) checkFeatures() error {
	features, tables := n.featuresInHookOrder(), table.All()
	n.allTableHooks = feature.TableHooksOf(features...)
	if err := errors.Join(n.allTableHooks.Check(tables), table.Check(tables), care.CheckKinds(tables)); err != nil {
		return err
	}
	return n.folder.Facts.Reach(features...)
}

// tableHooks is a callback for the features that are opened before checkFeatures has collected the hooks.
func (n *Node) tableHooks() feature.TableHookList { return n.allTableHooks }
