package browser_test

import (
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/nodetest/release"
	"serasi/testdata/long"
)

// Three balai install the previous release's package, and upgrade by the guide while a person is on the road.
func TestTheUpgradeOnThePackage(t *testing.T) {
	long.ProofOnly(t)
	const name, needsABed = "Paimin Contoh", "1"
	w := newPilot(t)
	newDist := w.dist
	w.dist = release.Packages(t, release.Previous(t))
	srk, mgl, gwa := w.newBalai("SRK"), w.newBalai("MGL"), w.newBalai("GWA")
	all := []*pilotBalai{mgl, srk, gwa}
	srk.found()
	mgl.join(srk, exitUnready)
	gwa.join(srk, 0)
	handoff := mgl.offer(name, gwa, needsABed)
	gwa.accept(handoff)
	mgl.submitStep(handoff, "/berangkat", map[string]string{"form.handedBy": "Dewi Contoh", "form.belongings": "satu tas"})
	w.until("the departure", func() bool { return gwa.browse(gwa.head, handoff).says("Dalam perjalanan") })

	version := srk.publish(newDist)
	for _, b := range all {
		b.upgradeTo(version)
	}
	gwa.browse(gwa.head, "/").see("Dalam perjalanan dari")
	gwa.receive(handoff, name, "Tidak ada keluhan", "Sesuai daftar")
	for _, b := range all {
		w.until("the handover in the ledger of "+b.code, func() bool { return strings.Contains(b.server.Run("serasi ledger log"), " receive ") })
		b.server.Run("serasi ledger verify")
	}
}

// publish has the officers sign what make dist has built, and returns its version.
func (b *pilotBalai) publish(dist string) string {
	b.carry(filepath.Join(dist, "*"), filepath.Join(b.home(), "bin", "dist"))
	version := lastMatch(`(?m)^version (\S+)`, b.read(filepath.Join(dist, "RELEASE")))
	lines := b.block("Signing a release", 5)[2:] // the first two build it
	b.run(lines[0])
	b.decide("rilis.permintaan", lines[1], version)
	b.run(lines[2])
	b.officersFingerprint = lastMatch(`another balai: (.*)`, b.server.Run("serasi --lang en release list 2>&1"))
	return version
}

func (b *pilotBalai) upgradeTo(version string) {
	b.until("the release at "+b.code, func() bool {
		list := b.server.Run("serasi release list")
		return strings.Contains(list, version) && strings.Contains(list, "GWA, MGL, SRK")
	})
	for _, line := range b.block("Upgrading", 3) {
		b.run(line)
	}
	for _, ask := range []string{"serasi version", "serasi status || true"} { // its exit code is about health
		if said := b.server.Run(ask); !strings.Contains(said, version) {
			b.t.Errorf("%s at %s: %s", ask, b.code, said)
		}
	}
}
