package integration_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// offerThickCase opens a case with several documents and offers it. Colleagues take the transfer on from there.
func (h *history) offerThickCase(from, to *nodetest.Balai) (domain.Case, referral.Handoff) {
	key := fmt.Sprint("tebal-", time.Now().UnixNano())
	c, err := from.TryOpen(key, "Uji "+key)
	h.must(err)
	for i := range 6 {
		h.must(from.TryDocument(c.ID, c.Handle, strings.Repeat(fmt.Sprintln("Foto", i, key), 500)))
	}
	offer, err := from.TryOffer(c.ID, to.Code, nil)
	h.must(err)
	return c, offer
}

// acceptRecord returns the destination's copy of the case, as soon as its record is there.
func (h *history) acceptRecord(to *nodetest.Balai, id domain.HandoffID) domain.CaseID {
	lead, err := to.As("worker").Me(context.Background())
	h.must(err)
	h.await("the offer to be accepted", func() bool { return to.TryAct(id, "accept", map[string]any{"worker": lead.User}) == nil })
	h.await("the record", func() bool { return to.Handoff(id).Case != "" })
	return to.Handoff(id).Case
}

// sendDocumentsSlowly leaves documents in flight for minutes, so that the next faults meet them. One end is the
// balai that loses its disk.
func (h *history) sendDocumentsSlowly() func() {
	h.awaitRecovery()
	h.goHome()
	defer h.goToWork()
	ends := []*nodetest.Balai{h.unlucky, h.neighbour(h.unlucky)}
	i := h.dice.IntN(len(ends))
	from, to := ends[i], ends[1-i]
	until := time.Now().Add(4 * time.Minute)
	to.At("document.stored", func() { virtual.Sleep(min(20*time.Second, time.Until(until))) })
	c, offer := h.offerThickCase(from, to)
	if from == h.unlucky { // a restore from this one must still send them all
		h.backups = append(h.backups, from.BackupAgain(h.backups[0]))
	}
	there := h.acceptRecord(to, offer.ID)
	h.must(to.TryAct(offer.ID, "receive", map[string]any{"form": nodetest.Record}))
	for _, p := range h.people {
		if p.at == to { // who may offer it onward
			p.cases = append(p.cases, domain.Case{ID: there, Handle: c.Handle})
		}
	}
	return nil
}

// rebuildFromCopy has the source forget a case that it has offered, and the destination write into its copy.
// After the cancellation, the rebuilt case must have that note.
func (h *history) rebuildFromCopy() func() {
	h.awaitVoters()
	h.goHome()
	defer h.goToWork()
	from, to := h.unlucky, h.neighbour(h.unlucky)
	from.Stop()
	before := from.Image()
	h.start(from)
	h.awaitRecovery()
	c, offer := h.offerThickCase(from, to)
	there := h.acceptRecord(to, offer.ID)
	from.Stop()
	from.PutBack(before)
	h.start(from)
	h.awaitVoters()
	h.await("the rebuilt case", func() bool { return from.Handoff(offer.ID).Case != "" })
	rebuilt := from.BackupAgain(h.backups[0])
	h.must(to.TryNote("salinan-"+c.Handle, there, c.Handle, "Catatan pada salinan "+c.Handle))
	from.Stop()
	from.Restore(rebuilt)
	from.Start()
	h.awaitRecovery()
	h.must(from.TryAct(offer.ID, "cancel", map[string]any{"reason": "gagal berangkat"}))
	h.await("the cancellation", func() bool { return to.TryAct(offer.ID, "confirm-cancel", map[string]any{}) == nil })
	return nil
}
