package recipients

import (
	"cmp"
	"errors"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/fetch"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

func (svc *Rules) awaitsConfirmation(id ledger.ID, from domain.BalaiCode) bool {
	a := fetch.Request{From: from, Handoff: domain.HandoffID(id.String()), Part: packet.PartConfirmation}
	found, err := svc.cfg.Records.ReadRow(fetch.FilesAskedTable, a.ID(), &a)
	return err == nil && found
}

// ReleasePart asks whether a part may leave now, for a balai that MayFetch has let in.
func (svc *Rules) ReleasePart(tx domain.Tx, rec record.Record, part string, to domain.BalaiCode) (disclosure.DisclosurePermit, error) {
	if part == packet.PartPacket && rec.Stage != ledger.Received.String() {
		waiting, _, also := outbox.PendingAct(tx, rec.ID)
		permit, err := svc.cfg.Disclosure.MayGoOn(tx, rec)
		if disclosure.ObstacleIn(err) != 0 || waiting.State == outbox.Pending && waiting.LedgerAct() == ledger.Withdraw {
			return disclosure.DisclosurePermit{}, domain.Unavailable.Because("this file may not be sent any more")
		}
		return permit, errors.Join(err, also)
	}
	if rec.Case == "" { // it never came or was lost, which plainPart tells
		return disclosure.WithoutCase(), nil
	}
	if part == packet.PartPacket {
		if needs, err := svc.StillNeedsFile(tx, rec, to); err != nil || !needs {
			return disclosure.DisclosurePermit{}, cmp.Or(err, packet.ErrLost)
		}
	}
	permit, err := svc.cfg.Disclosure.ToCustodian(tx, rec.Case, to)
	switch {
	case errors.Is(err, domain.NotFound): // lost or erased, which plainPart tells
		return disclosure.WithoutCase(), nil
	case part == packet.PartPacket && rec.Outdated:
		return disclosure.DisclosurePermit{}, packet.ErrLost
	case part == packet.PartPacket && permit.Case().Hidden: // it is from before the secrecy; that balai then asks for the copy, which has it
		return disclosure.DisclosurePermit{}, packet.ErrLost
	}
	return permit, err
}

// StillNeedsFile reports whether a balai that got the file under a transfer that has ended is responsible for the
// case, or must pass on what it gets. It need not once the case has stayed here or come back: from then on this balai
// serves whoever is responsible.
func (svc *Rules) StillNeedsFile(tx domain.Tx, rec record.Record, balai domain.BalaiCode) (bool, error) {
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	if err != nil || owner == balai {
		return err == nil, err
	}
	if owner == svc.cfg.Balai || rec.HasFailed() && rec.To == balai {
		return false, nil
	}
	if rec.Case == "" {
		return true, nil
	}
	cameBack := false
	err = stored.EachID(tx, table.CaseHandoffs, rec.Case, "", func(id string) (bool, error) {
		later, _, err := record.Load(tx, domain.HandoffID(id))
		cameBack = later.Box == referral.In && later.Stage == ledger.Received.String() && later.Epoch > rec.Epoch
		return !cameBack, err
	})
	return !cameBack, err
}

// MayFetch decides by the ledger who gets what.
func (svc *Rules) MayFetch(caller domain.BalaiCode, id ledger.ID, part string) (r packet.Recipient, err error) {
	var h ledger.Handoff
	var known, isMember bool
	var has ledger.NodeID
	isCatchingUp := svc.cfg.Replica.IsCatchingUp()
	err = svc.cfg.Ledger.View(func(v ledger.View) error {
		h, known = v.Handoff(id)
		k, _ := v.Custody(h.Case)
		has = k.Owner
		m, _ := v.Member(ledger.NodeID(caller))
		r = packet.Recipient{Code: caller, Seal: m.Seal}
		isMember = m.Standing.MayAct()
		return nil
	})
	if err != nil {
		return r, fmt.Errorf("read the ledger: %w", err)
	}
	if !isMember && isCatchingUp {
		return r, replica.ErrNotSeenYet
	}
	self, other := ledger.NodeID(svc.cfg.Balai), ledger.NodeID(caller)
	ok := false
	switch h.Stage {
	case ledger.Accepted, ledger.Departed, ledger.Cancelling:
		ok = part == packet.PartPacket && h.From == self && h.To == other
	case ledger.Received:
		ok = h.From == self && h.To == other
	}
	if part == packet.PartCopy { // for the current owner of the case
		ok = replica.HeldFile(h, self) && has == other
	}
	if part == packet.PartChanges {
		if isMember && (!known || h.Side(other) != 0 && !h.Stage.Ended() && !replica.HeldFile(h, h.To)) {
			return r, replica.ErrNotSeenYet // NotFound would end the request, and 1.0 would take it for the answer of an earlier release
		}
		ok = replica.HeldFile(h, self) && (has == other || replica.HeldFile(h, other))
	}
	if part == packet.PartDocument { // releaseDocument decides about each
		ok = replica.HeldFile(h, self) && (has == other || replica.HeldFile(h, other) || svc.awaitsConfirmation(id, caller))
	}
	if !known || !isMember || !ok || h.Kind != ledger.Transfer {
		return r, packet.ErrNotFound
	}
	return r, nil
}
