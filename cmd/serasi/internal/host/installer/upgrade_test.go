package installer

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/upgrade"
	"serasi/node/cluster/upgrade/upgradetest"
)

// Whoever has the node's account can answer anything. The command checks for itself.
func TestUpgradeDoesNotBelieveTheNode(t *testing.T) {
	t.Parallel()
	a := New(cli.New([]string{"--lang", "en"}, strings.NewReader(""), io.Discard, io.Discard))
	day := func(n int) time.Time { return time.Date(2026, 1, n, 0, 0, 0, 0, time.UTC) }
	text, deb := upgradetest.Release(t, "v5", day(5), []byte("program"))
	c := multisig.Council{Federation: "f", K: 2}
	signed := func(text string, n int) (by []client.OfficerApproval) {
		for i := range n {
			key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{byte(i)}, ed25519.SeedSize))
			by = append(by, client.OfficerApproval(c.Text(upgrade.ForRelease(c), text).Sign(key)))
		}
		return by
	}
	for _, one := range signed(text, 3) {
		c.Officers = append(c.Officers, one.Officer)
	}
	type answer = client.ProgramReleases
	for name, tt := range map[string]struct {
		installed time.Time
		change    func(*answer)
		want      string // in the refusal; or v5; or nothing to install
	}{
		"all is true":           {day(4), func(*answer) {}, "v5"},
		"the same version":      {day(5), func(*answer) {}, ""},
		"an older one":          {day(6), func(all *answer) { all.Items[0].Made = day(7) }, ""},
		"older than the node's": {day(4), func(all *answer) { all.Made = day(6) }, ""},
		"withdrawn":             {day(4), func(all *answer) { all.Items[0].State = upgrade.Withdrawn }, ""},
		"a program of no day":   {time.Time{}, func(*answer) {}, "by hand"},
		"one signature":         {day(4), func(all *answer) { all.Items[0].Approvals = signed(text, 1) }, "1 of the 2"},
		"an officer has left":   {day(4), func(all *answer) { all.Council.Officers = c.Officers[1:] }, "1 of the 2"},
		"an earlier sitting":    {day(4), func(all *answer) { all.Council.Sitting = "later" }, "0 of the 2"},
		"another federation":    {day(4), func(all *answer) { all.Council.Federation = "g" }, "0 of the 2"},
		"nobody need sign":      {day(4), func(all *answer) { all.Council.K, all.Items[0].Approvals = 0, nil }, "0 of the"},
		"another checksum": {day(4), func(all *answer) {
			all.Items[0].Text = strings.Replace(text, upgrade.Checksum(deb), upgrade.Checksum(nil), 1)
		}, "0 of the 2"},
		"half of the package": {day(4), func(all *answer) { all.Items[0].Here[upgrade.Platform] /= 2 }, "on its way"},
		"another platform": {day(4), func(all *answer) {
			r := &all.Items[0]
			r.Text = strings.Replace(text, upgrade.Platform, "plan9/mips", 1)
			r.Approvals = signed(r.Text, 2)
		}, "was not built for"},
	} {
		all := answer{Council: client.Council(c), Items: []client.ProgramRelease{
			{State: upgrade.Signed, Text: text, Approvals: signed(text, 2), Here: map[string]int64{upgrade.Platform: int64(len(deb))}},
		}}
		tt.change(&all)
		o, err := a.choose(all, tt.installed)
		if (o != nil) != (tt.want == "v5") || (err != nil) != (tt.want != "v5" && tt.want != "") || err != nil && !strings.Contains(err.Error(), tt.want) {
			t.Errorf("%s: %+v, %v; want %q", name, o, err, tt.want)
		}
	}

	s := staging{dir: t.TempDir()}
	a.Yes = true
	if err := a.confirmOfficers(s, c, c.Fingerprint()); err != nil {
		t.Fatal(err)
	}
	for _, forged := range []multisig.Council{{Federation: "f", K: 1, Officers: c.Officers}, {Federation: "f", K: 2, Officers: c.Officers[1:]}} {
		if a.confirmOfficers(s, forged, "") == nil || a.confirmOfficers(s, forged, c.Fingerprint()) == nil || a.confirmOfficers(s, c, "") != nil {
			t.Errorf("the node names %+v, and is believed", forged)
		}
	}
	m, _ := upgrade.ParseManifest(text)
	plain, link := filepath.Join(t.TempDir(), "deb"), filepath.Join(t.TempDir(), "link")
	if os.WriteFile(plain, deb, 0o600) != nil || os.Symlink(plain, link) != nil || s.put(link, m.Builds[0]) == nil || s.put(plain, m.Builds[0]) != nil {
		t.Error("root must copy a plain file out of the node's folder, and follow no link")
	}
}

