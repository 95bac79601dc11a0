package changes

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// Two digests that name no set.
const (
	haveNothing = "00000000000000000000000000000000"
	needNothing = "ffffffffffffffffffffffffffffffff" // the person was erased at the balai that asks
)

// Serve answers a balai that asks for changes, and says in name which it has. If it has all, that is its
// confirmation, and the error is packet.ErrNotYet, which stands for an empty answer.
func (svc *Service) Serve(ctx context.Context, caller domain.BalaiCode, name packet.Name) (packet.SealedFile, error) {
	to, err := svc.cfg.Recipients.MayFetch(caller, name.Handoff, packet.PartChanges)
	if err != nil {
		return packet.SealedFile{}, err
	}
	if err := svc.cfg.Replica.Writable(); err != nil { // until then it does not know what was withdrawn
		return packet.SealedFile{}, err
	}
	var rec record.Record
	var out outgoing
	var isNews bool
	err = svc.cfg.Store.View(func(tx domain.Tx) (err error) {
		if rec, out, err = svc.asked(tx, name.Handoff, caller); err != nil {
			return err
		}
		isNews, err = svc.confirmsAnew(tx, rec, caller, out)
		return err
	})
	switch {
	case err != nil:
		return packet.SealedFile{}, err
	case name.Have != out.set.Digest && name.Have != needNothing:
		return svc.seal(ctx, rec, to, out)
	case isNews:
		err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error { return svc.confirm(tx, name, caller) })
	}
	if err != nil {
		return packet.SealedFile{}, err
	}
	return packet.SealedFile{}, packet.ErrNotYet
}

// asked returns the transfer that a request names, and the changes for the balai that asks.
func (svc *Service) asked(tx domain.Tx, id ledger.ID, caller domain.BalaiCode) (record.Record, outgoing, error) {
	rec, found, err := record.Load(tx, domain.HandoffID(id.String()))
	if err != nil {
		return rec, outgoing{}, err
	}
	if !found || !rec.HasEnded() && (caller != rec.Other() || !rec.Accepted) {
		return rec, outgoing{}, replica.ErrNotSeenYet
	}
	out, err := svc.outgoingTo(tx, rec, caller)
	return rec, out, err
}

