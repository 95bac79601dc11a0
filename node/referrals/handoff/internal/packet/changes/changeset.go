package changes

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// changesLine begins a packet that holds a changeSet. It is always in packet.FormatRecord.
const changesLine = "SERASI changes 1\n"

// A changeSet is all that a case has gained at one balai since its file was packed, as far as another may have it.
// Each set replaces the one before, so a lost or repeated one does no harm.
type changeSet struct {
	caseload.Addenda
	Digest  string                        `json:"digest"`
	Groups  []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
	Death   record.DeathClaim             `json:"death,omitzero"`
	Journey journey                       `json:"journey,omitzero"`
	Partial bool                          `json:"partial,omitempty"` // entries are held back, or awaited from the balai before

	Heard      []domain.ConfidentialityGroup `json:"heard,omitempty"`      // the groups that its author has from the recipient
	LostGroups int                           `json:"lostGroups,omitempty"` // Groups is a guess: see domain.Case.GroupsBeforeRestore

	Unrestricted bool `json:"unrestricted,omitempty"` // see restriction.go

	// DeathWritten is no part of Death, which every release must give the same fingerprint.
	DeathWritten time.Time `json:"deathWritten,omitzero"`
}

// journey is how far the transfer has come, as the author of a set knows it without the ledger.
type journey struct {
	Departed time.Time `json:"departed,omitzero"`
	Arrived  time.Time `json:"arrived,omitzero"`
	Ended    bool      `json:"ended,omitempty"`
}

// isLast reports whether the sender's staff have stopped caring for the person.
func (j journey) isLast() bool { return j.Ended || !j.Departed.IsZero() || !j.Arrived.IsZero() }

// careContinues reports whether the author keeps the transfer in the state referral.LapseInCare.
func (j journey) careContinues() bool { return j.Ended && !j.Arrived.IsZero() }

// check returns what is wrong with s, which another balai made.
func (s changeSet) check() error {
	hasTooManyGroups := max(len(s.Groups), len(s.Heard)) > domain.MaxCodes
	if !domain.IsID(s.Digest) || s.Death.Day != "" && !s.Death.Day.Valid() || hasTooManyGroups {
		return packet.ErrMalformed
	}
	return domain.JoinFieldErrors(s.Check()...)
}

// outgoing are the changes of a case for one balai.
type outgoing struct {
	set      changeSet // what may leave
	sent     entries   // its entries
	all      entries   // also those that may not
	revision uint64    // of the case
}

// outgoingTo works out the changes that a balai gets under the transfer rec. The caller has checked that it may ask.
func (svc *Service) outgoingTo(tx domain.Tx, rec record.Record, to domain.BalaiCode) (outgoing, error) {
	out := outgoing{set: changeSet{Addenda: caseload.Addenda{Handoff: rec.ID}}}
	id, owed, err := svc.owedTo(tx, rec, to)
	if err != nil {
		return out, err
	}
	if rec.HasUnmarkedEntries {
		owed.Since = sinceEver
	}
	if id != "" {
		if out, err = svc.collect(tx, rec, to, id, owed); err != nil {
			return out, err
		}
	}
	out.set.Journey = journey{Ended: rec.HasEnded()}
	if rec.Box == referral.Out && to == rec.To && !rec.HasFailed() {
		out.set.Journey.Departed = rec.Departed
	}
	if !rec.IsOver() && rec.Left.IsZero() {
		out.set.Journey.Arrived = rec.Arrived
	}
	j := out.set.Journey
	out.set.Digest = out.sent.digest(rec, j.Departed.Unix(), j.Arrived.Unix(), j.Ended, out.set.Partial)
	return out, nil
}

// owedTo returns the case whose changes a balai gets, or "" if it gets none. After the end they go only towards
// the responsible balai: to itself, or to the one that received the case here and must pass them on.
func (svc *Service) owedTo(tx domain.Tx, rec record.Record, to domain.BalaiCode) (domain.CaseID, caseload.Owed, error) {
	owed := caseload.Owed{Handoff: rec.ID, Has: rec.Docs}
	row, err := lateRowOf(tx, rec.Handle)
	if err != nil {
		return "", owed, err
	}
	id := rec.Case
	if rec.HasEnded() && row.Case != "" {
		id, owed.Since = row.Case, row.Since
	}
	if id == "" || rec.Erased {
		return "", owed, nil
	}
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) {
		return "", owed, nil
	}
	if err != nil || !rec.HasEnded() {
		return id, owed, err
	}
	if rec.SharesChanges() && to == rec.Other() {
		if rec.Box == referral.Out { // the case is open here again, so its new entries are not marked as addenda
			owed.Since = rec.Created
		}
		return id, owed, nil
	}
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	passesOn := to == rec.Other() && !rec.LeftCopyBehind()
	if err != nil || owner == svc.cfg.Balai || to != owner && !passesOn {
		return "", owed, err
	}
	if row.Case != "" {
		took, _, err := record.Load(tx, c.Handoff)
		owed.Has = took.Docs
		return id, owed, err
	}
	return id, owed, nil
}