func TestUpgradeInAContainerSaysWhatToDo(t *testing.T) {
	t.Parallel()
	image, err := os.ReadFile("../../../../../deploy/container/Containerfile")
	if err != nil || !strings.Contains(string(image), `ENTRYPOINT ["/serasi"]`) || !(staging{program: "/serasi"}).inImage() || (staging{program: "/usr/bin/serasi"}).inImage() {
		t.Error("the program of the image is not told from others", err)
	}
	a := New(cli.New([]string{"--lang", "en"}, nil, io.Discard, io.Discard))
	if said := a.replaceImage(offer{Manifest: upgrade.Manifest{Version: "v2"}}).Error(); !strings.Contains(said, "-t serasi:v2") {
		t.Error(said)
	}
}

func TestUpgradeWarnsWhileAnotherVoterIsDown(t *testing.T) {
	t.Parallel()
	a := New(cli.New([]string{"--lang", "en"}, nil, io.Discard, io.Discard))
	for _, tt := range []struct{ self, voters, down, leader, want string }{
		{"SRK", "SRK MGL GWA", "BKS", "MGL", ""},
		{"SRK", "SRK MGL GWA BTR PLU", "GWA", "MGL", "Another voter is down: GWA"},
		{"SRK", "SRK MGL GWA", "GWA", "MGL", "Another voter is down: GWA|no majority"},
		{"BKS", "SRK MGL GWA", "GWA", "MGL", "Another voter is down: GWA"},
		{"BKS", "SRK", "SRK", "", "Another voter is down: SRK|hears no leader"},
	} {
		var members []client.Member
		for code := range strings.FieldsSeq("SRK MGL GWA BTR PLU BKS") {
			members = append(members, client.Member{Code: code, Voter: strings.Contains(tt.voters, code), Reachable: code != tt.down})
		}
		got := a.badTime(client.Status{Balai: tt.self, Raft: client.RaftStatus{Leader: tt.leader}}, members)
		if !slices.EqualFunc(got, strings.FieldsFunc(tt.want, func(r rune) bool { return r == '|' }), strings.Contains) {
			t.Errorf("%+v: %q", tt, got)
		}
	}
}

func TestUpgradeFollowsNoLinkOfOthers(t *testing.T) {
	dir := t.TempDir()
	secret, token, stage := filepath.Join(dir, "secret"), filepath.Join(dir, "token"), filepath.Join(dir, "stage")
	if err := errors.Join(os.WriteFile(secret, []byte("x"), 0o600), os.Symlink(secret, token), os.Symlink(dir, stage)); err != nil {
		t.Fatal(err)
	}
	if b, err := files.ReadRegular(token); err == nil {
		t.Errorf("a token that is a link reads as %q", b)
	}
	if _, err := (staging{dir: stage}).lock(); err == nil {
		t.Error("a stage that is a link is used")
	}
	if err := writeSmall(filepath.Join(dir, stagedTrial), trial{Made: time.Now().AddDate(9, 0, 0)}); err != nil {
		t.Fatal(err)
	}
	asked := func(stage string) bool { _, is := (staging{dir: stage, program: secret}).asked(); return is }
	if !asked(dir) || asked(stage) {
		t.Error("a node must try what lies on its stage, and not what a link leads to")
	}
	if os.Chown(dir, 65534, 65534) == nil && asked(dir) { // only root can give a folder away
		t.Error("a node tries what another account has laid there")
	}
}
