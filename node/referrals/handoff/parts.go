package handoff

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/checks/obstacles"
	"serasi/node/referrals/handoff/internal/checks/permission"
	"serasi/node/referrals/handoff/internal/checks/recipients"
	"serasi/node/referrals/handoff/internal/holders"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/changes"
	"serasi/node/referrals/handoff/internal/packet/documents"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/packet/inbound"
	"serasi/node/referrals/handoff/internal/packet/sealkeys"
	"serasi/node/referrals/handoff/internal/reconcile"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps"
	"serasi/node/referrals/handoff/internal/steps/drafts"
	"serasi/node/referrals/handoff/internal/steps/families"
	"serasi/node/referrals/handoff/internal/steps/groups"
	"serasi/node/referrals/handoff/internal/steps/notes"
	"serasi/node/referrals/handoff/internal/steps/protective"
	"serasi/node/referrals/handoff/internal/steps/resend"
	"serasi/node/referrals/handoff/internal/views"
)

// connect creates the parts of the service, each after those that it calls. The outbox and the download queue
// are used by most parts, so they get the few functions that they need of later ones.
func (svc *Service) connect() {
	cfg := svc.cfg
	realign := func(tx domain.Tx, id domain.CaseID) error { return svc.aligner.AlignCase(tx, id) }
	offerToSeal := func(tx domain.Tx, rec record.Record, sum referral.Summary) (record.SealedOffer, error) {
		return svc.families.WithLinks(tx, rec, sum)
	}
	messageToSeal := func(tx domain.Tx, row outbox.Row) (record.Message, error) {
		return svc.families.MessageToSeal(tx, row)
	}
	fetchAll := func(ctx context.Context, id domain.HandoffID) (domain.BalaiCode, error) {
		return svc.inbound.FetchAll(ctx, id)
	}

	svc.packets = packet.New(packet.Config{Base: cfg.Base, Files: cfg.Files})
	svc.records = record.New(record.Config{Base: cfg.Base, Cases: cfg.Cases})
	svc.replica = replica.New(replica.Config{Federation: cfg.Federation, Ledger: cfg.Ledger, Records: svc.records})
	svc.disclosure = mayleave.New(mayleave.Config{Records: svc.records, Releases: cfg.Releases})
	svc.permissions = permission.New(permission.Config{Base: cfg.Base})
	svc.outbox = outbox.New(outbox.Config{
		Base: cfg.Base, Ledger: cfg.Ledger, Cases: cfg.Cases, Realign: realign, OfferToSeal: offerToSeal,
		MessageToSeal: messageToSeal, Sign: cfg.Sign, NewTimedID: cfg.NewTimedID, Letters: cfg.Letters, Notify: cfg.Notify,
		FailPoint: cfg.FailPoint, TraceStep: cfg.TraceStep, Poll: cfg.Poll, Backoff: cfg.Backoff, MaxBackoff: cfg.MaxBackoff,
		AnswerWithin: cfg.AnswerWithin, Preconnect: cfg.Preconnect, Releases: cfg.Releases,
		Records: svc.records, Replica: svc.replica, Disclosure: svc.disclosure,
		SendRefusedDeparture: func(tx domain.Tx, id domain.HandoffID) error { return svc.notes.SendRefusedDeparture(tx, id) },
	})
	svc.sealKeys = sealkeys.New(sealkeys.Config{
		Base: cfg.Base, Incarnation: cfg.Incarnation, RotateEvery: cfg.RotateEvery, Records: svc.records, Replica: svc.replica,
		Outbox: svc.outbox,
	})
	svc.fetches = fetch.New(fetch.Config{
		Base: cfg.Base, Ledger: cfg.Ledger, Files: cfg.Files, Peers: cfg.Peers, Fetch: fetchAll, FailPoint: cfg.FailPoint,
		Backoff: cfg.Backoff, MaxBackoff: cfg.MaxBackoff, Replica: svc.replica,
	})
	svc.recipients = recipients.New(recipients.Config{
		Base: cfg.Base, Ledger: cfg.Ledger, Records: svc.records, Disclosure: svc.disclosure, Replica: svc.replica,
	})
	svc.notes = notes.New(notes.Config{
		Base: cfg.Base, Courier: cfg.Courier, KeepSealed: cfg.KeepSealed, Records: svc.records, Replica: svc.replica,
		Disclosure: svc.disclosure, Permissions: svc.permissions, EndStay: cfg.EndStay, MedicineAccess: cfg.MedicineAccess,
		ReleaseCopy: svc.releaseAfterReturn, FollowDocuments: svc.followDocumentsAfterReturn,
	})
	svc.documents = documents.New(documents.Config{
		Base: cfg.Base, Cases: cfg.Cases, Files: cfg.Files, Peers: cfg.Peers, Courier: cfg.Courier, Relayed: cfg.Relayed,
		FailPoint: cfg.FailPoint, Packets: svc.packets, Records: svc.records, Replica: svc.replica, SealKeys: svc.sealKeys,
		Fetches: svc.fetches, Recipients: svc.recipients,
	})
	svc.changes = changes.New(changes.Config{
		Base: cfg.Base, Cases: cfg.Cases, Files: cfg.Files, Courier: cfg.Courier, Releases: cfg.Releases, Outage: cfg.Outage,
		DutyPhone: cfg.DutyPhone, FailPoint: cfg.FailPoint, Poll: cfg.Poll, KeepSealed: cfg.KeepSealed,
		Packets: svc.packets, Records: svc.records, Replica: svc.replica, Disclosure: svc.disclosure, SealKeys: svc.sealKeys,
		Fetches: svc.fetches, Recipients: svc.recipients, Documents: svc.documents,
	})
	svc.aligner = reconcile.New(reconcile.Config{Base: cfg.Base, Cases: cfg.Cases, Replica: svc.replica, Changes: svc.changes})
	svc.families = families.New(families.Config{
		WithoutNames: withoutNames,
		Base:         cfg.Base, Cases: cfg.Cases, Records: svc.records, Replica: svc.replica, Permissions: svc.permissions,
	})
	svc.resends = resend.New(resend.Config{
		Base: cfg.Base, Courier: cfg.Courier, KeepSealed: cfg.KeepSealed, Records: svc.records, Replica: svc.replica,
		Disclosure: svc.disclosure, Outbox: svc.outbox, Families: svc.families,
	})
	svc.obstacles = obstacles.New(obstacles.Config{
		Base: cfg.Base, Cases: cfg.Cases, HoldsNoCases: cfg.HoldsNoCases, Releases: cfg.Releases, Records: svc.records, Replica: svc.replica,
		Disclosure: svc.disclosure, Permissions: svc.permissions, OwnStanding: cfg.OwnStanding,
	})
	svc.drafts = drafts.New(drafts.Config{
		Base: cfg.Base, Partners: cfg.Partners, Notify: cfg.Notify, Poll: cfg.Poll, KeepHouse: cfg.KeepHouse, Records: svc.records,
		Replica: svc.replica, Permissions: svc.permissions, Families: svc.families, Obstacles: svc.obstacles,
	})
	svc.steps = steps.New(steps.Config{
		Base: cfg.Base, Cases: cfg.Cases, Letters: cfg.Letters, Records: svc.records, Replica: svc.replica, Outbox: svc.outbox,
		Families: svc.families, SendDeparture: svc.notes.SendDeparture, SendArrival: svc.notes.SendArrival,
	})
	svc.views = views.New(views.Config{
		Base: cfg.Base, Outage: cfg.Outage, BalaiName: cfg.BalaiName, Records: svc.records, Replica: svc.replica,
		Disclosure: svc.disclosure, Permissions: svc.permissions, Fetches: svc.fetches, Notes: svc.notes, Families: svc.families,
		Changes: svc.changes, Drafts: svc.drafts, Releases: cfg.Releases,
	})
	svc.groups = groups.New(groups.Config{
		Base: cfg.Base, FailPoint: cfg.FailPoint, TraceStep: cfg.TraceStep,
		Records: svc.records, Replica: svc.replica, Disclosure: svc.disclosure,
		Permissions: svc.permissions, Notes: svc.notes, Families: svc.families, Steps: svc.steps, Views: svc.views, Drafts: svc.drafts,
	})
	svc.protective = protective.New(protective.Config{
		Base: cfg.Base, Cases: cfg.Cases, Courier: cfg.Courier, Poll: cfg.Poll, Records: svc.records, Replica: svc.replica,
		Disclosure: svc.disclosure, Changes: svc.changes, Steps: svc.steps, DropsHolds: cfg.DropsHolds, Notify: cfg.Notify,
	})
	svc.holders = holders.New(holders.Config{
		Base: cfg.Base, Ledger: cfg.Ledger, Records: svc.records, Replica: svc.replica, Documents: svc.documents,
	})
	svc.inbound = inbound.New(inbound.Config{
		Base: cfg.Base, Cases: cfg.Cases, Files: cfg.Files, FailPoint: cfg.FailPoint, TraceStep: cfg.TraceStep, Packets: svc.packets,
		Records: svc.records, Replica: svc.replica, Outbox: svc.outbox, SealKeys: svc.sealKeys, Fetches: svc.fetches,
		Documents: svc.documents, Changes: svc.changes, Aligner: svc.aligner, Families: svc.families,
	})
}
