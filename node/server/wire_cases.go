package server

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/cases/carers"
	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/cases/restorereview"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/server/datadir"
	"serasi/node/web/cases/assessmentui"
	"serasi/node/web/cases/casefileui"
	"serasi/node/web/cases/datarightsui"
	"serasi/node/web/cases/familytracingui"
	"serasi/node/web/cases/familyui"
	"serasi/node/web/cases/letterui"
	"serasi/node/web/cases/privacyui"
	"serasi/node/web/cases/restorereviewui"
)

// caseServices are those of node/cases.
type caseServices struct {
	index         *search.Index
	cases         *caseload.Cases
	letters       *letter.Service
	tracing       *familytracing.Service
	carers        *carers.Service
	restoreReview *restorereview.Service
	privacy       *privacy.Service
	dataRights    *datarights.Service
}

// openCases opens the features of the folder that no earlier step needs.
func (n *Node) openCases() error {
	f := n.folder
	n.carers = carers.New(f.Base(), n.cases, n.peerQueue, n.member.CustodianOf, 2*f.Config.Tuning.GossipInterval)
	n.register(n.carers)

	n.restoreReview = restorereview.New(f.Base(), n.cases, f.DB, f.TidyFormerFolders)
	n.register(n.restoreReview)
	return nil
}

// takeOverSavedWork merges what staff had saved in the folder that a restore set aside. It follows reapplyRevocations,
// so that nothing comes back about somebody who was erased.
func (n *Node) takeOverSavedWork() error {
	n.restoreReview.TakeOverSavedWork(context.Background())
	return nil
}

func (n *Node) serveCases() {
	forms, care := n.cases.Forms(), n.cases.Care()
	n.serve(staffapi.CaseCalls(n.cases, n.imports, n.tasks), casefileui.Pages(casefileui.Deps{
		Cases: n.cases, Forms: forms, Care: care, Accounts: n.accounts, Tasks: n.tasks, Directory: n.directory,
		Partners: n.partners, Letters: n.letters, Programmes: n.programmes, Registers: n.registers,
	}))
	n.serve(staffapi.FormCalls(forms), assessmentui.Pages(assessmentui.Deps{
		Cases: n.cases, Forms: forms, Care: care, Accounts: n.accounts,
	}))
	n.serve(staffapi.FamilyCalls(n.cases, care, n.requests), familyui.Pages(familyui.Deps{
		Cases: n.cases, Care: care, Accounts: n.accounts, Partners: n.partners, Requests: n.requests,
	}))
	n.serve(staffapi.LetterCalls(n.letters, n.programmes), letterui.Pages(letterui.Deps{
		Cases: n.cases, Care: care, Accounts: n.accounts, Tasks: n.tasks, Handoffs: n.handoffs, Partners: n.partners,
		Letters: n.letters, Programmes: n.programmes,
	}))
	n.serve(staffapi.TracingCalls(n.tracing), familytracingui.Pages(familytracingui.Deps{Tracing: n.tracing}))
	n.serve(staffapi.PrivacyCalls(n.cases, n.privacy, n.admin), privacyui.Pages(privacyui.Deps{
		Cases: n.cases, Accounts: n.accounts, Privacy: n.privacy, Partners: n.partners, DataRights: n.dataRights,
	}))
	n.serve(staffapi.NoticeCalls(n.dataRights), datarightsui.Pages(datarightsui.Deps{DataRights: n.dataRights}))
	n.serve(staffapi.MissingWorkCalls(n.restoreReview, n.peerBackups.GoOn), restorereviewui.Pages(restorereviewui.Deps{
		Work: n.accounts, MissingWork: n.restoreReview, ContinueWhileBehind: n.peerBackups.GoOn,
	}))
}

