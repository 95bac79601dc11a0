package installer

import (
	"crypto/ed25519"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/buildinfo"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
)

// A node can name any council, and so any commit.
func TestAContainerShowsNoCommitBeforeTheOfficersAreCompared(t *testing.T) {
	defer func(was string) { buildinfo.Committed = was }(buildinfo.Committed) // so this test is not parallel
	buildinfo.Committed = "2020-01-01T00:00:00Z"
	text, deb := upgradetest.Release(t, "v5", time.Now(), []byte("program"))
	officers := multisig.Council{Federation: "f", K: 1}
	approval := officers.Text(upgrade.ForRelease(officers), text).Sign(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)))
	officers.Officers = []string{approval.Officer}
	releases := client.ProgramReleases{Council: client.Council(officers), Items: []client.ProgramRelease{{
		State: upgrade.Signed, Text: text, Approvals: []client.OfficerApproval{client.OfficerApproval(approval)},
		Here: map[string]int64{upgrade.Platform: int64(len(deb))},
	}}}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var answer any = struct{}{}
		if strings.HasSuffix(r.URL.Path, "/releases") {
			answer = releases
		}
		_ = terminal.WriteJSON(w, answer)
	}))
	defer server.Close()

	for heard, want := range map[string]string{"": "--fingerprint", "0000": "differ", officers.Fingerprint(): "replace the image"} {
		var screen strings.Builder
		a := New(cli.New([]string{"--lang", "en"}, strings.NewReader("token\n"), &screen, &screen))
		a.URL, a.TokenFile, a.NoInput = server.URL, "-", true
		err := a.lookAtUpgrade(t.Context(), staging{program: "/serasi"}, upgrading{officers: heard})
		shown := strings.Contains(screen.String(), "git checkout")
		if err == nil || !strings.Contains(err.Error(), want) || shown != (heard == officers.Fingerprint()) {
			t.Errorf("with %q: %v\n%s", heard, err, &screen)
		}
	}
}
