package browser_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/security"

	"serasi/node/tests/nodetest/release"
	"serasi/testdata/long"
)

// Three balai install the previous release's package, and upgrade by the guide. One person is then on the road, and one has
// arrived. The transfer of a third was cancelled on the road a month before, and nobody has recorded her return.
// Two more travel in opposite directions, and are handed over while only one of their balai has upgraded.
func TestTheUpgradeOnThePackage(t *testing.T) {
	long.ProofOnly(t)
	const traveller, newcomer, missing = "Paimin Contoh", "Wartini Prawiro", "Rosmala Harahap"
	const outbound, inbound = "Sukirman Hadi", "Nurhayati Daeng"
	w := newPilot(t)
	newDist := w.dist
	w.dist = release.Packages(t, release.Previous(t))
	srk, mgl, gwa := w.newBalai("SRK"), w.newBalai("MGL"), w.newBalai("GWA")
	all := []*pilotBalai{mgl, srk, gwa}
	srk.found()
	mgl.join(srk, exitUnready)
	gwa.join(srk, 0)
	version := srk.publish(newDist)

	cancelled := mgl.sendOff(missing, gwa)
	mgl.cancel(cancelled, gwa)
	w.until("three voters", srk.hasThreeVoters) // the only voter would ask somebody to confirm the date
	w.letPass(32*24*time.Hour, all)
	onTheRoad, arrived := mgl.sendOff(traveller, gwa), mgl.sendOff(newcomer, gwa)
	toOlder, toNewer := mgl.sendOff(outbound, gwa), gwa.sendOff(inbound, mgl)
	gwa.submitStep(arrived, "/tiba", map[string]string{"text": "lelah"})
	w.until("the arrival at the sender", func() bool { return mgl.browse(mgl.head, arrived).says("lelah") })
	senderLooksForHer := func() {
		mgl.browse(mgl.head, "/").see(missing, "Tidak ada balai yang mencatat PM ini hadir")
		mgl.browse(mgl.head, cancelled).see("Catat PM kembali")
	}
	senderLooksForHer()

	mgl.upgradeTo(version)
	gwa.receive(toOlder, outbound, "Tidak ada keluhan", "Sesuai daftar")
	mgl.receive(toNewer, inbound, "Tidak ada keluhan", "Sesuai daftar")
	for _, b := range []*pilotBalai{srk, gwa} {
		b.upgradeTo(version)
	}
	gwa.browse(gwa.head, "/").see("Dalam perjalanan dari")
	for _, b := range []*pilotBalai{mgl, gwa} {
		b.browse(b.head, onTheRoad).see("Dalam perjalanan ke")
		b.browse(b.head, arrived).see("Di Sentra")
		b.browse(b.head, cancelled).see("Dibatalkan")
	}
	senderLooksForHer()
	gwa.receive(onTheRoad, traveller, "Tidak ada keluhan", "Sesuai daftar")
	gwa.receive(arrived, newcomer, "Sesuai daftar")
	for _, b := range all {
		w.until("all four handovers in the ledger of "+b.code, func() bool {
			return strings.Count(b.server.Run("serasi ledger log --limit 100"), " receive ") == 4
		})
		b.server.Run("serasi ledger verify")
	}
}

// sendOff registers a resident, and plays the transfer until the destination knows of the departure.
func (b *pilotBalai) sendOff(name string, to *pilotBalai) (handoff string) {
	const needsABed = "1"
	handoff = b.offer(name, to, needsABed)
	to.accept(handoff)
	b.submitStep(handoff, "/berangkat", map[string]string{"form.handedBy": "Dewi Contoh", "form.belongings": "satu tas"})
	b.until("the departure", func() bool { return to.browse(to.head, handoff).says("Dalam perjalanan") })
	return handoff
}

func (b *pilotBalai) cancel(handoff string, to *pilotBalai) {
	b.submitStep(handoff, "/batalkan", nil, "Rencana berubah")
	to.submitStep(handoff, "/setuju-batal", nil)
	b.until("the cancellation", func() bool { return strings.Contains(b.server.Run("serasi ledger log"), " confirm-cancel ") })
}

// letPass moves the clocks of all servers and phones forward, while the servers are off.
func (w *pilot) letPass(span time.Duration, all []*pilotBalai) {
	const clock = "/etc/serasi/clock"
	for _, b := range all {
		b.server.Run("systemctl stop serasi")
	}
	for _, b := range all {
		b.server.Run(fmt.Sprintf("echo %s >%s; echo 'clock: %[2]s' >>/etc/serasi/serasi.yaml; systemctl start --no-block serasi", span, clock))
		b.admin.ahead, b.head.ahead = span, span
		// The browser keeps the true date, on which the server's new certificate is not valid yet.
		ask(b.head.tab, security.SetIgnoreCertificateErrors, security.SetIgnoreCertificateErrorsParams{Ignore: true})
	}
	for _, b := range all {
		w.until("a leader at "+b.code, func() bool {
			status, _ := b.server.Try("serasi status -o json") // the exit code is about health
			return lastMatch(`"leader": "(\w+)"`, status) != ""
		})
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
	if said := b.doctor(); strings.Contains(said, "key.loose") {
		b.t.Errorf("the root key of %s has lost its protection: %s", b.code, said)
	}
}
