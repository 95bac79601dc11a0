package main

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

// terminalAt returns a function that runs a command until it prints what is wanted.
func terminalAt(t *testing.T, c *nodetest.Cluster, balai, login string) func(line, want string) string {
	token := tokenOf(t, c.Of(balai), login)
	return func(line, want string) (found string) {
		t.Helper()
		args := append([]string{"--lang", "en", "--url", c.Of(balai).URL(), "--token-file", token}, strings.Fields(line)...)
		c.WaitFor(line+" to print "+want, func() bool {
			var out bytes.Buffer
			if run(t.Context(), args, strings.NewReader(""), &out, &out) != exit.OK {
				t.Fatalf("%s: %s", line, &out)
			}
			found = regexp.MustCompile(want).FindString(out.String())
			return found != "" || want == ""
		})
		return found
	}
}

// The order and its progress travel between real nodes. Then the case follows, and the device
// goes on where it was.
func TestWorkshopCoursesAndSitesByTheCommandLine(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := terminalAt(t, c, "SRK", "head"), terminalAt(t, c, "MGL", "worker")
	rizal := c.Of("MGL").Open("Rizal", nil)
	srk("device promise kursi_roda --days 21", "kursi_roda +21")
	srk("directory set --capabilities braille", "braille")
	srk("directory set --mode OSS", "OSS")
	mgl("directory show SRK", "(?s)OSS.*braille.*0 waiting, 21 days")
	mgl("directory list", "SRK.*OSS")
	ref := mgl("device ask Rizal kursi_roda", `AB-\w+`)
	ref = mgl("device order "+ref+" SRK --measures 32cm", `AB-\w+`)
	srk("device list", ref+" +MGL")
	srk("device change "+ref+" --step dibuat", "32cm")
	mgl("device list --csv", rizal.Number+".(Kursi roda.Dibuat|Wheelchair.Made)")
	mgl("device show "+ref, "SRK taken")

	mgl("course add Pijat --trade pijat --from 2020-01-01 --until 2099-01-01 --places 3", "3/3")
	mgl("course enrol Pijat Rizal", "Rizal, mengikuti")
	mgl("course show Pijat --csv", rizal.Number+".(Mengikuti|Attending)")
	mgl("course change Pijat --places 4", "3/4")

	offer := c.Of("MGL").Offer(rizal.ID, "SRK", nil)
	c.Of("SRK").WaitStage(offer.ID, "offered")
	srk("handoff accept "+string(offer.ID), "")
	c.WaitFor("the file", func() bool { return c.Of("SRK").Handoff(offer.ID).Packet == "here" })
	srk("handoff receive "+string(offer.ID), "")
	mgl("course list", "4 +4")
	ref = srk("device list", `AB-\w+ +Rizal +kursi_roda +dibuat`)[:len(ref)]
	srk("today", "Rizal.*choose a workshop")
	srk("device change "+ref+" --step dicoba", "32cm")
	srk("device list --show dicoba", "Rizal")

	srk("site check Manahan --day 2020-01-01 --repair ramp --absent parkir,energi "+
		"--good toilet,ubin_pemandu,juru_isyarat,pegangan,sampah,air,ruang_hijau", "ramp +perlu perbaikan")
	srk("today", "yearly check")
	srk("site list --csv --show perbaikan", "Manahan.*2020-01-01.*(Perlu perbaikan|Needs repair)")
	srk("site drop Manahan", "")
	c.Check()
}
