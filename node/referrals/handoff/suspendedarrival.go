package handoff

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// After a restore, confidential files are closed until a backup peer has answered or two people have reviewed access.
// A person who arrives meanwhile must be let in all the same. So whoever holds the grant can note her arrival and
// receive her, and sees only what that takes.

// forArrival returns by with ForCare, if only the suspension keeps them from a transfer that brings somebody here.
func (svc *Service) forArrival(by domain.Actor, id domain.HandoffID) domain.Actor {
	if !by.AwaitsPeer() {
		return by
	}
	// If this fails, the use case meets the same error and reports it.
	_ = svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		rec, err := record.Need(tx, id)
		if err != nil {
			return err
		}
		bringsSomebody := rec.Kind == referral.Transfer && rec.Box == referral.In && rec.Accepted
		by.ForCare = bringsSomebody && svc.permissions.MayRead(tx, by, rec) != nil
		return nil
	})
	return by
}

// shownTo returns h, or only what receiving the person takes if forArrival has let by in.
func shownTo(by domain.Actor, h referral.Handoff) referral.Handoff {
	if !by.ForCare {
		return h
	}
	narrow := referral.Handoff{
		ID: h.ID, Kind: h.Kind, Box: h.Box, From: h.From, To: h.To, Case: h.Case, Stage: h.Stage, Ticks: h.Ticks,
		Created: h.Created, Deadline: h.Deadline, Planned: h.Planned, Arrived: h.Arrived, Ended: h.Ended,
		Residential: h.Residential, NoDeparture: h.NoDeparture, Packet: h.Packet, Pending: h.Pending, Trouble: h.Trouble,
		OwnSheet: true,
	}
	if receive := ledger.Receive.String(); slices.Contains(h.Actions, receive) {
		narrow.Actions = []string{receive}
	}
	if slices.Contains(h.MayNote, referral.NoteArrived) {
		narrow.MayNote = []referral.NoteKind{referral.NoteArrived}
	}
	if s := h.Summary; s != nil {
		narrow.Summary = &referral.Summary{Initials: s.Initials, AgeBand: s.AgeBand, Sex: s.Sex, Dangers: s.Dangers}
	}
	return narrow
}
