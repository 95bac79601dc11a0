package handoff

import (
	"context"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/replication/ledger"
)

// A sealed file dies with the disk of the balai that packed it. Both ends then know
// it and know what to do next, and nothing waits for it.

// noteLostAtSource notes at the source that the other end has asked for a sealed file in
// vain.
func (svc *Service) noteLostAtSource(ctx context.Context, id casework.HandoffID) error {
	return svc.withRecord(ctx, id, func(tx casework.Tx, rec record) error {
		if rec.ended() {
			return nil
		}
		rec.Packet = packetLost
		switch {
		case rec.Case != "":
			rec.Trouble = inWords(errLostHere)
		case rec.Trouble == "":
			rec.Trouble = inWords(casework.Conflict.Because("the whole file was lost with the disk of this balai: cancel, and register the person anew if no balai has a copy"))
		}
		return putRecord(tx, rec)
	})
}

// errLostHere is shown at the source, which can offer the case again.
var errLostHere = casework.Conflict.Because("the sealed file was lost with the disk of this balai: cancel, and offer again")

// errLostThere is shown at the destination, which waits for a file that will not come.
var errLostThere = casework.Conflict.Because("the sealed file was lost with the disk of the balai that sends it: ask it to cancel and to offer again")

// noteLostAtDestination notes at the destination that the file will not come. An arrival that
// waited for it is refused, and whoever recorded it is told. If the ledger says that the case
// is here already, the balai that had it before are asked for their copies.
func (svc *Service) noteLostAtDestination(ctx context.Context, id casework.HandoffID) error {
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		rec, err := needRecord(tx, id)
		if err != nil || !rec.wantsPacket() {
			return err
		}
		rec.Packet, rec.Trouble = packetLost, inWords(errLostThere)
		if rec.Stage == ledger.Received.String() {
			if rec.Trouble, err = svc.recoverLostFile(tx, rec); err != nil {
				return err
			}
		}
		waiting, err := pendingOf(tx, func(r outRow) bool { return r.Handoff == id && r.act() == ledger.Receive })
		for _, r := range waiting {
			err = errors.Join(err, svc.reject(tx, r, inWords(errLostThere)), svc.tellRefused(tx, r))
		}
		if rec.missesFile() {
			svc.scheduleFetch(tx, casework.HandoffID(lostErrand+id))
		}
		return errors.Join(err, putRecord(tx, rec))
	})
}

// missesFile reports whether a person may still come here whose file was lost.
func (r record) missesFile() bool {
	return r.Box == referral.In && r.Packet == packetLost && !r.ended()
}

// errStillLost makes the fetch loop ask again later.
var errStillLost = errors.New("handoff: the file is lost still")

// askAgain asks the source for a lost file from time to time. Its old disk may have been
// found. Or it has lost another disk and forgotten the loss, and the request tells its people
// again.
func (svc *Service) askAgain(ctx context.Context, id casework.HandoffID) (from casework.BalaiCode, err error) {
	rec, err := svc.recordNow(id)
	if err != nil || !rec.missesFile() {
		return rec.From, err
	}
	sealed, err := svc.download(ctx, incomingPart{id, rec.From, "in-" + string(id), string(id)})
	if errors.Is(err, ErrLost) {
		return rec.From, errStillLost
	}
	if err != nil {
		return rec.From, err
	}
	return rec.From, errors.Join(sealed.Close(), svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		rec, err := needRecord(tx, id)
		if err != nil || !rec.missesFile() {
			return err
		}
		rec.Packet, rec.Trouble = packetFetching, ""
		svc.scheduleFetch(tx, id)
		return putRecord(tx, rec)
	}))
}

// recoverLostFile looks for copies of the file of a case that is here by the ledger, and
// returns what people read meanwhile.
func (svc *Service) recoverLostFile(tx casework.Tx, rec record) (string, error) {
	known, err := svc.custodies(rec.Handle)
	if err != nil || known[rec.Handle].Owner != ledger.NodeID(svc.cfg.Balai) {
		return "", err // it has moved on, and what is lost is old
	}
	n, err := svc.requestCopies(tx, rec)
	if n == 0 {
		return inWords(casework.Conflict.Because("the file was lost, and no other balai had it: register the person anew")), err
	}
	return inWords(casework.Conflict.Because("the file was lost; the balai that had it before are asked for their copies")), err
}

// rebuildForgotten asks for copies of the cases that this balai has offered and still answers for, but does not have.
// A restore does so too, but a machine that was reverted to an earlier day does not know that it was.
func (svc *Service) rebuildForgotten(ctx context.Context) error {
	forgotten, err := svc.recordsNow(func(r record) bool { return r.Forgot && r.Accepted && r.Case == "" && r.Trouble == "" && !r.Erased })
	if err != nil || len(forgotten) == 0 {
		return err
	}
	var lost []record
	err = svc.cfg.Store.View(func(tx casework.Tx) error {
		for _, rec := range forgotten {
			missing, err := svc.isMissingHere(tx, rec.Handle)
			if err != nil {
				return err
			}
			if missing {
				lost = append(lost, rec)
			}
		}
		return nil
	})
	if err != nil || len(lost) == 0 {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		_, err := svc.requestCopies(tx, lost...)
		return err
	})
}

// isMissingHere reports whether this balai answers for a case that is neither here nor being fetched.
func (svc *Service) isMissingHere(tx casework.Tx, handle string) (bool, error) {
	owner, err := svc.ownerOf(handle)
	if err != nil || owner != svc.cfg.Balai {
		return false, err
	}
	here, err1 := svc.caseOf(tx, handle)
	comes, err2 := svc.awaitsNewerFile(tx, handle, 0)
	requests, err3 := stored.Rows[partRequest](tx, table.FilesAsked, casework.NodeOwner)
	asked := slices.ContainsFunc(requests, func(a partRequest) bool { return a.Handle == handle && a.For != "" })
	return here == "" && !comes && !asked, errors.Join(err1, err2, err3)
}