func (svc *Service) collect(
	tx domain.Tx, rec record.Record, to domain.BalaiCode, id domain.CaseID, owed caseload.Owed,
) (out outgoing, _ error) {
	permit, err := svc.cfg.Disclosure.ToCustodian(tx, id, to) // what may not leave is taken out below
	if err != nil {
		return out, err
	}
	b, err := svc.cfg.Cases.Export(tx, permit)
	if err != nil {
		return out, err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return out, err
	}
	if out.set, err = setOf(tx, rec, b, to, owed); err != nil {
		return out, err
	}
	out.set.Death, out.revision = p.Changes.Death.Of(b.Case), b.Case.Revision
	out.set.Heard, out.set.LostGroups = p.Changes.Groups, permit.Case().GroupsBeforeRestore()
	if out.set.Unrestricted, err = isUnrestricted(tx, rec, b.Case); err != nil {
		return out, err
	}
	out.all = entriesOf(out.set, to)
	scope, err := svc.cfg.Disclosure.ScopeOfChanges(tx, rec)
	if err != nil {
		return out, err
	}
	out.set = out.set.within(scope)
	if p.Changes.Told {
		if err := svc.endWarning(&out.set, rec, b.Case); err != nil {
			return out, err
		}
	}
	if err := out.set.addDeathWritten(tx, permit.Case()); err != nil {
		return out, err
	}
	out.sent = entriesOf(out.set, to)
	isWithheld := len(out.all.without(out.sent.fingerprints()).without(p.Changes.Arrived)) > 0
	isAwaited, err := svc.awaitsEarlierBalai(tx, id, to)
	out.set.Partial = isWithheld || isAwaited
	return out, err
}

// addDeathWritten adds nothing unless the death itself may leave.
func (s *changeSet) addDeathWritten(tx domain.Tx, c domain.Case) error {
	if s.Death.Day == "" {
		return nil
	}
	entry, err := caseload.FirstDeathEntry(tx, c)
	s.DeathWritten = entry.Written
	return err
}

// setOf returns all changes of the exported case b.
func setOf(tx domain.Tx, rec record.Record, b caseload.Bundle, to domain.BalaiCode, owed caseload.Owed) (changeSet, error) {
	a, err := b.Addenda(tx, owed)
	if err != nil {
		return changeSet{}, err
	}
	if rec.Box == referral.Out && to == rec.To && !rec.Settled {
		if a, err = a.WithProtection(tx, b); err != nil {
			return changeSet{}, err
		}
	}
	if !rec.IsOver() {
		a.Letters = nil // one can still be revoked, and a copy of it could not
	}
	a.Documents = slices.DeleteFunc(a.Documents, func(d domain.Document) bool { return d.Sender == to && d.Awaited })
	// Not Groups: a case that is hidden here at the custodian's word would come back to it as being in every group.
	return changeSet{Addenda: a, Groups: b.Case.Confidentiality}, nil
}

// within returns what of s may leave. Confidentiality always does, because it only protects.
func (s changeSet) within(scope mayleave.Scope) changeSet {
	switch scope {
	case mayleave.VitalEntries:
		s.Addenda = s.Vital()
	case mayleave.NoEntries:
		s.Addenda, s.Death = caseload.Addenda{Handoff: s.Handoff}, record.DeathClaim{}
	}
	return s
}

// awaitEarlierFor is how long a balai tells the next one that it still waits for the one before.
const awaitEarlierFor = 30 * 24 * time.Hour

// awaitsEarlierBalai reports whether the case came here without the last entries of a third balai.
func (svc *Service) awaitsEarlierBalai(tx domain.Tx, id domain.CaseID, to domain.BalaiCode) (bool, error) {
	links, err := caseload.CaseHandoffsTable.Rows(tx, id)
	if err != nil {
		return false, err
	}
	for _, link := range links {
		came, _, err := record.Load(tx, link.Handoff)
		if err != nil {
			return false, err
		}
		isRecent := came.Stage == ledger.Received.String() && domain.Since(svc.cfg.Records.Now(), came.Ended) < awaitEarlierFor
		if isRecent && came.From != to && came.CopyStatus().MayLackEntries() {
			return true, nil
		}
	}
	return false, nil
}

// BaselineOfOffer returns the state of a transfer whose file b is about to be packed.
func BaselineOfOffer(tx domain.Tx, b caseload.Bundle, to domain.BalaiCode) (record.ChangeState, error) {
	var offer record.Record
	offer.ID, offer.Box, offer.To = haveNothing, referral.Out, to // it has no id yet, and no entry names it
	return baseline(tx, offer, b)
}

// baseline returns the state of a transfer whose file b has just been packed or taken in: both ends have all of it.
func baseline(tx domain.Tx, rec record.Record, b caseload.Bundle) (record.ChangeState, error) {
	set, err := setOf(tx, rec, b, rec.Other(), caseload.Owed{Handoff: rec.ID})
	switch {
	case rec.Box == referral.In: // a death that the file has not undone is news to the sender
	case b.DeathTakenBack().IsZero():
		set.Death.Day = b.Case.Died
	default: // it outranks the death in an earlier copy, which release 0.7 keeps
		set.Death.Version = 1
	}
	return record.ChangeState{
		Arrived: entriesOf(set, rec.Other()).fingerprints(),
		Groups:  b.Case.Groups(),
		Death:   set.Death,
	}, err
}
