package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
)

var _ = addAsking(map[string]askingVerb{
	"directory name":  {domain.SetUp, "Kartini"},
	"handoff waiting": {access.Watch, ""},
})

func TestSetupAsksOnceWhichBalaiThisIs(t *testing.T) {
	t.Parallel()
	for name, answers := range map[string][]string{
		"Sentra Terpadu Kartini": {"99", "3"},
		"Sentra Cenderawasih":    {"Sentra Cenderawasih", "Kota Jayapura"},
	} {
		t.Run(name, func(t *testing.T) {
			admin := &typist{t: t, dir: t.TempDir(), first: "export SERASI_LANG=en SERASI_DIR=node\n"}
			ports := " --listen " + nodetest.FreePort(t) + " --people " + nodetest.FreePort(t)
			admin.run("serasi init --code TMG --zone WIB --rehearsal --profile lan" + ports)
			for _, isAsked := range []bool{true, false} {
				setup := admin.open("serasi setup --sheet sheet.txt")
				usual := setup.Answer
				setup.Answer = func(question, screen string) (string, bool) {
					if len(answers) == 0 || !strings.HasPrefix(question, "Which balai is this?") && !strings.Contains(question, "regency") {
						return usual(question, screen)
					}
					next := answers[0]
					answers = answers[1:]
					return next, true
				}
				setup.Until("Line 1 of") // the step that follows
				setup.Type("\x03")
				screen := setup.Ends(exit.Failed)
				for _, text := range []string{"23  Sentra Efata, Kupang", "This balai is called " + name} {
					if strings.Contains(screen, text) != isAsked {
						t.Errorf("%q should be shown: %v\n%s", text, isAsked, screen)
					}
				}
			}
		})
	}
}

func TestSetupTakesTheTimeZoneFromTheChosenBalai(t *testing.T) {
	t.Parallel()
	admin := &typist{t: t, dir: t.TempDir(), first: "export SERASI_LANG=en SERASI_DIR=node\n"}
	admin.run("echo tiga perahu di teluk >pass")
	admin.run("serasi officer new --out o1 --name Ani --passphrase-file pass")
	ports := " --listen " + nodetest.FreePort(t) + " --people " + nodetest.FreePort(t)
	setup := admin.open("serasi setup --first --code TTE --officer o1.pub --sheet sheet.txt --rehearsal --profile lan" + ports)
	usual, asked := setup.Answer, 0
	setup.Answer = func(question, screen string) (string, bool) {
		if strings.HasPrefix(question, "Which balai is this?") {
			asked++
			return "31", true
		}
		return usual(question, screen)
	}
	setup.Until("This balai is called Sentra Wasana Bahagia")
	setup.Until("Line 1 of") // the step that follows
	setup.Type("\x03")
	screen := setup.Ends(exit.Failed)
	zone, err := os.ReadFile(filepath.Join(admin.dir, "node", "zone"))
	if err != nil {
		t.Fatal(err)
	}
	if string(zone) != "WIT\n" || asked != 1 || strings.Contains(screen, "Time zone (") {
		t.Errorf("the zone is %q after %d questions for the balai\n%s", zone, asked, screen)
	}
}
