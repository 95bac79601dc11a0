package integration_test

import (
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/tests/nodetest"
)

// promisedLoss is how much work deploy/guide/reference/backup-peers.md allows a fire to destroy.
const promisedLoss = 2 * time.Minute

func saysBackedUp(b *nodetest.Balai) bool {
	return slices.ContainsFunc(b.Checkup().Readiness, func(i health.ReadinessItem) bool {
		return i.ID == health.ItemBackupPeers && i.State == health.ItemOK
	})
}

// burn holds the health report to its word. It destroys a disk amid the work, after the network has dropped all
// packets for a while, and restores the balai from its backup peers. Check then wants all that was acknowledged
// until promisedLoss before the report last said that the balai was backed up. Nothing reaches the peers during
// the outage, so a fire at that moment would have lost the same.
func (h *history) burn(outage time.Duration) func() {
	b := h.unlucky
	h.awaitVoters()
	h.await(b.Code+" to say that it is backed up", func() bool { return saysBackedUp(b) })
	lastSaid := time.Now()
	h.Silence(b.Code)
	for end := time.Now().Add(outage); time.Now().Before(end); {
		h.work(time.Second)
		if saysBackedUp(b) {
			lastSaid = time.Now()
		}
	}
	h.logf("  %s last said %v ago that it was backed up", b.Code, time.Since(lastSaid).Round(time.Second))
	h.Kill(b.Code)
	h.leader()
	promised := h.MarkAt(lastSaid.Add(-promisedLoss))
	_, err := b.ComeBack(nodetest.Comeback{Key: h.backups[0], Inviter: h.neighbour(b), Kept: promised})
	h.must(err)
	b.Start()
	h.awaitRecovery()
	b.CheckOwnNotes() // now, because a later restore from a file may lose them by right
	return nil
}