// openCaseFile opens the cases and their search index.
func (n *Node) openCaseFile() (err error) {
	f := n.folder
	if err := refuseCases(f); err != nil {
		return err
	}
	n.index = search.New()
	conf := f.CaseConfig(n.index)
	conf.NoCases = f.Config.NoCases
	conf.NotifyLead = n.accounts.TellLead
	conf.ClockIsWrong = n.member.ClockIsOff

	// Cases and handoffs call each other, and the handoffs are opened second. These closures read n.handoffs only
	// when a use case runs. A method value would bind the nil that the field holds now.
	conf.CheckEditable = func(c domain.Case) error { return n.handoffs.Editable(c) }
	conf.CheckNotArchived = func(c domain.Case) error { return n.handoffs.CheckNotArchived(c) }
	conf.IsCustodyInDoubt = func(c domain.Case) bool { return n.handoffs.MayBeOutdated(c) }
	conf.ResponsibleFor = func(c domain.Case) domain.BalaiCode { return n.handoffs.ResponsibleFor(c) }
	conf.RecordReturn = func(tx domain.Tx, h domain.HandoffID) error { return n.handoffs.NoteBack(tx, h) }
	conf.LateEntriesReceiver = func(tx domain.Tx, c domain.Case) domain.BalaiCode { return n.handoffs.Went(tx, c) }

	n.cases, err = caseload.New(conf)
	if err != nil {
		return fmt.Errorf("cases: %w", err)
	}
	n.register(n.cases)
	return nil
}

// refuseCases stops a node that holds cases from starting with the setting no-cases. Nobody could work on those
// cases, and nobody would be told that they have no backup.
func refuseCases(f *datadir.Folder) error {
	if !f.Config.NoCases {
		return nil
	}
	refusal := domain.FieldError{Field: "no-cases", Words: "is for a server without cases, and this folder holds some: take the setting out"}
	return f.DB.View(func(tx domain.Tx) error {
		return stored.AllIDs(tx, table.Cases, func(string, string) (bool, error) {
			return false, domain.JoinFieldErrors(refusal)
		})
	})
}

func (n *Node) openLetters() (err error) {
	conf := n.folder.LetterConfig()
	conf.Handoffs = n.handoffs
	conf.Keys = n.member.LetterKeys
	conf.KeyValidAt = n.member.KeyValidAt
	conf.ReferralText = caseload.ReferralText
	n.letters, err = letter.New(conf)
	if err != nil {
		return fmt.Errorf("letters: %w", err)
	}
	n.register(n.letters)
	return nil
}

func (n *Node) openFamilyTracing() (err error) {
	n.tracing, err = familytracing.New(familytracing.Config{
		Base:             n.folder.Base(),
		Cases:            n.cases,
		Courier:          n.peerQueue,
		Members:          n.member.Codes,
		PhoneOf:          n.directory.Phone,
		Peers:            n.member,
		PublishStatement: n.member.StateTracing,
		Statements:       n.member.StatedTracing,
		Poll:             5 * n.folder.Config.Tuning.GossipInterval,
	})
	if err != nil {
		return fmt.Errorf("tracing: %w", err)
	}
	n.register(n.tracing)
	return nil
}

func (n *Node) openPrivacy() (err error) {
	n.privacy, err = privacy.New(privacy.Config{
		Accounts:        n.accounts,
		Shred:           n.folder.DB.Shred,
		Zone:            n.folder.Zone,
		TableHooks:      n.tableHooks,
		Damaged:         func() bool { return n.folder.DB.Damage() != nil },
		RemoveFromIndex: n.index.Remove,
	})
	if err != nil {
		return fmt.Errorf("privacy: %w", err)
	}
	return nil
}

// openDataRights opens the feature that forwards a person's data subject requests to everybody who got their data.
func (n *Node) openDataRights() (err error) {
	n.dataRights, err = datarights.New(datarights.Config{
		Base:        n.folder.Base(),
		Cases:       n.cases,
		Courier:     n.peerQueue,
		Shares:      feature.SharesOf(n.featuresInHookOrder()...),
		EraseLinked: n.privacy.EraseLinked,
		AskErasure:  n.privacy.AskErasure,
		Office:      n.letters,
		PartnerName: partnerName,
		Signer:      n.folder.ID.RevocationSigner(),
		KeyWasValid: n.keyWasValid,
		Poll:        5 * n.folder.Config.Tuning.GossipInterval,
	})
	if err != nil {
		return fmt.Errorf("wishes: %w", err)
	}
	n.register(n.dataRights)
	return nil
}

// partnerName returns "" for a partner that is not in the register, as after a restore from a backup that is older than the partner.
func partnerName(tx domain.Tx, code domain.BalaiCode) string {
	p, _ := partner.Load(tx, code)
	return p.Name
}

// keyWasValid reports whether a balai may sign with key now, or could at the given time.
func (n *Node) keyWasValid(code domain.BalaiCode, key ed25519.PublicKey, at time.Time) bool {
	keys := n.member.Keys(code)
	return keys.MaySign(key) || keys.ValidAtTime(key, at)
}