// confirmsAnew reports whether a confirmation of out would change a row. Most only repeat the last one.
func (svc *Service) confirmsAnew(tx domain.Tx, rec record.Record, caller domain.BalaiCode, out outgoing) (bool, error) {
	_, isOwed, err := svc.lateRowFor(tx, rec, caller)
	if err != nil || isOwed || caller != rec.Other() || rec.Erased {
		return isOwed, err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	return p.Changes.Confirmed != out.set.Digest, err
}

// lateRowFor returns the row of late addenda that a confirmation of caller settles.
func (svc *Service) lateRowFor(tx domain.Tx, rec record.Record, caller domain.BalaiCode) (record.LateAddenda, bool, error) {
	row, err := record.LateAddendaTable.Row(tx, domain.NodeOwner, rec.Handle)
	if err != nil {
		return row, false, err
	}
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	return row, rec.HasEnded() && row.Case != "" && row.To == "" && caller == owner, err
}

// confirm notes that a balai has stored all changes. It works them out again, because more may have been written.
func (svc *Service) confirm(tx domain.Tx, name packet.Name, caller domain.BalaiCode) error {
	rec, out, err := svc.asked(tx, name.Handoff, caller)
	if err != nil {
		return err
	}
	if name.Have != out.set.Digest && name.Have != needNothing {
		return packet.ErrBeingSealed
	}
	row, isOwed, err := svc.lateRowFor(tx, rec, caller)
	if err != nil {
		return err
	}
	if isOwed {
		row.To = caller
		if err := record.LateAddendaTable.Put(tx, domain.NodeOwner, rec.Handle, row); err != nil {
			return err
		}
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	state := &p.Changes
	endTaskToPhone(&rec, caller)
	if caller != rec.Other() {
		return putBoth(tx, rec, p)
	}
	stillMissing := out.all.without(state.Arrived).without(out.sent.fingerprints())
	state.Arrived = out.all.without(stillMissing.fingerprints()).fingerprints()
	state.Confirmed, state.Announced = out.set.Digest, out.set.Digest
	state.Missing, state.Withheld, state.Revision = stillMissing.kinds(), len(stillMissing) > 0, out.revision
	if len(stillMissing.vital()) == 0 {
		rec.Withheld, state.Phoned = time.Time{}, ""
		p.DangerUnheard = p.DangerUnheard && !(p.DangerHeld && rec.Place().HasLeftSender()) // the signs have gone with the changes
	}
	rec.Settled = rec.IsOver()
	if err := svc.dropSealed(&rec); err != nil {
		return err
	}
	return putBoth(tx, rec, p)
}

func putBoth(tx domain.Tx, rec record.Record, p record.Correspondence) error {
	if rec.Held != "" {
		if err := record.PutCorrespondence(tx, rec, p); err != nil {
			return err
		}
	}
	return record.Put(tx, rec)
}

func (svc *Service) dropSealed(rec *record.Record) error {
	file, found := rec.Ready[packet.PartChanges]
	if !found {
		return nil
	}
	delete(rec.Ready, packet.PartChanges)
	return svc.cfg.Files.DropPacket(file.Name)
}

// seal keeps a set as a sealed file, so that a download that was cut off goes on with the same bytes.
func (svc *Service) seal(ctx context.Context, rec record.Record, to packet.Recipient, out outgoing) (packet.SealedFile, error) {
	digest, err := hex.DecodeString(out.set.Digest)
	if err != nil {
		return packet.SealedFile{}, err
	}
	version := binary.BigEndian.Uint64(digest)
	ready, found := rec.Ready[packet.PartChanges]
	if found && ready.Revision == version && ready.Key == ledger.KeyIDOf(to.Seal).String() && svc.cfg.Packets.IsIntact(ready) {
		return ready, nil
	}
	file := "out-" + string(rec.ID) + "-" + packet.PartChanges
	if _, busy := svc.cfg.Packets.Sealing.LoadOrStore(file, true); busy {
		return packet.SealedFile{}, packet.ErrBeingSealed
	}
	defer svc.cfg.Packets.Sealing.Delete(file)

	set := out.set
	set.Documents = packet.WithoutBlobs(set.Documents)
	write := packet.Writer(changesLine, set)
	address := svc.cfg.Replica.AddressOf(rec.LedgerID(), svc.cfg.Balai, to.Code, packet.PartChanges)
	if ready, err = svc.cfg.Packets.SealFile(ctx, file, write, to, address); err != nil {
		return packet.SealedFile{}, err
	}
	ready.Revision = version
	svc.cfg.FailPoint("changes.sealed")
	err = svc.cfg.Records.Update(ctx, rec.ID, func(tx domain.Tx, rec record.Record) error {
		return svc.noteSealed(tx, rec, to.Code, set, ready)
	})
	if err != nil {
		return packet.SealedFile{}, errors.Join(err, svc.cfg.Files.DropPacket(file))
	}
	return ready, nil
}

func (svc *Service) noteSealed(tx domain.Tx, rec record.Record, to domain.BalaiCode, set changeSet, file packet.SealedFile) error {
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if set.Death.Outranks(p.Changes.Death) { // from now on, to take it back is a newer claim
		p.Changes.Death = set.Death
	}
	if rec.Ready == nil {
		rec.Ready = map[string]packet.SealedFile{}
	}
	rec.Ready[packet.PartChanges] = file
	if err := putBoth(tx, rec, p); err != nil {
		return err
	}
	if len(set.Documents) > 0 {
		if err := svc.cfg.Documents.AwaitConfirmation(tx, rec, to, packet.IdsOf(set.Documents)...); err != nil {
			return err
		}
	}
	if set.Empty() {
		return nil
	}
	return svc.cfg.Records.Audit(tx, "send file", packet.PartChanges, rec)
}

// DeliveryOf tells the sender of a transfer what the destination lacks. It is zero unless changes follow now.
func (svc *Service) DeliveryOf(tx domain.Tx, rec record.Record, p record.Correspondence) (referral.Delivery, error) {
	if rec.Box != referral.Out || !rec.SharesChanges() {
		return referral.Delivery{}, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if err != nil {
		return referral.Delivery{}, err
	}
	state := p.Changes
	needsUpgrade := svc.cfg.Releases.Of(rec.To) == peer.NeedsUpgrade
	d := referral.Delivery{To: rec.To, Missing: slices.Clone(state.Missing), Phone: svc.cfg.DutyPhone(rec.To)}
	if state.Confirmed == "" {
		d.Missing = slices.Insert(d.Missing, 0, referral.ChangeFile)
	}
	if len(d.Missing) == 0 && state.Revision != c.Revision && c.Revision != rec.FrozenRevision { // written a moment ago
		d.Missing = []referral.ChangeKind{referral.ChangeOther}
	}
	outage := svc.outageOf(rec.To)
	switch {
	case len(d.Missing) == 0:
	case needsUpgrade:
		d.Cause = referral.CauseOlderRelease
	case outage.Cause != "":
		d.Cause, d.Since = outage.Cause, outage.Since
	case state.Withheld:
		d.Cause = referral.CauseWithheld
	default:
		d.Cause = referral.CauseEntriesPending
	}
	return d, nil
}
